from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.kube.objects import CONFIG_MAPS, SECRETS, Object
from freehold.postgres.database import DatabaseDefinition
from freehold.postgres.names import DatabaseNames, Part
from freehold.postgres.normal_form import METADATA, Keys, Leaf, Map, Struct
from freehold.postgres.objects import RELOAD, Owner, encoded, made, present
from freehold.postgres.placing import placed

ROTATE = "freehold.dev/rotate-passwords"
"""PostgresDatabase annotation. Generated passwords are rotated whenever its value changes."""
ROTATED = "freehold.dev/rotated"
"""Secret annotation with the rotation token for which the current password was generated."""

_TYPE = "kubernetes.io/basic-auth"

FIELDS = Struct({"metadata": Struct({"labels": Keys()}), "data": Struct({"username": Leaf()})})
"""Managed fields of a Secret with a generated password."""

COPY_FIELDS = Struct({"metadata": METADATA, "data": Map()})
"""Managed fields of a Secret copy or a ConfigMap."""


def parts(entry: DatabaseDefinition) -> dict[Part, str]:
    """Return the role names of a database, keyed by role type."""
    roles: dict[Part, str | None] = {"admin": entry.admin_role, "rw": entry.rw_role, "ro": entry.ro_role}
    return {part: role for part, role in roles.items() if role}


def external(entry: DatabaseDefinition, part: Part) -> str | None:
    """Return the name of a role's user-provided Secret, or None if its password is generated."""
    config = entry.password_config
    if config is None:
        return None
    references = {
        "admin": config.external_admin_secret_ref,
        "rw": config.external_rw_secret_ref,
        "ro": config.external_ro_secret_ref,
    }
    reference = references[part]
    return reference.name if reference else None


def read_by_server(entry: DatabaseDefinition, names: DatabaseNames, part: Part) -> str:
    """Return the name of the Secret that CloudNativePG reads in the cluster's namespace.

    For a user-provided Secret in another namespace, this is the name of its copy.
    """
    brought = external(entry, part)
    return names.role_secret(part) if brought is None or names.foreign else brought


def role_secret(
    names: DatabaseNames, part: Part, role: str, password: str, owner: Owner, *, asked: str | None = None
) -> dict[str, Any]:
    """Build the role Secret that CloudNativePG reads.

    The password is used only if the Secret is created. If a lost Secret is recreated, CloudNativePG applies the new
    password.

    Args:
        rotation_token: Value of the PostgresDatabase's `ROTATE_ANNOTATION`.
    """
    return placed(
        SECRETS,
        names.cluster_namespace,
        names.role_secret(part),
        owner,
        labels=RELOAD,
        annotations=present(**{ROTATED: asked}),
        type=_TYPE,
        data=encoded({"username": role, "password": password}),
    )


def due(live: Object, asked: str | None) -> bool:
    """Return True if the PostgresDatabase has a rotation token that differs from the one in the Secret."""
    return asked is not None and live.annotations.get(ROTATED) != asked


def rotation(live: Object, password: str, asked: str | None) -> dict[str, Any]:
    """Return the merge patch that sets a new password. It also records the token, so that no rotation runs twice."""
    return {
        "metadata": {"resourceVersion": live.resource_version, "annotations": {ROTATED: asked}},
        "data": encoded({"password": password}),
    }


def for_applications(source: Object, names: DatabaseNames, part: Part, owner: Owner) -> dict[str, Any]:
    """Build the copy of a generated role Secret that applications read in the PostgresDatabase's namespace."""
    return made(SECRETS, names.application_secret(part), owner, type=_TYPE, data=_data(source))


def for_server(source: Object, names: DatabaseNames, part: Part, owner: Owner) -> dict[str, Any]:
    """Build the copy of a user-provided Secret that CloudNativePG reads in the cluster's namespace."""
    name = names.role_secret(part)
    return placed(SECRETS, names.cluster_namespace, name, owner, labels=RELOAD, type=_TYPE, data=_data(source))


def config_map(
    entry: DatabaseDefinition, names: DatabaseNames, endpoints: Mapping[str, str], owner: Owner
) -> dict[str, Any]:
    """Build the ConfigMap with the cluster's endpoints, the database name and the role names."""
    users = {f"{part.upper()}_USER_NAME": role for part, role in parts(entry).items()}
    return made(CONFIG_MAPS, names.config_map, owner, data={**endpoints, "DATABASE_NAME": entry.name, **users})


def _data(source: Object) -> dict[str, str]:
    data: Mapping[str, str] = source.raw.get("data") or {}
    return {key: data[key] for key in ("username", "password") if key in data}
