"""Spec fields shared by all privilege grants: the privileges and the securable."""

from __future__ import annotations

from functools import partial
from operator import attrgetter
from typing import Annotated

from pydantic import ConfigDict, Field, StringConstraints

from freehold.api.common import Name, Reference, ReferenceWithKind
from freehold.api.model import Model
from freehold.api.resource import Rule, exactly_one, with_cel_rules
from freehold.api.text import Names, OneOf, Text
from freehold.base.identifiers import split, split_in_database, split_signature
from freehold.snowflake.kinds.common import object_references
from freehold.snowflake.kinds.grants._assignments import grant_option
from freehold.snowflake.model.fields import checked, ref
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.sql.securables import SECURABLES, SecurableScope, keywords, plurals

_GRANTABLE = tuple(each for each in SECURABLES.values() if each.grantable)
_IN_ACCOUNT = tuple(each for each in _GRANTABLE if each.scope is SecurableScope.ACCOUNT)
_IN_SCHEMAS = tuple(each for each in _GRANTABLE if each.scope is SecurableScope.SCHEMA)

AccountObjectType = Annotated[str, OneOf(keywords(_IN_ACCOUNT))]
"""Account-level object types that support privileges."""

SchemaObjectType = Annotated[str, OneOf(keywords(_IN_SCHEMAS))]
"""Schema-level object types that support privileges."""

FuturePlural = Annotated[str, OneOf(plurals(each for each in _IN_SCHEMAS if each.supports_future))]
"""Plural object types that support future grants."""

BulkPlural = Annotated[str, OneOf(plurals(each for each in _IN_SCHEMAS if each.supports_all))]
"""Plural object types that support grants on all objects."""

Privilege = Annotated[Text, StringConstraints(min_length=1, max_length=255, pattern=r"^[A-Z][A-Z0-9 ._]*$")]


class AccountObjectReference(ReferenceWithKind):
    """Reference to a resource that manages an account-level securable."""

    kind: Annotated[str, object_references.kinds_for_types(keywords(_IN_ACCOUNT))]
    """Its kind."""


class SchemaObjectReference(ReferenceWithKind):
    """Reference to a resource that manages a schema-level securable."""

    kind: Annotated[str, object_references.kinds_for_types(keywords(_IN_SCHEMAS))]
    """Its kind."""


class OnAccountObject(Model):
    """Selects an account-level object."""

    model_config = ConfigDict(json_schema_extra=with_cel_rules(exactly_one("objectName", "objectRef")))
    object_type: AccountObjectType
    """What it is."""
    object_name: Annotated[Name, Names(attrgetter("object_type"), "grantOn")] | None = None
    """Its stored name."""
    object_ref: AccountObjectReference | None = None
    """The resource that declares it, in place of its name."""


class OnSchema(Model):
    """Selects one schema, or all existing or future schemas in a database."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            exactly_one(
                "schemaName",
                "schemaRef",
                "allSchemasInDatabase",
                "allSchemasInDatabaseRef",
                "futureSchemasInDatabase",
                "futureSchemasInDatabaseRef",
            )
        )
    )
    schema_name: Annotated[str, Names("SCHEMA", "grantOn", split)] | None = checked(
        split_in_database, default=None, min_length=1, max_length=1024
    )
    """The schema, as DATABASE.SCHEMA; names in double quotes keep their case."""
    schema_ref: Reference | None = ref("Schema", resolves_to="schema_name", parent=True, qualified=True)
    """The Schema, in place of its name."""
    all_schemas_in_database: Annotated[Name, Names("DATABASE", "grantOn")] | None = None
    """Stored name of the database all of whose schemas are meant: each is granted on by itself, a new one at the next
    resync."""
    all_schemas_in_database_ref: Reference | None = ref("Database", resolves_to="all_schemas_in_database", parent=True)
    """That Database, in place of its name."""
    future_schemas_in_database: Annotated[Name, Names("DATABASE", "grantOn")] | None = None
    """Stored name of the database whose schemas to come are meant."""
    future_schemas_in_database_ref: Reference | None = ref(
        "Database", resolves_to="future_schemas_in_database", parent=True
    )
    """That Database, in place of its name."""


class AllObjects(Model):
    """Selects all existing objects of a type in a database or schema."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(exactly_one("inDatabase", "inDatabaseRef", "inSchema", "inSchemaRef"))
    )
    object_type_plural: BulkPlural
    """What they are."""
    in_database: Annotated[Name, Names("DATABASE", "grantOn")] | None = None
    """Stored name of the database."""
    in_database_ref: Reference | None = ref("Database", resolves_to="in_database", parent=True)
    """The Database, in place of its name."""
    in_schema: Annotated[str, Names("SCHEMA", "grantOn", split)] | None = checked(
        split_in_database, default=None, min_length=1, max_length=1024
    )
    """The schema, as DATABASE.SCHEMA; names in double quotes keep their case."""
    in_schema_ref: Reference | None = ref("Schema", resolves_to="in_schema", parent=True, qualified=True)
    """The Schema, in place of its name."""


class FutureObjects(AllObjects):
    """Selects future objects of a type in a database or schema."""

    object_type_plural: FuturePlural
    """What they are."""


class InheritedObjects(FutureObjects):
    """Selects existing and future objects of a type in the account, a database or a schema."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            exactly_one("inAccount", "inDatabase", "inDatabaseRef", "inSchema", "inSchemaRef"),
            Rule("!has(self.inAccount) || self.inAccount", "inAccount is true or left out", "inAccount"),
        )
    )
    in_account: bool | None = None
    """Whether those of every database are meant. For account roles alone."""


class OnSchemaObject(Model):
    """Selects one schema-level object, or all existing or future objects of a type."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            exactly_one("objectType", "all", "future", "inherited"),
            *object_references.RULES,
        )
    )
    object_type: SchemaObjectType | None = None
    """What it is."""
    object_name: Annotated[str, Names(attrgetter("object_type"), "grantOn", split_signature)] | None = Field(
        default=None, min_length=1, max_length=4096
    )
    """The object, as DATABASE.SCHEMA.NAME, with argument types for a function or procedure: DB.S.F(NUMBER, VARCHAR).
    Names in double quotes keep their case."""
    object_ref: SchemaObjectReference | None = None
    """The resource that declares it, in place of its name."""
    all: AllObjects | None = None
    """All objects of a type that are there: each is granted on by itself, a new one at the next resync. What others
    have granted on one of them stays theirs."""
    future: FutureObjects | None = None
    """All objects of a type that are yet to come."""
    inherited: InheritedObjects | None = None
    """All objects of a type, now and to come, by one inherited grant, which can't be passed on. It is a preview: the
    account's FEATURE_RBAC_INHERITED_GRANTS must be ENABLED."""


_privileges_field = partial(Field, min_length=1, max_length=100, json_schema_extra={"x-kubernetes-list-type": "set"})


class PrivilegesSpec(SnowflakeSpec):
    """Base spec for a grant of privileges."""

    privileges: list[Privilege] = _privileges_field()
    """The privileges, such as SELECT. Each is granted, watched and taken back by itself; others are left alone."""


class GrantSpec(PrivilegesSpec):
    """Base spec for a grant of privileges that supports the grant option."""

    privileges: list[Privilege] = _privileges_field(default_factory=list)
    """The privileges, such as SELECT. Each is granted, watched and taken back by itself; others are left alone."""
    all_privileges: bool | None = None
    """All privileges on the object that this release knows, in place of a list: each is granted, watched and taken back
    by itself. Which these are grows with releases. Not on the account, stages and tags."""
    with_grant_option: bool | None = grant_option()
    """Whether they may be passed on. Leave it out in a managed access schema: nobody passes anything on there, and
    Snowflake shows the option as false."""


PRIVILEGE_RULES = (
    exactly_one("privileges", "allPrivileges"),
    Rule("!has(self.allPrivileges) || self.allPrivileges", "allPrivileges is true or left out", "allPrivileges"),
)
"""Validation rules for the privilege fields of every grant to a role."""
