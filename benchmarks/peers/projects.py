"""The generated project of each peer, and the commands that preview and apply it."""

from __future__ import annotations

import random
from abc import ABC, abstractmethod
from pathlib import Path
from typing import Any

import yaml

from benchmarks.estate import create_account
from benchmarks.harness.installation import ROLE, TIMEOUT_SECONDS
from tests.harness.clients.programs import Clients
from tests.harness.permifrost.estate import generate
from tests.harness.permifrost.statements import entries
from tests.harness.processes.emulator import EmulatorProcess

WAREHOUSE = "WAREHOUSE_000"
PEER_USER = "DEPLOYER"
_PASSWORD = "Sesame0123456789"  # noqa: S105  # for the emulator


class Project(ABC):
    """The files of a peer in a folder. A `scale` of 1 is the recorded size.

    Attributes:
        peer: The name of the tool.
        role: The role that gets the added privilege. It has few grants, so that the peer has little to read.
        databases: Two databases that the role cannot use.
        import_options: Make `freehold import` include all that the peer manages.
    """

    peer: str
    role: str
    databases = ("RAW", "PROD")
    import_options: tuple[str, ...] = ()

    def __init__(self, emulator: EmulatorProcess, folder: Path, scale: float) -> None:
        self._emulator, self._folder, self._scale = emulator, folder, scale
        self._clients = Clients(emulator, PEER_USER, _PASSWORD, WAREHOUSE, timeout=TIMEOUT_SECONDS)

    def _create_user(self, role: str) -> None:
        self._emulator.sql(f"CREATE USER {PEER_USER} PASSWORD = '{_PASSWORD}'")
        self._emulator.sql(f"GRANT ROLE {role} TO USER {PEER_USER}")

    @abstractmethod
    def create(self) -> None:
        """Write the files, and apply all of them with the peer. This also compiles the peer's modules."""

    @abstractmethod
    def preview(self) -> None:
        """Compare all files with the account."""

    @abstractmethod
    def add_usage(self, database: str) -> None:
        """Edit the files, so that `role` has USAGE on a database."""

    @abstractmethod
    def apply(self) -> None:
        """Apply the edit."""


class PermifrostProject(Project):
    """The account of `benchmarks.estate --scale 0.2`: 80 roles, 50 users, 60 schemas and 600 tables."""

    peer, role = "Permifrost", "TEAM_000"

    @property
    def _file(self) -> Path:
        return self._folder / "roles.yml"

    def create(self) -> None:
        estate = generate(max(0.05, 0.2 * self._scale))
        create_account(self._emulator, estate)
        self._create_user("SECURITYADMIN")
        self._file.write_text(estate.text)
        self._clients.permifrost(self._file)

    def preview(self) -> None:
        self._clients.permifrost(self._file, "--dry")

    def add_usage(self, database: str) -> None:
        content = yaml.safe_load(self._file.read_text())
        entries(content, "roles")[self.role.lower()]["privileges"] = {"databases": {"read": [database.lower()]}}
        self._file.write_text(yaml.safe_dump(content))

    def apply(self) -> None:
        self._clients.permifrost(self._file, f"--role={self.role.lower()}")


class SnowddlProject(Project):
    """10 schemas with 200 tables and 50 views, 5 business roles, 10 users, and the roles that SnowDDL derives."""

    peer, role = "SnowDDL", "AUDITOR__T_ROLE"
    import_options = ("--kind=all",)
    _ADMIN = "SNOWDDL_ADMIN"

    def create(self) -> None:
        # SnowDDL requires a role that inherits these two, and a warehouse.
        self._emulator.sql(f"CREATE ROLE {self._ADMIN}", "USERADMIN")
        for role in ("SYSADMIN", "SECURITYADMIN"):
            self._emulator.sql(f"GRANT ROLE {role} TO ROLE {self._ADMIN}")
        self._emulator.sql(f"GRANT ROLE {self._ADMIN} TO ROLE {ROLE}")
        self._emulator.sql(f"CREATE WAREHOUSE {WAREHOUSE}", self._ADMIN)
        self._create_user(self._ADMIN)

        schemas = [f"{self.databases[each % 2]}.AREA_{each}" for each in range(max(2, round(10 * self._scale)))]
        for schema in schemas:
            self._write_schema(schema, tables=max(1, round(200 * self._scale / len(schemas))))
        teams = {
            f"team_{number}": {"schema_read": [read], "schema_write": [written], "warehouse_usage": [WAREHOUSE]}
            for number, (read, written) in enumerate(zip(schemas[::2], schemas[1::2], strict=False))
        }
        self._write("warehouse", {WAREHOUSE: {"size": "XSMALL"}})
        self._write("business_role", teams)
        self._write("user", {f"{team}_{name}": {"business_roles": [team]} for team in teams for name in "ab"})
        self._write_auditor({})
        self._clients.snowddl(self._folder, "--apply-unsafe", role=self._ADMIN)

    def preview(self) -> None:
        output = self._clients.snowddl(self._folder, role=self._ADMIN, action="plan")
        if "Suggested 0 DDL queries" not in output:
            raise RuntimeError(f"the plan of SnowDDL has changes:\n{output}")

    def add_usage(self, database: str) -> None:
        self._write_auditor({"DATABASE:USAGE": [database]})

    def apply(self) -> None:
        self._clients.snowddl(self._folder, role=self._ADMIN)

    def _write_auditor(self, grants: dict[str, list[str]]) -> None:
        self._write("technical_role", {"auditor": {"grants": {"WAREHOUSE:MONITOR": [WAREHOUSE], **grants}}})

    def _write_schema(self, schema: str, tables: int) -> None:
        """Write tables that each refer to an earlier one, and a view of every fourth."""
        folder, chance = schema.replace(".", "/"), random.Random(schema)  # noqa: S311  # test data
        columns = {
            "id": "NUMBER(38,0) NOT NULL",
            "parent_id": "NUMBER(38,0)",
            "name": "VARCHAR(255)",
            "amount": "NUMBER(12,2)",
            "created_at": "TIMESTAMP_NTZ(3)",
        }
        for number in range(tables):
            table: dict[str, Any] = {"columns": columns, "primary_key": ["id"]}
            if number:
                parent = f"table_{chance.randrange(number)}"
                table["foreign_keys"] = [{"columns": ["parent_id"], "ref_table": parent, "ref_columns": ["id"]}]
            self._write(f"{folder}/table/table_{number}", table)
        for number in range(0, tables, 4):
            text = f"SELECT id, name FROM {schema}.table_{number}"  # noqa: S608  # test data
            self._write(f"{folder}/view/view_{number}", {"text": text})

    def _write(self, name: str, content: object) -> None:
        file = self._folder / f"{name}.yaml"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(yaml.safe_dump(content, sort_keys=False))
