from __future__ import annotations

from dataclasses import replace

from freehold.kinds.references import find_secret_references, with_secret_values
from freehold.kinds.secret_inputs import SecretInput, SecretKeyReference, build_secret_input
from freehold.snowflake.errors import ConfigurationError
from freehold.snowflake.secret_values import SecretValues
from freehold_controllers.reconciler.managed import ManagedResource
from freehold_controllers.reconciler.references import unresolved_error
from freehold_controllers.reconciler.secret import SecretCache


async def resolve_secrets(managed: ManagedResource, secrets: SecretCache) -> ManagedResource:
    """Return the resource with its Secret references replaced by values. It is enqueued when a Secret changes.

    Raises:
        ReconcileError: A Secret or key is missing or unusable. Values applied earlier stay in effect.
        ApiError: The API server did not respond.
    """
    values = {each: await _read_secret_input(managed, secrets, each) for each in find_secret_references(managed.spec)}
    if not values:
        return managed
    try:
        return replace(managed, spec=with_secret_values(managed.spec, values))
    except ValueError as error:
        raise unresolved_error(str(error)) from None


async def _read_secret_input(
    managed: ManagedResource, secrets: SecretCache, reference: SecretKeyReference
) -> SecretInput:
    namespace = managed.object.namespace
    try:
        secret = await secrets.read(managed.key, namespace, reference.name)
        text = SecretValues(namespace, secret.data).text(reference)
    except ConfigurationError as error:
        raise unresolved_error(str(error)) from None
    return build_secret_input(reference, text, secret.partial.uid if secret.partial else "")
