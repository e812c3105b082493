"""Reads the grants that are needed to judge the gains of a plan by rules.

The access section needs only the changed privileges. A rule also needs the members of the roles that it names, and all
protected access of the principals that it does not allow. The terms are those of `access/reader.py`.

Powers lead in both directions. Below, a principal may gain the ownership of a role that has access. Above, a role or
user may gain access, and so its owner gains the power to get it.

A rule with `objects` is *open* while the plan may break it. Only the objects of open rules are read. A rule is closed
if the plan changes no grant on the way to its objects, or if each affected principal is allowed or already breaks it.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from functools import partial
from typing import NamedTuple

from freehold.snowflake.access.graph import Container, container_grant, containers_of, select_on
from freehold.snowflake.access.listed_grant import PUBLIC, ListedGrant, Principal, parse_disabled
from freehold.snowflake.access.powers import Powers, controlled_by, is_power
from freehold.snowflake.grants.grant import Grant
from freehold.snowflake.grants.rows import is_shared_database
from freehold.snowflake.kinds.all_kinds import kind_of
from freehold.snowflake.kinds.principals.user import SCIM_PROVISIONER_ROLES
from freehold_cli.library.account.grant_listings import GrantReader, Listing
from freehold_cli.library.account.grants import STEP
from freehold_cli.library.account.hierarchy import read_owners
from freehold_cli.library.account.inventory import Inventory, is_system_database
from freehold_cli.library.account.reader import Progress
from freehold_cli.library.dry_run.changes import ObjectName
from freehold_cli.library.planner.access.grants import ChangedGrants, is_new
from freehold_cli.library.planner.access.reader import AccessReader, is_existing_user
from freehold_cli.library.planner.rules.inventory import list_tables
from freehold_cli.library.planner.rules.moves import Move, find_moves
from freehold_cli.library.planner.rules.places import ProtectedPlaces
from freehold_cli.library.planner.rules.views import is_on_view
from freehold_cli.library.rules.file import SECURITYADMIN, Pattern, Rule, Rules
from freehold_cli.library.rules.privileges import counts, is_wide, place_of
from freehold_cli.library.rules.unlisted import is_application
from freehold_cli.library.rules.violations import Judge, is_judged, with_direct_users

_Judged = dict[Rule, set[Principal]]
"""The principals that each rule does not allow. It lacks the rules that allow all."""


class BranchRules(NamedTuple):
    """The rules of one branch. With `renamed`, they use the names after the plan, and otherwise those before it."""

    rules: Rules
    renamed: bool


class RuleReader(AccessReader):
    """Adds listings to the changed grants of one account. `listings` and `inventory` record the incomplete ones.

    Attributes:
        may_gain_data: The plan makes a grant or enables a user, and there is a rule with `objects`.
        lacks_user_powers: The privileges on a user that the plan names could not be read, except its ownership.
    """

    def __init__(
        self,
        grants: ChangedGrants,
        listings: GrantReader,
        progress: Progress,
        inventory: Inventory,
        branches: Sequence[BranchRules],
        places: ProtectedPlaces,
        groups: Collection[Principal],
    ) -> None:
        """`groups` are those of the manifests, with the names after the plan."""
        super().__init__(grants, listings, progress)
        self._inventory = inventory
        self._branches = branches
        self._places = places
        self._groups = groups
        self._empty_groups = set[Principal]()
        self._open = {pattern for branch in branches for pattern, _ in branch.rules.patterns}
        self._existing_roles: dict[Container, set[Container]] = {}
        self.may_gain_data = False
        self.lacks_user_powers = False

    async def read_gains(self, declared: Collection[ListedGrant], entering: Collection[Move]) -> None:
        """Add the listings for the changed grants, for the newly `declared` ones, and for newly protected data.

        Raises:
            LoginFailed: The login is lost.
        """
        grants = self._grants
        await self._read_declared(declared)
        if entering:
            grants.changed_principals.add(PUBLIC)
        if not (grants.changed or grants.changed_principals) or (not declared and self._only_removes_members()):
            return
        await self._read_affected()
        await self._read_above(self._find_named_roles())
        await self._read_allow_lists(grants.affected, lambda rule: not rule.objects)
        grants.disabled.update(parse_disabled(await self._list_users()))
        await self._read_empty_groups(grants.affected)
        self.may_gain_data = bool(self._open) and (bool(entering) or grants.has_gains)
        may_reach_data = any(self._is_relevant(listed.grant) for listed in grants.changed)
        if not (self._open and (may_reach_data or grants.changed_principals)):
            return
        reached = await self._read_reached_patterns()
        self._close_all_but(reached)
        if reached:
            controllers = await self._read_controllers()
            await self._read_empty_groups(controllers)
            grants.affected |= _principals_of(await self._read_judged(controllers - grants.affected, for_powers=True))
        judged = await self._read_judged(grants.affected)
        self._close_all_but(pattern for rule in judged for pattern in rule.objects)
        if judged:
            await self._read_protected_access(judged, entering)

    def judge_gains(self, branch: BranchRules) -> Judge:
        """Return a judge of the gains of the affected principals, as far as the listings so far show them."""
        grants = self._grants
        before, after = grants.named_graphs(renamed=branch.renamed)
        affected = {grants.display_principal(principal, renamed=branch.renamed) for principal in grants.affected}
        places = self._places
        return Judge.of_gains(
            branch.rules, before, after, affected, places.views, places.sources, self.name_empty_groups(branch)
        )

    def name_empty_groups(self, branch: BranchRules) -> set[Principal]:
        """Return the groups without an enabled user that the plan may affect, with the names of a branch."""
        return {self._grants.display_principal(group, renamed=branch.renamed) for group in self._empty_groups}

    async def _read_empty_groups(self, principals: Iterable[Principal]) -> None:
        """Record the groups without an enabled user among some principals. Each role that SCIM owns is a group too."""
        grants = self._grants
        roles = [principal for principal in principals if principal.type == "ROLE"]
        listing = await self._inventory.objects(kind_of("ROLE")) if roles else ()
        of_scim = {listed.parts for listed in listing if listed.owner in SCIM_PROVISIONER_ROLES}
        groups = {role for role in roles if role.parts in of_scim or grants.display_principal(role) in self._groups}
        if not groups:
            return
        if unread := groups - self._members_by_role.keys():
            await self._progress.map(STEP, self._read_members, unread & await self._list_roles_with_users())
        _, after = grants.named_graphs()
        for group in groups:
            members = {listed.grantee for listed in after.members_of(grants.display_principal(group))}
            if all(member.type != "USER" or member in after.disabled for member in members):
                self._empty_groups.add(group)

    def find_left_roles(self) -> set[Principal]:
        """Return the roles of allow-lists that the plan takes from a user, or drops.

        ANA leaves HR_MANAGER, and still reads payroll through LEGACY. She then breaks the rule without any gain. That
        must not stop her removal, so the plan only says that it has not checked it.
        """
        grants = self._grants
        _, after = grants.graphs()
        of_users = (listed for listed in grants.changed if listed.grantee.type == "USER")
        left = {each.granted_role for each in of_users if each.granted_role not in after.roles_of(each.grantee)}
        left.update(grants.changed_principals)
        allowed = set[Principal]()
        for rules, renamed in self._branches:
            listed = {*rules.administrators, *rules.granters, *(each for rule in rules.rules for each in rule.only)}
            allowed |= {role for role in left if role and grants.display_principal(role, renamed=renamed) in listed}
        return {grants.display_principal(role) for role in allowed if role.is_role}

    async def read_reopened_schemas(self) -> list[Container]:
        """Return the protected schemas in which the future grants of their database apply again.

        Snowflake ignores those only while the schema has its own. As in `find_left_roles`, that stops no removal.
        """
        grants = self._grants
        _, after = grants.graphs()
        revoked = (listed.grant for listed in set(grants.changed).difference(after.grants))
        futures = {grant for grant in revoked if grant.is_future_on_schema() and self._find_patterns(grant)}
        await self._read_grants_on(grant._replace(parts=grant.parts[:depth]) for grant in futures for depth in (1, 2))
        _, after = grants.graphs()
        reopened = (
            grant
            for grant in futures
            if any(not listed.grant.parts[1:] for listed in after.future_grants(grant.type, grant.parts))
        )
        return sorted({grants.display_grant(ListedGrant(PUBLIC, grant)).grant.parts for grant in reopened})

    def _only_removes_members(self) -> bool:
        """Return True if the plan only revokes roles, and disables or drops users.

        Other removals can give access: the future grants of a database apply to a schema that loses its own.
        """
        grants = self._grants
        has_only_users = all(principal.type == "USER" for principal in grants.changed_principals)
        return has_only_users and not grants.has_gains and all(listed.granted_role for listed in grants.changed)

    def _close_all_but(self, patterns: Iterable[Pattern]) -> None:
        """Close the other rules, unless data is moved. A rule of the base covers a clone that only a new rule names."""
        if not find_moves(self._grants.changes):
            self._open.intersection_update(patterns)

    def _close_broken(self, judged: _Judged) -> None:
        """Close the rules that each of their judged principals breaks with a privilege. Only the first one is shown."""
        pending: list[Pattern] = []
        for branch in self._branches:
            judge = self.judge_gains(branch)
            display = partial(self._grants.display_principal, renamed=branch.renamed)
            for rule in judged.keys() & branch.rules.rules:
                breaking = {each.principal for each in judge.violations(rule) if not each.paths[0].is_power}
                if not breaking.issuperset(map(display, judged[rule])):
                    pending += rule.objects
        self._close_all_but(pending)

    def _is_open(self, rule: Rule) -> bool:
        return not self._open.isdisjoint(rule.objects)

    async def read_views_behind(self, declared: Collection[ListedGrant]) -> list[Grant]:
        """Return the gains on views that the access section does not show as such.

        Those are the newly `declared` grants, also of a role with views, and the grants that call a view a table.
        """
        grants = self._grants
        roles = set(filter(None, (listed.granted_role for listed in declared)))
        below = await self._read_below(roles, futures=False, is_relevant=lambda on: on.is_membership or is_on_view(on))
        found = [listed.grant for listed in (*declared, *below) if is_on_view(listed.grant)]
        _, after = grants.graphs()
        gained = (listed.grant for listed in {*declared, *set(grants.changed).intersection(after.grants)})
        tables = [grant for grant in gained if grant.type == "TABLE" and not grant.future and counts(grant)]
        databases = {grant.parts[:1] for grant in tables} & {each.parts for each in await self._inventory.databases()}
        views = set[Container]()
        for database in sorted(databases):
            views.update(listed.parts for listed in await self._inventory.objects(kind_of("VIEW"), database))
        found += (grant for grant in tables if grant.parts in views)
        return [grants.display_grant(ListedGrant(PUBLIC, grant)).grant for grant in found]

    async def _read_controllers(self) -> set[Principal]:
        """Return the principals with a power over an affected role or user, also through others of them.

        Those above SECURITYADMIN are not followed. Whoever controls them could already get any access.
        """
        grants = self._grants
        before, _ = grants.graphs()
        seen = before.heirs([SECURITYADMIN])
        named = {*grants.changed_principals, *(listed.grantee for listed in grants.changed)}
        controllers = set[Principal]()
        pending = grants.affected - seen
        while pending:
            seen |= pending
            existing = {principal for principal in pending if not is_new(principal)}
            grants.add_listed(await read_owners(self._inventory, existing))
            await self._read_powers_on_users([principal for principal in existing & named if principal.type == "USER"])
            powers = Powers(grants.graphs()[1])
            holders = {listed.grantee for principal in pending for listed in powers.over(principal)}
            above = await self._read_above(holders)
            controllers |= holders | {membership.grantee for membership in above}
            pending = controllers - seen
        return controllers

    async def _read_powers_on_users(self, users: Sequence[Principal]) -> None:
        """Read the privileges on the users that the plan names, such as a joiner.

        Each user takes a statement. So the users of a role that gains access are left to the report, however few.
        """
        targets = [Grant("", *user) for user in users]
        await self._read_grants_on(targets)
        hidden = self._listings.hidden.intersection(map(Listing.on, targets))
        self._listings.hidden -= hidden
        self.lacks_user_powers |= bool(hidden)

    async def _read_reached_patterns(self) -> set[Pattern]:
        """Return the patterns whose objects the changed grants, and the roles in them, can lead to."""
        grants = self._grants
        if grants.changed_principals:
            return set(self._open)
        roles = set(filter(None, (listed.granted_role for listed in grants.changed)))
        below = await self._read_below(roles, futures=True, is_relevant=self._is_relevant)
        reached = set[Pattern]()
        for listed in (*grants.changed, *below):
            role = listed.granted_role
            if role is None and _leads_anywhere(listed.grant):
                return set(self._open)
            if role is None:
                reached |= self._find_patterns(listed.grant)
            elif role.type == "DATABASE ROLE":
                # It comes with USAGE on its database.
                reached |= self._find_patterns(container_grant(role.parts[:1]))
        return reached

    async def _read_declared(self, declared: Collection[ListedGrant]) -> None:
        """List the grants that are newly declared. `ChangedGrants` counts those that exist as changed."""
        await self._progress.map(STEP, self._read_members, {listed.granted_role or PUBLIC for listed in declared})
        on_data = [listed for listed in declared if not listed.granted_role and self._is_relevant(listed.grant)]
        roles = {listed.grantee for listed in on_data if listed.grantee.is_role}
        await self._read_below(roles, futures=True, is_relevant=self._is_relevant)
        await self._read_grants_on(listed.grant for listed in on_data if not listed.grantee.is_role)

    def _find_named_roles(self) -> set[Principal]:
        """Return the protected roles, and those that all rules exempt, with their original names."""
        roles = set[Principal]()
        for rules, renamed in self._branches:
            named = {*rules.administrators, *rules.may_grant, *(rules.granters if rules.patterns else ())}
            named.update(each.principal for each in rules.principals if not each.is_allowed)
            roles |= self._to_original_roles(named, renamed=renamed)
        return roles

    def _to_original_roles(self, principals: Iterable[Principal], *, renamed: bool) -> set[Principal]:
        """Return the roles among the principals of a branch, without those that the plan leaves no such name."""
        names = (ObjectName(*principal) for principal in principals if principal.is_role)
        originals = filter(None, map(self._grants.changes.to_original, names)) if renamed else names
        return {Principal(original.type, original.parts) for original in originals}

    async def _read_allow_lists(self, principals: Iterable[Principal], is_wanted: Callable[[Rule], bool]) -> None:
        """Read which of some principals are direct users of the roles in the `only` of some rules.

        Hundreds of rules name most roles of an account, so the listings of fewer users are read instead if possible.
        """
        users = set(filter(is_existing_user, principals))
        roles = set[Principal]()
        for rules, renamed in self._branches if users else ():
            allowed = {principal for rule in filter(is_wanted, rules.rules) for principal in rule.only}
            roles |= self._to_original_roles(allowed, renamed=renamed)
        roles -= self._members_by_role.keys()
        if not roles or (len(users) <= len(roles) and await self._read_roles_of(users)):
            return
        with_users = await self._list_roles_with_users()
        roles = {role for role in roles if role.type != "ROLE" or role in with_users}
        await self._progress.map(STEP, self._read_members, [role for role in roles if await self._exists(role)])

    async def _read_roles_of(self, users: Collection[Principal]) -> bool:
        """Read the roles of some users from their own listings. Return False if one of those is hidden."""
        ordered = sorted(users)
        # A role that may not list one user can rarely list the others.
        for batch in (ordered[:1], ordered[1:]):
            if self._hidden_users:
                break
            listings = await self._progress.map(STEP, self._listings.grants_to, batch)
            self._grants.add_listed(listed for listing in listings for listed in listing if listed.granted_role)
            self._hidden_users.update(user for user in batch if self._listings.forget_hidden(user))
        return not self._hidden_users

    async def _read_above(self, start: Iterable[Principal]) -> list[ListedGrant]:
        """Skip the roles that do not exist. The rules of the base may name one, and its listing would be a gap."""
        existing = [role for role in start if not role.is_role or await self._exists(role)]
        return await super()._read_above(existing)

    async def _exists(self, role: Principal) -> bool:
        container = role.parts[:-1]
        if container and container not in {database.parts for database in await self._inventory.databases()}:
            return False
        if container and is_system_database(container[0]):
            return False
        if container not in self._existing_roles:
            listing = await self._inventory.objects(kind_of(role.type), container)
            self._existing_roles[container] = {listed.parts for listed in listing}
        return role.parts in self._existing_roles[container]

    async def _read_judged(self, principals: Iterable[Principal], *, for_powers: bool = False) -> _Judged:
        """Return for each open rule those of some principals whose access, or whose powers, it does not allow."""
        grants = self._grants
        candidates = [principal for principal in principals if is_judged(principal) or principal in self._empty_groups]
        await self._read_allow_lists(candidates, self._is_open)
        judged: _Judged = {}
        for rules, renamed in self._branches if candidates and self._open else ():
            _, after = grants.named_graphs(renamed=renamed)
            exempt = with_direct_users(after, rules.granters if for_powers else rules.administrators) | after.disabled
            names = {grants.display_principal(principal, renamed=renamed): principal for principal in candidates}
            for rule in filter(self._is_open, rules.rules):
                if found := names.keys() - exempt - with_direct_users(after, rule.only):
                    judged.setdefault(rule, set()).update(names[name] for name in found)
        return judged

    async def _read_protected_access(self, by_rule: _Judged, entering: Collection[Move]) -> None:
        """Read the grants on protected objects and their containers that the judged principals have or can get."""
        grants, judged = self._grants, _principals_of(by_rule)
        databases = await self._inventory.databases()
        grants.shared.update(database.parts[0] for database in databases if is_shared_database(database.row))
        start = await self._replace_many_users_by_roles([each for each in judged if each.type != "SHARE"])
        # No listing has the memberships that the plan adds.
        start.update(filter(None, (listed.granted_role for listed in grants.changed)))
        await self._read_below({PUBLIC, *start}, futures=True, is_relevant=self._is_relevant)
        await self._read_controlled(judged)
        await self._read_containers()
        unknown = self._find_unknown_places(judged, listed=start - self._hidden_users)
        if unknown:
            self._close_broken(by_rule)
        schemas = await self._read_gained_schemas(judged, unknown)
        gained = {schema for schema in schemas if _is_within(schema, unknown)}
        await self._read_objects_in(gained | {move.original for move in entering})
        await self._read_containers()

    def _find_unknown_places(self, judged: set[Principal], listed: Collection[Principal]) -> set[Container]:
        """Return the containers whose contents must be read to know the access of the judged principals.

        That is the whole account if one of them is not `listed` as a grantee, or has a power. A future or inherited
        grant does not name the objects that it applies to.
        """
        _, after = self._grants.graphs()
        held = [each.grant for principal in after.inherited({PUBLIC, *judged}) for each in after.grants_to(principal)]
        is_unlisted = any(principal not in listed and not is_new(principal) for principal in judged)
        if is_unlisted or any(is_power(grant) or _is_application_role(grant) for grant in held):
            return {()}
        return {place_of(grant) or () for grant in held if is_wide(grant)}

    async def _read_controlled(self, judged: set[Principal]) -> None:
        """Read the access of the applications that judged principals use, and of all that they control."""
        powerful = await self._read_judged(judged, for_powers=True)
        seen = set[Principal]()
        while True:
            _, after = self._grants.graphs()
            held = (listed.grant for each in after.inherited({PUBLIC, *judged}) for listed in after.grants_to(each))
            found = {Principal(grant.type, grant.parts) for grant in held if _is_application_role(grant)}
            if powerful:
                acting = after.inherited({PUBLIC, *_principals_of(powerful), *seen})
                found.update(
                    filter(None, (controlled_by(listed.grant) for each in acting for listed in after.grants_to(each)))
                )
            pending = found - seen - after.inherited({PUBLIC, *judged})
            if not pending:
                return
            seen |= pending
            start = await self._replace_many_users_by_roles(pending)
            await self._read_below(start, futures=True, is_relevant=self._is_relevant)

    async def _read_gained_schemas(self, judged: set[Principal], unknown: Collection[Container]) -> set[Container]:
        """Return the schemas that an existing judged principal can newly use. A new one has no unlisted privilege.

        In the `unknown` places, new USAGE on a database may activate a grant on a schema that has not been read.
        """
        grants = self._grants
        existing = {principal for principal in judged if not is_new(principal)}
        enabled = existing & grants.changed_principals - {PUBLIC}
        databases = {
            each[:1] for each, changed in self._find_changed_containers().items() if changed & existing and not each[1:]
        }
        if enabled:
            databases.update(database.parts for database in await self._inventory.databases())
        schemas: list[Grant] = []
        for database in sorted(databases):
            if self._is_protected(container_grant(database)) and database[0] not in grants.shared:
                listed = await self._inventory.schemas(grants.changes.to_source(database))
                schemas += (container_grant((*database, schema.parts[1])) for schema in listed)
        unread = (schema for schema in schemas if _is_within(schema.parts[:1], unknown))
        await self._read_grants_on(filter(self._is_protected, unread))
        _, after = grants.graphs()
        gained = {each for each, changed in self._find_changed_containers().items() if changed & existing and each[1:]}
        return gained | {schema.parts for schema in schemas if enabled & after.with_container(schema.parts)}

    async def _read_objects_in(self, containers: Iterable[Container]) -> None:
        """Read the grants on the protected objects in some containers. A container may also be one such object.

        The plan's role cannot list the grants to a user or a share, but it sees them on the object. New USAGE on a
        schema activates them.
        """
        changes = self._grants.changes
        targets = []
        for container in containers:
            if container[2:]:
                targets.append(select_on("TABLE", container).grant)
            elif self._is_protected(container_grant(container)) and container[0] not in self._grants.shared:
                tables = await list_tables(self._inventory, changes.to_source(container))
                targets += (select_on("TABLE", (*container, *parts[len(container) :])).grant for parts in tables)
        await self._read_grants_on(filter(self._is_protected, targets))

    async def _read_containers(self) -> None:
        """Read the grants and future grants on the containers of the protected grants, and the users of database roles.

        The future grants of any role in a schema replace those in its database.
        """
        _, after = self._grants.graphs()
        protected = (listed for listed in after.grants if not listed.granted_role and self._is_protected(listed.grant))
        containers = set[Container]()
        for listed in protected:
            place = place_of(listed.grant) or ()
            containers.update(containers_of(listed.grant._replace(parts=place, future=is_wide(listed.grant))))
            if listed.grant.type == "SCHEMA" and not listed.grant.future:
                containers.add(listed.grant.parts)
        local = [container for container in containers if container[0] not in self._grants.shared]
        await self._read_grants_on(map(container_grant, local))
        await self._read_grants_on(Grant("", "TABLE", container, future=True) for container in local)
        _, after = self._grants.graphs()
        grantees = {listed.grantee for listed in after.grants if self._is_protected(listed.grant)}
        await self._read_above(grantee for grantee in grantees if grantee.type == "DATABASE ROLE")

    def _is_relevant(self, grant: Grant) -> bool:
        """Return True for a grant that can be on the way to the objects of an open rule."""
        return grant.is_membership or _leads_anywhere(grant) or self._is_protected(grant)

    def _is_protected(self, grant: Grant) -> bool:
        """Return True for a grant on the objects of an open rule, on their views or on their containers."""
        return not self._open.isdisjoint(self._find_patterns(grant))

    def _find_patterns(self, grant: Grant) -> set[Pattern]:
        """Return the patterns that the object of a grant is relevant to, by its old or its new name."""
        place = place_of(grant)
        if place is None:
            return set()
        patterns = self._places.patterns_at(place)
        if place == grant.parts and (current := self._grants.changes.to_current(ObjectName.of(grant))):
            patterns |= self._places.patterns_at(current.parts)
        return patterns


def _principals_of(judged: _Judged) -> set[Principal]:
    return set[Principal]().union(*judged.values())


def _is_within(container: Container, places: Collection[Container]) -> bool:
    return any(container[:depth] in places for depth in range(len(container) + 1))


def _leads_anywhere(grant: Grant) -> bool:
    """Return True for the role of an application, and for a power that is not limited to one database or schema."""
    return _is_application_role(grant) or (is_power(grant) and not place_of(grant))


def _is_application_role(grant: Grant) -> bool:
    return bool(grant.provided_role) and is_application(Principal(grant.type, grant.parts))
