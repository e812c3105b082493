"""Denies the change of a RoleAccess that takes a role's access to objects that it owns.

A role that goes from Write to Read can still drop the tables that it has created. So can a role that had Write only
through another one. A *loss* is a privilege of a level that the owner has before the plan, and not after it.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, partial

from freehold.base.text import format_names
from freehold.claims.model import CLAIM, Claim
from freehold.claims.store import parse_claim
from freehold.kube.objects import Key
from freehold.snowflake.access.coverage import Coverage
from freehold.snowflake.access.graph import AccessGraph, Privilege, container_grant
from freehold.snowflake.access.listed_grant import PUBLIC, ListedGrant, Principal
from freehold.snowflake.client.effects import Effect, Revoked
from freehold.snowflake.grants.grant import CONTAINER_TYPES, OWNERSHIP, Grant, Grantee
from freehold.snowflake.grants.levels import LEVELS
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.sql.privileges import SYSTEM_ROLES
from freehold_cli.library.account.grant_listings import GrantReader
from freehold_cli.library.account.grants import STEP
from freehold_cli.library.account.hierarchy import walk
from freehold_cli.library.account.reader import Progress
from freehold_cli.library.dry_run.reconciler import DryRun
from freehold_cli.library.planner.access.section import TAG, group_by_account
from freehold_cli.library.planning.output import PlanEntry

_REMEDY = (
    "First drop the objects, or transfer them with GRANT OWNERSHIP. In a managed access schema, rebuild them with "
    "another role instead. If the role is to own them, declare that with a GrantOwnership"
)


async def find_owned_objects(
    run: DryRun, entries: Sequence[PlanEntry], progress: Progress
) -> Iterable[tuple[Key, str]]:
    """Return each denied resource with a reason for each role that keeps objects."""
    revoking = [entry for entry in entries if entry.resource.kind == "RoleAccess" and entry.edited]
    revoked_by = {listed: entry.resource for entry in revoking for listed in _revoked_from_roles(entry.effects)}
    if not revoked_by:
        return []
    # The deletion of a role has its own rules for the objects that it owns.
    deleted = {entry.object for entry in entries if entry.before and _deletes_role(entry)}
    denials: list[tuple[Key, str]] = []
    for account in await group_by_account(run, revoking, earlier=()):
        settings = next(iter(account.logins))
        listings = GrantReader(partial(run.snowflake.query, settings, tag=TAG), "of the plan")
        revoked = {listed: revoked_by[listed] for listed in _revoked_from_roles(account.effects)}
        owners = _Owners(listings, progress, revoked, _Declared(run, account.key))
        roles = [role for role in await owners.find_affected(account.roles) if str(Grantee(*role)) not in deleted]
        for found in await progress.map(STEP, owners.find_denials, roles):
            denials += found
    return denials


def _deletes_role(entry: PlanEntry) -> bool:
    return entry.after is None and entry.resource.kind in KINDS and KINDS[entry.resource.kind].is_role


def _revoked_from_roles(effects: Iterable[Effect]) -> Iterator[ListedGrant]:
    for effect in effects:
        if isinstance(effect, Revoked) and not effect.only_option and Principal(*effect.grantee).is_role:
            yield from (ListedGrant(Principal(*effect.grantee), grant) for grant in effect.grants)


@dataclass(frozen=True)
class _Declared:
    """The claims of an account after the dry run. They are parsed only if a role owns an object."""

    run: DryRun
    account: str

    @cached_property
    def _claims(self) -> list[Claim]:
        stored = map(parse_claim, self.run.deps.reflectors[CLAIM.kind].store.values())
        return [claim for claim in stored if claim.spec.identity.account.key == self.account]

    @cached_property
    def _coverage(self) -> Coverage:
        return Coverage(self._claims)

    @cached_property
    def _retained(self) -> set[tuple[str, ...]]:
        """The names of the databases, schemas and tables with Released claims."""
        released = (claim.spec.identity.identity for claim in self._claims if claim.spec.released)
        return {identity.parts for identity in released if identity.namespace_class in (*CONTAINER_TYPES, "TABLE")}

    def explains(self, ownership: ListedGrant) -> bool:
        """Return True if a manifest declares the owner, or the object has left Git with its database or schema."""
        parts = ownership.grant.parts
        is_retained = any(parts[:depth] in self._retained for depth in range(1, len(parts) + 1))
        return is_retained or bool(self._coverage.holders(ownership))


@dataclass(frozen=True)
class _Owners:
    """Reads the roles of one account as they are after the dry run. `revoked` has the resource of each REVOKE."""

    listings: GrantReader
    progress: Progress
    revoked: Mapping[ListedGrant, Key]
    declared: _Declared

    async def find_affected(self, own_roles: Collection[Principal]) -> list[Principal]:
        """Return the grantees of the REVOKEs and the roles above them, except those that administer the account."""

        def may_lose(role: Principal) -> bool:
            is_system_role = role.type == "ROLE" and role.parts[0] in SYSTEM_ROLES
            return role.is_role and not is_system_role and role not in own_roles

        def follow(membership: ListedGrant) -> Principal | None:
            return membership.grantee if may_lose(membership.grantee) else None

        grantees = set(filter(may_lose, {listed.grantee for listed in self.revoked}))
        memberships = await walk(self.progress, grantees, self.listings.members_of, follow)
        return sorted(grantees.union(filter(None, map(follow, memberships))))

    async def find_denials(self, role: Principal) -> list[tuple[Key, str]]:
        """Return each resource that causes a loss of a role, with the reason."""
        rows = await self.listings.grants_to(role, futures=False, wanted=lambda row: row.get("privilege") == OWNERSHIP)
        owned = [listed.grant for listed in rows if listed.recognized and not self.declared.explains(listed)]
        if not owned:
            return []
        before, after = await self._read_graphs(role)
        roles_before = before.inherited([role, PUBLIC])
        roles_after = after.inherited([role, PUBLIC])
        if not roles_after.isdisjoint(self.listings.incomplete):
            # The role may keep the privileges. The access section reports the listing.
            return []
        own_schemas = {listed.grant.parts for listed in rows if listed.grant.type == "SCHEMA"}
        names_by_loss = defaultdict[ListedGrant, set[str]](set)
        for ownership in owned:
            create_schema = container_grant(ownership.parts[:1], "CREATE SCHEMA")
            if ownership.parts[:2] in own_schemas and _find_sources(after, role, roles_after, create_schema):
                # A developer's own schema goes with the level on the database.
                continue
            for privilege in _level_privileges(ownership):
                if _find_sources(after, role, roles_after, privilege):
                    continue
                for source in _find_sources(before, role, roles_before, privilege):
                    names_by_loss[source].add(ListedGrant(role, ownership).securable)
        return self._blame(role, before, names_by_loss)

    async def _read_graphs(self, role: Principal) -> tuple[AccessGraph, AccessGraph]:
        """Return the grants of a role, and of all that it inherits in either state, before and after the REVOKEs."""
        left = (listed.granted_role for listed in self.revoked)
        start = {role, PUBLIC, *filter(None, left)}
        read = partial(self.listings.grants_to, futures=False)
        listed = await walk(self.progress, start, read, lambda granted: granted.granted_role)
        return AccessGraph([*listed, *self.revoked]), AccessGraph(listed)

    def _blame(
        self, role: Principal, before: AccessGraph, names_by_loss: Mapping[ListedGrant, set[str]]
    ) -> list[tuple[Key, str]]:
        """Return the resources that revoke the lost grants, or a role through which the owner had them."""
        names_by_resource = defaultdict[Key, set[str]](set)
        roles_before = before.inherited([role])
        memberships = [listed for listed in self.revoked if listed.granted_role and listed.grantee in roles_before]
        for source, names in names_by_loss.items():
            above = before.heirs([source.grantee])
            causes = [listed for listed in memberships if listed.granted_role in above]
            for cause in (ListedGrant(source.grantee, source.grant), *causes):
                if cause in self.revoked:
                    names_by_resource[self.revoked[cause]] |= names
        problem = f"this lowers the access of {role.type.lower()} {role.name}, but it can still drop what it owns"
        return [
            (key, f"{problem}: {format_names(sorted(names))}. {_REMEDY}") for key, names in names_by_resource.items()
        ]


def _level_privileges(ownership: Grant) -> Iterator[Grant]:
    """Yield the privileges that a level can give on an object, and the one with which it creates such an object."""
    on_object = {name for names in LEVELS.get(ownership.type, {}).values() for name in names}
    yield from (ownership._replace(privilege=name) for name in sorted(on_object))
    if container := ownership.parts[:-1]:
        yield container_grant(container, f"CREATE {ownership.type}")


def _find_sources(graph: AccessGraph, role: Principal, roles: Collection[Principal], grant: Grant) -> set[ListedGrant]:
    """Return the grants to `roles` that give a privilege, apart from the ownership of `role` itself."""
    held = (listed for listed in graph.grants_of(Privilege(grant)) if listed.grantee in roles)
    return {listed for listed in held if (listed.grantee, listed.grant.privilege) != (role, OWNERSHIP)}
