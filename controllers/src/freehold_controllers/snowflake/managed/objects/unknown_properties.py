"""The unknown properties of an object during one reconcile. `model/unknown_properties.py` has the rules.

A property is *unknown* if Snowflake shows it and no field of the kind manages it. It is reported unless its
value is *harmless*: the ProviderConfig ignores it, or an object had that value when Freehold had just created
it.

The values of new objects are recorded in the ProviderConfig's status, where all controllers and the CLI find
them.
"""

from __future__ import annotations

import logging
from contextlib import suppress
from functools import partial

from freehold.base.large_inputs import without_blocking
from freehold.kube.errors import ApiError, Conflict
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.model.unknown_properties import HarmlessValues, find_unknown
from freehold.snowflake.planner.state import ObservedState, ReconcileInput
from freehold.snowflake.provider.config import PROVIDER_CONFIG, harmless_values
from freehold_controllers.snowflake.managed.base.context import ManagedResource
from freehold_controllers.snowflake.managed.base.handler import ReconcileContext

_log = logging.getLogger(__name__)

_MAX_WRITE_ATTEMPTS = 5


class UnknownProperties:
    """Finds the unknown properties of a resource's object, and passes them to the status."""

    def __init__(self, ctx: ReconcileContext, managed: ManagedResource) -> None:
        self._deps = ctx.deps
        self._writer = ctx.writer
        self._managed = managed
        config = ctx.deps.reflectors[PROVIDER_CONFIG.kind].store.get(managed.provider)
        self._harmless = harmless_values(config, managed.key.namespace) if config else HarmlessValues()

    async def report(self, observed: Observation) -> list[str]:
        """Update the unknown properties in the status, and return their names together with those just observed.

        Only a complete observation, with the detail queries, replaces the list. A SHOW row alone has fewer
        properties, so the status would change back and forth. It only loses the names that the ProviderConfig now
        ignores.
        """
        kind = self._managed.kind
        spec = self._managed.spec
        found = await without_blocking(partial(find_unknown, kind, spec, observed, self._harmless), observed)
        is_complete = observed.details is not None and not observed.broken
        if is_complete:
            self._writer.unknown_properties = found
        else:
            earlier = self._writer.unknown_properties
            self._writer.unknown_properties = [name for name in earlier if not self._harmless.ignores(kind, name)]
        return sorted({*found, *self._writer.unknown_properties})

    async def find(self, inputs: ReconcileInput, state: ObservedState | None) -> tuple[str, ...]:
        """Report the unknown properties of an owned object, and return their names. A binding has none."""
        if inputs.kind.has_bindings or inputs.ownership is None or not isinstance(state, Observation):
            return ()
        return tuple(await self.report(state))

    async def record_created(self, state: ObservedState) -> None:
        """Record the values of a new object as harmless. If that fails, they are reported until the next creation."""
        if not isinstance(state, Observation) or state.details is None:
            return
        before = self._harmless
        self._harmless = await self._with_values_of(before, state)
        if self._harmless == before:
            return
        try:
            for _ in range(_MAX_WRITE_ATTEMPTS):
                with suppress(Conflict):
                    await self._write_initial_values(state)
                    return
        except ApiError as error:
            _log.warning(
                "cannot write status.initialValues of ProviderConfig %s/%s: %s", *self._managed.provider, error
            )

    async def _with_values_of(self, harmless: HarmlessValues, created: Observation) -> HarmlessValues:
        """Return `harmless` with the values that the unknown properties of a newly created object have."""
        kind = self._managed.kind
        spec = self._managed.spec
        return await without_blocking(partial(harmless.with_created, kind, spec, created), created)

    async def _write_initial_values(self, created: Observation) -> None:
        """Add the values of a new object to the ProviderConfig's `status.initialValues`, unless it has them already.

        Raises:
            Conflict: Another process has written the ProviderConfig since it was read here.
        """
        kube = self._deps.kube
        namespace, name = self._managed.provider
        config = await kube.get(PROVIDER_CONFIG.path, name, namespace)
        stored = harmless_values(config, self._managed.key.namespace)
        updated = await self._with_values_of(stored, created)
        if updated == stored:
            return
        status = {"initialValues": list(updated.initial)}
        body = {"metadata": {"resourceVersion": config.resource_version}, "status": status}
        await kube.patch(
            PROVIDER_CONFIG.path, name, namespace, body, subresource="status", field_manager=self._deps.manager
        )
