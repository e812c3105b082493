"""Databases that are declared: how they come about, change and stay so."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

import pytest

from freehold.kube.errors import Unavailable
from freehold.kube.objects import CONFIG_MAPS, SECRETS
from freehold.postgres.common import CLUSTERS, DATABASES
from freehold.postgres.objects import CNPG_CLUSTERS, CNPG_DATABASES, RELOAD_LABEL, encode_secret_data
from freehold.postgres.role_secrets import ROTATE_ANNOTATION
from tests.unit.postgres.scenarios.application import SOON, Application
from tests.unit.postgres.scenarios.instance import OPEN, Role
from tests.unit.postgres.scenarios.world import NAMESPACE, RESYNC, World


async def test_each_role_gets_into_its_own_database_and_no_other(running: World) -> None:
    app = Application(running)
    await app.have("kv", "shop", readOnlyRole=True, schemas=["audit"], extensions=["pgcrypto"])
    assert all(app.logs_in(part, name) for part in ("admin", "rw", "ro") for name in ("kv", "shop"))
    made = running.instance().databases["kv"]
    assert (made.owner, made.schemas, made.extensions) == ("kv_admin", {"public", "audit"}, {"pgcrypto"})
    assert not made.admits("shop_admin")
    assert running.warnings == []


async def test_applications_are_told_where_to_connect_and_nothing_of_the_superuser(app: Application) -> None:
    data = app.world.get(CONFIG_MAPS, "app-kv-config").raw["data"]
    told = [data[key] for key in ("CLUSTER_RW_ENDPOINT", "DATABASE_NAME", "RW_USER_NAME", "SERVER_CA_CERT")]
    assert told == ["orders-rw.dbs.svc.cluster.local", "kv", "kv_rw", "CA"]
    assert not [key for key in data if "SUPER" in key]


async def test_a_pass_with_nothing_to_do_writes_nothing_though_roles_have_gained_defaults(app: Application) -> None:
    assert app.world.get(CNPG_CLUSTERS).spec["managed"]["roles"][0]["connectionLimit"] == -1
    app.world.start()
    await app.world.run(SOON)
    assert (app.world.api.writes, app.world.events) == ([], [])


async def test_a_database_that_comes_before_its_cluster_waits_for_it(world: World) -> None:
    app = Application(world)
    app.declare()
    await world.run(0)
    assert app.says().startswith("False ClusterNotFound")
    world.declare()
    await world.run(25)
    assert app.ready
    assert app.logs_in()


async def test_a_new_database_takes_readiness_from_neither_cluster_nor_neighbour(app: Application) -> None:
    await Application(app.world, "other").have("shop")
    theirs = [each for each in app.world.history if each.kind == CLUSTERS.kind or each.name == "app"]
    assert {each.status["phase"] for each in theirs} == {"Ready"}


async def test_a_database_follows_its_cluster_through_a_failover_without_polling(app: Application) -> None:
    app.world.cnpg.lose(app.world.get(CNPG_CLUSTERS), "orders-1")
    await app.world.run(1)
    assert app.says().startswith("False ClusterNotReady")
    await app.world.run(SOON)
    assert app.ready


async def test_databases_are_made_while_a_major_upgrade_is_held(running: World) -> None:
    running.declare(postgresVersion="19")
    await Application(running).have()
    assert "MajorUpgrade" in running.says("Converged")


async def test_without_the_provisioners_webhook_only_who_needs_new_roles_waits(app: Application) -> None:
    app.world.cnpg.webhook_down = True
    other = Application(app.world, "other")
    other.declare("shop")
    await app.world.run(SOON)
    assert other.says().startswith("False NotAnswered")
    assert app.ready
    app.world.cnpg.webhook_down = False
    await app.world.run(15)
    assert other.ready


async def test_an_api_server_that_fails_in_passing_shows_in_no_status(app: Application) -> None:
    app.world.delete(CONFIG_MAPS, "app-kv-config")
    app.world.api.fail(0, Unavailable(0, "", "the connection was lost"))
    await app.world.run(SOON)
    assert app.world.api.writes == [("create", "configmaps", "app-kv-config")]


async def test_privileges_are_checked_again_without_a_cause_and_only_what_differs_is_sent(app: Application) -> None:
    app.world.instance().databases["kv"].grants.add(OPEN)
    await app.world.run(RESYNC)
    assert app.world.api.writes == [("sql", "kv", 'REVOKE CONNECT ON DATABASE "kv" FROM PUBLIC')]
    assert app.world.events == [("app", "Normal", "PrivilegesRepaired")]


@pytest.mark.parametrize(("field", "value"), [("owner", "postgres"), ("schemas", {"public"}), ("extensions", set())])
async def test_what_a_database_has_lost_comes_back(app: Application, field: str, value: object) -> None:
    await app.have(schemas=["audit"], extensions=["pgcrypto"])
    databases = app.world.instance().databases
    before = deepcopy(databases["kv"])
    setattr(databases["kv"], field, deepcopy(value))
    app.world.start()
    await app.world.run(SOON)
    assert (databases["kv"].oid, getattr(databases["kv"], field)) == (before.oid, getattr(before, field))
    assert app.ready


async def test_an_extension_that_is_taken_out_is_dropped_and_a_schema_stays(app: Application) -> None:
    await app.have(schemas=["audit"], extensions=["pgcrypto"])
    await app.have()
    made = app.world.instance().databases["kv"]
    assert (made.schemas, made.extensions) == ({"public", "audit"}, set())


async def test_a_database_is_closed_after_its_privileges_are_given_and_can_be_opened(running: World) -> None:
    app = Application(running)
    await app.have(allowConnections=False)
    made = running.instance().databases["kv"]
    assert not made.allow_connections
    assert OPEN not in made.grants
    await app.have()
    assert app.logs_in()


@pytest.mark.parametrize(
    ("sqlstate", "reason", "seconds"), [("42501", "ServerRefused", RESYNC), ("57P03", "ServerUnavailable", 10)]
)
async def test_a_refusal_by_the_server_ends_without_a_change_of_the_spec(
    app: Application, sqlstate: str, reason: str, seconds: int
) -> None:
    app.world.sql.refuses["kv"] = sqlstate
    await Application(app.world, "other").have("shop")
    assert app.says("PrivilegesReady").startswith(f"False {reason}")
    app.world.sql.refuses.clear()
    await app.world.run(seconds)
    assert app.ready


async def test_a_superuser_password_that_is_on_its_way_is_waited_for(app: Application) -> None:
    app.world.edit(SECRETS, "orders-secret", data=encode_secret_data({"password": "another"}))
    await app.world.run(0)
    assert "is being applied" in app.says()
    await app.world.run(10)
    assert app.ready
    assert app.world.warnings == []


async def test_passwords_are_rotated_once_and_ready_means_that_they_work(app: Application) -> None:
    before = app.secret()
    app.annotate(ROTATE_ANNOTATION, "1")
    await app.world.run(0)
    rotated = app.secret()
    assert (app.ready, app.logs_in()) == (False, False)
    await app.world.run(SOON)
    assert (app.ready, app.logs_in()) == (True, True)
    assert before != rotated == app.secret()


@pytest.mark.parametrize(
    ("path", "name"), [(SECRETS, "app-kv-rw"), (CONFIG_MAPS, "app-kv-config"), (CNPG_DATABASES, "app-kv")]
)
async def test_what_is_deleted_is_made_anew_and_takes_no_data_along(app: Application, path: Any, name: str) -> None:
    before = app.traces(), app.world.instance().databases["kv"].oid
    app.world.delete(path, name)
    await app.world.run(SOON)
    assert (app.traces(), app.world.instance().databases["kv"].oid) == before
    assert app.logs_in()


async def test_a_role_that_somebody_has_dropped_is_ours_again(app: Application) -> None:
    del app.world.instance().roles["kv_rw"]
    await app.world.run(1)
    await app.leave()
    assert app.traces() == []


@pytest.mark.parametrize("namespace", [NAMESPACE, "team"])
async def test_secrets_that_people_bring_are_waited_for_used_and_never_deleted(running: World, namespace: str) -> None:
    running.declare(allowedNamespaces=["team"])
    app = Application(running, namespace=namespace)
    brought = {"externalAdminSecretRef": {"name": "admin"}, "externalRWSecretRef": {"name": "rw"}}
    app.declare(passwordConfig=brought, readOnlyRole=True)
    await running.run(SOON)
    assert app.says().startswith("False ExternalSecretMissing")
    for part in ("admin", "rw"):
        data = encode_secret_data({"username": f"kv_{part}", "password": "mine"})
        running.api.put(SECRETS, part, namespace, metadata={"labels": dict(RELOAD_LABEL)}, data=data)
    await running.run(SOON)
    assert running.instance().admits("kv_rw", "mine")
    assert app.logs_in("ro")
    await app.leave()
    assert running.find(SECRETS, "rw", namespace)


async def test_another_namespace_gets_nothing_until_it_is_allowed_and_then_copies_that_stay_equal(
    running: World,
) -> None:
    app = Application(running, namespace="team")
    app.declare()
    await running.run(SOON)
    assert app.says().startswith("False NamespaceNotAllowed")
    assert app.traces() == []
    running.declare(allowedNamespaces=["team"])
    await running.run(SOON)
    running.edit(SECRETS, "app-kv-rw", "team", data=encode_secret_data({"password": "wrong"}))
    await running.run(0)
    assert app.logs_in()
    beside = [each for each in running.history if each.namespace == NAMESPACE and "kv" in each.name]
    assert {each.metadata.get("ownerReferences") for each in beside} == {None}
    running.declare(allowedNamespaces=None)
    await app.leave()
    assert app.traces() == []


@pytest.mark.parametrize(("path", "name"), [(DATABASES, "app"), (CLUSTERS, "orders")])
async def test_nothing_is_changed_or_dropped_while_either_is_paused(app: Application, path: Any, name: str) -> None:
    before = app.traces()
    app.world.apply(path, name, paused=True)
    app.declare(readOnlyRole=True)
    await app.world.run(SOON)
    assert app.ready
    assert app.says("Converged").startswith("False ReconcilePaused")
    app.delete()
    await app.world.run(SOON)
    assert app.traces() == before
    app.world.apply(path, name, paused=False)
    await app.world.run(SOON)
    assert app.traces() == []


async def test_a_namespace_that_isnt_ours_to_work_in_is_left_alone(running: World) -> None:
    running.start(NAMESPACE)
    running.declare(allowedNamespaces=["*"])
    app = Application(running, namespace="team")
    app.declare()
    before = app.found
    await running.run(SOON)
    assert (app.found, app.traces()) == (before, [])


async def test_a_role_that_only_reads_goes_without_a_trace(app: Application) -> None:
    before = app.traces()
    await app.have(readOnlyRole=True)
    await app.have()
    assert app.traces() == before


async def test_roles_of_other_names_take_the_place_of_the_old_ones(app: Application) -> None:
    await app.have(adminRoleName="boss", rwRoleName="worker")
    assert app.logs_in("admin")
    assert app.logs_in("rw")
    assert not [each for each in app.traces() if "kv_" in each]


async def test_a_role_that_moves_to_another_database_keeps_nothing_in_the_first(app: Application) -> None:
    entries = [{"name": "kv", "rwRoleName": "worker"}, {"name": "shop", "rwRoleName": "kv_rw"}]
    app.world.apply(DATABASES, "app", databases=entries)
    await app.world.run(SOON)
    assert (app.ready, app.logs_in(), app.logs_in(database="shop")) == (True, True, True)
    assert app.world.instance().dependents("kv_rw") == ["shop"]


async def test_a_role_that_moves_while_it_is_being_made_is_ours(running: World) -> None:
    app = Application(running)
    app.declare("shop", rwRoleName="kv_rw")
    await running.run(0)
    running.cnpg.tick()
    await app.have()


async def test_a_copy_is_swept_once_before_it_is_ready_and_declared_roles_get_their_own_passwords(
    app: Application,
) -> None:
    world, copy = app.world, Application(app.world, "copy", cluster="restored")
    world.instance().roles["stale"] = Role(1, password="known")
    world.sql.refuses["postgres"] = None
    world.declare("restored", bootstrapFrom={"cluster": {"name": "orders"}})
    copy.declare(adoptionPolicy="adopt")
    await world.run(10)
    assert world.says("Ready", name="restored").startswith("False ServerUnavailable")
    world.sql.refuses.clear()
    await world.run(30)
    restored = world.instance("restored")
    assert copy.logs_in()
    assert not restored.admits("kv_rw", app.secret()["password"])
    assert (restored.admits("stale", "known"), world.instance().admits("stale", "known")) == (False, True)
    restored.roles["later"] = Role(2, password="new")
    world.start()
    await world.run(0)
    assert restored.admits("later", "new")


async def test_a_cluster_that_runs_isnt_swept_for_a_source_that_got_past_admission(running: World) -> None:
    running.instance().roles["theirs"] = Role(1, password="known")
    running.declare(bootstrapFrom={"cluster": {"name": "other"}})
    await running.run(SOON)
    assert running.instance().admits("theirs", "known")
