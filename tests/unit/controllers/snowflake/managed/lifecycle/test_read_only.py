"""Tests that ReadOnly mode observes and plans but writes only status."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import Any

import pytest

from freehold.telemetry.metrics import REGISTRY
from freehold_controllers.runtime.worker import RetryableError
from tests.harness.fakes.reconciler import IN_FLIGHT_SECONDS, CrashPoint, ReconcilerEnv
from tests.harness.tenants.memory_tenant import MemoryTenant

ADOPT: dict[str, Any] = {"managementPolicies": {"adoptionPolicy": "adopt"}}


def planned_count(kind: str, verb: str) -> float:
    return REGISTRY.get_sample_value("freehold_planned_statements", {"kind": kind, "verb": verb}) or 0.0


async def reconcile_read_only(env: ReconcilerEnv) -> list[str]:
    """Reconcile once in ReadOnly mode and return the API writes other than status updates."""
    env.read_only = True
    written: list[str] = []

    def record_write(verb: str, plural: str, _name: str) -> None:
        if verb not in ("get", "list", "apply"):
            written.append(f"{verb} {plural}")

    env.kube.before_request = record_write
    with suppress(RetryableError):
        await env.new_reconciler()(env.key)
    return written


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
        (drop_object, "Warehouse", ["CREATE WAREHOUSE \"W\" COMMENT = 'ours'"]),
        (request_recreation, "Database", ["CREATE OR REPLACE TRANSIENT DATABASE \"W\" COMMENT = 'ours'"]),
    ],
)
async def test_statements_are_planned_but_not_sent(
    change: Callable[[ReconcilerEnv], None], kind: str, plan: list[str]
) -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False), kind)
    await env.settle()
    change(env)
    sent, verb = env.writes, plan[-1].split()[0]
    # The metric is global, and other tests leave plans behind.
    planned = planned_count(kind, verb)
    assert await reconcile_read_only(env) == []
    assert env.writes == sent
    assert env.status["plan"] == plan
    assert env.conditions["Synced"]["reason"] == "ReadOnly"
    assert planned_count(kind, verb) == planned + 1
    env.read_only = False
    await env.settle()
    assert "plan" not in env.status


@pytest.mark.parametrize("exists", [False, True])
async def test_new_resource_gets_no_claim_finalizer_or_object(exists: bool) -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False), "Database", ADOPT)
    if exists:
        env.snowflake.add_object("W", "theirs")
    assert await reconcile_read_only(env) == []
    verb = "ALTER" if exists else "CREATE"
    assert [statement.split()[0] for statement in env.status["plan"]] == [verb]
    assert not env.claims
    assert not env.snowflake.sent


async def test_object_in_sync_is_ready() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    await env.settle()
    assert await reconcile_read_only(env) == []
    assert env.reason == "Available"
    assert env.conditions["Synced"]["status"] == "True"


async def test_foreign_object_is_still_reported() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    env.snowflake.add_object("W", "theirs")
    assert await reconcile_read_only(env) == []
    assert env.reason == "ResourceAlreadyExists"


async def test_deletion_plans_drop_and_keeps_resource() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    await env.settle()
    env.delete()
    assert await reconcile_read_only(env) == []
    assert env.exists
    assert env.status["plan"] == ['DROP WAREHOUSE "W"']
    assert "W" in env.snowflake.rows


async def test_create_or_alter_is_planned_as_one_statement() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False), "Database", {"managementPolicies": {"createOrAlter": True}})
    await env.settle()
    change_comment(env)
    await reconcile_read_only(env)
    assert env.status["plan"] == ["CREATE OR ALTER DATABASE \"W\" COMMENT = 'new'"]


async def test_plan_includes_post_create_statements() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False), "Database", {"dropPublicSchemaOnCreation": True})
    await reconcile_read_only(env)
    assert [statement.split(" COMMENT")[0] for statement in env.status["plan"]] == [
        'CREATE DATABASE "W"',
        'DROP SCHEMA "W"."PUBLIC"',
    ]


@pytest.mark.parametrize("deleting", [False, True], ids=["recreation", "deletion"])
async def test_blocked_drop_is_not_planned(deleting: bool) -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False), "Database")
    await env.settle()
    env.delete() if deleting else request_recreation(env)
    env.snowflake.content = ({"name": "S"},)
    assert await reconcile_read_only(env) == []
    assert "plan" not in env.status
    assert env.reason == "DeleteBlocked"
    assert 'contains "S"' in env.message


async def test_abandoned_resource_is_neither_finalized_nor_dropped() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    await env.settle()
    env.annotate(abandon_on_delete="true")
    env.delete()
    assert await reconcile_read_only(env) == []
    assert env.exists
    assert env.claims
    assert "plan" not in env.status
    assert "the finalizer is not removed" in env.message


async def test_deletion_message_does_not_suggest_abandon() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    await env.settle()
    env.delete()
    await reconcile_read_only(env)
    assert env.reason == "ReadOnly"
    assert env.conditions["DeleteBlocked"]["status"] == "True"
    assert "abandon-on-delete" not in env.message


async def test_expired_drop_intent_is_not_reported() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    await env.settle()
    (claim,) = env.claims
    claim["object"]["intent"] = "DROP"
    env.monotonic = -IN_FLIGHT_SECONDS
    env.read_only = True
    reconciler = env.new_reconciler()
    with pytest.raises(RetryableError, match="an earlier DROP of"):
        await reconciler(env.key)
    env.monotonic = 0.0
    await reconciler(env.key)
    assert env.reason == "Available"


async def test_resource_without_object_keeps_finalizer_and_reports_why() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    env.snowflake.add_object("W", "theirs")
    await env.settle()
    env.delete()
    await reconcile_read_only(env)
    assert env.exists
    assert "the finalizer is kept until the controllers run in ReadWrite" in env.message
    env.read_only = False
    await env.settle()
    assert not env.exists


async def test_planned_statements_metric_decreases_when_plan_is_cleared() -> None:
    env = ReconcilerEnv(CrashPoint(0, done=False))
    await env.settle()
    env.edit(comment="new")
    env.read_only = True
    reconciler = env.new_reconciler()
    before = planned_count("Warehouse", "ALTER")
    await reconciler(env.key)
    assert planned_count("Warehouse", "ALTER") == before + 1
    env.edit(comment="ours")
    await reconciler(env.key)
    assert planned_count("Warehouse", "ALTER") == before


async def test_plan_includes_detach_statements_before_drop(tenant: MemoryTenant) -> None:
    policy = '"D"."PUBLIC"."P"'
    tenant.sql("GRANT APPLY MASKING POLICY ON ACCOUNT TO ROLE R")
    for each in ("WAREHOUSE W", "DATABASE D", f"MASKING POLICY {policy} AS (V VARCHAR) RETURNS VARCHAR -> V"):
        tenant.sql(f"CREATE {each}", role="R")
    tenant.warehouse = "W"
    spec = {"databaseName": "D", "schemaName": "PUBLIC", "name": "T", "maskingPolicies": [policy]}
    tag = await tenant.create("Tag", "tag", {**spec, "deletionPolicy": "Delete"})
    await tenant.reconcile(tenant.delete(tag), read_only=True)
    assert tenant.stored(tag)["status"]["plan"] == [
        f'ALTER TAG "D"."PUBLIC"."T" UNSET MASKING POLICY {policy}',
        'DROP TAG "D"."PUBLIC"."T"',
    ]
    await tenant.expect_deleted(tag)
