"""ProviderConfig reconciler, which verifies the login and account and protects the credentials.

Other reconcilers use a ProviderConfig only in the state verified here. The login guard keeps a rejected credential from
being retried until the credential or the ProviderConfig changes.

Finalizers protect the Secret, and the RoleBinding that allows reading it, while they are in use. Otherwise deleting a
namespace would remove both before its Snowflake objects could be dropped.
"""

from __future__ import annotations

import logging
from collections.abc import AsyncIterator, Iterable
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta

from freehold import confirmation
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG, ProviderConfigStatus, VerifiedAccount
from freehold.kinds.registry import KINDS
from freehold.kinds.resources import DECLARED, UTILITIES
from freehold.kube.conditions import STALLED, conditions_of
from freehold.kube.errors import NotFound, NotServed
from freehold.kube.objects import Key, Object
from freehold.lifecycle.reasons import PASSING, Reason
from freehold.snowflake.errors import (
    CircuitOpen,
    ConfigurationError,
    LoginFailed,
    RoleNotGranted,
    SnowflakeError,
)
from freehold.snowflake.session import AccountFacts
from freehold_controllers.reconciler import finalizer, status
from freehold_controllers.reconciler.in_use import InUse, NotHeld, status_of
from freehold_controllers.reconciler.managed import provider_of
from freehold_controllers.reconciler.outcome import stop_for
from freehold_controllers.reconciler.provider import revision
from freehold_controllers.reconciler.reconcile import SLOW
from freehold_controllers.reconciler.rehearsal import withheld_release
from freehold_controllers.reconciler.secret import BINDING, Secret
from freehold_controllers.reconciler.services import Services
from freehold_controllers.reconciler.status import (
    CIRCUIT_OPEN,
    CREDENTIALS_HELD,
    IN_USE,
    READY,
    SYNCED,
    Verdict,
    Verdicts,
    stays_ready,
)
from freehold_controllers.runtime.work import Done, Forget, Hold, Result, Unfinished

_log = logging.getLogger(__name__)

_UNTOLD: Verdicts = {IN_USE: None}
"""Keeps the InUse condition, which a login does not affect."""

_FOLLOWED = 5
"""Number of dependent resources to watch, and name in the status, while deletion is blocked."""


class ProviderConfigs:
    """Reconciles ProviderConfigs."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._in_use = InUse(services.kube, services.manager, services.namespace)
        self._faults: dict[Key, str | None] = {}

    async def __call__(self, key: Key, _not_before: float) -> Result:
        """Reconcile one ProviderConfig. `_not_before` is ignored, because no shared observations are used.

        Raises:
            RetryableError: A retry may succeed. The failure is already reported in the status.
            ApiError: A request to the API server failed.
        """
        services = self._services
        services.following.forget(key)
        try:
            found = await services.kube.get(PROVIDER_CONFIG.path, key.name, key.namespace)
        except NotFound:
            self._faults.pop(key, None)
            return Forget()
        self._tell_fault(found)
        if found.deleting:
            return await self._let_go(found)
        # The finalizer blocks deletion while other resources use the ProviderConfig.
        if not services.read_only:
            found = await finalizer.add(services.kube, PROVIDER_CONFIG.path, found, services.manager)
        return await self._verify(found)

    def _tell_fault(self, found: Object) -> None:
        """Record one Event for an invalid confirmation annotation. The webhook skips annotation-only changes."""
        fault = confirmation.fault(found.annotations)
        if fault and fault != self._faults.get(found.key):
            self._services.tell(found, Reason.VALIDATION_FAILED, fault, type_="Warning")
        self._faults[found.key] = fault

    async def _verify(self, found: Object) -> Done | Hold:
        services, before, beside = self._services, status_of(found), _UNTOLD
        version = before.secret_resource_version
        try:
            secret, settings = await services.providers.settings(found.key, found)
            # Protect the Secret before the first login. Objects created with it need it again to be dropped.
            found, secret, beside = await self._hold(found, secret)
            before, version = status_of(found), secret.version
            facts = await services.snowflake.verify(replace(settings, revision=revision(found, secret)))
        except CircuitOpen as error:
            # No login was attempted, so keep the existing conditions.
            await self._write(found, {READY: None, SYNCED: None, STALLED: None, **beside}, before)
            return Hold(timedelta(seconds=error.retry_in))
        except (ConfigurationError, SnowflakeError) as error:
            return await self._tell_failure(found, before, error, version, beside)
        verdict = Verdict(
            "True",
            Reason.AVAILABLE,
            f"connection verified: user {facts.user} in role {facts.role} of account {facts.name}",
        )
        await self._write(found, {READY: verdict, SYNCED: verdict, **beside}, _verified(before, facts, version))
        return Done()

    async def _hold(self, found: Object, secret: Secret) -> tuple[Object, Secret, Verdicts]:
        if self._services.read_only:
            return found, secret, _UNTOLD
        if not self._services.protect_secrets:
            try:
                return await self._in_use.unhold(found), secret, _UNTOLD
            except NotHeld as error:
                return found, secret, {**_UNTOLD, CREDENTIALS_HELD: Verdict("True", Reason.IN_USE, str(error))}
        try:
            return *(await self._in_use.hold(found, secret)), _UNTOLD
        except NotHeld as error:
            message = (
                f"{error}, so that the Secret may go before what needs it, as when the namespace is deleted: resources "
                f"would be stuck then. Make a RoleBinding {BINDING} in namespace {found.namespace} that binds the "
                "ClusterRole of this name, of the present chart, to the controllers"
            )
            # Read the resource again, because its status may have been written before the failure.
            live = await self._services.kube.get(PROVIDER_CONFIG.path, found.name, found.namespace)
            return live, secret, {**_UNTOLD, CREDENTIALS_HELD: Verdict("False", Reason.NOT_HELD, message)}

    async def _tell_failure(
        self,
        found: Object,
        before: ProviderConfigStatus,
        error: ConfigurationError | SnowflakeError,
        version: str | None,
        beside: Verdicts,
    ) -> Done:
        reason = Reason(error.reason) if isinstance(error, ConfigurationError | LoginFailed) else Reason.PING_FAILED
        trace = error.trace if isinstance(error, SnowflakeError) else ""
        _log.debug("%s: %s %s", found.key, error, trace)
        stop, verdict = stop_for(error, found.name), Verdict("False", reason, str(error))
        verdicts = {READY: verdict, SYNCED: verdict, **beside}
        if version == before.secret_resource_version and stays_ready(stop, found):
            # A transient service or network failure does not invalidate the earlier verification.
            verdicts[READY] = None
        new = before.model_copy(update={"secret_resource_version": version})
        # Grants in Snowflake cannot be watched, so retry if the role is not granted.
        if reason in PASSING or isinstance(error, RoleNotGranted):
            await self._write(found, verdicts, new, trace)
            raise Unfinished(str(error), slowly=stop.slowly)
        await self._write(found, {**verdicts, STALLED: replace(verdict, status="True")}, new, trace)
        return Done(resync=SLOW)

    async def _write(self, found: Object, verdicts: Verdicts, new: ProviderConfigStatus, trace: str = "") -> None:
        services, told = self._services, {each.message for each in conditions_of(found)}
        if cause := services.snowflake.breakers.cause(f"{found.namespace}/{found.name}"):
            verdicts = {**verdicts, CIRCUIT_OPEN: Verdict("True", Reason.CIRCUIT_OPEN, cause)}
        for verdict in filter(None, verdicts.values()):
            # Conditions can share a message. Record it once.
            if verdict.message not in told:
                told.add(verdict.message)
                note = f"{verdict.message} ({trace})" if trace else verdict.message
                services.tell(found, verdict.reason, note, type_="Normal" if verdict.status == "True" else "Warning")
        conditions = status.conditions(found, verdicts, services.now)
        new = new.model_copy(update={"observed_generation": found.generation, "conditions": conditions})
        await status.write(services.kube, PROVIDER_CONFIG.path, found, new, services.manager)

    async def _let_go(self, found: Object) -> Done | Hold:
        """Remove the finalizer once the ProviderConfig is unused. Until then, keep verifying changed credentials."""
        services = self._services
        users = sorted([each async for each in self._users(found)])
        if not users:
            return await self._go(found)
        for user in users[:_FOLLOWED]:
            services.following.follow(found.key, user)
        named = ", ".join(map(str, users[:_FOLLOWED]))
        found = await self._tell_use(found, f"{len(users)} resources still use it, and go first: {named}")
        try:
            await services.providers.settings(found.key, found)
        except ConfigurationError:
            # The Secret may already be gone, as in a namespace deletion. Cached logins keep working.
            return Done(resync=SLOW)
        return await self._verify(found)

    async def _go(self, found: Object) -> Done:
        if self._services.read_only:
            await self._tell_use(found, withheld_release().message)
            return Done(resync=SLOW)
        try:
            await self._in_use.let_go(found)
        except NotHeld as error:
            await self._tell_use(found, str(error))
            raise Unfinished(str(error)) from error
        return Done()

    async def _tell_use(self, found: Object, message: str) -> Object:
        verdict = Verdict("True", Reason.IN_USE, message)
        verdicts = {READY: None, SYNCED: None, IN_USE: verdict, CREDENTIALS_HELD: None, CIRCUIT_OPEN: None}
        conditions = status.conditions(found, verdicts, self._services.now)
        new = status_of(found).model_copy(update={"conditions": conditions})
        return await status.write(self._services.kube, PROVIDER_CONFIG.path, found, new, self._services.manager)

    async def _users(self, found: Object) -> AsyncIterator[Key]:
        for name in (*KINDS, *(each.name for each in UTILITIES.values() if each.uses_provider)):
            for each in await self._resources(name):
                if provider_of(each) == (found.namespace, found.name):
                    yield each.key

    async def _resources(self, kind: str) -> Iterable[Object]:
        """Return all resources of a kind.

        For a disabled kind, return only those with finalizers. They need the ProviderConfig once the kind is enabled
        again.
        """
        if kind in self._services.disabled:
            with suppress(NotServed):
                listed = await self._services.kube.list_all(DECLARED[kind].resource.path)
                return [each for each in listed if each.finalizers]
            return ()
        reflector = self._services.reflectors[kind]
        if not reflector.complete:
            raise Unfinished(f"it isn't known yet which {reflector.path.plural} use it")
        return reflector.store.values()


def _verified(before: ProviderConfigStatus, facts: AccountFacts, version: str | None) -> ProviderConfigStatus:
    account = VerifiedAccount(key=facts.key, name=facts.name, region=facts.region, locator=facts.locator)
    update = {
        # Set only once, because claims depend on the account key. A login to another account fails earlier.
        "account": before.account or account,
        "user": facts.user,
        "role": facts.role,
        "version": facts.version,
        "secret_resource_version": version,
    }
    return before.model_copy(update=update)
