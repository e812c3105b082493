"""Preparation of a reconcile: resolve names, references and Secrets, and check the ProviderConfig's allowlists."""

from __future__ import annotations

from dataclasses import replace

from freehold import permissions
from freehold.identifiers import InvalidName
from freehold.identity import Identity
from freehold.kinds.common import SnowflakeSpec
from freehold.kube.objects import NAMESPACES, Key
from freehold.lifecycle.decision import Stop
from freehold.lifecycle.reasons import Reason
from freehold.resolve import Provider, Resolved, Unresolved, provider_of_spec, resolve
from freehold_controllers.reconciler import references
from freehold_controllers.reconciler.managed import Managed
from freehold_controllers.reconciler.outcome import Stopped
from freehold_controllers.reconciler.provider import Login
from freehold_controllers.reconciler.services import Services


async def resolved(services: Services, managed: Managed) -> Resolved:
    """Resolve the names of the resource's objects and check that its ProviderConfig allows them.

    Raises:
        ReconcileError: A name is invalid, a dependency is missing, or the ProviderConfig denies the request.
    """
    get = services.get_for(managed.key)
    try:
        outcome = await resolve(managed.kind, managed.object.namespace, managed.spec, get)
    except InvalidName as error:
        raise Stopped(Stop(Reason.VALIDATION_FAILED, str(error))) from error
    # Check permissions first, so that errors do not reveal whether a forbidden reference exists.
    if outcome.provider is not None:
        names = outcome.names if isinstance(outcome, Resolved) else ()
        usage = permissions.Usage.of(managed.kind, managed.object.namespace, {}, managed.spec, names)
        await _require_of(outcome.provider, services, managed.key, usage)
    if isinstance(outcome, Unresolved):
        raise references.unresolved(str(outcome))
    return outcome


async def require_permission(services: Services, asker: Key, spec: SnowflakeSpec, usage: permissions.Usage) -> None:
    """Repeat the webhook's allowlist check. The webhook may be disabled, or the ProviderConfig may have changed.

    Args:
        dependent: The resource. It is enqueued when the result may change.
        usage: The requested access. Namespace labels are filled in here if the ProviderConfig selects on them.

    Raises:
        ReconcileError: The request is denied, or the ProviderConfig does not exist.
    """
    provider = await provider_of_spec(asker.namespace, spec, services.get_for(asker))
    if isinstance(provider, Unresolved):
        raise Stopped(Stop(Reason.DEPENDENCY_NOT_READY, str(provider), passing=True))
    await _require_of(provider, services, asker, usage)


async def _require_of(provider: Provider, services: Services, asker: Key, usage: permissions.Usage) -> None:
    selects = provider.spec.allowed_namespace_selector is not None
    if selects and (found := await services.get_for(asker)(NAMESPACES, "", asker.namespace)):
        usage = replace(usage, labels=found.labels)
    place, allowed = (provider.namespace, provider.name), services.allowed_privileged_roles
    if denied := permissions.check(provider.spec, place, usage, allowed_privileged_roles=allowed):
        raise Stopped(Stop(Reason(denied.reason), denied.message))


def identities(found: Resolved, login: Login) -> tuple[Identity, ...]:
    """Return the resolved identities after checking that they belong to the login's account.

    Raises:
        ReconcileError: The ProviderConfig has changed since the login.
    """
    provider = f"ProviderConfig {found.provider.namespace}/{found.provider.name}"
    if not found.identities:
        message = f"{provider} has no proven account any more"
        raise Stopped(Stop(Reason.DEPENDENCY_NOT_READY, message, passing=True))
    (account,) = {each.account for each in found.identities}
    if account != login.account.key:
        message = f"{provider} leads to {account} now, the log-in to {login.account.key}"
        raise Stopped(Stop(Reason.ACCOUNT_CHANGED, message, soon=True))
    return found.identities
