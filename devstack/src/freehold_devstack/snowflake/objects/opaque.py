"""Opaque object types. An object has a name, an owner and grants, and its definition is accepted without checks.

The objects can be created, listed, renamed and dropped, and they follow their container. They have no other effect. See
https://docs.snowflake.com/en/sql-reference/sql/grant-privilege
"""

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty, PropertyValues
from freehold_devstack.snowflake.catalog.model import AccessRules, ObjectType, ShowGrammar
from freehold_devstack.snowflake.catalog.show_columns import (
    COMMENT,
    CREATED_ON,
    DATABASE_NAME,
    NAME,
    OWNER,
    SCHEMA_NAME,
)
from freehold_devstack.snowflake.sql.parser import Parser, phrases, plural_of
from freehold_devstack.snowflake.sql.values import Text

_IN_SCHEMA = {
    "APPLICATION SERVICE": "MONITOR, OPERATE, USAGE",
    "ARTIFACT REPOSITORY": "READ",
    "BACKUP POLICY, FEATURE POLICY": "APPLY",
    "BACKUP SET": "USAGE",
    "DCM PROJECT": "MONITOR, READ",
    "CONTACT": "APPLY, MODIFY",
    "CORTEX EXTENSION, WORKSPACE": "READ, WRITE",
    "DBT PROJECT": "MONITOR, USAGE",
    "DATASET, MODEL, SNAPSHOT, TYPE": "USAGE",
    "EXPERIMENT, GATEWAY": "CREATE, MODIFY, USAGE",
    "INTERACTIVE TABLE": "MONITOR, REFERENCES, SELECT",
    "MODEL MONITOR": "MONITOR",
    "ONLINE FEATURE TABLE": "MONITOR, SELECT",
    "NOTEBOOK PROJECT": "USAGE",
    "PACKAGES POLICY": "APPLY, USAGE",
    "RESTRICTED SESSION SCOPE": "MODIFY, USAGE",
    "PRIVACY POLICY": "APPLY",
}
"""Grantable privileges besides OWNERSHIP, by the kinds that have them."""
_IN_ACCOUNT = {
    "AI GATEWAY": "MONITOR, USAGE",
    "SNOWFLAKE INTELLIGENCE": "MODIFY, USAGE",
}
_GRANTED_AS = {
    "MODEL": "MODULE",
    "MODEL MONITOR": "QUALITY_MONITOR",
}

_RELATIONS = phrases("INTERACTIVE TABLE")
"""Kinds that count as tables. Their objects have no columns."""
_CREATE_ROLES = {"AI GATEWAY": "ACCOUNTADMIN", "SNOWFLAKE INTELLIGENCE": "ACCOUNTADMIN"}


def _skip_definition(parser: Parser) -> PropertyValues:
    if not parser.at_end():
        parser.rest()
    return {}


def _declare(kind: str, container: str, privileges: str) -> ObjectType:
    location = (DATABASE_NAME, SCHEMA_NAME) if container == "SCHEMA" else ()
    return ObjectType(
        kind=kind,
        plural=plural_of(kind),
        container=container,
        namespace="TABLE" if kind in _RELATIONS else "",
        subtype_of="TABLE" if kind in _RELATIONS else "",
        supertype_alters=("SET TAG", "UNSET TAG") if kind in _RELATIONS else (),
        supertype_drops=kind in _RELATIONS,
        granted_as=_GRANTED_AS.get(kind, ""),
        signature=_skip_definition,
        properties=(ObjectProperty("COMMENT", Text(), default="", unset=""),),
        access=AccessRules(grantable=frozenset(phrases(privileges)), create_role=_CREATE_ROLES.get(kind)),
        show=ShowGrammar(
            (CREATED_ON, NAME, *location, OWNER, COMMENT),
            starts_with=True,
            limit=True,
            names_missing_scope=True,
        ),
        relation=kind in _RELATIONS,
    )


TYPES = tuple(
    _declare(kind, container, privileges)
    for container, table in (("SCHEMA", _IN_SCHEMA), ("ACCOUNT", _IN_ACCOUNT))
    for kinds, privileges in table.items()
    for kind in phrases(kinds)
)
