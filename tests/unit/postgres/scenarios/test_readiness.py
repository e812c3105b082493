"""What a cluster says of itself while CloudNativePG is at work, in trouble, or away."""

from collections.abc import Callable, Mapping

import pytest

from freehold.kube.errors import Conflict, Unavailable
from freehold.kube.objects import CONFIG_MAPS
from freehold.postgres import actions
from freehold.postgres.common import CLUSTERS
from freehold.postgres.objects import (
    CNPG_CLUSTERS,
    POOLERS,
)
from freehold.postgres.phases import HEALTHY_PHASE, PHASE_MAPPINGS
from tests.unit.postgres.scenarios.api import parameters
from tests.unit.postgres.scenarios.clusters import PARTS, annotate, furnish, phases, uids
from tests.unit.postgres.scenarios.world import CLUSTER, RESYNC, World


async def test_a_cluster_is_pending_then_provisioning_then_ready_without_a_warning(world: World) -> None:
    furnish(world)
    await world.run()
    assert phases(world) == ["Pending", "Provisioning", "Ready"]
    assert world.warnings == []
    assert world.get().status["provisionerRef"]["uid"] == world.get(CNPG_CLUSTERS).uid


async def test_readers_are_sent_to_standbys_alone_whatever_cloudnativepg_calls_its_read_service(running: World) -> None:
    assert running.get(CNPG_CLUSTERS).status["readService"] == "orders-r"
    endpoints = running.get(CONFIG_MAPS, "orders-configmap").raw["data"]
    assert endpoints["CLUSTER_RO_ENDPOINT"] == "orders-ro.dbs.svc.cluster.local"


CHANGES: Mapping[str, Callable[[World], None]] = {
    "a parameter": lambda world: world.declare(postgresqlConfig={"work_mem": "8MB"}),
    "a server more": lambda world: world.declare(instances=3),
    "a minor version": lambda world: world.declare(postgresVersion="18.2"),
    "larger volumes": lambda world: world.declare(storage="60Gi"),
    "a restart": lambda world: annotate(world, {actions.RESTART_ANNOTATION: "now"}),
}


@pytest.mark.parametrize("change", CHANGES)
async def test_a_stale_healthy_is_not_ready_in_any_later_pass_or_process(running: World, change: str) -> None:
    CHANGES[change](running)
    await running.run(1)
    running.start()
    await running.run(1)
    assert running.get(CNPG_CLUSTERS).status["phase"] == HEALTHY_PHASE
    assert not running.ready()
    assert running.says("Available").startswith("True")
    await running.run()
    assert running.ready()
    assert "Ready" not in phases(running)[1:-1]


async def test_a_generation_is_observed_at_once_and_converged_when_it_is_brought_about(running: World) -> None:
    running.declare(instances=3)
    for seconds, converged in ((0, 1), (30, 2)):
        await running.run(seconds)
        status = running.get().status
        assert (status["observedGeneration"], status["convergedGeneration"]) == (2, converged)


async def test_a_change_that_shows_in_no_phase_is_ready_without_a_resync(running: World) -> None:
    running.declare(monitoring={"postgresqlMetrics": True})
    await running.run(15)
    assert phases(running) == ["Ready", "Provisioning", "Ready"]


async def test_an_image_that_cloudnativepg_has_not_taken_up_is_never_ready(running: World) -> None:
    running.cnpg.frozen = True
    running.declare(postgresVersion="18.2")
    await running.run(RESYNC)
    assert "still have the image" in running.says("Ready")


async def test_a_change_of_roles_leaves_the_cluster_ready(running: World) -> None:
    running.edit(CNPG_CLUSTERS, spec={"managed": {"roles": [{"name": "auditor"}]}})
    await running.run()
    assert set(phases(running)) <= {"Ready"}


async def test_a_failover_is_warned_of_and_never_looks_like_a_cluster_that_is_being_made(running: World) -> None:
    running.cnpg.lose(running.get(CNPG_CLUSTERS), "orders-1")
    await running.run(1)
    assert running.says("Available").startswith("False CNPGFailingOver")
    await running.run()
    assert phases(running) == ["Configuring", "Ready"]
    assert running.warnings == ["CNPGFailingOver", "CNPGClusterRecovery"]
    assert running.get().status["currentPrimary"] == "orders-2"


async def test_no_phase_but_healthy_is_ready_and_each_is_left_again(running: World) -> None:
    for phase in sorted({*PHASE_MAPPINGS, "Dreaming"} - {HEALTHY_PHASE}):
        running.cnpg.phase = phase
        await running.run(1)
        assert not running.ready()
        assert phase in running.says("Ready")
        running.cnpg.phase = None
        await running.run(1)
        assert running.ready()


@pytest.mark.parametrize(
    ("said", "phase", "reason"),
    [
        ("Invalid cluster definition", "Failed", "CNPGInvalidDefinition"),
        ("Not enough disk space", "Failed", "CNPGDiskFull"),
        ("Instance Status Extraction Error: HTTP communication issue", "Configuring", "CNPGInstanceUnreachable"),
    ],
)
async def test_trouble_is_warned_of_once_and_not_taken_for_provisioning(
    running: World, said: str, phase: str, reason: str
) -> None:
    running.cnpg.phase = said
    await running.run(2 * RESYNC)
    assert (phases(running), running.warnings) == ([phase], [reason])


async def test_an_api_server_that_fails_for_a_while_changes_no_status_and_warns_nobody(running: World) -> None:
    arrive = running.api.before

    def overloaded(verb: str, plural: str, name: str) -> None:
        if plural == CNPG_CLUSTERS.plural:
            raise Unavailable(503, "ServiceUnavailable", "etcd has no leader")
        arrive(verb, plural, name)

    running.api.before = overloaded
    await running.run(RESYNC + 30)
    assert (running.api.writes, running.events) == ([], [])


async def test_what_was_asked_for_during_an_outage_of_the_api_server_is_done_after_it(running: World) -> None:
    running.api.failing = Unavailable(0, "", "connection refused")
    running.declare(instances=3)
    await running.run(20)
    running.api.failing = None
    await running.run()
    assert (running.get().status["readyInstances"], running.warnings) == (3, [])


async def test_news_is_one_write_and_one_event_even_after_a_conflict(running: World) -> None:
    running.cnpg.phase = "Not enough disk space"
    running.api.fail(0, Conflict(409, "Conflict", "it has been modified"))
    await running.run()
    assert running.api.writes == [("apply", CLUSTERS.plural, CLUSTER)]
    assert running.warnings == ["CNPGDiskFull"]


@pytest.mark.parametrize("change", CHANGES)
async def test_while_cloudnativepg_is_down_a_change_waits_and_says_why(running: World, change: str) -> None:
    running.cnpg.frozen = running.cnpg.webhook_down = True
    CHANGES[change](running)
    await running.run(100)
    assert running.says("Ready").startswith("False NotAnswered")
    assert running.says("Available").startswith("True")
    running.cnpg.frozen = running.cnpg.webhook_down = False
    await running.run(100)
    assert running.ready()


async def test_cloudnativepg_may_be_installed_after_a_cluster_is_declared(world: World) -> None:
    world.uninstall(CNPG_CLUSTERS)
    world.declare()
    await world.run()
    assert "install CloudNativePG" in world.says("Ready")
    world.install(CNPG_CLUSTERS)
    await world.run()
    assert world.ready()


async def test_hibernation_and_waking_have_converged_only_when_the_servers_have_followed(running: World) -> None:
    for hibernated, phase in ((True, "Hibernated"), (False, "Ready")):
        running.declare(hibernated=hibernated)
        await running.run(14)
        assert running.says("Converged").startswith("False")
        await running.run()
        assert running.says("Converged").startswith("True")
        assert (running.get().status["phase"], running.ready()) == (phase, not hibernated)


async def test_poolers_are_ready_once_the_certificate_names_them(running: World) -> None:
    furnish(running)
    await running.run(14)
    assert "PoolerSANsPending" in running.says("PoolerReady")
    await running.run()
    assert running.ready()


async def test_a_pooler_that_has_failed_says_why(furnished: World) -> None:
    furnished.edit(POOLERS, "orders-pooler-rw", status={"phase": "failed", "phaseReason": "no such image"})
    await furnished.run(0)
    assert "orders-pooler-rw: no such image" in furnished.says("Ready")


async def test_a_major_version_that_is_held_holds_nothing_else(world: World) -> None:
    world.provide({"postgresVersion": "17"})
    world.declare()
    await world.run()
    furnish(world, postgresVersion="18")
    await world.run()
    status = world.get().status
    assert "MajorUpgradeConfigRequired" in world.says("Converged")
    assert (status["currentPgVersion"], status["readyInstances"], set(uids(world))) == ("17", 2, set(PARTS))
    assert parameters(world.get(CNPG_CLUSTERS).raw)["work_mem"] == "8MB"
    assert [each["phase"] for each in status["postgresMajorUpgradeStatus"]] == ["Held"]
    world.declare(postgresMajorUpgradeConfig={"allow": True})
    await world.run()
    assert world.ready()
    assert [each["phase"] for each in world.get().status["postgresMajorUpgradeStatus"]] == ["Completed"]
