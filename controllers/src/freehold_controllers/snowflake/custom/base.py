"""Base reconciler for custom kinds. It handles finalizers, claims, status and Events."""

from __future__ import annotations

import logging
from abc import ABC, abstractmethod
from collections.abc import Sequence
from datetime import timedelta
from typing import TypeVar

from pydantic import ValidationError

from freehold.api.annotations import FINALIZER, is_abandoned
from freehold.api.common import Status
from freehold.api.model import Model, format_validation_error
from freehold.api.reasons import RETRYABLE, Blocked, Reason
from freehold.base.identity import Identity
from freehold.claims.model import Holder
from freehold.custom_kind import CustomKind
from freehold.kube.errors import NotFound
from freehold.kube.objects import Key, Object
from freehold.snowflake.client.errors import CircuitOpen, ConfigurationError, SnowflakeError
from freehold_controllers.common import finalizers
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.common.status import StatusWriter
from freehold_controllers.runtime.worker import Forget, PauseGroup, ReconcileOutcome, Result, RetryableError
from freehold_controllers.snowflake.managed.claims import HeldClaims, acquire_claims
from freehold_controllers.snowflake.managed.context import Dependencies
from freehold_controllers.snowflake.managed.errors import blocked_by_error, deletion_blocked, deletion_blocked_by_error
from freehold_controllers.snowflake.managed.reconciler import STALLED_RESYNC_INTERVAL

M = TypeVar("M", bound=Model)

_log = logging.getLogger(__name__)


class ReconcileContext:
    """State of one reconcile of a custom kind."""

    has_bindings = False

    def __init__(self, deps: Dependencies, custom_kind: CustomKind, resource: Object) -> None:
        self.deps = deps
        self.custom_kind = custom_kind
        model = custom_kind.resource.status
        if model is None or not issubclass(model, Status):
            raise TypeError(f"{custom_kind.name} has no status")
        self.status = StatusWriter(deps, custom_kind.resource.path, model, resource)

    @property
    def resource(self) -> Object:
        """The resource as last read or written."""
        return self.status.resource

    @property
    def key(self) -> Key:
        return self.resource.key

    @property
    def holder(self) -> Holder:
        """The resource as a claim holder."""
        return Holder.of(self.custom_kind.resource.path, self.resource)

    @property
    def abandoned(self) -> bool:
        """True if deleting the resource must leave everything it created in place."""
        return is_abandoned(self.resource.annotations)

    def parse_spec(self, model: type[M]) -> M:
        """Parse and validate the spec. The kind's own validation is skipped while the resource is being deleted.

        Raises:
            ReconcileError: The spec is invalid.
        """
        try:
            spec = model.model_validate(self.resource.spec)
        except ValidationError as error:
            raise ReconcileError(
                Reason.VALIDATION_FAILED, f"the manifest can't be used: {format_validation_error(error)}"
            ) from error
        # Repeat the webhook's validation, because the webhook may be disabled.
        if not self.resource.deleting and (errors := self.custom_kind.validate(spec)):
            raise ReconcileError(Reason.VALIDATION_FAILED, "; ".join(errors))
        return spec

    async def acquire_claims(self, identities: Sequence[Identity], account_name: str) -> HeldClaims:
        """Add the finalizer, then acquire the claims. In this order, a crash cannot leak a claim.

        Raises:
            ReconcileError: Another resource holds one of the claims.
        """
        deps, path = self.deps, self.custom_kind.resource.path
        if not deps.read_only:
            self.status.resource = await finalizers.add(deps.kube, path, self.resource, deps.manager)
        return await acquire_claims(deps, self, identities, account_name)

    async def release(self) -> None:
        """Release all claims, then remove the finalizer. In this order, a crash leads to a retry."""
        deps = self.deps
        for claim in await deps.store.list_by_holder(self.holder):
            await deps.store.delete(claim)
        await finalizers.remove(deps.kube, self.custom_kind.resource.path, self.resource, deps.manager)


class CustomReconciler(ABC):
    """Base class for the reconciler of one custom kind."""

    custom_kind: CustomKind

    def __init__(self, deps: Dependencies) -> None:
        self._deps = deps

    @abstractmethod
    async def reconcile(self, ctx: ReconcileContext) -> Result:
        """Bring the external state in line with the spec.

        Raises:
            ReconcileError: The reconcile is blocked.
            SnowflakeError: Snowflake returned an error or did not respond.
            ConfigurationError: The ProviderConfig cannot be used to log in.
            ApiError: A request to the API server failed.
        """

    @abstractmethod
    async def finalize(self, ctx: ReconcileContext) -> None:
        """Clean up after a resource that is being deleted, and release it. Raises the same errors as `reconcile`."""

    async def __call__(self, key: Key, _not_before: float) -> ReconcileOutcome:
        """Reconcile or finalize one resource.

        Raises:
            RetryableError: A retry may succeed. The failure is already reported in the status.
            ApiError: A request to the API server failed.
        """
        deps = self._deps
        deps.tracker.forget(key)
        try:
            resource = await deps.kube.get(self.custom_kind.resource.path, key.name, key.namespace)
        except NotFound:
            return Forget()
        ctx, pause = ReconcileContext(deps, self.custom_kind, resource), None
        try:
            if not resource.deleting:
                return await self.reconcile(ctx)
            if FINALIZER in resource.finalizers:
                await self.finalize(ctx)
            return Result()
        except ReconcileError as failure:
            blocked: Blocked = failure
        except (SnowflakeError, ConfigurationError) as error:
            blocked = (deletion_blocked_by_error if resource.deleting else blocked_by_error)(
                error, self.custom_kind.name
            )
            pause = PauseGroup(timedelta(seconds=error.retry_in)) if isinstance(error, CircuitOpen) else None
        if resource.deleting:
            blocked = deletion_blocked(blocked, read_only=deps.read_only)
        await ctx.status.report_blocked(blocked)
        if pause:
            return pause
        if blocked.retryable or blocked.reason in RETRYABLE:
            raise RetryableError(blocked.message, delay_first_retry=blocked.delay_first_retry)
        return Result(requeue_after=STALLED_RESYNC_INTERVAL)
