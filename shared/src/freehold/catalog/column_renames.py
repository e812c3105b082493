"""Read-only checks for a policy or tag on a column that is renamed or dropped.

Snowflake keeps both on a renamed column, but does not report the rename. The evidence is `previousName` in the resource
that owns the table, and that the table has the new column instead of the old one.
"""

from __future__ import annotations

from dataclasses import replace

from freehold.base.identity import Identity, Name
from freehold.claims.model import Holder
from freehold.claims.store import ClaimStore
from freehold.kube.getter import get_if_served
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.sql import bindings


def column_name(identity: Identity) -> str | None:
    """Return the name of the column that a binding is set on, or None for any other identity."""
    target = bindings.parse_column(identity.name)
    return target.column if target else None


def with_column(identity: Identity, name: str) -> Identity:
    """Return the same binding on another column."""
    if isinstance(identity.name, Name):
        raise TypeError(f"{identity.fqn} is not a binding")
    return replace(identity, name=replace(identity.name, elements=(*identity.name.elements[:-1], Name((name,)))))


def differs_in_column(owned: Identity, current: Identity) -> bool:
    """Return True if two bindings differ only in their column."""
    old, new = column_name(owned), column_name(current)
    return old is not None and new not in (None, old) and with_column(current, old).hash == owned.hash


async def table_holder(store: ClaimStore, identity: Identity) -> Holder | None:
    """Return the resource that owns the table or view of a binding on a column, or None."""
    target = bindings.parse_column(identity.name)
    claim = await store.read(Identity(identity.account, "TABLE", target.name).hash) if target and target.name else None
    return claim.spec.holder if claim and claim.spec.proof and claim.spec.held else None


async def declared_rename(store: ClaimStore, identity: Identity) -> str | None:
    """Return the new name that the table's resource gives to the column of a binding, or None."""
    holder = await table_holder(store, identity)
    if holder is None or holder.kind not in KINDS:
        return None
    table = await get_if_served(store.get, KINDS[holder.kind].resource.path, holder.namespace, holder.name)
    columns = table.spec.get("columns") or () if table else ()
    return next((each["name"] for each in columns if each.get("previousName") == column_name(identity)), None)
