"""Tests for admission of FieldExport and SQLStatement."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pytest

from freehold.kinds.resources import CUSTOM_KINDS
from freehold.kube.objects import Object
from freehold_webhook.review import AdmissionRequest, AdmissionResult, Cause, Outcome
from tests.unit.webhook.test_admission import World

EXPORT: Mapping[str, Any] = {
    "from": {"resource": {"kind": "Warehouse", "name": "wh"}, "path": ".status.showOutput"},
    "to": {"kind": "ConfigMap", "name": "wh-info", "key": "show.json"},
}


@pytest.fixture
def world() -> World:
    return World()


async def ask(
    world: World, name: str, spec: Mapping[str, Any], old: Mapping[str, Any] | None = None, *, kind: str = "FieldExport"
) -> AdmissionResult:
    path = CUSTOM_KINDS[kind].resource.path

    def resource(of: Mapping[str, Any]) -> Object:
        metadata = {"name": name, "namespace": "a", "uid": name}
        return Object({"apiVersion": path.api_version, "kind": kind, "metadata": metadata, "spec": of})

    new, before = resource(spec), None if old is None else resource(old)
    operation = "CREATE" if old is None else "UPDATE"
    request = AdmissionRequest("7", operation, path.group, kind, "a", "", "jane", False, new, before)  # type: ignore[arg-type]
    return await world.admission.review(request)


async def test_second_export_to_same_key_is_denied(world: World) -> None:
    assert (await ask(world, "first", EXPORT)).outcome is Outcome.ALLOWED
    world.kube.put(CUSTOM_KINDS["FieldExport"].resource.path, "first", "a", spec=dict(EXPORT))
    verdict = await ask(world, "second", EXPORT)
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.CONFLICT)
    assert 'KEY "show.json" OF CONFIGMAP "a"."wh-info"' in verdict.message
    assert "is owned by FieldExport a/first" in verdict.message


async def test_export_to_another_key_is_allowed(world: World) -> None:
    await ask(world, "first", EXPORT)
    other = {**EXPORT, "to": {**EXPORT["to"], "key": "other.json"}}
    assert (await ask(world, "second", other)).outcome is Outcome.ALLOWED


async def test_sensitive_export_to_config_map_is_denied(world: World) -> None:
    source = {"resource": {"kind": "Table", "name": "t"}, "path": ".status.showOutput.cluster_by"}
    bad = {**EXPORT, "from": source}
    verdict = await ask(world, "x", bad)
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.INVALID)
    assert "is sensitive: set spec.to.kind to Secret" in verdict.message
    # An error that the old spec already had is only a warning.
    verdict = await ask(world, "x", {**bad, "refreshInterval": "5m"}, bad)
    assert verdict.outcome is Outcome.ALLOWED
    assert "is sensitive" in verdict.warnings[0]


async def test_update_without_new_claims_writes_nothing(world: World) -> None:
    await ask(world, "x", EXPORT)
    written = len(world.kube.writes)
    changed = {**EXPORT, "from": {**EXPORT["from"], "path": ".status.account"}}
    assert (await ask(world, "x", changed, EXPORT)).outcome is Outcome.ALLOWED
    assert len(world.kube.writes) == written


PROVIDED: Mapping[str, Any] = {"providerRef": {"name": "default", "namespace": "platform"}}


async def statement(world: World, execute: str, old: str | None = None, **spec: Any) -> AdmissionResult:
    before = None if old is None else {**PROVIDED, "execute": old}
    return await ask(world, "x", {**PROVIDED, "execute": execute, **spec}, before, kind="SQLStatement")


@pytest.mark.parametrize(
    ("execute", "why"),
    [
        ("DROP TABLE DB.SC.OLD", "set dangerousAllowDestructive to true"),
        ("USE ROLE x", "it changes a session"),
        ("SELECT 'x", "has no certain end"),
    ],
)
async def test_invalid_script_is_denied(world: World, execute: str, why: str) -> None:
    verdict = await statement(world, execute)
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.INVALID)
    assert why in verdict.message


async def test_statement_claims_nothing_at_admission(world: World) -> None:
    assert (await statement(world, "INSERT INTO t SELECT 1")).outcome is Outcome.ALLOWED
    assert world.claims == {}


async def test_statement_respects_provider_allowlists(world: World) -> None:
    world.provider(allowedDatabases=["OURS"])
    verdict = await statement(world, "INSERT INTO t SELECT 1", context={"database": "THEIRS"})
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, "DatabaseNotAllowed")
    verdict = await statement(world, "INSERT INTO t SELECT 1", useRole="ACCOUNTADMIN")
    assert verdict.cause == "RoleNotAllowed"


async def test_creating_object_of_managed_kind_warns(world: World) -> None:
    (warning,) = (await statement(world, "CREATE DATABASE d")).warnings
    assert "makes what a Database stands for" in warning
