"""The step of the plan action that fetches the file of the nightly workflow."""

import io
import os
import zipfile
from pathlib import Path

import pytest
import yaml

from freehold_cli.commands.init.command import FILES
from tests.integration.action.github import ACTION, GitHubApi, Job, Runner

WORKFLOW = FILES / ".github/workflows" / ACTION["inputs"]["nightly-workflow"]["default"]
UPLOAD = yaml.safe_load(WORKFLOW.read_text())["jobs"]["rules"]["steps"][-1]["with"]
ACCOUNT = "ACME-PROD"
ARTIFACT, FILE = UPLOAD["name"].replace("${{ matrix.account }}", ACCOUNT), Path(UPLOAD["path"]).name
FORK = {"id": 99}
TAGGED_COMMIT = "d" * 40
LIMIT = 64 << 20


@pytest.fixture
def runner(api: GitHubApi, tmp_path: Path) -> Runner:
    return Runner(api, tmp_path, tmp_path, {"PATH": os.environ["PATH"]})


def zipped(content: bytes, name: str = FILE) -> bytes:
    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        archive.writestr(name, content)
    return stream.getvalue()


def upload(api: GitHubApi, content: bytes, workflow: str = WORKFLOW.name, **run: object) -> None:
    api.add_artifact(api.add_run(workflow, **run), ARTIFACT, zipped(content))


def fetch(runner: Runner, **inputs: str) -> Job:
    job = runner.run_only("nightly", {"account": ACCOUNT, **inputs})
    assert job.passed, job.log
    return job


def test_each_job_gets_the_file_of_its_own_account(runner: Runner) -> None:
    run_id = runner.api.add_run()
    for name in ("freehold-nightly", ARTIFACT, "freehold-nightly-ACME-DEV"):
        runner.api.add_artifact(run_id, name, zipped(name.encode()))
    for account, name in (("", "freehold-nightly"), (ACCOUNT, ARTIFACT), ("ACME-DEV", "freehold-nightly-ACME-DEV")):
        assert Path(fetch(runner, account=account).outputs["file"]).read_text() == name
    assert "has kept 'freehold-nightly-ACME-QA'" in fetch(runner, account="ACME-QA").log


def fetched(runner: Runner) -> bytes:
    job = fetch(runner)
    assert job.outputs, job.log
    return Path(job.outputs["file"]).read_bytes()


@pytest.mark.parametrize(
    "run", [{}, {"event": "workflow_dispatch"}, {"conclusion": "failure"}], ids=["scheduled", "manual", "broken rule"]
)
def test_latest_file_is_fetched_and_storage_gets_no_token(runner: Runner, run: dict[str, str]) -> None:
    upload(runner.api, b"older")
    upload(runner.api, b"latest", WORKFLOW.name, **run)
    assert fetched(runner) == b"latest"
    assert runner.api.storage.authorizations == [None]


@pytest.mark.parametrize(
    "run",
    [
        {"event": "pull_request", "head_repository": FORK},
        {"head_repository": FORK},
        {"head_repository": None},
        {"event": "pull_request"},
        {"event": "push"},
        {"event": "workflow_dispatch", "head_branch": "feature"},
        {"event": "workflow_dispatch", "head_sha": TAGGED_COMMIT},
    ],
    ids=[
        "main of a fork",
        "other repository",
        "deleted fork",
        "pull request",
        "push",
        "other branch",
        "tag named main",
    ],
)
def test_file_of_another_run_is_not_used(runner: Runner, run: dict[str, object]) -> None:
    runner.api.other_commits.add(TAGGED_COMMIT)
    upload(runner.api, b"nightly")
    upload(runner.api, b"other", WORKFLOW.name, **run)
    assert fetched(runner) == b"nightly"


def test_only_the_named_workflow_counts(runner: Runner) -> None:
    upload(runner.api, b"other", "other.yaml")
    job = fetch(runner)
    assert not job.outputs
    assert "no recent run of 'rules.yaml'" in job.log
    assert fetch(runner, **{"nightly-workflow": "other.yaml"}).outputs
    assert fetch(runner, **{"nightly-workflow": ""}) == Job(passed=True, outputs={}, summary="", log="")


def test_run_on_a_later_page_is_found(runner: Runner) -> None:
    upload(runner.api, b"nightly")
    for _ in range(250):
        runner.api.add_run(event="pull_request", head_repository=FORK)
    assert fetched(runner) == b"nightly"


def test_runs_without_a_usable_artifact_are_passed_over(runner: Runner) -> None:
    api = runner.api
    repeated = api.add_run()
    api.add_artifact(repeated, ARTIFACT, zipped(b"first attempt"))
    api.add_artifact(repeated, ARTIFACT, zipped(b"second attempt"))
    api.add_artifact(api.add_run(), ARTIFACT, zipped(b"expired"), expired=True)
    api.add_artifact(api.add_run(conclusion="failure"), "report", zipped(b"the login has failed"))
    api.add_run(conclusion="skipped")
    assert fetched(runner) == b"second attempt"


@pytest.mark.parametrize(("status", "message"), [(403, "give the job `actions: read`"), (500, "::warning::")])
def test_failed_request_leaves_the_plan_without_a_file(runner: Runner, status: int, message: str) -> None:
    upload(runner.api, b"nightly")
    runner.api.actions_status = status
    job = fetch(runner)
    assert not job.outputs
    assert message in job.log


@pytest.mark.parametrize("archive", [b"no archive", zipped(b"{}", f"../{FILE}")], ids=["broken", "other name"])
def test_archive_without_the_file_is_a_warning(runner: Runner, archive: bytes) -> None:
    runner.api.add_artifact(runner.api.add_run(), ARTIFACT, archive)
    job = fetch(runner)
    assert not job.outputs
    assert job.log.startswith("::warning::The plan has no nightly file")


@pytest.mark.parametrize("is_compressed", [False, True])
def test_file_above_the_limit_is_not_used(runner: Runner, *, is_compressed: bool) -> None:
    content = bytes(LIMIT + 1)
    runner.api.add_artifact(runner.api.add_run(), ARTIFACT, zipped(content) if is_compressed else content)
    job = fetch(runner)
    assert not job.outputs
    assert "larger than 64 MiB" in job.log
