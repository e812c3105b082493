"""Bugs injected into the reconciler and the plan, all of which the state machine for commits must detect."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from dataclasses import replace
from datetime import datetime
from typing import Any
from unittest.mock import AsyncMock, patch

from freehold.admission.grant_rules import declared_rule
from freehold.claims import succession
from freehold.claims.confirmation import Tokens
from freehold.kube.memory import MemoryApi, ScratchApi
from freehold.kube.objects import Object
from freehold.snowflake.client.driver import StatementResult
from freehold.snowflake.grants.expiration import has_passed
from freehold.snowflake.observer import preflight
from freehold.snowflake.planner import decide, decide_deletion
from freehold.snowflake.planner import lockouts as object_lockouts
from freehold.snowflake.planner.grants import decision, instances, lockouts, reports, temporary
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold_cli.library.dry_run import assumed
from freehold_cli.library.dry_run.changes import Changes
from freehold_cli.library.dry_run.client import DryRunClient
from freehold_cli.library.planner import session
from freehold_cli.library.planner.request import PlanRequest
from freehold_cli.library.planner.snowflake import planner, selection
from freehold_cli.library.planning.cluster import PlanApi, path_of
from freehold_cli.library.planning.output import Plan
from freehold_controllers.snowflake.managed.grants import handler, removed_rules
from freehold_controllers.snowflake.managed.objects import rename
from freehold_controllers.snowflake.managed.removal import successor


def _returning(owner: object, name: str, value: object) -> Callable[[], AbstractContextManager[Any]]:
    return lambda: patch.object(owner, name, lambda *_, **__: value)


def _skipped(owner: object, name: str) -> Callable[[], AbstractContextManager[Any]]:
    return lambda: patch.object(owner, name, AsyncMock(return_value=None))


def _in_plan(mutant: Callable[[], AbstractContextManager[Any]]) -> Callable[[], AbstractContextManager[Any]]:
    """Return a mutant of the reconciler that the controllers do not have."""
    plan = session.plan_snowflake

    async def mutated(api: PlanApi, request: PlanRequest) -> Plan:
        with mutant():
            return await plan(api, request)

    return lambda: patch.object(session, "plan_snowflake", mutated)


def _with_rules(**changes: Any) -> Callable[[], AbstractContextManager[Any]]:
    """Return a mutant whose declared rules have these attributes, whatever their specs say."""
    return lambda: patch.object(
        handler, "declared_rule", lambda *arguments: replace(declared_rule(*arguments), **changes)
    )


@contextmanager
def _without_references() -> Iterator[None]:
    """Hide the dependents of a deleted resource from both searches: that in the manifests and that in the cluster."""
    with _returning(selection, "referenced_keys", [])(), _returning(planner, "referenced_keys", [])():
        yield


async def _send(client: DryRunClient, *arguments: Any, **options: Any) -> StatementResult:
    return await client._snowflake.execute(*arguments, **options)


def _delete_in_cluster(api: PlanApi, resource: Object) -> None:
    assert isinstance(api.cluster, MemoryApi)
    api.cluster.remove(path_of(resource.key), resource.name, resource.namespace)


def _without_past_until(rule: GrantRule, now: datetime) -> GrantRule:
    return replace(rule, until=None) if _has_passed(rule, now) else rule


def _has_passed(rule: GrantRule, now: datetime) -> bool:
    return has_passed(rule.until, now)


async def _without_claims(_deps: object, _api: object, resource: Object) -> Object:
    return resource


MUTANTS: Mapping[str, Callable[[], AbstractContextManager[Any]]] = {
    "data is dropped by default": _returning(decide_deletion, "_default_retention_reason", None),
    "contents are dropped without force-destroy": _skipped(preflight, "check_contents"),
    "a table is recreated without a confirmation": _returning(Tokens, "confirms", value=True),
    "the grace period is skipped": _returning(successor, "check_grace_period", None),
    "any namespace binds to a Released claim": _returning(succession, "bind_denial", None),
    "claims do not follow a rename": _skipped(rename, "follow_renames"),
    "kept grants are revoked": _returning(decision, "kept_by", frozenset()),
    "rules follow names": _returning(instances, "parse_record", ()),
    "a dropped object is forgotten": _returning(removed_rules, "remaining_record", None),
    "an existing grant needs no adoption": _with_rules(adopts=True, fails_if_exists=False),
    "an existing grant is a conflict by default": _with_rules(fails_if_exists=True),
    "a revoked membership is granted again": _returning(lockouts, "was_revoked", value=False),
    "a revoked membership is not reported": _returning(reports, "find_lockouts", []),
    "driftPolicy correct keeps a revoked membership": _with_rules(keeps_lockouts=True),
    "a disabled user is enabled": _returning(object_lockouts, "_is_lockout", value=False),
    "a dropped user is created again": _returning(decide, "_stops_when_missing", value=False),
    "a temporary membership is granted for good": _with_rules(until=None),
    "an expired membership is granted again": lambda: patch.object(temporary, "renew", _without_past_until),
    "a membership is not extended": _returning(decision, "_is_in_effect", value=True),
    "a membership is not shortened": _returning(decision, "_add_shortenings", None),
    "an edit to the past revokes nothing": lambda: patch.object(temporary, "has_expired", _has_passed),
    "an expired entry revokes the grant of others": _returning(temporary, "has_expired", value=False),
    "the plan does not prune": _returning(PlanApi, "request_deletion", None),
    "the plan does not wait for the grace period": _returning(ScratchApi, "skip", None),
    "the plan ignores the rules that keep a grant": _in_plan(_returning(decision, "kept_by", frozenset())),
    "the plan ignores the contents of a schema": _in_plan(_skipped(preflight, "check_contents")),
    "the plan does not show its revocations to later reads": _returning(Changes, "revoke", None),
    "the plan sends its statements": lambda: patch.object(DryRunClient, "execute", _send),
    "the plan deletes resources in the cluster": lambda: patch.object(PlanApi, "request_deletion", _delete_in_cluster),
    "--base omits dependents": _without_references,
    "base manifests get no claims": lambda: patch.object(assumed, "assume_applied", _without_claims),
}
"""Patches by description of the injected bug."""
