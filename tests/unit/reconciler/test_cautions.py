"""Tests for warning events about changes that affect the object of another resource."""

from __future__ import annotations

import pytest

from tests.harness.rig import Rig

PLACE = {"databaseName": "D", "schemaName": "PUBLIC"}


@pytest.fixture
def rig() -> Rig:
    rig = Rig(["CREATE ROLE R", "CREATE ROLE HEIR", "GRANT CREATE DATABASE, MANAGE GRANTS ON ACCOUNT TO ROLE R"])
    for each in ("CREATE DATABASE D", "CREATE SEQUENCE D.PUBLIC.OTHER"):
        rig.sql(each, "R")
    rig.watched = ("Sequence", "Table")
    return rig


@pytest.mark.parametrize(
    ("named", "account", "warned"),
    [
        ("d.public.ids", "O.A", True),
        ("D.PUBLIC.OTHER", "O.A", False),
        ("D.PUBLIC.IDS", "O.B", False),
        ('"', "O.A", False),
    ],
)
async def test_dropping_sequence_used_by_table_warns(rig: Rig, named: str, account: str, warned: bool) -> None:
    sequence = rig.apply("Sequence", "ids", {**PLACE, "name": "IDS"})
    table = rig.apply(
        "Table", "t", {**PLACE, "name": "T", "columns": [{"name": "ID", "type": "INT", "sequence": named}]}
    )
    await rig.work(sequence, table)
    rig.stored(table)["status"]["account"] = account
    assert await rig.work(rig.delete(sequence)) == ['DROP SEQUENCE "D"."PUBLIC"."IDS"']
    assert ("StillNamed" in dict(rig.events), rig.stored(sequence)) == (warned, {})


@pytest.mark.parametrize(("role", "owner", "warnings"), [("R", "HEIR", 1), ("R", "R", 0), (None, "HEIR", 0)])
async def test_ownership_transfer_away_from_use_role_warns_once(
    rig: Rig, role: str | None, owner: str, warnings: int
) -> None:
    sequence = rig.apply("Sequence", "ids", {**PLACE, "name": "IDS", "useRole": role})
    spec = {"objectType": "SEQUENCE", "objectName": "D.PUBLIC.IDS", "accountRole": owner}
    transfer = rig.apply("GrantOwnership", "ids", spec)
    await rig.work(sequence, transfer, transfer)
    assert not rig.trouble(transfer)
    assert [reason for reason, _ in rig.events].count("OwnersDisagree") == warnings
