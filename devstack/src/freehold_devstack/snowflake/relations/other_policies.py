"""Aggregation, join, storage lifecycle and projection policies.

The emulator cannot create these policies. They come from the seed and are referenced by name.

https://docs.snowflake.com/en/sql-reference/sql/alter-table
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace

from freehold_devstack.snowflake import errors
from freehold_devstack.snowflake.access import OWNERSHIP
from freehold_devstack.snowflake.catalog import CatalogObject, Value, mapped, texts
from freehold_devstack.snowflake.context import Context
from freehold_devstack.snowflake.grammar import Act, Action, Given, Part
from freehold_devstack.snowflake.parser import Name, Parser
from freehold_devstack.snowflake.relations.columns import columns_of, find_column, parse_column_names

PROJECTION_POLICY = "PROJECTION POLICY"
"""The only one of these policies that is set on columns."""


@dataclass(frozen=True, slots=True)
class _PolicyType:
    """A type of policy that is set on a whole table. Most also apply to views.

    Attributes:
        kind: SQL keywords of the type. Also the property that holds the policy's name and columns.
        columns_keyword: Keywords that introduce the column list.
        columns_required: Whether the column list is required.
        verbs: ALTER verbs that attach and detach the policy.
    """

    words: str
    columns: str
    required: bool
    verbs: tuple[str, str]

    def parse(self, parser: Parser) -> Value:
        """Parse `<policy> [<columns_keyword> (<column> [, …])]`."""
        name = parser.name(parts=3)
        if self.required:
            parser.expect(*self.columns.split())
        given = self.required or parser.accept_phrase(self.columns)
        return {"policy": name, "on": parse_column_names(parser) if given else ()}

    def _with(self, relation: CatalogObject, use: Value) -> CatalogObject:
        return replace(relation, properties={**relation.properties, self.words: use})

    def clauses(self) -> tuple[Part, ...]:
        def parse(parser: Parser) -> Given:
            return {self.words: self.parse(parser)}

        return (Part(self.words, parse), Part(f"WITH {self.words}", parse))

    def actions(self) -> tuple[Action, ...]:
        put, take = self.verbs

        def parse_put(parser: Parser) -> Act:
            use = self.parse(parser)
            force = put == "SET" and parser.accept("FORCE")

            def act(context: Context, table: CatalogObject) -> None:
                context.require(OWNERSHIP, table)
                if table.properties.get(self.words) and not force:
                    raise errors.one_policy(table.name, self.words.replace(" ", "_"))
                check_there(context, changed := self._with(table, use))
                for name in texts(mapped(use)["on"]):
                    find_column(columns_of(table), name)
                context.catalog.update(table, changed)

            return act

        def parse_take(_parser: Parser) -> Act:
            def act(context: Context, table: CatalogObject) -> None:
                context.require(OWNERSHIP, table)
                if not table.properties.get(self.words):
                    raise errors.unnumbered(f"There is no {self.words.lower()} on '{table.name}'.")
                context.catalog.update(table, self._with(table, None))

            return act

        return (Action(f"{put} {self.words}", parse_put, None), Action(f"{take} {self.words}", parse_take, None))


_TYPES = (
    _PolicyType("AGGREGATION POLICY", "ENTITY KEY", required=False, verbs=("SET", "UNSET")),
    _PolicyType("JOIN POLICY", "ALLOWED JOIN KEYS", required=False, verbs=("SET", "UNSET")),
    _PolicyType("STORAGE LIFECYCLE POLICY", "ON", required=True, verbs=("ADD", "DROP")),
)

CLAUSES = tuple(part for each in _TYPES for part in each.clauses())
"""CREATE TABLE clauses."""

ACTIONS = tuple(action for each in _TYPES for action in each.actions())
"""ALTER TABLE actions."""

_OF_VIEWS = tuple(each for each in _TYPES if each.words != "STORAGE LIFECYCLE POLICY")

VIEW_CLAUSES = tuple(part for each in _OF_VIEWS for part in each.clauses())
"""CREATE VIEW clauses."""

VIEW_ACTIONS = tuple(action for each in _OF_VIEWS for action in each.actions())
"""ALTER VIEW actions."""


def uses(relation: CatalogObject) -> Iterator[tuple[str, Name, tuple[str, ...]]]:
    """Yield the kind, name and columns of each such policy that is set on the relation itself."""
    for each in _TYPES:
        if use := mapped(relation.properties.get(each.words)):
            yield each.words, texts(use["policy"]), texts(use["on"])


def with_renamed_keys(relation: CatalogObject, renamed: Callable[[tuple[str, ...]], tuple[str, ...]]) -> CatalogObject:
    """Return the relation with the key columns of these policies renamed."""
    kept: Given = {words: {"policy": name, "on": renamed(on)} for words, name, on in uses(relation)}
    return replace(relation, properties={**relation.properties, **kept})


def check_there(context: Context, draft: CatalogObject) -> None:
    """Raise 002003 if one of the relation's policies is not in the seed."""
    for words, name, _ in uses(draft):
        context.require_provided(words, name)
