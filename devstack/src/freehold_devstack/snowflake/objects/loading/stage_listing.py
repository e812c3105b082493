"""LIST: https://docs.snowflake.com/en/sql-reference/sql/list."""

from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.object_type import Statement, StatementForm
from freehold_devstack.snowflake.catalog.object_types import TypeRegistry
from freehold_devstack.snowflake.objects.loading._stage_properties import is_external
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser
from freehold_devstack.snowflake.sql.results import ResultSet, number, text

_COLUMNS = (text("name"), number("size"), text("md5"), text("last_modified"))


@dataclass(frozen=True)
class ListFiles:
    """{ LIST | LS } @<stage> [PATTERN = '<regular expression>']."""

    stage: Name

    @property
    def form(self) -> StatementForm:
        return StatementForm("LIST", "STAGE", self.stage)

    def execute(self, context: Context) -> ResultSet:
        stage = context.resolve(context.types["STAGE"], self.stage, "LIST")
        if is_external(stage):
            raise errors.unsupported("LIST of an external stage")
        context.require("READ", stage)
        # The emulator does not support uploads, so stages are always empty.
        return ResultSet(_COLUMNS, [])


def parse_list(parser: Parser, _types: TypeRegistry) -> Statement:
    parser.expect("@")
    if parser.at("~") or parser.at("%"):
        raise errors.unsupported("LIST of the stage of a user or table")
    stage = parser.name(parts=3)
    if parser.at("/"):
        raise errors.unsupported("LIST of a path")
    if parser.accept("PATTERN"):
        parser.expect("=")
        parser.string()
    return ListFiles(stage)
