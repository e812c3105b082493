"""Tests that CloudNativePG admits all desired objects and that its defaults are not treated as drift."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any

import pytest

from freehold.kube.objects import Object
from freehold.postgres import actions, managed_roles, wanted
from freehold.postgres.cluster_status import RoleOwner
from freehold.postgres.common import CLUSTERS, DATABASES
from freehold.postgres.database import DatabaseDefinition
from freehold.postgres.names import MAX_NAME_LENGTH, ClusterNames, DatabaseNames
from freehold.postgres.normal_form import build_merge_patch
from freehold.postgres.objects import BACKUPS, SCHEDULED_BACKUPS, ChildOwner
from tests.integration.postgres.clusters.team import Team, condition
from tests.unit.postgres.specs import FULL, FULL_CLASS, FULL_CNPG, NIGHTLY, STORE, effective


def _admitted(team: Team, made: wanted.DesiredObject) -> Object:
    """Create an object as a dry run and return it. Assert that no field is pruned and no patch is needed."""
    stored = team.runner.run(team.kube.create(made.resource_type, made.body, team.namespace, dry_run=True))
    assert _holds(stored.spec, made.body["spec"]), "the schema has pruned a field"
    assert build_merge_patch(made.fields, made.body, stored) is None
    return stored


def _holds(stored: Any, asked: Any) -> bool:
    if isinstance(asked, dict):
        return all(name in stored and _holds(stored[name], value) for name, value in asked.items())
    if isinstance(asked, list):
        return all(any(_holds(there, each) for there in stored) for each in asked)
    return bool(stored == asked)


def _cluster(team: Team, **spec: Any) -> wanted.DesiredObject:
    owner = ChildOwner(CLUSTERS, team.namespace, "orders", "u-1")
    return next(wanted.desired_cluster_objects(effective(**spec), owner, "orders-secret", None))


def test_fully_configured_cluster_is_admitted_and_never_rewritten(team: Team) -> None:
    team.install_object_stores()
    store = {**STORE, "endpointURL": "https://s3.example", "wal": {"compression": "gzip"}, "retentionPolicy": "7d"}
    backup = {**FULL_CNPG["backup"], "barmanObjectStore": store}
    team.provide(FULL_CLASS, **{**FULL_CNPG, "connectionPooler": {}, "backup": backup})
    asked = {actions.RESTART_ANNOTATION: "1", actions.BACKUP_ANNOTATION: "1"}
    declare = partial(team.declare, "orders", annotations=asked, **{**FULL, "hibernated": False})
    declare()
    for type_, reason in (
        ("BackupReady", "BackupConfigured"),
        ("Provisioned", "ClusterAsDeclared"),
        ("RequestsDone", "NothingAsked"),
    ):
        team.says("orders", type_, reason)
    assert {each.spec["method"] for each in team.all(BACKUPS)} == {"volumeSnapshot", "plugin"}
    for path, name in wanted.optional_children(ClusterNames(team.namespace, "orders")):
        team.there(path, name)
    # Any further write by the controller is now denied and would show in the conditions.
    team.forbid_writes()
    declare(allowedNamespaces=["shop"])
    found = team.there(CLUSTERS, "orders", lambda each: condition(each, "Ready"))
    assert [each for each in found.status["conditions"] if "Refused" in each["reason"]] == []
    declare(instances=5)
    team.says("orders", "Provisioned", "Refused")


SOURCES: Mapping[str, dict[str, Any]] = {
    "a running cluster": {"cluster": {"name": "older"}},
    "a snapshot": {"volumeSnapshot": {"storage": "data"}},
    "snapshots of data and log": {"volumeSnapshot": {"storage": "data", "walStorage": "log"}},
    "an archive": {"objectStorage": {"serverName": "older"}},
    **{
        f"an archive up to a {type_}": {
            "objectStorage": {"serverName": "older"},
            "recoveryTarget": {"type": type_, "value": value},
        }
        for type_, value in (("time", "2026-09-30T02:15:00Z"), ("lsn", "16/B374D848"))
    },
    **{
        f"a snapshot and its archive, {target['type']}": {
            "volumeSnapshot": {"storage": "data", "walArchive": {"serverName": "older"}},
            "recoveryTarget": target,
        }
        for target in ({"type": "xid", "value": "1234"}, {"type": "name", "value": "release"}, {"type": "immediate"})
    },
}


@pytest.mark.parametrize("source", SOURCES)
def test_each_restore_source_is_admitted_without_default_app_database(team: Team, source: str) -> None:
    stored = _admitted(team, _cluster(team, walStorage="10Gi", backup=NIGHTLY, bootstrapFrom=SOURCES[source]))
    (bootstrap,) = stored.spec["bootstrap"].values()
    assert (bootstrap["database"], bootstrap["owner"], bootstrap["secret"]) == (
        "postgres",
        "postgres",
        {"name": "orders-secret"},
    )


def test_fully_configured_database_is_admitted(team: Team) -> None:
    entry = DatabaseDefinition.model_validate(
        {"name": "kv", "schemas": ["reports"], "extensions": ["pgcrypto"], "template": "template0", "encoding": "UTF8"}
        | {"localeProvider": "icu", "icuLocale": "de", "icuRules": "&a<b", "localeCollate": "C", "localeCType": "C"}
        | {"isTemplate": False, "allowConnections": True, "connectionLimit": 9, "tablespace": "fast"}
    )
    names = DatabaseNames(team.namespace, "app", "kv", team.namespace)
    _admitted(
        team, wanted.desired_database(entry, names, "orders", ChildOwner(DATABASES, team.namespace, "app", "u-2"), None)
    )


def test_roles_are_admitted_and_defaults_need_no_second_patch(team: Team) -> None:
    owner = RoleOwner(namespace=team.namespace, name="app", uid="u-2")
    intents = (
        managed_roles.RoleIntent("kv_rw", "app-kv-rw"),
        managed_roles.RoleIntent("kv_ro", "app-kv-ro", exists=False),
    )
    claimant = managed_roles.RoleRequester(owner, datetime.now(UTC), intents)
    arbitration = managed_roles.merge_roles([claimant], managed_roles.RoleState({"kv_ro": owner, "kv_rw": owner}))
    made = _cluster(team)
    made.body["spec"]["managed"] = {"roles": list(arbitration.items)}
    stored = _admitted(team, made)
    assert [each["connectionLimit"] for each in stored.spec["managed"]["roles"]] == [-1, -1]
    assert arbitration.build_patch(stored) is None


def test_cluster_with_longest_name_gets_servers_poolers_and_backups(team: Team) -> None:
    names = ClusterNames(team.namespace, "o" * MAX_NAME_LENGTH)
    team.provide(connectionPooler={"instances": 1}, backup={"volumeSnapshot": {}})
    team.declare(names.cluster, connectionPooler={"enabled": True}, backup=NIGHTLY)
    team.says(names.cluster, "PoolerReady", "AllInstancesReady")
    team.there(SCHEDULED_BACKUPS, names.snapshot_backup, lambda each: each.status.get("lastCheckTime"))
    yesterday = {"lastCheckTime": (datetime.now(UTC) - timedelta(days=1)).strftime("%FT%TZ")}
    team.patch(SCHEDULED_BACKUPS, names.snapshot_backup, {"status": yesterday}, status=True)
    team.there(
        CLUSTERS, names.cluster, lambda each: each.status["backupStatus"]["volumeSnapshot"].get("lastScheduleTime")
    )
    assert {len(each.name) <= 63 for each in team.all(BACKUPS)} == {True}
