"""On-disk state of an instance: its record, desired components and running processes."""

import json
import os
import shutil
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any, cast

from freehold_devstack.base import cache, cgroups
from freehold_devstack.base.errors import DevstackError
from freehold_devstack.base.prerequisites import Tier
from freehold_devstack.base.processes import ProcessId


@dataclass(frozen=True)
class Component:
    """Desired state of one process of an instance, which the supervisor enforces.

    Attributes:
        name: Also the name of its log.
        environment: Added to the supervisor's environment.
        wanted: Whether the process should run.
    """

    name: str
    command: tuple[str, ...]
    environment: Mapping[str, str] = field(default_factory=dict)
    wanted: bool = True


@dataclass(frozen=True)
class InstanceRecord:
    """Description of an instance, written when it starts.

    Attributes:
        supervisor: The parent of all its other processes.
        server: URL of the API server.
        binaries: Folder of its Kubernetes binaries.
        owner: The process whose exit stops the instance, if any.
        ready: Whether all components have become ready.
    """

    tier: Tier
    supervisor: ProcessId
    server: str
    binaries: str
    owner: ProcessId | None
    ready: bool = False


@dataclass(frozen=True)
class InstanceState:
    """The state folder of one instance. Only its user can read it, because it holds private keys."""

    name: str

    @property
    def directory(self) -> Path:
        """Path of the folder."""
        return folder() / self.name

    def create(self) -> None:
        """Create the folder."""
        for part in ("components", "processes", "logs", "pki", "images", "volumes"):
            (self.directory / part).mkdir(parents=True, mode=0o700)
        self.directory.chmod(0o700)

    def remove(self) -> None:
        """Kill recorded processes that are still running, and remove control groups and files."""
        for path in self.directory.glob("processes/*"):
            if process := self.process(path.name):
                process.kill()
        cgroups.remove(self.directory)
        shutil.rmtree(self.directory, ignore_errors=True)

    def record(self) -> InstanceRecord | None:
        """Return the record, or None if there is none."""
        fields = _read(self.directory / "instance.json")
        if fields is None:
            return None
        owner = fields.pop("owner", None)
        typed = {
            "tier": Tier(fields["tier"]),
            "supervisor": ProcessId(**fields["supervisor"]),
            "owner": ProcessId(**owner) if owner else None,
        }
        return InstanceRecord(**fields | typed)

    def save_record(self, record: InstanceRecord) -> None:
        """Write the record."""
        _write(self.directory / "instance.json", json.dumps(asdict(record)))

    def components(self) -> list[Component]:
        """Return all components, including stopped ones, sorted by name."""
        return [self.component(name) for name in self._names()]

    def component(self, name: str) -> Component:
        """Return a component by name.

        Raises:
            DevstackError: There is no such component.
        """
        path = self.directory / "components" / f"{name}.json"
        fields = _read(path)
        if fields is None:
            raise DevstackError(f"{self.name} has no {name}", f"choose one of: {', '.join(self._names())}")
        return Component(**fields | {"command": tuple(fields["command"])})

    def save_component(self, component: Component) -> None:
        """Write the desired state of a component."""
        _write(self.directory / "components" / f"{component.name}.json", json.dumps(asdict(component)))

    def process(self, component: str) -> ProcessId | None:
        """Return a component's process, which may have exited. None if it was never started or was stopped."""
        fields = _read(self.directory / "processes" / component)
        return ProcessId(**fields) if fields else None

    def save_process(self, component: str, process: ProcessId | None) -> None:
        """Record a component's process, or clear the entry if `process` is None."""
        path = self.directory / "processes" / component
        if process is None:
            path.unlink(missing_ok=True)
        else:
            _write(path, json.dumps(asdict(process)))

    def log(self, component: str) -> Path:
        """Return the path of a component's log."""
        return self.directory / "logs" / f"{component}.log"

    def _names(self) -> list[str]:
        return [path.stem for path in sorted(self.directory.glob("components/*.json"))]


def folder() -> Path:
    """Return the folder that holds the state of this user's instances."""
    return cache.folder() / "instances"


def _read(path: Path) -> dict[str, Any] | None:
    try:
        return cast("dict[str, Any]", json.loads(path.read_text()))
    except FileNotFoundError:
        return None


def _write(path: Path, text: str) -> None:
    """Write a file atomically."""
    new = path.with_name(f".{path.name}.{os.getpid()}")
    new.write_text(text)
    new.rename(path)
