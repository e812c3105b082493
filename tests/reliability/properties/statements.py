"""Statements of a resource's lifecycle, generated from specs without a server."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from freehold.base.identity import Binding
from freehold.base.sql import Sql
from freehold.snowflake.grants.grant import show_grants_for
from freehold.snowflake.grants.object_scope import ObjectScope
from freehold.snowflake.grants.rows import show_grants_to
from freehold.snowflake.kinds.tables._constraints import CanonicalConstraint
from freehold.snowflake.model.capabilities import BindingStatements
from freehold.snowflake.model.kind import BindingKind, Kind
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.model.property import Change, Target, values_to_compare
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.model.steps import FieldDiff
from freehold.snowflake.planner import statements
from freehold.snowflake.planner.grants.decision import Action
from freehold.snowflake.planner.grants.listings import Account
from freehold.snowflake.planner.grants.rule import parse_rule
from freehold.snowflake.planner.grants.statements import build_statements, exact_steps, offline_statements
from freehold.snowflake.planner.hashes import field_hashes
from freehold.snowflake.sql.securables import SECURABLES


def queries_and_drop(kind: Kind, target: Target) -> Iterator[Sql]:
    """Yield the queries about an object and the statement that drops or unbinds it."""
    yield kind.build_show(target)
    if not kind.has_bindings:
        yield kind.list_query(target).query
    if kind.show.parameters:
        yield kind.build_show_parameters(target)
    yield from (query.build(target) for query in kind.queries)
    yield from (each.query(target) for each in kind.drop.blockers)
    if not isinstance(kind, BindingKind):
        yield kind.build_drop(target)
    elif (
        target.binding
        and kind.statements.unbind_target is BindingStatements.unbind_target
        and (unbind := kind.statements.unbind(target.binding, False))
    ):
        yield unbind


def of_grant_rule(rule: Binding, *, grant_option: bool) -> Iterator[Sql]:
    """Yield the queries and statements of the grant engine for a rule, in an account of which nothing is known."""
    grantee, selectors = parse_rule(rule)
    yield show_grants_to(grantee.part)
    for each in selectors:
        if each.is_pattern and each.prefix:
            yield ObjectScope(SECURABLES[each.type], each.prefix).query()
    yield from offline_statements([rule], {"withGrantOption": grant_option})
    for action in (Action.REVOKE, Action.REVOKE_OPTION)[: 1 + grant_option]:
        for statement in build_statements(exact_steps([rule], action), Account(), cascade=True):
            grant = statement.steps[0].grant
            # An inherited grant in the account has no object to look up.
            if grant.parts or not grant.is_inherited:
                yield show_grants_for(grant)
            yield statement.sql


def update_statements(kind: Kind, target: Target, old: SnowflakeSpec, new: SnowflakeSpec) -> tuple[Sql, ...]:
    """Return the statements that change an object from the old spec to the new one."""
    diffs = tuple(
        each for each in field_diffs(kind, old, new) if each.change in (Change.ALTER, Change.CONFIRMED_DESTRUCTIVE)
    )
    # The owner of future objects is revoked by the name in its row.
    owner = {"granted_to": "ROLE", "grantee_name": "PREVIOUS"} if kind.ownership_grant else {}
    # So is a row access policy dropped.
    policy = {"policy_kind": "ROW_ACCESS_POLICY", "policy_db": "D", "policy_schema": "S", "policy_name": "PREVIOUS"}
    observation = Observation({"name": target.parts[-1] if target.parts else "", **owner, **policy})
    return tuple(step.statement for step in statements.build_alter(kind, target, new, observation, diffs))


def _with_generated_names(observed: Any) -> Any:
    """Name the constraints that have no name, as Snowflake does."""
    if not isinstance(observed, tuple):
        return observed
    return tuple(
        replace(each, name=each.name or "SYS_CONSTRAINT") if isinstance(each, CanonicalConstraint) else each
        for each in observed
    )


def field_diffs(kind: Kind, old: SnowflakeSpec, new: SnowflakeSpec) -> Iterator[FieldDiff]:
    """Yield the field diffs, using the old spec as the observed state."""
    sent = field_hashes(kind, old)
    for field in (each for each in kind.fields if each.property.managed):
        old_values = {each.name: value for each, value in values_to_compare(field, old, sent)}
        for each, after in values_to_compare(field, new, sent):
            prop, before = each.property, old_values.get(each.name)
            if before == after:
                continue
            if prop.diff is not None:
                observed = _with_generated_names(prop.codec.canonical(before if before is not None else ()))
                yield from (FieldDiff.from_item(each, item_diff) for item_diff in prop.diff(new, observed, sent))
            elif after is not None or not prop.reset.keep:
                observed, desired = (
                    prop.canonical(prop.effective_value(before)),
                    prop.canonical(prop.effective_value(after)),
                )
                if observed != desired:  # equal canonical values need no change
                    change = prop.change_between(observed, desired)
                    yield FieldDiff("", prop.canonical(after), observed, change, field=each)
