"""Assignment of resources to shards. Resources covered by one SHOW share a shard, so one replica runs it.

The shard depends only on immutable fields as written. The namespace stands in for the account, because `providerRef` is
mutable, and references are not resolved. All replicas therefore agree regardless of their caches, and a resource never
moves. If manifests spell one scope in several ways, each spelling may cost its own SHOW.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache

from freehold import tenure
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.property import Change
from freehold.kinds.registry import KINDS
from freehold.kinds.spec_fields import properties
from freehold.kube.objects import Object
from freehold.placement import partition_of
from freehold_controllers.runtime.dispatch import by_key
from freehold_controllers.runtime.partitions import NotActive

_CONTAINER = "(database|schema)(Name|Ref)"
"""Pattern for the fields that name an object's database or schema."""

_SUBJECT = "on[A-Z].*|(object|table|view|target)(Name|Ref)|future|all"
"""Pattern for the fields that name a binding's target."""

_OTHERWISE: Mapping[str, str] = {
    "AccountRoleAssignment": "role(Name|Ref)",
    "DatabaseRoleAssignment": "databaseRole(Ref)?",
    "GrantPrivilegesToShare": "share(Ref)?",
}
"""Patterns for the kinds whose bindings are listed by role or grantee."""


def place(found: Object) -> int:
    """Return the shard of a resource in a Snowflake domain."""
    if found.kind == PROVIDER_CONFIG.kind:
        # The ProviderConfigs of a namespace share Secrets and a RoleBinding (see `CredentialProtector`).
        return partition_of(found.namespace)
    if found.kind not in KINDS:
        return by_key(found.key)
    if KINDS[found.kind].surroundings:
        # `graph_lock` is local to a process, so all tasks share one shard however they name their schema.
        return partition_of(found.kind)
    scope = {name: found.spec[name] for name in scope_fields(found.kind) if name in found.spec}
    return partition_of(found.namespace, scope or KINDS[found.kind].object_class)


@cache
def scope_fields(kind: str) -> tuple[str, ...]:
    """Return the spec fields that name a kind's scope. Account-level kinds have none."""
    pattern = _OTHERWISE.get(kind, _SUBJECT if KINDS[kind].slots else _CONTAINER)
    fixed = (each.name for each in properties(KINDS[kind].spec) if each.facts.change is Change.IDENTITY)
    return tuple(name for name in fixed if re.fullmatch(pattern, name))


def require_placed(found: Object) -> None:
    """Check that a freshly read resource belongs to the shard of the current reconcile.

    Raises:
        NotActive: The resource was recreated in another shard, and the cache does not show that yet.
    """
    held = tenure.present()
    if held is not None and place(found) != held.partition:
        raise NotActive(f"{found.key} was deleted and applied anew, and lies in another partition now")
