"""Download the latest `nightly.json` of the nightly workflow. The output `file` has its path, if there is one.

The file decides which views a rule follows, so the author of a pull request must not be able to supply it. It is taken
only from a scheduled or manual run on the default branch of this repository. The plan checks its account and its age.

The step never fails: without the file, the plan says what it has not checked.
"""

import io
import json
import os
import tempfile
import zipfile
from collections.abc import Iterator
from http import HTTPStatus
from itertools import islice
from pathlib import Path
from typing import IO, Any
from urllib.error import HTTPError
from urllib.parse import quote

from github_api import list_items, request, send

_ARTIFACT = "-".join(filter(None, ("freehold-nightly", os.environ["PLAN_ACCOUNT"])))
"""The nightly workflow has a job for each account, and the artifacts of a run need distinct names."""
_FILE = "nightly.json"
_EVENTS = ("schedule", "workflow_dispatch")
_MAX_RUNS = 20
"""The runs whose artifacts are listed. Without the variable FREEHOLD_UPLOAD, none has the file."""
_MAX_MEBIBYTES = 64


class NoFileError(Exception):
    """There is no usable file. The message has the cause and the remedy."""


def main() -> None:
    """Set the output, or print why there is no file."""
    workflow = os.environ["PLAN_NIGHTLY_WORKFLOW"]
    if not workflow:
        return
    try:
        content = _fetch(workflow)
    except NoFileError as error:
        print(f"The plan has no nightly file: {error}.")
        return
    except Exception as error:  # A broken response or archive must not block a pull request.
        # The representation has no line break, after which the runner could read a workflow command.
        print(f"::warning::The plan has no nightly file, because it cannot be read: {error!r}. Run the job again.")
        return
    file = Path(tempfile.mkdtemp(dir=os.environ["RUNNER_TEMP"]), _FILE)
    file.write_bytes(content)
    with Path(os.environ["GITHUB_OUTPUT"]).open("a") as outputs:
        outputs.write(f"file={file}\n")


def _fetch(workflow: str) -> bytes:
    repository = json.loads(Path(os.environ["GITHUB_EVENT_PATH"]).read_bytes())["repository"]
    try:
        for run in islice(_list_runs(workflow, repository), _MAX_RUNS):
            artifact = _find_artifact(run)
            if artifact and _is_on_branch(run["head_sha"], repository["default_branch"]):
                content = _download(artifact)
                print(f"The plan uses {_FILE} of run {run['id']}.")
                return content
    except HTTPError as error:
        if error.code == HTTPStatus.FORBIDDEN:
            raise NoFileError("GitHub has refused to list or send it; give the job `actions: read`") from error
        if error.code not in (HTTPStatus.NOT_FOUND, HTTPStatus.GONE):
            raise
    raise NoFileError(
        f"no recent run of {workflow!r} on the default branch has kept {_ARTIFACT!r}; see that workflow's comments"
    )


def _list_runs(workflow: str, repository: Any) -> Iterator[Any]:
    """Yield the runs that may supply the file, newest first. One that has found a broken rule has failed, and counts.

    The filter of the API also matches a pull request from a fork's branch of the same name.
    """
    branch = repository["default_branch"]
    for run in list_items(f"actions/workflows/{quote(workflow, safe='')}/runs", "workflow_runs", branch=branch):
        # The repository of a deleted fork is null.
        is_own = run["head_repository"] and run["head_repository"]["id"] == repository["id"]
        if is_own and run["event"] in _EVENTS and run["head_branch"] == branch:
            yield run


def _find_artifact(run: Any) -> Any:
    """Return the artifact of a run's latest attempt, or None if it has none that has not expired."""
    artifacts = list_items(f"actions/runs/{run['id']}/artifacts", "artifacts", name=_ARTIFACT)
    usable = [artifact for artifact in artifacts if artifact["name"] == _ARTIFACT and not artifact["expired"]]
    return max(usable, key=lambda artifact: artifact["created_at"], default=None)


def _is_on_branch(commit: str, branch: str) -> bool:
    """A run can be started on a tag with the name of the branch, and has that name as its `head_branch`."""
    latest = request("GET", f"git/ref/heads/{quote(branch)}")["object"]["sha"]
    return not request("GET", f"compare/{commit}...{latest}?per_page=1")["behind_by"]


def _download(artifact: Any) -> bytes:
    with send("GET", f"actions/artifacts/{artifact['id']}/zip") as response:
        archive = zipfile.ZipFile(io.BytesIO(_read_within_limit(response)))
    with archive.open(_FILE) as file:
        return _read_within_limit(file)


def _read_within_limit(stream: IO[bytes]) -> bytes:
    limit = _MAX_MEBIBYTES << 20
    content = stream.read(limit + 1)
    if len(content) > limit:
        raise NoFileError(f"it is larger than {_MAX_MEBIBYTES} MiB; check what the workflow uploads as {_ARTIFACT}")
    return content


if __name__ == "__main__":
    main()
