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
from freehold.postgres.objects import RELOAD, Owner, encoded, made

SUPERUSER = "postgres"

LENGTH, DIGITS = 32, 8
"""Length of a generated password and its number of digits. No character needs escaping in a URI."""


def superuser_secret(spec: PostgresClusterSpec, published: str | None, names: ClusterNames) -> str:
    """Return the name of the superuser Secret: the user-provided one, else the published one, else the default.

    Args:
        published: Name in the cluster's status, if any.
    """
    if spec.password_config:
        return spec.password_config.superuser_external_secret_ref.name
    return published or names.superuser_secret


def password(random: Random) -> str:
    """A new password.

    Args:
        random: where chance comes from: `random.SystemRandom`, but in tests.
    """
    letters = [random.choice(string.ascii_lowercase), random.choice(string.ascii_uppercase)]
    letters += random.choices(string.ascii_letters, k=LENGTH - DIGITS - len(letters))
    characters = letters + random.choices(string.digits, k=DIGITS)
    random.shuffle(characters)
    return "".join(characters)


def generated(name: str, role: str, secret: str, owner: Owner) -> dict[str, Any]:
    """Build a password Secret for a role. Its data is written only on creation."""
    data = encoded({"username": role, "password": secret})
    return made(SECRETS, name, owner, labels=RELOAD, type="kubernetes.io/basic-auth", data=data)


class Flaw(StrEnum):
    """A problem with a user-provided Secret. The values are condition reasons."""

    MISSING = "ExternalSecretMissing"
    MISSING_DATA = "ExternalSecretMissingData"
    MISSING_KEYS = "ExternalSecretMissingKeys"
    INVALID_USERNAME = "ExternalSecretInvalidUsername"
    MISSING_RELOAD_LABEL = "ExternalSecretMissingReloadLabel"


@dataclass(frozen=True, slots=True)
class Unusable:
    """A Secret that cannot be used for a role. The message never includes the Secret's data."""

    flaw: Flaw
    name: str
    role: str

    def __str__(self) -> str:
        (label, value), *_ = RELOAD.items()
        wrong = {
            Flaw.MISSING: "doesn't exist: create it with the keys username and password",
            Flaw.MISSING_DATA: "is empty: give it the keys username and password",
            Flaw.MISSING_KEYS: "lacks username or password: give it both keys",
            Flaw.INVALID_USERNAME: f"has another username than {self.role}: set its key username to that",
            Flaw.MISSING_RELOAD_LABEL: f"isn't followed by CloudNativePG: give it the label {label}={value}",
        }
        return f"Secret {self.name} {wrong[self.flaw]}"


def flaw(name: str, found: Object | None, role: str) -> Unusable | None:
    """Return the problem with a user-provided Secret, or None. `secret` is None if it does not exist."""
    found_flaw = _flaw(found, role)
    return Unusable(found_flaw, name, role) if found_flaw else None


def _flaw(found: Object | None, role: str) -> Flaw | None:
    if found is None:
        return Flaw.MISSING
    data: Mapping[str, str] = found.raw.get("data") or {}
    if not data:
        return Flaw.MISSING_DATA
    if not data.get("username") or not data.get("password"):
        return Flaw.MISSING_KEYS
    if _decoded(data["username"]) != role:
        return Flaw.INVALID_USERNAME
    return None if found.labels.items() >= RELOAD.items() else Flaw.MISSING_RELOAD_LABEL


def _decoded(text: str) -> str | None:
    try:
        return base64.b64decode(text, validate=True).decode()
    except (binascii.Error, UnicodeDecodeError):
        return None
