"""Preparation of a reconcile: resolve names, references and Secrets, and check the ProviderConfig's allowlists."""

from __future__ import annotations

from dataclasses import replace

from freehold import permissions
from freehold.identifiers import InvalidName
from freehold.identity import Identity
from freehold.kinds.common import SnowflakeSpec
from freehold.kube.objects import NAMESPACES, Key
from freehold.lifecycle.decision import Blocked
from freehold.lifecycle.reasons import Reason
from freehold.resolve import Provider, Resolved, Unresolved, resolve, resolve_provider
from freehold_controllers.reconciler import references
from freehold_controllers.reconciler.managed import ManagedResource
from freehold_controllers.reconciler.outcome import ReconcileError
from freehold_controllers.reconciler.provider import VerifiedLogin
from freehold_controllers.reconciler.services import Dependencies


async def resolve_names(deps: Dependencies, managed: ManagedResource) -> Resolved:
    """Resolve the names of the resource's objects and check that its ProviderConfig allows them.

    Raises:
        ReconcileError: A name is invalid, a dependency is missing, or the ProviderConfig denies the request.
    """
    get = deps.getter_for(managed.key)
    try:
        outcome = await resolve(managed.kind, managed.object.namespace, managed.spec, get)
    except InvalidName as error:
        raise ReconcileError(Blocked(Reason.VALIDATION_FAILED, str(error))) from error
    # Check permissions first, so that errors do not reveal whether a forbidden reference exists.
    if outcome.provider is not None:
        names = outcome.names if isinstance(outcome, Resolved) else ()
        usage = permissions.AccessRequest.from_spec(managed.kind, managed.object.namespace, {}, managed.spec, names)
        await _check_allowlists(outcome.provider, deps, managed.key, usage)
    if isinstance(outcome, Unresolved):
        raise references.unresolved_error(str(outcome))
    return outcome


async def check_permission(
    deps: Dependencies, dependent: Key, spec: SnowflakeSpec, usage: permissions.AccessRequest
) -> None:
    """Repeat the webhook's allowlist check. The webhook may be disabled, or the ProviderConfig may have changed.

    Args:
        dependent: The resource. It is enqueued when the result may change.
        usage: The requested access. Namespace labels are filled in here if the ProviderConfig selects on them.

    Raises:
        ReconcileError: The request is denied, or the ProviderConfig does not exist.
    """
    provider = await resolve_provider(dependent.namespace, spec, deps.getter_for(dependent))
    if isinstance(provider, Unresolved):
        raise ReconcileError(Blocked(Reason.DEPENDENCY_NOT_READY, str(provider), keeps_ready=True))
    await _check_allowlists(provider, deps, dependent, usage)


async def _check_allowlists(
    provider: Provider, deps: Dependencies, dependent: Key, usage: permissions.AccessRequest
) -> None:
    has_selector = provider.spec.allowed_namespace_selector is not None
    if has_selector and (namespace := await deps.getter_for(dependent)(NAMESPACES, "", dependent.namespace)):
        usage = replace(usage, labels=namespace.labels)
    provider_key, allowed = (provider.namespace, provider.name), deps.allowed_privileged_roles
    if denied := permissions.check_access(provider.spec, provider_key, usage, allowed_privileged_roles=allowed):
        raise ReconcileError(Blocked(Reason(denied.reason), denied.message))


def verified_identities(resolved: Resolved, login: VerifiedLogin) -> tuple[Identity, ...]:
    """Return the resolved identities after checking that they belong to the login's account.

    Raises:
        ReconcileError: The ProviderConfig has changed since the login.
    """
    provider = f"ProviderConfig {resolved.provider.namespace}/{resolved.provider.name}"
    if not resolved.identities:
        message = f"{provider} has no proven account any more"
        raise ReconcileError(Blocked(Reason.DEPENDENCY_NOT_READY, message, keeps_ready=True))
    (account,) = {each.account for each in resolved.identities}
    if account != login.account.key:
        message = f"{provider} leads to {account} now, the log-in to {login.account.key}"
        raise ReconcileError(Blocked(Reason.ACCOUNT_CHANGED, message, retryable=True))
    return resolved.identities
