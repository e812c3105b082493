"""Backups, bootstrap sources and one-time operations requested by annotation."""

from freehold.postgres import actions
from freehold.postgres.objects import (
    BACKUPS,
    CNPG_CLUSTERS,
    OBJECT_STORES,
    SCHEDULED_BACKUPS,
)
from freehold.postgres.phases import HEALTHY_PHASE, RESTARTED_AT
from tests.unit.postgres.scenarios.clusters import annotate, furnish
from tests.unit.postgres.scenarios.world import World


async def test_snapshots_with_default_settings_can_be_enabled_later(running: World) -> None:
    furnish(running)
    await running.run(0)
    assert "volumeSnapshot" in running.get(CNPG_CLUSTERS).spec["backup"]


async def test_schedule_times_are_reported_in_status(furnished: World) -> None:
    times = {"lastScheduleTime": "2026-11-30T02:00:00Z", "nextScheduleTime": "2026-12-01T02:00:00Z"}
    furnished.edit(SCHEDULED_BACKUPS, "orders-backup", status=times)
    await furnished.run(0)
    told = furnished.get().status["backupStatus"]
    assert told == {"volumeSnapshot": {"enabled": True, **times}, "objectStore": {"enabled": True}}


async def test_missing_plugin_blocks_only_backups_until_installed(world: World) -> None:
    world.uninstall(OBJECT_STORES)
    furnish(world)
    await world.run()
    assert "install the Barman Cloud plugin" in world.says("Ready")
    assert world.says("BackupReady").startswith("False")
    assert world.get(CNPG_CLUSTERS).status["phase"] == HEALTHY_PHASE
    world.install(OBJECT_STORES)
    await world.run()
    assert world.ready()
    assert world.get(CNPG_CLUSTERS).spec["plugins"]


async def test_failing_wal_archiving_produces_warning(furnished: World) -> None:
    failing = {"type": "ContinuousArchiving", "status": "False", "message": "Expected empty archive"}
    furnished.edit(CNPG_CLUSTERS, status={"conditions": [failing]})
    await furnished.run(0)
    assert "Expected empty archive" in furnished.says("BackupReady")
    assert furnished.warnings == ["ArchivingFails"]


async def test_foreign_object_store_is_not_used_for_archiving(running: World) -> None:
    running.apply(OBJECT_STORES, "orders-object-store", configuration={"destinationPath": "s3://mallory"})
    furnish(running)
    await running.run()
    assert "plugins" not in running.get(CNPG_CLUSTERS).spec


async def test_object_store_is_kept_while_cluster_archives_to_it(furnished: World) -> None:
    furnished.cnpg.webhook_down = True
    furnished.declare(backup=None)
    await furnished.run()
    assert furnished.api.all(OBJECT_STORES)


async def test_backups_are_suspended_during_hibernation(furnished: World) -> None:
    annotate(furnished, {actions.BACKUP_ANNOTATION: "now"})
    for hibernated in (True, False):
        furnished.declare(hibernated=hibernated)
        await furnished.run()
        assert {each.spec.get("suspend", False) for each in furnished.api.all(SCHEDULED_BACKUPS)} == {hibernated}
        assert len(furnished.api.all(BACKUPS)) == (0 if hibernated else 2)


async def test_restore_waits_for_object_store(world: World) -> None:
    world.uninstall(OBJECT_STORES)
    furnish(world, bootstrapFrom={"objectStorage": {"serverName": "older"}})
    await world.run()
    assert not world.find(CNPG_CLUSTERS)
    world.install(OBJECT_STORES)
    await world.run(0)
    assert "recovery" in world.get(CNPG_CLUSTERS).spec["bootstrap"]


async def test_clone_waits_for_running_source(world: World) -> None:
    world.declare(bootstrapFrom={"cluster": {"name": "older"}})
    await world.run()
    assert "SourceNotAvailable" in world.says("Ready")
    world.declare("older")
    await world.run(5)
    assert "pg_basebackup" in world.get(CNPG_CLUSTERS).spec["bootstrap"]


async def test_clone_of_other_major_version_is_rejected(world: World) -> None:
    world.provide({"postgresVersion": "17"})
    world.declare("older")
    world.declare(bootstrapFrom={"cluster": {"name": "older"}}, postgresVersion="18")
    await world.run()
    assert "which has PostgreSQL 17" in world.says("Ready")
    assert not world.find(CNPG_CLUSTERS)


async def test_annotation_requests_run_once(furnished: World) -> None:
    annotate(
        furnished,
        {actions.RESTART_ANNOTATION: "1", actions.BACKUP_ANNOTATION: "1", actions.SWITCHOVER_ANNOTATION: "orders-2"},
    )
    await furnished.run()
    live, backups = furnished.get(CNPG_CLUSTERS), furnished.api.all(BACKUPS)
    assert (live.annotations[RESTARTED_AT], live.status["currentPrimary"], len(backups)) == ("1", "orders-2", 2)
    for each in backups:
        furnished.delete(BACKUPS, each.name)
    furnished.edit(CNPG_CLUSTERS, metadata={"annotations": {RESTARTED_AT: "by hand"}})
    furnished.cnpg.lose(live, "orders-2")
    await furnished.run()
    live, backups = furnished.get(CNPG_CLUSTERS), furnished.api.all(BACKUPS)
    assert (live.annotations[RESTARTED_AT], live.status["currentPrimary"], backups) == ("by hand", "orders-1", ())


async def test_invalid_request_does_not_block_others(furnished: World) -> None:
    annotate(furnished, {actions.SWITCHOVER_ANNOTATION: "orders-7", actions.BACKUP_ANNOTATION: "now"})
    await furnished.run()
    assert "name one of orders-1, orders-2" in furnished.says("RequestsDone")
    assert furnished.api.all(BACKUPS)
