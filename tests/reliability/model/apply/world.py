"""Two people and a pipeline work on one repository in random order. Each run of `freehold apply` is judged.

Any other step may happen while a run asks its question, or just before one of its writes reaches the server.
"""

from __future__ import annotations

import asyncio
import io
import re
import shutil
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import chdir, redirect_stderr, redirect_stdout
from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from typing import Any

import pytest
from typer.main import get_command

from freehold.kube.client import KubeClient
from freehold.kube.objects import Key
from freehold_cli.commands.apply import waiting
from freehold_cli.library import console
from freehold_cli.library.planner import session
from freehold_cli.main import app
from tests.reliability.model.apply.clones import Clone, Files, History, to_specs
from tests.reliability.model.apply.cluster import ROLES, USERS, Cluster, SettlingLister, Specs, UserApi

_COMMAND = get_command(app)
_REFUSAL = "lacks the last apply"
_STRAY = Key("AccountRoleAssignment", "n", "stray")


class Killed(BaseException):
    """The process has ended."""


@dataclass(eq=False)
class Run:
    """One run of the command, with its checkout and the cluster as they were at its start."""

    clone: Clone
    files: Files
    branch: str
    log: list[str]
    planned: Specs
    previous: Run | None
    overrides: bool = False
    terminating: Specs = field(default_factory=dict)
    output: io.StringIO = field(default_factory=io.StringIO)
    shown: str = ""
    written: list[str] = field(default_factory=list)
    has_record: bool = False
    late_writes: int = 0

    @property
    def text(self) -> str:
        return " ".join(self.output.getvalue().split())

    @property
    def is_empty(self) -> bool:
        """True if there is nothing to write. A terminating resource can be created again only once it is gone."""
        declared = to_specs(self.files)
        return declared == self.planned | {name: spec for name, spec in self.terminating.items() if name in declared}

    def find_permission(self) -> str:
        """Return the case of "Several people" in docs/reference/apply.md that lets it apply, or an empty string."""
        last = self.previous
        if last is None:
            return "no record"
        commits = self.clone.history.commits
        recorded = commits[last.log[0]]

        def is_older(name: str) -> bool:
            is_known_ancestor = name in recorded.ancestors and not last.clone.is_shallow
            return commits[name].time < recorded.time or is_known_ancestor

        if last.clone is self.clone and last.branch == self.branch and last.log[0] in self.log:
            return "own apply"
        if same := [name for name in self.log if commits[name].files == last.files and not is_older(name)]:
            return "same commit" if last.log[0] in same else "same files"
        if self.clone.is_shallow and last.clone.is_shallow and self.branch == last.branch and not is_older(self.log[0]):
            return "shallow"
        return ""


class World:
    """One history. `reached` counts the situations that it has met."""

    def __init__(self, folder: Path, seed: str, reached: Counter[str]) -> None:
        self.random = Random(seed)  # noqa: S311
        self.reached = reached
        self.steps: list[str] = []
        self.cluster = Cluster()
        self.history = History()
        self.folder = folder
        self.last: Run | None = None
        self.running: list[Run] = []
        self.pipeline_is_shallow = self.random.random() < 0.5
        self.origin = Clone(folder / "origin", self.history)
        self.origin.folder.mkdir(parents=True)
        self.origin.git("init", "--bare", "--initial-branch=main")
        first = self._clone("ann")
        (first.folder / "platform.yaml").write_text("namespace: n\n")
        assert self._invoke(first, io.StringIO(), "render") == 0
        first.write("A", ["JO"])
        first.commit()
        first.git("push", "origin", "main")
        self.people = [first, self._clone("ben")]

    def _clone(self, name: str, *options: str) -> Clone:
        shutil.rmtree(self.folder / name, ignore_errors=True)
        self.origin.git("clone", *options, self.origin.folder.as_uri(), str(self.folder / name))
        return Clone(self.folder / name, self.history, is_shallow="--depth=1" in options)

    # --- Steps ---

    def step(self) -> None:
        """Take one random step. A person whose command runs does nothing else."""
        busy = {run.clone.folder.name for run in self.running}
        idle = [person for person in self.people if person.folder.name not in busy]
        steps: list[Callable[[Clone], None]] = [self.pause, self.stray, self.reconcile]
        if idle:
            steps += [self.edit, self.edit, self.commit, self.push, self.push, self.pull, self.pull, self.rebase]
            steps += [self.squash, self.switch, self.revert, self.discard, self.apply, self.apply]
            steps += [self.edit_and_apply] * 4
        if "pipeline" not in busy:
            steps += [self.run_pipeline] * 3
        step = self.random.choice(steps)
        person = self.random.choice(idle or self.people)
        self.history.time += self.random.choice((0, 0, 60))
        self.steps.append(f"{'  ' * len(self.running)}{step.__name__} {person.folder.name}")
        step(person)

    def edit(self, person: Clone) -> None:
        role = self.random.choice(ROLES)
        users = set(person.files.get(role, ())) ^ {self.random.choice(USERS)}
        person.write(role, None if role in person.files and self.random.random() < 0.3 else list(users))

    def edit_and_apply(self, person: Clone) -> None:
        self.edit(person)
        if self.random.random() < 0.5:
            self.commit(person)
        self.apply(person)

    def commit(self, person: Clone) -> None:
        person.commit()
        person.log()

    def pull(self, person: Clone) -> None:
        self.commit(person)
        person.attempt("pull", "--no-rebase", "--strategy-option=theirs", "origin", "main")
        person.log()

    def push(self, person: Clone) -> None:
        self.pull(person)
        person.git("push", "origin", "HEAD:main", check=False)

    def rebase(self, person: Clone) -> None:
        self.commit(person)
        person.attempt("pull", "--rebase", "--strategy-option=theirs", "origin", "main")
        person.log()

    def squash(self, person: Clone) -> None:
        """Merge the branch as a pull request is, and go on from the result."""
        self.commit(person)
        merged = person.log()[0]
        person.git("fetch", "origin")
        person.git("checkout", "-B", "main", "origin/main")
        if person.attempt("merge", "--squash", "--strategy-option=theirs", merged):
            self.commit(person)
            person.git("push", "origin", "main")

    def switch(self, person: Clone) -> None:
        self.commit(person)
        branch = "topic" if person.branch == "main" else "main"
        if person.git("switch", branch, check=False) is None:
            person.git("switch", "--create", branch)

    def revert(self, person: Clone) -> None:
        self.commit(person)
        if person.log()[1:]:
            person.attempt("revert", "--no-edit", "HEAD")

    def discard(self, person: Clone) -> None:
        person.git("reset", "--hard")
        person.git("clean", "--force")

    def pause(self, _: Clone) -> None:
        """Resume the paused resources, or else pause one."""
        keys = sorted(self.cluster.keys)
        paused = [key for key in keys if self.cluster.stored(key)["spec"].get("paused")]
        for key in paused or self.random.sample(keys, min(len(keys), 1)):
            self._set_paused(key, None if paused else True)

    def _set_paused(self, key: Key, paused: bool | None) -> None:
        self.cluster.edit(key, paused=paused)
        self.cluster.stored(key)["metadata"]["resourceVersion"] = f"step-{len(self.steps)}"

    def stray(self, _: Clone | None = None) -> None:
        """Give someone a role with kubectl, or delete that resource. A plan that is already made cannot know it."""
        if self.running:
            return
        if self.cluster.stored(_STRAY):
            self.cluster.delete(_STRAY)
        elif roles := sorted({role for role, _ in self.cluster.members}):
            spec = {"roleName": self.random.choice(roles), "toUser": self.random.choice(USERS)}
            self.cluster.apply(_STRAY.kind, _STRAY.name, spec)
        self.reconcile()

    def reconcile(self, _: Clone | None = None) -> None:
        asyncio.run(self.cluster.settle())

    def run_pipeline(self, _: Clone) -> None:
        """Apply a new clone of main. The rerun of a job has an earlier commit."""
        commits = (self.origin.git("log", "--first-parent", "--format=%H", "--max-count=2", "main") or "").split()
        commit = commits[-1] if self.random.random() < 0.2 else commits[0]
        pipeline = self._clone("pipeline", *(["--depth=1"] if self.pipeline_is_shallow else []))
        if commit != commits[0]:
            pipeline.git("fetch", *(["--depth=1"] if self.pipeline_is_shallow else []), "origin", commit)
            pipeline.git("reset", "--hard", commit)
        self.apply(pipeline)

    def apply(self, clone: Clone) -> None:
        """Run the command. After a refusal, the user sometimes overrides the last apply."""
        fate = self.random.choice(["none"] * 3 + ["late", "late", "race", "race", "race", "kill", "kill"])
        run, _ = self.run(clone, "none" if self.running[1:] else fate)
        if (hashes := re.findall(r"--override (\w+)", run.text)) and self.random.random() < 0.5:
            self.run(clone, "none", hashes[0])

    # --- A run of the command ---

    def _invoke(self, clone: Clone, output: io.StringIO, *arguments: str) -> int:
        with chdir(clone.folder), redirect_stdout(output), redirect_stderr(output):
            return int(_COMMAND.main(list(arguments), standalone_mode=False) or 0)

    def run(self, clone: Clone, fate: str, override: str = "") -> tuple[Run, int | None]:
        """Run the command and judge it. The exit code of a killed run is None."""
        run = Run(clone, clone.files, clone.branch, clone.log(), self.cluster.specs, self.last, bool(override))
        run.terminating = self.cluster.find_specs(deleting=True)
        fatal_write = self.random.choice((0, 1, 1, 1, 2, 2, 3))
        requests: list[None] = []

        def interleave() -> None:
            with ThreadPoolExecutor(1) as thread:  # This one has a running event loop.
                for _ in range(3):
                    thread.submit(self.step).result()

        def confirm(_: str) -> None:
            run.shown = run.text
            if fate == "late":
                interleave()

        def before_write() -> None:
            requests.append(None)
            if fate == "kill" and len(requests) > fatal_write:
                raise Killed
            if fate == "race" and len(requests) == fatal_write + 1:
                interleave()

        api = UserApi(self.cluster, before_write, lambda *write: self._judge_write(run, *write))
        options = [
            "--verbose",
            "--allow-mass-deletion",
            "--timeout=2s",
            *(["--override", override] if override else []),
        ]
        self.running.append(run)
        code = None
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(KubeClient, "from_environment", lambda _context=None: api)
            patch.setattr(session, "SnowflakeClient", lambda *_, **__: self.cluster.client())
            patch.setattr(waiting, "WatchingLister", SettlingLister)
            patch.setattr(console, "confirm", confirm)
            patch.setenv("SNOWFLAKE_USER", "READER")
            patch.setenv("SNOWFLAKE_PASSWORD", "password")
            try:
                code = self._invoke(clone, run.output, "apply", *options)
            except Killed:
                self.reached["killed"] += 1
        self.running.pop()
        self.steps.append(f"{'  ' * len(self.running)}= {fate} {run.files}: {code}, wrote {run.written}")
        self._judge_run(run, code)
        return run, code

    # --- The judge ---

    def _judge_write(self, run: Run, name: str, before: Any, after: Any) -> None:
        if name.startswith("ConfigMap"):
            if not run.has_record:
                assert self.last is run.previous, "the record replaces one that the run has not seen"
                self.last = run
                run.has_record = True
            return
        assert run.has_record, f"{name} is written before the record"
        assert name in run.shown, f"{name} was not in the plan: {run.shown}"
        assert before == run.planned.get(name), f"{name} is written on top of another state than the planned one"
        assert after == to_specs(run.files).get(name) != before, f"{name} is written without a change in the checkout"
        run.written.append(name)
        if self.last is not run:
            # The request that was on its way cannot be stopped.
            run.late_writes += 1
            assert run.late_writes == 1, "an overtaken run goes on"
        last = run.previous
        if last and last.clone is not run.clone and not (run.clone.is_shallow or run.overrides):
            known = [to_specs(self.history.commits[commit].files).get(name) for commit in run.log]
            assert to_specs(last.files).get(name) in known, f"{name} undoes an apply that the checkout lacks"

    def _judge_run(self, run: Run, code: int | None) -> None:
        permission = "empty plan" if run.is_empty else run.find_permission() or ("override" if run.overrides else "")
        self.reached[permission or "refused"] += 1
        assert (_REFUSAL in run.text) == (not permission), f"{permission or 'no permission'}: {run.text}"
        if run.is_empty or not permission:
            assert not run.has_record
        if not permission:
            assert code == 1
        if code is not None and run.has_record and self.last is not run:
            self.reached["overtaken"] += 1
            assert code == 1, run.text
            assert all(name in run.text.rpartition("error:")[2] for name in run.written), run.text
        self.reached[f"exit code {code}"] += 1
        if code == 0:
            declared = {(role, user) for role, users in run.files.items() for user in users}
            assert self.cluster.specs == to_specs(run.files), run.text
            assert self.cluster.members == declared, run.text

    def finish(self) -> None:
        """Without pauses and strays, an apply succeeds."""
        for key in self.cluster.keys:
            self._set_paused(key, None)
        if self.cluster.stored(_STRAY):
            self.stray()
        self.reconcile()
        run, code = self.run(self.people[0], "none")
        if hashes := re.findall(r"--override (\w+)", run.text):
            run, code = self.run(self.people[0], "none", hashes[0])
        assert code == 0, run.text


def play(folder: Path, seed: str, steps: int, reached: Counter[str]) -> None:
    """Play one history. A failure has its steps as a note."""
    world = World(folder, seed, reached)
    try:
        for _ in range(steps):
            world.step()
        world.finish()
    except AssertionError as error:
        error.add_note("\n".join([f"history {seed}:", *world.steps]))
        raise
