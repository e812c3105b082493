"""Policies attached to tables, views and columns: spec models, SQL clauses and POLICY_REFERENCES parsing."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Protocol

from pydantic import ConfigDict, Field

from freehold import sql
from freehold.identifiers import qualified, split, split_in_schema
from freehold.kinds.common import Name, Reference
from freehold.kinds.fields import attribute, checked, custom, ref
from freehold.kinds.model import Model
from freehold.kinds.property import Target
from freehold.kinds.resource import exactly_one, ruled
from freehold.kinds.values import Codec
from freehold.observation import UNKNOWN, Observation, Row
from freehold.sql import Sql

DETAIL = "policies"
"""Key of the POLICY_REFERENCES query among a kind's detail queries."""


def references(target: Target, function: str = "POLICY_REFERENCES") -> Sql:
    """Build the query for the policies on a table or view and its columns. Running it requires a warehouse.

    Args:
        function: Information Schema table function to call. It must take the same arguments as POLICY_REFERENCES.
    """
    return sql.sql(
        "SELECT * FROM TABLE({database}.INFORMATION_SCHEMA.{function}("
        "REF_ENTITY_NAME => {name}, REF_ENTITY_DOMAIN => {domain}))",
        database=sql.identifier(target.parts[0]),
        function=sql.words(function),
        name=sql.literal(target.name.text),
        domain=sql.literal(target.object_type),
    )


def attribute_of_column() -> Any:
    """Declare a column attribute that holds a policy."""
    return attribute(codec=Used(), details=(DETAIL,), shared=True)


def _policy_name(**constraints: Any) -> Any:
    return checked(split_in_schema, min_length=1, max_length=1024, **constraints)


_ONE_NAME = ConfigDict(json_schema_extra=ruled(exactly_one("policy", "policyRef")))


class PolicyUse(Model):
    """A policy attached to an object or column."""

    policy: str = _policy_name()
    """Its fully-qualified name as SQL reads it: DATABASE.SCHEMA.NAME, with parts quoted where they must be."""


class AggregationPolicyUse(PolicyUse):
    """An attached aggregation policy."""

    entity_key: list[Name] | None = Field(default=None, min_length=1, max_length=100)
    """Columns that tell one entity from another."""


class StorageLifecyclePolicyUse(PolicyUse):
    """An attached storage lifecycle policy."""

    columns: list[Name] = Field(min_length=1, max_length=100)
    """Columns that it is given, in the order of its arguments."""


class RowAccessPolicyUse(Model):
    """An attached row access policy."""

    model_config = _ONE_NAME

    policy: str | None = _policy_name(default=None)
    """Its fully-qualified name as SQL reads it: DATABASE.SCHEMA.NAME, with parts quoted where they must be."""
    policy_ref: Reference | None = ref("RowAccessPolicy", instead_of="policy", qualified=True)
    """The RowAccessPolicy, in place of its name."""
    columns: list[Name] = Field(min_length=1, max_length=100)
    """Columns that it is given, in the order of its arguments."""


class MaskingPolicyUse(Model):
    """An attached masking policy."""

    model_config = _ONE_NAME

    policy: str | None = _policy_name(default=None)
    """Its fully-qualified name as SQL reads it: DATABASE.SCHEMA.NAME, with parts quoted where they must be."""
    policy_ref: Reference | None = ref("MaskingPolicy", instead_of="policy", qualified=True)
    """The MaskingPolicy, in place of its name."""
    using: list[Name] | None = Field(default=None, min_length=1, max_length=100)
    """Columns that it is given, the masked one first. By default the masked one alone."""


class Masked(Protocol):
    """A column that can have a masking policy."""

    @property
    def name(self) -> str: ...

    @property
    def masking_policy(self) -> MaskingPolicyUse | None: ...


def misused(columns: Iterable[Masked]) -> Iterator[str]:
    """Yield a validation error for each `using` list that does not start with the masked column."""
    for at, each in enumerate(columns):
        using = each.masking_policy.using if each.masking_policy else None
        if using and using[0] != each.name:
            yield f"spec.columns[{at}].maskingPolicy.using: the first column is the masked one, {each.name}"


Use = PolicyUse | RowAccessPolicyUse | MaskingPolicyUse


@dataclass(frozen=True, slots=True)
class Policy:
    """The canonical form of an attached policy.

    Attributes:
        parts: Exact name parts. Empty while the reference is unresolved.
        columns: Columns passed to the policy. None if Snowflake does not report them.
    """

    parts: tuple[str, ...]
    columns: tuple[str, ...] | None = ()

    def __str__(self) -> str:
        name = sql.identifier(*self.parts).text
        return f"{name} ({', '.join(self.columns)})" if self.columns else name


def named(use: Use, columns: Iterable[str] = ()) -> Policy:
    """Convert a policy in a spec to its canonical form."""
    return Policy(split(use.policy) if use.policy else (), tuple(columns))


def same(desired: Policy, observed: Policy | None) -> bool:
    """Return whether the observed policy is the desired policy. Unreported columns are assumed to match."""
    return observed is not None and desired.parts == observed.parts and observed.columns in (None, desired.columns)


_COLUMN = re.compile(r'"((?:[^"]|"")*)"')


def found(rows: Iterable[Row], words: str, column: str | None = None) -> Policy | None:
    """Return the policy of a type on an object or column, or None. Policies attached through a tag are ignored.

    Args:
        rows: Output of POLICY_REFERENCES.
        column: Exact column name, or None for the object itself.
    """
    own = (row for row in rows if row["ref_column_name"] == column and not row.get("tag_name"))
    return next(of_type(own, words), None)


def of_type(rows: Iterable[Row], words: str) -> Iterator[Policy]:
    """Yield the policies of a type from POLICY_REFERENCES output."""
    for row in rows:
        if row["policy_kind"] == words.replace(" ", "_"):
            parts = tuple(str(row[each]) for each in ("policy_db", "policy_schema", "policy_name"))
            given = row.get("ref_arg_column_names")
            columns = tuple(name.replace('""', '"') for name in _COLUMN.findall(str(given))) if given else None
            yield Policy(parts, columns)


def clause(words: str, policy: Policy, keyword: str = "") -> Sql:
    """Build a clause such as `MASKING POLICY "DB"."S"."P" USING ("A", "B")`.

    Args:
        keyword: SQL keyword before the column list.
    """
    name = sql.sql("{words} {name}", words=sql.words(words), name=sql.identifier(*policy.parts))
    if not policy.columns:
        return name
    columns = sql.join(map(sql.identifier, policy.columns), ", ")
    return sql.sql("{name} {keyword} ({columns})", name=name, keyword=sql.words(keyword), columns=columns)


class Used(Codec):
    """Codec for an attached policy, which is tracked by name."""

    def canonical(self, value: Any) -> Policy:
        return named(value)

    def label(self, canonical: Policy) -> str:
        return qualified(canonical.parts)


@dataclass(frozen=True, slots=True)
class PolicyType(Used):
    """Codec and statements for a policy type that a table or view can have at most once.

    Attributes:
        sql_type: The policy type as written in SQL.
        columns: Name of the spec attribute that lists the columns passed to the policy.
        keyword: SQL keyword before the column list.
        uses_set: True if the policy is changed with SET ... FORCE and UNSET, false if with ADD and DROP.
        dropped_by_name: True if DROP requires the policy name.
        columns_optional: True if the column list may be empty. Unreported columns then mean an empty list.
    """

    words: str
    columns: str = ""
    keyword: str = ""
    replaced: bool = False
    dropped_by_name: bool = False
    columns_optional: bool = False

    def field(self) -> Any:
        """Declare the spec field for this policy type."""
        return custom(
            alter=self.alter,
            observe=self.observe,
            source=f"policies.{self.words}",
            clause=lambda use: self._clause(self.canonical(use)) if use.policy else None,
            codec=self,
            details=(DETAIL,),
            # CREATE OR ALTER accepts no policy clause and keeps existing policies.
            or_alter=False,
            shared=True,
        )

    def canonical(self, value: Any) -> Policy:
        return named(value, (self.columns and getattr(value, self.columns)) or ())

    def read(self, raw: object) -> Any:
        return raw

    def matches(self, desired: Any, observed: Any) -> bool:
        return same(desired, observed)

    def observe(self, observation: Observation) -> object:
        """Return the object's policy of this type, None if it has none, or UNKNOWN if it was not queried."""
        rows = (observation.details or {}).get(DETAIL)
        policy = UNKNOWN if rows is None else found(rows, self.words)
        if self.columns_optional and isinstance(policy, Policy):
            return Policy(policy.parts, policy.columns or ())
        return policy

    def alter(self, target: Target, desired: Any, observed: object) -> Sequence[Sql]:
        """Return the statements that attach, replace or detach the policy."""
        have = observed if isinstance(observed, Policy) else None
        if desired is None:
            return tuple(target.alter(each) for each in self._off(have))
        wanted = self._clause(self.canonical(desired))
        if self.replaced:
            force = " FORCE" if have else ""
            return (target.alter(sql.sql("SET {wanted}{force}", wanted=wanted, force=sql.words(force))),)
        added = sql.sql("ADD {wanted}", wanted=wanted)
        if have and self.dropped_by_name:
            # Use a single statement so that the rows are never unprotected.
            return (target.alter(sql.join((*self._off(have), added), ", ")),)
        return tuple(target.alter(each) for each in (*self._off(have), added))

    def _clause(self, policy: Policy) -> Sql:
        return clause(self.words, policy, self.keyword)

    def _off(self, have: Policy | None) -> tuple[Sql, ...]:
        if have is None:
            return ()
        bare = clause(self.words, Policy(have.parts)) if self.dropped_by_name else sql.words(self.words)
        return (sql.sql("{verb} {policy}", verb=sql.words("UNSET" if self.replaced else "DROP"), policy=bare),)


ROW_ACCESS = PolicyType("ROW ACCESS POLICY", "columns", "ON", dropped_by_name=True)
STORAGE_LIFECYCLE = PolicyType("STORAGE LIFECYCLE POLICY", "columns", "ON")
AGGREGATION = PolicyType("AGGREGATION POLICY", "entity_key", "ENTITY KEY", replaced=True, columns_optional=True)
JOIN = PolicyType("JOIN POLICY", replaced=True)
