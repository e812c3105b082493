"""`access` and `report` with `--snapshot`: the answers of a login at that time, without one."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
from typer.testing import CliRunner, Result

from freehold.base.identifiers import qualified_as_needed
from freehold_cli.library.account.snapshot_file import load_snapshot
from freehold_cli.main import app
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.grants.granted_account import granted_account, run_cli
from tests.harness.fakes.grants.random_account import DATABASES, SCHEMAS, TABLES, random_account
from tests.unit.cli.commands.report.test_rules import (
    PAYROLL_RULES,
    RELEASES,
    UNLISTED,
    WAYS,
    as_reviewer,
    payroll_account,
    report,
)

FROZEN = sorted(RELEASES.glob("*/snapshot.json"))


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def offline(*arguments: str, snapshot: str | Path = "night.json") -> Result:
    return CliRunner().invoke(app, [*arguments, "--snapshot", str(snapshot)], catch_exceptions=False)


def take_snapshot(estate: Estate, name: str = "night.json", *, has_cluster: bool = False) -> None:
    result = run_cli(estate, "report", "-o", "json", "--out", name, has_cluster=has_cluster)
    assert result.exit_code == 0, result.output


def edit_snapshot(name: str, **fields: Any) -> None:
    Path(name).write_text(json.dumps(json.loads(Path("night.json").read_text()) | fields))


def assert_same_answers(estate: Estate, *questions: str, has_cluster: bool = False) -> None:
    take_snapshot(estate, has_cluster=has_cluster)
    for question in questions:
        arguments = ("access", *question.split(" ", 1))
        stored = json.loads(offline(*arguments, "-o", "json").stdout)
        assert stored.pop("snapshot")["takenAt"].startswith("2026-11-30T")
        assert stored == json.loads(run_cli(estate, *arguments, "-o", "json", has_cluster=has_cluster).stdout), question
        title, *tree = offline(*arguments).stdout.splitlines()
        assert ", taken 2026-11-30 " in title
        assert tree == run_cli(estate, *arguments, has_cluster=has_cluster).stdout.splitlines()[1:], question


@pytest.mark.slow
def test_each_subject_gets_the_answer_of_a_login() -> None:
    estate = granted_account(
        'CREATE USER "Kim@example.com"',
        "GRANT ROLE READER TO USER \"Kim@example.com\" UNTIL '2027-01-16T00:00:00Z'",
        "CREATE VIEW D.PUBLIC.W AS SELECT N FROM D.S.T1",
        "CREATE APPLICATION APP FROM LISTING L",
        "GRANT USAGE ON DATABASE D TO APPLICATION APP",
    )
    principals = ("user jane", "user kim@EXAMPLE.com", "role TEAM", "role PUBLIC", "role D.DR", "application APP")
    objects = ("table D.S.T1", "table D.S.T2", "table D.S.V", "schema D.S", "database D")
    assert_same_answers(as_reviewer(estate), *principals, *objects, has_cluster=True)


@pytest.mark.slow
@pytest.mark.parametrize(
    "way",
    [
        pytest.param(way, id=name, marks=() if name == "view on a function" else pytest.mark.exhaustive)
        for name, way in (WAYS | {"task": UNLISTED["TASK"], "semantic view": UNLISTED["SEMANTIC VIEW"]}).items()
    ],
)
def test_each_way_to_a_table_gets_the_answer_of_a_login(way: str) -> None:
    assert_same_answers(payroll_account(*way.split("; ")), "table HR.PAY.PAYROLL", "schema HR.PAY", "user EVE")


@pytest.mark.slow
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.exhaustive) for seed in range(1, 6))])
def test_random_account_gets_the_answers_of_a_login(seed: int) -> None:
    estate = random_account(seed)
    estate.sql("CREATE WAREHOUSE IF NOT EXISTS W")
    objects = {"database": DATABASES, "schema": SCHEMAS, "table": list(TABLES)}
    questions = (f"{subject} {qualified_as_needed(names[seed % len(names)])}" for subject, names in objects.items())
    assert_same_answers(as_reviewer(estate), *questions)


@pytest.mark.slow
def test_report_is_that_of_a_login() -> None:
    estate = payroll_account(UNLISTED["TASK"])
    take_snapshot(estate, "earlier.json")
    estate.sql(WAYS["writer"])
    options = ("--since", "earlier.json")
    assert report(estate, PAYROLL_RULES, *options, "-o", "json", "--out", "night.json").exit_code == 3
    edit_snapshot("later.json", takenAt="2027-02-01T00:00:00Z")
    live = report(estate, PAYROLL_RULES, *options)
    stored = offline("report", "--rules", "rules.yaml", *options)
    title, summary = stored.stdout.split("\n", 1)
    assert ", taken 2026-11-30 " in title
    assert (stored.exit_code, summary) == (3, live.stdout)
    assert offline("report", "--rules", "rules.yaml", *options, "-o", "json").stdout == Path("night.json").read_text()
    assert "swap the two files" in offline("report", "--since", "later.json").stderr
    edit_snapshot("other.json", accountKey="OTHER")
    assert "use a snapshot of the same account" in offline("report", "--since", "other.json").stderr


@pytest.mark.slow
def test_sentences_of_earlier_rules_are_not_repeated() -> None:
    rules = PAYROLL_RULES.replace("[HR.PAY.PAYROLL]", "[HR.PAY.PAYROLL, HR.PAY.GONE]")
    assert report(payroll_account(UNLISTED["TASK"]), rules, "-o", "json", "--out", "night.json").exit_code == 1
    assert all(text in Path("night.json").read_text() for text in ("HR.PAY.GONE", "Payroll: "))
    result = offline("report", "-o", "json")
    assert result.exit_code == 0
    assert not any(text in result.output for text in ("HR.PAY.GONE", "Payroll: "))
    assert offline("access", "user", "ANA").exit_code == 0


def test_gaps_of_a_release_stay_without_those_of_its_rules() -> None:
    Path("night.json").write_text((RELEASES / "a7042e72d/snapshot.json").read_text())
    of_rules = ["rules.yaml:3: rules.objects: D.S.T matches no object", "The rules with objects need the dependencies"]
    edit_snapshot("night.json", violations=[], incomplete=["Role R lacks a privilege.", *of_rules])
    result = offline("access", "role", "PUBLIC", "-o", "json")
    assert (result.exit_code, json.loads(result.stdout)["incomplete"]) == (1, ["Role R lacks a privilege."])
    assert "so it may have existed" in offline("access", "role", "NOBODY").stderr


@pytest.mark.slow
@pytest.mark.parametrize("path", FROZEN, ids=lambda path: path.parent.name)
def test_snapshot_of_a_release_opens_and_names_what_it_lacks(path: Path) -> None:
    snapshot = load_snapshot(path.read_text())
    examples = {listed.type: listed.name for listed in (*snapshot.users, *snapshot.roles, *snapshot.objects)}
    for subject in ("USER", "ROLE", "TABLE", "SCHEMA", "DATABASE"):
        result = offline("access", subject, examples[subject], snapshot=path)
        assert result.exit_code == 0, result.output
        assert f"taken {snapshot.taken_at:%Y-%m-%d}" in result.stdout
        assert ("is not known, because" in result.stdout) is not snapshot.follows_all_types
    result = offline("report", "--usage", snapshot=path)
    assert (result.exit_code, "the use of access is not known" in result.stderr) == (0, snapshot.usage is None)
    lacking = re.search("Access through (views|functions and streams) is not", " ".join(result.stdout.split()))
    assert bool(lacking) is not snapshot.follows_all_types
    assert load_snapshot(offline("report", "-o", "json", snapshot=path).stdout).unknown_flags == snapshot.unknown_flags


@pytest.mark.parametrize(
    ("arguments", "snapshot", "message"),
    [
        ("access user A -c prod", FROZEN[0], "--snapshot takes the place of a login; remove --connection"),
        ("report --warehouse W", FROZEN[0], "--snapshot takes the place of a login; remove --warehouse"),
        ("access user A", "missing.json", "--snapshot missing.json: No such file"),
        ("access user A", "night.json", "--snapshot night.json is not a valid snapshot: commit"),
        ("report --out night.json", "night.json", "would replace the snapshot of --snapshot"),
        ("report --nightly-out night.json", "night.json", "would replace the file of --snapshot"),
    ],
)
def test_bad_option_is_refused(arguments: str, snapshot: str | Path, message: str) -> None:
    Path("night.json").write_text(json.dumps(json.loads(FROZEN[0].read_text()) | {"commit": "--all"}))
    result = offline(*arguments.split(), snapshot=snapshot)
    assert result.exit_code == 2
    assert message in result.stderr


@pytest.mark.slow
def test_driver_is_not_loaded() -> None:
    script = (
        "import sys; from freehold_cli.main import app\n"
        "for command in ('access role PUBLIC', 'report'):\n"
        "    assert not app([*command.split(), '--snapshot', sys.argv[1]], standalone_mode=False)\n"
        "assert 'snowflake.connector' not in sys.modules"
    )
    result = subprocess.run([sys.executable, "-c", script, FROZEN[-1]], capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr
