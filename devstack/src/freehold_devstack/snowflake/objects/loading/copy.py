"""COPY INTO a table and COPY FILES. They check names and privileges, and find no files.

https://docs.snowflake.com/en/sql-reference/sql/copy-into-table, copy-files
"""

from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.model import Context, Statement, StatementForm, TypeRegistry
from freehold_devstack.snowflake.objects.loading.stage import is_external
from freehold_devstack.snowflake.objects.relations.columns import columns_of
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser, format_identifier, phrases
from freehold_devstack.snowflake.sql.results import ResultSet, status, text
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.statements.ddl import parse_assignments

_FILE_OPTIONS = frozenset({"FILES", "PATTERN"})
_LOAD_OPTIONS = _FILE_OPTIONS | frozenset(
    phrases("ENFORCE_LENGTH, FILE_FORMAT, FORCE, MATCH_BY_COLUMN_NAME, ON_ERROR, PURGE, SIZE_LIMIT, TRUNCATECOLUMNS")
)


def _require_on_stage(context: Context, name: Name, privilege: str) -> None:
    """Require READ or WRITE on an internal stage or a Git repository, and USAGE on an external stage."""
    repositories = context.types["GIT REPOSITORY"]
    repository = context.lookup(repositories, name[-1], context.container(repositories, name, "COPY"))
    if repository is not None:
        context.require(privilege, repository)
        return
    stage = context.resolve(context.types["STAGE"], name, "COPY")
    context.require("USAGE" if is_external(stage) else privilege, stage)


@dataclass(frozen=True)
class CopyIntoTable:
    """COPY INTO <table> [(<column>, …)] FROM { @<stage>[/<path>] | '<URL>' }. `stage` is None for a URL."""

    table: Name
    columns: tuple[str, ...]
    stage: Name | None

    @property
    def form(self) -> StatementForm:
        return StatementForm("COPY", "TABLE", self.table)

    def execute(self, context: Context) -> ResultSet:
        table = context.resolve_relation(self.table, "COPY", "TABLE")
        if table.kind != "TABLE":
            raise errors.unsupported(f"COPY INTO {table.kind}")
        context.require("INSERT", table)
        for unknown in sorted(set(self.columns) - {column.name for column in columns_of(table)}):
            raise errors.invalid_identifier(format_identifier(unknown))
        if self.stage is not None:
            _require_on_stage(context, self.stage, "READ")
        context.use_warehouse()
        context.accesses.append(("WRITE", context.catalog.path(table)))
        return status("Copy executed with 0 files processed.")


@dataclass(frozen=True)
class CopyFiles:
    """COPY FILES INTO @<stage>[/<path>] FROM @<stage>[/<path>]."""

    target: Name
    source: Name

    @property
    def form(self) -> StatementForm:
        return StatementForm("COPY", "STAGE", self.target)

    def execute(self, context: Context) -> ResultSet:
        _require_on_stage(context, self.target, "WRITE")
        _require_on_stage(context, self.source, "READ")
        return ResultSet((text("file"),), [])


def parse_copy(parser: Parser, _types: TypeRegistry) -> Statement:
    if parser.accept("FILES", "INTO"):
        target = _parse_location(parser)
        parser.expect("FROM")
        files = CopyFiles(target, _parse_location(parser))
        _parse_options(parser, _FILE_OPTIONS)
        return files
    parser.expect("INTO")
    first = parser.token
    if first.keyword == "@" or first.kind is TokenKind.STRING:
        raise errors.unsupported("COPY INTO a location")
    table = parser.name(parts=3)
    columns = tuple(parser.parenthesized_list_of(parser.identifier)) if parser.at("(") else ()
    parser.expect("FROM")
    stage = None
    source = parser.token
    if source.kind is TokenKind.STRING and "://" in source.value:
        parser.advance()
    else:
        stage = _parse_location(parser)
    _parse_options(parser, _LOAD_OPTIONS)
    return CopyIntoTable(table, columns, stage)


def _parse_location(parser: Parser) -> Name:
    """Parse `@<stage>[/<path>]`, and return the stage. The path ends at the first whitespace."""
    if not parser.accept("@") or parser.at("~") or parser.at("%"):
        raise errors.unsupported("COPY without a named stage")
    stage = parser.name(parts=3)
    if parser.at("/"):
        last = parser.advance()
        while not parser.at_end() and parser.token.start == last.end:
            last = parser.advance()
    return stage


def _parse_options(parser: Parser, supported: frozenset[str]) -> None:
    for name in sorted(parse_assignments(parser, commas=True).keys() - supported):
        raise errors.unsupported(f"COPY with {name}")
