"""Tests that the dry run of `freehold plan` observes and plans, but writes nothing."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from tests.harness.fakes.dry_run import DryRunResult
from tests.harness.fakes.reconciler import CrashPoint, ReconcilerEnv
from tests.harness.tenants.memory_tenant import MemoryTenant

ADOPT: dict[str, Any] = {"managementPolicies": {"adoptionPolicy": "adopt"}}


def change_comment(env: ReconcilerEnv) -> None:
    env.edit(comment="new")


def drop_object(env: ReconcilerEnv) -> None:
    env.snowflake.rows.clear()


def request_recreation(env: ReconcilerEnv) -> None:
    env.annotate(confirm=env.edit(transient=True))


@pytest.mark.parametrize(
    ("change", "kind", "plan"),
    [
        (change_comment, "Database", ["ALTER DATABASE \"W\" SET COMMENT = 'new'"]),
        (drop_object, "Warehouse", ["CREATE WAREHOUSE \"W\" WAREHOUSE_TYPE = 'STANDARD' COMMENT = 'ours'"]),
        (request_recreation, "Database", ["CREATE OR REPLACE TRANSIENT DATABASE \"W\" COMMENT = 'ours'"]),
    ],
)
async def test_statements_are_planned_but_not_sent(
    change: Callable[[ReconcilerEnv], None], kind: str, plan: list[str]
) -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False), kind)
    await env.settle()
    change(env)
    assert await env.dry_run() == DryRunResult(plan)


@pytest.mark.parametrize("exists", [False, True])
async def test_new_resource_gets_no_claim_finalizer_or_object(exists: bool) -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False), "Database", ADOPT)
    if exists:
        env.snowflake.add_object("W", "theirs")
    planned = await env.dry_run()
    verb = "ALTER" if exists else "CREATE"
    assert [statement.split()[0] for statement in planned.statements] == [verb]
    assert not env.claims
    assert not env.snowflake.sent


async def test_object_in_sync_has_no_statements() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    await env.settle()
    assert await env.dry_run() == DryRunResult([])


async def test_foreign_object_is_still_reported() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    env.snowflake.add_object("W", "theirs")
    assert (await env.dry_run()).error.startswith("ResourceAlreadyExists")


async def test_deletion_plans_drop_and_keeps_resource() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    await env.settle()
    env.delete()
    assert await env.dry_run() == DryRunResult(['DROP WAREHOUSE "W"'])
    assert env.exists
    assert "W" in env.snowflake.rows


async def test_create_or_alter_is_planned_as_one_statement() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False), "Database", {"managementPolicies": {"createOrAlter": True}})
    await env.settle()
    change_comment(env)
    assert (await env.dry_run()).statements == ["CREATE OR ALTER DATABASE \"W\" COMMENT = 'new'"]


async def test_plan_includes_post_create_statements() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False), "Database", {"dropPublicSchemaOnCreation": True})
    planned = await env.dry_run()
    assert [statement.split(" COMMENT")[0] for statement in planned.statements] == [
        'CREATE DATABASE "W"',
        'DROP SCHEMA "W"."PUBLIC"',
    ]


@pytest.mark.parametrize("deleting", [False, True], ids=["recreation", "deletion"])
async def test_blocked_drop_is_not_planned(deleting: bool) -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False), "Database")
    await env.settle()
    env.delete() if deleting else request_recreation(env)
    env.snowflake.content = ({"name": "S"},)
    planned = await env.dry_run()
    assert planned.statements == []
    assert planned.error.startswith("DeleteBlocked")
    assert 'contains "S"' in planned.error


async def test_abandoned_resource_is_neither_finalized_nor_dropped() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    await env.settle()
    env.annotate(abandon_on_delete="true")
    env.delete()
    assert await env.dry_run() == DryRunResult([])
    assert env.exists
    assert env.claims


async def test_drop_intent_is_not_reported() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    await env.settle()
    (claim,) = env.claims
    claim["object"]["intent"] = "DROP"
    assert await env.dry_run() == DryRunResult([])


async def test_plan_includes_detach_statements_before_drop() -> None:
    tenant = MemoryTenant()
    policy = '"D"."PUBLIC"."P"'
    tenant.sql("GRANT APPLY MASKING POLICY ON ACCOUNT TO ROLE R")
    for each in ("WAREHOUSE W", "DATABASE D", f"MASKING POLICY {policy} AS (V VARCHAR) RETURNS VARCHAR -> V"):
        tenant.sql(f"CREATE {each}", role="R")
    tenant.warehouse = "W"
    spec = {"databaseName": "D", "schemaName": "PUBLIC", "name": "T", "maskingPolicies": [policy]}
    tag = await tenant.create("Tag", "tag", {**spec, "deletionPolicy": "Delete"})
    assert await tenant.planned(tenant.delete(tag)) == [
        f'ALTER TAG "D"."PUBLIC"."T" UNSET MASKING POLICY {policy}',
        'DROP TAG "D"."PUBLIC"."T"',
    ]
    await tenant.expect_deleted(tag)
