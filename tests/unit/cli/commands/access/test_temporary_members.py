"""Memberships with `until` in the output of `plan`, `status`, `access`, `report` and `import`."""

from __future__ import annotations

import json
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from freehold.kube.objects import Key, Object
from freehold_cli.commands.importing.manifests import RenderOptions, render_folder
from freehold_cli.commands.report.changes import compare
from freehold_cli.commands.report.page.data import build_data
from freehold_cli.library.account.snapshot_file import dump_snapshot, load_snapshot
from freehold_cli.library.planning.output import Risk
from freehold_cli.library.status.state import state_of
from freehold_cli.library.status.summary import EXPIRES_SOON, summarize
from freehold_cli.library.status.summary import Estate as StatusInput
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.grants.granted_account import granted_account, run_cli
from tests.harness.importing.kustomization import build_files
from tests.unit.cli.commands.importing.access.test_read_access import read as read_access
from tests.unit.cli.commands.report.test_snapshot import read as read_snapshot
from tests.unit.cli.library.planner.review.test_access import account, member

pytestmark = pytest.mark.slow

EARLY = "2031-01-08T17:00:00Z"
LATE = "2031-02-01T09:00:00Z"
PERMANENT = ""
KEY = Key("RoleAccess", "n", "analyst")
WARNING = f'a permanent membership becomes temporary: ROLE "ANALYST" TO USER "ANN" UNTIL {EARLY}'


def spec_with_ann(until: str | None) -> dict[str, Any]:
    if until is None:
        return {"roleName": "ANALYST"}
    members = {"temporaryUsers": [{"name": "ANN", "until": until}]} if until else {"users": ["ANN"]}
    # The role has other members, which a plan would report.
    return {"roleName": "ANALYST", "members": members, "undeclared": {"members": "Ignore"}}


def account_with_temporary_member(until: str = EARLY) -> Estate:
    return granted_account(f"GRANT ROLE READER TO USER JOE UNTIL '{until}'")


@pytest.mark.parametrize(
    ("before", "after", "risk", "summary"),
    [
        (None, EARLY, Risk.GAINS_ACCESS, f"gains ANALYST until {EARLY}"),
        (EARLY, LATE, Risk.GAINS_ACCESS, f"gains ANALYST until {LATE} instead of until {EARLY}"),
        (EARLY, PERMANENT, Risk.GAINS_ACCESS, f"gains ANALYST permanently instead of until {EARLY}"),
        (LATE, EARLY, Risk.LOSES_ACCESS, f"keeps ANALYST only until {EARLY} instead of until {LATE}"),
        (PERMANENT, EARLY, Risk.LOSES_ACCESS, f"keeps ANALYST only until {EARLY} instead of permanently"),
        (EARLY, "2020-01-01T00:00:00Z", Risk.LOSES_ACCESS, "leaves ANALYST"),
    ],
)
async def test_plan_shows_the_direction_of_an_edit(before: str | None, after: str, risk: Risk, summary: str) -> None:
    estate = account("GRANT USAGE ON WAREHOUSE W TO ROLE ANALYST")
    await estate.settle([estate.apply(KEY.kind, KEY.name, spec_with_ann(before))])
    plan = await estate.whole_plan({KEY: spec_with_ann(after)})
    assert (plan.access[0].subject, plan.access[0].summary) == ("ANN", summary)
    assert {change.risk for change in plan.access} == {risk}
    assert [note for entry in plan.entries for note in entry.notes] == ([WARNING] if before == PERMANENT else [])


async def test_plan_shows_a_temporary_membership_next_to_a_permanent_one() -> None:
    estate = account("GRANT USAGE ON WAREHOUSE W TO ROLE ANALYST; GRANT USAGE ON DATABASE SHOP TO ROLE REPORTER")
    plan = await estate.whole_plan({KEY: spec_with_ann(EARLY), **member("REPORTER", "ANN")})
    assert [change.summary for change in plan.access[:2]] == [f"gains ANALYST until {EARLY}", "joins REPORTER"]


async def test_plan_warns_if_a_permanent_membership_that_was_made_by_hand_is_declared_with_a_time() -> None:
    (entry,) = await account("GRANT ROLE ANALYST TO USER ANN").plan({KEY: spec_with_ann(EARLY)})
    assert WARNING in entry.notes


async def test_plan_warns_only_about_a_new_entry_that_has_already_expired() -> None:
    estate = account()
    spec = spec_with_ann("2020-01-01T00:00:00Z")
    (entry,) = await estate.plan({KEY: spec})
    assert 'user "ANN" is granted nothing, because until 2020-01-01T00:00:00Z has passed' in entry.notes
    await estate.settle([estate.apply(KEY.kind, KEY.name, spec)])
    assert [entry.notes for entry in await estate.plan({KEY: spec})] == [()]


@pytest.mark.parametrize(
    ("kind", "fields", "error"),
    [
        ("AccountRoleAssignment", {"toUser": "ANN", "until": "2031-01-08T17:00:00"}, "no time zone; add Z for UTC"),
        ("AccountRoleAssignment", {"toUser": "ANN", "until": "2031-01-08"}, "as in 2027-01-08T17:00:00Z"),
        ("AccountRoleAssignment", {"toUser": "ANN", "until": "2031-02-30T17:00:00Z"}, "is not a time"),
        ("RoleAccess", spec_with_ann("2031-01-08 17:00:00"), "temporaryUsers[0].until: '2031-01-08 17:00:00' has no"),
        (
            "RoleAccess",
            {"members": {"users": ["ANN"], "temporaryUsers": [{"name": "ANN", "until": EARLY}]}},
            "duplicates spec.members.users[0]",
        ),
        ("RoleAccess", {**spec_with_ann(EARLY), "roleName": None, "databaseRole": "SHOP.R"}, "use an account role"),
    ],
)
async def test_invalid_expiration_is_denied_with_its_remedy(kind: str, fields: dict[str, Any], error: str) -> None:
    spec = {name: value for name, value in {"roleName": "ANALYST", **fields}.items() if value}
    (entry,) = await account().plan({Key(kind, "n", "x"): spec})
    assert (entry.action.value, entry.statements) == ("deny", ())
    assert error in entry.reason


def test_status_lists_the_memberships_that_expire_within_a_day() -> None:
    times = {"PAST": "2031-01-07T17:00:00Z", "ANN": "2031-01-08T12:00:00-05:00", "LATER": LATE}
    specs = {
        "RoleAccess": {"members": {"temporaryUsers": [{"name": name, "until": time} for name, time in times.items()]}},
        "AccountRoleAssignment": {"toUserRef": {"name": "jo"}, "until": EARLY},
    }
    states = [
        state_of(Object({"kind": kind, "metadata": {"namespace": "n", "name": "x"}, "spec": spec}))
        for kind, spec in specs.items()
    ]
    summary = summarize(StatusInput(states), datetime(2031, 1, 7, 18, tzinfo=UTC))
    (problem,) = (problem for problem in summary.problems if problem.reason == EXPIRES_SOON)
    assert [cause.message for cause in problem.causes] == [
        f"the membership of {user} expires at {EARLY}" for user in ("jo", "ANN")
    ]


def test_access_shows_the_expiration() -> None:
    estate = account_with_temporary_member()
    for question in (("user", "JOE"), ("table", "D.S.T1")):
        assert f"(until {EARLY})" in run_cli(estate, "access", *question).stdout
    roles = json.loads(run_cli(estate, "access", "user", "JOE", "-o", "json").stdout)["roles"]
    assert {role["on"]["name"]: role["expiresOn"] for role in roles if "expiresOn" in role} == {"READER": EARLY}


def test_report_shows_and_compares_the_expiration() -> None:
    before = load_snapshot(dump_snapshot(read_snapshot(account_with_temporary_member())))
    assert "2031-01-08 17:00 UTC" in build_data(before, [], None)["texts"]
    changes = compare(before, read_snapshot(account_with_temporary_member(LATE)))
    assert [change.summary for change in changes.access] == [f"gains READER until {LATE} instead of until {EARLY}"]


@pytest.mark.parametrize("kinds", [(), ("AccountRoleAssignment",)])
async def test_imported_membership_expires(kinds: tuple[str, ...]) -> None:
    estate = granted_account("GRANT ROLE READER TO USER JOE FOR INTERVAL '2 HOURS'")
    folder = render_folder(await read_access(estate, roles=("READER",), kinds=kinds), RenderOptions())
    for manifest in build_files(folder.files):
        estate.apply(manifest["kind"], manifest["metadata"]["name"], manifest["spec"])
    assert (await estate.settle(), estate.errors) == ([], {})
    assert [claim.grant.until is not None for claim in estate.claim_specs if claim.grant].count(True) == 1
    assert not [key for key in estate.keys if estate.stored(key)["status"].get("lockouts")]


@pytest.mark.parametrize(
    ("grantee", "output"),
    [
        ("toUser", f"""TO USER "JO" UNTIL '{EARLY}' RESET EXPIRATION"""),
        ("toRole", "use toUser or toUserRef, or remove until"),
    ],
)
def test_offline_plan_takes_an_unquoted_time_only_for_a_user(tmp_path: Path, grantee: str, output: str) -> None:
    manifest = tmp_path / "jo.yaml"
    manifest.write_text(
        "apiVersion: snowflake.freehold.dev/v1alpha1\nkind: AccountRoleAssignment\nmetadata: {name: jo}\n"
        f"spec:\n  roleName: ANALYST\n  {grantee}: JO\n  until: 2031-01-08 12:00:00-05:00\n"
    )
    result = run_cli(granted_account(), "plan", "--offline", "-f", str(manifest))
    assert output in " ".join(result.output.split())
