"""The plans of everyday pull requests in the repository that `freehold init` writes, with a base and no cluster."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from importlib.resources import files
from typing import Any

import pytest
import yaml

from freehold.base.clock import utc_now
from freehold.snowflake.provider.hosts import SNOWFLAKE_HOSTS
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold_cli.library.planner import session
from freehold_cli.library.planner.online import plan_request
from freehold_cli.library.planner.request import PlanRequest
from freehold_cli.library.planner.review.sections import risk_sections
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planning.output import Risk
from freehold_cli.library.planning.sections import format_sections
from freehold_cli.library.platform.render import Rendered, render
from tests.harness.fakes.clock import VirtualClock
from tests.harness.tenants.sample_estate import public_key
from tests.unit.cli.library.planner.test_platform_renames import CONNECTION, Cluster, manifests_of

pytestmark = pytest.mark.slow

GATE = (Risk.GAINS_ACCESS, Risk.DROPS_DATA, Risk.REMOVES_PROTECTION)
SOURCE = (
    (files("freehold_cli.commands.init") / "files/platform.yaml")
    .read_text()
    .replace("namespace: data", 'namespace: "n"')
    .replace("# JANE@EXAMPLE.COM", "ANA")
    .replace("# LOADER:", "LOADER:")
    .replace("# planUser:", "planUser:")
)
CONFIG = yaml.safe_load("""
apiVersion: snowflake.freehold.dev/v1alpha1
kind: ProviderConfig
metadata: {name: default, namespace: "n"}
spec: {account: O-A, role: R, authenticationType: WorkloadIdentity}
""")
MASKING = """
kind: MaskingPolicy
spec: {databaseName: ANALYTICS_PROD, schemaName: STAGING, name: MASK,
  signature: [{name: VAL, type: VARCHAR}], body: "%s"}
---
kind: Tag
spec: {databaseName: ANALYTICS_PROD, schemaName: STAGING, name: PII, maskingPolicyRefs: [{name: pii}]}
---
kind: TagAssociation
spec: {tagRef: {name: pii}, tagValue: all, objectType: DATABASE, objectName: RAW}
"""
MASK = "CASE WHEN IS_ROLE_IN_SESSION('LOADER') THEN VAL ELSE '***' END"


def edited(*replacements: tuple[str, str]) -> str:
    source = SOURCE
    for pattern, text in replacements:
        source, count = re.subn(pattern, text, source)
        assert count, pattern
    return source


def with_role(entry: str) -> str:
    return edited(("\nroles:\n", f"\nroles:\n  NEW: {entry}\n"))


def masking(body: str = MASK) -> list[dict[str, Any]]:
    common = {"apiVersion": CONFIG["apiVersion"], "metadata": {"name": "pii", "namespace": "n"}}
    return [common | manifest for manifest in yaml.safe_load_all(MASKING % body)]


RENAMED_ROLE = edited(("ANALYST", "VIEWER"), ("  VIEWER:\n", "  VIEWER:\n    previousName: ANALYST\n"))
EVERYDAY = {
    "comment": edited(("LOADING: {", "LOADING: {comment: Loads")),
    "resize": edited(("LOADING: {", "LOADING: {warehouseSize: SMALL")),
    "longer retention": edited(("RAW: {", "RAW: {dataRetentionTimeInDays: 7")),
    "remove a person": edited((r"  ANA: .*\n", "")),
    "remove a read": edited((r"    read: \[RAW.*\n", "")),
    "remove a service user": edited((r"  LOADER: \{.*\n", "")),
    "disable a user": edited(("LOADER: {", "LOADER: {disabled: true, ")),
    "new schema": edited(("STAGING, ", "STAGING, SNAPSHOTS, ")),
    "remove a schema": edited(("STAGING, ", "")),
    "new database": edited(("  RAW: {", "  NEW: {schemas: [A]}\n  RAW: {")),
    "new warehouse": edited(("  LOADING: {", "  NEW: {}\n  LOADING: {")),
    "new role": with_role("{}"),
    "new role with a warehouse": with_role("{warehouses: [REPORTING]}"),
    "rename a schema": edited((r"\[STAGING, MARTS]", "{STAGED: {previousName: STAGING}, MARTS: {}}")),
    "rename a database": edited(("RAW", "LANDING"), ("LANDING: {", "LANDING: {previousName: RAW")),
    "rename a warehouse": edited(("LOADING", "INGEST"), ("INGEST: {", "INGEST: {previousName: LOADING")),
    "rename a role": RENAMED_ROLE,
    "rename a user": edited(("LOADER: {", "INGESTION: {previousName: LOADER, ")),
}


def rendered(source: str, base: Rendered | None = None) -> Rendered:
    text = base.text if base else None
    return render(source, source_name="../platform.yaml", read_key=lambda _: public_key(1), existing_output=text)


@pytest.fixture
def empty(monkeypatch: pytest.MonkeyPatch, virtual_clock: VirtualClock) -> Cluster:
    """An account before the first day, with the administrator BOSS."""
    # An object that is newer than the plan counts as created by it, and the emulator's clock starts later.
    virtual_clock.elapsed += 100 * 86400
    cluster = Cluster()
    cluster.sql("CREATE USER BOSS")
    cluster.sql("GRANT ROLE ACCOUNTADMIN TO USER BOSS")
    cluster.sql("GRANT RESOLVE ALL ON ACCOUNT TO ROLE R WITH GRANT OPTION")
    cluster.sql("GRANT APPLY TAG, APPLY MASKING POLICY ON ACCOUNT TO ROLE R")
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: cluster.client())
    return cluster


@pytest.fixture
async def account(empty: Cluster) -> Cluster:
    """The account after the first day and a load."""
    await empty.sync(rendered(SOURCE))
    empty.sql("CREATE SCHEMA RAW.SHOP", "LOADER")
    empty.sql("CREATE TABLE RAW.SHOP.ORDERS (N INT)", "LOADER")
    await empty.settle()
    empty.kube.clock = utc_now()
    return empty


async def review(
    source: str,
    added: Sequence[dict[str, Any]] = (),
    *,
    role: str = "PLAN_READER",
    config: bool = True,
    before: str = SOURCE,
) -> Review:
    base = rendered(before)
    configs = [CONFIG] if config else []
    request = PlanRequest(
        [*configs, *manifests_of(rendered(source, base)), *added],
        LoginPolicy(SNOWFLAKE_HOSTS),
        base=[*configs, *manifests_of(base)],
        connection=replace(CONNECTION, role=role),
    )
    result = Review(await plan_request(request, None))
    assert result.denied == []
    return result


def stopped_by(result: Review) -> set[Risk]:
    return {risk for risk in GATE if any(result.failures([risk]))}


def access_lines(result: Review) -> list[str]:
    return [" ".join(item.split()) for item in risk_sections(result)[0].items]


@pytest.mark.usefixtures("empty")
async def test_first_day_fits_one_screen() -> None:
    request = PlanRequest(manifests_of(rendered(SOURCE)), LoginPolicy(SNOWFLAKE_HOSTS), base=[], connection=CONNECTION)
    result = Review(await plan_request(request, None))
    lines = format_sections(risk_sections(result)).plain.splitlines()
    assert len(lines) <= 24
    assert max(map(len, lines)) <= 110
    assert len({line.rindex("   ") for line in lines[1:-1]}) == 1
    assert {"+ ANALYST (ANA) reads ANALYTICS_PROD.MARTS", "+ DBT_PROD writes ANALYTICS_PROD.*"} <= set(
        access_lines(result)
    )
    assert "BOSS" not in "".join(lines)
    assert any("BOSS" in change["users"] for change in result.to_json()["access"])
    assert "INSERT ON FUTURE TABLES" in "".join(access_lines(replace(result, verbose=True)))


@pytest.mark.usefixtures("account")
async def test_everyday_changes_pass_without_a_warning() -> None:
    results = {name: await review(source) for name, source in EVERYDAY.items()}
    results["masking"] = await review(SOURCE, masking())
    found = {name: [*result.failures(GATE), *result.plan.warnings] for name, result in results.items()}
    assert {name: texts for name, texts in found.items() if texts} == {}
    assert [entry.notes for entry in results["rename a role"].shown] == [()]
    assert access_lines(results["remove a read"]) == [
        "- DBT_DEV (ANA) no longer reads RAW.*",
        "- DBT_PROD no longer reads RAW.*",
    ]


@pytest.mark.usefixtures("account")
@pytest.mark.parametrize(
    "edit",
    [
        ("# DBT_PROD: {", "DBT_PROD: {"),
        ("LOADER: {", "LOADER: {rsaPublicKey2: {name: keys, key: second}, "),
    ],
    ids=["new user", "second key in a Secret"],
)
async def test_key_of_a_service_drops_no_data(edit: tuple[str, str]) -> None:
    result = await review(edited(edit))
    assert stopped_by(result) == {Risk.GAINS_ACCESS, Risk.REMOVES_PROTECTION}


@pytest.mark.usefixtures("account")
async def test_deletion_without_the_provider_config_has_only_the_risks_of_a_drop() -> None:
    no_warehouse = edited((r"  TRANSFORMING: \{}\n", ""), (r"    warehouses: \[TRANSFORMING]\n", ""))
    assert stopped_by(await review(no_warehouse, config=False)) == set()
    assert stopped_by(await review(EVERYDAY["remove a service user"], config=False)) == {Risk.DROPS_DATA}


@pytest.mark.parametrize(
    "statement",
    [
        "CREATE MASKING POLICY RAW.SHOP.M AS (V VARCHAR) RETURNS VARCHAR -> V",
        "CREATE ROW ACCESS POLICY RAW.SHOP.P AS (N INT) RETURNS BOOLEAN -> TRUE",
        "CREATE VIEW RAW.SHOP.V AS SELECT N FROM RAW.SHOP.ORDERS WHERE CURRENT_ROLE() = 'VIEWER'",
        "CREATE SECURE VIEW RAW.SHOP.V AS SELECT N FROM RAW.SHOP.ORDERS",
    ],
)
async def test_sql_that_may_test_a_name_stops_a_new_name(account: Cluster, statement: str) -> None:
    account.sql(statement, "LOADER")
    assert Risk.GAINS_ACCESS in stopped_by(await review(RENAMED_ROLE))
    assert Risk.GAINS_ACCESS in stopped_by(await review(EVERYDAY["new role"]))
    if "POLICY" in statement:
        assert stopped_by(await review(SOURCE, masking())) == {Risk.REMOVES_PROTECTION}


async def test_role_that_sees_only_some_objects_rules_out_no_policy(account: Cluster) -> None:
    account.sql("REVOKE RESOLVE ALL ON ACCOUNT FROM ROLE PLAN_READER")
    result = await review(SOURCE, masking())
    assert not any(entry.has_no_policies for entry in result.plan.entries)


@pytest.mark.usefixtures("account")
@pytest.mark.parametrize(
    "entry", ["{read: [RAW.*]}", "{inherits: [ANALYST]}", "{warehouses: [REPORTING], groups: [OKTA]}"]
)
async def test_new_role_with_data_or_members_is_a_gain(entry: str) -> None:
    source = with_role(entry)
    assert stopped_by(await review(source)) == {Risk.GAINS_ACCESS}


@pytest.mark.usefixtures("account")
@pytest.mark.parametrize(
    "body", ["(SELECT MAX(N) FROM RAW.SHOP.ORDERS)", "RAW.SHOP.SEND(VAL)", "VAL(VAL)", "VAL.IFF(VAL)"]
)
async def test_mask_that_reaches_other_objects_is_a_gain(body: str) -> None:
    assert Risk.GAINS_ACCESS in stopped_by(await review(SOURCE, masking(body)))


@pytest.mark.usefixtures("account")
async def test_privilege_beyond_a_level_is_named() -> None:
    beyond = "grants: {schemas: [{name: ANALYTICS_PROD.MARTS, privileges: [CREATE TABLE]}]}"
    assert access_lines(await review(with_role(f"{{read: [ANALYTICS_PROD.MARTS], {beyond}}}")))[:2] == [
        "+ NEW gets CREATE TABLE on schema ANALYTICS_PROD.MARTS",
        "+ NEW reads ANALYTICS_PROD.MARTS",
    ]


def undeclared_members(cluster: Cluster) -> dict[str, str]:
    """Return the counts that fire the alert, by resource."""
    columns = {key: cluster.stored(key)["status"].get("showOutput", {}) for key in cluster.keys}
    return {key.name: row["undeclared_members"] for key, row in columns.items() if "undeclared_members" in row}


async def test_emergency_grant_ends_after_a_day_and_a_system_role_is_only_reported(empty: Cluster) -> None:
    await empty.sync(rendered(edited((r"ANA: \[", "ANA: [SYSADMIN, ")) + "existing: {roles: [SYSADMIN]}\n"))
    assert undeclared_members(empty) == {}
    empty.sql("GRANT ROLE DBT_PROD TO USER ANA")
    empty.sql("GRANT ROLE SYSADMIN TO USER BOSS")
    await empty.settle()
    empty.kube.advance(timedelta(hours=23))
    assert (await empty.settle(), undeclared_members(empty)) == ([], {"dbt-prod": "1", "sysadmin": "1"})
    empty.kube.advance(timedelta(hours=1))
    assert await empty.settle() == ['REVOKE ROLE "DBT_PROD" FROM USER "ANA"']
    assert undeclared_members(empty) == {"sysadmin": "1"}


async def test_plan_that_turns_revoke_on_lists_each_undeclared_member_as_a_loss(account: Cluster) -> None:
    account.sql("GRANT ROLE DBT_PROD TO USER ANA")
    account.sql("GRANT ROLE LOADER TO ROLE OKTA")
    result = await review(SOURCE, before=edited((r"defaults: .*\n", "")))
    assert {"- ANA leaves DBT_PROD", "- OKTA leaves LOADER"} <= set(access_lines(result))
    assert stopped_by(result) == set()
    assert stopped_by(await review(edited(("24h", "2400h")))) == {Risk.REMOVES_PROTECTION}
