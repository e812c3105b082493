from __future__ import annotations

from dataclasses import replace

from pydantic import ValidationError

from freehold.kinds.common import Condition
from freehold.kinds.names import Requested
from freehold.kinds.references import references_of, secrets_of, with_names
from freehold.kinds.registry import KINDS
from freehold.kube.conditions import STALLED, conditions_of
from freehold.kube.objects import Key, Object
from freehold.lifecycle.decision import Stop, listed
from freehold.lifecycle.reasons import LOST, Reason
from freehold.resolve import Get, Unresolved, astray, resolve
from freehold.validation import faults_of_referred
from freehold_controllers.reconciler.managed import Managed
from freehold_controllers.reconciler.outcome import Stopped
from freehold_controllers.reconciler.status import READY, REFERENCES_RESOLVED, Verdict, Verdicts


async def resolved(managed: Managed, account: str, get: Get) -> Managed:
    """Return the resource with the Snowflake name of each reference filled in. Self-references are allowed.

    Args:
        account: ORGANIZATION.ACCOUNT of the resource's object.

    Raises:
        ReconcileError: A referenced resource is missing, is not Ready for its current generation, is in another account
            or schema, or has a name that is invalid for the field.
    """
    if stray := await astray(managed.kind, managed.object.namespace, managed.spec, get):
        raise unresolved(stray)
    names: dict[str, tuple[str, ...]] = {}
    for requested in references_of(managed.spec, managed.object.namespace):
        # A self-reference needs only the name. Waiting for its own readiness would deadlock.
        own = _key(requested) == managed.key
        found = managed.object if own else await _usable(managed.key, requested, account, get)
        names[requested.field] = await _parts(found, get)
    if not names:
        return managed
    spec = with_names(managed.spec, names)
    if faults := faults_of_referred(managed.kind, spec):
        raise Stopped(Stop(Reason.VALIDATION_FAILED, "; ".join(faults)))
    return replace(managed, spec=spec)


def verdicts(managed: Managed) -> Verdicts:
    """Return the ReferencesResolved condition, or no update if the resource has no references."""
    here = managed.object.namespace
    referred = [f"{each.kind} {each.namespace}/{each.name}" for each in references_of(managed.spec, here)]
    referred += [f"Secret {here}/{each.name}" for each in secrets_of(managed.spec)]
    if not referred:
        return {}
    named = listed(tuple(dict.fromkeys(referred)))
    return {REFERENCES_RESOLVED: Verdict("True", Reason.AVAILABLE, f"what it refers to is ready: {named}")}


async def _parts(found: Object, get: Get) -> tuple[str, ...]:
    """Return the exact name parts of a resource's object."""
    kind = KINDS[found.kind]
    outcome = await resolve(kind, found.namespace, kind.spec.model_validate(found.spec), get)
    if isinstance(outcome, Unresolved):
        raise unresolved(str(outcome))
    return outcome.parts


async def _usable(asker: Key, requested: Requested, account: str, get: Get) -> Object:
    found = await _get(requested, get)
    if found is None:
        raise unresolved(f"{requested} doesn't exist")
    if requested.by_name and found.status.get("account") in (None, account):
        return found
    if found.deleting:
        raise unresolved(f"{requested} is being deleted: delete this resource, too, or refer to another one")
    ready = ready_now(found)
    if ready is None or ready.status != "True":
        if circle := await _circle(asker, found, get):
            raise unresolved(
                f"{requested} waits for this resource in turn ({' -> '.join(map(str, circle))}): leave one of these "
                "references out of its manifest until all are ready"
            )
        if ready is None:
            raise unresolved(f"{requested} isn't reconciled yet", passing=True, brief=True)
        # In a chain of waiting resources, only the first records an Event.
        waits = ready.reason == Reason.DEPENDENCY_NOT_READY
        # A stalled dependency blocks observation indefinitely, so this resource must not stay Ready.
        stalled = any(each.type == STALLED and each.status == "True" for each in conditions_of(found))
        passing = not (waits or stalled or ready.reason in LOST)
        raise unresolved(f"{requested} isn't ready: {ready.reason}", passing=passing, brief=waits)
    if found.status.get("account") != account:
        # A name from another account would be mistaken for the object with that name in this account.
        raise unresolved(f"{requested} lives in account {found.status.get('account')}, not in {account}")
    return found


async def _circle(asker: Key, first: Object, get: Get) -> tuple[Key, ...]:
    """Return the cycle of references from `dependent` through `first` and back, or an empty tuple."""
    seen = {first.key}
    ways: list[tuple[Object, tuple[Key, ...]]] = [(first, (asker, first.key))]
    while ways:
        found, way = ways.pop()
        for requested in _references_in(found):
            key = _key(requested)
            if key == asker:
                return (*way, key)
            if key not in seen and (further := await _get(requested, get)) is not None:
                seen.add(key)
                ways.append((further, (*way, key)))
    return ()


def _references_in(found: Object) -> tuple[Requested, ...]:
    """Return the references that a resource may be waiting for. A Ready resource has none."""
    ready = ready_now(found)
    if ready is not None and ready.status == "True":
        return ()
    try:
        spec = KINDS[found.kind].spec.model_validate(found.spec)
        return tuple(each for each in references_of(spec, found.namespace) if not each.by_name)
    except ValidationError:
        return ()


def ready_now(found: Object) -> Condition | None:
    """Return the Ready condition if it applies to the resource's current generation, otherwise None."""
    told = (each for each in conditions_of(found) if each.type == READY)
    return next((each for each in told if each.observed_generation == found.generation), None)


async def _get(requested: Requested, get: Get) -> Object | None:
    return await get(KINDS[requested.kind].resource.path, requested.namespace, requested.name)


def _key(requested: Requested) -> Key:
    return Key(requested.kind, requested.namespace, requested.name)


def unresolved(message: str, *, passing: bool = False, brief: bool = False) -> Stopped:
    """Return the error for an unresolved reference. The resource is enqueued when the dependency changes.

    Args:
        keeps_ready: The dependency still exists, so an object already created with it is unaffected.
        suppress_event: The dependency is still becoming ready, so no Event is needed.
    """
    stop = Stop(Reason.DEPENDENCY_NOT_READY, message, passing=passing, brief=brief, condition=REFERENCES_RESOLVED)
    return Stopped(stop)
