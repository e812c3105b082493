"""Status updates and Events for managed resources.

The status is written only when it changes. Warnings about the effect of one resource on another are based on the cache
and never block a reconcile.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from prometheus_client import Counter

from freehold import planning
from freehold.kinds.common import SnowflakeSpec, SnowflakeStatus
from freehold.kinds.property import Target
from freehold.kinds.registry import KINDS
from freehold.kinds.steps import Difference
from freehold.kube.conditions import says
from freehold.kube.objects import Object
from freehold.lifecycle.decision import InSync, Stop, Tell, Update, listed
from freehold.lifecycle.reasons import Reason
from freehold.metrics import REGISTRY
from freehold.observation import Observation, Row
from freehold_controllers.reconciler import status
from freehold_controllers.reconciler.basis import Basis
from freehold_controllers.reconciler.managed import asked_now, status_of
from freehold_controllers.reconciler.provider import Login
from freehold_controllers.reconciler.services import Services
from freehold_controllers.reconciler.status import (
    DRIFT_DETECTED,
    OVERRIDDEN,
    READY,
    REFERENCES_RESOLVED,
    SYNCED,
    Verdict,
    Verdicts,
)

_CORRECTIONS = Counter(
    "freehold_drift_corrections", "Changes from outside that were taken back, by kind.", ["kind"], registry=REGISTRY
)


@dataclass(frozen=True, slots=True)
class Found:
    """Final state of one object or binding after a reconcile.

    Attributes:
        observed: The last observation.
    """

    target: Target
    end: InSync | Tell
    seen: Observation


class Report:
    """Writes the status and Events of one reconcile.

    Attributes:
        resource: The resource as last read or written.
        name: Display name of the object. Empty until it is resolved.
        references: Update of the ReferencesResolved condition.
        drift: External changes by object or binding.
        applied: Hash of each field that the spec sets.
        applied_hash: Hash of `applied`. Empty until the references are resolved.
    """

    def __init__(self, services: Services, found: Object, basis: Basis) -> None:
        self._basis = basis
        self._services = services
        self._kind = KINDS[found.key.kind]
        # Create the series at 0, because Prometheus sees no increase in a series that starts at 1.
        self._corrections = _CORRECTIONS.labels(self._kind.name)
        self.found = found
        self.name = ""
        self.references: Verdicts = {REFERENCES_RESOLVED: None}
        self.drift: dict[Target, tuple[Difference, ...]] = {}
        self.applied: Mapping[str, str] = {}
        self.applied_hash = ""
        self._overridden: Verdicts = {OVERRIDDEN: None}

    def __str__(self) -> str:
        return f"{self._kind.object_type.lower()} {self.name}".strip()

    @property
    def tracked(self) -> Mapping[str, str] | None:
        """Value hashes of all fields that were ever sent, or None if unknown."""
        return status_of(self.found).tracked_parameters

    async def track(self, changed: Collection[str]) -> None:
        """Record the names of the fields about to be sent.

        The hashes of changed fields are cleared, because after a crash it is unknown which value was applied.
        """
        before = self.tracked or {}
        tracked = {**dict.fromkeys(self.applied, ""), **before, **dict.fromkeys(changed, "")}
        if tracked != before:
            await self._apply(status_of(self.found).model_copy(update={"tracked_parameters": tracked}))

    async def stopped(self, stop: Stop) -> None:
        """Report the reason for a blocked reconcile in the status and, if it is new, in an Event."""
        verdicts = {**status.verdicts_of(stop, self.found), **self._drift_told()}
        if not stop.brief and not says(self.found, stop.message, reason=stop.reason):
            note = f"{stop.message} ({stop.trace})" if stop.trace else stop.message
            self.tell(stop.reason, note, type_="Normal" if stop.reason is Reason.RECONCILE_PAUSED else "Warning")
        await self._write(verdicts, {"plan": list(stop.plan) or None})

    async def ended(self, spec: SnowflakeSpec, login: Login, found: Sequence[Found]) -> None:
        """Set Ready and Synced to True and write the observed state of all objects and bindings."""
        observe_only = spec.management_policies.observe_only
        state = f"{self} exists" if observe_only else f"{self} is as declared"
        left = {each.target: each.end.differences for each in found if isinstance(each.end, Tell)}
        if left:
            state = f"{self} is left as it is, though it differs from what is declared: see condition {DRIFT_DETECTED}"
            self.drift |= left
        verdicts: dict[str, Verdict | None] = {
            READY: Verdict("True", Reason.AVAILABLE, state),
            SYNCED: Verdict("True", Reason.RECONCILE_SUCCESS, state),
            **self._drift_told(),
        }
        facts: dict[str, object] = {
            "fully_qualified_name": self.name,
            "account": login.account.name,
            "show_output": self._kind.stable(_common(each.seen.row for each in found)),
            "plan": None,
            "last_handled_reconcile_now": asked_now(self.found),
        }
        for each in found:
            if each.seen.parameters is not None:
                facts["parameters"] = planning.left_alone(self._kind, spec, each.seen) or None
                facts["outputs"] = planning.outputs(self._kind, each.seen) or None
        if not observe_only:
            facts |= {"last_applied_spec_hash": self.applied_hash, "tracked_parameters": self.applied}
        await self._write(verdicts, facts)

    def uncovered(self, schemas: Sequence[str]) -> None:
        """Set the Overridden condition from the quoted names of the schemas where a future grant has no effect.

        If this is not called, the condition keeps its value.
        """
        self._overridden = {}
        if not schemas:
            return
        note = (
            f"it has no effect in {listed(schemas)}, whose own future grants on this type of object replace those of "
            "the database: grant it there, too"
        )
        if not says(self.found, note, type=OVERRIDDEN):
            self.tell(Reason.SCHEMAS_NOT_COVERED, note, type_="Warning")
        self._overridden = {OVERRIDDEN: Verdict("True", Reason.SCHEMAS_NOT_COVERED, note)}

    def updated(self, update: Update) -> None:
        """Record Events for corrected drift and for applied spec changes."""
        wanted = [each for each in update.differences if each not in update.drift]
        for reason, differences in ((Reason.DRIFT_CORRECTED, update.drift), (Reason.UPDATED, wanted)):
            if differences:
                self.tell(reason, "; ".join(each.mended for each in differences))

    def tell(self, reason: Reason, note: str, *, type_: Literal["Normal", "Warning"] = "Normal") -> None:
        """Record an Event on the resource, and count drift corrections."""
        if reason is Reason.DRIFT_CORRECTED:
            self._corrections.inc()
        self._services.tell(self.found, reason, note, type_=type_)

    def _drift_told(self) -> dict[str, Verdict | None]:
        """Return the DriftDetected condition if there is drift, and record an Event if the drift is new."""
        drifted = [(target, each) for target, differences in self.drift.items() for each in differences]
        if not drifted:
            return {}
        several = len(self.drift) > 1
        note = "; ".join(f"{target}: {each.advised}" if several else each.advised for target, each in drifted)
        if not says(self.found, note, type=DRIFT_DETECTED):
            self.tell(Reason.DRIFT_DETECTED, note, type_="Warning")
        return {DRIFT_DETECTED: Verdict("True", Reason.DRIFT_DETECTED, note)}

    async def _write(self, verdicts: Verdicts, facts: Mapping[str, object]) -> None:
        conditions = status.conditions(
            self.found, {**self.references, **self._overridden, **verdicts}, self._services.now
        )
        update = {"observed_generation": self.found.generation, "conditions": conditions, **facts}
        await self._apply(status_of(self.found).model_copy(update=update))

    async def _apply(self, new: SnowflakeStatus) -> None:
        if not self._basis.confirmed and status.has(self.found, new):
            return
        await self._basis.confirm()
        path = self._kind.resource.path
        self.found = await status.write(self._services.kube, path, self.found, new, self._services.manager)


def _common(rows: Iterable[Row]) -> Row:
    """Merge rows into one. A column whose values differ becomes a sorted, comma-separated list."""
    columns: dict[str, dict[object, None]] = {}
    for row in rows:
        for name, value in row.items():
            columns.setdefault(name, {})[value] = None
    return {
        name: ", ".join(sorted(map(str, values))) if len(values) > 1 else next(iter(values))
        for name, values in columns.items()
    }
