"""Runs console scripts in a new interpreter and reports the modules that they import."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field

_PROGRAM = """
import contextlib, gc, io, json, os, sys
from importlib.metadata import entry_points

def collections():
    return sum(each["collections"] for each in gc.get_stats())

scripts, results = entry_points(group="console_scripts"), []
for each in json.load(sys.stdin):
    sys.argv, output, code, before = each["arguments"], io.StringIO(), None, collections()
    os.environ.update(each["environment"])
    with contextlib.redirect_stdout(output), contextlib.redirect_stderr(output):
        try:
            scripts[sys.argv[0]].load()()
        except SystemExit as error:
            code = error.code
    for name in each["environment"]:
        del os.environ[name]
    threshold = gc.get_threshold()[0] if gc.isenabled() else 0
    results.append([code, output.getvalue(), list(sys.modules), collections() - before, threshold])
json.dump(results, sys.stdout)
"""


@dataclass(frozen=True)
class Invocation:
    """The name of a console script with its arguments, and additional environment variables."""

    arguments: Sequence[str]
    environment: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Outcome:
    """The result of an invocation.

    Attributes:
        output: Standard output and standard error.
        modules: All modules that the process has imported so far, also for earlier invocations.
        collections: Number of garbage collections during the invocation.
        collection_threshold: Number of new objects that starts a collection afterwards. 0 if none ever starts.
    """

    exit_code: int | None
    output: str
    modules: Sequence[str]
    collections: int
    collection_threshold: int

    def imported(self, *packages: str) -> list[str]:
        """Return the given packages and modules that are imported."""
        return [each for each in packages if each in self.modules]


def run_in_one_process(invocations: Sequence[Invocation]) -> list[Outcome]:
    """Run the invocations in order, and return their outcomes."""
    request = json.dumps([asdict(each) for each in invocations])
    process = subprocess.run(
        [sys.executable, "-c", _PROGRAM], input=request, stdout=subprocess.PIPE, text=True, check=True
    )
    return [Outcome(*each) for each in json.loads(process.stdout)]
