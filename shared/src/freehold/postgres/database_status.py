from __future__ import annotations

from datetime import datetime
from typing import Literal

from pydantic import Field

from freehold.postgres.common import (
    AtomicStatus,
    KeySelector,
    LocalReference,
    ObjectReference,
    PhasedStatus,
    list_map_keys,
)


class RoleStatus(AtomicStatus):
    """A role that the cluster is asked for."""

    name: str
    """The role."""
    secret_ref: LocalReference | None = None
    """Secret with its password."""
    exists: bool
    """Whether it is wanted, or to be dropped."""


class DatabaseStatus(AtomicStatus):
    """What is known of a database."""

    name: str
    """The database."""
    ready: bool
    """Whether it is as declared."""
    message: str | None = None
    """What it lacks, for people."""
    deletion_policy: Literal["Delete", "Retain"] | None = None
    """Its deletionPolicy, for people. Once the spec no longer lists it, the one in its claim counts."""
    database_ref: ObjectReference | None = None
    """The CloudNativePG Database whose privileges have been given."""
    admin_user_secret_ref: KeySelector | None = None
    """Secret with the owner's password."""
    rw_user_secret_ref: KeySelector | None = None
    """Secret with the password of the role for applications."""
    ro_user_secret_ref: KeySelector | None = None
    """Secret with the password of the role that only reads."""
    config_map_ref: LocalReference | None = None
    """ConfigMap with what applications need to connect."""
    roles: list[RoleStatus] | None = None
    """Roles that the cluster is asked for."""


class PostgresDatabaseStatus(PhasedStatus):
    """What is known of the databases."""

    last_transition_time: datetime | None = None
    """When they last began to be made ready."""
    databases: list[DatabaseStatus] | None = Field(default=None, json_schema_extra=list_map_keys("name"))
    """Each of them."""
