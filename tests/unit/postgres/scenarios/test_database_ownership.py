"""Ownership and deletion of databases and roles. Nothing is changed or dropped without proof of ownership."""

from __future__ import annotations

from copy import deepcopy

import pytest

from freehold.claim_rules import GRACE_PERIOD, TRANSFER_ANNOTATION
from freehold.claims import CLAIM
from freehold.kube.objects import CUSTOM_RESOURCE_DEFINITIONS
from freehold.lifecycle.wishes import ABANDON
from freehold.postgres.common import CLUSTERS, DATABASES
from freehold.postgres.objects import CNPG_CLUSTERS, CNPG_DATABASES
from tests.unit.postgres.scenarios.application import SOON, Application
from tests.unit.postgres.scenarios.instance import Database, Role
from tests.unit.postgres.scenarios.world import World


async def test_older_resource_wins_contested_role_and_younger_gets_it_later(running: World) -> None:
    older, younger = Application(running, "z"), Application(running, "a")
    older.declare(rwRoleName="shared")
    running.api.advance(GRACE_PERIOD)
    younger.declare("shop", rwRoleName="shared")
    await running.run(SOON)
    assert older.ready
    assert younger.says().startswith("False ConflictDetected")
    await older.leave()
    await running.run(SOON)
    assert younger.logs_in(database="shop")


async def test_second_claimant_with_forged_status_drops_nothing(app: Application) -> None:
    before, second = app.traces(), Application(app.world, "second")
    second.declare(adoptionPolicy="adopt", deletionPolicy="Delete")
    app.world.edit(DATABASES, "second", status=app.world.get(DATABASES, "app").status)
    await app.world.run(SOON)
    await second.leave()
    assert app.traces() == before


async def test_reserved_name_that_bypassed_admission_does_not_affect_others(running: World) -> None:
    bad = Application(running, "bad")
    bad.declare("pg")
    await Application(running).have()
    assert bad.says().startswith("False InvalidConfiguration")


async def test_concurrently_added_managed_role_is_preserved(running: World) -> None:
    arrive = running.api.before

    def meanwhile(verb: str, plural: str, _name: str) -> None:
        if (verb, plural) == ("patch", CNPG_CLUSTERS.plural):
            running.api.before = arrive
            running.edit(CNPG_CLUSTERS, spec={"managed": {"roles": [{"name": "theirs"}]}})

    running.api.before = meanwhile
    await Application(running).have()
    listed = running.get(CNPG_CLUSTERS).spec["managed"]["roles"]
    assert [each["name"] for each in listed] == ["kv_admin", "kv_rw", "theirs"]


@pytest.mark.parametrize("what", ["database kv", "role kv_rw"])
async def test_existing_object_is_not_changed_or_dropped(running: World, what: str) -> None:
    instance, app = running.instance(), Application(running)
    if what == "database kv":
        instance.databases["kv"] = Database(1, "postgres")
    else:
        instance.roles["kv_rw"] = Role(1, password="theirs")
    before = deepcopy((instance.databases, instance.roles))
    app.declare(deletionPolicy="Delete")
    await running.run(SOON)
    assert app.says().startswith(f"False ResourceAlreadyExists: kv: {what} ")
    await app.leave()
    assert (instance.databases, instance.roles) == before


@pytest.mark.parametrize(("fields", "stays"), [({}, True), ({"deletionPolicy": "Delete"}, False)])
async def test_adopted_database_is_dropped_only_with_explicit_delete_policy(
    running: World, fields: dict[str, str], stays: bool
) -> None:
    running.instance().databases["kv"] = Database(1, "postgres")
    app = Application(running)
    await app.have(adoptionPolicy="adopt", **fields)
    assert app.logs_in("admin")
    await app.leave()
    assert ("kv" in running.instance().databases) is stays


@pytest.mark.parametrize("what", ["database", "role"])
async def test_object_managed_directly_through_cnpg_is_not_adopted(running: World, what: str) -> None:
    if what == "database":
        running.apply(CNPG_DATABASES, "theirs", cluster={"name": "orders"}, name="kv", owner="postgres")
    else:
        running.edit(CNPG_CLUSTERS, spec={"managed": {"roles": [{"name": "kv_rw"}]}})
    await running.run(1)
    app = Application(running)
    before = app.traces()
    app.declare(adoptionPolicy="adopt", deletionPolicy="Delete")
    await running.run(SOON)
    assert app.says().startswith("False OwnedByOther")
    await app.leave()
    assert app.traces() == before


async def test_other_tenants_database_is_copied_only_if_it_is_a_template(app: Application) -> None:
    other = Application(app.world, "other")
    other.declare("copy", template="kv")
    await app.world.run(SOON)
    assert other.says().startswith("False TemplateNotAllowed")
    assert "copy" not in app.world.instance().databases
    await app.have(isTemplate=True)
    assert other.ready


async def test_foreign_database_created_while_ours_is_rejected_is_not_dropped(running: World) -> None:
    running.cnpg.refuses[CNPG_DATABASES] = "not now"
    app = Application(running)
    app.declare()
    await running.run(SOON)
    running.instance().databases["kv"] = Database(1, "postgres")
    running.cnpg.refuses.clear()
    await app.leave()
    assert running.instance().databases["kv"] == Database(1, "postgres")


async def test_replaced_database_and_its_roles_are_not_dropped(app: Application) -> None:
    app.world.instance().databases["kv"] = Database(1, "kv_admin")
    app.world.start()
    await app.world.run(SOON)
    assert app.says().startswith("False Replaced")
    await app.leave()
    assert app.world.instance().databases["kv"] == Database(1, "kv_admin")
    assert app.logs_in("admin")


async def test_missing_database_is_not_recreated_empty(app: Application) -> None:
    del app.world.instance().databases["kv"]
    app.declare(extensions=["pgcrypto"])
    await app.world.run(SOON)
    assert app.says().startswith("False Vanished")
    assert "kv" not in app.world.instance().databases
    await app.leave()
    assert app.traces() == []


async def test_everything_is_recreated_on_recreated_cluster(app: Application) -> None:
    before = app.traces()
    app.world.delete(CNPG_CLUSTERS)
    await app.world.run(30)
    assert app.ready, app.says()
    assert app.traces() == before


async def test_resource_without_claims_falls_back_to_adoption_policy(app: Application) -> None:
    for claim in app.world.api.all(CLAIM.path):
        app.world.api.erase(CLAIM.path, claim)
    app.world.start()
    await app.world.run(SOON)
    assert app.says().startswith("False ResourceAlreadyExists")
    assert app.logs_in()
    await app.have(adoptionPolicy="adopt")


async def test_deletion_drops_database_with_sessions_then_roles_then_secrets(app: Application) -> None:
    instance, seen = app.world.instance(), []
    instance.databases["kv"].sessions = {"kv_rw"}
    app.delete()
    for seconds in (0, 1, 1):
        await app.world.run(seconds)
        seen.append(("kv" in instance.databases, app.secret() != {}, "kv_rw" in instance.roles))
    assert seen == [(True, True, True), (False, True, True), (False, False, False)]
    assert (app.found, app.traces(), app.world.warnings) == (None, [], [])


async def test_deletion_completes_after_both_statuses_are_lost(app: Application) -> None:
    app.world.edit(CLUSTERS, status={"managedRolesStatus": None})
    app.world.edit(DATABASES, "app", status=None)
    await app.leave()
    assert app.traces() == []


@pytest.mark.parametrize("seconds", [0, 1])
async def test_deletion_during_creation_leaves_nothing(running: World, seconds: int) -> None:
    app = Application(running)
    app.declare()
    await running.run(seconds)
    running.cnpg.tick()
    await app.leave()
    assert app.traces() == []


async def test_undroppable_role_degrades_only_its_own_resource(app: Application) -> None:
    world = app.world
    await app.have("kv", "more")
    world.instance().databases["theirs"] = Database(1, "kv_rw")
    app.delete()
    await Application(world, "other").have("shop")
    assert app.says().startswith("False RoleCleanupBlocked")
    assert world.ready()
    world.forget()
    world.start()
    await world.run(0)
    assert (world.api.writes, world.events) == ([], [])
    del world.instance().databases["theirs"]
    await world.run(SOON)
    assert (app.found, app.traces()) == (None, [])


@pytest.mark.parametrize("policy", ["Delete", "Retain"])
async def test_unlisted_database_is_dropped_or_retained_completely(app: Application, policy: str) -> None:
    await app.have("kv", "shop", deletionPolicy=policy)
    await app.have("shop")
    assert app.logs_in() if policy == "Retain" else app.traces() == []
    assert app.logs_in(database="shop")


async def test_retain_policy_that_was_never_reconciled_loses_no_data(app: Application) -> None:
    app.declare(deletionPolicy="Retain")
    await app.have("shop")
    assert app.logs_in()


async def test_database_listed_again_during_deletion_is_recreated(app: Application) -> None:
    app.declare("shop")
    await app.world.run(1)
    assert "kv" not in app.world.instance().databases
    await app.have()
    assert app.logs_in()


@pytest.mark.parametrize("with_cluster", [False, True])
async def test_retained_database_keeps_working_and_is_reclaimed_by_same_name(
    app: Application, with_cluster: bool
) -> None:
    await app.have(deletionPolicy="Retain")
    before = app.traces(), app.secret()
    await app.leave()
    if with_cluster:
        app.world.delete()
        await app.world.run(SOON)
        app.world.declare(instances=2)
    assert app.logs_in()
    await app.have()
    assert (app.traces(), app.secret()) == before


@pytest.mark.parametrize("how", ["deleted", "unlisted"])
async def test_retained_database_can_be_adopted_by_other_resource(app: Application, how: str) -> None:
    await app.have(deletionPolicy="Retain")
    oid = app.world.instance().databases["kv"].oid
    await (app.leave() if how == "deleted" else app.have("shop"))
    app.world.api.advance(GRACE_PERIOD)
    other = Application(app.world, "other")
    await other.have(adoptionPolicy="adopt")
    assert (other.logs_in(), app.logs_in()) == (True, False)
    assert app.world.instance().databases["kv"].oid == oid


async def test_database_is_transferred_without_being_dropped(app: Application) -> None:
    heir, oid = Application(app.world, "heir"), app.world.instance().databases["kv"].oid
    app.annotate(TRANSFER_ANNOTATION, "dbs/heir")
    heir.declare()
    await app.world.run(0)
    assert heir.says().startswith("False AwaitingHandOver")
    await app.leave()
    assert (heir.ready, heir.logs_in()) == (True, True)
    assert app.world.instance().databases["kv"].oid == oid


@pytest.mark.parametrize("why", ["abandoned", "uninstalled"])
async def test_nothing_is_dropped_when_abandoned_or_crd_is_deleted(app: Application, why: str) -> None:
    if why == "abandoned":
        app.annotate(ABANDON, "true")
    else:
        app.world.edit(CUSTOM_RESOURCE_DEFINITIONS, DATABASES.crd_name, metadata={"finalizers": ["cleanup"]})
        app.world.delete(CUSTOM_RESOURCE_DEFINITIONS, DATABASES.crd_name)
    app.world.edit(CNPG_DATABASES, "app-kv", spec={"databaseReclaimPolicy": "delete"})
    await app.leave()
    assert app.logs_in()


@pytest.mark.parametrize("way_out", ["waking", "retaining", "deleting the cluster"])
async def test_deletion_waits_for_hibernated_cluster(app: Application, way_out: str) -> None:
    world = app.world
    world.declare(hibernated=True, clusterDeletionPolicy="Delete")
    await world.run(25)
    app.delete()
    await world.run(SOON)
    assert app.says().startswith("False DeleteBlocked")
    if way_out == "waking":
        world.declare(hibernated=False)
    elif way_out == "retaining":
        app.declare(deletionPolicy="Retain")
    else:
        world.delete()
    await world.run(30)
    assert app.found is None
    assert bool(app.secret()) is (way_out == "retaining")


async def test_database_is_dropped_from_cluster_deleted_with_retain(app: Application) -> None:
    app.world.delete()
    await app.leave()
    assert (app.world.find(), app.traces()) == (None, [])


async def test_database_without_cluster_reports_it_and_can_be_deleted(app: Application) -> None:
    app.world.edit(CLUSTERS, metadata={"finalizers": []})
    app.world.delete()
    await app.world.run(0)
    assert app.says().startswith("False ClusterNotFound")
    await app.leave()
    assert not [each for each in app.traces() if each.startswith(("claim", "Secret", "ConfigMap", "Database"))]


async def test_cluster_deletion_removes_only_claims_on_its_own_data(app: Application) -> None:
    world = app.world
    world.declare("billing")
    Application(world, "other", cluster="billing").declare()
    await world.run(20)
    await app.have(deletionPolicy="Retain")
    await app.leave()
    theirs = [each for each in world.api.all(CLAIM.path) if each.spec["holder"]["name"] in ("billing", "other")]
    assert [bool(each.spec.get("evidence")) for each in theirs] == [True] * 4
    world.declare(clusterDeletionPolicy="Delete")
    world.delete()
    await world.run(SOON)
    assert list(world.api.all(CLAIM.path)) == theirs
