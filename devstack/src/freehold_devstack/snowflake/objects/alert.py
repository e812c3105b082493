"""ALERT: https://docs.snowflake.com/en/sql-reference/sql/create-alert and related pages."""

from collections.abc import Callable
from dataclasses import replace

from freehold_devstack.snowflake import errors
from freehold_devstack.snowflake.access import OWNERSHIP, Authority
from freehold_devstack.snowflake.bodies import Place, parse_query
from freehold_devstack.snowflake.catalog import CatalogObject
from freehold_devstack.snowflake.context import Context
from freehold_devstack.snowflake.grammar import REFUSED, Act, Action, Given, Part, Property
from freehold_devstack.snowflake.object_type import Copying, Lifecycle, ObjectType, Rights, Show, ShowColumn
from freehold_devstack.snowflake.parser import Parser
from freehold_devstack.snowflake.results import text
from freehold_devstack.snowflake.scripting import parse_body
from freehold_devstack.snowflake.show_columns import (
    COMMENT,
    CREATED_ON,
    DATABASE_NAME,
    NAME,
    OWNER,
    OWNER_ROLE_TYPE,
    SCHEMA_NAME,
    describe_as_shown,
    stored,
)
from freehold_devstack.snowflake.tasks.schedules import check_schedule
from freehold_devstack.snowflake.values import Names, Text

_SUSPENDED: Given = {"STATE": "suspended"}


def _condition(parser: Parser) -> Given:
    """Parse `EXISTS ( <SELECT, SHOW or CALL> )`."""
    parser.expect("EXISTS")
    is_query = not (parser.at("(", "SHOW") or parser.at("(", "CALL"))
    place = Place(parser.token.line, parser.token.position + 1)
    condition = parser.bracketed()
    if is_query:
        parse_query(condition, place, fold_quoted=parser.fold_quoted)
    return {"CONDITION": condition}


def _action(parser: Parser) -> Given:
    return {"ACTION": parse_body(parser)}


def _if_then(parser: Parser) -> Given:
    parser.expect("(")
    condition = _condition(parser)
    parser.expect(")", "THEN")
    return {**condition, **_action(parser)}


def _with(alert: CatalogObject, given: Given) -> CatalogObject:
    return replace(alert, properties={**alert.properties, **given})


def _storing(read: Callable[[Parser], Given]) -> Callable[[Parser], Act]:
    def parse(parser: Parser) -> Act:
        given = read(parser)

        def act(context: Context, alert: CatalogObject) -> None:
            context.catalog.update(alert, _with(alert, given))

        return act

    return parse


def _resume(context: Context, alert: CatalogObject) -> None:
    owner = Authority(context.catalog, context.session.role if alert.owner is None else alert.owner)
    for privilege in ("EXECUTE ALERT", *(() if alert.properties["WAREHOUSE"] else ("EXECUTE MANAGED ALERT",))):
        if not owner.holds_on_account(privilege):
            raise context.insufficient(privilege, context.catalog.account)
    context.catalog.update(alert, _with(alert, {"STATE": "started"}))


def _settle(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    schedule, warehouse = draft.properties["SCHEDULE"], draft.properties["WAREHOUSE"]
    if schedule is not None:
        check_schedule(str(schedule))
    if "WAREHOUSE" in given:
        name = ".".join(map(str, warehouse)) if isinstance(warehouse, tuple) else str(warehouse)
        found = context.catalog.find("WAREHOUSE", name)
        if found is None or not context.sees(found):
            raise errors.task_warehouse(name)
        draft = _with(draft, {"WAREHOUSE": name})
    return _with(draft, _SUSPENDED) if context.catalog.get(draft.id) is None else draft


_COLUMNS = (
    *(CREATED_ON, NAME, DATABASE_NAME, SCHEMA_NAME, OWNER, COMMENT),
    *(
        ShowColumn(text(each), stored(each.upper()))
        for each in ("warehouse", "schedule", "state", "condition", "action")
    ),
)
_PRIVILEGES = frozenset({"MONITOR", "OPERATE"})

TYPE = ObjectType(
    kind="ALERT",
    plural="ALERTS",
    container="SCHEMA",
    clauses=(Part("IF", _if_then),),
    required=("CONDITION",),
    properties=(
        Property("WAREHOUSE", Names()),
        Property("SCHEDULE", Text(), unset=REFUSED),
        Property("COMMENT", Text(), default=""),
    ),
    rights=Rights(grantable=_PRIVILEGES, shown_to=_PRIVILEGES),
    actions=(
        Action("RESUME", lambda _: _resume, "OPERATE"),
        Action("SUSPEND", _storing(lambda _: _SUSPENDED), "OPERATE"),
        Action("MODIFY CONDITION", _storing(_condition)),
        Action("MODIFY ACTION", _storing(_action)),
        # One property per UNSET, because no separator is documented.
        Action("UNSET WAREHOUSE", _storing(lambda _: {"WAREHOUSE": None})),
        Action("UNSET COMMENT", _storing(lambda _: {"COMMENT": ""})),
    ),
    show=Show((*_COLUMNS, OWNER_ROLE_TYPE), starts_with=True, limit=True, named=True),
    describe=describe_as_shown(_COLUMNS),
    renames=False,
    copying=Copying(clone=OWNERSHIP, cloned=lambda _context, alert, _copies: _with(alert, _SUSPENDED)),
    lifecycle=Lifecycle(settle=_settle, owner_changing=lambda _context, alert: _with(alert, _SUSPENDED)),
)
