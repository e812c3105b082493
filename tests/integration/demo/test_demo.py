"""Tests of `KEEP=1 make demo`, its shell and the quick start, run as a user would run them."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

import psutil
import pytest
import yaml

from freehold_devstack.base import cache
from freehold_devstack.base.processes import wait_until
from freehold_devstack.build import conda
from freehold_devstack.cluster.controlplane import ControlPlane
from freehold_devstack.demo.account import DemoAccount, ready_file
from freehold_devstack.demo.base import REPOSITORY
from freehold_devstack.demo.environment import SnowflakeDemo
from freehold_devstack.demo.runner import NAME
from freehold_devstack.demo.screen import Screen
from freehold_devstack.demo.steps import CLEANUP_STEPS
from freehold_devstack.snowflake.server.control_client import ControlClient
from tests.harness.doc_examples import fenced_blocks
from tests.harness.paths import DOCS

DEADLINE = 600

CONFLICTING_ENV = {
    "KUBECONFIG": "/absent",
    "HELM_KUBEAPISERVER": "https://127.0.0.1:1",
    "HTTPS_PROXY": "http://127.0.0.1:1",
}
"""Environment of a user with a different cluster and a proxy. The demo must ignore it."""


def run(command: str, variables: Mapping[str, str], script: str = "") -> subprocess.CompletedProcess[str]:
    """Run a command in the repository, without the test environment's programs on PATH."""
    environment = {"PATH": os.defpath, "HOME": os.environ.get("HOME", "/"), **CONFLICTING_ENV, **variables}
    return subprocess.run(
        ("/bin/sh", "-c", command),
        cwd=REPOSITORY,
        env=environment,
        input=script,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=DEADLINE,
        check=False,
    )


def make(target: str, **variables: str) -> subprocess.CompletedProcess[str]:
    # Do not rebuild the virtual environment that runs this test.
    return run(
        f"{shutil.which('make')} --old-file=.venv/.ready {target}", {"FREEHOLD_CACHE": str(cache.folder())} | variables
    )


@dataclass(frozen=True)
class RunningDemo:
    """A running demo and its last output line, which is the command that opens its shell."""

    stage: SnowflakeDemo[ControlPlane]
    last_line: str

    def attempt(self, script: str) -> subprocess.CompletedProcess[str]:
        """Run a script in the demo's shell."""
        return run(self.last_line, {}, f"set -e\n{script}")

    def shell(self, script: str) -> str:
        """Return the output of a script that must succeed."""
        result = self.attempt(script)
        assert result.returncode == 0, f"{script}\n{result.stdout}"
        return result.stdout

    def processes(self) -> list[psutil.Process]:
        supervisor = psutil.Process(self.stage.cluster.record.supervisor.pid)
        return [supervisor, *supervisor.children(recursive=True)]


@pytest.fixture(scope="module")
def isolated_cache(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """Use a separate cache with the downloaded programs, to avoid touching a demo that the user is running."""
    folder = tmp_path_factory.mktemp("cache")
    (folder / "conda").symlink_to(conda.KUBERNETES.ensure().parent)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("FREEHOLD_CACHE", str(folder))
        yield folder


@pytest.fixture(scope="module")
def demo(isolated_cache: Path) -> Iterator[RunningDemo]:
    control_plane = ControlPlane(NAME)
    try:
        result = make("demo", KEEP="1")
        assert result.returncode == 0, result.stdout
        folder = isolated_cache / "instances" / NAME
        key = (folder / "demo/private_key.pem").read_text()
        account = DemoAccount(control_plane, key, ControlClient.read(ready_file(folder)))
        yield RunningDemo(
            SnowflakeDemo(control_plane, folder / "demo", Screen(), account), result.stdout.splitlines()[-1]
        )
    finally:
        control_plane.stop()


def test_quick_start_runs_as_written(demo: RunningDemo) -> None:
    blocks = fenced_blocks(DOCS / "quickstart.md")
    assert {language for language, _ in blocks} == {"sh", "text"}
    since = len(demo.stage.account.statements())
    for (language, block), (next_language, error) in zip(blocks, [*blocks[1:], ("", "")], strict=True):
        if next_language == "text":
            result = demo.attempt(block)
            assert result.returncode == 1
            assert re.search(".*".join(map(re.escape, error.strip().split("..."))), result.stdout), result.stdout
        elif language == "sh":
            demo.shell(block)
    sent = "\n".join(each.text for each in demo.stage.account.statements(since) if each.outcome == "ok")
    assert re.search(r"ADD COLUMN.*'Changed by hand'.*'Managed by Freehold'.*DROP DATABASE", sent, re.DOTALL), sent
    wait_until(lambda: "DriftCorrected" in demo.shell("kubectl -n data events"), 30, "the event of the drift")


def test_helm_and_freehold_work_in_demo_shell(demo: RunningDemo) -> None:
    assert demo.shell("helm list --all-namespaces --short") == "freehold\n"
    findings = json.loads(demo.shell("freehold doctor --output json"))["findings"]
    assert any("the webhook responded to a dry run" in each["message"] for each in findings)
    assert {each["status"] for each in findings if each["check"] in ("tenants", "privileges")} == {"ok"}, findings
    assert 'CREATE DATABASE "LEGACY" -- failed: 002002\n' in demo.shell("devstack statements")
    assert "stores no data" in demo.attempt('devstack sql "SELECT * FROM LEGACY.PUBLIC.T"').stdout
    assert "Plan: no changes" in demo.shell(f"freehold plan -f {demo.stage.folder}/forecasts.yaml")
    # The demo has added spec.access with kubectl patch, so the manifest lacks it.
    plan = demo.attempt(f"freehold plan -f {demo.stage.folder}/team-a.yaml")
    assert plan.returncode == 2, plan.stdout
    assert re.fullmatch(r"~ alter Database team-a/sales.*\n +spec.access is .*\nPlan: 1 to alter.\n", plan.stdout)


def test_logs_work_and_exec_points_to_cluster_demo(demo: RunningDemo) -> None:
    account = "--namespace freehold-system deployment/freehold-account"
    assert "owns 64 of 64 shards" in demo.shell(f"kubectl logs {account}")
    assert len(demo.shell(f"kubectl logs {account} --tail=1").splitlines()) == 1
    assert "make demo-cluster" in demo.attempt(f"kubectl exec {account} -- true").stdout


def test_kubeconfigs_and_listening_ports_use_loopback(demo: RunningDemo) -> None:
    kubeconfigs = [yaml.safe_load(each.read_text()) for each in demo.stage.folder.parent.rglob("*.kubeconfig")]
    assert {urlsplit(each["clusters"][0]["cluster"]["server"]).hostname for each in kubeconfigs} == {"127.0.0.1"}
    sockets = [each for process in demo.processes() for each in process.net_connections("tcp")]
    assert {each.laddr[0] for each in sockets if each.status == psutil.CONN_LISTEN} == {"127.0.0.1"}


def test_each_process_runs_under_its_own_service_account(demo: RunningDemo) -> None:
    programs = {Path(each.cmdline()[1]).name: each for each in demo.processes()}
    for name in ("freehold-webhook", "freehold-account", "freehold-schema"):
        kubeconfig = programs[name].environ()["KUBECONFIG"]
        user = demo.shell(f"kubectl --kubeconfig={kubeconfig} auth whoami -o jsonpath={{.status.userInfo.username}}")
        assert user == f"system:serviceaccount:freehold-system:{name}"


def test_killed_process_is_restarted(demo: RunningDemo) -> None:
    next(each for each in demo.processes() if each.cmdline()[1].endswith("freehold-webhook")).kill()

    def restarted() -> bool:
        pods = demo.stage.cluster.api.items("/api/v1/pods")
        return any(
            each["restartCount"] and each["ready"] for pod in pods for each in pod["status"]["containerStatuses"]
        )

    wait_until(restarted, 120, "the webhook to be restarted and ready")


def test_pod_that_cannot_start_reports_reason_and_affects_no_other(demo: RunningDemo) -> None:
    api, before = demo.stage.cluster.api, set(demo.processes())
    container = {"name": "only", "image": "any", "command": ["freehold-webhook"], "args": ["a\0b"]}
    metadata = {"name": "odd", "namespace": "freehold-system"}
    api.create({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [container]}})
    path = api.path("v1", "Pod", "freehold-system", "odd")
    wait_until(lambda: "embedded null byte" in str(api.get(path)), 60, "the reason in the pod's status")
    api.delete(path)
    wait_until(lambda: api.get(path) is None, 60, "the pod to be deleted")
    assert before <= set(demo.processes())


def test_second_kept_demo_is_rejected_and_first_keeps_running(demo: RunningDemo) -> None:
    result = make("demo", KEEP="1")
    assert result.returncode != 0
    assert "is already running\nstop it with" in result.stdout
    assert demo.stage.cluster.ready


def test_remaining_steps_succeed_and_demo_down_cleans_up(demo: RunningDemo, isolated_cache: Path) -> None:
    for step in CLEANUP_STEPS:
        demo.stage.run_step(step)
    processes = demo.processes()
    assert make("demo-down").returncode == 0
    assert not psutil.wait_procs(processes, timeout=30)[1]
    assert list((isolated_cache / "instances").iterdir()) == []


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"DEVSTACK_PORTS": "many"}, "DEVSTACK_PORTS=many is not a range of ports\nuse the format"),
        ({"DEVSTACK_PORTS": "20000-20001"}, "DEVSTACK_PORTS=20000-20001 has too few ports\nchoose a range"),
    ],
)
def test_failed_start_prints_one_message_and_cleans_up(
    isolated_cache: Path, variables: dict[str, str], message: str
) -> None:
    before = set(isolated_cache.glob("instances/*"))
    result = make("demo", **variables)
    assert result.returncode != 0
    assert result.stdout.count(message) == 1
    assert "Traceback" not in result.stdout
    assert set(isolated_cache.glob("instances/*")) == before
