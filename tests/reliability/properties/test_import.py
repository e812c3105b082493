"""Any account becomes a platform file that changes nothing, and a later import keeps what was made by hand.

The account also has objects of Snowflake, for which each statement is refused, and a tool whose work is never undone.
"""

from __future__ import annotations

import contextlib
import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from random import Random
from tempfile import TemporaryDirectory

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from freehold.base.identifiers import qualified, quote
from freehold_devstack.snowflake.sql.errors import SqlError
from tests.harness.importing.repository import ImportedAccount, failing_reads, read_files, read_specs, remove_owner

pytestmark = pytest.mark.slow

_EXAMPLES = 2 if settings().derandomize else 25
_NAME_FORMS = ("{}_{}", "{}_{}", "{}_{}", "{} {}", "x{}-{}", "{}.{}", "Ü{}#{}: x")
_PRIVILEGES = {
    "WAREHOUSE": ("USAGE", "USAGE", "OPERATE", "USAGE, OPERATE, MONITOR"),
    "DATABASE": ("USAGE", "MONITOR", "USAGE, MONITOR, CREATE SCHEMA"),
    "SCHEMA": ("USAGE", "CREATE TABLE", "ALL"),
    "TABLE": ("SELECT", "INSERT, UPDATE", "ALL"),
}
_OF_SNOWFLAKE = (
    ("DATABASE", "DROPPED_USER$KIM_1", ""),
    ("DATABASE", "ORGDATACLOUD$INTERNAL$SALES", ""),
    ("NOTIFICATION INTEGRATION", "SNOWFLAKE$DEFAULT_EMAIL", "TYPE = EMAIL ENABLED = TRUE"),
    ("DATABASE", "OWNERLESS_DB", ""),
    ("WAREHOUSE", "OWNERLESS_WH", ""),
    ("ROLE", "OWNERLESS_ROLE", ""),
)
_SKIPPED = r"\$|OWNERLESS_|DEPLOYED_|MODEL_"
_TOOL_PRIVILEGES = """
GRANT USAGE, CREATE SCHEMA ON DATABASE TOOL_DB TO ROLE TOOL
GRANT USAGE, CREATE TABLE, CREATE VIEW, CREATE FUNCTION, CREATE STREAM ON SCHEMA TOOL_DB.DECLARED TO ROLE TOOL
"""
_RELEASE = """
CREATE TABLE IF NOT EXISTS {schema}.MODEL_T (N INT)
CREATE OR REPLACE VIEW {schema}.MODEL_V COPY GRANTS AS SELECT {version} AS N
CREATE OR REPLACE FUNCTION {schema}.DEPLOYED_F() RETURNS INT AS '{version}'
CREATE OR REPLACE STREAM {schema}.DEPLOYED_S ON TABLE {schema}.MODEL_T COMMENT = '{version}'
"""


@dataclass
class Administrator:
    """Makes random changes by hand, and remembers the objects. A change that Snowflake refuses is left out."""

    account: ImportedAccount
    chance: Random
    objects: dict[str, list[tuple[str, ...]]] = field(default_factory=lambda: {kind: [] for kind in _PRIVILEGES})
    roles: list[str] = field(default_factory=list)
    groups: list[str] = field(default_factory=list)
    users: list[str] = field(default_factory=list)
    owners: list[str] = field(default_factory=lambda: ["SYSADMIN", "SYSADMIN"])
    count: int = 0

    def build(self) -> None:
        for step in (self.add_role, self.add_group, self.add_person, self.add_warehouse, self.add_owner):
            step()
        for step in (self.add_role, self.add_person, self.add_database, self.add_schema):
            step()
        self.change(24)

    def change(self, steps: int) -> None:
        creations = (
            *(self.add_role, self.add_group, self.add_person, self.add_service_user, self.add_warehouse),
            *(self.add_database, self.add_schema, self.add_database_role, self.add_owner),
        )
        grants = (self.grant_role, self.grant_privilege, self.grant_read, self.grant_future, self.grant_on_account)
        for step in self.chance.choices((*creations, *grants), (*(1 for _ in creations), 7, 6, 4, 3, 1), k=steps):
            step()

    def _run(self, statement: str, role: str = "SECURITYADMIN") -> None:
        with contextlib.suppress(SqlError):
            self.account.estate.sql(statement, role)

    def _name(self, word: str) -> str:
        self.count += 1
        return self.chance.choice(_NAME_FORMS).format(word, self.count)

    def _pick(self, names: Sequence[str]) -> str:
        return quote(self.chance.choice(names))

    def _some(self, *clauses: str) -> str:
        return " ".join(clause for clause in clauses if self.chance.random() < 0.35)

    def _create(self, kind: str, parts: tuple[str, ...], rest: str = "") -> None:
        self.account.estate.sql(f"CREATE {kind} {qualified(parts)} {rest}", "SYSADMIN")
        self.objects[kind].append(parts)

    def _give_away(self, kind: str, parts: tuple[str, ...]) -> None:
        self._run(f"GRANT OWNERSHIP ON {kind} {qualified(parts)} TO ROLE {self._pick(self.owners)} COPY CURRENT GRANTS")

    def add_role(self) -> None:
        self.roles.append(name := self._name("ROLE"))
        self._run(f"CREATE ROLE {quote(name)} {self._some('COMMENT = $$a: b$$')}", "USERADMIN")
        if self.chance.random() < 0.4:
            self._give_away("ROLE", (name,))
        if self.chance.random() < 0.6:
            self._run(f"GRANT ROLE {quote(name)} TO ROLE SYSADMIN")

    def add_owner(self) -> None:
        self.add_role()
        self.owners.append(self.roles[-1])
        self._run(f"GRANT ROLE {quote(self.roles[-1])} TO ROLE SYSADMIN")
        self._run(f"GRANT ROLE {quote(self.roles[-1])} TO ROLE R")

    def add_group(self) -> None:
        self.groups.append(name := self._name("GROUP"))
        self._run(f"CREATE ROLE {quote(name)}", "OKTA_PROVISIONER")
        for user in self.users[:1]:
            self._run(f"GRANT ROLE {quote(name)} TO USER {quote(user)}", "OKTA_PROVISIONER")

    def add_person(self) -> None:
        self.users.append(name := self.chance.choice((self._name("PERSON"), f"p{self.count}@acme.com")))
        self._run(f"CREATE USER {quote(name)}", self.chance.choice(("OKTA_PROVISIONER", "USERADMIN")))

    def add_service_user(self) -> None:
        self.users.append(name := self._name("SERVICE"))
        role = self._pick(self.roles)
        self._run(f"CREATE USER {quote(name)} TYPE = SERVICE {self._some(f'DEFAULT_ROLE = {role}')}", "USERADMIN")
        self._run(f"GRANT ROLE {role} TO USER {quote(name)}")

    def add_warehouse(self) -> None:
        options = self._some("WAREHOUSE_SIZE = SMALL", "AUTO_SUSPEND = 60", "AUTO_RESUME = FALSE")
        self._create("WAREHOUSE", parts := (self._name("WH"),), options)
        self._give_away("WAREHOUSE", parts)

    def add_database(self) -> None:
        self._create("DATABASE", parts := (self._name("DB"),), self._some("DATA_RETENTION_TIME_IN_DAYS = 0"))
        self._give_away("DATABASE", parts)

    def add_schema(self) -> None:
        parts = (*self.chance.choice(self.objects["DATABASE"]), self._name("SCHEMA"))
        self._create("SCHEMA", parts, self._some("WITH MANAGED ACCESS"))
        self._create("TABLE", (*parts, self._name("T")), "(N INT)")
        self._run(f"CREATE VIEW {qualified(parts)}.V AS SELECT 1 AS N", "SYSADMIN")
        self._give_away("SCHEMA", parts)

    def add_database_role(self) -> None:
        database = self.chance.choice(self.objects["DATABASE"])
        role = f"DATABASE ROLE {qualified((*database, self._name('DR')))}"
        self._run(f"CREATE {role}", "SYSADMIN")
        self._run(f"GRANT MONITOR ON DATABASE {qualified(database)} TO {role}")
        self._run(f"GRANT {role} TO ROLE {self._pick(self.roles)}")

    def _grantee(self) -> str:
        return f"ROLE {self._pick((*self.roles, *self.groups))}"

    def grant_role(self) -> None:
        grantee = self.chance.choice((f"USER {self._pick(self.users)}", self._grantee()))
        self._run(f"GRANT ROLE {self._pick(self.roles)} TO {grantee}")

    def grant_privilege(self) -> None:
        kind = self.chance.choice(list(_PRIVILEGES))
        on = f"{kind} {qualified(self.chance.choice(self.objects[kind]))}"
        option = "WITH GRANT OPTION" if self.chance.random() < 0.1 else ""
        self._run(f"GRANT {self.chance.choice(_PRIVILEGES[kind])} ON {on} TO {self._grantee()} {option}")

    def grant_read(self) -> None:
        schema, grantee = self.chance.choice(self.objects["SCHEMA"]), self._grantee()
        self._run(f"GRANT USAGE ON DATABASE {qualified(schema[:1])} TO {grantee}")
        self._run(f"GRANT USAGE ON SCHEMA {qualified(schema)} TO {grantee}")
        for plural in self.chance.choice((["TABLES"], ["TABLES", "VIEWS"])):
            for which in ("ALL", "FUTURE"):
                self._run(f"GRANT SELECT ON {which} {plural} IN SCHEMA {qualified(schema)} TO {grantee}")

    def grant_future(self) -> None:
        kind, grantee = self.chance.choice(("DATABASE", "SCHEMA")), self._grantee()
        container = f"{kind} {qualified(self.chance.choice(self.objects[kind]))}"
        privilege, plural = self.chance.choice((("SELECT", "TABLES"), ("INSERT", "TABLES"), ("USAGE", "SCHEMAS")))
        for which in self.chance.choice((["FUTURE"], ["ALL", "FUTURE"])):
            self._run(f"GRANT {privilege} ON {which} {plural} IN {container} TO {grantee}")

    def grant_on_account(self) -> None:
        privilege = self.chance.choice(("EXECUTE TASK", "MONITOR USAGE"))
        self._run(f"GRANT {privilege} ON ACCOUNT TO {self._grantee()}", "ACCOUNTADMIN")

    def access_graph(self) -> set[str]:
        """Return the grants, future grants and members of each role."""
        listings = ("GRANTS TO", "FUTURE GRANTS TO", "GRANTS OF")
        statements = (
            f"SHOW {listing} ROLE {quote(role)}" for role in (*self.roles, *self.groups) for listing in listings
        )
        return {str(row) for statement in statements for row in self.account.estate.sql(statement)}


@dataclass
class Tool:
    """dbt and an app team in one role. It deploys in a schema of its own and in a declared one, and grants there."""

    administrator: Administrator
    chance: Random
    version: int = 0

    def install(self) -> None:
        account = self.administrator.account
        account.by_hand("CREATE DATABASE TOOL_DB; CREATE SCHEMA TOOL_DB.DECLARED", "SYSADMIN")
        account.by_hand("CREATE ROLE TOOL", "USERADMIN")
        account.by_hand(_TOOL_PRIVILEGES)
        account.by_hand("CREATE SCHEMA TOOL_DB.OWN", "TOOL")
        self.release()

    def release(self) -> None:
        """Deploy each object again, and give each model other readers."""
        self.version += 1
        account = self.administrator.account
        for schema in ("TOOL_DB.OWN", "TOOL_DB.DECLARED"):
            account.by_hand(_RELEASE.format(schema=schema, version=self.version), "TOOL")
            for model in (f"TABLE {schema}.MODEL_T", f"VIEW {schema}.MODEL_V"):
                for role in map(quote, self.administrator.roles[:3]):
                    change = self.chance.choice(("GRANT SELECT ON {} TO ROLE {}", "REVOKE SELECT ON {} FROM ROLE {}"))
                    account.estate.sql(change.format(model, role), "TOOL")


def add_objects_of_snowflake(account: ImportedAccount) -> None:
    """Add objects with reserved names and others without an owner, and give SYSADMIN access to them."""
    for kind, name, rest in _OF_SNOWFLAKE:
        securable = kind.split()[-1]
        granted = f"ROLE {name}" if kind == "ROLE" else f"USAGE ON {securable} {name}"
        account.by_hand(f"CREATE {kind} {name} {rest}; GRANT {granted} TO ROLE SYSADMIN", "ACCOUNTADMIN")
        if "$" in name:
            account.by_hand(f"GRANT OWNERSHIP ON {securable} {name} TO ROLE SYSADMIN COPY CURRENT GRANTS")
        else:
            remove_owner(account.estate, securable, name)


def run_import(account: ImportedAccount, *options: str) -> str:
    """Import while Snowflake refuses each statement about an object that is skipped."""
    with failing_reads(account.estate, f'"[^" ]*({_SKIPPED})|^SHOW (TASKS|STREAMS)'):
        summary = account.run("import", *options).stdout
    assert not re.search(_SKIPPED, str(read_specs()))
    return summary


def assert_nothing_changes(account: ImportedAccount, administrator: Administrator, before: set[str]) -> None:
    account.wait_two_days()
    assert account.written == [], account.written
    assert administrator.access_graph() == before
    roles = (key for key in account.estate.keys if key.kind in ("AccountRole", "DatabaseRole"))
    conditions = (found for key in roles for found in account.estate.stored(key)["status"]["conditions"])
    undeclared = [found for found in conditions if (found["type"], found["status"]) == ("UndeclaredGrants", "True")]
    # Only the tool's grants stay undeclared, and no import is advised for them.
    messages = [found["message"] for found in undeclared]
    assert not [message for message in messages if "freehold import" in message or "TOOL_DB" not in message]


def is_subsequence(old: str, new: str) -> bool:
    """Return True if a text has only gained characters. An empty section loses its braces."""
    remaining = iter(new)
    return all(character in remaining for character in old.replace(": {}\n", ":\n"))


def check_account(seed: int) -> None:
    account = ImportedAccount()
    administrator = Administrator(account, Random(seed))  # noqa: S311
    administrator.build()
    tool = Tool(administrator, Random(seed))  # noqa: S311
    tool.install()
    add_objects_of_snowflake(account)
    graph = administrator.access_graph()
    run_import(account, "--namespace=n")
    account.apply()
    account.take_over()
    assert administrator.access_graph() == graph
    tool.release()
    graph = administrator.access_graph()
    assert_nothing_changes(account, administrator, graph)

    first, first_specs = read_files(), read_specs()
    administrator.change(8)
    graph = administrator.access_graph()
    run_import(account)
    run_import(account, "--role=*", "--database=*")
    second = read_files()
    assert [
        path for path, text in first.items() if "generated" not in path and not is_subsequence(text, second[path])
    ] == []
    assert first_specs.keys() <= read_specs().keys()
    assert "nothing to add" in run_import(account)
    assert read_files() == second
    account.apply()
    assert administrator.access_graph() == graph
    tool.release()
    assert_nothing_changes(account, administrator, administrator.access_graph())
    run_import(account)
    assert read_files() == second


@settings(max_examples=_EXAMPLES, phases=[Phase.generate], suppress_health_check=list(HealthCheck))
@given(st.integers(0, 2**32))
def test_import_changes_nothing_and_keeps_additions(seed: int) -> None:
    with TemporaryDirectory() as folder, contextlib.chdir(folder):
        check_account(seed)
