"""ALERT: https://docs.snowflake.com/en/sql-reference/sql/create-alert and related pages."""

from collections.abc import Callable

from freehold_devstack.snowflake.catalog.access import OWNERSHIP, Authorizer
from freehold_devstack.snowflake.catalog.grammar import UNSET_FORBIDDEN, CustomClause, ObjectProperty, PropertyValues
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    AlterAction,
    AlterHandler,
    CloneRules,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.show_columns import (
    COMMENT,
    CREATED_ON,
    DATABASE_NAME,
    NAME,
    OWNER,
    OWNER_ROLE_TYPE,
    SCHEMA_NAME,
    describe_from_show,
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.bodies import BodyOrigin, parse_query
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.results import text
from freehold_devstack.snowflake.sql.schedules import check_schedule
from freehold_devstack.snowflake.sql.scripting import parse_body
from freehold_devstack.snowflake.sql.values import QualifiedName, Text

_SUSPENDED: PropertyValues = {"STATE": "suspended"}


def _parse_condition(parser: Parser) -> PropertyValues:
    """Parse `EXISTS ( <SELECT, SHOW or CALL> )`."""
    parser.expect("EXISTS")
    is_query = not (parser.at("(", "SHOW") or parser.at("(", "CALL"))
    origin = BodyOrigin(parser.token.line, parser.token.position + 1)
    condition = parser.parenthesized()
    if is_query:
        parse_query(condition, origin, fold_quoted=parser.fold_quoted)
    return {"CONDITION": condition}


def _parse_action(parser: Parser) -> PropertyValues:
    return {"ACTION": parse_body(parser)}


def _parse_if_then(parser: Parser) -> PropertyValues:
    parser.expect("(")
    condition = _parse_condition(parser)
    parser.expect(")", "THEN")
    return {**condition, **_parse_action(parser)}


def _update_action(parse_properties: Callable[[Parser], PropertyValues]) -> Callable[[Parser], AlterHandler]:
    def parse(parser: Parser) -> AlterHandler:
        given = parse_properties(parser)

        def act(context: Context, alert: CatalogObject) -> None:
            context.catalog.set_properties(alert, given)

        return act

    return parse


def _resume(context: Context, alert: CatalogObject) -> None:
    owner = Authorizer(context.catalog, context.session.role if alert.owner is None else alert.owner)
    for privilege in ("EXECUTE ALERT", *(() if alert.properties["WAREHOUSE"] else ("EXECUTE MANAGED ALERT",))):
        if not owner.has_account_privilege(privilege):
            raise context.insufficient(privilege, context.catalog.account)
    context.catalog.set_properties(alert, {"STATE": "started"})


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    schedule, warehouse = draft.properties["SCHEDULE"], draft.properties["WAREHOUSE"]
    if schedule is not None:
        check_schedule(str(schedule))
    if "WAREHOUSE" in given:
        name = ".".join(map(str, warehouse)) if isinstance(warehouse, tuple) else str(warehouse)
        if context.visible_warehouse(name) is None:
            raise errors.task_warehouse(name)
        draft = draft.with_properties({"WAREHOUSE": name})
    return draft.with_properties(_SUSPENDED) if context.catalog.get(draft.id) is None else draft


_COLUMNS = (
    *(CREATED_ON, NAME, DATABASE_NAME, SCHEMA_NAME, OWNER, COMMENT),
    *(
        ShowColumn(text(each), property_getter(each.upper()))
        for each in ("warehouse", "schedule", "state", "condition", "action")
    ),
)
_PRIVILEGES = frozenset({"MONITOR", "OPERATE"})

TYPE = ObjectType(
    kind="ALERT",
    plural="ALERTS",
    container="SCHEMA",
    clauses=(CustomClause("IF", _parse_if_then),),
    required=("CONDITION",),
    properties=(
        ObjectProperty("WAREHOUSE", QualifiedName()),
        ObjectProperty("SCHEDULE", Text(), unset=UNSET_FORBIDDEN),
        ObjectProperty("COMMENT", Text(), default=""),
    ),
    access=AccessRules(grantable=_PRIVILEGES, shown_to=_PRIVILEGES),
    actions=(
        AlterAction("RESUME", lambda _: _resume, "OPERATE"),
        AlterAction("SUSPEND", _update_action(lambda _: _SUSPENDED), "OPERATE"),
        AlterAction("MODIFY CONDITION", _update_action(_parse_condition)),
        AlterAction("MODIFY ACTION", _update_action(_parse_action)),
        # One property per UNSET, because no separator is documented.
        AlterAction("UNSET WAREHOUSE", _update_action(lambda _: {"WAREHOUSE": None})),
        AlterAction("UNSET COMMENT", _update_action(lambda _: {"COMMENT": ""})),
    ),
    show=ShowGrammar((*_COLUMNS, OWNER_ROLE_TYPE), starts_with=True, limit=True, names_missing_scope=True),
    describe=describe_from_show(_COLUMNS),
    renames=False,
    cloning=CloneRules(
        clone_privilege=OWNERSHIP, after_clone=lambda _context, alert, _copies: alert.with_properties(_SUSPENDED)
    ),
    lifecycle=LifecycleHooks(
        normalize=_normalize, before_owner_change=lambda _context, alert: alert.with_properties(_SUSPENDED)
    ),
)
