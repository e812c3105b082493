from __future__ import annotations

from dataclasses import replace

from freehold.kinds.references import secrets_of, with_secrets
from freehold.kinds.secret_inputs import SecretInput, SecretKeyReference, secret_input
from freehold.snowflake.errors import ConfigurationError
from freehold.snowflake.secret_values import SecretValues
from freehold_controllers.reconciler.managed import Managed
from freehold_controllers.reconciler.references import unresolved
from freehold_controllers.reconciler.secret import Secrets


async def resolved(managed: Managed, secrets: Secrets) -> Managed:
    """Return the resource with its Secret references replaced by values. It is enqueued when a Secret changes.

    Raises:
        ReconcileError: A Secret or key is missing or unusable. Values applied earlier stay in effect.
        ApiError: The API server did not respond.
    """
    values = {each: await _value(managed, secrets, each) for each in secrets_of(managed.spec)}
    if not values:
        return managed
    try:
        return replace(managed, spec=with_secrets(managed.spec, values))
    except ValueError as error:
        raise unresolved(str(error)) from None


async def _value(managed: Managed, secrets: Secrets, reference: SecretKeyReference) -> SecretInput:
    namespace = managed.object.namespace
    try:
        found = await secrets.read(managed.key, namespace, reference.name)
        text = SecretValues(namespace, found.data).text(reference)
    except ConfigurationError as error:
        raise unresolved(str(error)) from None
    return secret_input(reference, text, found.head.uid if found.head else "")
