"""Tests for create-only fields that Snowflake does not return, and for unsupported target tables."""

from __future__ import annotations

from typing import Any

import pytest

from freehold import fingerprint, recreation
from freehold.kinds.registry import KINDS
from freehold.kube.objects import Key
from freehold.observation import Observation
from freehold.snowflake.client import SnowflakeClient
from tests.harness.rig import Rig

Tree = dict[str, Any]

HERE = {"databaseName": "D", "schemaName": "PUBLIC", "name": "X"}
BASES: dict[str, Tree] = {
    "Sequence": HERE,
    "StreamOnTable": {**HERE, "tableName": "T"},
    "FunctionSQL": {**HERE, "returns": "INT", "body": "1"},
    "ProcedureSQL": {**HERE, "returns": "INT", "body": "BEGIN RETURN 1; END"},
    "TableConstraint": {"name": "X", "type": "UNIQUE", "tableName": "D.PUBLIC.T", "columns": ["N"]},
}
CHANGES = [
    ("Sequence", {}, {"start": 7}, "START = 7"),
    ("StreamOnTable", {}, {"showInitialRows": True}, "SHOW_INITIAL_ROWS = TRUE"),
    ("StreamOnTable", {}, {"at": {"offset": 0}}, "OFFSET => 0"),
    ("FunctionSQL", *({"arguments": [{"name": "A", "type": "INT", "defaultValue": it}]} for it in "12"), "DEFAULT 2"),
    ("FunctionSQL", {}, {"volatility": "IMMUTABLE"}, "IMMUTABLE"),
    ("ProcedureSQL", {}, {"nullInputBehavior": "STRICT"}, "RETURNS NULL ON NULL INPUT"),
    ("TableConstraint", {}, {"properties": {"initially": "IMMEDIATE"}}, "INITIALLY IMMEDIATE"),
]


@pytest.fixture
def rig() -> Rig:
    rig = Rig(["CREATE ROLE R", "GRANT CREATE DATABASE, RESOLVE ALL ON ACCOUNT TO ROLE R"])
    for each in ("DATABASE D", "TABLE D.PUBLIC.T (N INT)"):
        rig.sql(f"CREATE {each}", "R")
    return rig


def order(rig: Rig, key: Key) -> None:
    kind, stored = KINDS[key.kind], rig.stored(key)
    spec_hash = fingerprint.spec_hash(kind, kind.spec.model_validate(stored["spec"]))
    stored["metadata"]["annotations"] = {recreation.FORCE_NEW_ANNOTATION: spec_hash}


@pytest.mark.parametrize(("kind", "before", "after", "said"), CHANGES, ids=str)
async def test_change_is_rejected_until_force_new_is_set(
    rig: Rig, kind: str, before: Tree, after: Tree, said: str
) -> None:
    old, new = (KINDS[kind].spec.model_validate(BASES[kind] | each) for each in (before, after))
    assert len(recreation.recreate_errors(KINDS[kind], old, new)) == 1
    key = rig.apply(kind, "x", BASES[kind] | before)
    await rig.work(key)
    rig.stored(key)["spec"] = BASES[kind] | after
    assert not await rig.work(key, key)
    assert rig.trouble(key).startswith("ImmutableField")
    order(rig, key)
    dropped, created = await rig.work(key)
    assert ("DROP" in dropped, said in created, rig.trouble(key)) == (True, True, "")
    assert (await rig.work(key), rig.trouble(key)) == ([], "")


async def test_nothing_is_dropped_when_applied_hash_is_lost(rig: Rig) -> None:
    key = rig.apply("Sequence", "x", {**HERE, "start": 7})
    await rig.work(key)
    del rig.stored(key)["status"]
    order(rig, key)
    assert (await rig.work(key, key), rig.trouble(key)) == ([], "")


@pytest.mark.parametrize(("kind", "sort"), [("TableConstraint", "hybrid"), ("StreamOnTable", "event")])
async def test_unsupported_table_type_is_rejected(
    rig: Rig, monkeypatch: pytest.MonkeyPatch, kind: str, sort: str
) -> None:
    observe = SnowflakeClient.observe

    async def flagged(*given: Any, **named: Any) -> Observation | None:
        """Set the flag in the row. The emulator returns the column but has no such tables."""
        seen = await observe(*given, **named)
        return Observation({**seen.row, f"is_{sort}": "Y"}) if seen and f"is_{sort}" in seen.row else seen

    monkeypatch.setattr(SnowflakeClient, "observe", flagged)
    key = rig.apply(kind, "x", BASES[kind])
    assert not await rig.work(key)
    assert f"{sort} table" in rig.trouble(key)
