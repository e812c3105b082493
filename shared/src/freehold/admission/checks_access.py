"""The permissions of a RoleAccess beyond the names in its spec: the matches of its patterns, and `undeclared`."""

from __future__ import annotations

from collections.abc import AsyncIterator, Collection, Iterator

from freehold.admission.owners import OwnerLookup
from freehold.admission.result import Finding, error, missing_dependency
from freehold.admission.subject import SnowflakeSubject
from freehold.api.access import WILDCARD
from freehold.api.reasons import Reason
from freehold.base.identifiers import qualified
from freehold.base.identity import Identity, Name, namespace_class_of
from freehold.catalog.resolve import Resolved
from freehold.claims.model import CLAIM, ClaimSpec
from freehold.snowflake.kinds.grants.access_entries import Entry, Inventory, Parts, is_pattern, parse_entry
from freehold.snowflake.kinds.grants.access_grants import role_part
from freehold.snowflake.model.touched import TouchedObject
from freehold.snowflake.planner.role_access import AccessState
from freehold.snowflake.registry.protection import reached_part
from freehold.snowflake.tenancy.consent import Consent


async def role_owned(subject: SnowflakeSubject) -> AsyncIterator[Finding]:
    """Allow `undeclared: Revoke` only for a role that the namespace owns, and that Freehold does not act as."""
    resolved = await subject.resolve()
    if getattr(subject.spec, "undeclared", None) != "Revoke" or not isinstance(resolved, Resolved):
        return
    provider, entry = resolved.provider, parse_entry(resolved.names[0])
    if provider.account is None or entry is None:
        return
    role = Identity(provider.account.key, str(role_part(entry.role)[0]), Name(entry.role))
    problem = f"spec.undeclared: Revoke is not allowed for {role.namespace_class.lower()} {qualified(entry.role)}"
    if entry.role in ((provider.role,), (subject.spec.use_role,)):
        yield error(Reason.ROLE_NOT_ALLOWED, f"{problem}, because the resource acts as that role. Use Report.")
        return
    stored = await subject.get(CLAIM.path, "", role.hash)
    claim = ClaimSpec.model_validate(stored.spec) if stored else None
    if claim and claim.is_verified and claim.holder.namespace != subject.namespace:
        yield error(Reason.NOT_ALLOWED_BY_OWNER, f"{problem}, because another namespace owns it. Use Report.")
    elif not (claim and claim.is_verified and claim.held):
        kind = "a DatabaseRole" if entry.role[1:] else "an AccountRole"
        yield missing_dependency(f"{problem} until {kind} in namespace {subject.namespace} owns it")


async def refused_matches(
    subject: SnowflakeSubject, account: str, entries: Collection[Entry], state: AccessState
) -> dict[Entry, list[Parts]]:
    """Return the objects that the pattern of each entry matches, and that the resource may not grant on.

    The allow-lists need no second check. They allow a pattern only if they allow every name that it can match.
    """
    owners, refused = OwnerLookup(subject.get, account, subject.namespace), dict[Entry, list[Parts]]()
    registries = [each.spec for each in subject.policy.registries() if each.account == account]
    for entry in entries:
        only_usage = entry.type != "DATABASE" or entry.selectors[0].privileges == ("USAGE",)
        for touched in dict.fromkeys(_matches(entry, state.inventory)):
            is_reserved = any(reached_part(each, touched, grants_only_usage=only_usage) for each in registries)
            if is_reserved or (await owners.ask(touched)).consent is Consent.REFUSED:
                refused.setdefault(entry, []).append(touched.name)
    return refused


def _matches(entry: Entry, inventory: Inventory) -> Iterator[TouchedObject]:
    """Yield the objects whose owners decide. As for a grant on all objects, the contents of a schema are not asked."""
    for selector in entry.selectors[:2]:
        whole_schemas = selector.parts[2:] == (WILDCARD,)
        object_type, parts = ("SCHEMA", selector.parts[:2]) if whole_schemas else (selector.type, selector.parts)
        for name in inventory.find(object_type, parts) if selector.is_pattern and is_pattern(parts) else ():
            if not selector.leaves_out(name.parts):
                yield TouchedObject(namespace_class_of(object_type), name.parts, "grantOn", "", None, name.arguments)
        if selector.parts[1:] and 1 in selector.future_depths:
            # A future grant is made on the database itself.
            yield from (TouchedObject("DATABASE", each, "grantOn", "") for each in inventory.containers(parts[:1]))
