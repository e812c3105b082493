"""The listed objects that an import considers: selected by name, in a regular database, and not of the system."""

from __future__ import annotations

import asyncio
from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from functools import cached_property, partial

from freehold.base import sql
from freehold.base.identifiers import display_name, unquote, with_arguments
from freehold.base.identity import Binding, Identity, Name
from freehold.snowflake.access.listed_grant import Principal
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.kinds.all_kinds import KINDS, kind_of
from freehold.snowflake.kinds.principals.user import USER
from freehold.snowflake.kinds.replication.names import is_local_replica
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.unknown_properties import HarmlessValues
from freehold.snowflake.planner.protection import separate_kinds
from freehold.snowflake.sql.privileges import SYSTEM_ROLES
from freehold.snowflake.sql.reserved_names import is_reserved_name
from freehold.snowflake.sql.securables import Scope
from freehold.snowflake.tenancy.request import runs_code
from freehold_cli.commands.importing.account.claimed import Claimed, is_hidden, is_person
from freehold_cli.commands.importing.account.foreign import SYSTEM_OBJECT, Foreign, ObjectKey, read_foreign
from freehold_cli.commands.importing.account.roles import RoleGrants
from freehold_cli.commands.importing.schema_owners import Schemas, divide_by_owner, find_service_roles
from freehold_cli.library.account.gaps import Gap, is_refusal, raise_if_login_lost
from freehold_cli.library.account.inventory import (
    Inventory,
    ListedObject,
    ListedType,
    is_local_database,
    is_system_database,
)
from freehold_cli.library.account.reader import AccountReader, Progress
from freehold_cli.library.account.selection import Selection
from freehold_cli.library.options import DEFAULT_REPORT_ROLE, DEFAULT_ROLE

LOGIN_REASON = "the ProviderConfig logs in with it"
REPORT_ROLE_REASON = "the role for reports needs --role"

_MAX_DATABASE_LISTINGS = 5
"""One listing of the whole account is faster if more databases than this are selected, and they are most of all."""
_REPLICATION_DATABASES = ListedType("REPLICATION DATABASES", Scope.ACCOUNT, is_optional=True)


@dataclass(frozen=True)
class ImportScope:
    """The inputs of one import.

    Attributes:
        provider_role: The role of the ProviderConfig that will apply the manifests. None if it is not known.
        provider_user: Its user. None if it is not known.
        harmless: The values of unknown properties that it accepts.
        warehouse: The warehouse in its spec. If the spec is not known, that of the login.
        is_preflight: A grant that cannot be read counts as missing, so that the script makes it.
        gaps: Those that `recording` has collected.
        foreign: It is empty until `without_foreign` has read it.
        transferable: If it is set, only these objects of administrators are imported, whatever the login can use.
    """

    reader: AccountReader
    selection: Selection
    inventory: Inventory
    progress: Progress
    claimed: Claimed
    provider_role: str | None = None
    provider_user: str | None = None
    harmless: HarmlessValues = field(default_factory=HarmlessValues)
    warehouse: str | None = None
    is_preflight: bool = False
    gaps: set[Gap] = field(default_factory=set)
    foreign: Foreign = field(default_factory=Foreign)
    transferable: Collection[ObjectKey] | None = None

    async def without_foreign(self, *, keeps_teams: bool = False) -> ImportScope:
        """Return the scope without the objects of Snowflake and of teams. No statement of an import names those."""
        foreign = await read_foreign(self.inventory, self.own_role, self.selection.roles, keeps_teams=keeps_teams)
        excluded = (*self.selection.excluded_databases, *foreign.databases)
        return replace(self, selection=replace(self.selection, excluded_databases=excluded), foreign=foreign)

    @contextmanager
    def recording(self, subject: str) -> Iterator[None]:
        """Record a query that fails within the context as a gap, and continue after the context."""
        try:
            yield
        except SnowflakeError as error:
            self.gaps.add(Gap.of(subject, error))

    @property
    def role(self) -> Principal:
        """Freehold's role: that of the ProviderConfig, or else that of the login."""
        return Principal.role((self.provider_role or self.reader.session.role,))

    @property
    def user(self) -> str:
        """Freehold's user: that of the ProviderConfig, or else that of the login."""
        return self.provider_user or self.reader.session.user

    @property
    def own_role(self) -> str:
        """The role that will apply the manifests. Without a ProviderConfig, that of the installation guide."""
        return self.provider_role or DEFAULT_ROLE

    @property
    def own_user(self) -> str:
        """The user that will apply the manifests. The installation guide names it like its role."""
        return self.provider_user or DEFAULT_ROLE

    def is_undeclared_person(self, user: ListedObject) -> bool:
        """Return True for a person who gets no User resource. People come and go without the platform team."""
        return USER.name not in self.selection.kinds and is_person(user)

    def is_report_user(self, user: ListedObject) -> bool:
        """Return True for the user of the nightly workflow, unless users are asked for.

        It has the name of its role, which is skipped. Its User would report that role as undeclared.
        """
        return USER.name not in self.selection.kinds and user.parts == (DEFAULT_REPORT_ROLE,)

    async def schemas(self) -> Schemas:
        """Return the selected schemas by the team that owns them."""
        return await self._schemas

    @cached_property
    def _schemas(self) -> asyncio.Task[Schemas]:
        return asyncio.create_task(self._read_schemas())

    async def _read_schemas(self) -> Schemas:
        inventory, kind = self.inventory, kind_of("SCHEMA")
        listed = await self.listed(ListedType.of(kind), "SCHEMA")
        provided = {schema.parts for schema in listed if self.foreign.reason(kind, schema)}
        listed = [schema for schema in listed if schema.parts not in provided]
        own, foreign, remaining = divide_by_owner(listed, await inventory.databases(), self.selection, self.own_role)
        users = await inventory.objects(USER) if remaining else ()
        service_roles = find_service_roles(users)
        foreign.update(schema.parts for schema in remaining if schema.owner in service_roles)
        others = {schema.parts for schema in remaining} - foreign
        has_all_users = not (inventory.has_gap(USER) or any(is_hidden(USER, user) for user in users))
        undecided = set() if has_all_users else others
        own |= others - undecided
        is_complete = not inventory.has_gap(kind)
        return Schemas(frozenset(own), frozenset(foreign), frozenset(undecided), is_complete, frozenset(provided))

    @cached_property
    def roles(self) -> RoleGrants:
        """The grants that decide which role can read and manage an object."""
        provided = {principal for principal, reason in self.foreign.principals.items() if reason == SYSTEM_OBJECT}
        return RoleGrants(self.reader, is_strict=not self.is_preflight, unread=provided)

    async def find_warehouse(self) -> str | None:
        """Return the exact name of the warehouse of Freehold's sessions, or None. It need not exist."""
        return self.warehouse or await self._default_warehouse

    @cached_property
    def _default_warehouse(self) -> asyncio.Task[str | None]:
        return asyncio.create_task(self._read_default_warehouse())

    async def _read_default_warehouse(self) -> str | None:
        try:
            rows = await self.reader.query(sql.sql("DESCRIBE USER {name}", name=sql.identifier(self.user)))
            values = [each.get("value") for each in rows if each.get("property") == "DEFAULT_WAREHOUSE"]
        except SnowflakeError as error:
            raise_if_login_lost(error)
            # Only the user and its owner can describe it, but MANAGE GRANTS fills its row in SHOW USERS.
            users = await self.inventory.objects(kind_of("USER"))
            values = [each.row.get("default_warehouse") for each in users if each.parts == (self.user,)]
            if not any(values) and (self.inventory.has_gap(kind_of("USER")) or not is_refusal(error)):
                raise
        return next((unquote(str(each)) for each in values if each not in (None, "", "null")), None)

    @property
    def excluded_principals(self) -> dict[Principal, str]:
        """The roles and users of Freehold, Snowflake and teams, each with the reason to leave its access alone."""
        login = (
            ("ROLE", None if self.own_role in SYSTEM_ROLES else self.own_role),
            ("USER", self.own_user),
        )
        return {
            **self.foreign.principals,
            **{Principal(type_, (name,)): LOGIN_REASON for type_, name in login if name},
            **{Principal.role((each,)): "part of the registry" for each in self.claimed.registry_roles},
        }

    @property
    def report_role(self) -> Principal | None:
        """The role for reports, which is skipped, or None if --role names it.

        Once adopted, it would be granted again to a reviewer from whom it is revoked. If only its grants were skipped,
        it would report them as undeclared.
        """
        return None if DEFAULT_REPORT_ROLE in self.selection.roles else Principal.role((DEFAULT_REPORT_ROLE,))

    @property
    def provisioners(self) -> frozenset[str]:
        """The roles whose users and roles are left to an identity provider. A role that --owner names is not one."""
        return self.claimed.provisioners.difference(self.selection.owners, [self.own_role])

    def may_be_provisioner(self, role: str | None) -> bool:
        """Return True for a role that is not known to be one of the `provisioners`, but may be."""
        return role not in (*self.selection.owners, self.own_role) and self.claimed.may_be_provisioner(role)

    def is_requested(self, kind: Kind) -> bool:
        """Return True if resources of the kind are written.

        The policies of a table are separate resources, so `--kind Table` includes their kinds.
        """
        relations = (KINDS[name] for name in self.selection.kinds if is_relation(KINDS[name]))
        if any(kind is separate for relation in relations for separate in separate_kinds(relation)):
            return True
        return self.selection.has_kind(kind.name, by_default=not is_deployed(kind))

    def identity(self, object_class: str, name: Name | Binding) -> Identity:
        """Return the identity of an object or binding in this account."""
        return Identity(self.reader.session.key, object_class, name)

    def use_role(self, role: str | None) -> dict[str, str]:
        """Return the useRole field, which is empty for the role that the ProviderConfig uses anyway."""
        return {"useRole": role} if role and role != self.provider_role else {}

    async def listed(self, listed: ListedType, object_type: str) -> Sequence[ListedObject]:
        """Return the objects of a SHOW that are selected by name. `object_type` is SQL keywords."""
        if listed.scope is Scope.ACCOUNT:
            may_match = self.selection.is_whole_account or object_type in ("DATABASE", "ROLE")
            found = await self.inventory.objects(listed) if may_match else ()
        else:
            found = await self._in_databases(listed)
        return [each for each in found if self.selection.has_object(object_type, each.parts)]

    async def _in_databases(self, listed: ListedType) -> Sequence[ListedObject]:
        databases = await self.inventory.databases()
        selected = (database for database in databases if self.selection.reaches_database(database.parts[0]))
        names = {database.parts for database in selected if is_local_database(database)}
        names -= await self._replicas()
        if self.inventory.has_gap(_REPLICATION_DATABASES):
            # Any database may be a replica, whose contents must not be adopted.
            return ()
        is_most = len(names) > max(_MAX_DATABASE_LISTINGS, len(databases) / 2)
        # Without that column, the listing of the account would have one statement for each database, selected or not.
        if (is_most or (names and self.selection.is_whole_account)) and listed.database_column:
            return [each for each in await self.inventory.objects(listed) if each.parts[:1] in names]
        listings = await self.progress.map("Listing objects", partial(self.inventory.objects, listed), sorted(names))
        return [found for listing in listings for found in listing]

    async def _replicas(self) -> set[tuple[str, ...]]:
        """Return the names of the secondary databases, whose origin in SHOW DATABASES is not documented."""
        account = await self.reader.snowflake.account_key(self.reader.settings)
        replicated = await self.inventory.objects(_REPLICATION_DATABASES)
        return {each.parts for each in replicated if is_local_replica(each.row, account)}


def is_relation(kind: Kind) -> bool:
    """Return True for a table or view of any type."""
    return kind.object_class == "TABLE"


def is_deployed(kind: Kind) -> bool:
    """Return True for a kind whose objects dbt, loaders and app teams deploy. Freehold would undo each release."""
    is_code = not kind.has_bindings and runs_code(kind) and not kind.securable.endswith("POLICY")
    return kind.imports.on_request or is_relation(kind) or is_code


def is_system_object(kind: Kind, listed: ListedObject) -> bool:
    """Return True for an object that Snowflake itself creates, such as the personal database of a user."""
    if is_reserved_name(listed.parts):
        return True
    if kind.object_type == "DATABASE":
        return is_system_database(listed.parts[0]) or listed.row.get("kind") == "PERSONAL DATABASE"
    return kind.imports.is_system(listed.row)


def describe(object_type: str, name: Name) -> str:
    """Return an object as messages name it, such as `schema SALES.RAW`."""
    return f"{object_type.lower()} {with_arguments(display_name(name.parts), name.arguments)}"
