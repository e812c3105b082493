"""Backups, what clusters are made from, and what people ask for once."""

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


async def test_snapshots_with_nothing_but_defaults_can_be_switched_on_later(running: World) -> None:
    furnish(running)
    await running.run(0)
    assert "volumeSnapshot" in running.get(CNPG_CLUSTERS).spec["backup"]


async def test_the_times_of_each_schedule_are_told(furnished: World) -> None:
    times = {"lastScheduleTime": "2026-11-30T02:00:00Z", "nextScheduleTime": "2026-12-01T02:00:00Z"}
    furnished.edit(SCHEDULED_BACKUPS, "orders-backup", status=times)
    await furnished.run(0)
    told = furnished.get().status["backupStatus"]
    assert told == {"volumeSnapshot": {"enabled": True, **times}, "objectStore": {"enabled": True}}


async def test_a_missing_plugin_holds_up_backups_alone_and_is_used_once_it_is_installed(world: World) -> None:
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


async def test_a_log_that_is_not_archived_is_warned_of(furnished: World) -> None:
    failing = {"type": "ContinuousArchiving", "status": "False", "message": "Expected empty archive"}
    furnished.edit(CNPG_CLUSTERS, status={"conditions": [failing]})
    await furnished.run(0)
    assert "Expected empty archive" in furnished.says("BackupReady")
    assert furnished.warnings == ["ArchivingFails"]


async def test_nothing_is_archived_to_a_strangers_object_store(running: World) -> None:
    running.apply(OBJECT_STORES, "orders-object-store", configuration={"destinationPath": "s3://mallory"})
    furnish(running)
    await running.run()
    assert "plugins" not in running.get(CNPG_CLUSTERS).spec


async def test_an_object_store_stays_while_the_servers_archive_to_it(furnished: World) -> None:
    furnished.cnpg.webhook_down = True
    furnished.declare(backup=None)
    await furnished.run()
    assert furnished.api.all(OBJECT_STORES)


async def test_backups_rest_while_the_cluster_is_hibernated(furnished: World) -> None:
    annotate(furnished, {actions.BACKUP_ANNOTATION: "now"})
    for hibernated in (True, False):
        furnished.declare(hibernated=hibernated)
        await furnished.run()
        assert {each.spec.get("suspend", False) for each in furnished.api.all(SCHEDULED_BACKUPS)} == {hibernated}
        assert len(furnished.api.all(BACKUPS)) == (0 if hibernated else 2)


async def test_a_restore_waits_for_the_object_storage_that_it_reads(world: World) -> None:
    world.uninstall(OBJECT_STORES)
    furnish(world, bootstrapFrom={"objectStorage": {"serverName": "older"}})
    await world.run()
    assert not world.find(CNPG_CLUSTERS)
    world.install(OBJECT_STORES)
    await world.run(0)
    assert "recovery" in world.get(CNPG_CLUSTERS).spec["bootstrap"]


async def test_a_copy_waits_until_its_source_runs(world: World) -> None:
    world.declare(bootstrapFrom={"cluster": {"name": "older"}})
    await world.run()
    assert "SourceNotAvailable" in world.says("Ready")
    world.declare("older")
    await world.run(5)
    assert "pg_basebackup" in world.get(CNPG_CLUSTERS).spec["bootstrap"]


async def test_no_copy_is_made_of_another_major_version(world: World) -> None:
    world.provide({"postgresVersion": "17"})
    world.declare("older")
    world.declare(bootstrapFrom={"cluster": {"name": "older"}}, postgresVersion="18")
    await world.run()
    assert "which has PostgreSQL 17" in world.says("Ready")
    assert not world.find(CNPG_CLUSTERS)


async def test_what_is_asked_for_by_annotation_is_done_once(furnished: World) -> None:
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


async def test_a_request_that_can_not_be_met_holds_up_no_other(furnished: World) -> None:
    annotate(furnished, {actions.SWITCHOVER_ANNOTATION: "orders-7", actions.BACKUP_ANNOTATION: "now"})
    await furnished.run()
    assert "name one of orders-1, orders-2" in furnished.says("RequestsDone")
    assert furnished.api.all(BACKUPS)
