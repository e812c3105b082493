"""The effects of write statements. A reconcile names them, so that a dry run need not understand SQL."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime

from freehold.base.identity import Identity
from freehold.snowflake.grants.grant import Grant, Grantee
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.model.steps import FieldDiff
from freehold.snowflake.planner.state import ReconcileInput, Update


@dataclass(frozen=True, slots=True)
class Created:
    """An object is created, or an attachment or owner is set. `spec` is resolved, and `role` sends the statement."""

    kind: Kind
    target: Target
    spec: SnowflakeSpec = field(repr=False)
    role: str


@dataclass(frozen=True, slots=True)
class Altered:
    """An update is applied to the object or attachment that was `observed`."""

    inputs: ReconcileInput = field(repr=False)
    observed: Observation = field(repr=False)
    update: Update

    @property
    def kind(self) -> Kind:
        return self.inputs.kind

    @property
    def target(self) -> Target:
        return self.inputs.target

    @property
    def spec(self) -> SnowflakeSpec:
        return self.inputs.spec

    @property
    def diffs(self) -> tuple[FieldDiff, ...]:
        return self.update.diffs


@dataclass(frozen=True, slots=True)
class Renamed:
    """An object or constraint gets the name of `new`. `target` has the old one."""

    kind: Kind
    target: Target
    new: Identity


@dataclass(frozen=True, slots=True)
class Dropped:
    """An object is dropped, or an attachment is removed.

    If a recreation follows, `diffs` are its reasons, and `not_shown` are the properties that it may lose unnoticed.
    """

    kind: Kind
    target: Target
    diffs: tuple[FieldDiff, ...] = ()
    not_shown: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Disabled:
    """A user is disabled instead of dropped."""

    kind: Kind
    target: Target


@dataclass(frozen=True, slots=True)
class Granted:
    """A role makes grants to a grantee. `until` is the expiration of a temporary membership."""

    grantee: Grantee
    grants: tuple[Grant, ...]
    role: str
    grant_option: bool = False
    until: datetime | None = None


@dataclass(frozen=True, slots=True)
class Revoked:
    """A grantee loses grants, or only their grant option."""

    grantee: Grantee
    grants: tuple[Grant, ...]
    only_option: bool = False


Effect = Created | Altered | Renamed | Dropped | Disabled | Granted | Revoked
