"""INSERT, UPDATE and MERGE. They check names and privileges, and store nothing.

https://docs.snowflake.com/en/sql-reference/sql/insert, update, merge
"""

from collections.abc import Sequence
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.model import Context, Statement, StatementForm, TypeRegistry
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.relations.columns import columns_of, to_output_columns
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.bodies import Query, parse_query
from freehold_devstack.snowflake.sql.parser import Name, Parser, format_identifier, qualify
from freehold_devstack.snowflake.sql.results import ResultSet, number

_COUNTERS = {"INSERT": "inserted", "UPDATE": "updated", "DELETE": "deleted"}
_WRITABLE_KINDS = ("TABLE", "ICEBERG TABLE")


@dataclass(frozen=True)
class RowChange:
    """An INSERT, an UPDATE, or one WHEN clause of a MERGE.

    Attributes:
        privilege: INSERT, UPDATE or DELETE.
        columns: The columns that are written. Empty means all.
        values: A query with one output for each of these columns. For DELETE, the outputs have no meaning.
    """

    privilege: str
    columns: Sequence[str]
    values: Query

    def check(self, context: Context, table: CatalogObject) -> None:
        """Raise 003001 without a privilege, 000904 for an unknown column, or 002020 for too few or many values."""
        context.require(self.privilege, table)
        existing = [column.name for column in columns_of(table)]
        for written in self.columns:
            if written not in existing:
                raise errors.invalid_identifier(format_identifier(written))
        current = context.current("SCHEMA")
        schema = context.catalog.path(current) if current else ()
        relations = {}
        for name in self.values.tables:
            source = context.resolve_relation(name, "SELECT")
            context.require("SELECT", source)
            context.accesses.append(("READ", context.catalog.path(source)))
            relations[qualify(name, schema)] = to_output_columns(columns_of(source))
        expected, actual = len(self.columns or existing), len(self.values.outputs(relations, schema))
        if self.privilege != "DELETE" and actual != expected:
            raise errors.insert_value_count(expected, actual)


@dataclass(frozen=True)
class ChangeRows:
    """INSERT, UPDATE or MERGE, which always reports 0 rows."""

    verb: str
    table: Name
    changes: Sequence[RowChange]

    @property
    def form(self) -> StatementForm:
        return StatementForm(self.verb, "TABLE", self.table)

    def execute(self, context: Context) -> ResultSet:
        table = context.resolve_relation(self.table, self.verb, "TABLE")
        if table.kind not in _WRITABLE_KINDS:
            raise errors.unsupported(f"{self.verb} INTO {table.kind}")
        for change in self.changes:
            change.check(context, table)
        context.use_warehouse()
        context.accesses.append(("WRITE", context.catalog.path(table)))
        used = {change.privilege for change in self.changes}
        columns = tuple(number(f"number of rows {word}") for each, word in _COUNTERS.items() if each in used)
        return ResultSet(columns, [(0,) * len(columns)])


def parse_insert(parser: Parser, _types: TypeRegistry) -> Statement:
    """Parse `INTO <table> [(<column>, …)] { VALUES (…), … | <query> }`."""
    for word in ("OVERWRITE", "ALL", "FIRST"):
        if parser.at(word):
            raise errors.unsupported(f"INSERT {word}")
    parser.expect("INTO")
    table, columns = parser.name(parts=3), _parse_columns(parser)
    if parser.accept("VALUES"):
        texts = [f"SELECT {row}" for row in parser.list_of(parser.parenthesized)]
    else:
        texts = [parser.rest()]
    queries = (parse_query(each, fold_quoted=parser.fold_quoted) for each in texts)
    return ChangeRows("INSERT", table, [RowChange("INSERT", columns, each) for each in queries])


def _parse_columns(parser: Parser) -> list[str]:
    if not parser.at("(") or parser.at("(", "SELECT") or parser.at("(", "WITH"):
        return []
    return parser.parenthesized_list_of(parser.identifier)


def parse_update(parser: Parser, _types: TypeRegistry) -> Statement:
    """Parse `<table> SET <column> = <value>, … [WHERE <condition>]`. It is checked as a query of the table."""
    first, table = parser.token, parser.name(parts=3)
    target = parser.slice(first)
    if not parser.accept("SET"):
        raise errors.unsupported("UPDATE with an alias")
    columns: list[str] = []
    values: list[str] = []
    while not columns or parser.accept(","):
        columns.append(parser.identifier())
        parser.expect("=")
        values.append(parser.expression("WHERE", "FROM"))
    if parser.at("FROM"):
        raise errors.unsupported("UPDATE with FROM")
    condition = parser.rest() if parser.accept("WHERE") else "TRUE"
    text = f"SELECT {', '.join(values)} FROM {target} WHERE {condition}"  # noqa: S608 - only parsed
    change = RowChange("UPDATE", columns, parse_query(text, fold_quoted=parser.fold_quoted))
    return ChangeRows("UPDATE", table, [change])


def parse_merge(parser: Parser, _types: TypeRegistry) -> Statement:
    """Parse `INTO <table> USING <source> ON <condition> WHEN …`. Each WHEN clause is checked as a query of the join."""
    for word in ("CASE", "ALL BY NAME"):
        if parser.has_ahead(*word.split()):
            raise errors.unsupported(f"MERGE with {word}")
    parser.expect("INTO")
    first, table = parser.token, parser.name(parts=3)
    if parser.accept("AS") or not parser.at("USING"):
        parser.identifier()
    target = parser.slice(first)
    parser.expect("USING")
    source = parser.expression("ON")
    parser.expect("ON")
    join = f"{target} JOIN {source} ON {parser.expression('WHEN')}"
    changes = [_parse_when(parser, source, join)]
    while not parser.at_end():
        changes.append(_parse_when(parser, source, join))
    return ChangeRows("MERGE", table, changes)


def _parse_when(parser: Parser, source: str, join: str) -> RowChange:
    parser.expect("WHEN")
    is_matched = not parser.accept("NOT")
    parser.expect("MATCHED")
    condition = "TRUE"
    if parser.accept("AND"):
        condition = parser.expression("THEN")
    parser.expect("THEN")

    def select(values: str, relations: str) -> Query:
        text = f"SELECT {values} FROM {relations} WHERE {condition}"  # noqa: S608 - only parsed
        return parse_query(text, fold_quoted=parser.fold_quoted)

    if not is_matched:
        parser.expect("INSERT")
        columns = _parse_columns(parser)
        parser.expect("VALUES")
        return RowChange("INSERT", columns, select(parser.parenthesized(), source))
    if parser.accept("DELETE"):
        return RowChange("DELETE", (), select("1", join))
    parser.expect("UPDATE", "SET")
    assignments = dict(parser.list_of(lambda: _parse_assignment(parser)))
    return RowChange("UPDATE", list(assignments), select(", ".join(assignments.values()), join))


def _parse_assignment(parser: Parser) -> tuple[str, str]:
    column = parser.name(parts=4)[-1]
    parser.expect("=")
    return column, parser.expression("WHEN")
