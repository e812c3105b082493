"""The last step of the plan action, for given plans: the comment, the job summary, approvals and the result."""

import os
from pathlib import Path
from typing import Any

import pytest

from freehold_cli.commands.plan.markdown import MAX_COMMENT_SIZE
from tests.integration.action.github import GitHubApi, Job, Runner

OLD_COMMIT = "b" * 40

BASE = "b" * 40


@pytest.fixture
def runner(api: GitHubApi, tmp_path: Path) -> Runner:
    return Runner(api, tmp_path, tmp_path, {"PATH": os.environ["PATH"]})


def report(runner: Runner, code: int = 2, text: str = "the plan", commit: str = "", **inputs: str) -> Job:
    file = runner.temp / "plan.md"
    file.write_text(text)
    plan = {"file": str(file), "exit-code": str(code), "base": BASE}
    return runner.run({"path": "prod", **inputs}, commit=commit, plan=plan)


def review(login: str, state: str = "APPROVED", commit: str = "a" * 40, user_type: str = "User") -> dict[str, Any]:
    return {"user": {"login": login, "type": user_type}, "state": state, "commit_id": commit}


@pytest.mark.parametrize(
    ("code", "passed", "changes"), [(0, True, "false"), (1, False, ""), (2, True, "true"), (3, False, "true")]
)
def test_plan_is_posted_and_exit_code_decides_result(runner: Runner, code: int, passed: bool, changes: str) -> None:
    job = report(runner, code)
    assert (job.passed, job.outputs) == (passed, {"exit-code": str(code), "changes": changes})
    (comment,) = runner.api.comments
    assert "the plan" in job.summary
    assert comment["body"].endswith(job.summary)


@pytest.mark.parametrize(("code", "text"), [(-9, "half a plan"), (2, "")])
def test_crash_or_missing_output_fails(runner: Runner, code: int, text: str) -> None:
    job = report(runner, code, text)
    assert (job.passed, job.outputs["exit-code"]) == (False, "1")
    assert "half" not in job.summary


@pytest.mark.parametrize("code", [0, 2])
def test_plan_against_an_earlier_target_branch_fails(runner: Runner, code: int) -> None:
    runner.api.other_commits.add(BASE)
    job = report(runner, code)
    assert not job.passed
    assert "The merge commit is outdated" in job.summary


def test_plan_fails_if_its_base_cannot_be_compared(runner: Runner) -> None:
    (runner.temp / "plan.md").write_text("the plan")
    job = runner.run({"path": "prod"}, plan={"file": str(runner.temp / "plan.md"), "exit-code": "0", "base": "x"})
    assert not job.passed
    assert "cannot be compared" in job.summary


def test_each_path_has_one_comment_that_is_written_only_if_it_changes(runner: Runner) -> None:
    for _ in range(150):
        runner.api.add_comment(None, "a comment of a deleted user")
    for path, text in (("prod", "first"), ("staging", "other"), ("./prod/", "second"), ("prod", "second")):
        report(runner, text=text, path=path)
    assert [each["body"].split()[-1] for each in runner.api.comments[150:]] == ["second", "other"]
    assert runner.api.writes == ["POST", "POST", "PATCH"]


def test_marker_in_comment_of_user_is_ignored(runner: Runner) -> None:
    report(runner, text="forged")
    runner.api.comments[0]["user"] = {"login": "mallory", "type": "User"}
    report(runner, text="real")
    assert [each["body"].split()[-1] for each in runner.api.comments] == ["forged", "real"]


def test_run_for_earlier_commit_does_not_replace_comment(runner: Runner) -> None:
    report(runner, text="latest")
    assert "earlier" in report(runner, text="earlier", commit=OLD_COMMIT).summary
    assert runner.api.writes == ["POST"]


def test_longest_plan_fits_in_comment(runner: Runner) -> None:
    report(runner, 3, "x" * MAX_COMMENT_SIZE, path="folder/" * 100, approvals="2")
    assert runner.api.writes == ["POST"]


@pytest.mark.parametrize(("code", "passed"), [(2, True), (3, False)])
def test_token_of_fork_writes_only_summary(runner: Runner, code: int, passed: bool) -> None:
    runner.api.write_status = 403
    job = report(runner, code)
    assert job.passed == passed
    assert "the plan" in job.summary
    assert "::warning::" in job.log


def test_other_error_of_api_fails(runner: Runner) -> None:
    runner.api.write_status = 502
    job = report(runner)
    assert not job.passed
    assert "::error::The plan could not be reported: HTTP Error 502" in job.log


@pytest.mark.parametrize(
    ("reviews", "passed"),
    [
        pytest.param([review("bob")], True, id="approved"),
        pytest.param([review("bob"), review("bob", "COMMENTED")], True, id="comment-after-approval"),
        pytest.param([review("bob", "CHANGES_REQUESTED"), review("bob")], True, id="approved-later"),
        pytest.param([review("bob"), review("bob", "CHANGES_REQUESTED")], False, id="withdrawn"),
        pytest.param([review("bob", "DISMISSED")], False, id="dismissed"),
        pytest.param([review("bob", commit=OLD_COMMIT)], False, id="earlier-commit"),
        pytest.param([review("jane")], False, id="same-person"),
        pytest.param([review("outsider")], False, id="no-write-access"),
        pytest.param([review("bob", user_type="Bot")], False, id="bot"),
    ],
)
def test_second_approval_passes_fail_on(runner: Runner, reviews: list[dict[str, Any]], passed: bool) -> None:
    runner.api.permissions = {"jane": "admin", "bob": "write"}
    runner.api.reviews = [review("jane"), *reviews]
    job = report(runner, 3, approvals="2")
    assert (job.passed, job.outputs["exit-code"]) == (passed, "3")
    assert ("has 1 of 2" in job.summary) != passed


@pytest.mark.parametrize(("code", "approvals"), [(1, "1"), (3, "0"), (3, "-1"), (2, "two")])
def test_approval_passes_nothing_else(runner: Runner, code: int, approvals: str) -> None:
    runner.api.permissions = {"jane": "admin"}
    runner.api.reviews = [review("jane")]
    job = report(runner, code, approvals=approvals)
    assert not job.passed
    assert "::error::" in job.log
