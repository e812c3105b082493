"""Two people apply one repository: late answers, stale checkouts, races and kills."""

from __future__ import annotations

import re
import signal

import pytest

from tests.integration.apply.held_run import Stop
from tests.integration.apply.repository import INTERN, PLATFORM, Repository

JO = "people: {X_JO: [X_ANALYST]}\n"
NEW = f"{PLATFORM.replace(INTERN, '')}warehouses: {{X_W: {{}}}}\n"
"""After `PLATFORM + JO`, this takes two writes of the set, a creation, an edit and two deletions."""


@pytest.fixture
def repository(repository: Repository) -> Repository:
    """A clone whose commit is applied, and gives JO a role."""
    for user in ("X_JO", "X_KIM"):
        repository.sql(f"CREATE USER {user}")
    repository.write_platform(PLATFORM + JO)
    repository.git("init --quiet --initial-branch=main")
    repository.git("config user.name first")
    repository.commit()
    repository.apply()
    return repository


@pytest.mark.parametrize("tool", ["freehold", "kubectl"])
def test_late_answer_writes_nothing(repository: Repository, tool: str) -> None:
    mine = repository.clone("mine")
    mine.write_platform(f"{PLATFORM}people: {{X_JO: [X_ANALYST], X_KIM: [X_ANALYST]}}\n")
    run = mine.start(Stop())
    repository.write_platform(PLATFORM)
    if tool == "kubectl":
        kubectl = f"KUBECTL_APPLYSET=true kubectl -n {repository.tenant.namespace}"
        repository.run(f"{kubectl} apply --server-side --prune --applyset=configmaps/platform -f manifests")
    repository.apply()

    assert "nothing was changed" in run.finish(1)
    assert run.writes == []
    assert repository.members("X_ANALYST") == {"X_GROUP"}


def test_checkout_without_the_last_apply_is_refused_until_it_pulls(repository: Repository) -> None:
    stale = repository.clone("stale")
    repository.write_platform(f"{PLATFORM}  X_NEW: {{}}\n")
    repository.apply()

    run = stale.start()
    output = run.finish(1)
    for text in ("JO", "may undo it: first ", "applied at 20", "not committed", "git pull", "SET DISABLED = TRUE"):
        assert text in output
    assert run.writes == []

    repository.commit()
    stale.git("pull --quiet")
    stale.write_platform(PLATFORM)
    stale.apply()
    assert not repository.has_role("X_NEW")

    old_hash = re.findall(r"--override (\w+)", output)[0]
    new_hash = re.findall(r"--override (\w+)", repository.start(None, "--override", old_hash).finish(1))[0]
    repository.start(None, "--override", new_hash).finish()
    assert repository.has_role("X_NEW")


@pytest.mark.parametrize("write", range(5))
def test_overtaken_run_stops_and_undoes_nothing(repository: Repository, write: int) -> None:
    """The colleague has the commit of the held run, and gives each of its resources another state."""
    repository.write_platform(NEW)
    repository.commit()
    run = repository.start(Stop(write))
    assert run.is_stopped
    colleague = repository.clone("colleague")
    colleague.write_platform(
        f"{PLATFORM}warehouses: {{X_W: {{comment: newer}}}}\npeople: {{X_KIM: [X_ANALYST, X_INTERN]}}\n"
    )
    colleague.apply()

    output = run.finish(1)
    for request in run.writes:
        _, kind, name = request.split()
        assert (
            kind == "ConfigMap" or f"{kind} {repository.tenant.namespace}/{name}" in output.partition("this run has")[2]
        )
    # The deletion of a role that the colleague has not written is no conflict, but no later run hides it.
    if write < 4:
        assert "Plan: no changes." in colleague.apply()
        assert repository.members("X_INTERN") == {"X_KIM"}
    assert repository.members("X_ANALYST") == {"X_GROUP", "X_KIM"}
    assert repository.sql("SHOW WAREHOUSES LIKE 'X_W'")[0]["comment"] == "newer"


@pytest.mark.parametrize("write", range(1, 6))
def test_colleague_finishes_a_killed_run(repository: Repository, write: int) -> None:
    stale = repository.clone("stale")
    repository.write_platform(NEW)
    repository.commit()
    run = repository.start(Stop(write))
    assert run.is_stopped
    run.process.kill()
    run.finish(-signal.SIGKILL)

    stale.write_platform(f"{PLATFORM}  X_NEW: {{}}\n{JO}")
    assert "lacks the last apply" in stale.apply(exit_code=1)
    repository.clone("colleague").apply()
    assert repository.members("X_ANALYST") == {"X_GROUP"}
    assert not repository.has_role("X_INTERN")
    assert repository.sql("SHOW WAREHOUSES LIKE 'X_W'")


@pytest.mark.parametrize(("stop", "text"), [(Stop(), "nothing was written"), (Stop(3), "the controllers go on")])
def test_interruption_says_what_was_written(repository: Repository, stop: Stop, text: str) -> None:
    repository.write_platform(NEW)
    run = repository.start(stop)
    run.process.send_signal(signal.SIGINT)
    output = run.finish(130)
    assert text in output.partition("error: interrupted")[2]
    assert "Traceback" not in output
