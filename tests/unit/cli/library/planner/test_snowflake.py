"""Tests for `freehold plan` against a fake Snowflake account."""

from __future__ import annotations

import asyncio
import base64
import copy
from pathlib import Path
from typing import Any

import orjson
import pytest
import yaml

from freehold.api.annotations import FINALIZER
from freehold.base.identity import Identity, Name
from freehold.catalog.resolve import resolve_holder
from freehold.claims.model import ObjectProof
from freehold.claims.store import ClaimStore
from freehold.kube.objects import SECRETS, Key
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold_cli.library.planner import session
from freehold_cli.library.planning.output import PlanAction
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.reconciler import CrashPoint, MemorySnowflake
from tests.harness.permissions import limited
from tests.unit.cli.cluster import ACCOUNT, CliCluster

IDENTITY = Identity(ACCOUNT, "WAREHOUSE", Name(("W",)))


@pytest.fixture
def account(monkeypatch: pytest.MonkeyPatch) -> MemorySnowflake:
    """Return the fake account that plans read, and set the login for it in the environment."""
    snowflake = MemorySnowflake(CrashPoint(10**6, done=False))
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: snowflake)
    monkeypatch.setenv("SNOWFLAKE_USER", "READER")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "pw")
    return snowflake


@pytest.fixture(autouse=True)
def provider(cluster: CliCluster) -> None:
    """Give the ProviderConfig in namespace a the fields that a login needs."""
    spec = {"account": "ACME-PROD", "authenticationType": "KeyPair", "role": "R", "deletion": {"default": "Delete"}}
    status = {"account": {"key": ACCOUNT, "name": "ACME.PROD"}}
    cluster.kube.put(PROVIDER_CONFIG.path, "default", "a", spec=spec, status=status)


def manifest(resource: str = "w", kind: str = "Warehouse", **spec: Any) -> dict[str, Any]:
    metadata = {"name": resource, "namespace": "a"}
    return {"kind": kind, "metadata": metadata, "spec": {"name": resource.upper(), **spec}}


def plan(cluster: CliCluster, folder: Path, *manifests: dict[str, Any], options: tuple[str, ...] = ()) -> Any:
    """Run a plan, check that it did not write to the cluster, and return (entries, exit code)."""
    file = folder / "manifests.yaml"
    file.write_text(yaml.safe_dump_all(manifests))
    before = copy.deepcopy(cluster.kube.objects), list(cluster.kube.writes)
    result = cluster.run("plan", "-f", str(file), "--output=json", *options)
    assert (cluster.kube.objects, cluster.kube.writes) == before, "a plan has written to the cluster"
    return orjson.loads(result.stdout)["resources"], result.exit_code


def record_ownership(cluster: CliCluster, identity: Identity, created_on: Any, resource: str, kind: str) -> None:
    """Make a resource in namespace a the owner of the object created at `created_on`."""
    cluster.add_claim(identity, "a", resource, kind=kind)

    async def write() -> None:
        store = ClaimStore(cluster.kube, resolve_holder)
        claim = await store.read(identity.hash)
        assert claim is not None
        proof = ObjectProof(origin="created", created_on=created_on, role="R", time=created_on)
        await store.replace(claim, claim.spec.with_lifecycle(proof=proof))

    asyncio.run(write())


def create_owned(
    cluster: CliCluster, account: MemorySnowflake, kind: str = "Warehouse", name: str = "W", **spec: Any
) -> None:
    """Create an object in the account and a resource that owns it."""
    account.add_object(name)
    declared = KINDS[kind]
    status = {"trackedParameters": {}, "account": "ACME.PROD"}
    metadata = {"finalizers": [FINALIZER]}
    cluster.kube.put(
        declared.resource.path, name.lower(), "a", metadata=metadata, spec={"name": name, **spec}, status=status
    )
    identity = Identity(ACCOUNT, declared.object_class, Name((name,)))
    record_ownership(cluster, identity, account.rows[name]["created_on"], name.lower(), kind)


def test_missing_object_is_created(cluster: CliCluster, account: MemorySnowflake, tmp_path: Path) -> None:
    (entry,), code = plan(cluster, tmp_path, manifest(comment="ours"))
    assert (entry["action"], entry["object"], code) == ("create", 'warehouse "W"', 2)
    assert entry["statements"] == ["CREATE WAREHOUSE \"W\" WAREHOUSE_TYPE = 'STANDARD' COMMENT = 'ours'"]
    assert not account.sent


OPEN = [{"namespaces": ["*"], "verbs": ["use"]}]
OPEN_TEXT = '[{"namespaces":["*"],"verbs":["use"]}]'


@pytest.mark.parametrize(
    ("before", "after", "changes"),
    [
        ({}, {"access": OPEN}, [f"spec.access is not set, should be {OPEN_TEXT}"]),
        ({"access": OPEN}, {}, [f"spec.access is {OPEN_TEXT}, should be removed"]),
        ({"access": []}, {}, ["spec.access is [], should be removed"]),
        ({"access": OPEN}, {"access": OPEN}, []),
    ],
)
def test_change_of_access_is_a_change_without_a_statement(
    cluster: CliCluster, account: MemorySnowflake, tmp_path: Path, before: Any, after: Any, changes: list[str]
) -> None:
    create_owned(cluster, account, **before)
    (entry,), code = plan(cluster, tmp_path, manifest(**after))
    assert ([each["message"] for each in entry["fields"]], entry["statements"]) == (changes, [])
    assert (entry["action"], code) == (("alter", 2) if changes else ("none", 0))


@pytest.mark.usefixtures("account")
def test_access_of_a_new_object_is_shown(cluster: CliCluster, tmp_path: Path) -> None:
    (entry,), _ = plan(cluster, tmp_path, manifest(access=OPEN))
    assert (entry["action"], [each["name"] for each in entry["fields"]]) == ("create", ["spec.access"])


def test_object_in_sync_is_unchanged(cluster: CliCluster, account: MemorySnowflake, tmp_path: Path) -> None:
    create_owned(cluster, account)
    (entry,), code = plan(cluster, tmp_path, manifest())
    assert (entry["action"], entry["statements"], code) == ("none", [], 0)


def test_changes_are_listed_by_field(cluster: CliCluster, account: MemorySnowflake, tmp_path: Path) -> None:
    create_owned(cluster, account)
    (entry,), code = plan(cluster, tmp_path, manifest(comment="new"))
    assert (entry["action"], code) == ("alter", 2)
    assert [(each["name"], each["action"]) for each in entry["fields"]] == [("comment", "set")]
    assert entry["statements"] == ["ALTER WAREHOUSE \"W\" SET COMMENT = 'new'"]


def test_foreign_object_is_denied_unless_adopted(cluster: CliCluster, account: MemorySnowflake, tmp_path: Path) -> None:
    account.add_object("W", owner="SYSADMIN")
    (entry,), code = plan(cluster, tmp_path, manifest())
    assert (entry["action"], code) == ("deny", 1)
    assert "already exists" in entry["message"]
    (entry,), code = plan(cluster, tmp_path, manifest(managementPolicies={"adoptionPolicy": "adopt"}))
    assert (entry["action"], code) == ("adopt", 2)


@pytest.mark.usefixtures("account")
def test_object_owned_by_another_resource_is_denied(cluster: CliCluster, tmp_path: Path) -> None:
    cluster.put("Warehouse", "b", "theirs", {"name": "W"})
    cluster.add_claim(IDENTITY, "b", "theirs", kind="Warehouse")
    (entry,), code = plan(cluster, tmp_path, manifest())
    assert (entry["action"], code) == ("deny", 1)
    assert "Warehouse b/theirs" in entry["message"]


@pytest.mark.usefixtures("account")
def test_second_manifest_for_same_object_is_denied(cluster: CliCluster, tmp_path: Path) -> None:
    first, second = plan(cluster, tmp_path, manifest(), manifest("x", name="W"))[0]
    assert (first["action"], second["action"]) == ("create", "deny")
    assert "Warehouse a/w" in second["message"]


@pytest.mark.usefixtures("account")
def test_invalid_value_in_secret_is_denied(cluster: CliCluster, tmp_path: Path) -> None:
    cluster.kube.put(SECRETS, "keys", "a", data={"public": base64.b64encode(b"not a key").decode()})
    (entry,), code = plan(cluster, tmp_path, manifest("u", "User", rsaPublicKey={"name": "keys", "key": "public"}))
    assert (entry["action"], code) == ("deny", 1)
    assert entry["message"].startswith("Secret keys, key public: ")


def test_prune_drops_objects_without_manifest(cluster: CliCluster, account: MemorySnowflake, tmp_path: Path) -> None:
    create_owned(cluster, account)
    entries, code = plan(cluster, tmp_path, manifest("x"), options=("--prune",))
    assert [(each["name"], each["action"]) for each in entries] == [("x", "create"), ("w", "drop")]
    assert (entries[1]["statements"], code) == (['DROP WAREHOUSE "W"'], 2)
    assert [verb for verb, _ in account.sent] == ['SHOW GRANTS ON WAREHOUSE "W"']


def test_provider_manifest_overrides_provider_in_cluster(
    cluster: CliCluster, account: MemorySnowflake, tmp_path: Path
) -> None:
    account.content = ({"name": "S"},)
    changed = {
        "account": "ACME-PROD",
        "authenticationType": "KeyPair",
        "role": "R",
        "allowedObjects": limited(ROLE=["S"]),
    }
    login: dict[str, Any] = {"user": "U", "credentials": {"secretRef": {"name": "login", "key": "key"}}}
    cluster.kube.objects["providerconfigs", "a", "default"]["spec"] |= {**login, "allowedObjects": limited(ROLE=["R"])}
    changed |= login
    provider = {"kind": "ProviderConfig", "metadata": {"name": "default", "namespace": "a"}, "spec": changed}
    assert plan(cluster, tmp_path, manifest(useRole="S"))[0][0]["action"] == "deny"
    entries, _ = plan(cluster, tmp_path, provider, manifest(useRole="S"))
    assert [each["action"] for each in entries] == ["alter", "create"]


@pytest.mark.usefixtures("account")
def test_kinds_from_other_api_groups_are_ignored(cluster: CliCluster, tmp_path: Path) -> None:
    other = {"apiVersion": "postgresql.cnpg.io/v1", **manifest("d", "Database")}
    assert plan(cluster, tmp_path, other) == ([], 0)


def test_drops_beyond_the_cap_are_marked_as_waiting(
    cluster: CliCluster, account: MemorySnowflake, tmp_path: Path
) -> None:
    cluster.kube.objects["providerconfigs", "a", "default"]["spec"]["deletion"]["maxPerHour"] = 1
    for name in ("D", "E"):
        create_owned(cluster, account, "Database", name)
    entries = plan(cluster, tmp_path, manifest(), options=("--prune",))[0]
    assert [each["action"] for each in entries] == ["create", "drop", "drop"]
    assert not entries[1]["notes"]
    assert "the drop will be delayed: ProviderConfig a/default reached its limit of 1 drop" in entries[2]["notes"][0]


def test_change_that_locks_freehold_out_is_denied(
    cluster: CliCluster, account: MemorySnowflake, tmp_path: Path
) -> None:
    create_owned(cluster, account, "User", "U")
    account.rows["U"] |= {"disabled": "false"}
    disabled = manifest("u", "User", disabled=True)
    assert plan(cluster, tmp_path, disabled)[0][0]["action"] == "alter"
    cluster.kube.objects["providerconfigs", "a", "default"]["status"]["user"] = "U"
    assert "would lock itself out" in plan(cluster, tmp_path, disabled)[0][0]["message"]
    entries = plan(cluster, tmp_path, manifest(), options=("--prune",))[0]
    assert "A ProviderConfig logs in as" in entries[1]["message"]


@pytest.mark.parametrize(("owner", "action"), [("OTHER", PlanAction.DENY), ("R", PlanAction.CREATE)])
async def test_future_ownership_grant_to_another_role_is_denied(owner: str, action: PlanAction) -> None:
    estate = Estate(["CREATE ROLE R", "CREATE ROLE OTHER", "CREATE DATABASE D", "GRANT ALL ON DATABASE D TO ROLE R"])
    estate.sql(f"GRANT OWNERSHIP ON FUTURE SCHEMAS IN DATABASE D TO ROLE {owner}")
    (entry,) = await estate.plan({Key("Schema", "n", "s"): {"name": "S", "databaseName": "D"}})
    assert (entry.action, entry.statements) == (action, ('CREATE SCHEMA "D"."S"',))
    assert ("is owned by role OTHER" in entry.reason) is (owner == "OTHER")


@pytest.mark.usefixtures("account")
def test_markdown_output_contains_statements(cluster: CliCluster, tmp_path: Path) -> None:
    file = tmp_path / "w.yaml"
    file.write_text(yaml.safe_dump(manifest(comment="a | ```", enableQueryAcceleration=False)))
    result = cluster.run("plan", "-f", str(file), "--output=markdown")
    assert result.stdout.startswith("### Freehold plan: 1 to create")
    assert "````sql" in result.stdout
    assert (
        "CREATE WAREHOUSE \"W\" WAREHOUSE_TYPE = 'STANDARD' COMMENT = 'a | ```' ENABLE_QUERY_ACCELERATION = FALSE;"
        in result.stdout
    )


def test_text_output_shows_diff_and_statements(cluster: CliCluster, account: MemorySnowflake, tmp_path: Path) -> None:
    create_owned(cluster, account)
    file = tmp_path / "w.yaml"
    file.write_text(yaml.safe_dump(manifest(comment="new")))
    result = cluster.run("plan", "-f", str(file))
    assert result.stdout.splitlines() == [
        '~ alter Warehouse a/w: warehouse "W"',
        '    comment is "", should be "new"',
        "    ALTER WAREHOUSE \"W\" SET COMMENT = 'new';",
        "Plan: 1 to alter.",
    ]


def test_usage_error_exits_1(cluster: CliCluster) -> None:
    assert cluster.run("plan", "--no-such-option").exit_code == 1
    assert cluster.run("plan").exit_code == 1


@pytest.mark.usefixtures("account")
def test_reference_cycle_is_denied(cluster: CliCluster, tmp_path: Path) -> None:
    def task(name: str, other: str) -> dict[str, Any]:
        scope = {"databaseName": "D", "schemaName": "S"}
        return manifest(name, "Task", **scope, sqlStatement="SELECT 1", after=[{"ref": {"name": other}}])

    entries, code = plan(cluster, tmp_path, task("x", "y"), task("y", "x"))
    assert ([each["action"] for each in entries], code) == (["deny", "deny"], 1)
    assert "reference cycle" in entries[0]["message"]


@pytest.mark.usefixtures("account")
def test_denial_contains_only_its_cause(cluster: CliCluster, tmp_path: Path) -> None:
    (entry,), _ = plan(cluster, tmp_path, manifest("s", "Schema", name="lower", databaseRef={"name": "missing"}))
    (note,) = entry["notes"]
    assert "a/missing" in entry["message"]
    assert "must double-quote" in note
    assert note not in entry["message"]


def test_denied_host_names_the_option_of_the_command(cluster: CliCluster, tmp_path: Path) -> None:
    entries, _ = plan(cluster, tmp_path, manifest(), options=("--allowed-hosts=.example.com",))
    assert "add it to --allowed-hosts" in str(entries)
