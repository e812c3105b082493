"""`freehold apply` as a process that stops at its question or at one of its writes, until the test lets it go on."""

from __future__ import annotations

import os
import signal
import tempfile
from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from freehold.kube.transport import Transport
from freehold_devstack.base.processes import wait_until
from tests.harness.processes.fork_server import ForkedProcess
from tests.harness.tenants.tenant import RETRY_DEADLINE


class Stop(NamedTuple):
    """The place before a write, counted from 0. Without `write`, it is the question."""

    write: int | None = None


def _prepare(folder: Path, scratch: Path, stop: Stop | None) -> None:
    """Log the writes of this process. Each is sent by the real client."""
    from freehold_cli.library import console  # noqa: PLC0415

    os.chdir(folder)
    signal.signal(signal.SIGINT, signal.default_int_handler)  # A shell makes its background jobs ignore it.
    call = Transport._call
    writes: list[str] = []

    def reach(place: Stop) -> None:
        if place == stop:
            signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGCONT})
            (scratch / "stopped").touch()
            while not (scratch / "resumed").exists():
                signal.sigtimedwait({signal.SIGCONT}, 1)

    async def logged(self: Transport, method: str, path: Any, namespace: Any, *names: Any, **options: Any) -> Any:
        is_dry_run = (options.get("query") or {}).get("dryRun") or (options.get("body") or {}).get("dryRun")
        if method == "GET" or is_dry_run:
            return await call(self, method, path, namespace, *names, **options)
        writes.append(method)
        reach(Stop(len(writes) - 1))
        result = await call(self, method, path, namespace, *names, **options)
        with (scratch / "writes").open("a") as log:
            log.write(f"{method} {path.kind} {names[0]}\n")
        return result

    def confirm(question: str) -> None:
        console.err.print(question)
        reach(Stop())

    Transport._call = logged  # type: ignore[method-assign]
    console.confirm = confirm


class HeldRun:
    """A run that answers its question with yes."""

    def __init__(self, folder: Path, env: Mapping[str, str], stop: Stop | None, options: Sequence[str]) -> None:
        self._scratch = Path(tempfile.mkdtemp(dir=folder.parent))
        (self._scratch / "writes").touch()
        before = partial(_prepare, folder, self._scratch, stop)
        command = ["freehold", "apply", "--timeout=2m", *options]
        self.process = ForkedProcess(command, env, self._scratch / "output", before=before)
        wait_until(lambda: self.is_stopped or self.process.poll() is not None, 2 * RETRY_DEADLINE, "the run to stop")

    @property
    def is_stopped(self) -> bool:
        return (self._scratch / "stopped").exists()

    @property
    def writes(self) -> list[str]:
        """The requests that have succeeded, such as `DELETE RoleAccess a`."""
        return (self._scratch / "writes").read_text().splitlines()

    def finish(self, exit_code: int = 0) -> str:
        """Let the run end, and return both streams with single spaces."""
        (self._scratch / "resumed").touch()
        self.process.send_signal(signal.SIGCONT)
        code = self.process.wait()
        output = (self._scratch / "output").read_text()
        assert code == exit_code, output
        return " ".join(output.split())
