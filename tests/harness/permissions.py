"""Settings that remove the limits between namespaces, for tests that are about something else."""

from __future__ import annotations

from typing import Any, get_args

from freehold.api.access import Operation
from freehold.api.text import Verb
from freehold.snowflake.tenancy.allowlists import OBJECT_LISTS

ALLOW_EVERYTHING: dict[str, Any] = {
    **{each: ["*"] for each in ("allowedNamespaces", "allowedRefNamespaces", *OBJECT_LISTS)},
    "allowedOperations": [each.value for each in Operation],
}
"""Fields of a ProviderConfig that give every namespace all permissions."""

ACCESS_FOR_ALL: list[dict[str, Any]] = [{"namespaces": ["*"], "verbs": list(get_args(Verb))}]
"""The `spec.access` of an object that every namespace may touch."""
