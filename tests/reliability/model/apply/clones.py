"""Real Git clones with one manifest file for each role, and the model's own reading of their histories."""

from __future__ import annotations

import json
import os
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from freehold.api.resource import SNOWFLAKE_GROUP, VERSION
from tests.reliability.model.apply.cluster import ROLES, Specs

Files = dict[str, list[str]]
"""The users of each role."""


def to_specs(files: Files) -> Specs:
    specs: Specs = {}
    for role, users in files.items():
        specs[f"AccountRole n/{role.lower()}"] = {"name": role}
        members = {"members": {"users": users}} if users else {}
        specs[f"RoleAccess n/{role.lower()}"] = {"roleRef": {"name": role.lower()}, **members}
    return specs


def _parse(texts: list[str]) -> Files:
    specs = ([item["spec"] for item in json.loads(text)["items"]] for text in texts)
    return {role["name"]: access.get("members", {}).get("users", []) for role, access in specs}


class Commit(NamedTuple):
    time: int
    files: Files
    ancestors: frozenset[str]


@dataclass
class History:
    """The clock of all commits, and each commit that the model has seen."""

    time: int = 1_800_000_000
    commits: dict[str, Commit] = field(default_factory=dict)


@dataclass(eq=False)
class Clone:
    folder: Path
    history: History
    is_shallow: bool = False

    def git(self, *arguments: str, check: bool = True) -> str | None:
        """Return the output, or None after a failure."""
        date = f"{self.history.time} +0000"
        author = {"NAME": self.folder.name, "EMAIL": "a@example.com", "DATE": date}
        variables = {f"GIT_{who}_{name}": value for who in ("AUTHOR", "COMMITTER") for name, value in author.items()}
        environment = {**os.environ, **variables, "GIT_EDITOR": "true"}
        result = subprocess.run(
            ["git", *arguments], cwd=self.folder, env=environment, capture_output=True, text=True, check=False
        )
        assert not (check and result.returncode), result.stderr
        return None if result.returncode else result.stdout.strip()

    def attempt(self, *arguments: str) -> bool:
        """Run a command that may meet a conflict, and then leave all as it was."""
        if self.git(*arguments, check=False) is not None:
            return True
        self.git("rebase", "--abort", check=False)
        self.git("reset", "--hard")
        return False

    def commit(self) -> None:
        self.git("add", "--all")
        self.git("commit", "--message=Change", check=False)

    def _file(self, role: str) -> Path:
        return self.folder / "manifests" / f"{role}.json"

    def write(self, role: str, users: list[str] | None) -> None:
        """Give a role these users. None removes it."""
        if users is None:
            self._file(role).unlink(missing_ok=True)
            return
        items = [
            {
                "apiVersion": f"{SNOWFLAKE_GROUP}/{VERSION}",
                "kind": key.split()[0],
                "metadata": {"name": role.lower()},
                "spec": spec,
            }
            for key, spec in to_specs({role: sorted(users)}).items()
        ]
        self._file(role).write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}) + "\n")

    @property
    def files(self) -> Files:
        return _parse([self._file(role).read_text() for role in ROLES if self._file(role).exists()])

    @property
    def branch(self) -> str:
        return self.git("branch", "--show-current") or ""

    def log(self) -> list[str]:
        """Return the commits of the history, the newest first. All are in `History.commits` afterwards."""
        known = self.history.commits
        lines = (self.git("log", "--topo-order", "--format=%H %ct %P") or "").splitlines()
        for name, time, *parents in map(str.split, reversed(lines)):
            if name not in known:
                texts = self.git("grep", "-h", "RoleAccess", name, "--", "manifests", check=False) or ""
                ancestors = frozenset(parents).union(*(known[parent].ancestors for parent in parents))
                known[name] = Commit(int(time), _parse(texts.splitlines()), ancestors)
        return [line.split()[0] for line in lines]
