"""The account as the emulator stores it, and the changes that a neighbor such as dbt makes in it."""

from __future__ import annotations

import copy
import itertools
import re
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import NamedTuple

from freehold.base import sql
from freehold.snowflake.client.driver import StatementResult
from freehold.snowflake.client.errors import SnowflakeError
from freehold_devstack.snowflake.catalog.store import Catalog, Grant, RecordChange
from freehold_devstack.snowflake.engine.engine import Engine
from freehold_devstack.snowflake.engine.journal import Journal
from freehold_devstack.snowflake.engine.seed import SeedAccount
from freehold_devstack.snowflake.sql import errors
from tests.harness.fakes.clock import START_TIME
from tests.harness.fakes.emulated_account import OUR_ROLE, SEED, InProcessAccount, SqlConnection, from_milliseconds
from tests.reliability.model.estate.manifests import NEIGHBORS_TABLE

_TYPES = {
    "DATABASE": "database",
    "SCHEMA": "schema",
    "TABLE": "table",
    "ROLE": "role",
    "USER": "user",
    "MASKING POLICY": "policy",
    "TAG": "tag",
}
"""The file that declares each kind of object."""

GRANTEE_LISTING = re.compile(r'SHOW GRANTS TO (ROLE|USER) "?(ROLE|USER)_')

NEIGHBOR_CHANGES = {
    "replaces its table": "CREATE OR REPLACE TABLE {theirs} (C VARCHAR)",
    "replaces its table and copies grants": "CREATE OR REPLACE TABLE {theirs} (C VARCHAR) COPY GRANTS",
    "replaces our table": "CREATE OR REPLACE TABLE {ours} (C VARCHAR)",
    "replaces our table and copies grants": "CREATE OR REPLACE TABLE {ours} (C VARCHAR) COPY GRANTS",
    "drops its table": "DROP TABLE {theirs}",
    "grants on its table": "GRANT SELECT ON TABLE {theirs} TO ROLE {role}",
    "grants on our table": "GRANT SELECT ON TABLE {ours} TO ROLE {role}",
    "revokes on its table": "REVOKE SELECT ON TABLE {theirs} FROM ROLE {role}",
    "grants on future tables": "GRANT SELECT ON FUTURE TABLES IN SCHEMA {schema} TO ROLE {role}",
    "grants the role": "GRANT ROLE {role} TO USER {user}",
}

CHANGES_OF_MEMBERS = {
    "revokes the role": "REVOKE ROLE {role} FROM USER {user}",
    "disables the user": "ALTER USER {user} SET DISABLED = TRUE",
    "grants the role": NEIGHBOR_CHANGES["grants the role"],
    "grants the role for a time": "GRANT ROLE {role} TO USER {user} FOR INTERVAL '6 HOURS' RESET EXPIRATION",
    "enables the user": "ALTER USER {user} SET DISABLED = FALSE",
    "drops the user": "DROP USER {user}",
}
"""The changes with which a person locks a user out, or lets it in."""

NEVER = datetime.max.replace(tzinfo=UTC)
"""The end of a permanent membership."""


class EstateAccount(InProcessAccount):
    """An account in which Freehold's role can also manage users, grants, policies and tags. It has the cluster's time.

    Attributes:
        listings_time_out: While True, SHOW GRANTS TO fails with 000630 for the roles and users of the manifests.
    """

    def __init__(self) -> None:
        super().__init__(START_TIME.timestamp())
        self.catalog = self._engine.account(SEED.name).catalog
        self.listings_time_out = False
        self.sql(f"GRANT CREATE USER, MANAGE GRANTS, APPLY MASKING POLICY, APPLY TAG ON ACCOUNT TO ROLE {OUR_ROLE}")
        self.sql("CREATE WAREHOUSE READING", OUR_ROLE)

    @property
    def journal(self) -> Journal:
        return self._engine.journal

    @property
    def elapsed(self) -> float:
        """The seconds since the start."""
        return self._start - START_TIME.timestamp()

    def advance(self, seconds: float) -> None:
        """Advance the clock. The emulator would remove the expired grants only with the next statement."""
        super().advance(seconds)
        self.catalog.expire_grants(self._engine.now())

    def copy(self) -> EstateAccount:
        """Return an account with the same objects, grants and time, and an empty journal."""
        other, catalog = copy.copy(self), self.catalog
        other._engine = Engine(clock=itertools.count(self._engine.now() / 1000, 0.001).__next__)
        other._engine.add_accounts(SeedAccount())
        other._engine.journal = Journal()
        other.catalog = other._engine.account(SEED.name).catalog = Catalog()
        ids = range(catalog.next_id)
        grants = [grant for each in ids for grant in (*catalog.grants_to(each), *catalog.future_grants_to(each))]
        for each in ids:
            other.catalog.apply(RecordChange(None, catalog[each]))
        for grant in grants:
            other.catalog.apply(RecordChange(None, grant))
        return other

    async def connect(self) -> SqlConnection:
        connection = await super().connect()
        await connection.execute(sql.sql("USE WAREHOUSE {name}", name=sql.identifier("READING")))
        return _Connection(self, connection)


@dataclass(frozen=True, slots=True)
class _Connection:
    account: EstateAccount
    connection: SqlConnection

    async def execute(self, statement: sql.Sql, query_tag: str | None = None) -> StatementResult:
        if self.account.listings_time_out and GRANTEE_LISTING.match(statement.text):
            error = errors.timed_out(60)
            raise SnowflakeError(error.message, number=error.number, sqlstate=error.sqlstate)
        return await self.connection.execute(statement, query_tag)

    async def close(self) -> None:
        await self.connection.close()


@dataclass(frozen=True, slots=True)
class Instance:
    """An object at one moment. It stays equal to itself when it is renamed, moved, dropped or restored.

    Attributes:
        type: The file that declares such objects.
        id: The emulator's ID, which no statement shows.
        lineage: The IDs of the object and its containers.
        live: False if the object or one of its containers is dropped.
        created_on: Creation time in milliseconds.
        has_unique_time: False if another object of the type has the same creation time, as in a cloned container.
    """

    type: str
    id: int
    parts: tuple[str, ...] = field(compare=False)
    lineage: tuple[int, ...] = field(compare=False)
    live: bool = field(compare=False)
    created_on: int = field(compare=False)
    has_unique_time: bool = field(compare=False)
    disabled: bool = field(compare=False)

    def __repr__(self) -> str:
        return f"{self.type} {'.'.join(self.parts)} (#{self.id})"


class Access(NamedTuple):
    """A privilege of a role on a table or on the future tables of a schema, or the role's assignment to a user."""

    role: Instance
    privilege: str
    on: Instance

    def __repr__(self) -> str:
        future = "future tables in " if self.on.type == "schema" else ""
        return f"{self.privilege} of {self.role} on {future}{self.on}"


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The objects and the access that roles have.

    Attributes:
        instances: All objects by ID, including dropped ones.
        objects: The live objects by type and name.
        grants: The creation time of each grant in milliseconds, including the grants on dropped objects.
        access: The grants on live objects.
        expirations: The end of each temporary membership.
    """

    instances: Mapping[int, Instance]
    objects: Mapping[tuple[str, tuple[str, ...]], Instance]
    grants: Mapping[Access, int]
    access: frozenset[Access]
    expirations: Mapping[Access, datetime]

    @classmethod
    def take(cls, catalog: Catalog) -> Snapshot:
        """Read the objects whose names begin like those of the manifests."""
        instances = {each.id: each for each in _read_instances(catalog)}
        objects = {(each.type, each.parts): each for each in instances.values() if each.live}
        stored = dict(_read_grants(catalog, instances))
        grants = {access: grant.created_on for access, grant in stored.items()}
        live = frozenset(access for access in stored if access.role.live and access.on.live)
        ends = {access: from_milliseconds(grant.expires_on) for access, grant in stored.items() if grant.expires_on}
        return cls(instances, objects, grants, live, ends)

    @property
    def memberships(self) -> set[Access]:
        return {access for access in self.access if access.on.type == "user"}

    def end_of(self, membership: Access) -> datetime:
        return self.expirations.get(membership, NEVER)

    def memberships_changed_since(self, before: Snapshot) -> set[Access]:
        """Return the memberships that are new or have another end."""
        unchanged = {access for access in before.memberships if before.end_of(access) == self.end_of(access)}
        return self.memberships - unchanged

    def of(self, type_: str) -> list[Instance]:
        """Return the live objects of a type, oldest first."""
        return [each for each in self.objects.values() if each.type == type_]

    def current(self, instance: Instance) -> Instance:
        """Return an object of another snapshot as it is in this one."""
        return self.instances[instance.id]

    def contains(self, container: Instance, instance: Instance) -> bool:
        """Return True if an object is the container or is in it."""
        return container.id in self.current(instance).lineage

    def renamed_since(self, before: Snapshot) -> set[Instance]:
        """Return the objects whose qualified name or container has changed."""
        places = {each: (each.parts, each.lineage) for each in self.instances.values()}
        return {each for each in before.instances.values() if places[each] != (each.parts, each.lineage)}

    def restored_since(self, before: Snapshot) -> set[Instance]:
        """Return the objects that were dropped and are live again."""
        return {each for each in before.instances.values() if not each.live and self.current(each).live}


def _read_instances(catalog: Catalog) -> Iterator[Instance]:
    objects = [each for each in map(catalog.__getitem__, range(catalog.next_id)) if each.kind in _TYPES]
    times = Counter((each.kind, each.created_on) for each in objects)
    for each in objects:
        if each.name.startswith((f"{_TYPES[each.kind].upper()}_", NEIGHBORS_TABLE)):
            yield Instance(
                type=_TYPES[each.kind],
                id=each.id,
                parts=catalog.path(each),
                lineage=tuple(ancestor.id for ancestor in catalog.lineage(each)),
                live=catalog.is_live(each),
                created_on=each.created_on,
                has_unique_time=times[each.kind, each.created_on] == 1,
                disabled=bool(each.properties.get("DISABLED")),
            )


def _read_grants(catalog: Catalog, instances: Mapping[int, Instance]) -> Iterator[tuple[Access, Grant]]:
    for role in (each for each in instances.values() if each.type == "role"):
        for grant in (*catalog.grants_to(role.id), *catalog.future_grants_to(role.id)):
            yield Access(role, grant.privilege, instances[grant.on]), grant
        for grant in catalog.grants_on(catalog[role.id]):
            yield Access(role, grant.privilege, instances[grant.to]), grant


def neighbor_statement(snapshot: Snapshot, change: str) -> str:
    """Return the statement of a change to the oldest schema, role and user. It fails if they are missing."""
    names = dict.fromkeys(("schema", "ours", "role", "user"), "MISSING")
    for type_ in ("schema", "role", "user"):
        for oldest in snapshot.of(type_)[:1]:
            names[type_] = ".".join(oldest.parts)
    tables = (".".join(each.parts) for each in snapshot.of("table"))
    names["ours"] = next((each for each in tables if each.startswith(f"{names['schema']}.TABLE_")), "MISSING")
    statement = (NEIGHBOR_CHANGES | CHANGES_OF_MEMBERS)[change]
    return statement.format(theirs=f"{names['schema']}.{NEIGHBORS_TABLE}", **names)
