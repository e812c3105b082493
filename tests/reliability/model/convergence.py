"""Final checks after all faults end: each object matches its spec, or a condition gives a true reason why not."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from freehold.api.common import Condition
from freehold.api.reasons import Reason
from freehold.claims.confirmation import unused_entries
from freehold.claims.model import ClaimSpec
from freehold.kube.conditions import get_conditions
from freehold.kube.objects import Object
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from tests.harness.claim_records import without_create_attempt
from tests.harness.fakes.emulated_account import OUR_ROLE
from tests.reliability.model.environment import ModelEnvironment
from tests.reliability.model.invariants import (
    Invariants,
    claimed_object,
    common_spec,
    declared_inside,
    get_annotation,
    holder_of,
)
from tests.reliability.model.objects import (
    ModelObjectName,
    ObjectInstance,
    find_object,
    has_privilege,
    list_contents,
    sees_all,
)

OUR_COMMENTS = ("a", "b", "c")
"""Comments that external changes never set."""

MAX_ROUNDS = 12
"""Maximum reconcile rounds until the state must be stable."""


@dataclass(frozen=True, slots=True)
class FinalState:
    """The final state of one resource.

    Attributes:
        ref: Name of the managed object, or None if its parent is no longer declared.
        object_: The existing object with that name.
        claim: The claim on that name, regardless of its holder.
        commented: True if this resource created the object and was the last to set its comment.
    """

    env: ModelEnvironment
    resource: Object
    ref: ModelObjectName | None
    object_: ObjectInstance | None
    claim: ClaimSpec | None
    commented: bool

    @property
    def claims(self) -> list[ClaimSpec]:
        return [ClaimSpec.model_validate(each.spec) for each in self.env.users.claims]

    @property
    def holds_claim(self) -> bool:
        return self.claim is not None and holder_of(self.claim) == self.resource.key

    @property
    def owns_object(self) -> bool:
        """True if the resource's claim proves ownership of the existing object."""
        ownership = self.claim.ownership if self.claim and self.holds_claim else None
        return ownership is not None and self.object_ is not None and ownership.created_on == self.object_.created_on

    @property
    def names_owned_object(self) -> bool:
        """True if the Ready condition gives another name, and a claim of the resource proves the object there."""
        ready = _ready_condition(self.resource)
        if self.ref is None or ready is None or not (new := re.search(r"renamed to (\S+) outside", ready.message)):
            return False
        found = find_object(self.env.account, ModelObjectName.parse(self.ref.type, new[1]))
        proven = {each.created_on for each in self.claims if holder_of(each) == self.resource.key}
        return found is not None and found != self.object_ and found.created_on in proven

    @property
    def limited_visibility(self) -> bool:
        return not sees_all(self.env.account)

    @property
    def foreign_owned(self) -> bool:
        """True if another role owns the object or one of its containers."""
        containers = self.ref.containers if self.ref else ()
        instances = (self.object_, *(find_object(self.env.account, each) for each in containers))
        return any(each is not None and each.owner != OUR_ROLE for each in instances)

    @property
    def dependency_missing(self) -> bool:
        """True if a referenced resource or a container of the object is missing or unusable."""
        users, containers = self.env.users, self.ref.containers if self.ref else ()
        referenced = [users.get(each) for each in users.references(self.resource)]
        return (
            any(each is None or each.deleting or not _is_ready(each) for each in referenced)
            or any(find_object(self.env.account, each) is None for each in containers)
            or bool(containers and (self.limited_visibility or self.foreign_owned))
        )

    @property
    def foreign_reference_missing(self) -> bool:
        """True if a referenced resource of another namespace does not exist. All that exist allow every namespace."""
        users = self.env.users
        return any(
            each.namespace != self.resource.namespace and users.get(each) is None
            for each in users.references(self.resource)
        )

    @property
    def create_forbidden(self) -> bool:
        """True if our role lacks the privilege to create this type of object."""
        return (
            self.ref is not None
            and not self.ref.containers
            and not has_privilege(self.env.account, f"CREATE {self.ref.type}")
        )

    @property
    def has_contents(self) -> bool:
        """True if dropping the object would also remove other objects."""
        if (ref := self.ref) is None:
            return False
        return bool(list_contents(self.env.account, ref) or declared_inside(self.env, ref, self.resource.namespace))

    @property
    def drops_limited(self) -> bool:
        """True if the ProviderConfig limits drops per hour."""
        return "maxPerHour" in (self.env.users.config_of(self.resource.key).spec.get("deletion") or {})

    @property
    def has_undeclared_column(self) -> bool:
        """True if the table has a column that earlier manifests may have declared but the current one omits."""
        declared = {each["name"] for each in self.resource.spec.get("columns", ())}
        return self.object_ is not None and bool({name for name, _ in self.object_.columns} - declared - {"THEIRS"})

    @property
    def differences(self) -> tuple[str, ...]:
        """Fields and columns that differ from the spec."""
        instance, spec = self.object_, self.resource.spec
        if instance is None:
            return ()
        observed = {"comment": instance.comment, "transient": instance.transient}
        differing = [name for name, value in observed.items() if name in spec and spec[name] != value]
        declared = {(each["name"], each["type"]) for each in spec.get("columns", ())}
        # droppedColumns has no effect on a column that is still declared, and an entry acts only once.
        to_drop = set(spec.get("droppedColumns", ())) - {name for name, _ in declared}
        used = {each for each in to_drop if not unused_entries(self.claim, [f"droppedColumns[{each}]"])}
        not_dropped = {name for name, _ in instance.columns} & (to_drop - used)
        return (*differing, *(name for name, _ in declared - set(instance.columns)), *not_dropped)


REASON_CHECKS: Mapping[Reason, Callable[[FinalState], bool]] = {
    Reason.CONFLICT_DETECTED: lambda state: state.claim is not None and not state.holds_claim,
    Reason.TRANSFER_PENDING: lambda state: state.claim is not None and not state.holds_claim,
    Reason.RESOURCE_ALREADY_EXISTS: lambda state: (
        state.object_ is not None and state.holds_claim and not state.owns_object
    ),
    Reason.REPLACED: lambda state: state.object_ is not None and state.holds_claim and not state.owns_object,
    Reason.EXTERNAL_OBJECT_MISSING: lambda state: state.holds_claim and not state.owns_object,
    Reason.RENAMED_EXTERNALLY: lambda state: state.names_owned_object,
    Reason.NOT_VISIBLE: lambda state: state.foreign_owned or (state.limited_visibility and state.object_ is None),
    Reason.DEPENDENCY_NOT_READY: lambda state: state.dependency_missing,
    Reason.NOT_ALLOWED_BY_OWNER: lambda state: state.foreign_reference_missing,
    Reason.OWNED_BY_ANOTHER_ROLE: lambda state: state.foreign_owned,
    Reason.OBSERVE_ONLY: lambda state: state.object_ is None or state.foreign_owned,
    Reason.RECONCILE_PAUSED: lambda state: common_spec(state.resource).paused,
    Reason.VALIDATION_FAILED: lambda state: (
        state.resource.kind == "AccountRole"
        and common_spec(state.resource).management_policies.replaced_policy == "Follow"
    ),
    Reason.IDENTITY_CHANGED: lambda state: any(
        holder_of(each) == state.resource.key and each != state.claim for each in state.claims
    ),
    Reason.IMMUTABLE_FIELD: lambda state: "transient" in state.differences,
    Reason.DESTRUCTIVE_CHANGE: lambda state: bool(state.differences) or state.has_undeclared_column,
    Reason.MISSING_PRIVILEGE: lambda state: state.foreign_owned or state.create_forbidden,
    Reason.DELETE_BLOCKED: lambda state: (
        common_spec(state.resource).paused
        or get_annotation(state.resource, "transfer-to") is not None
        or state.foreign_owned
        or state.limited_visibility
        or state.has_contents
        or state.drops_limited
    ),
}
"""For each reason of Ready=False, the predicate that must be true."""


def assert_converges(env: ModelEnvironment, invariants: Invariants) -> None:
    """End all faults, reconcile and advance time until the state is stable, then verify every resource."""
    env.deliver_delayed()
    env.restart()
    # SHOW TABLES does not show such a change. The resync scheduler, which this model lacks and `resync/` tests, finds
    # it in the listing of columns, and requests a deep check.
    for key in invariants.late_column_senders:
        env.users.annotate(key, "reconcile-now", "columns")
    stable_rounds = 0
    for _ in range(MAX_ROUNDS):
        before = _stable_state(env)
        for each in env.users.resources:
            invariants.begin_reconcile(each.key)
            env.reconcile(each.key)
            invariants.end_reconcile(each.key, fault_free=True)
        env.collect_claims()
        after = _stable_state(env)
        # One unchanged round may only mean that the controller is waiting.
        stable_rounds = stable_rounds + 1 if after == before else 0
        if stable_rounds > 1:
            break
        env.advance_time(100)
    assert stable_rounds > 1, f"the state does not converge: {before} and {after}"
    for each in env.users.resources:
        _verify_resource(env, invariants, each)


def _stable_state(env: ModelEnvironment) -> dict[str, dict[Any, Any]]:
    """Return the state that must become stable.

    It excludes create attempts, which a forbidden CREATE repeats, and the versions of ProviderConfigs, in which a
    forbidden DROP reserves its place in the hourly limit and cancels that again.
    """
    versions = {
        key: body["status"] if key[0] == PROVIDER_CONFIG.path.plural else body["metadata"]["resourceVersion"]
        for key, body in env.kube.objects.items()
    }
    claims = {("claims", "", each.name): without_create_attempt(each.spec) for each in env.users.claims}
    refs = [ref for each in env.users.resources if (ref := env.users.managed_object(each))]
    return {"stored": {**versions, **claims}, "objects": {each: find_object(env.account, each) for each in refs}}


def _verify_resource(env: ModelEnvironment, invariants: Invariants, resource: Object) -> None:
    state = _final_state(env, invariants, resource)
    ready = _ready_condition(resource)
    assert ready is not None, f"{resource.key} has no Ready condition"
    paused = common_spec(resource).paused
    assert paused or ready.observed_generation == resource.generation, f"{resource.key} is not up to date: {ready}"
    if ready.status == "True":
        violations = list(_ready_violations(state)) if not paused else []
        assert not violations, f"{resource.key} is Ready, but {violations}: {state}"
    else:
        is_justified = REASON_CHECKS.get(Reason(ready.reason))
        assert is_justified is not None, f"{resource.key} ends as {ready}"
        assert is_justified(state), f"{resource.key} wrongly reports {ready}: {state}"


def _final_state(env: ModelEnvironment, invariants: Invariants, resource: Object) -> FinalState:
    ref = _described_object(env, resource)
    claim = env.users.claim_of(ref) if ref else None
    spec = ClaimSpec.model_validate(claim.spec) if claim else None
    object_ = find_object(env.account, ref) if ref else None
    commented = (
        object_ is not None
        and object_.created_on not in invariants.overtaken
        and {resource.key} == {each.get(object_.created_on) for each in (invariants.creators, invariants.commented)}
    )
    return FinalState(env, resource, ref, object_, spec, commented)


def _described_object(env: ModelEnvironment, resource: Object) -> ModelObjectName | None:
    """Return the name of the object that the conditions describe.

    While the resource is terminating or a dependency is not ready, that is the claimed object, even if the spec now
    resolves to another name.
    """
    reasons = {each.type: each.reason for each in get_conditions(resource)}
    claims = (ClaimSpec.model_validate(each.spec) for each in env.users.claims)
    owned = next(
        (claimed_object(each) for each in claims if holder_of(each) == resource.key and not each.released), None
    )
    if owned and (resource.deleting or reasons.get("Synced") == Reason.DEPENDENCY_NOT_READY):
        return owned
    return env.users.managed_object(resource)


def _ready_condition(resource: Object) -> Condition | None:
    return next((each for each in get_conditions(resource) if each.type == "Ready"), None)


def _is_ready(resource: Object) -> bool:
    ready = _ready_condition(resource)
    return ready is not None and ready.status == "True" and ready.observed_generation == resource.generation


def _ready_violations(state: FinalState) -> Iterator[str]:
    if state.object_ is None:
        yield "the object does not exist"
    if state.resource.deleting:
        yield "the resource is being deleted"
    if common_spec(state.resource).management_policies.observe_only:
        return
    if not state.owns_object:
        yield "the claim has no proof of ownership"
    if state.claim and state.claim.in_flight:
        yield "an operation is pending"
    drifted = any(each.type == "DriftDetected" and each.status == "True" for each in get_conditions(state.resource))
    if state.differences and not drifted:
        yield f"{state.differences} differ"
    instance = state.object_
    if instance and state.commented and instance.comment in OUR_COMMENTS and "comment" not in state.resource.spec:
        yield "a removed comment was not unset"
