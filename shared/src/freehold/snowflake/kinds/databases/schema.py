"""The Schema kind."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Annotated

from freehold.api.common import Name, OwnName, Reference
from freehold.api.resource import Domain, Rule, exactly_one
from freehold.api.text import Names, Text
from freehold.base import sql
from freehold.base.identifiers import split_exact, split_in_database
from freehold.base.sql import Sql
from freehold.snowflake.kinds import harms
from freehold.snowflake.kinds.common.inherited_parameters import (
    CONTAINER_PRIVILEGES,
    CONTAINER_RULES,
    REMOTE_DATA,
    TRANSIENT_RETENTION,
    ContainerSpec,
    container_drop_blockers,
    telemetry_warnings,
)
from freehold.snowflake.kinds.risks import CLONE, CONTAINER, PIPES_PAUSED, SAFEGUARD
from freehold.snowflake.model.capabilities import (
    Adoption,
    AlterOptions,
    DropOptions,
    Health,
    ObjectType,
    ShowOptions,
    VerifyOptions,
)
from freehold.snowflake.model.codecs import Boolean
from freehold.snowflake.model.fields import (
    action,
    checked,
    comment,
    custom,
    identifying,
    keyword,
    object_name,
    parameter,
    ref,
)
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import option
from freehold.snowflake.model.property import ClausePosition, Target
from freehold.snowflake.model.spec import ClonableSpec, CloneSource, MovableSpec
from freehold.snowflake.sql.securables import Scope


def _alter_managed_access(target: Target, desired: bool | None, _observed: object) -> Sequence[Sql]:
    return (target.alter(sql.keywords("ENABLE MANAGED ACCESS" if desired else "DISABLE MANAGED ACCESS")),)


class SchemaSource(CloneSource):
    """The schema to clone."""

    name: Annotated[str, Names("SCHEMA", "manage", split_exact)] | None = checked(
        split_in_database, default=None, min_length=1, max_length=1024
    )
    """Name of the schema in Snowflake, as DATABASE.SCHEMA."""
    ref: Reference | None = ref("Schema", resolves_to="name", qualified=True)
    """Reference to a Schema. Alternative to name."""


class SchemaSpec(ClonableSpec, MovableSpec, ContainerSpec):
    """A Snowflake schema: a container of tables, views, stages, tasks and other objects in a database."""

    database_name: Annotated[Name, Names("DATABASE", "createIn")] | None = identifying()
    """Name of the database in Snowflake. Case-sensitive. Dots and quotes are treated as part of the name."""
    database_ref: Reference | None = ref("Database", resolves_to="database_name", parent=True)
    """Reference to the Database resource that contains the schema. Alternative to databaseName."""
    name: OwnName = object_name()
    """Name of the schema in Snowflake. Case-sensitive."""
    clone_from: SchemaSource | None = action(risk=CLONE)
    """Creates the schema as a zero-copy clone. The namespace needs the verb manage on the source, and no other
    namespace may own the source, a container of it or an object in it. Ignored after creation.
    """
    transient: bool | None = keyword("TRANSIENT", position=ClausePosition.BEFORE_TYPE)
    """Creates a transient schema, which has no Fail-safe and at most 1 day of Time Travel."""
    managed_access: bool | None = custom(
        alter=_alter_managed_access,
        observe=option("MANAGED ACCESS"),
        source="show.options",
        codec=Boolean(),
        clause=lambda value: sql.keywords("WITH MANAGED ACCESS") if value else None,
        position=ClausePosition.AFTER_NAME,
        risk=SAFEGUARD,
    )
    """Enables managed access. The schema owner then manages grants on objects in the schema, and object owners cannot
    grant privileges.
    """
    pipe_execution_paused: bool | None = parameter("PIPE_EXECUTION_PAUSED", risk=PIPES_PAUSED)
    """Pauses all pipes in the schema."""
    comment: Text | None = comment()
    """Comment on the schema."""


SCHEMA = ObjectKind(
    spec=SchemaSpec,
    irrelevant={"retention_time"},
    domain=Domain.SCHEMA,
    type=ObjectType("SCHEMA", Scope.DATABASE),
    health=Health.unchecked("It is a container that neither runs nor expires."),
    risk=CONTAINER,
    holds_data=True,
    harms=harms.CONTAINER,
    privileges=CONTAINER_PRIVILEGES,
    show=ShowOptions(history=True, parameters=True),
    alter=AlterOptions(create_or_alter=True),
    drop=DropOptions(blockers=(REMOTE_DATA, *container_drop_blockers("SCHEMA"))),
    adoption=Adoption(
        # Snowflake creates a PUBLIC schema in every new database.
        builtin_names={"PUBLIC"}
    ),
    rules=(
        *CONTAINER_RULES,
        exactly_one("databaseRef", "databaseName"),
        Rule("self.name != 'INFORMATION_SCHEMA'", "INFORMATION_SCHEMA is reserved by Snowflake", "name"),
        TRANSIENT_RETENTION,
    ),
    warnings=telemetry_warnings,
    # With managed access, the new owner in GrantOwnership would have to be granted to the role of the login.
    verify=VerifyOptions(
        overrides={"managedAccess": False},
        edits=(
            {"managedAccess": True},
            {"dataRetentionTimeInDays": 0, "comment": "Unchanged data"},
        ),
    ),
)
