"""Specs, targets and SHOW results of the YAML test cases of the kinds."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any, cast

from freehold.base.identity import Binding, Name
from freehold.base.sql import Sql
from freehold.snowflake.kinds.grants.access_entries import Inventory
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import Row
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.references import find_secret_references, with_secret_values
from freehold.snowflake.model.secrets import build_secret_input
from freehold.snowflake.observer.grant_listings import GrantListings, GrantReader
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.planner.grants.listings import GranteeGrants
from freehold.snowflake.planner.grants.rule import parse_rule


def case_spec(kind: Kind, case: dict[str, Any]) -> Any:
    """Return the spec of a golden case, with its Secret values resolved."""
    spec = kind.spec.model_validate(case["spec"])
    secrets: dict[str, dict[str, str]] = case.get("secrets", {})
    inputs = {
        each: build_secret_input(each, secrets[each.name][each.key], "uid") for each in find_secret_references(spec)
    }
    return with_secret_values(spec, inputs)


def case_targets(kind: Kind, spec: Any) -> list[Target]:
    computation = kind.resolve_names(spec, "default", KINDS)
    try:
        reference = next(computation)
    except StopIteration as done:
        return [kind.target_for(name) for name in done.value]
    raise AssertionError(f"test cases must name their parents directly, but this case references {reference}")


@dataclass
class RecordedRows:
    """Takes the place of an `Observer`. Each listing has the same `rows`, except that SHOW USERS has the `users`."""

    rows: Sequence[Row]
    users: Sequence[str] = ()
    queries: list[str] = field(default_factory=list)
    settings: None = None

    @property
    def observer(self) -> Observer:
        return cast("Observer", self)

    async def query(self, query: Sql) -> Sequence[Row]:
        self.queries.append(query.text)
        return [{"name": each} for each in self.users] if query.text.startswith("SHOW USERS") else self.rows

    async def list_rows(self, query: Sql, _not_before: float) -> Sequence[Row]:
        return await self.query(query)

    async def read_grants(self, rule: Binding, *, by_grantee: bool | None = None) -> GranteeGrants:
        """Read the rows as the grant engine does. By default, they are a grantee's listing if they name objects."""
        if by_grantee is None:
            by_grantee = any("name" in each for each in self.rows)
        grantee, selectors = parse_rule(rule)
        exact = (each for each in selectors if each.parts and not (each.is_pattern or each.on_container))
        existing = Inventory({each.type: {Name(each.parts, each.arguments)} for each in exact})
        return await GrantReader(self.observer, GrantListings()).read(grantee, selectors, existing, whole=by_grantee)

    async def has_grant(self, rule: Binding, *, by_grantee: bool | None = None) -> bool:
        """Return True if the rule selects a grant in the rows."""
        listed = await self.read_grants(rule, by_grantee=by_grantee)
        return bool(listed.selected_by(parse_rule(rule)[1], Inventory()))
