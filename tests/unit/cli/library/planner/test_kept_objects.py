"""Tests that `freehold plan` shows the objects that a deletion, move or rename keeps."""

from __future__ import annotations

import pytest

from freehold.kube.objects import Key
from freehold_cli.library.planning.output import PlanAction
from tests.harness.fakes.estate import Estate

IN_SCHEMA = {"databaseName": "D", "schemaName": "PUBLIC"}


async def test_kept_table_and_its_attached_policy_are_shown() -> None:
    estate = Estate(["CREATE ROLE R", "GRANT CREATE DATABASE, CREATE WAREHOUSE ON ACCOUNT TO ROLE R"])
    for each in ("DATABASE D", "WAREHOUSE W"):
        estate.sql(f"CREATE {each}", "R")
    estate.warehouse = "W"
    estate.apply_provider_config(deletion={})
    signature = [{"name": "V", "type": "VARCHAR"}]
    estate.apply("MaskingPolicy", "p", {**IN_SCHEMA, "name": "P", "signature": signature, "body": "'*'"})
    columns = [{"name": "A", "type": "VARCHAR", "maskingPolicy": {"policy": "D.PUBLIC.P"}}]
    estate.apply("Table", "t", {**IN_SCHEMA, "name": "T", "columns": columns})
    await estate.settle()
    planned = await estate.plan({Key("Sequence", "n", "s"): {**IN_SCHEMA, "name": "S"}}, prune=True)
    entries = {each.resource.name: each for each in planned}
    assert (entries["t"].action, "is retained" in entries["t"].reason) == (PlanAction.NONE, True)
    assert (entries["p"].action, entries["p"].statements) == (PlanAction.NONE, ())
    assert "it is still attached to an object" in entries["p"].reason


GRANT = "GrantPrivilegesToAccountRole"
ON_DATABASE = {"accountRole": "READER", "onAccountObject": {"objectType": "DATABASE", "objectName": "D"}}


@pytest.mark.parametrize("target", ["a", "z"])
@pytest.mark.parametrize("prune", [False, True])
async def test_grant_that_moves_to_another_resource_is_not_revoked(target: str, *, prune: bool) -> None:
    estate = Estate(["CREATE ROLE R", "CREATE ROLE READER", "GRANT CREATE DATABASE ON ACCOUNT TO ROLE R"])
    estate.sql("CREATE DATABASE D", "R")
    source = estate.apply(GRANT, "m", {**ON_DATABASE, "privileges": ["MONITOR", "MODIFY", "USAGE"]})
    await estate.settle()
    specs = {Key(GRANT, "n", target): {**ON_DATABASE, "privileges": ["MONITOR", "USAGE"][: 1 + prune]}}
    if not prune:
        specs[source] = {**ON_DATABASE, "privileges": ["USAGE"]}
    planned = await estate.plan(specs, prune=prune)
    changes = [each.statements for each in planned if each.action is not PlanAction.NONE]
    assert changes == [('REVOKE MODIFY ON DATABASE "D" FROM ROLE "READER"',)]
    (reason,) = (each.reason for each in planned if each.resource == source)
    assert reason.startswith(('MONITOR ON DATABASE "D"', 'USAGE ON DATABASE "D"'))
    assert reason.endswith(f"is kept, and moves to {GRANT} n/{target}")


async def test_removed_privileges_are_revoked_with_one_statement() -> None:
    estate = Estate(["CREATE ROLE R", "CREATE ROLE READER", "GRANT CREATE DATABASE ON ACCOUNT TO ROLE R"])
    estate.sql("CREATE DATABASE D", "R")
    key = estate.apply(GRANT, "g", {**ON_DATABASE, "privileges": ["MONITOR", "MODIFY", "USAGE"]})
    await estate.settle()
    spec, revoke = {**ON_DATABASE, "privileges": ["USAGE"]}, 'REVOKE MODIFY, MONITOR ON DATABASE "D" FROM ROLE "READER"'
    planned = await estate.plan({key: spec})
    assert [(each.action, each.statements) for each in planned] == [(PlanAction.ALTER, (revoke,))]
    assert await estate.reconcile(estate.apply(GRANT, "g", spec)) == [revoke]


async def test_planned_rename_is_listed_once_and_its_dependents_have_no_warning() -> None:
    estate = Estate(["CREATE ROLE R", "GRANT CREATE DATABASE ON ACCOUNT TO ROLE R"])
    database = estate.apply("Database", "d", {"name": "A1"})
    schema = estate.apply("Schema", "s", {"name": "S", "databaseName": "A1"})
    await estate.settle()
    specs = {database: {"name": "A2", "previousName": "A1"}, schema: {"name": "S", "databaseName": "A2"}}
    rename, dependent = await estate.plan(specs)
    assert (rename.action, dependent.action, dependent.notes) == (PlanAction.RENAME, PlanAction.NONE, ())
