"""The roles and privileges that a complete import needs. They follow from the listings and the kinds' declarations."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field

from freehold.snowflake.access.listed_grant import PUBLIC, Principal
from freehold.snowflake.grants.grant import OWNERSHIP, Grant
from freehold.snowflake.kinds.all_kinds import KINDS, kind_of
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.role_script import required_account_privileges
from freehold.snowflake.sql.requirements import needs_warehouse
from freehold.snowflake.sql.securables import SECURABLES, Scope, type_for_plural
from freehold.snowflake.tenancy.request import runs_code
from freehold_cli.commands.importing.access.resources import GRANT_KINDS
from freehold_cli.commands.importing.account.bindings import BindingImporter, Lookup
from freehold_cli.commands.importing.account.details import Details
from freehold_cli.commands.importing.account.objects import Candidate, ObjectImporter
from freehold_cli.commands.importing.account.owners import why_left_to_administrator
from freehold_cli.commands.importing.account.roles import container_usage, on_account
from freehold_cli.commands.importing.account.scope import ImportScope, describe
from freehold_cli.library.account.gaps import Gap
from freehold_cli.library.account.grants import AccountGrants
from freehold_cli.library.account.inventory import ListedObject, ListedType

MANAGE_GRANTS = on_account("MANAGE GRANTS")

_IN_CONTAINER = "to read the objects in it"


@dataclass(slots=True)
class Needs:
    """The needs of one selection, whether or not a role meets them.

    Attributes:
        owners: The objects of each role, as messages name them.
        privileges: The purpose of each privilege.
        filtered: The subject of each privilege or role without which Snowflake omits rows and reports no error.
        warehouse: The names of the kinds with a query that needs a warehouse.
        code: The owner, the name of the kind and the container of each object that only its owner may manage.
        candidates: The objects that the import considers.
        grantees: The roles, users and shares whose grants are imported.
    """

    owners: dict[Principal, set[str]] = field(default_factory=dict)
    privileges: dict[Grant, str] = field(default_factory=dict)
    filtered: dict[Grant | Principal, str] = field(default_factory=dict)
    warehouse: set[str] = field(default_factory=set)
    code: set[tuple[Principal, str, tuple[str, ...]]] = field(default_factory=set)
    candidates: list[Candidate] = field(default_factory=list)
    grantees: set[Principal] = field(default_factory=set)

    def add_owner(self, owner: Principal | None, source: str) -> None:
        """Add the owner of an object, if it is known."""
        if owner:
            self.owners.setdefault(owner, set()).add(source)

    def add_containers(self, containers: Iterable[tuple[str, ...]]) -> None:
        """Add the privileges to resolve names in databases and schemas."""
        self.privileges |= {grant: _IN_CONTAINER for each in containers for grant in container_usage(each)}

    def add_filtered(self, privilege: str, subject: str) -> None:
        """Add an account privilege without which the rows of `subject` are omitted."""
        self.privileges[on_account(privilege)] = f"to see {subject}"
        self.filtered[on_account(privilege)] = subject


async def find_needs(scope: ImportScope, details: Details) -> Needs:
    """Return the needs of the objects that the session can list. Raises as `read_account` does."""
    needs = Needs(candidates=await ObjectImporter(scope, details).candidates())
    for kind, listed, owner in needs.candidates:
        needs.add_owner(owner, describe(kind.object_type, listed.name))
        with scope.recording(describe(kind.object_type, listed.name)):
            if not await why_left_to_administrator(scope, owner):
                await _add_object(needs, details, kind, listed)
                if owner and runs_code(kind):
                    needs.code.add((owner, kind.name, listed.parts[:-1]))
    await _add_bindings(needs, scope, details)
    for kind in KINDS.values():
        if kind.show.required_privilege and scope.selection.is_whole_account and scope.is_requested(kind):
            with scope.recording(f"{SECURABLES[kind.securable].plural.lower()} of other roles"):
                await _add_unlisted(needs, scope, kind)
    account = AccountGrants(scope.roles.listings, scope.inventory, scope.progress)
    if any(map(scope.selection.has_kind, GRANT_KINDS)):
        needs.grantees.update(await account.grantees(scope.selection))
        needs.grantees -= scope.foreign.principals.keys()
    if needs.grantees:
        needs.privileges[MANAGE_GRANTS] = "to read and manage the grants of roles and users"
    elif scope.claimed.possible_provisioners:
        needs.privileges[on_account("MONITOR USER")] = "to find the people of the identity provider"
    elif (await scope.schemas()).undecided:
        needs.privileges[on_account("MONITOR USER")] = "to find the schemas of loaders by their default roles"
    return needs


async def describe_filtered(scope: ImportScope, needs: Needs) -> list[Gap]:
    """Return a gap for everything that Snowflake has omitted from the results of the session without an error."""
    role = Principal.role((scope.reader.session.role,))
    gaps = []
    for need, subject in needs.filtered.items():
        with scope.recording(subject):
            if isinstance(need, Grant):
                if not await scope.roles.has(role, need):
                    gaps.append(Gap(subject, f"role {role.name} lacks {need.privilege} on the account"))
            elif role.name != "ACCOUNTADMIN" and not await scope.roles.inherits(role, [need]):
                gaps.append(Gap(subject, f"role {role.name} does not inherit their owner"))
    return gaps


async def _add_object(needs: Needs, details: Details, kind: Kind, listed: ListedObject) -> None:
    needs.add_containers([listed.parts[:-1]])
    for query in details.queries(kind, listed.row):
        if await details.is_empty(query, listed.row):
            continue
        if needs_warehouse(query.build(kind.target_for(listed.name))):
            needs.warehouse.add(kind.name)
        for plural in query.requires:
            if await details.scope.inventory.objects(ListedType(plural, Scope.SCHEMA)):
                needs.add_filtered(
                    f"APPLY {type_for_plural(plural).keyword}", f"the objects that have {plural.lower()}"
                )


async def _add_bindings(needs: Needs, scope: ImportScope, details: Details) -> None:
    lookups = await BindingImporter(scope, details, ()).lookups()
    for lookup in lookups:
        _add_lookup(needs, lookup)
    for schemas in {each.search.requires: each.schemas for each in lookups}.values():
        needs.add_containers(schemas)
    if any(each.search.requires in each.search.types for each in lookups):
        # A policy can be attached to a table in any of them.
        selected = await scope.schemas()
        registry = {each[0] for each in scope.claimed.registry_schemas}
        needs.add_containers(schema for schema in selected.own | selected.undecided if schema[0] not in registry)


def _add_lookup(needs: Needs, lookup: Lookup) -> None:
    needs.add_owner(lookup.owner, lookup.subject)
    needs.add_containers([lookup.target.parts[:-1]])
    queries = (lookup.query, *(each.build(lookup.target) for each in lookup.kind.imports.queries))
    if any(map(needs_warehouse, queries)):
        needs.warehouse.add(lookup.kind.name)
    for privilege in required_account_privileges(lookup.kind):
        if required := lookup.search.requires:
            needs.add_filtered(privilege, f"the objects that have {SECURABLES[required].plural.lower()}")
        else:
            needs.privileges[on_account(privilege)] = f"for the kind {lookup.kind.name}"


async def _add_unlisted(needs: Needs, scope: ImportScope, kind: Kind) -> None:
    """Add the needs of a kind that SHOW lists only for its owner. That is one of the roles that can create it."""
    plural = SECURABLES[kind.securable].plural.lower()
    needs.add_filtered(kind.show.required_privilege, plural)
    creators = await scope.roles.roles_with(on_account(f"CREATE {kind.securable}"))
    if PUBLIC in creators:
        creators.update(Principal.role(each.parts) for each in await scope.inventory.objects(kind_of("ROLE")))
    for role in sorted(creators):
        if not scope.selection.has_owner(role.parts[0]) or role in scope.foreign.principals:
            continue
        grants = (each.grant for each in await scope.roles.grants_to(role))
        owned = [each for each in grants if (each.privilege, each.type) == (OWNERSHIP, kind.securable)]
        for each in owned:
            needs.add_owner(role, f"{kind.object_type.lower()} {each.parts[-1]}")
        if owned and not await why_left_to_administrator(scope, role):
            needs.filtered[role] = f"{plural} of role {role.name}"
