"""GitHub for the plan action: the REST API of one repository, and a runner for composite actions."""

from __future__ import annotations

import json
import re
import subprocess
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import yaml

from tests.harness.paths import ROOT

FOLDER = ROOT / "actions/plan"
ACTION = yaml.safe_load((FOLDER / "action.yml").read_text())

REPOSITORY, NUMBER, TOKEN = "acme/data", 7, "token-of-the-job"
BOT = {"login": "github-actions[bot]", "type": "Bot"}
MAX_COMMENT_LENGTH = 65_536
REPOSITORY_ID, LATEST_OF_MAIN = 41, "f" * 40


class Storage(HTTPServer):
    """The host to which the API redirects a download. `authorizations` has that header of each request."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _StorageHandler)
        self.archives: list[bytes] = []
        self.authorizations: list[str | None] = []


class _StorageHandler(BaseHTTPRequestHandler):
    server: Storage

    def do_GET(self) -> None:
        self.server.authorizations.append(self.headers["Authorization"])
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.server.archives[int(self.path.removeprefix("/"))])


class GitHubApi(HTTPServer):
    """The API on a loopback port.

    Attributes:
        head: The latest commit of the pull request.
        other_commits: The commits that are not on the target branch.
        permissions: The permission of each user. Others have `read`, as in a public repository.
        write_status: The HTTP status of every write, if writes fail.
        writes: The methods of the successful writes.
        runs: The runs by the file of their workflow, newest first.
        actions_status: The HTTP status of every request for runs and artifacts, if those fail.
    """

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.head = "a" * 40
        self.other_commits: set[str] = set()
        self.comments: list[dict[str, Any]] = []
        self.reviews: list[dict[str, Any]] = []
        self.permissions: dict[str, str] = {}
        self.write_status: int | None = None
        self.writes: list[str] = []
        self.storage = Storage()
        self.runs: dict[str, list[dict[str, Any]]] = {}
        self.artifacts: list[dict[str, Any]] = []
        self.actions_status: int | None = None

    def add_run(self, workflow: str = "rules.yaml", **fields: object) -> int:
        """Add the newest run, by default a scheduled one on the default branch. Return its ID."""
        run_id = sum(map(len, self.runs.values()))
        run = {
            "id": run_id,
            "event": "schedule",
            "status": "completed",
            "conclusion": "success",
            "head_branch": "main",
            "head_sha": "c" * 40,
            "repository": {"id": REPOSITORY_ID},
            "head_repository": {"id": REPOSITORY_ID},
        }
        self.runs.setdefault(workflow, []).insert(0, run | fields)
        return run_id

    def add_artifact(self, run_id: int, name: str, archive: bytes, *, expired: bool = False) -> None:
        number = len(self.artifacts)
        times = {"created_at": f"2027-01-05T03:{number:02}:00Z", "expired": expired}
        self.artifacts.append({"id": number, "name": name, "workflow_run": {"id": run_id}, **times})
        self.storage.archives.append(archive)

    def add_comment(self, user: Mapping[str, str] | None, body: str) -> None:
        self.comments.append({"id": len(self.comments), "user": user, "body": body})

    def read(self, path: str, query: Mapping[str, str]) -> tuple[int, object]:
        lists = {f"issues/{NUMBER}/comments": self.comments, f"pulls/{NUMBER}/reviews": self.reviews}
        if path in lists:
            return 200, _page(lists[path], query)
        if path.startswith("actions/"):
            return (self.actions_status, {}) if self.actions_status else self._read_actions(path, query)
        if path == "git/ref/heads/main":
            return 200, {"object": {"sha": LATEST_OF_MAIN}}
        if path == f"pulls/{NUMBER}":
            return 200, {"head": {"sha": self.head}}
        if found := re.fullmatch(rf"compare/([0-9a-f]{{40}})\.\.\.(main|{LATEST_OF_MAIN})", path):
            return 200, {"behind_by": int(found[1] in self.other_commits)}
        if found := re.fullmatch(r"collaborators/([\w-]+)/permission", path):
            return 200, {"permission": self.permissions.get(found[1], "read")}
        return 404, {}

    def _read_actions(self, path: str, query: Mapping[str, str]) -> tuple[int, object]:
        """Sources: https://docs.github.com/en/rest/actions/workflow-runs and artifacts. 302 comes with the location."""
        if (found := re.fullmatch(r"actions/workflows/([^/]+)/runs", path)) and found[1] in self.runs:
            runs = [run for run in self.runs[found[1]] if query.get("branch") in (None, run["head_branch"])]
            return 200, {"total_count": len(runs), "workflow_runs": _page(runs[:1000], query)}
        if found := re.fullmatch(r"actions/runs/(\d+)/artifacts", path):
            of_run = (each for each in self.artifacts if each["workflow_run"]["id"] == int(found[1]))
            artifacts = [each for each in of_run if query.get("name") in (None, each["name"])]
            return 200, {"total_count": len(artifacts), "artifacts": _page(artifacts, query)}
        if found := re.fullmatch(r"actions/artifacts/(\d+)/zip", path):
            if self.artifacts[int(found[1])]["expired"]:
                return 410, {}
            return 302, f"http://127.0.0.1:{self.storage.server_port}/{found[1]}"
        return 404, {}

    def write(self, method: str, path: str, body: str) -> tuple[int, object]:
        if self.write_status:
            return self.write_status, {}
        if len(body) > MAX_COMMENT_LENGTH:
            return 422, {}
        if (method, path) == ("POST", f"issues/{NUMBER}/comments"):
            self.add_comment(BOT, body)
        elif method == "PATCH" and (found := re.fullmatch(r"issues/comments/(\d+)", path)):
            self.comments[int(found[1])]["body"] = body
        else:
            return 404, {}
        self.writes.append(method)
        return 200, {}


def _page(items: Sequence[object], query: Mapping[str, str]) -> Sequence[object]:
    size, page = min(int(query.get("per_page", 30)), 100), int(query.get("page", 1))
    return items[(page - 1) * size : page * size]


class _Handler(BaseHTTPRequestHandler):
    server: GitHubApi

    def respond(self) -> None:
        url = urlsplit(self.path)
        path = url.path.removeprefix(f"/repos/{REPOSITORY}/")
        content = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        document: object
        if self.headers["Authorization"] != f"Bearer {TOKEN}":
            status, document = 401, {}
        elif self.command == "GET":
            status, document = self.server.read(path, dict(parse_qsl(url.query)))
        else:
            status, document = self.server.write(self.command, path, json.loads(content)["body"])
        self.send_response(status)
        if status == 302:
            self.send_header("Location", str(document))
        self.end_headers()
        self.wfile.write(json.dumps(document).encode())

    do_GET = do_POST = do_PATCH = respond  # noqa: N815


@dataclass(frozen=True)
class Job:
    """The result of a job. `log` has the standard output and standard error of all steps."""

    passed: bool
    outputs: Mapping[str, str]
    summary: str
    log: str


@dataclass(frozen=True)
class Runner:
    """Runs the steps of the action as GitHub's runner does. `temp` is RUNNER_TEMP."""

    api: GitHubApi
    workspace: Path
    temp: Path
    environment: Mapping[str, str]

    def run(self, inputs: Mapping[str, str], *, commit: str = "", plan: Mapping[str, str] | None = None) -> Job:
        """Run the action for `commit`, by default the latest. With the outputs of a `plan`, run only the last step."""
        folder, context = self._start(inputs, commit)
        steps = ACTION["runs"]["steps"]
        if plan is not None:
            context |= {f"steps.plan.outputs.{name}": value for name, value in plan.items()}
            steps = steps[-1:]
        passed, log = True, ""
        for step in steps:
            runs_after_failure = {None: False, "${{ !cancelled() }}": True}[step.get("if")]
            if passed or runs_after_failure:
                result = self._run_step(step, context, folder)
                passed, log = passed and result.returncode == 0, log + result.stdout
        outputs = {name: _evaluate(each["value"], context) for name, each in ACTION["outputs"].items()}
        return Job(passed, outputs, (folder / "summary").read_text(), log)

    def run_only(self, step_id: str, inputs: Mapping[str, str]) -> Job:
        """Run one step. The result has the outputs of that step."""
        folder, context = self._start(inputs, "")
        (step,) = (each for each in ACTION["runs"]["steps"] if each.get("id") == step_id)
        result = self._run_step(step, context, folder)
        outputs = {key.rpartition(".")[2]: value for key, value in context.items() if key.startswith("steps.")}
        return Job(result.returncode == 0, outputs, "", result.stdout)

    def _start(self, inputs: Mapping[str, str], commit: str) -> tuple[Path, dict[str, str]]:
        """Return a new folder with the files of a job, and the values of its expressions."""
        assert inputs.keys() <= ACTION["inputs"].keys()
        folder = Path(tempfile.mkdtemp(dir=self.temp))
        event = {
            "pull_request": {"number": NUMBER, "head": {"sha": commit or self.api.head}, "base": {"ref": "main"}},
            "repository": {"id": REPOSITORY_ID, "default_branch": "main"},
        }
        (folder / "event").write_text(json.dumps(event))
        (folder / "summary").touch()
        context = {f"inputs.{name}": inputs.get(name, each.get("default")) for name, each in ACTION["inputs"].items()}
        return folder, {**context, "github.token": TOKEN}

    def _run_step(self, step: Any, context: dict[str, str], folder: Path) -> subprocess.CompletedProcess[str]:
        """Run a step, and add its outputs to `context`."""
        (folder / "outputs").write_text("")
        environment = {
            **self.environment,
            "GITHUB_ACTION_PATH": str(FOLDER),
            "GITHUB_API_URL": f"http://127.0.0.1:{self.api.server_port}",
            "GITHUB_EVENT_PATH": str(folder / "event"),
            "GITHUB_OUTPUT": str(folder / "outputs"),
            "GITHUB_REPOSITORY": REPOSITORY,
            "GITHUB_RUN_ID": "1",
            "GITHUB_SERVER_URL": "https://github.example",
            "GITHUB_STEP_SUMMARY": str(folder / "summary"),
            "RUNNER_TEMP": str(self.temp),
            **{name: _evaluate(value, context) for name, value in step.get("env", {}).items()},
        }
        result = subprocess.run(
            [step["shell"], "--noprofile", "--norc", "-eo", "pipefail", "-c", _evaluate(step["run"], context)],
            cwd=self.workspace,
            env=environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        for line in (folder / "outputs").read_text().splitlines():
            name, _, value = line.partition("=")
            context[f"steps.{step['id']}.outputs.{name}"] = value
        return result


def for_job(values: Mapping[str, Any], row: Mapping[str, str], total: int = 1) -> dict[str, str]:
    """Return the `with` or the `env` of a workflow's step in the job for a row of its matrix. Secrets are empty."""
    context = {f"matrix.{name}": value for name, value in row.items()} | {"strategy.job-total": str(total)}
    return {name: "" if "secrets" in str(text) else _evaluate(str(text), context) for name, text in values.items()}


def _evaluate(text: str, context: Mapping[str, str]) -> str:
    """Replace the expressions in a text. An output that is not set is empty."""

    def value(expression: re.Match[str]) -> str:
        if expression[1].startswith("steps."):
            return context.get(expression[1], "")
        return context[expression[1]]

    return re.sub(r"\$\{\{ (.*?) \}\}", value, text)
