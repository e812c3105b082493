"""The account as an administrator sees it, and the changes that a neighbor such as dbt makes in it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from freehold.base import sql
from tests.harness.fakes.emulated_account import OUR_ROLE, InProcessAccount, SqlAccount, SqlConnection
from tests.reliability.model.estate.manifests import NAMED, NEIGHBORS_TABLE, PATTERN

_SHOW = {
    "database": "DATABASES",
    "schema": "SCHEMAS IN ACCOUNT",
    "table": "TABLES IN ACCOUNT",
    "role": "ROLES",
    "user": "USERS",
    "policy": "MASKING POLICIES IN ACCOUNT",
    "tag": "TAGS IN ACCOUNT",
}

NEIGHBOR_CHANGES = {
    "replaces its table": "CREATE OR REPLACE TABLE {theirs} (C VARCHAR)",
    "replaces its table and copies grants": "CREATE OR REPLACE TABLE {theirs} (C VARCHAR) COPY GRANTS",
    "replaces our table": "CREATE OR REPLACE TABLE {ours} (C VARCHAR)",
    "replaces our table and copies grants": "CREATE OR REPLACE TABLE {ours} (C VARCHAR) COPY GRANTS",
    "drops its table": "DROP TABLE {theirs}",
    "grants on its table": "GRANT SELECT ON TABLE {theirs} TO ROLE {role}",
    "grants on our table": "GRANT SELECT ON TABLE {ours} TO ROLE {role}",
    "revokes on its table": "REVOKE SELECT ON TABLE {theirs} FROM ROLE {role}",
}


class EstateAccount(InProcessAccount):
    """An account in which Freehold's role can also manage users, grants, policies and tags."""

    def __init__(self) -> None:
        super().__init__()
        self.sql(f"GRANT CREATE USER, MANAGE GRANTS, APPLY MASKING POLICY, APPLY TAG ON ACCOUNT TO ROLE {OUR_ROLE}")
        self.sql("CREATE WAREHOUSE READING", OUR_ROLE)

    async def connect(self) -> SqlConnection:
        connection = await super().connect()
        await connection.execute(sql.sql("USE WAREHOUSE {name}", name=sql.identifier("READING")))
        return connection


@dataclass(frozen=True, slots=True)
class Instance:
    """An object. It stays equal to itself when it is renamed.

    Attributes:
        type: The file that declares such objects.
        created_on: Creation time in milliseconds, which is unique in the account.
    """

    type: str
    created_on: int
    parts: tuple[str, ...] = field(compare=False)
    disabled: bool = field(compare=False)

    def __repr__(self) -> str:
        return f"{self.type} {'.'.join(self.parts)}"


class Access(NamedTuple):
    """A privilege of a role on a table or on the future tables of a schema, or the role's assignment to a user."""

    role: Instance
    privilege: str
    on: Instance

    @property
    def targets(self) -> tuple[str, ...]:
        """The targets of the resources that can give it directly."""
        if self.on.type != "table":
            return ("user",) if self.on.type == "user" else ("future", PATTERN)
        single = "neighbor's table" if self.on.parts[-1] == NEIGHBORS_TABLE else "table"
        return (single, "all in schema", "all in database", PATTERN)


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The objects by type and name, and the access that roles have."""

    objects: Mapping[tuple[str, tuple[str, ...]], Instance]
    access: frozenset[Access]

    @classmethod
    def take(cls, account: SqlAccount, files: tuple[str, ...]) -> Snapshot:
        """Read the objects of the types that the files declare."""
        objects = {}
        for file in (each for each in files if each in NAMED):
            for row in account.sql(f"SHOW {_SHOW[file]}"):
                if row["name"].startswith((f"{file.upper()}_", NEIGHBORS_TABLE)):
                    parts = tuple(row[each] for each in ("database_name", "schema_name", "name") if row.get(each))
                    disabled = str(row.get("disabled")).lower() == "true"
                    objects[file, parts] = Instance(file, row["created_on"], parts, disabled)
        snapshot = cls(objects, frozenset())
        return cls(objects, frozenset(each for role in snapshot.of("role") for each in snapshot._read(account, role)))

    def of(self, type_: str) -> list[Instance]:
        """Return the objects of a type, oldest first."""
        return sorted((each for each in self.objects.values() if each.type == type_), key=lambda each: each.created_on)

    def _read(self, account: SqlAccount, role: Instance) -> Iterator[Access]:
        (name,) = role.parts
        for row in account.sql(f"SHOW GRANTS OF ROLE {name}") if self.of("user") else ():
            yield Access(role, "USAGE", self.objects["user", (row["grantee_name"],)])
        if not self.of("schema"):
            return
        for row in account.sql(f"SHOW GRANTS TO ROLE {name}"):
            yield Access(role, row["privilege"], self.objects["table", tuple(row["name"].split("."))])
        for row in account.sql(f"SHOW FUTURE GRANTS TO ROLE {name}"):
            yield Access(role, row["privilege"], self.objects["schema", tuple(row["name"].split(".")[:2])])


def apply_neighbor_change(account: SqlAccount, snapshot: Snapshot, change: str) -> None:
    """Make a change in the oldest schema. The neighbor uses Freehold's role, so the owner does not give it away."""
    for schema in snapshot.of("schema")[:1]:
        ours = (each for each in snapshot.of("table") if each.parts[:2] == schema.parts)
        names = {
            "theirs": ".".join((*schema.parts, NEIGHBORS_TABLE)),
            "ours": next((".".join(each.parts) for each in ours if each.parts[-1] != NEIGHBORS_TABLE), "MISSING"),
            "role": next((each.parts[0] for each in snapshot.of("role")), "MISSING"),
        }
        account.sql(NEIGHBOR_CHANGES[change].format(**names), OUR_ROLE)
