"""The emulated Snowflake account of the chart tests."""

from __future__ import annotations

import json

from tests.harness.processes.emulator import EmulatorProcess

PASSWORD = "correct horse battery staple"
SEED = {
    "accounts": [
        {
            "roles": {"FREEHOLD": {"granted_to": ["SYSADMIN"]}},
            "users": {"ANNA": {"password": PASSWORD, "roles": ["FREEHOLD"], "default_role": "FREEHOLD"}},
            "statements": ["GRANT CREATE DATABASE, RESOLVE ALL ON ACCOUNT TO ROLE FREEHOLD"],
        }
    ]
}


def creators(emulator: EmulatorProcess, database: str) -> set[str]:
    """Return the IDs of the installations that sent CREATE for a database."""
    sent = (entry for entry in emulator.since() if entry.text.startswith(f'CREATE DATABASE "{database}"'))
    return {json.loads(entry.query_tag)["freehold"] for entry in sent}
