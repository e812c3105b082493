"""With a cluster, a plan skips the unchanged manifests, and still has the changes and risks of one with `--all`."""

from __future__ import annotations

import base64
from collections.abc import Mapping, Sequence
from typing import Any

import pytest

from freehold.api.annotations import CONFIRM, DEFAULT_PROVIDER, REVISION
from freehold.kube.objects import NAMESPACES, SECRETS
from freehold.snowflake.provider.hosts import SNOWFLAKE_HOSTS
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold_cli.library.planner import session
from freehold_cli.library.planner.online import plan_request
from freehold_cli.library.planner.request import PlanRequest
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planning.output import Plan
from tests.harness.fakes.clock import VirtualClock
from tests.harness.fakes.emulated_account import InterceptedClient
from tests.harness.fakes.estate import Estate
from tests.unit.cli.library.planner.test_base import CONNECTION, Manifest, edited, manifest

pytestmark = pytest.mark.slow

IN_SCHEMA = {"databaseRef": {"name": "d"}, "schemaRef": {"name": "s"}}
COLUMN = {"name": "A", "type": "VARCHAR"}

DATABASE = manifest("Database", "d", name="D")
SCHEMA = manifest("Schema", "s", name="S", databaseRef={"name": "d"})
MASK = manifest("MaskingPolicy", "mask", name="M", signature=[COLUMN], body="'***'", **IN_SCHEMA)
TABLE = manifest("Table", "t", name="T", columns=[COLUMN], deletionPolicy="Delete", **IN_SCHEMA)
WAREHOUSE = manifest("Warehouse", "w", name="W", warehouseSize="XSMALL", deletionPolicy="Delete")
ROLE = manifest("AccountRole", "reader", name="READER")
JANE = manifest("User", "jane", name="JANE", deletionPolicy="Delete")
JOE = manifest("User", "joe", name="JOE", password={"name": "joe", "key": "password"})
ACCESS = manifest(
    "RoleAccess",
    "access",
    roleName="READER",
    schemas=[{"name": "D.*", "level": "Read"}],
    warehouses=[{"name": "W", "level": "Use"}],
    members={"users": ["JANE"]},
)
APPLIED = [DATABASE, SCHEMA, MASK, TABLE, WAREHOUSE, ROLE, JANE, JOE, ACCESS]

CONFIG = manifest(
    "ProviderConfig",
    "default",
    account="O-A",
    user="U",
    role="R",
    authenticationType="KeyPair",
    credentials={"secretRef": {"name": "login", "key": "key"}},
)
SECRET = {"kind": "Secret", "metadata": {"name": "joe", "namespace": "n"}, "stringData": {"password": "Old-password1"}}
NAMESPACE = {"kind": "Namespace", "metadata": {"name": "n"}}


def with_metadata(original: Manifest, **fields: Any) -> Manifest:
    return {**original, "metadata": {**original["metadata"], **fields}}


def commit(*manifests: Manifest, without: Sequence[Manifest] = ()) -> list[Manifest]:
    every = (NAMESPACE, SECRET, CONFIG, *APPLIED, *manifests)
    by_name = {(body["kind"], body["metadata"]["name"]): body for body in every}
    return [body for body in by_name.values() if body not in without]


@pytest.fixture
async def estate(monkeypatch: pytest.MonkeyPatch, virtual_clock: VirtualClock) -> Estate:
    # An object that is newer than the plan counts as created by it, and the emulator's clock starts later.
    virtual_clock.elapsed += 100 * 86400
    privileges = "CREATE DATABASE, CREATE ROLE, CREATE USER, CREATE WAREHOUSE, MANAGE GRANTS, APPLY MASKING POLICY"
    estate = Estate(["CREATE ROLE R", f"GRANT {privileges} ON ACCOUNT TO ROLE R"])
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: estate.client())
    estate.apply_provider_config(**CONFIG["spec"])
    estate.kube.objects["providerconfigs", "n", "default"]["spec"] = CONFIG["spec"]
    estate.kube.put(NAMESPACES, "n")
    estate.secrets["joe"] = ("joe", {"password": "Old-password1"})
    data = {"password": base64.b64encode(b"Old-password1").decode()}
    estate.kube.put(SECRETS, "joe", "n", metadata={"uid": "joe"}, data=data)
    for body in APPLIED:
        estate.apply(body["kind"], body["metadata"]["name"], body["spec"])
    await estate.settle()
    assert estate.errors == {}
    return estate


async def plan(estate: Estate, manifests: Sequence[Manifest], *, plans_all: bool = False) -> Plan:
    policy = LoginPolicy(SNOWFLAKE_HOSTS)
    request = PlanRequest(manifests, policy, prune=True, plans_all=plans_all, connection=CONNECTION)
    return await plan_request(request, estate.kube)


def changes_and_risks(planned: Plan) -> dict[str, Any]:
    result = Review(planned).to_json()
    del result["skipped"]
    result["resources"] = [entry for entry in result["resources"] if entry["action"] != "none"]
    return result


def planned_names(planned: Plan) -> list[str]:
    return [entry.resource.name for entry in planned.entries]


COMMITS: Mapping[str, list[Manifest]] = {
    "person": commit(edited(ACCESS, members={"users": ["JANE", "JOE"]})),
    "schema": commit(manifest("Schema", "new", name="NEW", databaseRef={"name": "d"})),
    "renamed database": commit(edited(DATABASE, name="E", previousName="D")),
    "renamed role": commit(edited(ROLE, name="VIEWER", previousName="READER")),
    "removed table": commit(without=[TABLE]),
    "removed member": commit(without=[JANE]),
    "removed warehouse": commit(without=[WAREHOUSE]),
    "removed grants": commit(without=[ACCESS]),
    "larger warehouse": commit(edited(WAREHOUSE, warehouseSize="XLARGE")),
    "body of a mask": commit(edited(MASK, body="A")),
    "masked column": commit(edited(TABLE, columns=[{**COLUMN, "maskingPolicy": "D.S.M"}])),
    "ProviderConfig": commit(edited(CONFIG, allowedKinds=["Database", "Schema"])),
    "Secret": commit({**SECRET, "stringData": {"password": "New-password1"}}),
    "Namespace": commit(with_metadata(NAMESPACE, annotations={DEFAULT_PROVIDER: "other"})),
    "second resource for one object": commit(manifest("Database", "twin", name="D")),
}


@pytest.mark.parametrize("name", COMMITS)
async def test_plan_has_the_same_changes_and_risks_as_with_all(estate: Estate, name: str) -> None:
    expected = changes_and_risks(await plan(estate, COMMITS[name], plans_all=True))
    assert expected["resources"]
    assert changes_and_risks(await plan(estate, COMMITS[name])) == expected


async def test_unchanged_manifests_need_no_login(estate: Estate, monkeypatch: pytest.MonkeyPatch) -> None:
    registry = {"database": "FREEHOLD", "schema": "REGISTRY", "role": "REGISTRAR"}
    config = estate.kube.objects["providerconfigs", "n", "default"]
    config["spec"] = {**CONFIG["spec"], "registry": registry}
    config["status"]["platform"] = True
    monkeypatch.setattr(InterceptedClient, "_open_session", lambda *_: pytest.fail("the plan has logged in"))
    review = Review(await plan(estate, commit(without=[CONFIG])))
    assert (review.headline, review.plan.skipped, review.plan.warnings) == ("no changes", len(APPLIED), [])


async def test_only_all_finds_drift(estate: Estate) -> None:
    estate.sql("ALTER WAREHOUSE W SET WAREHOUSE_SIZE = LARGE", "R")
    manifests = commit(edited(JANE, comment="c"))
    planned = await plan(estate, manifests)
    assert planned_names(planned) == ["jane"]
    assert Review(planned).skipped == "Skipped 8 unchanged resources; use `--all` to find drift."
    full = Review(await plan(estate, manifests, plans_all=True))
    assert (full.headline.endswith("2 to alter"), full.skipped) == (True, "")


@pytest.mark.parametrize(
    ("changed", "names"),
    [
        (with_metadata(ROLE, annotations={CONFIRM: "token"}), ["reader"]),
        (with_metadata(ROLE, labels={"team": "a"}), ["reader"]),
        (with_metadata(ROLE, annotations={REVISION: "abc"}), []),
        ({**SECRET, "stringData": {"password": "New-password1"}}, ["joe"]),
    ],
)
async def test_change_outside_the_spec_is_planned(estate: Estate, changed: Manifest, names: list[str]) -> None:
    assert planned_names(await plan(estate, commit(changed))) == names


@pytest.mark.parametrize(("annotation", "names"), [(CONFIRM, ["reader"]), ("argocd.argoproj.io/tracking-id", [])])
async def test_only_removal_of_own_annotation_is_planned(estate: Estate, annotation: str, names: list[str]) -> None:
    applied = {"operation": "Apply", "fieldsV1": {"f:metadata": {"f:annotations": {f"f:{annotation}": {}}}}}
    estate.stored(estate.key("reader"))["metadata"].update(annotations={annotation: "a"}, managedFields=[applied])
    assert planned_names(await plan(estate, commit())) == names


async def test_resource_that_is_not_synced_at_its_generation_is_planned(estate: Estate) -> None:
    estate.edit("jane", comment="c")
    (entry,) = (await plan(estate, commit(edited(JANE, comment="c")))).entries
    assert entry.statements == ("""ALTER USER "JANE" SET COMMENT = 'c'""",)


async def test_change_of_consent_affects_the_other_namespaces(estate: Estate) -> None:
    stored = estate.stored(estate.key("w"))
    estate.kube.put(NAMESPACES, "other")
    estate.kube.objects["warehouses", "other", "guest"] = with_metadata(stored, namespace="other", name="guest")
    guest = with_metadata(WAREHOUSE, namespace="other", name="guest")
    assert "guest" not in planned_names(await plan(estate, commit(edited(DATABASE, comment="c"), guest)))
    sharing = edited(DATABASE, access=[{"namespaces": ["other"], "verbs": ["use"]}])
    assert "guest" in planned_names(await plan(estate, commit(sharing, guest)))
