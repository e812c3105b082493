"""The objects that already have an owner: a claim in the cluster, a marker in the registry, or an identity provider."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import NamedTuple

from freehold.base.identity import HASH_LENGTH, Identity
from freehold.claims.model import Claim
from freehold.snowflake.access.listed_grant import Principal
from freehold.snowflake.client.credentials import is_interactive
from freehold.snowflake.client.errors import RoleNotGranted, SnowflakeError
from freehold.snowflake.kinds.all_kinds import KINDS, kind_of
from freehold.snowflake.kinds.principals.user import SCIM_PROVISIONER_ROLES, USER
from freehold.snowflake.model.capabilities import DESCRIBE
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.model.property import SpecField
from freehold.snowflake.provider.config import RegistrySpec
from freehold.snowflake.registry.markers import marker_name
from freehold.snowflake.sql.privileges import SYSTEM_ROLES
from freehold.snowflake.sql.securables import Scope
from freehold_cli.library import team_roles
from freehold_cli.library.account.gaps import Gap, is_refusal
from freehold_cli.library.account.grant_listings import GrantReader
from freehold_cli.library.account.inventory import Inventory, ListedObject, ListedType, is_local_database
from freehold_cli.library.account.reader import TAG, AccountReader, Progress
from freehold_cli.library.account.selection import Selection
from freehold_cli.library.account.usage.query import DATABASE as USAGE_DATABASE
from freehold_cli.library.options import DEFAULT_REGISTRY_ROLE, DEFAULT_ROLE

_VIEWS = ListedType("VIEWS", Scope.SCHEMA, paginated=True)


@dataclass(frozen=True, slots=True)
class Claimed:
    """The claims and markers of one account.

    Attributes:
        hashes: The identity hashes of the claims.
        markers: The identity hashes of the markers.
        registry_schemas: The schemas that hold markers.
        registry_roles: The roles that own markers.
        gaps: Describes a registry or an integration that could not be read.
        provisioners: The roles through which identity providers manage users and roles.
        has_all_provisioners: False if a failed read or a hidden owner may hide one.
        possible_provisioners: The roles that are provisioners if a user of theirs is a person. Its type is hidden.
        login_role: The role that reads the account. An identity provider has a role of its own.
    """

    claims: Sequence[Claim] = ()
    hashes: frozenset[str] = frozenset()
    markers: frozenset[str] = frozenset()
    registry_schemas: frozenset[tuple[str, ...]] = frozenset()
    registry_roles: frozenset[str] = frozenset()
    gaps: tuple[Gap, ...] = ()
    provisioners: frozenset[str] = SCIM_PROVISIONER_ROLES
    has_all_provisioners: bool = True
    login_role: str = ""
    possible_provisioners: frozenset[str] = frozenset()

    def may_be_provisioner(self, role: str | None) -> bool:
        """Return True for a custom role that an integration which could not be read may run as."""
        known = (*SYSTEM_ROLES, *self.provisioners, self.login_role)
        is_possible = role in self.possible_provisioners or not self.has_all_provisioners
        return is_possible and bool(role) and role not in known

    def reason(self, identity: Identity) -> str:
        """Return the reason that an object or binding must not be imported, or an empty string."""
        if identity.hash in self.hashes:
            return "already claimed"
        if identity.hash in self.markers:
            return "already claimed, according to the registry"
        parts = identity.parts
        if parts[:1] == (USAGE_DATABASE,) and (parts[1:] or identity.namespace_class == "DATABASE"):
            return "belongs to `freehold role-script --report --usage`"
        is_database = identity.namespace_class == "DATABASE" and any(
            each[:1] == parts for each in self.registry_schemas
        )
        is_role = identity.namespace_class == "ROLE" and parts[0] in self.registry_roles
        return "part of the registry" if is_database or is_role or parts[:2] in self.registry_schemas else ""


async def read_claimed(
    reader: AccountReader,
    inventory: Inventory,
    claims: Sequence[Claim],
    registry: RegistrySpec | None,
    selection: Selection = Selection(),  # noqa: B008 - it is immutable
) -> Claimed:
    """Read the markers of an account. Without a declared `registry`, they are found among the views by their names."""
    gaps: list[Gap] = []
    if registry:
        listed = await _list_registry(reader, inventory, registry, gaps)
    else:
        listed = await _list_possible_markers(reader, inventory, selection, gaps)
    provisioners = await _read_provisioners(reader, inventory, gaps)
    markers = [each for each in listed if _is_marker(each.parts[-1])]
    return Claimed(
        claims,
        frozenset(each.name for each in claims),
        frozenset(each.parts[-1][:HASH_LENGTH] for each in markers),
        frozenset({each.parts[:2] for each in markers} | ({registry.parts} if registry else set())),
        frozenset({each.owner for each in markers if each.owner} | ({registry.role} if registry else set())),
        tuple(gaps),
        SCIM_PROVISIONER_ROLES | provisioners.roles,
        provisioners.is_complete,
        reader.session.role,
        provisioners.possible,
    )


async def _list_registry(
    reader: AccountReader, inventory: Inventory, registry: RegistrySpec, gaps: list[Gap]
) -> Sequence[ListedObject]:
    """Return the views in a declared registry. Append to `gaps` if some may be missing."""
    # A session with another role would ask the user to log in again.
    if not is_interactive(reader.settings.credential):
        as_registry = Inventory(replace(reader, settings=reader.settings.with_role(registry.role)), Progress())
        with suppress(RoleNotGranted):
            views = await as_registry.objects(_VIEWS, registry.parts)
            # A registry that has not been created yet has no markers.
            gaps += (gap for gap in as_registry.gaps if not gap.needs_privileges)
            return views
    try:
        if not await reader.snowflake.can_see_all_objects(reader.settings, TAG):
            subject = f"the registry, which needs role {registry.role} or RESOLVE ALL"
            gaps.append(Gap(f"{subject}; objects of other clusters may be written"))
    except SnowflakeError as error:
        gaps.append(Gap.of("the registry", error))
    return await inventory.objects(_VIEWS, registry.parts)


async def _list_possible_markers(
    reader: AccountReader, inventory: Inventory, selection: Selection, gaps: list[Gap]
) -> Sequence[ListedObject]:
    """Return the views that may be in a registry which is not declared. Append to `gaps` if some may be missing.

    An import of a part of the account does not list all views. It searches the selected databases, and those on
    which the registry's default role has a privilege.
    """
    if selection.is_whole_account:
        return await inventory.objects(_VIEWS)
    listings = GrantReader(reader.query, reader.session.role)
    grants = await listings.grants_to(Principal.role((DEFAULT_REGISTRY_ROLE,)), futures=False)
    # Most accounts have no such role.
    gaps += (gap for gap in listings.gaps if not gap.needs_privileges)
    databases = {listed.grant.parts for listed in grants if listed.grant.type == "DATABASE"}
    if selection.databases or selection.schemas:
        local = (database for database in await inventory.databases() if is_local_database(database))
        databases.update(database.parts for database in local if selection.reaches_database(database.parts[0]))
    found = await Progress().map("", partial(inventory.objects, _VIEWS), sorted(databases))
    return [view for views in found for view in views]


class _Provisioners(NamedTuple):
    """The fields of `Claimed` about identity providers."""

    roles: frozenset[str] = frozenset()
    possible: frozenset[str] = frozenset()
    is_complete: bool = True


async def _read_provisioners(reader: AccountReader, inventory: Inventory, gaps: list[Gap]) -> _Provisioners:
    """Return the roles that integrations give to identity providers. Append to `gaps`.

    Only its owner may describe a SCIM integration, and that is usually ACCOUNTADMIN. So a refusal is no gap.
    """
    roles = set[str | None]()
    is_complete = True
    for kind, field in ((k, each) for k in KINDS.values() for each in k.fields if each.name == k.imports.provisioner):
        for listed in await inventory.objects(kind):
            if kind.adoption.check(Observation(listed.row)):
                continue
            try:
                roles.add(await _describe_role(reader, kind, field, listed))
            except SnowflakeError as error:
                gaps.append(Gap.of(f"{field.name} of {kind.object_type.lower()} {listed.parts[0]}", error))
                is_complete = False
        is_complete = is_complete and not inventory.has_gap(kind)
    assumed = await _find_owners_of_people(inventory, reader.session.role) if None in roles else _Provisioners()
    return _Provisioners(
        assumed.roles.union(filter(None, roles)), assumed.possible, is_complete and assumed.is_complete
    )


async def _describe_role(reader: AccountReader, kind: Kind, field: SpecField, listed: ListedObject) -> str | None:
    """Return the role in a field of an integration, or None if Snowflake refuses to show it."""
    try:
        rows = await reader.query(kind.build_query(DESCRIBE.name, kind.target_for(listed.name)))
    except SnowflakeError as error:
        if is_refusal(error):
            return None
        raise
    role = field.property.spec_value(field.property.read(Observation(listed.row, details={DESCRIBE.name: rows})))
    return str(role) if role else None


async def _find_owners_of_people(inventory: Inventory, login_role: str) -> _Provisioners:
    """Return the custom roles that own people. Those of Freehold and of its teams manage users themselves."""
    users = [user for user in await inventory.objects(USER) if not USER.imports.is_system(user.row)]
    hidden = {user.owner for user in users if is_hidden(USER, user)}
    owners = {user.owner for user in users if is_person(user)}
    teams = team_roles.find_teams({role.parts[0] for role in await inventory.objects(kind_of("ROLE"))})
    others = {*SYSTEM_ROLES, login_role, DEFAULT_ROLE, *map(team_roles.login_role, teams)}
    return _Provisioners(
        frozenset(filter(None, owners - others)),
        frozenset(filter(None, hidden - others)),
        is_complete=None not in hidden and not inventory.has_gap(USER),
    )


def is_hidden(kind: Kind, listed: ListedObject) -> bool:
    """Return True if the role may not see the details in a row. The user SNOWFLAKE only has no owner."""
    return bool(kind.unreadable_reason({**listed.row, "owner": "any"}))


def is_person(user: ListedObject) -> bool:
    """Return True if the row of a user shows that it is a person. A user without a type is one."""
    return user.row.get("type") in (None, "", "null", "PERSON") and not USER.unreadable_reason(user.row)


def _is_marker(name: str) -> bool:
    return len(name) > HASH_LENGTH and name == marker_name(name[:HASH_LENGTH])
