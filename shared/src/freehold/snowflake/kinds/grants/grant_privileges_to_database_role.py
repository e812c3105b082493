"""The GrantPrivilegesToDatabaseRole kind."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Annotated

from freehold.api.common import Name, Reference
from freehold.api.resource import Domain, exactly_one
from freehold.api.text import Names
from freehold.base.identifiers import InvalidName, split
from freehold.base.identity import Name as Named
from freehold.snowflake.kinds.common.object_references import SecurableResolver
from freehold.snowflake.kinds.grants import _privileges
from freehold.snowflake.kinds.grants._fields import PRIVILEGE_RULES, GrantSpec, OnSchema, OnSchemaObject
from freehold.snowflake.model.fields import immutable, qualified_name, ref
from freehold.snowflake.model.kind import BindingKind, Kind
from freehold.snowflake.model.references import BindingsResolver, resolve_field
from freehold.snowflake.sql import bindings


class GrantPrivilegesToDatabaseRoleSpec(GrantSpec):
    """Privileges on a database, or on an object in it, or on objects to come, that a role of that database has."""

    database_role: Annotated[str, Names("DATABASE ROLE", "grantTo", split)] | None = qualified_name()
    """The role, as DATABASE.ROLE; names in double quotes keep their case."""
    database_role_ref: Reference | None = ref("DatabaseRole", resolves_to="database_role", parent=True, qualified=True)
    """The DatabaseRole, in place of its name."""
    on_database: Annotated[Name, Names("DATABASE", "grantOn")] | None = immutable()
    """Stored name of the database that they are on, which is the role's."""
    on_database_ref: Reference | None = ref("Database", resolves_to="on_database", parent=True)
    """The Database that they are on, in place of its name."""
    on_schema: OnSchema | None = immutable()
    """The schema that they are on, or the schemas to come."""
    on_schema_object: OnSchemaObject | None = immutable()
    """The object in a schema that they are on, or the objects to come."""


def _bindings(spec: GrantPrivilegesToDatabaseRoleSpec, namespace: str, kinds: Mapping[str, Kind]) -> BindingsResolver:
    securable = yield from _resolve_securable(spec, namespace, kinds)
    role = yield from resolve_field(spec, "database_role", namespace, kinds)
    database = next((piece.parts[0] for piece in securable if isinstance(piece, Named)), None)
    if database is None:
        raise InvalidName("spec.onSchemaObject.inherited.inAccount is for account roles: name the role's database")
    if database != role[0]:
        raise InvalidName(f"a role of database {role[0]!r} has no privileges in database {database!r}")
    return _privileges.grant_bindings(
        _privileges.desired_privileges(spec, _securable_type(spec)),
        securable,
        bindings.object_part("DATABASE ROLE", *role),
    )


def _resolve_securable(
    spec: GrantPrivilegesToDatabaseRoleSpec, namespace: str, kinds: Mapping[str, Kind]
) -> SecurableResolver:
    if spec.on_schema is not None:
        return (yield from _privileges.resolve_schema(spec.on_schema, namespace, kinds))
    if spec.on_schema_object is not None:
        return (yield from _privileges.resolve_schema_object(spec.on_schema_object, namespace, kinds))
    return bindings.object_part("DATABASE", *(yield from resolve_field(spec, "on_database", namespace, kinds)))


def _securable_type(spec: GrantPrivilegesToDatabaseRoleSpec) -> str:
    """Return the type of the securable."""
    on_database = spec.on_database or spec.on_database_ref
    return "DATABASE" if on_database else _privileges.selected_type(spec.on_schema_object)


def _validate(spec: GrantPrivilegesToDatabaseRoleSpec) -> Iterator[str]:
    yield from _privileges.grant_errors(spec, _securable_type(spec))
    for index, privilege in enumerate(spec.privileges):
        if privilege == "IMPORTED PRIVILEGES":
            yield f"spec.privileges[{index}]: {privilege} can't be granted to a database role: grant it to an account role"


GRANT_PRIVILEGES_TO_DATABASE_ROLE = BindingKind(
    spec=GrantPrivilegesToDatabaseRoleSpec,
    domain=Domain.ACCOUNT,
    namespace="GRANT",
    short_names=("gpdr",),
    bindings=_bindings,
    statements=_privileges.GRANT_STATEMENTS,
    rules=(
        *PRIVILEGE_RULES,
        exactly_one("databaseRole", "databaseRoleRef"),
        exactly_one("onDatabase", "onDatabaseRef", "onSchema", "onSchemaObject"),
    ),
    validate=_validate,
    warnings=lambda spec: _privileges.grant_warnings(spec, _securable_type(spec)),
)
