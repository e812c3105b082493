"""Tests for `freehold plan` with PostgreSQL kinds."""

from __future__ import annotations

import asyncio
import copy
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import orjson
import pytest
import yaml

from freehold.base.identity import Identity, Name
from freehold.catalog.all_kinds import CUSTOM_KINDS
from freehold.catalog.resolve import account_from_object, resolve_account, resolve_holder
from freehold.claims.acquire import acquire
from freehold.claims.model import Holder, PostgresProof, PostgresRecord, new_claim
from freehold.claims.store import ClaimStore
from freehold.kube.getter import live_getter
from freehold.kube.objects import Object
from freehold.postgres.api.children import CNPG_CLUSTERS, CNPG_DATABASES, POOLERS, ChildOwner
from freehold.postgres.api.common import CLUSTERS, POSTGRES_GROUP
from freehold.postgres.api.database import DATABASE, DATABASE_CLASS, PostgresDatabaseSpec
from tests.harness.postgres_specs import NIGHTLY, STORE, with_credentials
from tests.unit.cli.cluster import CliCluster

pytestmark = pytest.mark.slow

CLASS: Mapping[str, Any] = {
    "provisioner": "postgresql.cnpg.io",
    "config": {
        "instances": 3,
        "postgresVersion": "17",
        "connectionPooler": {"enabled": True},
        "backup": {"enabled": False},
    },
    "cnpg": {"connectionPooler": {}},
}


def manifest(kind: str, name: str, spec: Mapping[str, Any]) -> dict[str, Any]:
    namespaced = {} if kind == "PostgresClusterClass" else {"namespace": "a"}
    api = CUSTOM_KINDS[kind].resource.path.api_version
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name, **namespaced}, "spec": dict(spec)}


def class_(**cnpg: Any) -> dict[str, Any]:
    return manifest("PostgresClusterClass", "standard", {**CLASS, "cnpg": {**CLASS["cnpg"], **cnpg}})


def postgres(**spec: Any) -> dict[str, Any]:
    return manifest("PostgresCluster", "orders", {"class": "standard", **spec})


def databases(*names: str, resource: str = "app", **fields: Any) -> dict[str, Any]:
    entries = [{"name": each, **fields} for each in names]
    return manifest("PostgresDatabase", resource, {"clusterRef": {"name": "orders"}, "databases": entries})


def store(cluster: CliCluster, *manifests: dict[str, Any]) -> None:
    """Store resources as if they had been applied."""
    for each in manifests:
        path = CUSTOM_KINDS[each["kind"]].resource.path
        metadata = each["metadata"]
        cluster.kube.put(path, metadata["name"], metadata.get("namespace", ""), spec=each["spec"])


def store_provisioned(cluster: CliCluster) -> None:
    """Store the class, and a PostgresCluster that has had a Cluster."""
    store(cluster, class_())
    cluster.kube.put(CLUSTERS, "orders", "a", spec=postgres()["spec"], status={"data": {"id": "1"}})


def create_child(cluster: CliCluster, body: Mapping[str, Any]) -> None:
    """Create a planned child object, owned by PostgresCluster a/orders."""
    path = {each.kind: each for each in (CNPG_CLUSTERS, POOLERS)}[body["kind"]]
    resource = cluster.kube.objects["postgresclusters", "a", "orders"]
    owner = ChildOwner(CUSTOM_KINDS["PostgresCluster"].resource.path, "a", "orders", resource["metadata"]["uid"])
    metadata = {**body["metadata"], "ownerReferences": [owner.reference]}
    cluster.kube.put(path, metadata["name"], "a", spec=copy.deepcopy(body["spec"]), metadata=metadata)


def plan(cluster: CliCluster, folder: Path, *manifests: dict[str, Any]) -> tuple[list[dict[str, Any]], int]:
    """Run a plan, check that it did not write to the cluster, and return (entries, exit code)."""
    file = folder / "manifests.yaml"
    file.write_text(yaml.safe_dump_all(manifests))
    before = copy.deepcopy(cluster.kube.objects), list(cluster.kube.writes)
    result = cluster.run("plan", "-f", str(file), "--output=json")
    assert (cluster.kube.objects, cluster.kube.writes) == before, "plan wrote to the cluster"
    return orjson.loads(result.stdout)["resources"], result.exit_code


def create_cluster(cluster: CliCluster, folder: Path, cluster_class: dict[str, Any] | None = None) -> None:
    """Store the class, the cluster and the child objects that its plan would create."""
    manifests = (cluster_class or class_(), postgres())
    entries, _ = plan(cluster, folder, *manifests)
    store(cluster, *manifests)
    for each in entries:
        if each["action"] == "create":
            create_child(cluster, each["manifest"])


def actions(entries: list[dict[str, Any]]) -> dict[str, str]:
    return {each["object"] or each["kind"]: each["action"] for each in entries}


def test_new_resources_plan_their_child_objects(cluster: CliCluster, tmp_path: Path) -> None:
    entries, code = plan(cluster, tmp_path, databases("app", "web"), postgres(pgHBA=["local all all peer"]), class_())
    assert (actions(entries), code) == (
        {
            "PostgresClusterClass": "none",
            "Cluster orders": "create",
            "Pooler orders-pooler-rw": "create",
            "Pooler orders-pooler-ro": "create",
            "Database app-app": "create",
            "Database app-web": "create",
        },
        2,
    )
    by_object = {each["object"]: each for each in entries}
    assert by_object["Cluster orders"]["manifest"]["spec"]["postgresql"] == {
        "pg_hba": ["local all all peer"],
        "synchronous": {"method": "any", "number": 1, "dataDurability": "preferred"},
    }
    assert by_object["Database app-app"]["notes"] == ["role app_admin will be created", "role app_rw will be created"]
    assert not any(each["statements"] for each in entries)


def test_changes_to_roles_are_noted(cluster: CliCluster, tmp_path: Path) -> None:
    store(cluster, class_(), postgres(), databases("app", readOnlyRole=True))
    role = {"name": "app_rw", "connectionLimit": 5, "parameters": {"jit": "off"}}
    (entry,), _ = plan(cluster, tmp_path, databases("app", roles=[role]))
    assert "spec.databases[app].roles[app_rw].parameters.jit will change" in entry["notes"]
    assert entry["notes"][-2:] == [
        "role app_rw will have CONNECTION LIMIT 5",
        "role app_ro will be removed, and its objects reassigned to app_admin",
    ]


def test_new_member_of_the_owner_is_noted_to_hand_over_its_objects(cluster: CliCluster, tmp_path: Path) -> None:
    store(
        cluster,
        class_(),
        postgres(allowedRoleOptions=["additionalRoles", "inRoles"]),
        databases("app", roles=[{"name": "etl"}]),
    )
    (entry,), _ = plan(cluster, tmp_path, databases("app", roles=[{"name": "etl", "inRoles": ["app_admin"]}]))
    assert "role etl will act as app_admin, which gets its objects" in entry["notes"]


def test_role_that_may_exist_is_not_only_noted_as_created(cluster: CliCluster, tmp_path: Path) -> None:
    store(cluster, class_(), postgres())
    (entry,), _ = plan(cluster, tmp_path, databases("app", adoptionPolicy="adopt"))
    assert "role app_admin will be created, or adopted if it exists and loses nothing" in entry["notes"]


def test_change_of_a_password_source_is_noted(cluster: CliCluster, tmp_path: Path) -> None:
    store(cluster, class_(), postgres(), databases("app", passwordConfig={"externalAdminSecretRef": {"name": "old"}}))
    roles = [{"name": "app_admin"}, {"name": "app_rw"}]
    cluster.kube.put(CNPG_CLUSTERS, "orders", "a", spec={"managed": {"roles": roles}})
    (entry,), _ = plan(cluster, tmp_path, databases("app", passwordConfig={"externalRWSecretRef": {"name": "new"}}))
    assert entry["notes"][-2:] == [
        "role app_admin will get a generated password",
        "role app_rw will get the password in Secret new",
    ]


def test_cluster_in_sync_is_unchanged(cluster: CliCluster, tmp_path: Path) -> None:
    create_cluster(cluster, tmp_path)
    entries, code = plan(cluster, tmp_path, postgres())
    assert set(actions(entries).values()) == {"none"}
    assert code == 0


def test_a_merge_patch_is_shown_field_by_field(cluster: CliCluster, tmp_path: Path) -> None:
    create_cluster(cluster, tmp_path)
    changed = postgres(instances=1, storage="60Gi", postgresqlConfig={"work_mem": "64MB"})
    entries, code = plan(cluster, tmp_path, changed)
    assert code == 2
    by_object = {each["object"]: each for each in entries}
    assert [each["message"] for each in by_object["Cluster orders"]["fields"]] == [
        "spec.instances is 3, should be 1",
        'spec.storage.size is "50Gi", should be "60Gi"',
        'spec.postgresql.synchronous is {"method":"any","number":1,"dataDurability":"preferred"}, should be removed',
        'spec.postgresql.parameters.work_mem is not set, should be "64MB"',
    ]
    assert by_object["Pooler orders-pooler-ro"]["action"] == "drop"


def test_class_change_shows_effect_on_its_clusters(cluster: CliCluster, tmp_path: Path) -> None:
    create_cluster(cluster, tmp_path)
    entries, _ = plan(cluster, tmp_path, class_(primaryUpdateMethod="switchover"))
    (altered,) = (each for each in entries if each["action"] == "alter")
    assert (altered["kind"], altered["object"]) == ("PostgresCluster", "Cluster orders")
    assert [each["name"] for each in altered["fields"]] == ["spec.primaryUpdateMethod"]


def test_new_backups_are_not_reported_as_a_new_cluster(cluster: CliCluster, tmp_path: Path) -> None:
    create_cluster(cluster, tmp_path)
    with_store = class_(**with_credentials({"backup": {"barmanObjectStore": STORE}}))
    file = tmp_path / "backups.yaml"
    file.write_text(yaml.safe_dump_all([with_store, postgres(backup=NIGHTLY)]))
    output = cluster.run("plan", "-f", str(file)).stdout
    assert "? ObjectStore orders-object-store of PostgresCluster a/orders is created" in output


def test_template_changes_and_removals_are_shown(cluster: CliCluster, tmp_path: Path) -> None:
    before = class_(template={"cluster": {"priorityClassName": "high", "description": "$(CLUSTER_NAME)"}})
    create_cluster(cluster, tmp_path, before)
    assert plan(cluster, tmp_path, before)[1] == 0
    pooler = {"serviceTemplate": {"spec": {"type": "LoadBalancer"}}}
    entries, _ = plan(cluster, tmp_path, class_(template={"cluster": {"priorityClassName": "low"}, "pooler": pooler}))
    changes = {entry["object"]: [field["message"] for field in entry["fields"]] for entry in entries}
    assert changes["Cluster orders"] == [
        'spec.description is "orders", should be removed',
        'spec.priorityClassName is "high", should be "low"',
    ]
    assert changes["Pooler orders-pooler-ro"] == ['spec.serviceTemplate.spec.type is not set, should be "LoadBalancer"']


def test_foreign_cluster_is_denied_unless_adopted(cluster: CliCluster, tmp_path: Path) -> None:
    store(cluster, class_(), postgres())
    image = "example.org/postgresql:17.6"
    spec = {"instances": 1, "imageName": image, "storage": {"size": "1Gi"}}
    cluster.kube.put(CNPG_CLUSTERS, "orders", "a", spec=spec)
    entries, code = plan(cluster, tmp_path, postgres())
    (denied,) = (each for each in entries if each["object"] == "Cluster orders")
    assert (denied["action"], code) == ("deny", 1)
    assert "already exists and is not managed by this resource" in denied["message"]
    adopting = {"adoptionPolicy": "adopt", "postgresImage": image, "storage": "1Gi"}
    ((refused,), code) = plan(cluster, tmp_path, postgres(**adopting))
    assert (refused["action"], code) == ("deny", 1)
    assert "spec.instances: 1 in the Cluster, but 3 in the spec" in refused["message"]
    entries, _ = plan(cluster, tmp_path, postgres(**adopting, instances=1))
    (adopted,) = (each for each in entries if each["object"] == "Cluster orders")
    assert (adopted["action"], adopted["message"]) == ("alter", "takes over what already exists")


def test_database_owned_by_another_resource_is_denied(cluster: CliCluster, tmp_path: Path) -> None:
    store(cluster, class_(), postgres(), databases("app", resource="first"))
    spec = PostgresDatabaseSpec.model_validate(databases("app")["spec"])

    async def claim() -> None:
        account = await resolve_account(DATABASE, spec, "a", live_getter(cluster.kube))
        holder = Holder(group=POSTGRES_GROUP, kind=DATABASE.name, namespace="a", name="first", uid="1")
        key = Object({"kind": DATABASE.name, "metadata": {"namespace": "a", "name": "first"}}).key
        for identity in DATABASE.claims(spec, key, account.key):  # type: ignore[union-attr]
            await acquire(ClaimStore(cluster.kube, resolve_holder), new_claim(identity, account.name, holder))  # type: ignore[union-attr]

    asyncio.run(claim())
    ((entry,), code) = plan(cluster, tmp_path, databases("app"))
    assert (entry["action"], code) == ("deny", 1)
    assert "on PostgresCluster a/orders is owned by PostgresDatabase a/first" in entry["message"]


@pytest.mark.parametrize(
    ("changed", "message"),
    [
        (postgres(postgresVersion="16"), "older than the class's 17"),
        (postgres(storage="10Gi"), "cannot be reduced from 50Gi to 10Gi"),
        (manifest("PostgresCluster", "other", {"class": "none"}), "PostgresClusterClass none not found"),
        (manifest("PostgresCluster", "orders", {"class": "none"}), "PostgresClusterClass none not found"),
        (postgres(passwordConfig={"superuserExternalSecretRef": {"name": "a"}}), "passwordConfig is immutable"),
        (postgres(instances="many"), "spec.instances"),
        (databases("postgres"), "is reserved by PostgreSQL"),
    ],
)
def test_admission_denials_are_reported(
    cluster: CliCluster, tmp_path: Path, changed: dict[str, Any], message: str
) -> None:
    store_provisioned(cluster)
    ((entry,), code) = plan(cluster, tmp_path, changed)
    assert (entry["action"], code) == ("deny", 1)
    assert message in entry["message"]


def test_move_is_compared_with_the_old_class(cluster: CliCluster, tmp_path: Path) -> None:
    slow = manifest("PostgresClusterClass", "slow", class_(storageClass="hdd")["spec"])
    store_provisioned(cluster)
    entries, code = plan(cluster, tmp_path, slow, manifest("PostgresCluster", "orders", {"class": "slow"}))
    (denial,) = (entry for entry in entries if entry["action"] == "deny")
    assert "the move to slow would change cnpg.storageClass" in denial["message"]
    assert code == 1


def test_removed_database_follows_deletion_policy(cluster: CliCluster, tmp_path: Path) -> None:
    before = databases("app", "kept")
    before["spec"]["databases"].append({"name": "gone", "deletionPolicy": "Delete"})
    store(cluster, class_(), postgres(), before)
    entries, _ = plan(cluster, tmp_path, databases("app"))
    assert actions(entries) == {"Database app-app": "create", "database gone": "drop", "database kept": "none"}
    (kept,) = (entry for entry in entries if entry["object"] == "database kept")
    assert kept["message"].endswith("Its roles can still log in while the cluster allows this namespace")


def test_foreign_cnpg_database_is_denied_despite_adoption(cluster: CliCluster, tmp_path: Path) -> None:
    store(cluster, class_(), postgres())
    cluster.kube.put(CNPG_DATABASES, "app-app", "a", spec={"name": "app", "cluster": {"name": "orders"}})
    entries, code = plan(cluster, tmp_path, databases("app", adoptionPolicy="adopt"))
    (denied,) = (each for each in entries if each["object"] == "Database app-app")
    assert (denied["action"], code) == ("deny", 1)


@pytest.mark.parametrize("options", [(), ("--prune",)], ids=["plain", "prune"])
def test_cnpg_database_is_not_taken_for_a_snowflake_database(
    cluster: CliCluster, tmp_path: Path, options: tuple[str, ...]
) -> None:
    """`--prune` lists the Snowflake Databases of the namespace, which says nothing about those of CloudNativePG."""
    manifests = (class_(), postgres(), databases("app"))
    store(cluster, *manifests)
    cluster.kube.put(CNPG_DATABASES, "app-app", "a", spec={"name": "app", "cluster": {"name": "orders"}})
    (tmp_path / "all.yaml").write_text(yaml.safe_dump_all(manifests))
    result = cluster.json("plan", "-f", str(tmp_path), "--all", *options)
    assert actions(result["resources"])["Database app-app"] == "deny"
    assert result["withoutManifest"] == []


def test_adopted_database_is_retained_by_default(cluster: CliCluster, tmp_path: Path) -> None:
    store(cluster, class_(), postgres(), databases("app", "old"))
    account = account_from_object(Object(cluster.kube.objects["postgresclusters", "a", "orders"]))
    holder = Holder(group=POSTGRES_GROUP, kind=DATABASE.name, namespace="a", name="app", uid="1")
    claims, now = ClaimStore(cluster.kube, resolve_holder), cluster.kube.server_time
    identity = Identity(account.key, DATABASE_CLASS, Name(("old",)))
    claim = asyncio.run(claims.create(new_claim(identity, account.name, holder)))
    proof = PostgresProof(origin="adopted", uid="1/1", role="freehold-postgres", time=now)
    asyncio.run(claims.replace(claim, claim.spec.with_record(PostgresRecord, proof=proof)))
    assert actions(plan(cluster, tmp_path, databases("app"))[0])["database old"] == "none"


def test_text_and_markdown_output_show_child_manifests(cluster: CliCluster, tmp_path: Path) -> None:
    file = tmp_path / "manifests.yaml"
    file.write_text(yaml.safe_dump_all([class_(), postgres()]))
    text = cluster.run("plan", "-f", str(file)).stdout
    assert "+ create Cluster orders of PostgresCluster a/orders" in text
    assert "        instances: 3" in text or "      instances: 3" in text
    assert "ownerReferences" not in text
    comment = cluster.run("plan", "-f", str(file), "--output=markdown").stdout
    assert "<details><summary>Create PostgresCluster (" in comment


@pytest.mark.parametrize(
    ("manifests", "code", "message"),
    [
        ([class_(), postgres(), databases("app")], 0, "Valid: 3 resources."),
        ([class_(), postgres(backup={"enabled": True, "schedule": "0 25 * * *"})], 1, "backup.schedule"),
        ([class_(), postgres(postgresVersion="16")], 1, "older than the class's 17"),
        ([postgres(), databases("app", extensions=["vector"])], 1, "does not allow vector"),
        ([databases("postgres")], 1, "is reserved by PostgreSQL"),
        ([postgres()], 0, "not checked against PostgresClusterClass standard"),
        ([databases("app")], 0, "not checked against PostgresCluster a/orders"),
    ],
)
def test_validate_checks_with_the_parents_in_the_input(
    cluster: CliCluster, tmp_path: Path, manifests: list[dict[str, Any]], code: int, message: str
) -> None:
    file = tmp_path / "manifests.yaml"
    file.write_text(yaml.safe_dump_all(manifests))
    result = cluster.run("validate", str(file))
    assert result.exit_code == code
    assert message in " ".join(result.output.split())


def test_new_class_must_say_whether_it_has_backups(cluster: CliCluster, tmp_path: Path) -> None:
    silent = manifest("PostgresClusterClass", "standard", {**CLASS, "config": {}})
    (entry,), code = plan(cluster, tmp_path, silent)
    assert (entry["action"], code) == ("deny", 1)
    assert "spec.config.backup.enabled: is not set" in entry["message"]

    # The class of a lost Kubernetes cluster is still in the base.
    file = str(tmp_path / "manifests.yaml")
    rebuilt = cluster.run("plan", "-f", file, "--base", file, "--output=json")
    assert "deny" not in actions(orjson.loads(rebuilt.stdout)["resources"]).values()

    store(cluster, silent)
    assert actions(plan(cluster, tmp_path, silent)[0]) == {"PostgresClusterClass": "none"}


def test_upgrade_without_backups_offers_the_token_that_confirms_it(cluster: CliCluster, tmp_path: Path) -> None:
    create_cluster(cluster, tmp_path)
    upgraded = postgres(postgresVersion="18", postgresMajorUpgradeConfig={"allow": True})
    note = plan(cluster, tmp_path, upgraded)[0][0]["notes"][-1]
    assert "is waiting for a confirmation" in note
    upgraded["metadata"]["annotations"] = {"freehold.dev/confirm": note.rpartition("=")[2]}
    assert "starts without a backup" in plan(cluster, tmp_path, upgraded)[0][0]["notes"][-1]


def test_upgrade_that_is_not_allowed_names_its_field(cluster: CliCluster, tmp_path: Path) -> None:
    create_cluster(cluster, tmp_path)
    entry = plan(cluster, tmp_path, postgres(postgresVersion="18"))[0][0]
    assert entry["notes"][0] == "spec.postgresVersion will change"
    assert entry["notes"][1].startswith("cannot change PostgreSQL 17 to 18: set postgresMajorUpgradeConfig.allow")
