"""The objects that already have an owner: those with a claim in the cluster, or a marker in the account's registry."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from freehold.base.identity import HASH_LENGTH, Identity
from freehold.claims.model import Claim
from freehold.importing.inventory import Inventory, ListedType
from freehold.importing.reader import AccountReader, Progress
from freehold.snowflake.client.errors import RoleNotGranted
from freehold.snowflake.model.references import Scope
from freehold.snowflake.provider.config import RegistrySpec
from freehold.snowflake.registry.markers import marker_name

_VIEWS = ListedType("VIEWS", Scope.SCHEMA, paginated=True)


@dataclass(frozen=True, slots=True)
class Claimed:
    """The claims and markers of one account.

    Attributes:
        hashes: The identity hashes of the claims.
        markers: The identity hashes of the markers.
        registry_schemas: The schemas that hold markers.
        registry_roles: The roles that own markers.
        not_visible: Describes a registry that could not be read.
    """

    claims: Sequence[Claim] = ()
    hashes: frozenset[str] = frozenset()
    markers: frozenset[str] = frozenset()
    registry_schemas: frozenset[tuple[str, ...]] = frozenset()
    registry_roles: frozenset[str] = frozenset()
    not_visible: tuple[str, ...] = ()

    def reason(self, identity: Identity) -> str:
        """Return the reason that an object or binding must not be imported, or an empty string."""
        if identity.hash in self.hashes:
            return "already claimed"
        if identity.hash in self.markers:
            return "already claimed, according to the registry"
        parts = identity.parts
        is_database = identity.namespace_class == "DATABASE" and any(
            each[:1] == parts for each in self.registry_schemas
        )
        is_role = identity.namespace_class == "ROLE" and parts[0] in self.registry_roles
        return "part of the registry" if is_database or is_role or parts[:2] in self.registry_schemas else ""


async def read_claimed(
    reader: AccountReader, inventory: Inventory, claims: Sequence[Claim], registry: RegistrySpec | None
) -> Claimed:
    """Read the markers of an account. Without a declared `registry`, they are found among the views by their names."""
    views, not_visible = None, tuple[str, ...]()
    if registry:
        as_registry = Inventory(replace(reader, settings=reader.settings.with_role(registry.role)), Progress())
        try:
            views = await as_registry.objects(_VIEWS, registry.parts)
        except RoleNotGranted:
            not_visible = (f"the registry, which needs role {registry.role}; objects of other clusters may be written",)
    listed = await inventory.objects(_VIEWS) if views is None else views
    markers = [each for each in listed if _is_marker(each.parts[-1])]
    return Claimed(
        claims,
        frozenset(each.name for each in claims),
        frozenset(each.parts[-1][:HASH_LENGTH] for each in markers),
        frozenset({each.parts[:2] for each in markers} | ({registry.parts} if registry else set())),
        frozenset({each.owner for each in markers if each.owner} | ({registry.role} if registry else set())),
        not_visible,
    )


def _is_marker(name: str) -> bool:
    return len(name) > HASH_LENGTH and name == marker_name(name[:HASH_LENGTH])
