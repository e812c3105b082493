"""Generate, validate, rotate and copy password Secrets, and build the Secrets and ConfigMap that applications read.

Each role has two Secrets. CloudNativePG reads the password Secret, and sets the password again on any change to it. The
application Secret is derived from it, so its name, labels and keys can change without any effect on the server.
"""

from __future__ import annotations

import base64
import binascii
import re
import string
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from enum import StrEnum
from random import Random
from typing import Any
from urllib.parse import quote

from freehold.api.annotations import (
    DATABASE_LABEL,
    LABELS_ANNOTATION,
    RETAINED_ROLE_LABEL,
    ROLE_ANNOTATION,
    ROTATED_ANNOTATION,
)
from freehold.base.identity import digest
from freehold.kube.objects import CONFIG_MAPS, SECRETS, Object
from freehold.postgres.api.children import RELOAD_LABEL, ChildOwner, build_child, encode_secret_data, omit_none
from freehold.postgres.api.cluster import PostgresClusterSpec
from freehold.postgres.api.common import PASSWORD_PREFIX, ClusterNames, DatabaseNames
from freehold.postgres.api.database import DatabaseDefinition, RoleSecret
from freehold.postgres.api.secrets import ENCODED_VARIABLES, render_template
from freehold.postgres.cnpg.connectivity import POSTGRES_PORT
from freehold.postgres.cnpg.diff import METADATA, Leaf, Map, PartialMap, Struct
from freehold.postgres.cnpg.ownership import build_child_in_namespace

_BASIC_AUTH_TYPE = "kubernetes.io/basic-auth"
_BINDING_TYPE = "postgresql"

_MAX_PASSWORD_BYTES = 1024
"""Limit for a user-provided password, which an application Secret repeats in many keys."""

_PASSWORD_HASH = re.compile(r"md5[0-9a-f]{32}|SCRAM-SHA-256\$\d+:[^$]+\$[^:]+:.+")
"""A user-provided password in this form is stored as the hash of another password (see "pg_authid")."""

_COSTLY_HASH = re.compile(r"SCRAM-SHA-256\$(?![0-9]{1,6}:)")
"""The server computes all iterations of a hash when it is set. CloudNativePG changes no other role until then."""

_PGBOUNCER_DATABASES = ("pgbouncer", "*")
"""Names that PgBouncer reserves for its console and its fallback database."""

_PROVIDED = "provided password"
"""Rotation token of the copy of a user-provided Secret, which has the same name as a generated one."""

PASSWORD_LENGTH, PASSWORD_DIGITS = 32, 8
"""Length of a generated password and its number of digits. No character needs escaping in a URI."""


def superuser_secret_name(spec: PostgresClusterSpec, names: ClusterNames) -> str:
    """Return the name of the superuser Secret, which is either user-provided or generated."""
    if spec.password_config:
        return spec.password_config.superuser_external_secret_ref.name
    return names.superuser_secret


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
    INVALID_PASSWORD = "ExternalSecretInvalidPassword"  # noqa: S105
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
            SecretProblem.INVALID_PASSWORD: (
                f"has an unusable password; set the key password to UTF-8 text of 1 to {_MAX_PASSWORD_BYTES} bytes, "
                "or to a SCRAM hash with fewer than 1,000,000 iterations"
            ),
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
    if username(secret) != role:
        return SecretProblem.INVALID_USERNAME
    if not 0 < len(password_of(secret).encode()) <= _MAX_PASSWORD_BYTES or _COSTLY_HASH.search(password_of(secret)):
        return SecretProblem.INVALID_PASSWORD
    return None if secret.labels.items() >= RELOAD_LABEL.items() else SecretProblem.MISSING_RELOAD_LABEL


def username(secret: Object) -> str:
    """Return the role that a Secret is for, or an empty string if it names none."""
    return _decode((secret.raw.get("data") or {}).get("username", "")) or ""


def password_of(secret: Object) -> str:
    """Return the password as CloudNativePG sets it: without surrounding white space, such as a file's last newline."""
    return (_decode((secret.raw.get("data") or {}).get("password", "")) or "").strip()


def _decode(text: str) -> str | None:
    try:
        return base64.b64decode(text, validate=True).decode()
    except (binascii.Error, UnicodeDecodeError):
        return None


ROLE_SECRET_FIELDS = Struct(
    {
        "metadata": Struct({"labels": PartialMap(), "annotations": Struct({ROLE_ANNOTATION: Leaf()})}),
        "data": Struct({"username": Leaf()}),
    }
)
"""Managed fields of a Secret with a generated password."""

COPY_FIELDS = Struct({"metadata": METADATA, "data": Map()})
"""Managed fields of a Secret copy or a ConfigMap."""


def cnpg_secret_name(declared: RoleSecret, names: DatabaseNames) -> str:
    """Return the name of the Secret that CloudNativePG reads. It is a copy if the user's is in another namespace."""
    external = declared.external
    return names.role_secret(declared.key) if external is None or names.cross_namespace else external.name


def application_secret_name(declared: RoleSecret, names: DatabaseNames) -> str:
    """Return the name of the Secret that applications read."""
    return declared.settings.name or names.application_secret(declared.key)


def build_role_secret(
    names: DatabaseNames, declared: RoleSecret, password: str, owner: ChildOwner, *, rotation_token: str | None = None
) -> dict[str, Any]:
    """Build the role Secret that CloudNativePG reads. `rotation_token` is the value of `ROTATE_ANNOTATION`.

    A generated password is used only if the Secret is created. If a lost Secret is recreated, CloudNativePG applies the
    new one.
    """
    return build_child_in_namespace(
        SECRETS,
        names.cluster_namespace,
        names.role_secret(declared.key),
        owner,
        labels={**RELOAD_LABEL, DATABASE_LABEL: names.label},
        annotations=omit_none(**{ROLE_ANNOTATION: PASSWORD_PREFIX + declared.key, ROTATED_ANNOTATION: rotation_token}),
        type=_BASIC_AUTH_TYPE,
        data=encode_secret_data({"username": declared.role, "password": password}),
    )


def is_rotation_due(live: Object, rotation_token: str | None) -> bool:
    """Return True if the PostgresDatabase has a new rotation token, or the Secret still has a provided password."""
    applied = live.annotations.get(ROTATED_ANNOTATION)
    return applied != rotation_token and (rotation_token is not None or applied == _PROVIDED)


def rotation_patch(live: Object, password: str, rotation_token: str | None) -> dict[str, Any]:
    """Return the merge patch that sets a new password. It also records the token, so that no rotation runs twice."""
    return {
        "metadata": {"resourceVersion": live.resource_version, "annotations": {ROTATED_ANNOTATION: rotation_token}},
        "data": encode_secret_data({"password": password}),
    }


def build_cnpg_copy(source: Object, names: DatabaseNames, declared: RoleSecret, owner: ChildOwner) -> dict[str, Any]:
    """Build the copy of a user-provided Secret that CloudNativePG reads in the cluster's namespace."""
    return build_role_secret(names, declared, password_of(source), owner, rotation_token=_PROVIDED)


def retained_role_labels(proof: str) -> dict[str, str]:
    """Return the labels that show that Freehold has retained a role, once its claim with this proof is gone."""
    return {RETAINED_ROLE_LABEL: digest(proof)}


@dataclass(frozen=True, slots=True)
class Hosts:
    """DNS names of a cluster's primary and of its pooler, which is None if it is disabled."""

    primary: str
    pooler: str | None = None


def build_application_secret(
    source: Object, names: DatabaseNames, declared: RoleSecret, hosts: Hosts, owner: ChildOwner
) -> dict[str, Any]:
    """Build the Secret that applications read from a role's password Secret, which must pass `check_secret`.

    Its type and the keys type, provider, host, port, uri, username and password follow the Service Binding
    specification ("Provisioned Service" and "Well-known Secret Entries").
    """
    settings, password = declared.settings, password_of(source)
    data = {
        "type": _BINDING_TYPE,
        "provider": "freehold",
        "username": declared.role,
        **({} if _PASSWORD_HASH.fullmatch(password) else {"password": password}),
        "port": str(POSTGRES_PORT),
        "dbname": names.database,
        "database": names.database,
    }
    encoded = {name: quote(data[key], safe="") for name, key in ENCODED_VARIABLES.items() if key in data}
    data |= _endpoint_keys(hosts.primary, encoded)
    if hosts.pooler and names.database not in _PGBOUNCER_DATABASES:
        data |= {f"pooler-{key}": value for key, value in _endpoint_keys(hosts.pooler, encoded).items()}
    rendered = {key: render_template(each, data | encoded) for key, each in (settings.templates or {}).items()}
    labels = settings.labels or {}
    return build_child(
        SECRETS,
        application_secret_name(declared, names),
        owner,
        labels={**labels, DATABASE_LABEL: names.label},
        annotations=omit_none(**{ROLE_ANNOTATION: declared.key, LABELS_ANNOTATION: ",".join(sorted(labels)) or None}),
        type=f"servicebinding.io/{_BINDING_TYPE}",
        data=encode_secret_data(omit_none(**rendered) | data),
    )


def _endpoint_keys(host: str, encoded: Mapping[str, str]) -> dict[str, str]:
    # verify-full would need the path of the CA certificate in the application's container.
    location = f"{host}:{POSTGRES_PORT}/{encoded['dbname-encoded']}?sslmode=require"
    user, password = encoded["username-encoded"], encoded.get("password-encoded")
    return {
        "host": host,
        "uri": f"postgresql://{user}{f':{password}' if password else ''}@{location}",
        "jdbc-uri": f"jdbc:postgresql://{location}&user={user}{f'&password={password}' if password else ''}",
    }


def application_secret_fields(live: Object | None) -> Struct:
    """Return the managed fields of an application Secret. They include the labels that the spec declared earlier."""
    declared = live.annotations.get(LABELS_ANNOTATION, "") if live else ""
    metadata = {
        "labels": PartialMap(frozenset(declared.split(","))),
        "annotations": PartialMap(frozenset({LABELS_ANNOTATION})),
    }
    return Struct({"metadata": Struct(metadata), "data": Map()})


def is_for_other_role(live: Object, names: DatabaseNames, declared: RoleSecret) -> bool:
    """Return True if a Secret was written for another role. Its readers must not get this role's password."""
    return (
        live.labels.get(DATABASE_LABEL, names.label) != names.label
        or live.annotations.get(ROLE_ANNOTATION, declared.key) != declared.key
    )


def unused_secrets(
    listed: Iterable[Object], declared: Collection[RoleSecret], names: DatabaseNames, in_role_list: Collection[str]
) -> Iterator[Object]:
    """Yield those of a database's Secrets whose role is not declared, or that another Secret has replaced.

    A user-provided Secret replaces a generated one once it is `in_role_list`, which has the names that CloudNativePG
    reads. A Secret in `passwordConfig` is kept even if it was copied from one of ours, with its metadata.
    """
    provided = {(names.namespace, secret.external.name) for secret in declared if secret.external}
    desired = {each.key: application_secret_name(each, names) for each in declared}
    desired |= {PASSWORD_PREFIX + each.key: cnpg_secret_name(each, names) for each in declared}
    existing = [(each.annotations[ROLE_ANNOTATION], each) for each in listed if ROLE_ANNOTATION in each.annotations]
    current = {key for key, each in existing if each.name == desired.get(key)}
    current |= {key for key, name in desired.items() if name in in_role_list}
    for key, secret in existing:
        unused = key not in desired or (key in current and secret.name != desired[key])
        if unused and (secret.namespace, secret.name) not in provided:
            yield secret


def build_database_config_map(
    entry: DatabaseDefinition, names: DatabaseNames, endpoints: Mapping[str, str], owner: ChildOwner
) -> dict[str, Any]:
    """Build the ConfigMap with the cluster's endpoints, the database name and the role names."""
    users = omit_none(ADMIN_USER_NAME=entry.admin_role, RW_USER_NAME=entry.rw_role, RO_USER_NAME=entry.ro_role)
    return build_child(CONFIG_MAPS, names.config_map, owner, data={**endpoints, "DATABASE_NAME": entry.name, **users})
