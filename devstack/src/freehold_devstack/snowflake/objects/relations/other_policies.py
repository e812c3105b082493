"""Aggregation, join, storage lifecycle and projection policies.

The emulator cannot create these policies. They come from the seed and are referenced by name.

https://docs.snowflake.com/en/sql-reference/sql/alter-table
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import AlterAction, AlterHandler, CustomClause, PropertyValues
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping, as_strings
from freehold_devstack.snowflake.objects.relations.columns import columns_of, find_column, parse_column_names
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser
from freehold_devstack.snowflake.sql.values import Value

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

    kind: str
    columns_keyword: str
    columns_required: bool
    verbs: tuple[str, str]

    def parse(self, parser: Parser) -> Value:
        """Parse `<policy> [<columns_keyword> (<column> [, …])]`."""
        name = parser.name(parts=3)
        if self.columns_required:
            parser.expect(*self.columns_keyword.split())
        has_columns = self.columns_required or parser.accept_phrase(self.columns_keyword)
        return {"policy": name, "on": parse_column_names(parser) if has_columns else ()}

    def _with_policy(self, relation: CatalogObject, attachment: Value) -> CatalogObject:
        return replace(relation, properties={**relation.properties, self.kind: attachment})

    def clauses(self) -> tuple[CustomClause, ...]:
        def parse(parser: Parser) -> PropertyValues:
            return {self.kind: self.parse(parser)}

        return (CustomClause(self.kind, parse), CustomClause(f"WITH {self.kind}", parse))

    def actions(self) -> tuple[AlterAction, ...]:
        attach_verb, detach_verb = self.verbs

        def parse_attach(parser: Parser) -> AlterHandler:
            attachment = self.parse(parser)
            force = attach_verb == "SET" and parser.accept("FORCE")

            def act(context: Context, table: CatalogObject) -> None:
                context.require(OWNERSHIP, table)
                if table.properties.get(self.kind) and not force:
                    raise errors.policy_already_attached(table.name, self.kind.replace(" ", "_"))
                check_policies_exist(context, changed := self._with_policy(table, attachment))
                for name in as_strings(as_mapping(attachment)["on"]):
                    find_column(columns_of(table), name)
                context.catalog.update(table, changed)

            return act

        def parse_detach(_parser: Parser) -> AlterHandler:
            def act(context: Context, table: CatalogObject) -> None:
                context.require(OWNERSHIP, table)
                if not table.properties.get(self.kind):
                    raise errors.unnumbered(f"There is no {self.kind.lower()} on '{table.name}'.")
                context.catalog.update(table, self._with_policy(table, None))

            return act

        return (
            AlterAction(f"{attach_verb} {self.kind}", parse_attach, None),
            AlterAction(f"{detach_verb} {self.kind}", parse_detach, None),
        )


_TYPES = (
    _PolicyType("AGGREGATION POLICY", "ENTITY KEY", columns_required=False, verbs=("SET", "UNSET")),
    _PolicyType("JOIN POLICY", "ALLOWED JOIN KEYS", columns_required=False, verbs=("SET", "UNSET")),
    _PolicyType("STORAGE LIFECYCLE POLICY", "ON", columns_required=True, verbs=("ADD", "DROP")),
)

CLAUSES = tuple(part for each in _TYPES for part in each.clauses())
"""CREATE TABLE clauses."""

ACTIONS = tuple(action for each in _TYPES for action in each.actions())
"""ALTER TABLE actions."""

_VIEW_TYPES = tuple(each for each in _TYPES if each.kind != "STORAGE LIFECYCLE POLICY")

VIEW_CLAUSES = tuple(part for each in _VIEW_TYPES for part in each.clauses())
"""CREATE VIEW clauses."""

VIEW_ACTIONS = tuple(action for each in _VIEW_TYPES for action in each.actions())
"""ALTER VIEW actions."""


def attached_policies(relation: CatalogObject) -> Iterator[tuple[str, Name, tuple[str, ...]]]:
    """Yield the kind, name and columns of each such policy that is set on the relation itself."""
    for policy_type in _TYPES:
        if attachment := as_mapping(relation.properties.get(policy_type.kind)):
            yield policy_type.kind, as_strings(attachment["policy"]), as_strings(attachment["on"])


def with_renamed_keys(relation: CatalogObject, rename: Callable[[tuple[str, ...]], tuple[str, ...]]) -> CatalogObject:
    """Return the relation with the key columns of these policies renamed."""
    updated: PropertyValues = {
        kind: {"policy": name, "on": rename(on)} for kind, name, on in attached_policies(relation)
    }
    return replace(relation, properties={**relation.properties, **updated})


def check_policies_exist(context: Context, draft: CatalogObject) -> None:
    """Raise 002003 if one of the relation's policies is not in the seed."""
    for kind, name, _ in attached_policies(draft):
        context.require_provided(kind, name)
