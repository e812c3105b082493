"""The admission check that protects the registry of an account."""

from __future__ import annotations

from collections.abc import AsyncIterator
from typing import Any

from freehold.admission.permissions import denied
from freehold.admission.result import Finding
from freehold.admission.subject import Subject
from freehold.api.reasons import Reason
from freehold.catalog.resolve import Unresolved
from freehold.snowflake.registry.protection import find_violation


async def registry_untouched(subject: Subject[Any, Any]) -> AsyncIterator[Finding]:
    """Deny a resource that touches the schema or the role of a registry, whichever ProviderConfig it uses."""
    if not (registries := list(subject.policy.registries())):
        return
    provider = await subject.provider()
    if isinstance(provider, Unresolved) or provider.account is None:
        return
    request, _ = await subject.request()
    for each in registries:
        if each.account == provider.account.key and (message := find_violation(each.spec, request, provider.role)):
            yield await denied(subject, Reason.REGISTRY_NOT_ALLOWED, message)
            return
