"""`freehold plan --nightly`, with the files of `init`, the role of `planUser` and that of `role-script --report`."""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
import yaml

from freehold.base.sql import Sql
from freehold.snowflake.client.driver import StatementResult
from freehold_cli.commands.init.command import FILES
from freehold_cli.library.options import DEFAULT_REPORT_ROLE
from freehold_cli.library.platform.plan_user import PLAN_ROLE
from freehold_cli.library.platform.render import render
from tests.harness.clients.gate import WAREHOUSE, Gate, Manifest, Verdict
from tests.harness.fakes.clock import START_TIME
from tests.harness.fakes.emulated_account import OUR_ROLE, SqlConnection
from tests.harness.fakes.grants.granted_account import run_cli
from tests.harness.fakes.recorded_use import TODAY, run_role_script
from tests.unit.cli.library.planner.test_plan_role import PUBLIC_KEY, SOURCE, manifest

pytestmark = pytest.mark.slow

RULES = (FILES / "rules.yaml").read_text().partition("  # - name: Two")[0]
RULES = RULES.replace("  # - ", "  - ").replace("  #   ", "    ")
"""The first example of `init`: only the loader and dbt reach RAW."""

SUPPORT = "  SUPPORT: {}\n"
READS_MARTS = (SUPPORT, "  SUPPORT: {read: [ANALYTICS_PROD.MARTS]}\n")
READS_STAGING = (SUPPORT, "  SUPPORT: {read: [ANALYTICS_PROD.STAGING]}\n")
PEOPLE = "  JANE: [SUPPORT]\n  ANA: [EDITOR]\n  BEN: [EDITOR]\n"
EDITOR = "  EDITOR: {warehouses: [REPORTING], write: [ANALYTICS_DEV.MARTS]}\n"
BASE = SOURCE.replace("\nroles:\n", f"\nroles:\n{SUPPORT}{EDITOR}").replace("\npeople:\n", f"\npeople:\n{PEOPLE}")
USERS = [f"CREATE USER {name}" for name in ("JANE", "ANA", "BEN", "JO", "FREEHOLD")]
VIEW = "ANALYTICS_PROD.MARTS.CUSTOMERS"
DATA = (
    "CREATE SCHEMA RAW.SHOP",
    "CREATE TABLE RAW.SHOP.CUSTOMERS (EMAIL TEXT)",
    "CREATE VIEW ANALYTICS_DEV.STAGING.CUSTOMERS AS SELECT EMAIL FROM RAW.SHOP.CUSTOMERS",
    "CREATE VIEW ANALYTICS_PROD.MARTS.CUSTOMERS AS SELECT EMAIL FROM ANALYTICS_DEV.STAGING.CUSTOMERS",
    "CREATE TABLE ANALYTICS_PROD.STAGING.DAYS (N INT)",
    "CREATE VIEW ANALYTICS_PROD.STAGING.WEEKS AS SELECT N FROM ANALYTICS_PROD.STAGING.DAYS",
    "CREATE TABLE ANALYTICS_DEV.MARTS.NOTES (N INT)",
)
DECLARED_VIEW = {"databaseName": "ANALYTICS_DEV", "schemaName": "STAGING", "name": "DECLARED"}


def declared_view(statement: str = "SELECT 1 AS N", **spec: Any) -> Manifest:
    return manifest("View", **DECLARED_VIEW, statement=statement, **spec)


def platform(old: str = "", new: str = "") -> list[Manifest]:
    assert old in BASE
    source = BASE.replace(old, new, 1)
    rendered = render(source, source_name="../platform.yaml", read_key=lambda _: PUBLIC_KEY, existing_output=None)
    return list(filter(None, yaml.safe_load_all(rendered.text)))


class Repository:
    """The platform with a declared view, and the file of a night after ANA and BEN have worked."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.gate = Gate(folder, [*platform(), declared_view()], setup=USERS)
        self.gate.by_hand(*DATA, "CREATE ROLE LEGACY", "GRANT ROLE LEGACY TO USER JO")
        self.gate.by_hand("GRANT SELECT ON VIEW ANALYTICS_PROD.STAGING.WEEKS TO ROLE LEGACY")
        estate = self.gate.estate
        run_role_script(estate, "--report", f"--warehouse={WAREHOUSE}")
        run_role_script(estate, "--report", "--usage")
        estate.sql(f"GRANT USAGE ON WAREHOUSE {WAREHOUSE} TO ROLE EDITOR")
        # The clock of the estate is not that of the plan.
        ahead = (TODAY - START_TIME.date()).days
        for user, days, statement in (
            ("BEN", 2, "SELECT COUNT(*) FROM ANALYTICS_DEV.MARTS.NOTES"),
            ("ANA", 30, "INSERT INTO ANALYTICS_DEV.MARTS.NOTES VALUES (1)"),
        ):
            estate.sql_as(statement, "EDITOR", user, days_ago=ahead + days)
        (folder / "rules.yaml").write_text(RULES)
        self.document = self.write_nightly("--usage", f"--rules={folder / 'rules.yaml'}")

    def write_nightly(self, *options: str, role: str = DEFAULT_REPORT_ROLE) -> dict[str, Any]:
        """Run the report, and return its file for plans."""
        path = self.folder / "written.json"
        path.unlink(missing_ok=True)
        self.gate.estate.role = role
        run_cli(self.gate.estate, "report", *options, "--output=json", f"--nightly-out={path}", has_cluster=False)
        self.gate.estate.role = OUR_ROLE
        # A fixture of the module has no virtual time.
        return {**json.loads(path.read_text()), "takenAt": days_ago(0)}

    def plan(self, manifests: Sequence[Manifest], *options: str, file: object = True, output: str = "json") -> Verdict:
        """Plan with the night's file, or with another text or document. With None, `--nightly` is not given."""
        path = self.folder / "nightly.json"
        path.write_text(file if isinstance(file, str) else json.dumps(self.document if file is True else file))
        arguments = [f"--rules={self.folder / 'rules.yaml'}", *([] if file is None else [f"--nightly={path}"])]
        has_view = any(each["kind"] == "View" for each in manifests)
        changed = manifests if has_view else [*manifests, declared_view()]
        return self.gate.check(changed, output=output, arguments=[*arguments, *options])


@pytest.fixture(scope="module")
def repository(tmp_path_factory: pytest.TempPathFactory) -> Repository:
    return Repository(tmp_path_factory.mktemp("repository"))


def select(object_type: str, name: str) -> Manifest:
    on = {"objectType": object_type, "objectName": name}
    return manifest("GrantPrivilegesToAccountRole", accountRole="SUPPORT", privileges=["SELECT"], onSchemaObject=on)


def days_ago(days: float) -> str:
    return (START_TIME - timedelta(days=days)).isoformat()


# --- The file ---


def test_file_has_no_grant(repository: Repository) -> None:
    fields = {"nightlyVersion", "account", "accountKey", "takenAt", "viewDependencies", "usage"}
    assert repository.document.keys() == fields


def test_file_of_a_role_that_sees_too_little_has_no_dependencies(repository: Repository) -> None:
    estate = repository.gate.estate
    estate.sql("CREATE ROLE NARROW")
    estate.sql("GRANT DATABASE ROLE SNOWFLAKE.OBJECT_VIEWER TO ROLE NARROW")
    estate.sql(f"GRANT USAGE ON WAREHOUSE {WAREHOUSE} TO ROLE NARROW")
    document = repository.write_nightly(role="NARROW")
    assert "viewDependencies" not in document
    (message,) = repository.plan(platform(*READS_MARTS), file=document).json["viewsNotChecked"]
    assert "lacks the dependencies" in message


@pytest.mark.parametrize("path", ["report.html", "absent/nightly.json"])
def test_wrong_path_is_refused_before_the_account_is_read(repository: Repository, tmp_path: Path, path: str) -> None:
    options = (f"--out={tmp_path / 'report.html'}", f"--nightly-out={tmp_path / path}")
    result = run_cli(repository.gate.estate, "report", *options)
    assert (result.exit_code, list(tmp_path.iterdir())) == (2, [])
    assert "--nightly-out" in result.stderr


# --- Rules ---


@pytest.mark.parametrize(
    "edit",
    [READS_MARTS, ("JANE: [SUPPORT]", "JANE: [SUPPORT, ANALYST]")],
    ids=["grant", "member"],
)
def test_gain_on_a_view_of_a_protected_table_breaks_the_rule(repository: Repository, edit: tuple[str, str]) -> None:
    verdict = repository.plan(platform(*edit))
    (failure,) = verdict.json["ruleFailures"]
    assert (verdict.exit_code, failure["principals"]) == (1, ["JANE"])
    assert f"may read RAW.SHOP.CUSTOMERS through view {VIEW}, view ANALYTICS_DEV" in failure["message"]


def test_login_that_may_read_the_dependencies_needs_no_file(tmp_path: Path) -> None:
    repository = Repository(tmp_path)
    estate = repository.gate.estate
    estate.sql(f"GRANT DATABASE ROLE SNOWFLAKE.OBJECT_VIEWER TO ROLE {PLAN_ROLE}")
    plan = repository.plan(platform("JANE: [SUPPORT]", "JANE: [SUPPORT, ANALYST]"), file=None).json
    (failure,) = plan["ruleFailures"]
    assert (failure["principals"], plan["viewsNotChecked"]) == (["JANE"], [])
    assert f"through view {VIEW}" in failure["message"]
    assert "in the last 3 hours" in plan["rulesNotChecked"][0]

    estate.queries.clear()
    repository.plan(platform(*READS_MARTS))
    repository.plan(platform(*BEN_LEAVES), file=None)
    assert "OBJECT_DEPENDENCIES" not in str(estate.queries)


def test_view_is_followed_through_the_rename_of_its_schema(repository: Repository) -> None:
    renamed = {"name": "SHOP", "previousName": "MARTS"}
    manifests = platform("JANE: [SUPPORT]", "JANE: [SUPPORT, ANALYST]")
    (schema,) = (each for each in manifests if each["metadata"]["name"] == "analytics-prod.marts")
    manifests[manifests.index(schema)] = {**schema, "spec": {**schema["spec"], **renamed}}
    manifests = json.loads(json.dumps(manifests).replace("ANALYTICS_PROD.MARTS", "ANALYTICS_PROD.SHOP"))
    (failure,) = repository.plan(manifests).json["ruleFailures"]
    assert "through view ANALYTICS_PROD.SHOP.CUSTOMERS" in failure["message"]


def test_other_view_passes_and_the_file_changes_no_access(repository: Repository) -> None:
    dropped = ["VIEW", ["ANALYTICS_PROD", "STAGING", "GONE"], ["RAW", "SHOP", "CUSTOMERS"]]
    document = repository.document
    file = {**document, "viewDependencies": [*document["viewDependencies"], dropped], "laterField": 1}
    plan = repository.plan(platform(*READS_STAGING), file=file).json
    assert (plan["ruleFailures"], plan["viewsNotChecked"], plan["warnings"]) == ([], [], [])
    assert plan["access"] == repository.plan(platform(*READS_STAGING), file=None).json["access"]


@pytest.mark.parametrize(
    ("fields", "problem"),
    [
        (None, "there is no nightly file"),
        ("{", "is not a nightly file"),
        ({"viewDependencies": [["VIEW", [], []]]}, "is not a nightly file"),
        ({"accountKey": "R.OTHER"}, "of another account"),
        ({"takenAt": days_ago(2.1)}, "over 2 days old"),
        ({"takenAt": days_ago(-3)}, "in the future"),
    ],
    ids=["missing", "cut", "invalid", "other account", "old", "future"],
)
def test_gain_on_a_view_is_not_checked_without_a_valid_file(repository: Repository, fields: Any, problem: str) -> None:
    file = repository.document | fields if isinstance(fields, dict) else fields
    plan = repository.plan(platform(*READS_MARTS), file=file).json
    (message,) = plan["viewsNotChecked"]
    assert VIEW in message
    assert problem in message
    assert plan["ruleFailures"] == []


@pytest.mark.parametrize(
    "added",
    [select("TABLE", VIEW), manifest("AccountRoleAssignment", roleName="LEGACY", toUser="JO")],
    ids=["view that is called a table", "existing member"],
)
def test_gain_that_the_access_section_does_not_show_is_not_checked(repository: Repository, added: Manifest) -> None:
    assert len(repository.plan([*platform(), added], file=None).json["viewsNotChecked"]) == 1


def test_gain_without_a_view_needs_no_file(repository: Repository) -> None:
    edit = (SUPPORT, "  SUPPORT: {read: [ANALYTICS_DEV.MARTS]}\n")
    assert repository.plan(platform(*edit), file=None).json["viewsNotChecked"] == []


@pytest.mark.parametrize(
    ("views", "is_checked"),
    [
        ([declared_view("SELECT EMAIL AS N FROM RAW.SHOP.CUSTOMERS")], False),
        ([declared_view(), {**declared_view(), "metadata": {"name": "second"}}], False),
        ([declared_view(comment="A number")], True),
    ],
    ids=["changed", "new", "comment"],
)
def test_changed_view_is_not_checked(repository: Repository, views: list[Any], is_checked: bool) -> None:
    views[1:] = ({**view, "spec": {**view["spec"], "name": "SECOND"}} for view in views[1:])
    assert (repository.plan([*platform(), *views]).json["viewsNotChecked"] == []) == is_checked


def test_unchecked_view_fails_only_on_request(repository: Repository, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tests.harness.clients.gate._FAIL_ON", "drops-data")
    verdict = repository.plan(platform(*READS_MARTS), file=None, output="text")
    assert verdict.passes
    assert f"Not checked against the rules\n  ! The gain on {VIEW}" in verdict.stdout
    assert repository.plan(platform(*READS_MARTS), "--fail-on-unchecked", file=None).is_stopped


# --- Use ---

ONLY_READS = (EDITOR, EDITOR.replace("write", "read"))
NO_ACCESS = (EDITOR, "  EDITOR: {warehouses: [REPORTING]}\n")
BEN_LEAVES = ("  BEN: [EDITOR]\n", "")


@pytest.mark.parametrize(
    ("edit", "output", "line"),
    [
        (BEN_LEAVES, "text", "BEN no longer reads or writes ANALYTICS_DEV.MARTS (read in the last 7 days) -"),
        (NO_ACCESS, "markdown", "ANALYTICS_DEV.MARTS (read in the last 7 days by BEN; last written on {day} by ANA)"),
        (ONLY_READS, "text", "no longer writes ANALYTICS_DEV.MARTS (last written on {day} by ANA)"),
    ],
    ids=["member", "role", "level"],
)
def test_loss_shows_its_use(repository: Repository, edit: tuple[str, str], output: str, line: str) -> None:
    shown = " ".join(repository.plan(platform(*edit), output=output).stdout.split())
    assert line.format(day=days_ago(30)[:10]) in shown
    assert shown.count("in the last 7 days") == line.count("in the last 7 days")


def test_use_is_in_json_and_costs_no_statement(repository: Repository, monkeypatch: pytest.MonkeyPatch) -> None:
    execute = repository.gate.estate._execute
    sent: list[str] = []

    async def record(connection: SqlConnection, statement: Sql, tag: str) -> StatementResult:
        sent.append(statement.text)
        return await execute(connection, statement, tag)

    monkeypatch.setattr(repository.gate.estate, "_execute", record)
    repository.plan(platform(*BEN_LEAVES), file=None)
    without_file = set(sent)
    access = repository.plan(platform(*BEN_LEAVES), file={**repository.document, "viewDependencies": []}).json["access"]
    assert set(sent) == without_file
    use = {"user": "BEN", "schema": "ANALYTICS_DEV.MARTS", "level": "Read", "day": days_ago(2)[:10], "recent": True}
    found = [each for line in access for each in line.get("recordedUse", ())]
    assert found == [{**use, "message": "read in the last 7 days"}]


@pytest.mark.parametrize("fields", [{"usage": None}, {"accountKey": "R.OTHER"}, {"takenAt": days_ago(3)}])
def test_use_that_is_not_known_is_a_warning(repository: Repository, fields: dict[str, Any]) -> None:
    plan = repository.plan(platform(*BEN_LEAVES), file=repository.document | fields).json
    (warning,) = plan["warnings"]
    assert "nightly file" in warning
    assert not any("recordedUse" in line for line in plan["access"])


@pytest.mark.parametrize("usage", [{}, "x", {"uses": 1}, {"since": "2026-01-01", "until": "2026-02-01"}])
def test_damaged_use_is_a_warning(repository: Repository, usage: object) -> None:
    plan = repository.plan(platform(*BEN_LEAVES), file=repository.document | {"usage": usage}).json
    (warning,) = plan["warnings"]
    assert "is not known: the field `usage` of the nightly file is damaged" in warning


def test_unknown_field_in_the_use_is_no_damage(repository: Repository) -> None:
    usage = {**repository.document["usage"], "laterField": 1}
    plan = repository.plan(platform(*BEN_LEAVES), file=repository.document | {"usage": usage}).json
    assert any("recordedUse" in line for line in plan["access"])
