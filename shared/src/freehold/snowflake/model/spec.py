"""Base models for the specs of Snowflake kinds."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from pydantic import Field

from freehold.api.common import _ATOMIC_MAP, Name, OwnName, ProviderReference, Reference, Status
from freehold.api.model import Model
from freehold.api.resource import Rule, exactly_one
from freehold.api.text import Names
from freehold.snowflake.model.fields import immutable, object_name, ref


class ManagementPolicies(Model):
    """Policies that control how Freehold manages the object."""

    adoption_policy: Literal["adopt", "fail-if-exists"] = "fail-if-exists"
    """What to do when the object exists already and isn't ours: take it over, or leave it alone and say so."""
    drift_policy: Literal["correct", "detect-only"] = "correct"
    """What to do when the object was changed from outside: change it back, or only report it."""
    observe_only: bool = False
    """Only watch the object: nothing is claimed, created, altered or dropped."""
    create_or_alter: bool | None = None
    """Update the object by one CREATE OR ALTER instead of ALTER, where the account has that and nothing that the spec
    doesn't set would be lost by it. By default false."""


class SnowflakeSpec(Model):
    """Spec fields shared by all Snowflake kinds."""

    provider_ref: ProviderReference = ProviderReference()
    """The account and credentials to work with."""
    use_role: Annotated[Name, Names("ROLE", "use")] | None = immutable()
    """Role that owns and changes the object; the ProviderConfig must allow it. By default the ProviderConfig's role."""
    deletion_policy: Literal["Delete", "Orphan"] | None = None
    """What happens to the object when the resource is deleted. By default Delete, but an adopted object that holds
    data is dropped only when Delete is written out."""
    vanished_policy: Literal["Stop", "Recreate"] | None = None
    """What to do when the object has disappeared. By default Stop where it holds data, else Recreate."""
    paused: bool = False
    """Send nothing to Snowflake, not even a DROP, until this is false again."""
    management_policies: ManagementPolicies = ManagementPolicies()
    """Adoption, drift, observation and how updates are sent."""


class SnowflakeStatus(Status):
    """What was last seen and done."""

    fully_qualified_name: str | None = None
    """The object in SQL."""
    account: str | None = None
    """The account that it lives in, as ORGANIZATION.ACCOUNT."""
    last_applied_spec_hash: str | None = None
    """Hash of all fields whose values were applied last."""
    tracked_parameters: dict[str, str] | None = Field(default=None, json_schema_extra=_ATOMIC_MAP)
    """Fields that were sent to Snowflake, which are reset when they leave the spec. Each has a short hash of the value
    that was applied last, which tells drift from a change of the spec; it is empty before that value was seen."""
    plan: list[str] | None = None
    """Statements that would be sent if the controllers didn't run in mode ReadOnly."""
    show_output: dict[str, str] | None = Field(default=None, json_schema_extra=_ATOMIC_MAP)
    """Stable columns of the object's row in SHOW."""
    parameters: dict[str, str] | None = Field(default=None, json_schema_extra=_ATOMIC_MAP)
    """Effective values of fields that the spec leaves alone, as the last look at all of the object found them."""
    outputs: dict[str, str] | None = Field(default=None, json_schema_extra=_ATOMIC_MAP)
    """What Snowflake has made for the object and others need to know, such as whom a cloud has to trust."""
    last_handled_reconcile_now: str | None = None
    """Value of the annotation freehold.dev/reconcile-now that was answered last."""


def own_schema(spec: Any) -> tuple[str | None, ...]:
    """Return the database and schema of an `InSchemaSpec`, for `Names.within`."""
    return spec.database_name, spec.schema_name


class InSchemaSpec(SnowflakeSpec):
    """Base spec of a schema object."""

    database_name: Annotated[Name, Names("DATABASE", "createIn")] | None = immutable()
    """The database's stored name. A single part: dots and quotes belong to the name."""
    database_ref: Reference | None = ref("Database", resolves_to="database_name", parent=True)
    """The Database that holds the object, in place of its name."""
    schema_name: Annotated[Name, Names("SCHEMA", "createIn", within=lambda spec: (spec.database_name,))] | None = (
        immutable()
    )
    """The schema's stored name."""
    schema_ref: Reference | None = ref("Schema", resolves_to="schema_name", parent=True)
    """The Schema that holds the object, in place of its name."""
    name: OwnName = object_name()
    """The object's name as it is stored: case kept, never folded."""


IN_SCHEMA_RULES: tuple[Rule, ...] = (exactly_one("databaseRef", "databaseName"), exactly_one("schemaRef", "schemaName"))
"""CEL rules for `InSchemaSpec`."""
