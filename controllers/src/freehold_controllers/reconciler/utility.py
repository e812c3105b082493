"""Base reconciler for custom kinds. It handles finalizers, claims, status and Events."""

from __future__ import annotations

import logging
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import TypeVar

from pydantic import ValidationError

from freehold.claims import Holder
from freehold.identity import Identity
from freehold.kinds.common import Status
from freehold.kinds.model import Model
from freehold.kinds.utility.declaration import Utility
from freehold.kube.conditions import says
from freehold.kube.errors import NotFound
from freehold.kube.objects import Key, Object
from freehold.lifecycle.decision import Stop
from freehold.lifecycle.reasons import PASSING, Reason
from freehold.lifecycle.wishes import abandoned
from freehold.resolve import describe
from freehold.snowflake.errors import CircuitOpen, ConfigurationError, SnowflakeError
from freehold_controllers.reconciler import finalizer, status
from freehold_controllers.reconciler.outcome import Stopped, deletion_stop_for, stop_for, undeletable
from freehold_controllers.reconciler.ownership import Owned, hold
from freehold_controllers.reconciler.reconcile import SLOW
from freehold_controllers.reconciler.services import Services
from freehold_controllers.reconciler.status import DRIFT_DETECTED, READY, SYNCED, Verdict
from freehold_controllers.runtime.work import Done, Forget, Hold, Result, Unfinished

M = TypeVar("M", bound=Model)

_log = logging.getLogger(__name__)


class Pass:
    """State of one reconcile of a custom kind.

    Attributes:
        resource: The resource as last read or written.
    """

    fills_slots = False

    def __init__(self, services: Services, utility: Utility, found: Object) -> None:
        self.services = services
        self.utility = utility
        self.found = found

    @property
    def key(self) -> Key:
        return self.found.key

    @property
    def holder(self) -> Holder:
        """The resource as a claim holder."""
        found = self.found
        group = self.utility.resource.path.group
        return Holder(group=group, kind=self.utility.name, namespace=found.namespace, name=found.name, uid=found.uid)

    @property
    def abandoned(self) -> bool:
        """True if deleting the resource must leave everything it created in place."""
        return abandoned(self.found.annotations)

    def spec(self, model: type[M]) -> M:
        """Parse and validate the spec. The kind's own validation is skipped while the resource is being deleted.

        Raises:
            ReconcileError: The spec is invalid.
        """
        try:
            spec = model.model_validate(self.found.spec)
        except ValidationError as error:
            raise Stopped(Stop(Reason.VALIDATION_FAILED, f"the manifest can't be used: {describe(error)}")) from error
        # Repeat the webhook's validation, because the webhook may be disabled.
        if not self.found.deleting and (faults := self.utility.faults(spec)):
            raise Stopped(Stop(Reason.VALIDATION_FAILED, "; ".join(faults)))
        return spec

    async def own(self, identities: Sequence[Identity], account_name: str) -> Owned:
        """Add the finalizer, then acquire the claims. In this order, a crash cannot leak a claim.

        Raises:
            ReconcileError: Another resource holds one of the claims.
        """
        services, path = self.services, self.utility.resource.path
        if not services.read_only:
            self.found = await finalizer.add(services.kube, path, self.found, services.manager)
        return await hold(services, self, identities, account_name)

    async def release(self) -> None:
        """Release all claims, then remove the finalizer. In this order, a crash leads to a retry."""
        services = self.services
        for claim in await services.store.of_holder(self.holder):
            if claim.spec.holder.same(self.holder):
                await services.store.delete(claim)
        await finalizer.remove(services.kube, self.utility.resource.path, self.found, services.manager)

    async def ended(self, message: str, facts: Mapping[str, object], drift: str = "") -> None:
        """Set Ready and Synced to True.

        Args:
            fields: Other status fields to set.
            drift: Description of uncorrected drift. Empty if there is none.
        """
        verdicts: dict[str, Verdict | None] = {
            READY: Verdict("True", Reason.AVAILABLE, message),
            SYNCED: Verdict("True", Reason.RECONCILE_SUCCESS, message),
        }
        if drift:
            verdicts[DRIFT_DETECTED] = Verdict("True", Reason.DRIFT_DETECTED, drift)
            if not says(self.found, drift, type=DRIFT_DETECTED):
                self.services.tell(self.found, Reason.DRIFT_DETECTED, drift, type_="Warning")
        await self._write(verdicts, facts)

    async def note(self, **facts: object) -> None:
        """Write status fields ahead of the action they describe."""
        await self._apply(facts)

    async def stopped(self, stop: Stop) -> None:
        """Report the reason for a blocked reconcile in the status and, if it is new, in an Event."""
        if not stop.brief and not says(self.found, stop.message, reason=stop.reason):
            note = f"{stop.message} ({stop.trace})" if stop.trace else stop.message
            self.services.tell(self.found, stop.reason, note, type_="Warning")
        planned = {"plan": list(stop.plan)} if stop.plan else {}
        await self._write(status.verdicts_of(stop, self.found), planned)

    async def _write(self, verdicts: status.Verdicts, facts: Mapping[str, object]) -> None:
        conditions = status.conditions(self.found, verdicts, self.services.now)
        await self._apply({"observed_generation": self.found.generation, "conditions": conditions, **facts})

    async def _apply(self, facts: Mapping[str, object]) -> None:
        services, resource = self.services, self.utility.resource
        new = self._status().model_copy(update=facts)
        self.found = await status.write(services.kube, resource.path, self.found, new, services.manager)

    def _status(self) -> Status:
        model = self.utility.resource.status
        if model is None or not issubclass(model, Status):
            raise TypeError(f"{self.utility.name} has no status")
        try:
            return model.model_validate(self.found.status)
        except ValidationError:
            return model()


class UtilityReconciler(ABC):
    """Base class for the reconciler of one custom kind."""

    utility: Utility

    def __init__(self, services: Services) -> None:
        self._services = services

    @abstractmethod
    async def bring_about(self, run: Pass) -> Done:
        """Bring the external state in line with the spec.

        Raises:
            ReconcileError: The reconcile is blocked.
            SnowflakeError: Snowflake returned an error or did not respond.
            ConfigurationError: The ProviderConfig cannot be used to log in.
            ApiError: A request to the API server failed.
        """

    @abstractmethod
    async def let_go(self, run: Pass) -> None:
        """Clean up after a resource that is being deleted, and release it. Raises the same errors as `reconcile`."""

    async def __call__(self, key: Key, _not_before: float) -> Result:
        """Reconcile or finalize one resource.

        Raises:
            RetryableError: A retry may succeed. The failure is already reported in the status.
            ApiError: A request to the API server failed.
        """
        services = self._services
        services.following.forget(key)
        try:
            found = await services.kube.get(self.utility.resource.path, key.name, key.namespace)
        except NotFound:
            return Forget()
        run, hold_ = Pass(services, self.utility, found), None
        try:
            if not found.deleting:
                return await self.bring_about(run)
            if finalizer.FINALIZER in found.finalizers:
                await self.let_go(run)
            return Done()
        except Stopped as stopped:
            stop = stopped.stop
        except (SnowflakeError, ConfigurationError) as error:
            stop = (deletion_stop_for if found.deleting else stop_for)(error, self.utility.name)
            hold_ = Hold(timedelta(seconds=error.retry_in)) if isinstance(error, CircuitOpen) else None
        if found.deleting:
            stop = undeletable(stop, read_only=services.read_only)
        await run.stopped(stop)
        if hold_:
            return hold_
        if stop.soon or stop.reason in PASSING:
            raise Unfinished(stop.message, slowly=stop.slowly)
        return Done(resync=SLOW)
