"""Constraints that are created with a table: spec model, SHOW KEYS parsing and comparison."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Annotated, Any, Literal

from pydantic import ConfigDict, Field

from freehold.api.common import PartName, Reference
from freehold.api.model import Model
from freehold.api.resource import Rule, exactly_one, with_cel_rules
from freehold.api.text import Names, SqlText
from freehold.base import sql
from freehold.base.identifiers import split, split_in_schema
from freehold.base.sql import Sql
from freehold.snowflake.model.codecs import Codec
from freehold.snowflake.model.fields import checked, ref
from freehold.snowflake.model.observation import UNKNOWN, Observation, Row
from freehold.snowflake.model.property import Change, ItemDiff, Target, tracked_item_name
from freehold.snowflake.sql import lexer

PRIMARY, UNIQUE, FOREIGN, CHECK = "PrimaryKey", "Unique", "ForeignKey", "Check"

_SQL_KEYWORDS = {PRIMARY: "PRIMARY KEY", UNIQUE: "UNIQUE", FOREIGN: "FOREIGN KEY"}

_MAX_COLUMNS = 100

KEY_QUERIES = {"primary_keys": "PRIMARY KEYS", "unique_keys": "UNIQUE KEYS", "imported_keys": "IMPORTED KEYS"}
"""The SHOW object type of each detail query, by query key."""


def show_keys(key_type: str, target: Target) -> Sql:
    """Build the query for one type of keys in a table."""
    return sql.sql("SHOW {words} IN TABLE {name}", words=sql.keywords(key_type), name=target.name)


def duplicate_column_errors(columns: Mapping[str, Sequence[str] | None]) -> Iterator[str]:
    """Yield an error for each column that a key lists twice, which Snowflake rejects. `columns` is by field path."""
    for path, names in columns.items():
        yield from (
            f"spec.{path}: duplicate column {name}" for name, count in Counter(names or ()).items() if count > 1
        )


class ForeignKey(Model):
    """The table and columns that a foreign key references."""

    model_config = ConfigDict(json_schema_extra=with_cel_rules(exactly_one("table", "tableRef")))

    table: Annotated[str, Names("TABLE", "use", split)] | None = checked(
        split_in_schema, default=None, min_length=1, max_length=1024
    )
    """Fully qualified name of the referenced table, as DATABASE.SCHEMA.NAME. Quote the parts as in SQL."""
    table_ref: Reference | None = ref("Table", resolves_to="table", qualified=True)
    """Reference to a Table resource. Alternative to table."""
    columns: list[PartName] = Field(min_length=1, max_length=_MAX_COLUMNS)
    """Referenced columns, in the same order as the foreign key's columns."""


class Constraint(Model):
    """A table constraint. Snowflake enforces NOT NULL and CHECK. Keys are informational for users and the optimizer."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            Rule(
                f"has(self.check) == (self.type == '{CHECK}')",
                "check is required for type Check, and otherwise forbidden",
                "check",
            ),
            Rule(
                f"has(self.columns) == (self.type != '{CHECK}')",
                "columns is forbidden for type Check, and otherwise required",
                "columns",
            ),
            Rule(
                f"has(self.foreignKey) == (self.type == '{FOREIGN}')",
                "foreignKey is required for type ForeignKey, and otherwise forbidden",
                "foreignKey",
            ),
            Rule(
                "!has(self.foreignKey) || !has(self.columns) || size(self.foreignKey.columns) == size(self.columns)",
                "foreignKey.columns and columns must have the same length",
                "foreignKey",
            ),
        )
    )

    name: PartName
    """Name of the constraint in Snowflake. Case-sensitive."""
    type: Literal["PrimaryKey", "Unique", "ForeignKey", "Check"]
    """Type of the constraint."""
    columns: list[PartName] | None = Field(default=None, min_length=1, max_length=_MAX_COLUMNS)
    """Columns of the key, in order."""
    foreign_key: ForeignKey | None = None
    """Table and columns that a ForeignKey constraint references."""
    check: SqlText | None = checked(lexer.check_expression, default=None, max_length=65_536)
    """Condition that every row must satisfy."""


@dataclass(frozen=True, slots=True)
class CanonicalConstraint:
    """The canonical form of a constraint.

    Attributes:
        type: Type as written in a spec.
        table: Exact name parts of the referenced table. Empty while the reference is unresolved.
        check: Tokens of the CHECK condition, which SHOW does not report.
    """

    name: str
    type: str
    columns: tuple[str, ...] = ()
    table: tuple[str, ...] = ()
    referenced: tuple[str, ...] = ()
    check: tuple[str, ...] = ()

    def __str__(self) -> str:
        body = " ".join(self.check) if self.check else ", ".join(self.columns)
        target = f" to {sql.identifier(*self.table)} ({', '.join(self.referenced)})" if self.table else ""
        return f"{self.type} ({body}){target}"

    def matches(self, other: CanonicalConstraint) -> bool:
        """Return whether two constraints are equal. An unresolved table matches any table."""
        same_table = self.table == other.table or not self.table or not other.table
        return same_table and (self.type, self.columns, self.referenced, self.check) == (
            other.type,
            other.columns,
            other.referenced,
            other.check,
        )


@dataclass(frozen=True, slots=True)
class ConstraintSet:
    """The known constraints of a table. A spec includes CHECK constraints, but SHOW omits them."""

    by_name: Mapping[str, CanonicalConstraint]
    includes_checks: bool


class ConstraintsCodec(Codec):
    """Codec for the constraints of a table."""

    def canonical(self, value: Sequence[Constraint]) -> ConstraintSet:
        return ConstraintSet({each.name: canonical_constraint(each) for each in value}, includes_checks=True)

    def read(self, raw: object) -> object:
        return raw


def canonical_constraint(constraint: Constraint) -> CanonicalConstraint:
    """Convert a constraint in a spec to its canonical form."""
    target = constraint.foreign_key
    return CanonicalConstraint(
        constraint.name,
        constraint.type,
        tuple(constraint.columns or ()),
        split(target.table) if target and target.table else (),
        tuple(target.columns) if target else (),
        lexer.canonical_tokens(constraint.check) if constraint.check else (),
    )


def observe_constraints(observation: Observation) -> object:
    """Observe the primary, unique and foreign keys."""
    details = observation.details or {}
    if not KEY_QUERIES.keys() <= details.keys():
        return UNKNOWN
    keys = (
        *_parse_keys(PRIMARY, details["primary_keys"]),
        *_parse_keys(UNIQUE, details["unique_keys"]),
        *_parse_foreign_keys(details["imported_keys"]),
    )
    return ConstraintSet({each.name: each for each in keys}, includes_checks=False)


def _parse_keys(type_: str, rows: Iterable[Row]) -> Iterator[CanonicalConstraint]:
    for name, key_rows in _group_by_name(rows, "constraint_name").items():
        yield CanonicalConstraint(name, type_, tuple(str(row["column_name"]) for row in key_rows))


def _parse_foreign_keys(rows: Iterable[Row]) -> Iterator[CanonicalConstraint]:
    for name, key_rows in _group_by_name(rows, "fk_name").items():
        table = tuple(str(key_rows[0][f"pk_{part}_name"]) for part in ("database", "schema", "table"))
        columns, referenced = (tuple(str(row[f"{side}_column_name"]) for row in key_rows) for side in ("fk", "pk"))
        yield CanonicalConstraint(name, FOREIGN, columns, table, referenced)


def _group_by_name(rows: Iterable[Row], column: str) -> dict[str, list[Row]]:
    groups: dict[str, list[Row]] = {}
    for row in sorted(rows, key=lambda row: int(str(row["key_sequence"]))):
        groups.setdefault(str(row[column]), []).append(row)
    return groups


def diff_constraints(spec: Any, observed: ConstraintSet, tracked: Collection[str]) -> Iterator[ItemDiff]:
    """Yield constraint differences. Undeclared ones that were never applied are ignored, as others may own them."""
    renamed = {each.previous_name: each.name for each in spec.columns if each.previous_name}
    table_parts = (spec.database_name, spec.schema_name, spec.name)
    declared = {each.name: canonical_constraint(each) for each in spec.constraints or ()}
    for name, desired in declared.items():
        current = observed.by_name.get(name)
        if current is None and (observed.includes_checks or desired.type != CHECK):
            yield _recreate_diff(name, str(desired), None)
        elif (
            current is not None
            and not desired.matches(_apply_renames(current, renamed, table_parts))
            and not desired.matches(current)
        ):
            yield _recreate_diff(name, str(desired), str(current))
    for name, current in observed.by_name.items():
        if name not in declared and tracked_item_name("constraints", name) in tracked:
            yield _recreate_diff(name, None, str(current))


def _apply_renames(
    current: CanonicalConstraint, renamed: Mapping[str, str], table_parts: tuple[str | None, ...]
) -> CanonicalConstraint:
    """Apply the table's column renames to a key, including the referenced columns of a self-referencing foreign key."""
    columns, referenced = (
        tuple(renamed.get(each, each) for each in names) for names in (current.columns, current.referenced)
    )
    return replace(
        current, columns=columns, referenced=referenced if current.table in ((), table_parts) else current.referenced
    )


def _recreate_diff(name: str, desired: str | None, observed: str | None) -> ItemDiff:
    remedy = "constraints are only created with the table; to keep its data, alter it manually to match"
    return ItemDiff(tracked_item_name("", name), desired, observed, Change.RECREATE, remedy=remedy)


def definitions(constraints: Sequence[Constraint]) -> Sql | None:
    """Build the constraint list for CREATE TABLE, or return None if there is nothing to include."""
    # Skip foreign keys whose table reference is still unresolved.
    resolved = [each for each in constraints if each.type != FOREIGN or canonical_constraint(each).table]
    return sql.join(map(_definition, resolved), ", ") if resolved else None


def _definition(constraint: Constraint) -> Sql:
    name = sql.identifier(constraint.name)
    if constraint.check is not None:
        return sql.sql("CONSTRAINT {name} CHECK ({check})", name=name, check=lexer.to_sql(constraint.check))
    desired = canonical_constraint(constraint)
    columns = sql.identifier_list(desired.columns)
    clause = sql.sql(
        "CONSTRAINT {name} {type} {columns}",
        name=name,
        type=sql.keywords(_SQL_KEYWORDS[desired.type]),
        columns=columns,
    )
    if not desired.table:
        return clause
    table = sql.identifier(*desired.table)
    return sql.sql(
        "{own} REFERENCES {table} {columns}", own=clause, table=table, columns=sql.identifier_list(desired.referenced)
    )
