"""The DatabaseRole kind."""

from __future__ import annotations

from typing import Annotated

from freehold.api.common import Name, OwnName, Reference
from freehold.api.resource import Domain, exactly_one
from freehold.api.text import Names, Text
from freehold.snowflake.kinds.principals._roles import ownership_drop_blockers
from freehold.snowflake.model.capabilities import AlterOptions, DropOptions, ObjectType, ShowOptions, StatusOptions
from freehold.snowflake.model.fields import TagValues, comment, immutable, object_name, ref, tags
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.references import Scope
from freehold.snowflake.model.spec import SnowflakeSpec


class DatabaseRoleSpec(SnowflakeSpec):
    """A role inside a database, which holds privileges on that and on what it contains. It acts through the account
    roles that it is granted to."""

    database_name: Annotated[Name, Names("DATABASE", "createIn")] | None = immutable()
    """The database's stored name. A single part: dots and quotes belong to the name."""
    database_ref: Reference | None = ref("Database", resolves_to="database_name", parent=True)
    """The Database that holds the role, in place of its name."""
    name: OwnName = object_name()
    """The role's name as it is stored: case kept, never folded."""
    comment: Text | None = comment()
    """A note for people."""
    tags: TagValues | None = tags()
    """Tag values by tag name."""


DATABASE_ROLE = ObjectKind(
    spec=DatabaseRoleSpec,
    domain=Domain.ACCOUNT,
    type=ObjectType("DATABASE ROLE", Scope.DATABASE),
    holds_data=False,
    short_names=("dbr",),
    show=ShowOptions(database_column=""),
    status=StatusOptions(
        volatile={"is_inherited", "granted_to_roles", "granted_to_database_roles", "granted_database_roles"}
    ),
    alter=AlterOptions(create_or_alter=True),
    drop=DropOptions(blockers=ownership_drop_blockers("DATABASE ROLE")),
    rules=(exactly_one("databaseRef", "databaseName"),),
)
