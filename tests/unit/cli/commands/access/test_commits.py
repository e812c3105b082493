"""The line of platform.yaml that declares a grant, and its commit, in repositories of the real Git."""

from __future__ import annotations

import cProfile
import json
import shlex
import shutil
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
import yaml
from typer.testing import CliRunner

from freehold.snowflake.access.listed_grant import ListedGrant, Principal
from freehold.snowflake.grants.grant import Grant
from freehold.snowflake.kinds.grants.role_access import entries_of
from freehold_cli.library.git import run_git
from freehold_cli.library.manifests.clone import read_declaring_lines
from freehold_cli.library.platform.accounts import names_of
from freehold_cli.library.platform.declaring_lines import DeclaringLines
from freehold_cli.library.platform.file import parse_file
from freehold_cli.main import app
from tests.harness.fakes.grants.granted_account import run_cli
from tests.harness.fakes.recorded_use import queried_account
from tests.unit.cli.commands.access.test_snapshot import offline, take_snapshot

NOW = datetime(2027, 1, 15, tzinfo=UTC)
PLATFORM = """\
namespace: data
databases:
  SALES: {schemas: [RAW, MARTS]}
roles:
  ANALYST:
    read:
      - SALES.RAW
      - SALES.MARTS
    accountPrivileges: [EXECUTE TASK]
people:
  ANA: [ANALYST]
  EVE: [{role: ANALYST, until: "2027-01-10T00:00:00Z"}]
"""
ANALYST = Principal.role(("ANALYST",))
MEMBERSHIP = Grant("USAGE", "ROLE", ("ANALYST",))
ODD_AUTHOR = '=Zoë [red]"O\'Neil" & \x1b[2J Co'


def git(*arguments: str, **variables: str) -> str:
    result = run_git(Path(), *arguments, **variables)
    assert result.returncode == 0, result.stderr
    return result.stdout.strip()


def commit(text: str, author: str, day: str) -> str:
    Path("platform.yaml").write_text(text)
    git("add", "--all")
    settings = ("-c", f"user.name={author}", "-c", "user.email=a@example.com", "-c", "commit.gpgSign=false")
    git(*settings, "commit", "--message=Change", GIT_AUTHOR_DATE=f"{day}T12:00:00Z")
    return git("rev-parse", "HEAD")


@pytest.fixture(autouse=True)
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "platform").mkdir()
    monkeypatch.chdir(tmp_path / "platform")
    git("init")


def lines_of(grantee: Principal, grant: Grant, now: datetime = NOW) -> list[str]:
    lines = read_declaring_lines(now, [])
    assert lines
    return [str(line) for line in lines.of(ListedGrant(grantee, grant))]


@pytest.mark.parametrize(
    ("grantee", "grant", "numbers"),
    [
        (ANALYST, Grant("SELECT", "TABLE", ("SALES", "RAW", "ORDERS")), [7]),
        (ANALYST, Grant("SELECT", "VIEW", ("SALES", "MARTS"), future=True), [8]),
        (ANALYST, Grant("USAGE", "DATABASE", ("SALES",)), [7, 8]),
        (ANALYST, Grant("EXECUTE TASK", "ACCOUNT", ()), [9]),
        (Principal.role(("SYSADMIN",)), MEMBERSHIP, [5]),
        (Principal("USER", ("ANA",)), MEMBERSHIP, [11]),
        (Principal("USER", ("BEN",)), MEMBERSHIP, []),
        (Principal("USER", ("EVE",)), MEMBERSHIP, []),
        (ANALYST, Grant("INSERT", "TABLE", ("SALES", "RAW", "ORDERS")), []),
        (ANALYST, Grant("OWNERSHIP", "SCHEMA", ("SALES", "RAW")), []),
    ],
)
def test_lines_that_declare_a_grant(grantee: Principal, grant: Grant, numbers: list[int]) -> None:
    Path("platform.yaml").write_text(PLATFORM)
    assert lines_of(grantee, grant) == [f"platform.yaml:{number}, not committed" for number in numbers]


@pytest.mark.parametrize(
    "role",
    [
        "{read: [A.B.C.D], inherits: [BAD], accountPrivileges: [';']}",
        "{grants: {schemas: [{name: A.B}], warehouses: [{name: W, level: Read, privileges: [USAGE]}]}}",
        "{grants: {objects: [{type: NOTHING, name: A.B.C, level: Read}, {name: A}]}}",
        "{grants: {futureOwnership: [{types: [NOTHING]}], members: {temporaryUsers: [{name: A, until: soon}]}}}",
    ],
)
def test_invalid_role_does_not_hide_the_others(role: str) -> None:
    Path("platform.yaml").write_text(PLATFORM.replace("people:", f"  BAD: {role}\npeople:"))
    assert lines_of(Principal("USER", ("ANA",)), MEMBERSHIP) == ["platform.yaml:12, not committed"]


def test_temporary_membership_is_declared_until_its_end() -> None:
    first = commit(PLATFORM, "Jo", "2026-03-01")
    assert lines_of(Principal("USER", ("EVE",)), MEMBERSHIP, datetime(2027, 1, 9, tzinfo=UTC)) == [
        f"platform.yaml:12, commit {first[:9]} by Jo on 2026-03-01"
    ]


def test_each_line_has_its_own_last_change(monkeypatch: pytest.MonkeyPatch) -> None:
    first = commit(PLATFORM, "Jo", "2026-03-01")
    second = commit(PLATFORM + "  BEN: [ANALYST]\n", "Kim", "2026-04-01")
    Path("platform.yaml").write_text(f"# A comment\n{PLATFORM}  BEN: [ANALYST]\n  CY: [ANALYST]\n")
    Path("ignored").write_text(second)
    git("config", "blame.ignoreRevsFile", "ignored")
    Path("keys").mkdir()
    monkeypatch.chdir("keys")
    assert [lines_of(Principal("USER", (user,)), MEMBERSHIP) for user in ("ANA", "BEN", "CY")] == [
        [f"platform.yaml:12, commit {first[:9]} by Jo on 2026-03-01"],
        [f"platform.yaml:14, commit {second[:9]} by Kim on 2026-04-01"],
        ["platform.yaml:15, not committed"],
    ]


@pytest.mark.parametrize(
    ("text", "recorded", "message"),
    [
        (PLATFORM, "a" * 40, f"run `git fetch origin {'a' * 40}`"),
        (PLATFORM, "", "the snapshot records no commit"),
        ("role: {}", None, "the file is invalid"),
    ],
)
def test_file_that_cannot_be_read_is_a_warning(
    text: str, recorded: str | None, message: str, capsys: pytest.CaptureFixture[str]
) -> None:
    commit(text, "Jo", "2026-03-01")
    limits: list[str] = []
    assert read_declaring_lines(NOW, limits, recorded) is None
    assert message in capsys.readouterr().err
    assert message in limits[0]


MANIFESTS = """\
apiVersion: snowflake.freehold.dev/v1alpha1
kind: GrantPrivilegesToAccountRole
metadata: {name: warehouse}
spec:
  accountRoleRef: {name: analyst}
  privileges: [USAGE]
  onAccountObject: {objectType: WAREHOUSE, objectName: W}
---
kind: AccountRoleAssignment
metadata: {name: invalid}
spec: {roleRef: {name: missing}, toUser: [A]}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: RoleAccess
metadata: {name: more, namespace: data}
spec:
  roleName: ANALYST
  members:
    users:
      - BEN
    temporaryUsers: [{name: CY, until: "2027-01-10T00:00:00Z"}]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: GrantOwnership
metadata: {name: owner}
spec: {objectType: TABLE, objectName: SALES.RAW.ORDERS, accountRole: ANALYST}
"""


def test_grant_of_a_manifest_has_its_line_and_commit() -> None:
    Path("platform.yaml").write_text(PLATFORM)
    assert CliRunner().invoke(app, ["render"]).exit_code == 0
    file = Path("manifests/more grants.yaml")
    file.write_text(MANIFESTS.replace("objectName: W", "objectName: OLD"))
    first = commit(PLATFORM, "Jo", "2026-03-01")
    file.write_text(MANIFESTS)
    second = commit(PLATFORM, "Kim", "2026-04-01")
    usage, ownership = Grant("USAGE", "WAREHOUSE", ("W",)), Grant("OWNERSHIP", "TABLE", ("SALES", "RAW", "ORDERS"))
    assert lines_of(ANALYST, usage) == [f"{file}:7, commit {second[:9]} by Kim on 2026-04-01"]
    assert lines_of(ANALYST, ownership) == [f"{file}:26, commit {first[:9]} by Jo on 2026-03-01"]
    assert lines_of(Principal.role(("OTHER",)), ownership) == []
    assert [lines_of(Principal("USER", (user,)), MEMBERSHIP) for user in ("ANA", "BEN", "CY")] == [
        [f"platform.yaml:11, commit {first[:9]} by Jo on 2026-03-01"],
        [f"{file}:20, commit {first[:9]} by Jo on 2026-03-01"],
        [],
    ]
    file.unlink()
    assert lines_of(ANALYST, usage) == []
    earlier = read_declaring_lines(NOW, [], first)
    assert earlier
    assert [line.number for line in earlier.of(ListedGrant(ANALYST, usage._replace(parts=("OLD",))))] == [5]


@pytest.mark.slow
@pytest.mark.parametrize("reason", ["is not in a Git clone", "there is no platform.yaml here"])
def test_report_says_why_it_has_no_lines(reason: str) -> None:
    if "clone" in reason:
        shutil.rmtree(".git")
        Path("platform.yaml").write_text(PLATFORM)
    result = run_cli(queried_account(), "report", has_cluster=False)
    assert reason in " ".join(result.stdout.split())
    assert reason in Path("freehold-report.html").read_text()


@pytest.mark.slow
def test_name_of_an_author_stays_text() -> None:
    commit(PLATFORM, ODD_AUTHOR, "2026-03-01")
    estate = queried_account()
    shown = run_cli(estate, "access", "user", "ANA").stdout
    assert "ROLE ANALYST  [unmanaged; platform.yaml:11, commit " in shown
    assert '[red]"O\'Neil" & \\x1b[2J Co on 2026-03-01' in shown
    assert run_cli(estate, "report", has_cluster=False).exit_code == 0
    assert f"by {json.dumps(ODD_AUTHOR)[1:-1]} on 2026-03-01" in Path("freehold-report.html").read_text()


def test_grant_has_the_line_of_its_own_account() -> None:
    commit(
        "environments:\n  PROD: {account: O-PROD, namespace: a}\n  DEV: {account: XY123, namespace: b, folder: dev}\n"
        "roles: {ANALYST: {}}\npeople:\n  ANA:\n    - {role: ANALYST, environments: [PROD]}\n"
        "    - {role: ANALYST, environments: [DEV]}\n",
        "Jo",
        "2026-03-01",
    )
    membership = ListedGrant(Principal("USER", ("ANA",)), MEMBERSHIP)
    for name, key, number in (("O.PROD", "R.AB1", 7), ("O.DEV", "R.XY123", 8)):
        lines = read_declaring_lines(NOW, [], names=names_of(name, key))
        assert lines
        assert [line.number for line in lines.of(membership)] == [number]
    limits: list[str] = []
    assert read_declaring_lines(NOW, limits, names=names_of("O.QA", "R.AB2")) is None
    assert "no environment of the file has this account" in limits[0]


def nightly_arguments(temporary: Path) -> list[str]:
    """Return the arguments of `freehold` in the nightly workflow."""
    steps = yaml.safe_load(Path(".github/workflows/rules.yaml").read_text())["jobs"]["rules"]["steps"]
    (script,) = (step["run"] for step in steps if '/freehold" report' in step.get("run", ""))
    words = shlex.split(
        script.replace("\\\n", "").replace("$RUNNER_TEMP", str(temporary)).replace("$SNOWFLAKE_ACCOUNT", "O-A")
    )
    return words[words.index("report") : words.index(">")]


@pytest.mark.slow
def test_question_about_a_past_night_needs_no_login(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def members(answer: dict[str, Any]) -> dict[str, Any]:
        return {
            listed["to"]["name"]: listed.get("lines") for listed in answer["roles"] if listed["to"]["type"] == "USER"
        }

    assert CliRunner().invoke(app, ["init", "."]).exit_code == 0
    first = commit(PLATFORM, "Jo", "2026-03-01")
    night = commit(PLATFORM + "# A comment\n", "Kim", "2026-04-01")
    git("clone", "--depth=1", Path.cwd().as_uri(), str(tmp_path / "checkout"))
    (tmp_path / "report").mkdir()
    snapshot = tmp_path / "report/snapshot.json"
    question = ("access", "table", "SALES.RAW.ORDERS", "-o", "json")
    with monkeypatch.context() as patch:
        patch.chdir(tmp_path / "checkout")
        result = run_cli(queried_account(), *nightly_arguments(tmp_path), has_cluster=False)
        assert result.exit_code == 0, result.output
        shallow = offline(*question, snapshot=snapshot)
        assert (members(json.loads(shallow.stdout)), shallow.stderr) == ({"ANA": None, "BEN": None}, "")
        assert "git fetch --unshallow" in json.loads(shallow.stdout)["limits"][-1]

    commit("# A comment\n" + PLATFORM.replace("ANA:", "BEN:"), "Lee", "2026-12-01")
    result = offline(*question, snapshot=snapshot)
    assert (result.exit_code, result.stderr) == (0, "")
    answer = json.loads(result.stdout)
    assert (answer["snapshot"]["takenAt"][:10], answer["snapshot"]["commit"]) == ("2026-11-30", night)
    assert {"ANA", "BEN"} <= {reader["name"] for reader in answer["readers"]}
    line = {"file": "platform.yaml", "line": 11, "commit": first, "author": "Jo", "date": "2026-03-01"}
    assert members(answer) == {"ANA": [line], "BEN": []}
    assert offline("report", snapshot=snapshot).exit_code == 0
    assert f"platform.yaml:11, commit {first[:9]} by Jo on 2026-03-01" in Path("freehold-report.html").read_text()


@pytest.mark.slow
def test_snapshot_outside_a_repository_has_no_commit() -> None:
    take_snapshot(queried_account())
    result = offline("access", "user", "ANA", "-o", "json")
    assert (json.loads(result.stdout)["snapshot"]["commit"], result.stderr) == (None, "")


def test_roles_that_an_answer_does_not_name_are_not_indexed() -> None:
    def count_calls(roles: int) -> int:
        others = "".join(f"  OTHER_{number}: {{read: [SALES.RAW]}}\n" for number in range(roles))
        root = parse_file(PLATFORM.replace("roles:\n", f"roles:\n{others}"), [])
        assert root is not None
        with cProfile.Profile() as profile:
            lines = DeclaringLines(root, {}, NOW)
            assert lines.of(ListedGrant(Principal("USER", ("ANA",)), MEMBERSHIP))
        return sum(entry.callcount for entry in profile.getstats() if entry.code is entries_of.__code__)

    assert count_calls(1) == count_calls(5) == 1
