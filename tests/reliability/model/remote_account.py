"""An account in an emulator process, reached through the real driver."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from freehold.snowflake.client.credentials import Password
from freehold.snowflake.client.driver import Connection
from freehold.snowflake.client.session import Session
from freehold.snowflake.client.settings import ConnectionSettings
from freehold_devstack.snowflake.server.control_client import ControlApiError
from tests.harness.fakes.emulated_account import OUR_ROLE, ROLES, SEED_STATEMENTS, SqlConnection
from tests.harness.processes.emulator import EmulatorProcess

USER, PASSWORD = "U", "correct horse battery staple"

REMOTE_SEED = {
    "accounts": [
        {
            "roles": {role: dict(settings) for role, settings in ROLES.items()},
            "users": {USER: {"password": PASSWORD, "roles": [OUR_ROLE], "default_role": OUR_ROLE}},
            "statements": SEED_STATEMENTS,
        }
    ]
}

_STATEMENT_TIMEOUT = timedelta(seconds=60)


class RemoteAccount:
    """An account in a shared emulator. Creating an instance drops the objects of earlier runs."""

    def __init__(self, emulator: EmulatorProcess) -> None:
        self._emulator = emulator
        # Drop roles last, because dropping a role transfers its objects to another role.
        for kind in ("WAREHOUSE", "DATABASE", "ROLE"):
            for row in self.sql(f"SHOW {kind}S"):
                if row["owner"] and row["name"] not in ROLES:
                    self.sql(f'DROP {kind} "{row["name"]}"', role=row["owner"])
        self.sql(SEED_STATEMENTS[0])

    def sql(self, statement: str, role: str = "ACCOUNTADMIN") -> list[Mapping[str, Any]]:
        try:
            return list(self._emulator.sql(statement, role))
        except ControlApiError:
            return []

    async def connect(self) -> SqlConnection:
        emulator = self._emulator
        credential = Password("Secret n/default", PASSWORD)
        settings = ConnectionSettings(
            provider="n/default",
            account="FREEHOLD-DEVSTACK",
            host=emulator.host,
            port=emulator.port,
            user=USER,
            role=OUR_ROLE,
            warehouse=None,
            credential=credential,
            ca_bundle=emulator.ca,
        )
        connection = await Connection.open(settings, "model", _STATEMENT_TIMEOUT)
        await Session.set_up(connection, settings)
        return connection
