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

from freehold.api.annotations import ROTATED_ANNOTATION
from freehold.kube.objects import CONFIG_MAPS, SECRETS, Object
from freehold.postgres.api.children import RELOAD_LABEL, ChildOwner, build_child, encode_secret_data, omit_none
from freehold.postgres.api.cluster import PostgresClusterSpec
from freehold.postgres.api.common import ClusterNames, DatabaseNames, RoleType
from freehold.postgres.api.database import DatabaseDefinition
from freehold.postgres.cnpg.diff import METADATA, Leaf, Map, PartialMap, Struct
from freehold.postgres.cnpg.ownership import build_child_in_namespace

_BASIC_AUTH_TYPE = "kubernetes.io/basic-auth"

PASSWORD_LENGTH, PASSWORD_DIGITS = 32, 8
"""Length of a generated password and its number of digits. No character needs escaping in a URI."""


def superuser_secret_name(spec: PostgresClusterSpec, published: str | None, names: ClusterNames) -> str:
    """Return the name of the superuser Secret: the user-provided one, else that in the status, else the default."""
    if spec.password_config:
        return spec.password_config.superuser_external_secret_ref.name
    return published or names.superuser_secret


def generate_password(random: Random) -> str:
    """Generate a password. Outside tests, `random` must be a `SystemRandom`."""
    letters = [random.choice(string.ascii_lowercase), random.choice(string.ascii_uppercase)]
    letters += random.choices(string.ascii_letters, k=PASSWORD_LENGTH - PASSWORD_DIGITS - len(letters))
    characters = letters + random.choices(string.digits, k=PASSWORD_DIGITS)
    random.shuffle(characters)
    return "".join(characters)


def build_password_secret(name: str, role: str, password: str, owner: ChildOwner) -> dict[str, Any]:
    """Build a password Secret for a role. Its data is written only on creation."""
    data = encode_secret_data({"username": role, "password": password})
    return build_child(SECRETS, name, owner, labels=RELOAD_LABEL, type=_BASIC_AUTH_TYPE, data=data)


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
            SecretProblem.MISSING: "not found; create it with the keys username and password",
            SecretProblem.MISSING_DATA: "is empty; add the keys username and password",
            SecretProblem.MISSING_KEYS: "must have both keys, username and password",
            SecretProblem.INVALID_USERNAME: f"has the wrong username; set the key username to {self.role}",
            SecretProblem.MISSING_RELOAD_LABEL: f"is not watched by CloudNativePG; add the label {label}={value}",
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


ROLE_SECRET_FIELDS = Struct({"metadata": Struct({"labels": PartialMap()}), "data": Struct({"username": Leaf()})})
"""Managed fields of a Secret with a generated password."""

COPY_FIELDS = Struct({"metadata": METADATA, "data": Map()})
"""Managed fields of a Secret copy or a ConfigMap."""


def roles_by_type(entry: DatabaseDefinition) -> dict[RoleType, str]:
    """Return the role names of a database, keyed by role type."""
    roles: dict[RoleType, str | None] = {"admin": entry.admin_role, "rw": entry.rw_role, "ro": entry.ro_role}
    return {role_type: role for role_type, role in roles.items() if role}


def external_secret_name(entry: DatabaseDefinition, role_type: RoleType) -> str | None:
    """Return the name of a role's user-provided Secret, or None if its password is generated."""
    config = entry.password_config
    if config is None:
        return None
    references = {
        "admin": config.external_admin_secret_ref,
        "rw": config.external_rw_secret_ref,
        "ro": config.external_ro_secret_ref,
    }
    reference = references[role_type]
    return reference.name if reference else None


def cnpg_secret_name(entry: DatabaseDefinition, names: DatabaseNames, role_type: RoleType) -> str:
    """Return the name of the Secret that CloudNativePG reads. It is a copy if the user's is in another namespace."""
    external_name = external_secret_name(entry, role_type)
    return names.role_secret(role_type) if external_name is None or names.cross_namespace else external_name


def build_role_secret(
    names: DatabaseNames,
    role_type: RoleType,
    role: str,
    password: str,
    owner: ChildOwner,
    *,
    rotation_token: str | None = None,
) -> dict[str, Any]:
    """Build the role Secret that CloudNativePG reads. `rotation_token` is the value of `ROTATE_ANNOTATION`.

    The password is used only if the Secret is created. If a lost Secret is recreated, CloudNativePG applies the new
    one.
    """
    return build_child_in_namespace(
        SECRETS,
        names.cluster_namespace,
        names.role_secret(role_type),
        owner,
        labels=RELOAD_LABEL,
        annotations=omit_none(**{ROTATED_ANNOTATION: rotation_token}),
        type=_BASIC_AUTH_TYPE,
        data=encode_secret_data({"username": role, "password": password}),
    )


def is_rotation_due(live: Object, rotation_token: str | None) -> bool:
    """Return True if the PostgresDatabase has a rotation token that differs from the one in the Secret."""
    return rotation_token is not None and live.annotations.get(ROTATED_ANNOTATION) != rotation_token


def rotation_patch(live: Object, password: str, rotation_token: str | None) -> dict[str, Any]:
    """Return the merge patch that sets a new password. It also records the token, so that no rotation runs twice."""
    return {
        "metadata": {"resourceVersion": live.resource_version, "annotations": {ROTATED_ANNOTATION: rotation_token}},
        "data": encode_secret_data({"password": password}),
    }


def build_application_copy(
    source: Object, names: DatabaseNames, role_type: RoleType, owner: ChildOwner
) -> dict[str, Any]:
    """Build the copy of a generated role Secret that applications read in the PostgresDatabase's namespace."""
    return build_child(
        SECRETS, names.application_secret(role_type), owner, type=_BASIC_AUTH_TYPE, data=_credential_data(source)
    )


def build_cnpg_copy(source: Object, names: DatabaseNames, role_type: RoleType, owner: ChildOwner) -> dict[str, Any]:
    """Build the copy of a user-provided Secret that CloudNativePG reads in the cluster's namespace."""
    name = names.role_secret(role_type)
    return build_child_in_namespace(
        SECRETS,
        names.cluster_namespace,
        name,
        owner,
        labels=RELOAD_LABEL,
        type=_BASIC_AUTH_TYPE,
        data=_credential_data(source),
    )


def build_database_config_map(
    entry: DatabaseDefinition, names: DatabaseNames, endpoints: Mapping[str, str], owner: ChildOwner
) -> dict[str, Any]:
    """Build the ConfigMap with the cluster's endpoints, the database name and the role names."""
    users = {f"{role_type.upper()}_USER_NAME": role for role_type, role in roles_by_type(entry).items()}
    return build_child(CONFIG_MAPS, names.config_map, owner, data={**endpoints, "DATABASE_NAME": entry.name, **users})


def _credential_data(source: Object) -> dict[str, str]:
    data: Mapping[str, str] = source.raw.get("data") or {}
    return {key: data[key] for key in ("username", "password") if key in data}
