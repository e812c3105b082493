"""Generate, validate, rotate and copy password Secrets, and build the ConfigMap of a database."""

from __future__ import annotations

import base64
import binascii
import string
from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from random import Random
from typing import Any

from freehold.kube.objects import SECRETS, Object
from freehold.postgres.cluster import PostgresClusterSpec
from freehold.postgres.names import ClusterNames
from freehold.postgres.objects import RELOAD_LABEL, ChildOwner, build_child, encode_secret_data

SUPERUSER = "postgres"

PASSWORD_LENGTH, PASSWORD_DIGITS = 32, 8
"""Length of a generated password and its number of digits. No character needs escaping in a URI."""


def superuser_secret_name(spec: PostgresClusterSpec, published: str | None, names: ClusterNames) -> str:
    """Return the name of the superuser Secret: the user-provided one, else the published one, else the default.

    Args:
        published: Name in the cluster's status, if any.
    """
    if spec.password_config:
        return spec.password_config.superuser_external_secret_ref.name
    return published or names.superuser_secret


def generate_password(random: Random) -> str:
    """A new password.

    Args:
        random: where chance comes from: `random.SystemRandom`, but in tests.
    """
    letters = [random.choice(string.ascii_lowercase), random.choice(string.ascii_uppercase)]
    letters += random.choices(string.ascii_letters, k=PASSWORD_LENGTH - PASSWORD_DIGITS - len(letters))
    characters = letters + random.choices(string.digits, k=PASSWORD_DIGITS)
    random.shuffle(characters)
    return "".join(characters)


def build_password_secret(name: str, role: str, password: str, owner: ChildOwner) -> dict[str, Any]:
    """Build a password Secret for a role. Its data is written only on creation."""
    data = encode_secret_data({"username": role, "password": password})
    return build_child(SECRETS, name, owner, labels=RELOAD_LABEL, type="kubernetes.io/basic-auth", data=data)


class SecretProblem(StrEnum):
    """A problem with a user-provided Secret. The values are condition reasons."""

    MISSING = "ExternalSecretMissing"
    MISSING_DATA = "ExternalSecretMissingData"
    MISSING_KEYS = "ExternalSecretMissingKeys"
    INVALID_USERNAME = "ExternalSecretInvalidUsername"
    MISSING_RELOAD_LABEL = "ExternalSecretMissingReloadLabel"


@dataclass(frozen=True, slots=True)
class UnusableSecret:
    """A Secret that cannot be used for a role. The message never includes the Secret's data."""

    problem: SecretProblem
    name: str
    role: str

    def __str__(self) -> str:
        (label, value), *_ = RELOAD_LABEL.items()
        messages = {
            SecretProblem.MISSING: "doesn't exist: create it with the keys username and password",
            SecretProblem.MISSING_DATA: "is empty: give it the keys username and password",
            SecretProblem.MISSING_KEYS: "lacks username or password: give it both keys",
            SecretProblem.INVALID_USERNAME: f"has another username than {self.role}: set its key username to that",
            SecretProblem.MISSING_RELOAD_LABEL: f"isn't followed by CloudNativePG: give it the label {label}={value}",
        }
        return f"Secret {self.name} {messages[self.problem]}"


def check_secret(name: str, secret: Object | None, role: str) -> UnusableSecret | None:
    """Return the problem with a user-provided Secret, or None. `secret` is None if it does not exist."""
    problem = _find_problem(secret, role)
    return UnusableSecret(problem, name, role) if problem else None


def _find_problem(secret: Object | None, role: str) -> SecretProblem | None:
    if secret is None:
        return SecretProblem.MISSING
    data: Mapping[str, str] = secret.raw.get("data") or {}
    if not data:
        return SecretProblem.MISSING_DATA
    if not data.get("username") or not data.get("password"):
        return SecretProblem.MISSING_KEYS
    if _decode(data["username"]) != role:
        return SecretProblem.INVALID_USERNAME
    return None if secret.labels.items() >= RELOAD_LABEL.items() else SecretProblem.MISSING_RELOAD_LABEL


def _decode(text: str) -> str | None:
    try:
        return base64.b64decode(text, validate=True).decode()
    except (binascii.Error, UnicodeDecodeError):
        return None
