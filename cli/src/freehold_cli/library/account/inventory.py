"""The objects of an account, listed with as few statements as possible.

A type is listed for the whole account first. A listing that times out or is cut is split: it is read by database, then
by schema, and then in pages. SHOW returns at most 10,000 rows. Source: "Usage notes" of SHOW TABLES in the Snowflake
SQL reference.
"""

from __future__ import annotations

import asyncio
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import partial

from freehold.api.resource import plural
from freehold.base import sql
from freehold.base.identifiers import qualified_as_needed, unquote
from freehold.base.identity import Name
from freehold.base.sql import Sql
from freehold.base.text import format_names
from freehold.snowflake.access.listed_grant import ListedGrant
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import FEATURE_ABSENT_NUMBERS, STATEMENT_TIMED_OUT, TOO_MANY_ROWS, SnowflakeError
from freehold.snowflake.client.reads import edition
from freehold.snowflake.client.reads.show_cache import SHOW_ROW_LIMIT, ShowScope
from freehold.snowflake.grants.grant import CONTAINER_TYPES
from freehold.snowflake.grants.object_scope import subtypes_of
from freehold.snowflake.kinds.all_kinds import OBJECT_TYPES, kind_of
from freehold.snowflake.model.kind import Kind, ObjectKind
from freehold.snowflake.model.observation import Observation, Row, parse_argument_types
from freehold.snowflake.sql.reserved_names import is_reserved_name
from freehold.snowflake.sql.securables import Scope
from freehold_cli.library.account.gaps import Gap, is_refusal, is_withdrawn, raise_if_login_lost
from freehold_cli.library.account.reader import TAG, AccountReader, Progress
from freehold_cli.library.account.visibility import Visibility, read_visibility

_STEP = "Listing objects"

_MAX_FAILED_PARTS = 3
"""A split listing stops after this many databases or schemas have failed in a row."""
_PARTS_AT_ONCE = 32
_FEW_SCHEMAS = 8
"""Up to this number of schemas of one database are listed one by one. A database can have thousands of tables."""
_ALWAYS_LISTED = frozenset({"DATABASE", "SCHEMA", "ROLE", "USER"})
"""The types of which SHOW lists every object for a role that sees all objects."""

_SYSTEM_DATABASES = frozenset({"SNOWFLAKE", "SNOWFLAKE_SAMPLE_DATA", "SNOWFLAKE_LEARNING_DB", "WORKSHEETS_APP"})
_SYSTEM_SCHEMA = "INFORMATION_SCHEMA"
PRIVATE_DATABASE_KINDS = ("APPLICATION", "PERSONAL DATABASE")
"""The kinds in SHOW DATABASES that hide their contents and have no database roles. Each user of Workspaces has a
personal database.
"""


@dataclass(frozen=True, slots=True)
class ListedType:
    """A SHOW command.

    Attributes:
        keywords: The words that follow SHOW.
        database_column: Empty if the rows do not name their database.
        is_optional: No kind manages the type. It is no gap if the account does not know the command, or refuses it.
    """

    keywords: str
    scope: Scope
    paginated: bool = False
    database_column: str = "database_name"
    has_signature: bool = False
    is_optional: bool = False

    @classmethod
    def of(cls, kind: Kind) -> ListedType:
        """Return the command that lists the objects of a kind. Several kinds can share it."""
        if not isinstance(kind, ObjectKind):
            raise TypeError(f"{kind.name} has no objects")
        keywords, show = kind.type.plural or plural(kind.type.keyword), kind.show
        return cls(keywords, kind.scope, show.paginated, show.database_column, kind.signature is not None)


@dataclass(frozen=True, slots=True)
class ListedObject:
    """A row of SHOW, with the exact name parts and argument types of its object."""

    name: Name
    row: Row

    @property
    def parts(self) -> tuple[str, ...]:
        return self.name.parts

    @property
    def owner(self) -> str | None:
        """The exact name of the owner role, or None if Snowflake does not report one."""
        return Observation(self.row).owner

    def exact_type(self, listed: str) -> str:
        """Return the object's subtype, such as DYNAMIC TABLE, or else the type that was `listed`."""
        return next(iter(subtypes_of(self.row)), listed)


@dataclass(frozen=True, slots=True)
class _Listing:
    """The objects that were read. `has_failed` means that neither the statement nor one of its parts succeeded."""

    objects: Sequence[ListedObject] = ()
    has_failed: bool = False


_Needed = frozenset[tuple[str, ...]] | None
"""The only parts that are read if a listing is split. None means all."""


class Inventory:
    """Lists each type once. Built-in functions, INFORMATION_SCHEMA and the contents of system databases are omitted.

    All methods raise LoginFailed if the login is lost. With `omits_reserved`, a listing that is split sends no
    statement for a database or schema with a reserved name.

    Attributes:
        failures: The gap of each listing that is incomplete, by the keywords of its type and its container. The rows
            that could be read are still returned.
        unavailable: The keywords of the optional types that cannot be listed.
    """

    def __init__(self, reader: AccountReader, progress: Progress, *, omits_reserved: bool = False) -> None:
        self._reader = reader
        self._omits_reserved = omits_reserved
        self._progress = progress
        self._listings: dict[tuple[ListedType, tuple[str, ...], _Needed], asyncio.Task[_Listing]] = {}
        self._listed: dict[tuple[str, Name], ListedObject] = {}
        self._dropped: set[tuple[str, tuple[str, ...]]] = set()
        self._visibility: Visibility | None = None
        self.failures: dict[tuple[str, tuple[str, ...]], Gap] = {}
        self.unavailable: set[str] = set()

    @property
    def gaps(self) -> list[Gap]:
        """The `failures`, sorted."""
        return sorted(self.failures.values())

    async def visibility(self) -> Visibility:
        """Return the limits of the login's role, which are read once."""
        self._visibility = self._visibility or await read_visibility(self._reader)
        return self._visibility

    async def sees_all_owners(self) -> bool:
        """Return True if an empty owner means that no role owns an object. A failed query returns False."""
        try:
            return await self._reader.snowflake.can_see_all_objects(self._reader.settings, TAG)
        except SnowflakeError as error:
            raise_if_login_lost(error)
            return False

    async def is_standard_edition(self) -> bool:
        """Return True if the account is known to lack the types of Enterprise Edition."""
        try:
            return await edition.is_standard_edition(self._reader.query)
        except SnowflakeError as error:
            if not is_refusal(error):
                raise
            return False

    def has_gap(self, listed: Kind | ListedType, within: tuple[str, ...] = ()) -> bool:
        """Return True if the listings so far may lack an object of a type, anywhere or `within` a container."""
        wanted = _as_listed_type(listed).keywords
        return any(
            keywords == wanted and container[: len(within)] == within[: len(container)]
            for keywords, container in self.failures
        )

    async def databases(self) -> Sequence[ListedObject]:
        """Return all databases, including shared ones and those of the system."""
        return await self.objects(kind_of("DATABASE"))

    async def schemas(self, within: tuple[str, ...] = ()) -> Sequence[ListedObject]:
        """Return the schemas of the account or of one database."""
        return await self.objects(kind_of("SCHEMA"), within)

    async def objects(self, listed: Kind | ListedType, within: tuple[str, ...] = ()) -> Sequence[ListedObject]:
        """Return what the SHOW of a kind lists in the account, or `within` a database or schema, sorted by name.

        The result includes the objects of other kinds that this SHOW lists, such as dynamic tables among tables.
        """
        return (await self._listing(_as_listed_type(listed), within)).objects

    async def objects_in_schemas(self, listed: ListedType, schemas: Collection[tuple[str, ...]]) -> list[ListedObject]:
        """Return the `objects` in some schemas of one database.

        Many schemas take one statement for the database. If that is cut, each of them takes one, and the thousand other
        schemas of the database take none.
        """
        (database,) = {schema[:1] for schema in schemas}
        if (listed, database, None) in self._listings:
            listings = [await self._listing(listed, database)]
        elif len(schemas) > _FEW_SCHEMAS:
            listings = [await self._listing(listed, database, frozenset(schemas))]
        else:
            listings = await self._progress.map(_STEP, partial(self._listing, listed), sorted(schemas))
        return [found for listing in listings for found in listing.objects if found.parts[:2] in schemas]

    # --- Listing ---

    async def _listing(self, listed: ListedType, within: tuple[str, ...], needed: _Needed = None) -> _Listing:
        if (listed, within, needed) not in self._listings:
            self._listings[listed, within, needed] = asyncio.create_task(self._list(listed, within, needed))
        return await self._listings[listed, within, needed]

    async def _list(self, listed: ListedType, within: tuple[str, ...], needed: _Needed) -> _Listing:
        subject = _describe(listed, within)
        if not (_is_innermost(listed, within) or within or listed.database_column):
            gap = Gap(subject, "the databases are not known", needs_privileges=False)
            return await self._split(listed, within, needed, gap)
        try:
            rows = await self._read(listed, within)
        except SnowflakeError as error:
            return await self._recover(listed, within, needed, error)
        objects, all_recognized = _parse_rows(listed, within, rows)
        problem = "" if all_recognized else "a row is not recognized"
        if len(rows) == SHOW_ROW_LIMIT and not (_is_innermost(listed, within) and listed.paginated):
            problem = f"it returned only the first {SHOW_ROW_LIMIT:,} rows"
        if problem:
            gap = Gap(subject, problem, str(_build_show(listed, within)), needs_privileges=False)
            if not _is_innermost(listed, within):
                return await self._split(listed, within, needed, gap)
            self.failures[listed.keywords, within] = gap
        self._listed.update(((listed.keywords, found.name), found) for found in objects)
        return _Listing(objects)

    async def _recover(
        self, listed: ListedType, within: tuple[str, ...], needed: _Needed, error: SnowflakeError
    ) -> _Listing:
        """Return the result of a listing whose statement has failed, and record its gap if it has one."""
        gap = Gap.of(_describe(listed, within), error)
        if await self._may_list_parts(listed, within, error):
            return await self._split(listed, within, needed, gap)
        if error.number in FEATURE_ABSENT_NUMBERS or is_withdrawn(error):
            # The edition lacks the type, or the database is empty.
            return _Listing()
        if is_refusal(error) and within and await self._is_foreign_or_dropped(within):
            return _Listing()
        if listed.is_optional and (is_refusal(error) or error.error_class is ErrorClass.SYNTAX):
            self.unavailable.add(listed.keywords)
            return _Listing()
        self.failures[listed.keywords, within] = gap
        return _Listing(has_failed=not gap.needs_privileges)

    async def _is_foreign_or_dropped(self, container: tuple[str, ...]) -> bool:
        """Return True for a container that is gone, or that belongs to Snowflake, a user or an application."""
        database = self._listed.get(("DATABASES", Name(container[:1])))
        if is_reserved_name(container) or (database and database.row.get("kind") in PRIVATE_DATABASE_KINDS):
            return True
        if database and not database.owner and await self.sees_all_owners():
            return True
        return await self.has_vanished(CONTAINER_TYPES[len(container)], Name(container))

    async def _may_list_parts(self, listed: ListedType, within: tuple[str, ...], error: SnowflakeError) -> bool:
        """Return True if a listing is too large, or if its type can be listed for a database and not the account."""
        if _is_innermost(listed, within):
            return False
        if error.number in (*TOO_MANY_ROWS, STATEMENT_TIMED_OUT):
            return True
        return error.is_rejection and not within and await self._can_list_database(listed)

    async def _can_list_database(self, listed: ListedType) -> bool:
        for database in await self.databases():
            if not is_local_database(database):
                continue
            try:
                await self._read(listed, database.parts)
            except SnowflakeError as error:
                raise_if_login_lost(error)
                if is_refusal(error) and await self.has_vanished("DATABASE", database.name):
                    continue
                return False
            return True
        return False

    async def _split(self, listed: ListedType, within: tuple[str, ...], needed: _Needed, gap: Gap) -> _Listing:
        """List each database or schema of a container, until three in a row fail. `gap` is that of the whole.

        Each failure may take the whole statement timeout, so only three parts are sent at first and after a failure.
        """
        part_type = ListedType.of(kind_of(CONTAINER_TYPES[len(within) + 1]))
        parts = await self._listing(part_type, within)
        pending = [part.parts for part in parts.objects if not is_system_database(part.parts[0])]
        if self._omits_reserved:
            pending = [part for part in pending if not is_reserved_name(part)]
        if needed is not None:
            pending = [part for part in pending if part in needed]
        if self.has_gap(part_type, within):
            self.failures[listed.keywords, within] = gap
        listings: list[_Listing] = []
        size = _MAX_FAILED_PARTS
        while pending and not _ends_with_failures(listings):
            latest = await self._progress.map(_STEP, partial(self._listing, listed), pending[:size])
            listings += latest
            pending = pending[size:]
            size = _MAX_FAILED_PARTS if any(listing.has_failed for listing in latest) else _PARTS_AT_ONCE
        if pending:
            subject = f"{listed.keywords.lower()} in {format_names(list(map(qualified_as_needed, pending)))}"
            cause = f"{gap.cause.rstrip('.')}, and then {_MAX_FAILED_PARTS} of its parts failed in a row"
            self.failures[listed.keywords, within] = Gap(subject, cause, gap.statement, needs_privileges=False)
        has_failed = all(listing.has_failed for listing in listings) if listings else parts.has_failed
        return _Listing([found for listing in listings for found in listing.objects], has_failed)

    async def _read(self, listed: ListedType, within: tuple[str, ...]) -> list[Row]:
        scope = ShowScope(_build_show(listed, within), paginated=listed.paginated and _is_innermost(listed, within))
        last = None
        rows: list[Row] = []
        while True:
            page = await self._reader.query(scope.page_query(last))
            rows += page
            if not scope.is_full_page(page) or page[-1].get("name") == last:
                return rows
            last = str(page[-1].get("name"))

    # --- Objects that are dropped during the command ---

    async def has_vanished(self, object_type: str, name: Name) -> bool:
        """Return True if an object that could not be read has been dropped or replaced, as a CI job does.

        Snowflake has the same error for a missing object and a hidden one, so the object is listed again. If that is
        not possible, its container decides.
        """
        if self.is_dropped(object_type, name.parts):
            return True
        try:
            exists = await self._still_exists(object_type, name)
        except SnowflakeError as error:
            raise_if_login_lost(error)
            exists = None
        if exists is None:
            container = name.parts[:-1]
            return bool(container) and await self.has_vanished(CONTAINER_TYPES[len(container)], Name(container))
        if not exists:
            self._dropped.add((object_type, name.parts))
        return not exists

    async def _still_exists(self, object_type: str, name: Name) -> bool | None:
        """Return None if a missing row would prove nothing, because the role may never have seen the object."""
        if object_type not in OBJECT_TYPES:
            return None
        kind, reader = kind_of(object_type), self._reader
        earlier = self._listed.get((ListedType.of(kind).keywords, name))
        if earlier is None and object_type not in _ALWAYS_LISTED:
            return None
        if earlier is None and not await reader.snowflake.can_see_all_objects(reader.settings, TAG):
            return None
        rows = await reader.query(kind.build_show(kind.target_for(name)))
        times = [row.get("created_on") for row in rows if row.get("name") == name.parts[-1]]
        if len(rows) == SHOW_ROW_LIMIT:
            return None
        return earlier.row.get("created_on") in times if earlier else bool(times)

    def is_dropped(self, object_type: str, parts: tuple[str, ...]) -> bool:
        """Return True if `has_vanished` has found that an object or one of its containers is gone."""
        return (object_type, parts) in self._dropped or self._is_dropped_container(parts[:-1])

    def is_dropped_grant(self, listed: ListedGrant) -> bool:
        """Return True if the grantee or the object of a grant `is_dropped`."""
        if not self._dropped:
            return False
        grant = listed.grant
        if self.is_dropped(*listed.grantee):
            return True
        return self._is_dropped_container(grant.parts) if grant.future else self.is_dropped(grant.type, grant.parts)

    def _is_dropped_container(self, parts: tuple[str, ...]) -> bool:
        return ("DATABASE", parts[:1]) in self._dropped or ("SCHEMA", parts[:2]) in self._dropped


def _as_listed_type(listed: Kind | ListedType) -> ListedType:
    return listed if isinstance(listed, ListedType) else ListedType.of(listed)


def _is_innermost(listed: ListedType, within: tuple[str, ...]) -> bool:
    return len(within) == listed.scope.value - 1


def _describe(listed: ListedType, within: tuple[str, ...]) -> str:
    types = listed.keywords.lower()
    return f"{types} in {qualified_as_needed(within)}" if within else types


def _ends_with_failures(listings: Sequence[_Listing]) -> bool:
    return sum(listing.has_failed for listing in listings[-_MAX_FAILED_PARTS:]) == _MAX_FAILED_PARTS


def is_system_database(name: str) -> bool:
    """Return True for a database that Snowflake provides in every account."""
    return name in _SYSTEM_DATABASES


def is_local_database(database: ListedObject) -> bool:
    """Return False if Snowflake, a share, a primary database, an application or a user provides its contents."""
    row = database.row
    is_standard = row.get("kind", "STANDARD") == "STANDARD"
    return is_standard and not (
        row.get("origin") or is_system_database(database.parts[0]) or is_reserved_name(database.parts)
    )


def _is_in_system_container(parts: tuple[str, ...]) -> bool:
    return len(parts) > 1 and (parts[0] in _SYSTEM_DATABASES or parts[1] == _SYSTEM_SCHEMA)


def _build_show(listed: ListedType, within: tuple[str, ...]) -> Sql:
    show = sql.sql("SHOW {types}", types=sql.keywords(listed.keywords))
    if listed.scope is Scope.ACCOUNT:
        return show
    container = [sql.identifier(*within)] if within else []
    return sql.join((show, sql.keywords(f"IN {Scope(len(within) + 1).name}"), *container))


def _parse_rows(listed: ListedType, within: tuple[str, ...], rows: Sequence[Row]) -> tuple[list[ListedObject], bool]:
    """Return the objects of a listing sorted by name, and whether every row was recognized."""
    objects, all_recognized = {}, True
    for row in (row for row in rows if row.get("is_builtin") != "Y"):
        if (name := _parse_name(listed, within, row)) is None:
            all_recognized = False
        elif not _is_in_system_container(name.parts):
            # Inbound and outbound shares can have the same name, and a page can repeat the last row.
            objects[name.parts, name.arguments or (), "" if listed.scope.value > 1 else repr(row)] = name, row
    return [ListedObject(*objects[key]) for key in sorted(objects)], all_recognized


def _parse_name(listed: ListedType, within: tuple[str, ...], row: Row) -> Name | None:
    """Return the name in a row, or None if a part of it is missing or ambiguous."""
    columns = (listed.database_column, "schema_name")[len(within) : listed.scope.value - 1]
    containers, name = [row.get(each) for each in columns], row.get("name")
    arguments = parse_argument_types(row) if listed.has_signature else None
    if not name or not all(containers) or (listed.has_signature and arguments is None):
        return None
    unquoted = [unquote(str(each)) for each in containers]
    if unquoted != containers and not listed.has_signature:
        # The quotes may be part of the name. Only the listings of routines are known to add them.
        return None
    return Name((*within, *unquoted, str(name)), arguments)
