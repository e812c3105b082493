"""The request to confirm the objects that have taken known names, and the same check for a GrantOwnership.

`planner/grants/known_names.py` has the rule.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

from freehold.admission.grant_rules import ClusterRules
from freehold.api.blocked import Blocked
from freehold.base.clock import monotonic
from freehold.base.identity import Binding
from freehold.claims.confirmation import Token, Tokens
from freehold.claims.model import AttachmentRecord
from freehold.snowflake.grants.grant import OWNERSHIP, Grantee
from freehold.snowflake.observer.known_names import find_predecessor, find_unconfirmed
from freehold.snowflake.planner.grants.known_names import (
    KnownObjects,
    Replacement,
    ask_for_confirmation,
    covered_names,
    format_known,
    parse_known,
    update_known,
)
from freehold.snowflake.planner.grants.listings import Objects, TypedName
from freehold.snowflake.planner.grants.rule import selectors_on
from freehold.snowflake.sql import bindings
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import raise_if_blocked
from freehold_controllers.common.status import DRIFT_DETECTED
from freehold_controllers.snowflake.managed.base.prepare import PreparedResource
from freehold_controllers.snowflake.managed.grants.unowned_objects import watch_object


async def check_confirmed(
    prepared: PreparedResource, cluster: ClusterRules, replacements: Collection[Replacement]
) -> Blocked | None:
    """Return the request for a confirmation, or None without replacements. An adoption of one enqueues the resource."""
    if not replacements:
        return None
    for replacement in replacements:
        await watch_object(prepared, *replacement.typed_name)
    may_name = await cluster.name_filter()
    owners = {known.owner for replacement in replacements for known in (replacement.found, replacement.predecessor)}
    visible = {owner for owner in owners if may_name("ROLE", (owner,))}
    return ask_for_confirmation(replacements, Tokens.of(prepared.managed.resource, prepared.deps.now), visible)


@dataclass(frozen=True)
class OwnershipNames:
    """The names that a GrantOwnership trusts: the new owner, and the containers of the objects.

    If another team creates the dropped role STEWARD, that role must not get the future tables. An object that the
    resource names itself is left out, because `replacedPolicy` decides about it.

    Attributes:
        handle: The claim on the declared ownership, which records the names.
        started: The monotonic time after which the objects must be listed for a transfer.
    """

    prepared: PreparedResource
    handle: ClaimHandle
    owners: Sequence[Grantee]
    started: float = field(default_factory=monotonic)

    async def check(self) -> None:
        """Raise `ReconcileError` if a known name needs a confirmation. Call this before each transfer."""
        objects = await self._list(self.started)
        known = await self._find_known(objects)
        unconfirmed = await self._find_unconfirmed(known, objects)
        blocked = await check_confirmed(self.prepared, self._cluster, unconfirmed)
        is_edit = any(replacement.typed_name not in self._recorded for replacement in unconfirmed)
        raise_if_blocked(blocked if blocked is None or is_edit else replace(blocked, condition=DRIFT_DETECTED))

    async def record(self, not_before: float) -> None:
        """Record the objects that have the names, from listings that were read after the monotonic time."""
        objects = await self._list(not_before)
        known = await self._find_known(objects)
        updated = update_known(known, self._names, await self._find_unconfirmed(known, objects), objects)
        await self.handle.update_record(AttachmentRecord, owners=format_known(updated))

    @cached_property
    def _names(self) -> set[TypedName]:
        binding = self.handle.spec.identity.identity.name
        selectors = selectors_on(OWNERSHIP, bindings.parse_ownership(binding)) if isinstance(binding, Binding) else ()
        named_objects = {(selector.type, selector.parts) for selector in selectors if not selector.on_container}
        names = {name for owner in self.owners for name in covered_names(owner, selectors)}
        return {(object_type, name) for object_type, name in names if (object_type, name.parts) not in named_objects}

    @property
    def _recorded(self) -> KnownObjects:
        record = self.handle.spec.attachment
        recorded = parse_known(record.owners if record else None)
        return {name: known for name, known in recorded.items() if name in self._names}

    @cached_property
    def _cluster(self) -> ClusterRules:
        prepared = self.prepared
        deps = prepared.deps
        account = prepared.login.account.key
        owners = deps.current_claims.owners
        return ClusterRules(deps.store, prepared.get, deps.policy, account, prepared.managed.resource, owners=owners)

    async def _list(self, not_before: float) -> Objects:
        client = self.prepared.client_for(self.handle.spec.identity.identity.name)
        return await self.prepared.deps.listings.objects.read_named(client, self._names, not_before)

    async def _find_known(self, objects: Objects) -> KnownObjects:
        known = dict(self._recorded)
        for name in self._names - known.keys():
            if predecessor := await find_predecessor(name, objects, self._cluster):
                known[name] = predecessor
        return known

    async def _find_unconfirmed(self, known: KnownObjects, objects: Objects) -> tuple[Replacement, ...]:
        token = Token.of(self.prepared.managed.resource.annotations)
        return await find_unconfirmed(known, objects, token.hashes if token else (), self._cluster)
