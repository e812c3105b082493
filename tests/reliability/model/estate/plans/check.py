"""Compares the plan of a commit with its apply.

Both start from a copy of the run, with all its drift, pending work and traces of faults. The planned statements are
executed in one copy of the account, and the controllers settle in another. The two must have the same effects, and
the plan must deny exactly the resources that the webhook denies or that end blocked, except as `verdicts.py` says.
"""

from __future__ import annotations

import random
import re
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from freehold.api.annotations import CONFIRM
from freehold.claims.rules import GRACE_PERIOD
from freehold.claims.store import parse_claim
from freehold.kube.conditions import is_current
from freehold.kube.objects import NAMESPACES, Key, Object
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold_cli.library.planner.snowflake.entries import MAY_BE_DROPPED, MAY_BE_RETAINED
from freehold_cli.library.planning.output import PlanAction
from freehold_devstack.snowflake.engine.journal import OK
from tests.harness.fakes.emulated_account import OUR_ROLE
from tests.harness.fakes.reconciler import SETTINGS
from tests.reliability.model.environment import ModelEnvironment
from tests.reliability.model.estate.account import EstateAccount, Snapshot
from tests.reliability.model.estate.manifests import KIND_OF, file_of
from tests.reliability.model.estate.plans.effects import (
    Effect,
    NamedGrant,
    effects_of,
    last_grants,
    possible_revocations,
)
from tests.reliability.model.estate.plans.planning import Planned, plan
from tests.reliability.model.estate.plans.replica import Manifests, Replica
from tests.reliability.model.estate.plans.verdicts import Verdicts
from tests.reliability.model.estate.resources import has_condition, ready_condition

COUNTS = (
    "plans compared",
    "plans with effects",
    "plans with a revocation",
    "plans with a denial",
    "plans with pending work",
    "plans with --base",
    "plans without --all",
    "plans without a cluster",
)
"""The counts that the random runs must reach."""

ORDER_DECIDES = "plans that equal only some orders"
"""The count of commits whose result depends on the order of reconciles, as when two new resources declare one object.

The plan must equal the result of one order. This never excuses a drop that a passing plan omits. While earlier work
is unfinished, timers decide too. A grant may then be interrupted, and the plan of a commit that fails only has to fail.
A plan may also deny a resource for a new claim whose holder is gone, although the apply outlasts its grace period.
"""

SNOWFLAKE_REJECTS = "plans with a statement that Snowflake rejects"
"""The count of commits with a planned statement that fails. It must also be sent and fail in the apply."""

_RANDOM_ORDERS = 8
_BASE_INTERVAL = 3
"""Every third commit is also planned without --all."""


@dataclass(frozen=True, slots=True)
class Result:
    """The effects of a commit, the resources that it leaves denied or blocked, and the statements that fail.

    A plan may pass or deny the `undecided` resources. With `revokes_later`, undeclared grants are not due yet.
    """

    effects: set[Effect]
    blocked: set[Key]
    rejected: set[str]
    undecided: frozenset[Key] = frozenset()
    revokes_later: bool = False

    def without_interruptions(self) -> Result:
        """Return the result without the grants that are both revoked and made."""
        revoked = (each for each in self.effects if each.verb == "revoke")
        pairs = ({each, each._replace(verb="grant")} for each in revoked)
        return replace(self, effects=self.effects.difference(*(each for each in pairs if each <= self.effects)))

    def difference(self, applied: Result) -> str:
        """Describe how this result of a plan differs from that of the apply. Return "" if it does not."""
        blocked = applied.blocked - applied.undecided
        parts: dict[str, Collection[object]] = {
            "shows effects that do not happen": self.effects - applied.effects,
            "omits effects": applied.effects - self.effects,
            "denies resources that are applied": self.blocked - applied.blocked - applied.undecided,
            # A statement that only Snowflake can reject blocks its resource.
            "passes resources that are blocked": set() if self.rejected else blocked - self.blocked,
            "has statements that cannot be executed": self.rejected - applied.rejected,
        }
        return ", and ".join(f"{text}: {sorted(map(str, each))}" for text, each in parts.items() if each)


class PlanCheck:
    """Checks the commits of one run.

    Attributes:
        counts: The `COUNTS` so far.
    """

    def __init__(self, env: ModelEnvironment, account: EstateAccount, trace: Callable[[str], None]) -> None:
        self._env, self._account, self._trace = env, account, trace
        self.counts = Counter[str]()

    def check(self, manifests: Manifests, base: Manifests | None) -> None:
        """Assert that the plan of a commit equals its apply. Also plan it with a `base`, if that is fully applied."""
        planned = self._plan(manifests, prune=True, plans_all=True)
        predicted = self._predict(planned)
        order = next(orders := self._orders(manifests))
        applied = self._apply(manifests, order)
        if difference := predicted.difference(applied):
            self._apply(manifests, order, self._trace)
            if not self._order_decides(predicted, applied, (self._apply(manifests, each) for each in orders)):
                self._fail("the plan", planned, difference)
            self.counts[ORDER_DECIDES] += 1
            self._trace(f"    in another order of reconciles, the plan {difference}")
        self._count(predicted)
        if base is not None and self.counts["plans compared"] % _BASE_INTERVAL == 0 and self._is_applied(base):
            self._check_with_base(manifests, base, predicted)

    def _order_decides(self, predicted: Result, applied: Result, others: Iterable[Result]) -> bool:
        """Return True if timing explains why a plan differs from an apply. `others` are applies in other orders."""
        if not predicted.blocked and any(each.verb == "drop" for each in applied.effects - predicted.effects):
            return False
        if any(map(_is_pending, self._env.users.resources)):
            may_fail = predicted.blocked and (applied.blocked or self._has_new_claim_without_holder())
            if may_fail or not predicted.without_interruptions().difference(applied.without_interruptions()):
                return True
        return not all(predicted.difference(each) for each in others)

    def _has_new_claim_without_holder(self) -> bool:
        """Return True if an unused claim blocks others only for its grace period, because its holder is deleted."""
        users = self._env.users
        for claim in map(parse_claim, users.claims):
            is_new = claim.held_since is not None and users.now - claim.held_since < GRACE_PERIOD
            if is_new and claim.spec.proof is None and users.get(claim.spec.holder.resource_key) is None:
                return True
        return False

    def _check_with_base(self, manifests: Manifests, base: Manifests, expected: Result) -> None:
        with_base: dict[str, Any] = {"base": [*self._settings(), *base.values()]}
        variants = {"with --base": with_base, "without --all": {"prune": True, "plans_all": False}}
        # Only the cluster knows of the objects that no base manifest declares, and that an old name is still reserved.
        has_old_claims = any(each.spec.keys() & {"released", "pointer"} for each in self._env.users.claims)
        if not has_old_claims and not self._edits_disabled_user(manifests, base):
            variants["without a cluster"] = {**with_base, "cluster": False, "connection": SETTINGS}
        for name, options in variants.items():
            planned = self._plan(manifests, **options)
            if any(entry.reason in (MAY_BE_RETAINED, MAY_BE_DROPPED) for entry in planned.entries):
                # The plan lists this result as not known, because only a cluster has the claims that decide it.
                continue
            predicted = self._predict(planned)
            if predicted.blocked:
                # An unchanged resource is not listed if it is only blocked by a denied one.
                unchanged = {key for key in expected.blocked if key in base and base[key] == manifests.get(key)}
                predicted = replace(predicted, blocked=predicted.blocked | unchanged)
            if difference := predicted.difference(expected):
                self._fail(f"the plan {name}", planned, difference)
            self.counts[f"plans {name}"] += 1

    def _edits_disabled_user(self, manifests: Manifests, base: Manifests) -> bool:
        """Return True if a commit edits `disabled` of a disabled user. Only its claim shows who has disabled it."""
        common = manifests.keys() & base.keys()
        is_edited = any(manifests[key]["spec"].get("disabled") != base[key]["spec"].get("disabled") for key in common)
        return is_edited and any(user.disabled for user in Snapshot.take(self._account.catalog).of("user"))

    def _is_applied(self, base: Manifests) -> bool:
        """Return True if the cluster has exactly these manifests, and the account has no drift from them."""
        resources = self._env.users.resources
        stored = {each.key: each.spec for each in resources if not _is_pending(each)}
        if len(stored) != len(resources) or stored != {key: each["spec"] for key, each in base.items()}:
            return False
        if any(CONFIRM in each.annotations for each in resources):
            return False
        return self._apply(base, list(base)) == Result(set(), set(), set())

    def _plan(self, manifests: Manifests, *, cluster: bool = True, **options: Any) -> Planned:
        kube = self._env.kube if cluster else None
        return plan(kube, self._account, [*self._settings(), *manifests.values()], **options)

    def _settings(self) -> list[Mapping[str, Any]]:
        """Return the manifests of the Namespaces and ProviderConfigs. With them, an empty namespace is pruned too."""
        kinds = (NAMESPACES.kind, PROVIDER_CONFIG.kind)
        stored = (Object(each) for each in self._env.kube.objects.values() if each["kind"] in kinds)
        return [
            {
                "kind": each.kind,
                "metadata": {"name": each.name, "namespace": each.namespace, "annotations": each.annotations},
                "spec": each.spec,
            }
            for each in stored
        ]

    def _predict(self, planned: Planned) -> Result:
        copy = self._account.copy()
        executed = set[NamedGrant]()
        for statement in planned.statements:
            copy.sql(statement, OUR_ROLE)
            if statement.startswith(("GRANT", "REVOKE")):
                executed.update(last_grants(copy))
        denied = {each.resource for each in planned.entries if each.action is PlanAction.DENY}
        result = self._result(copy, denied)
        # The access section is built from the effects of the entries, and not from their statements.
        differing = executed ^ planned.grants
        # A GRANT whose response was lost is revoked, although it may never have arrived.
        kept = possible_revocations(copy.catalog) - {each._replace(is_made=False) for each in executed}
        differing -= {each for each in differing - executed if not each.is_made} - kept
        if differing and not result.rejected:
            self._fail("the plan", planned, f"has effects that differ from its statements: {sorted(differing)}")
        return replace(result, rejected=_without_consequences(result.rejected))

    def _apply(self, manifests: Manifests, order: Sequence[Key], trace: Callable[[str], None] | None = None) -> Result:
        with Replica.of(self._env, self._account) as replica:
            denied = replica.apply(manifests)
            blocked = replica.settle(order)
            if trace:
                _trace_apply(replica, denied, blocked, trace)
            verdicts = Verdicts(self._env.users, replica)
            failing = denied | (blocked - verdicts.locked_out) | verdicts.adding_missing_members
            result = self._result(replica.account, failing)
            roles = (resource for resource in replica.env.users.resources if "undeclared" in resource.spec)
            revokes_later = any(has_condition(role, "UndeclaredGrants") for role in roles)
            return replace(result, undecided=verdicts.undecided - denied, revokes_later=revokes_later)

    def _result(self, copy: EstateAccount, blocked: set[Key]) -> Result:
        rejected = {each.text for each in copy.journal.since() if each.outcome != OK and not each.is_read_only}
        return Result(effects_of(self._account.catalog, copy), blocked, rejected)

    def _orders(self, manifests: Manifests) -> Iterator[list[Key]]:
        """Yield orders of reconciles. The second one has parents first, and then the deletions in reverse."""
        removed = [each.key for each in self._env.users.resources if each.deleting or each.key not in manifests]
        removed.sort(key=lambda each: (-list(KIND_OF).index(file_of(each)), each))
        keys = [*(each for each in manifests if each not in removed), *removed]
        shuffler = random.Random(self.counts["plans compared"])  # noqa: S311  # not for security
        yield shuffler.sample(keys, len(keys))
        yield keys
        for _ in range(_RANDOM_ORDERS):
            yield shuffler.sample(keys, len(keys))

    def _count(self, result: Result) -> None:
        conditions = {
            "plans compared": True,
            "plans with effects": result.effects,
            "plans with a revocation": any(each.verb == "revoke" for each in result.effects),
            "plans with a denial": result.blocked,
            SNOWFLAKE_REJECTS: result.rejected,
            "plans with pending work": any(map(_is_pending, self._env.users.resources)),
        }
        self.counts.update(name for name, condition in conditions.items() if condition)

    def _fail(self, subject: str, planned: Planned, difference: str) -> None:
        for each in (each for each in planned.entries if each.is_notable):
            self._trace(f"    plan: {each.title}: {each.reason} {list(each.statements)}")
        raise AssertionError(f"{subject} {difference}")


def _without_consequences(rejected: set[str]) -> set[str]:
    """Omit the statements on an object whose CREATE fails, as for a login name in use. Their resources wait for it."""
    creates = {each: match[1] for each in rejected if (match := re.match(r"CREATE [A-Z ]+(\S+)", each))}
    return {each for each in rejected if each in creates or set(each.split()).isdisjoint(creates.values())}


def _is_pending(resource: Object) -> bool:
    return resource.deleting or not is_current(resource, "Synced")


def _trace_apply(replica: Replica, denied: set[Key], blocked: set[Key], trace: Callable[[str], None]) -> None:
    for entry in (each for each in replica.account.journal.since() if not each.is_read_only):
        trace(f"    apply: {entry.text} [{entry.outcome}]")
    for key in sorted(denied):
        trace(f"    apply: the webhook denies {key}")
    for each in (each for each in replica.env.users.resources if each.key in blocked):
        ready = ready_condition(each)
        trace(f"    apply: {each.key} is {ready and ready.reason}: {ready and ready.message}")
