"""The permissions of a RoleAccess beyond the names in its spec: the matches of its patterns, and `undeclared`."""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Iterator
from dataclasses import dataclass, replace

from freehold.admission.owners import OwnerLookup
from freehold.admission.result import Finding, error, missing_dependency
from freehold.admission.subject import SnowflakeSubject
from freehold.api.access import WILDCARD
from freehold.api.reasons import Reason
from freehold.api.text import Verb
from freehold.base.identifiers import qualified
from freehold.base.identity import Identity, Name, namespace_class_of
from freehold.catalog.resolve import Provider, Resolved
from freehold.claims.model import CLAIM, ClaimSpec
from freehold.snowflake.kinds.grants.access_entries import Entry, Inventory, Parts, Selector, is_pattern, parse_entry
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
    role_type = str(role_part(entry.role)[0]).lower()
    problem = f"spec.undeclared: Revoke is not allowed for {role_type} {qualified(entry.role)}"
    if entry.role in ((provider.role,), (subject.spec.use_role,)):
        yield error(Reason.ROLE_NOT_ALLOWED, f"{problem}, because the resource acts as that role. Use Report.")
        return
    claim = await _role_claim(subject, provider.account.key, entry.role)
    if claim and claim.holder.namespace != subject.namespace:
        yield error(Reason.NOT_ALLOWED_BY_OWNER, f"{problem}, because another namespace owns it. Use Report.")
    elif not (claim and claim.held):
        kind = "a DatabaseRole" if entry.role[1:] else "an AccountRole"
        yield missing_dependency(f"{problem} until {kind} in namespace {subject.namespace} owns it")


async def _role_claim(subject: SnowflakeSubject, account: str, role: Parts) -> ClaimSpec | None:
    """Return the claim on a role, or None unless it has a verified proof of ownership."""
    stored = await subject.get(CLAIM.path, "", Identity(account, str(role_part(role)[0]), Name(role)).hash)
    claim = ClaimSpec.model_validate(stored.spec) if stored else None
    return claim if claim and claim.is_verified else None


@dataclass(frozen=True)
class AccessPermissions:
    """The `TenantRules` for one resource. `account` is the key of the account."""

    subject: SnowflakeSubject
    account: str

    async def refused_matches(self, entries: Collection[Entry], state: AccessState) -> dict[Entry, list[Parts]]:
        """Return the objects that the pattern of each entry matches, and that the resource may not grant on.

        The allow-lists need no second check. They allow a pattern only if they allow every name that it can match.
        """
        subject, refused = self.subject, dict[Entry, list[Parts]]()
        owners = OwnerLookup(subject.get, self.account, subject.namespace)
        registries = [each.spec for each in subject.policy.registries() if each.account == self.account]
        verb: Verb = "observe" if subject.spec.management_policies.observe_only else "grantOn"

        async def is_current(claim: ClaimSpec) -> bool:
            identity, proof = claim.identity.identity, claim.ownership
            key = identity.parts, identity.name.arguments if isinstance(identity.name, Name) else None
            listed = {
                each.created[key]
                for (object_type, _), each in state.listings.items()
                if namespace_class_of(object_type) == identity.namespace_class and key in each.created
            }
            return not listed or (proof is not None and proof.created_on in listed)

        async def is_refused(touched: TouchedObject) -> bool:
            answer = await owners.ask(touched)
            return answer.consent is Consent.REFUSED or await owners.find_outdated(touched, is_current) is not None

        for entry in entries:
            only_usage = entry.type != "DATABASE" or entry.selectors[0].privileges == ("USAGE",)
            for touched in dict.fromkeys(_matches(entry, state.inventory)):
                is_reserved = any(reached_part(each, touched, grants_only_usage=only_usage) for each in registries)
                if is_reserved or await is_refused(replace(touched, verb=verb)):
                    refused.setdefault(entry, []).append(touched.name)
        return refused

    async def role_claim(self, role: Parts) -> ClaimSpec | None:
        """Return the claim on a role, or None unless it has a verified proof of ownership."""
        return await _role_claim(self.subject, self.account, role)

    async def may_see_grants(self, role: Parts, is_current: Callable[[ClaimSpec], Awaitable[bool]]) -> bool:
        """Return True if the namespace owns the ProviderConfig or the role."""
        namespace = self.subject.namespace
        if (self.subject.spec.provider_ref.namespace or namespace) == namespace:
            return True
        claim = await self.role_claim(role)
        return bool(claim and claim.held and claim.holder.namespace == namespace and await is_current(claim))

    async def provider_role(self) -> str | None:
        """Return the role of the ProviderConfig, or None if it is not known."""
        provider = await self.subject.provider()
        return provider.role if isinstance(provider, Provider) else None


def _matches(entry: Entry, inventory: Inventory) -> Iterator[TouchedObject]:
    """Yield the objects whose owners decide. As for a grant on all objects, the contents of a schema are not asked."""
    for selector in (each for each in entry.selectors[:2] if each.is_pattern):
        if selector.parts[2:] == (WILDCARD,):
            # An exception for some objects leaves the others of their schema selected.
            whole = tuple(each[:2] for each in selector.excluded if each[2:] == (WILDCARD,))
            schemas = Selector(selector.privileges, "SCHEMA", selector.parts[:2], whole)
            names = (each for each in inventory.containers(schemas.parts) if not schemas.leaves_out(each))
            yield from (TouchedObject("SCHEMA", each, "grantOn", "") for each in names)
        else:
            object_class = namespace_class_of(selector.type)
            for name in inventory.find(selector.type, selector.parts):
                if not selector.leaves_out(name.parts):
                    yield TouchedObject(object_class, name.parts, "grantOn", "", None, name.arguments)
        if selector.parts[1:] and 1 in selector.future_depths:
            # A future grant is made on the database itself.
            databases = inventory.containers(selector.parts[:1])
            yield from (TouchedObject("DATABASE", each, "grantOn", "") for each in databases)
    if is_pattern(entry.parts[:2]) and entry.parts[2:] in ((), (WILDCARD,)):
        # The listing of the contents may be newer than that of the schemas.
        reached = sorted({each.parts[:2] for each in entry.expand(inventory) if each.parts[2:]})
        yield from (TouchedObject("SCHEMA", each, "grantOn", "") for each in reached)
