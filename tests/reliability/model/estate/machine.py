"""The state machine for commits. A failing run is shrunk and printed as a sequence of calls."""

from __future__ import annotations

import asyncio
import inspect
import random
import sys
from collections import Counter
from collections.abc import Callable, Container, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial, wraps
from typing import Any, ClassVar, Concatenate, ParamSpec

from hypothesis import Phase
from hypothesis import strategies as st
from hypothesis.stateful import initialize, precondition, rule

from freehold.kube.objects import Key
from tests.harness.claim_records import without_create_attempt
from tests.reliability.model.environment import ModelEnvironment
from tests.reliability.model.estate.account import CHANGES_OF_MEMBERS, NEIGHBOR_CHANGES, EstateAccount
from tests.reliability.model.estate.invariants.access import MAX_WAIT
from tests.reliability.model.estate.invariants.convergence import assert_final_state
from tests.reliability.model.estate.manifests import (
    GRANTS,
    MEMBERSHIPS,
    NAMED,
    NEIGHBORS_TABLE,
    PRIVILEGES,
    TARGETS,
    TOPICS,
    Commit,
    Manifest,
    file_of,
)
from tests.reliability.model.estate.observer import Observer
from tests.reliability.model.estate.others import CHANGES, REVERSALS, statements
from tests.reliability.model.estate.plans.check import PlanCheck
from tests.reliability.model.estate.replay import Step, report, shrink
from tests.reliability.model.estate.resources import gives_access, has_condition, is_ready, ready_condition
from tests.reliability.model.faults import FaultInjector, FaultType, RequestFault
from tests.reliability.model.machine import COMMIT_RUNS, ModelMachine, run_machine, run_scenario
from tests.reliability.model.strategies import EVENTS
from tests.reliability.model.users import NAMESPACES

MAX_ROUNDS = 16
"""Maximum reconcile rounds until the state must be stable."""

DAY_SECONDS = 86_400
"""The longest step in time. It ends Time Travel, and the memberships with less than a day left."""

PLAN_INTERVAL = max(COMMIT_RUNS // 300, 1)
"""One run in this many checks its plans. That triples the cost of a run, so a long test checks about 300."""

P = ParamSpec("P")

Fault = tuple[int, str, str]
"""The request number (`RequestFault.at`), the type, and the neighbor's change if the type is an external change."""

Activity = tuple[str, int, Fault | None]
"""The controller's activity after a step: a mode, a seed for the order of requests, and a fault.

- `idle`: none.
- `changed`: one reconcile of each resource that is not Ready. The fault applies to each of them.
- `concurrent`: one reconcile of all resources at the same time.
- `settle`: as `changed`, then further rounds without faults while the grace period passes.
"""

SETTLE: Activity = ("settle", 0, None)
IDLE: Activity = ("idle", 0, None)

neighbor_changes = st.sampled_from([*NEIGHBOR_CHANGES, *list(NEIGHBOR_CHANGES)[:2] * 2])
faults = st.one_of(
    st.none(),
    st.tuples(st.integers(-2, -1), st.sampled_from([each.value for each in FaultType]), neighbor_changes),
    st.tuples(st.integers(1, 30), st.sampled_from([each.value for each in FaultType]), neighbor_changes),
)
modes = st.sampled_from(("settle", "settle", "changed", "changed", "concurrent", "concurrent", "idle"))
activities = st.tuples(modes, st.integers(0, 999), faults)
indexes = st.integers(0, 59)
"""Selects a file, modulo the number of files."""
orders = st.sampled_from(("apply first", "delete first", "delete and reconcile first"))
grant_targets = st.sampled_from(("all in schema", TARGETS[-1], *TARGETS))
privilege_lists = st.sampled_from((PRIVILEGES[:1], PRIVILEGES, PRIVILEGES[1:]))
grants = st.tuples(grant_targets, privilege_lists)
settings = st.sampled_from((
    ("deletion_policy", "Delete"), ("deletion_policy", "Orphan"), ("deletion_policy", None), ("by_name", True),
    ("by_name", False), ("adopt", True), ("force_destroy", True), ("previous_name", None), ("namespace", "m"),
))  # fmt: skip
deletion_settings = st.tuples(st.sampled_from((None, None, "Delete")), st.sampled_from((0, 15)))
_GRANTS_BY_HAND = [change for change in NEIGHBOR_CHANGES if change.startswith("grants")]
existing_grants = st.sampled_from((None, None, None, *_GRANTS_BY_HAND))
grants_by_hand = st.sampled_from(_GRANTS_BY_HAND[:-1])
memberships_by_hand = st.sampled_from([change for change in CHANGES_OF_MEMBERS if change.startswith("grants")])
lockout_settings = st.sampled_from(
    (("corrects", True), ("disabled", True), ("corrects", True), ("disabled", False), ("disabled", None))
)
hours_left = st.sampled_from((12, None, 36, 12, None, -12))
"""The hours until a membership ends, or None if it is permanent. Time passes in days, so no step is near an end."""
member_lists = st.lists(
    st.tuples(st.sampled_from(MEMBERSHIPS), hours_left), min_size=1, max_size=2, unique_by=lambda each: each[0]
)
_LOCKOUTS = ("revokes the role", "disables the user")
changes_of_members = st.sampled_from((*_LOCKOUTS, *CHANGES_OF_MEMBERS))
_MEMBER_RULES: dict[str, dict[str, Any]] = {
    "lock_out": {
        "changes": st.lists(changes_of_members, min_size=1, max_size=2),
        "restart": st.booleans(),
        "then": activities,
    },
    "edit_until": {
        "hours": st.sampled_from((36, None, 12, -12)),
        "day": st.sampled_from((None, "before", "after")),
        "between": activities,
        "then": activities,
    },
    "edit_lockout": {"setting": lockout_settings, "first": activities, "revert": st.booleans(), "then": activities},
}
"""The arguments of the rules with which a run with members starts."""
member_steps = st.sampled_from(("edit_until", "lock_out", *_MEMBER_RULES)).flatmap(
    lambda method: st.builds(Step, st.just(method), st.fixed_dictionaries(_MEMBER_RULES[method]))
)
_SUBJECTS = {**{each: each for each in CHANGES}, "neighbor's table": "table"}
"""The type of each object that others change."""
_CHANGES = [(subject, each) for subject, type_ in _SUBJECTS.items() for each in CHANGES[type_]]
changes_by_others = st.sampled_from(_CHANGES)
reversible_changes = st.sampled_from([each for each in _CHANGES if each[1] in REVERSALS])

_SIMPLEST = {"then": SETTLE, "between": SETTLE, "existing": None, "deletion": (None, 0), "order": "apply first"}
"""The simplest value of the arguments of steps, for shrinking."""


def _recorded(method: Callable[Concatenate[EstateMachine, P], None]) -> Callable[Concatenate[EstateMachine, P], None]:
    """Add each call of a rule to the steps of the run, unless another rule makes it."""

    @wraps(method)
    def record(machine: EstateMachine, /, *args: P.args, **kwargs: P.kwargs) -> None:
        if machine.in_step:
            return method(machine, *args, **kwargs)
        _, *arguments = inspect.signature(method).bind(machine, *args, **kwargs).arguments.items()
        machine.steps.append(Step(method.__name__, dict(arguments)))
        machine.trace(repr(machine.steps[-1]))
        machine.in_step = True
        method(machine, *args, **kwargs)
        machine.in_step = False
        return None

    return record


def _has_grants(machine: EstateMachine) -> bool:
    return machine.files == TOPICS["grants"]


def _has_members(machine: EstateMachine) -> bool:
    return machine.files == TOPICS["users"]


def _has_access(machine: EstateMachine) -> bool:
    return "role" in machine.files


class EstateMachine(ModelMachine):
    """Random commits that a GitOps tool applies, with changes by others, faults and restarts.

    Args:
        trace: Receives a line for each step, write statement and change of a Ready condition.

    Attributes:
        failed: The steps of the last run that has failed.
        reached: The number of runs that have reached each situation.
        history: The commits so far.
    """

    steps_per_run = 8
    reached: ClassVar[Counter[str]] = Counter()
    failed: ClassVar[list[Step]] = []

    def __init__(self, trace: Callable[[str], None] = lambda _: None) -> None:
        super().__init__()
        self._loop = asyncio.new_event_loop()
        self.account = EstateAccount()
        self.env = ModelEnvironment(self.account, self._loop)
        self.env.listener = self.observer = Observer(self.env, self.account, trace)
        self.plans = PlanCheck(self.env, self.account, trace)
        self.trace, self.steps, self.in_step = trace, list[Step](), False
        self.files: tuple[str, ...] = ()
        self.history: list[Commit] = []
        self._webhook = self._planned = True

    def teardown(self) -> None:
        try:
            # After a violation, the checks would only report its consequences.
            if self.files and sys.exception() is None:
                self._finish()
                self.reached.update(self.observer.reached)
                self.reached.update(self.plans.counts)
        finally:
            if sys.exception() is not None:
                self.failed[:] = self.steps
            self._loop.close()

    @initialize(
        topic=st.sampled_from(("grants", "users", "grants", "grants", "users", "grants", *TOPICS)),
        deletion=deletion_settings,
        by_name=st.booleans(),
        webhook=st.booleans(),
        existing=existing_grants,
        first=st.lists(grants, min_size=1, max_size=3),
        then=st.one_of(st.just(SETTLE), activities),
        planned=st.sampled_from([each == 0 for each in range(PLAN_INTERVAL)]),
        fails_if_exists=st.sampled_from((False, False, True)),
        members=member_lists,
        disabled=st.sampled_from((False, False, None)),
        data=st.data(),
    )
    def start(self, data: st.DataObject, **options: Any) -> None:
        """Begin a random run. Few of the rules concern members, so a run with members starts with some of those."""
        self.begin(**options)
        if _has_members(self):
            for step in data.draw(st.lists(member_steps, min_size=1, max_size=3)):
                step(self)

    @_recorded
    def begin(
        self,
        topic: str,
        deletion: tuple[str | None, int],
        *,
        by_name: bool,
        webhook: bool,
        existing: str | None,
        first: list[tuple[str, tuple[str, ...]]],
        then: Activity,
        planned: bool = True,
        fails_if_exists: bool = True,
        members: Sequence[tuple[str, int | None]] = (("assignment", None),),
        disabled: bool | None = None,
    ) -> None:
        """Create the objects, then the neighbor's `existing` grant, and then the grants and bindings.

        If the run is `planned`, the plan of each of its commits is checked. `members` has the files that first declare
        the membership, each with the hours until its end. `disabled` is the user's field.
        """
        self.files, self._webhook, self._planned = TOPICS[topic], webhook, planned
        default, grace_period = deletion
        for each in NAMESPACES:
            self.env.users.apply_namespace(each)
            values = {"gracePeriod": f"{grace_period}s", **({"default": default} if default else {})}
            self.env.users.configure_provider(each, values, abandon=False)
        manifest = Manifest(by_name=by_name, fails_if_exists=fails_if_exists, disabled=disabled)
        self._push(Commit({file: replace(manifest, present=file in NAMED) for file in self.files}))
        self._sync()
        for resource in self.env.users.resources:
            self._run([resource.key])
        changes: dict[str, dict[str, Any]] = {
            each: {"present": True} for each in self.files if each not in (*GRANTS, *MEMBERSHIPS)
        }
        changes |= {file: {"present": True, "until": self._in_hours(hours)} for file, hours in members}
        if _has_grants(self):
            self.observer.change_as_neighbor("replaces its table")
            for file, (target, privileges) in zip(GRANTS, first, strict=False):
                changes[file] = {"present": True, "target": target, "privileges": privileges}
        if existing:
            self.observer.change_as_neighbor(existing)
        self._commit(changes, then)

    # --- Commits ---

    @rule(
        files=st.lists(indexes, min_size=1, max_size=2),
        steps=st.integers(1, 2),
        complete=st.sampled_from((True, True, True, False)),
        then=activities,
    )
    @_recorded
    def rename(self, files: list[int], steps: int, complete: bool, then: Activity) -> None:
        """Rename objects. Unless the commit is `complete`, the other manifests keep the old names until the next."""
        changes = {}
        for file in (self._file(each, NAMED) for each in files):
            old = self._head.files[file].name
            changes[file] = {"name": "ABC"[("ABC".index(old) + steps) % 3], "previous_name": old}
        self._commit(changes, then, complete=complete)

    @rule(file=indexes, first=activities, revert=st.booleans(), then=activities)
    @_recorded
    def rename_twice(self, file: int, first: Activity, revert: bool, then: Activity) -> None:
        """Rename an object, and then revert the commit or rename it again."""
        self.rename([file], 1, complete=True, then=first)
        if revert:
            self.revert("apply first", then)
        else:
            self.rename([file], 1, complete=True, then=then)

    @rule(renamed=st.lists(indexes, min_size=1, max_size=2), removed=indexes, then=activities)
    @_recorded
    def rename_and_remove(self, renamed: list[int], removed: int, then: Activity) -> None:
        """Force the deletion of an object before the other claims have followed some renames."""
        for each in renamed:
            self.rename([each], 1, complete=True, then=("changed", 0, None))
        self.remove([removed], forced=True, then=then)

    @rule(order=orders, then=activities)
    @_recorded
    def revert(self, order: str, then: Activity) -> None:
        self._push(self.history[-2])
        self._sync(order)
        self._act(then)

    @rule(file=st.none() | indexes, order=orders, replaces=st.booleans(), then=activities)
    @_recorded
    def rename_resources(self, file: int | None, order: str, replaces: bool, then: Activity) -> None:
        """Rename one resource, or all as a kustomize namePrefix does."""
        files = self.files if file is None else (self._file(file),)
        names = {each: "b" if self._head.files[each].resource == "a" else "a" for each in files}
        self._commit({each: {"resource": name, "replaces": replaces} for each, name in names.items()}, then, order)

    @rule(transfer=st.booleans(), order=orders, then=activities)
    @_recorded
    def move_namespace(self, transfer: bool, order: str, then: Activity) -> None:
        """Move all manifests to the other namespace."""
        old = self._head.files[self.files[0]].namespace
        (new,) = set(NAMESPACES) - {old}
        self.env.users.apply_namespace(old, new if transfer else None)
        self.observer.data.transferred |= transfer
        self._commit({each: {"namespace": new} for each in self.files}, then, order)

    @rule(file=indexes, setting=settings, then=activities)
    @_recorded
    def edit(self, file: int, setting: tuple[str, Any], then: Activity) -> None:
        self._commit({self._file(file): dict([setting])}, then)

    @rule(files=st.lists(indexes, max_size=2), forced=st.booleans(), then=activities)
    @_recorded
    def remove(self, files: list[int], forced: bool, then: Activity) -> None:
        """Remove some manifests, or all if the list is empty. `forced` first sets Delete and force-destroy."""
        removed = [self._file(each) for each in files] or self.files
        if forced:
            self._commit({each: {"deletion_policy": "Delete", "force_destroy": True} for each in removed}, IDLE)
        self._commit({each: {"present": False} for each in removed}, then)

    @rule(
        file=st.none() | indexes,
        first=activities,
        renamed=st.none() | indexes,
        resource=st.sampled_from("ab"),
        then=activities,
    )
    @_recorded
    def remove_and_restore(
        self, file: int | None, first: Activity, renamed: int | None, resource: str, then: Activity
    ) -> None:
        """Remove one manifest or all, possibly rename an object, and add the manifests again."""
        present = [each for each in self.files if self._head.files[each].present]
        self.remove([] if file is None else [file], forced=False, then=first)
        if renamed is not None:
            self.rename([renamed], 1, complete=True, then=first)
        removed = [each for each in present if not self._head.files[each].present]
        self._commit({each: {"present": True, "resource": resource} for each in removed}, then)

    @precondition(lambda self: "table" in self.files)
    @rule(confirmed=st.booleans(), then=activities)
    @_recorded
    def recreate_table(self, confirmed: bool, then: Activity) -> None:
        """Change a field that needs a new table, with or without a confirmation."""
        webhook, self._webhook = self._webhook, False
        self._commit({"table": {"transient": not self._head.files["table"].transient}}, IDLE)
        self._webhook = webhook
        if confirmed:
            self.env.users.confirm_recreation(self._head.key("table"))
        if confirmed and self._planned:
            self.plans.check(self._head.render(), None)
        self._act(then)

    @precondition(_has_grants)
    @rule(
        file=st.sampled_from(GRANTS),
        on=st.none() | grant_targets,
        privileges=privilege_lists,
        order=orders,
        then=activities,
    )
    @_recorded
    def grant(self, file: str, on: str | None, privileges: tuple[str, ...], order: str, then: Activity) -> None:
        """Add a grant, or change its target or privileges."""
        target = on or self._head.files[file].target
        self._commit({file: {"present": True, "target": target, "privileges": privileges}}, then, order)

    @precondition(_has_grants)
    @rule(files=st.permutations(GRANTS), then=activities)
    @_recorded
    def move_privilege(self, files: list[str], then: Activity) -> None:
        """Move the first privilege of a grant to another resource in one commit."""
        source = self._head.files[files[0]]
        moved, kept = source.privileges[:1], source.privileges[1:]
        changes: dict[str, dict[str, Any]] = {
            files[0]: {"privileges": kept} if kept else {"present": False},
            files[1]: {"present": True, "target": source.target, "privileges": moved},
        }
        self._commit(changes, then)

    @precondition(_has_grants)
    @rule(files=st.sets(st.sampled_from(GRANTS), min_size=1), then=activities)
    @_recorded
    def remove_grants(self, files: set[str], then: Activity) -> None:
        self._commit({each: {"present": False} for each in files}, then)

    @precondition(_has_access)
    @rule(then=activities)
    @_recorded
    def revoke_undeclared(self, then: Activity) -> None:
        """Set `undeclared: Revoke` on the role, and let the time pass after which it acts."""
        self._commit({"role": {"revokes_undeclared": True}}, then)
        self.env.advance_time(600)
        self._act(then)

    @precondition(_has_grants)
    @rule(change=grants_by_hand, file=st.sampled_from(GRANTS), declared=grants, between=activities, then=activities)
    @_recorded
    def declare_existing(
        self, change: str, file: str, declared: tuple[str, tuple[str, ...]], between: Activity, then: Activity
    ) -> None:
        """Make a grant by hand, and later add a manifest that may declare it."""
        self.neighbor(change, between)
        self.grant(file, *declared, "apply first", then)

    # --- Members ---

    @precondition(_has_members)
    @rule(members=member_lists, alone=st.booleans(), order=orders, then=activities)
    @_recorded
    def declare_members(self, members: list[tuple[str, int | None]], alone: bool, order: str, then: Activity) -> None:
        """Add the membership to some files, or edit its end in them. If they are `alone`, remove the other file."""
        changes: dict[str, dict[str, Any]] = {file: {"present": False} for file in MEMBERSHIPS if alone}
        changes |= {file: {"present": True, "until": self._in_hours(hours)} for file, hours in members}
        self._commit(changes, then, order)

    @precondition(_has_members)
    @rule(**_MEMBER_RULES["edit_until"])
    @_recorded
    def edit_until(self, hours: int | None, day: str | None, between: Activity, then: Activity) -> None:
        """Extend, shorten or remove the end of the membership in all files. A `day` may pass before or after that."""
        if day == "before":
            self.day_passes(restart=False, then=between)
        self._commit(
            {file: {"until": self._in_hours(hours)} for file in MEMBERSHIPS}, between if day == "after" else then
        )
        if day == "after":
            self.day_passes(restart=False, then=then)

    @precondition(_has_members)
    @rule(restart=st.booleans(), then=activities)
    @_recorded
    def day_passes(self, restart: bool, then: Activity) -> None:
        """Let a day pass without a reconcile. With `restart`, the controller was down."""
        self.env.advance_time(DAY_SECONDS)
        if restart:
            self.env.restart()
        self._act(then)

    @precondition(_has_members)
    @rule(**_MEMBER_RULES["lock_out"])
    @_recorded
    def lock_out(self, changes: Sequence[str], restart: bool, then: Activity) -> None:
        """Lock the user out by hand, or let it in. With `restart`, the controller was down."""
        # A statement that is in flight would undo a lock-out that it could not know of, which is unavoidable.
        self.env.deliver_delayed()
        for change in changes:
            self.observer.change_as_neighbor(change)
        if restart:
            self.env.restart()
        self._act(then)

    @precondition(_has_members)
    @rule(change=memberships_by_hand, members=member_lists, between=activities, then=activities)
    @_recorded
    def declare_existing_member(
        self, change: str, members: list[tuple[str, int | None]], between: Activity, then: Activity
    ) -> None:
        """Remove the membership from all files, make it by hand, and declare it again."""
        self._commit({file: {"present": False} for file in MEMBERSHIPS}, between)
        self.lock_out([change], restart=False, then=between)
        self.declare_members(members, alone=True, order="apply first", then=then)

    @precondition(_has_members)
    @rule(**_MEMBER_RULES["edit_lockout"])
    @_recorded
    def edit_lockout(self, setting: tuple[str, bool | None], first: Activity, revert: bool, then: Activity) -> None:
        """Revoke the role and disable the user by hand, make an edit that can end that, and possibly revert it."""
        self.lock_out(_LOCKOUTS, restart=False, then=first)
        self._commit({file: dict([setting]) for file in ("user", *MEMBERSHIPS)}, first)
        if revert:
            self.revert("apply first", then)

    # --- Others and the controller ---

    @precondition(_has_access)
    @rule(changes=st.lists(changes_by_others, min_size=1, max_size=2), then=activities)
    @_recorded
    def others(self, changes: list[tuple[str, str]], then: Activity) -> None:
        """Rename, move, swap, clone, drop or restore the objects that have the declared names."""
        # A statement that is in flight would reach another object than the one that was observed, which is unavoidable.
        self.env.deliver_delayed()
        for subject, change in changes:
            for statement in self._statements_of_others(subject, change):
                self.observer.execute_as_others(statement)
        self._act(then)

    @precondition(_has_access)
    @rule(change=reversible_changes, between=activities, whole=st.booleans(), then=activities)
    @_recorded
    def others_around_removal(self, change: tuple[str, str], between: Activity, whole: bool, then: Activity) -> None:
        """Remove the grant resources, or only their first privileges, between a change by others and its reversal."""
        self.others([change], between)
        changes: dict[str, dict[str, Any]] = {}
        for file in {*GRANTS, *MEMBERSHIPS}.intersection(self.files):
            kept = () if whole else self._head.files[file].privileges[1:]
            changes[file] = {"privileges": kept} if kept else {"present": False}
        self._commit(changes, then)
        self.others([(change[0], REVERSALS[change[1]])], then)

    @precondition(_has_access)
    @rule(then=activities)
    @_recorded
    def toggle_listing_timeout(self, then: Activity) -> None:
        """Let SHOW GRANTS TO time out from now on, or work again."""
        self.account.listings_time_out = not self.account.listings_time_out
        self.observer.listings_timed_out = True
        self._act(then)

    @rule(change=neighbor_changes, then=activities)
    @_recorded
    def neighbor(self, change: str, then: Activity) -> None:
        self.observer.change_as_neighbor(change)
        self._act(then)

    @rule(event=st.sampled_from((*EVENTS, 15, "end of Time Travel")), then=activities)
    @_recorded
    def background_event(self, event: str | int, then: Activity) -> None:
        if isinstance(event, int):
            self.env.advance_time(event)
        elif event == "deliver":
            self.env.deliver_delayed()
        elif event == "collect claims":
            self._collect_claims()
        elif event == "end of Time Travel":
            self.env.advance_time(DAY_SECONDS)
        else:
            self.env.restart()
        self._act(then)

    # --- Applying ---

    @property
    def _head(self) -> Commit:
        return self.history[-1]

    def _file(self, index: int, among: tuple[str, ...] | None = None) -> str:
        files = [each for each in self.files if among is None or each in among]
        return files[index % len(files)]

    def _in_hours(self, hours: int | None) -> datetime | None:
        return None if hours is None else self.env.users.now + timedelta(hours=hours)

    def _statements_of_others(self, subject: str, change: str) -> list[str]:
        type_ = _SUBJECTS[subject]
        if type_ not in self.files:
            # The topic has no such object, so the change is made to its grantee.
            grantee = "user" if "user" in self.files else "role"
            return self._statements_of_others(grantee, change if change in CHANGES[grantee] else "renames")
        name = self._head.parts(type_)
        if subject == "neighbor's table":
            name = (*name[:-1], NEIGHBORS_TABLE)
        return statements(change, type_, name)

    def _commit(
        self, changes: dict[str, dict[str, Any]], then: Activity, order: str = "apply first", *, complete: bool = True
    ) -> None:
        files = {name: replace(each, **changes.get(name, {})) for name, each in self._head.files.items()}
        self._push(Commit(files))
        self._sync(order, None if complete else changes.keys())
        self._act(then)

    def _push(self, commit: Commit) -> None:
        """Add a commit to the history, and check its plan."""
        if self._planned:
            self.plans.check(commit.render(), self._head.render() if self.history else None)
        self.history.append(commit)

    def _sync(self, order: str = "apply first", only: Container[str] | None = None) -> None:
        """Apply the last commit and prune the resources that it lacks. A denied manifest is applied again later."""
        head, users = self._head, self.env.users
        files = {head.key(each): each for each in self.files if head.files[each].present}
        pruned = [each.key for each in users.resources if each.key not in files and not each.deleting]
        if order != "apply first":
            self._prune(pruned)
        for key in pruned if order == "delete and reconcile first" else ():
            self._run([key])
        for key, file in files.items():
            if only is None or file in only:
                users.apply(key, head.spec(file), webhook=self._webhook, annotations=head.annotations(file))
        self._prune(pruned if order == "apply first" else [])

    def _prune(self, keys: list[Key]) -> None:
        for key in keys:
            self.env.users.delete(key)
        self.observer.on_commit()

    # --- Reconciling ---

    def _act(self, activity: Activity) -> None:
        mode, seed, fault = activity
        order = random.Random(seed)  # noqa: S311  # not for security
        resources = self.env.users.resources
        if seed:
            order.shuffle(resources)
        if mode == "concurrent":
            self.env.kube.delay_ticks = lambda: order.choice((0, 1, 1, 2, 20))
            self._run([each.key for each in resources], fault, follow_pointers=True)
            self.env.kube.delay_ticks = lambda: 0
        elif mode != "idle":
            for each in resources:
                if not is_ready(each):
                    self._run([each.key], fault)
        if mode == "settle":
            self._settle(rounds=3, seconds=15, resync=True)

    def _run(
        self, keys: list[Key], fault: Fault | None = None, *, follow_pointers: bool = False, resync: bool = False
    ) -> None:
        """Reconcile resources at the same time."""
        env, observer, injector = self.env, self.observer, None
        if fault:
            at, fault_type, change = fault
            injector = FaultInjector(
                RequestFault(at, FaultType(fault_type), partial(observer.change_as_neighbor, change))
            )
        finished = []

        async def reconcile(key: Key) -> None:
            await env.reconcile_task(key, resync=resync)
            finished.append(key)

        tasks = [reconcile(each) for each in keys]
        observer.begin_reconciles(keys)
        env.run_tasks([*tasks, env.follow_pointers_task()] if follow_pointers else tasks, injector)
        observer.end_reconciles(finished, faulty=injector is not None and injector.triggered, resync=resync)

    def _settle(self, rounds: int, seconds: int, *, resync: bool) -> bool:
        """Reconcile in rounds that are some seconds apart. Return True once the state is stable."""
        unchanged, state = 0, self._state()
        for _ in range(rounds):
            for each in sorted(self.env.users.resources, key=lambda each: self.files.index(file_of(each.key))):
                self._run([each.key], resync=resync)
            self._run([], follow_pointers=True)
            previous, state = state, self._state()
            unchanged = unchanged + 1 if state == previous else 0
            # One unchanged round may only mean that a resource is waiting.
            if unchanged > (0 if all(map(is_ready, self.env.users.resources)) else 1):
                return True
            self.env.advance_time(seconds)
        return False

    def _state(self) -> object:
        """Return the state that must become stable. It excludes create attempts, which a rejected CREATE repeats."""
        users = self.env.users
        claims = {each.name: without_create_attempt(each.spec) for each in users.claims}
        messages = {each.key: (ready := ready_condition(each)) and ready.message for each in users.resources}
        return claims, messages, self.observer.snapshot

    def _collect_claims(self) -> None:
        self.env.collect_claims()
        self.observer.collecting = True
        self.env.run_tasks([self.env.collect_released_task()])
        self.observer.collecting = False

    def _finish(self) -> None:
        """End all faults and check the stable state. Then delete all grants at once, which must leave no access."""
        self.trace("The faults end.")
        self.env.deliver_delayed()
        # The queries by object must be enough to converge, except to find the objects that others have renamed.
        if self.observer.data.displaced:
            self.account.listings_time_out = False
        self._sync()
        self._converge()
        assert_final_state(self.env, self.observer)
        if remaining := [each.key for each in self.env.users.resources if gives_access(each)]:
            self.trace("All grant resources are deleted.")
            self._prune(remaining)
            for _ in range(MAX_ROUNDS):
                if remaining := [each for each in remaining if self.env.users.get(each)]:
                    self.env.advance_time(100)
                    self.env.kube.delay_ticks = lambda: 1
                    self._run(remaining)
            assert not remaining, f"the deletion of {remaining} does not finish"
        if self.observer.data.displaced or self.observer.access.untraceable & self.observer.snapshot.access:
            self._converge()
            self.observer.access.check_stable_state(self.observer.snapshot)
            if not self.observer.listings_timed_out:
                self.observer.access.check_reports(self.observer.snapshot)

    def _converge(self) -> None:
        # The check of Released claims is periodic, and leaves those under an unfinished rename for its next round.
        is_renaming = any("rename" in each.spec or "pointer" in each.spec for each in self.env.users.claims)
        for _ in range(2 if is_renaming else 1):
            self._collect_claims()
            assert self._settle(MAX_ROUNDS, seconds=100, resync=False), "the state does not converge"
        if any(each.deleting and has_condition(each, "RevokePending") for each in self.env.users.resources):
            self.env.advance_time(int(MAX_WAIT.total_seconds()))
            assert self._settle(MAX_ROUNDS, seconds=100, resync=False), "the state does not converge"


def play(steps: Sequence[Step], trace: Callable[[str], None] = lambda _: None) -> None:
    """Run steps on a new machine, and then its final checks."""
    run_scenario(EstateMachine(trace), steps)


def run_commits(runs: int) -> None:
    """Run the machine `runs` times.

    Raises:
        AssertionError: A run has failed. The message has its shrunk steps and the command that repeats them.
    """
    try:
        run_machine(EstateMachine, runs, phases=(Phase.generate,))
    except AssertionError as error:
        found = str(error)
    else:
        return
    # While an exception is being handled, `teardown` skips the final checks.
    steps, message = shrink(play, list(EstateMachine.failed), _SIMPLEST)
    raise AssertionError(report(message or found, steps, "tests.reliability.model.estate"))
