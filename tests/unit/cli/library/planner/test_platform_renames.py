"""Renames and removals in a platform file: their plans, their admission, and what the controllers then send."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from copy import deepcopy
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from freehold.admission.result import Outcome
from freehold.base.clock import utc_now
from freehold.catalog.resolve import resolve_holder
from freehold.claims.store import ClaimStore
from freehold.kube.getter import live_getter
from freehold.kube.objects import Key, Object
from freehold.snowflake.provider.hosts import SNOWFLAKE_HOSTS
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold_cli.commands.verify.standalone import ListRecorder
from freehold_cli.library.manifests.loader import manifest_key, read_manifests
from freehold_cli.library.planner import session
from freehold_cli.library.planner.online import plan_request
from freehold_cli.library.planner.request import PlanRequest
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planning.output import Plan, PlanAction, Risk
from freehold_cli.library.platform.render import Rendered, render
from freehold_controllers.snowflake.managed.base.context import Dependencies
from freehold_webhook.admission import AdmissionValidator
from freehold_webhook.review import AdmissionRequest
from tests.harness.exhaustive import with_core
from tests.harness.fakes.clock import VirtualClock
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.reconciler import SETTINGS

pytestmark = pytest.mark.slow

CONNECTION = replace(SETTINGS, account="O-A", account_key=None, role="R")
SETUP = [
    "CREATE ROLE R",
    "GRANT CREATE DATABASE, CREATE ROLE, CREATE USER, CREATE WAREHOUSE, MANAGE GRANTS ON ACCOUNT TO ROLE R",
    "GRANT CREATE ROLE ON ACCOUNT TO ROLE R WITH GRANT OPTION",
    "CREATE USER ANA",
    "CREATE ROLE OKTA",
]
SOURCE = """\
namespace: "n"
environments: [DEV, PROD]
databases:
  FINANCE: {schemas: {LEDGER: {}}}
  DW_<env>: {schemas: {MARTS: {}}}
warehouses:
  ETL: {}
roles:
  CLERK: {warehouses: [ETL], write: [FINANCE.LEDGER], groups: [OKTA], accountPrivileges: [CREATE ROLE]}
  AUDITOR: {inherits: [CLERK], read: [FINANCE.*, DW_PROD.MARTS]}
  DBT_<env>: {createSchemas: [DW_<env>], write: [DW_<env>.*]}
people:
  ANA: [CLERK]
serviceUsers:
  ROBOT: {roles: [CLERK]}
"""
STANDARD_REMARKS = ("SQL bodies are not rewritten",)
"""Parts of the remarks about the limits of a rename."""


class Rename(NamedTuple):
    """A rename in `SOURCE`, and its statements without quotes. `{0}` is the name before, and `{1}` the name after."""

    old: str
    new: str
    statements: list[str]

    def applied_to(self, source: str) -> str:
        renamed = source.replace(f"{self.old}: {{", f"{self.old}: {{previousName: @, ").replace(self.old, self.new)
        return renamed.replace(*self.stems).replace("@", self.old)

    @property
    def stems(self) -> tuple[str, str]:
        return self.old.removesuffix("<env>"), self.new.removesuffix("<env>")


RENAMES = {
    "schema": Rename("LEDGER", "BOOKS", ["ALTER SCHEMA FINANCE.{0} RENAME TO FINANCE.{1}"]),
    "database": Rename("FINANCE", "MONEY", ["ALTER DATABASE {0} RENAME TO {1}"]),
    "warehouse": Rename(
        "ETL", "LOADING", ["ALTER USER ROBOT SET DEFAULT_WAREHOUSE = {1}", "ALTER WAREHOUSE {0} RENAME TO {1}"]
    ),
    "role": Rename("CLERK", "TELLER", ["ALTER ROLE {0} RENAME TO {1}", "ALTER USER ROBOT SET DEFAULT_ROLE = {1}"]),
    "user": Rename("ROBOT", "MACHINE", ["ALTER USER {0} RENAME TO {1}"]),
    "databases": Rename(
        "DW_<env>", "LAKE_<env>", [f"ALTER DATABASE {{0}}{env} RENAME TO {{1}}{env}" for env in ("DEV", "PROD")]
    ),
    "schemas": Rename(
        "MARTS", "GOLD", [f"ALTER SCHEMA DW_{env}.{{0}} RENAME TO DW_{env}.{{1}}" for env in ("DEV", "PROD")]
    ),
    "roles": Rename(
        "DBT_<env>", "BUILD_<env>", [f"ALTER ROLE {{0}}{env} RENAME TO {{1}}{env}" for env in ("DEV", "PROD")]
    ),
}

ORDERS = with_core(["together", "forward", "backward"], "backward")


def rendered(source: str, existing: Rendered | None = None) -> Rendered:
    text = existing.text if existing else None
    return render(source, source_name="../platform.yaml", read_key=str, existing_output=text)


def manifests_of(output: Rendered) -> list[dict[str, Any]]:
    return [manifest.plain() for manifest in output.manifests.values()]


def unquoted(statements: Iterable[str]) -> list[str]:
    return sorted(statement.replace('"', "").replace("'", "") for statement in statements)


class WarningRecorder(ListRecorder):
    def record(self, regarding: Object, type: str, reason: str, note: str, **_: str) -> None:  # noqa: A002
        if type == "Warning":
            super().record(regarding, type, reason, f"{regarding.key}: {note}")


class Cluster(Estate):
    """An estate with a webhook. `events` has only the warnings."""

    def __init__(self) -> None:
        super().__init__(SETUP)
        self.apply_provider_config(deletion={"gracePeriod": "15s"})
        self.cached_kinds = ("Database", "Schema", "Warehouse", "AccountRole", "User", "RoleAccess")

    def adjust(self, dependencies: Dependencies) -> Dependencies:
        return replace(dependencies, recorder=WarningRecorder(self.events))

    async def submit(self, manifest: Mapping[str, Any]) -> Key | None:
        """Admit and store a manifest. Return its key, or None if it is unchanged."""
        key = manifest_key(manifest)
        stored = self.stored(key)
        if stored:
            stored["metadata"]["annotations"] |= manifest["metadata"].get("annotations", {})
        if stored and stored["spec"] == manifest["spec"]:
            return None
        if not stored:
            return self.apply(key.kind, key.name, manifest["spec"], annotations={})
        request = AdmissionRequest(
            uid="1",
            operation="UPDATE",
            group=manifest["apiVersion"].partition("/")[0],
            kind=key.kind,
            namespace=key.namespace,
            sub_resource="",
            user="gitops",
            dry_run=False,
            object=Object(deepcopy({**stored, "spec": manifest["spec"]})),
            old=Object(deepcopy(stored)),
        )
        store = ClaimStore(self.kube, resolve_holder)
        result = await AdmissionValidator(store, live_getter(self.kube), allowed_hosts=SNOWFLAKE_HOSTS).review(request)
        assert result.outcome is Outcome.ALLOWED, result.message
        return self.edit(key, **{**dict.fromkeys(stored["spec"]), **manifest["spec"]})

    async def sync(self, output: Rendered, order: str = "together") -> list[str]:
        """Apply the output with pruning, and return the statements. In other orders, each edit takes effect alone."""
        manifests = manifests_of(output)
        sent = []
        for manifest in reversed(manifests) if order == "backward" else manifests:
            if await self.submit(manifest) and order != "together":
                sent += await self.settle()
        removed = set(self.keys) - set(map(manifest_key, manifests))
        for key in removed:
            self.stored(key)["metadata"]["deletionTimestamp"] = f"{self.kube.clock:%Y-%m-%dT%H:%M:%SZ}"
        sent += await self.settle()
        self.kube.advance(timedelta(minutes=1))
        sent += await self.settle()
        assert self.errors == {}
        return unquoted(sent)

    async def plans(self, output: Rendered, base: Rendered) -> list[Plan]:
        """Return the plans with a cluster and no base, with both, and with only a base."""
        request = PlanRequest(manifests_of(output), LoginPolicy(SNOWFLAKE_HOSTS), connection=CONNECTION)
        with_base = replace(request, base=manifests_of(base))
        return [
            await plan_request(replace(request, prune=True), self.kube),
            await plan_request(with_base, self.kube),
            await plan_request(with_base, None),
        ]


@pytest.fixture
async def cluster(monkeypatch: pytest.MonkeyPatch, virtual_clock: VirtualClock) -> Cluster:
    # An object that is newer than the plan counts as created by it, and the emulator's clock starts later.
    virtual_clock.elapsed += 100 * 86400
    cluster = Cluster()
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: cluster.client())
    await cluster.sync(rendered(SOURCE))
    cluster.sql("CREATE TABLE FINANCE.LEDGER.T (N INT)", "CLERK")
    cluster.sql("CREATE SCHEMA DW_PROD.SCRATCH", "DBT_PROD")
    cluster.sql("CREATE TABLE DW_PROD.SCRATCH.T (N INT)", "DBT_PROD")
    cluster.sql("CREATE TABLE DW_PROD.MARTS.T (N INT)", "DBT_PROD")
    await cluster.settle()
    cluster.kube.clock = utc_now()
    cluster.events.clear()
    return cluster


def statements_of(plan: Plan) -> list[str]:
    return unquoted(statement for entry in plan.entries for statement in entry.statements)


def remarks(plan: Plan) -> list[str]:
    """Return all that a plan says besides its statements, its differences and `STANDARD_REMARKS`."""
    review = Review(plan)
    found = [
        *(f"{entry.resource}: {text}" for entry in plan.entries for text in (entry.reason, *entry.notes) if text),
        *(f"{change.subject} {change.summary}" for change in plan.access),
        *(change.message for risk in Risk for change in review.risky(risk)),
        *(unknown.message for unknown in review.unknowns),
        *map(str, (*review.lockouts, *plan.warnings, *plan.prerequisites)),
    ]
    return [remark for remark in found if not any(standard in remark for standard in STANDARD_REMARKS)]


def commits(rename: Rename) -> list[tuple[Rendered, Rendered, list[str]]]:
    """Return the base, the output and the statements of a rename, and then those of its revert."""
    before = rendered(SOURCE)
    after = rendered(rename.applied_to(SOURCE), before)
    assert after.manifests.keys() == before.manifests.keys()
    return [
        (before, after, [statement.format(*rename.stems) for statement in rename.statements]),
        (after, before, [statement.format(*reversed(rename.stems)) for statement in rename.statements]),
    ]


@pytest.mark.parametrize("name", with_core(RENAMES, "schema", "role"))
async def test_plans_of_a_rename_and_its_revert_are_quiet(cluster: Cluster, name: str) -> None:
    for base, output, statements in commits(RENAMES[name]):
        plans = await cluster.plans(output, base)
        assert [(statements_of(plan), remarks(plan)) for plan in plans] == [(statements, [])] * len(plans)
        await cluster.sync(output)


@pytest.mark.parametrize("order", ORDERS)
@pytest.mark.parametrize("name", with_core(RENAMES, "database", "user"))
async def test_rename_and_its_revert_change_no_grant(cluster: Cluster, name: str, order: str) -> None:
    for _, output, statements in commits(RENAMES[name]):
        assert await cluster.sync(output, order) == statements
        assert cluster.events == []


async def test_database_schema_and_role_are_renamed_in_one_commit(cluster: Cluster) -> None:
    source = SOURCE
    for name in ("schema", "database", "role"):
        source = RENAMES[name].applied_to(source)
    before = rendered(SOURCE)
    after = rendered(source, before)
    for base, output in ((before, after), (after, before)):
        plans = await cluster.plans(output, base)
        sent = await cluster.sync(output)
        assert [(statements_of(plan), remarks(plan)) for plan in plans] == [(sent, [])] * len(plans)
        assert ([statement.split()[1] for statement in sent], cluster.events) == (
            ["DATABASE", "ROLE", "SCHEMA", "USER"],
            [],
        )


async def test_old_name_is_reported_after_the_grace_period(cluster: Cluster) -> None:
    cluster.edit("finance.ledger", name="BOOKS", previousName="LEDGER")
    await cluster.settle()
    assert (cluster.errors["clerk"].partition(":")[0], cluster.events) == ("Renaming", [])
    cluster.kube.advance(timedelta(seconds=15))
    assert (await cluster.settle(), cluster.errors["clerk"].partition(":")[0]) == ([], "IdentityChanged")


async def test_grant_by_hand_is_reported_during_a_rename(cluster: Cluster) -> None:
    cluster.sql("GRANT MONITOR ON DATABASE DW_DEV TO ROLE CLERK")
    await cluster.reconcile(cluster.edit(Key("AccountRole", "n", "clerk"), name="TELLER", previousName="CLERK"))
    ((_, message),) = cluster.events
    assert 'has 1 grant that no resource declares: MONITOR ON DATABASE "DW_DEV"' in message


async def test_plan_says_where_to_confirm_a_rename(cluster: Cluster, tmp_path: Path) -> None:
    cluster.sql("GRANT ROLE CLERK TO ROLE R")
    dependent = "CREATE DYNAMIC TABLE DW_PROD.MARTS.D TARGET_LAG = DOWNSTREAM WAREHOUSE = ETL AS SELECT N FROM"
    cluster.sql(f"{dependent} FINANCE.LEDGER.T", "R")
    before, source = rendered(SOURCE), RENAMES["schema"].applied_to(SOURCE)
    (tmp_path / "platform.yaml").write_text(source)
    (tmp_path / "manifests").mkdir()
    (tmp_path / "manifests/platform.generated.yaml").write_text(rendered(source, before).text)
    manifests = read_manifests([tmp_path / "manifests"])
    request = PlanRequest(manifests, LoginPolicy(SNOWFLAKE_HOSTS), base=manifests_of(before), connection=CONNECTION)
    for kube in (cluster.kube, None):
        plan = await plan_request(request, kube)
        (denial,) = (
            entry for entry in plan.entries if entry.resource.kind == "Schema" and entry.action is PlanAction.DENY
        )
        place = re.search(r"Add `(annotations: .*?)` to the entry at \S*platform.yaml:4,", denial.reason)
        assert place, denial.reason
        annotations = place[1]
    confirmed = rendered(source.replace("previousName", f"{annotations}, previousName"), before)
    plans = await cluster.plans(confirmed, before)
    statements = ["ALTER SCHEMA FINANCE.LEDGER RENAME TO FINANCE.BOOKS"]
    assert [(statements_of(plan), Review(plan).denied) for plan in plans] == [(statements, [])] * len(plans)
    assert await cluster.sync(confirmed) == statements


async def test_plan_of_a_rename_says_that_a_query_is_hidden(cluster: Cluster) -> None:
    cluster.sql("GRANT ROLE CLERK TO ROLE DBT_PROD")
    cluster.sql("REVOKE ROLE DBT_PROD FROM ROLE SYSADMIN")
    dependent = "CREATE DYNAMIC TABLE DW_PROD.MARTS.D TARGET_LAG = DOWNSTREAM WAREHOUSE = ETL AS SELECT N FROM"
    cluster.sql(f"{dependent} FINANCE.LEDGER.T", "DBT_PROD")
    before = rendered(SOURCE)
    for plan in await cluster.plans(rendered(RENAMES["schema"].applied_to(SOURCE), before), before):
        (unknown,) = (unknown for unknown in Review(plan).unknowns if "not searched" in unknown.message)
        assert unknown.message.endswith("role R cannot read the query of 1 dynamic table")


async def apply_blocked(cluster: Cluster, source: str) -> list[str]:
    """Apply an edit of `SOURCE` that cannot take effect in full. Return the statements until after the grace period."""
    for manifest in manifests_of(rendered(source, rendered(SOURCE))):
        await cluster.submit(manifest)
    sent = await cluster.settle()
    cluster.kube.advance(timedelta(minutes=1))
    return unquoted([*sent, *await cluster.settle()])


def grants_in(statements: list[str]) -> list[str]:
    return [statement for statement in statements if statement.startswith(("GRANT", "REVOKE"))]


TAKEN = {
    "database": "DATABASE MONEY",
    "schema": "SCHEMA FINANCE.BOOKS",
    "warehouse": "WAREHOUSE LOADING",
    "role": "ROLE TELLER",
    "user": "USER MACHINE",
}


@pytest.mark.parametrize("name", with_core(TAKEN, "database"))
async def test_rename_to_a_taken_name_changes_no_grant(cluster: Cluster, name: str) -> None:
    taken = TAKEN[name]
    cluster.sql(f"CREATE {taken}", "R")
    source = RENAMES[name].applied_to(SOURCE)
    assert grants_in(await apply_blocked(cluster, source)) == []
    assert any("which declares it" in error for error in cluster.errors.values()), cluster.errors
    cluster.sql(f"DROP {taken}", "R")
    assert grants_in(await cluster.sync(rendered(source, rendered(SOURCE)))) == []


@pytest.mark.parametrize("order", ORDERS)
@pytest.mark.parametrize("name", with_core(TAKEN, "role"))
async def test_revert_of_a_blocked_rename_changes_no_grant(cluster: Cluster, name: str, order: str) -> None:
    cluster.sql(f"CREATE {TAKEN[name]}", "R")
    await apply_blocked(cluster, RENAMES[name].applied_to(SOURCE))
    assert grants_in(await cluster.sync(rendered(SOURCE), order)) == []


async def test_revert_keeps_the_grants_of_an_entry_that_was_edited_before_its_database(cluster: Cluster) -> None:
    source = RENAMES["database"].applied_to(SOURCE)
    for manifest in manifests_of(rendered(source, rendered(SOURCE))):
        if manifest["kind"] == "RoleAccess":
            await cluster.submit(manifest)
    await cluster.settle()
    cluster.sql("CREATE DATABASE MONEY", "R")
    assert grants_in(await apply_blocked(cluster, source)) == []
    assert grants_in(await cluster.sync(rendered(SOURCE), "forward")) == []


async def declare_taken_database(cluster: Cluster) -> None:
    cluster.sql("CREATE DATABASE TAKEN", "R")
    source = SOURCE.replace("databases:", "databases:\n  TAKEN: {}").replace("read: [", "read: [TAKEN.*, ")
    assert grants_in(await apply_blocked(cluster, source)) == []


async def test_entry_waits_for_the_grace_period_after_its_blocked_database_is_deleted(cluster: Cluster) -> None:
    await declare_taken_database(cluster)
    cluster.stored(cluster.key("taken"))["metadata"]["deletionTimestamp"] = f"{cluster.kube.clock:%Y-%m-%dT%H:%M:%SZ}"
    cluster.kube.advance(timedelta(minutes=1))
    assert await cluster.settle() == []
    cluster.kube.advance(timedelta(seconds=14))
    assert await cluster.settle() == []
    assert "the resource that declared it no longer does" in cluster.errors["auditor"]
    cluster.kube.advance(timedelta(seconds=1))
    assert "GRANT USAGE ON DATABASE TAKEN TO ROLE AUDITOR" in unquoted(await cluster.settle())


async def test_waiting_entry_starts_as_soon_as_its_database_is_created(cluster: Cluster) -> None:
    await declare_taken_database(cluster)
    cluster.sql("DROP DATABASE TAKEN", "R")
    assert "GRANT USAGE ON DATABASE TAKEN TO ROLE AUDITOR" in unquoted(await cluster.settle())
    assert [claim for claim in cluster.claim_specs if claim.grant and claim.grant.awaited_objects] == []


@pytest.mark.parametrize("cause", ["taken", "denied"])
async def test_other_entries_take_effect_while_a_rename_is_blocked(cluster: Cluster, cause: str) -> None:
    if cause == "taken":
        cluster.sql("CREATE DATABASE MONEY", "R")
    else:
        cluster.sql("REVOKE CREATE DATABASE ON ACCOUNT FROM ROLE R")
    source = RENAMES["database"].applied_to(SOURCE).replace(", DW_PROD.MARTS]", "], warehouses: [ETL]")
    sent = grants_in(await apply_blocked(cluster, source))
    assert "nothing is granted on DATABASE" in cluster.errors["auditor"]
    assert "REVOKE USAGE ON DATABASE DW_PROD FROM ROLE AUDITOR" in sent
    assert any("ON WAREHOUSE ETL TO ROLE AUDITOR" in statement for statement in sent)
    assert [statement for statement in sent if "FINANCE" in statement or "MONEY" in statement] == []


async def test_removed_entry_on_the_object_of_a_blocked_rename_is_revoked(cluster: Cluster) -> None:
    cluster.sql("CREATE DATABASE MONEY", "R")
    sent = await apply_blocked(cluster, RENAMES["database"].applied_to(SOURCE).replace("MONEY.*, ", ""))
    assert "REVOKE USAGE ON DATABASE FINANCE FROM ROLE AUDITOR" in sent


async def test_removed_entry_leaves_the_grants_of_one_that_awaits_a_rename(cluster: Cluster) -> None:
    cluster.sql("CREATE DATABASE MONEY", "R")
    await cluster.sync(rendered(SOURCE.replace("read: [FINANCE.*", "write: [FINANCE.LEDGER], read: [FINANCE.*")))
    sent = grants_in(await apply_blocked(cluster, RENAMES["database"].applied_to(SOURCE)))
    assert any("INSERT" in statement for statement in sent)
    shared = [statement for statement in sent if "SELECT" in statement or "USAGE ON SCHEMA" in statement]
    assert [statement for statement in shared if "FUTURE" not in statement] == []


@pytest.mark.parametrize(
    ("taken", "old", "new", "access"),
    [
        ("DATABASE TAKEN", "databases:", "databases:\n  TAKEN: {}", "read: [TAKEN.*]"),
        ("SCHEMA FINANCE.TAKEN", "LEDGER: {}", "LEDGER: {}, TAKEN: {}", "read: [FINANCE.TAKEN]"),
        ("WAREHOUSE TAKEN", "ETL: {}", "ETL: {}\n  TAKEN: {}", "warehouses: [TAKEN]"),
        ("ROLE TAKEN", "roles:\n", "roles:\n  TAKEN: {}\n", "inherits: [TAKEN]"),
    ],
)
async def test_nothing_is_granted_on_a_new_object_whose_name_is_taken(
    cluster: Cluster, taken: str, old: str, new: str, access: str
) -> None:
    cluster.sql(f"CREATE {taken}", "R")
    source = SOURCE.replace(old, new).replace("people:", f"  GUEST: {{{access}}}\npeople:")
    sent = grants_in(await apply_blocked(cluster, source))
    assert [statement for statement in sent if "GUEST" in statement] == ["GRANT ROLE GUEST TO ROLE SYSADMIN"]
    assert "which declares it" in cluster.errors["guest"]


REMOVALS = {
    "environment": (SOURCE.replace("[DEV, PROD]", "[PROD]"), ["DROP ROLE DBT_DEV"]),
    "role": (re.sub(r"  AUDITOR: .*\n", "", SOURCE), ["DROP ROLE AUDITOR"]),
    "schema": (SOURCE.replace("{schemas: {MARTS: {}}}", "{}").replace(", DW_PROD.MARTS", ""), []),
}
"""The source after a removal, and its DROP statements."""


@pytest.mark.parametrize("name", with_core(REMOVALS, "role"))
async def test_removal_drops_roles_and_keeps_data(cluster: Cluster, name: str) -> None:
    source, drops = REMOVALS[name]
    before = rendered(SOURCE)
    after = rendered(source, before)
    plans = await cluster.plans(after, before)
    sent = await cluster.sync(after)
    for plan in plans:
        assert (statements_of(plan), Review(plan).denied, Review(plan).risky(Risk.DROPS_DATA)) == (sent, [], [])
    assert [statement for statement in sent if not statement.startswith("REVOKE")] == drops
    assert cluster.events == []


@pytest.mark.parametrize(("name", "default"), [("role", "DEFAULT_ROLE"), ("warehouse", "DEFAULT_WAREHOUSE")])
async def test_rename_names_the_people_whose_default_it_is(cluster: Cluster, name: str, default: str) -> None:
    cluster.sql(f"ALTER USER ANA SET {default} = {RENAMES[name].old}", "ACCOUNTADMIN")
    base, output, _ = commits(RENAMES[name])[0]
    for plan in await cluster.plans(output, base):
        (remark,) = remarks(plan)
        assert f"{RENAMES[name].old} stays the default {name} of ANA; set the new name" in remark


async def test_removal_of_a_dropped_person_is_one_short_line(cluster: Cluster) -> None:
    cluster.sql("DROP USER ANA", "ACCOUNTADMIN")
    base = rendered(SOURCE)
    for plan in await cluster.plans(rendered(SOURCE.replace("  ANA: [CLERK]\n", ""), base), base):
        (remark,) = remarks(plan)
        assert remark.endswith(("needed no REVOKE", "If it was only renamed, revoke this access from it by hand"))


async def test_read_of_a_shared_database_is_denied_until_the_file_says_that_it_is_shared(cluster: Cluster) -> None:
    base = rendered(SOURCE)
    source = SOURCE.replace("[FINANCE.*,", "[SNOWFLAKE.*, FINANCE.*,") + "existing: {databases: [SNOWFLAKE]}"
    for plan in await cluster.plans(rendered(source, base), base):
        assert any("existing.sharedDatabases" in entry.reason for entry in plan.entries), remarks(plan)
    for plan in await cluster.plans(rendered(source.replace("{databases", "{sharedDatabases"), base), base):
        assert statements_of(plan) == ["GRANT IMPORTED PRIVILEGES ON DATABASE SNOWFLAKE TO ROLE AUDITOR"]
