"""Tests that kopf reports only Secrets and ConfigMaps with Freehold's labels, including missed deletions."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

from freehold.kube.objects import CONFIG_MAPS, SECRETS
from freehold_controllers.postgres.watches import LABEL_SELECTORS
from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane

LISTENER = """
import asyncio, sys
from freehold.kube.objects import SECRETS, Object
from freehold_controllers.common.dependencies import DependencyTracker
from freehold_controllers.postgres import kopf_watches
from freehold_controllers.postgres.watches import EventMapper

class PrintingMapper(EventMapper):
    def map_event(self, resource_type, obj, *, deleted):
        print(*["gone"] * deleted, resource_type.kind, obj.name, flush=True)
        return super().map_event(resource_type, obj, deleted=deleted)

namespace, *known = sys.argv[1:]
mapper, kopf_watches.DEFAULT_PAGE_SIZE = PrintingMapper(DependencyTracker()), 1
for name in known:
    secret = Object({"kind": "Secret", "metadata": {"namespace": namespace, "name": name}})
    list(EventMapper.map_event(mapper, SECRETS, secret, deleted=False))
asyncio.run(kopf_watches.KopfWatcher(mapper, [namespace]).run(list))
"""
"""Script that prints watch events. It runs in a subprocess because kopf's thread outlives a test."""


def collect_events(
    expected: set[str], control_plane: ControlPlane, folder: Path, namespace: str, *known: str
) -> set[str]:
    """Run the listener with previously `known` Secrets until it prints `expected`, and return all its events."""
    events_file, environment = folder / "heard", {**os.environ, "KUBECONFIG": str(control_plane.kubeconfig)}
    command = sys.executable, "-c", LISTENER, namespace, *known
    with events_file.open("w") as output, subprocess.Popen(command, stdout=output, env=environment) as listener:
        try:
            wait_until(
                lambda: expected <= set(events_file.read_text().splitlines()), 120, f"{expected}", events_file.read_text
            )
        finally:
            listener.kill()
    return set(events_file.read_text().splitlines())


def test_unlabeled_secrets_and_config_maps_are_not_watched(
    control_plane: ControlPlane, namespace: str, tmp_path: Path
) -> None:
    for path, command in (SECRETS, ("secret", "generic")), (CONFIG_MAPS, ("configmap",)):
        # A list returns them in this order.
        for name in "foreign", "ours":
            control_plane.kubectl("create", *command, name, "-n", namespace)
        control_plane.kubectl("label", path.plural, "foreign", "cnpg.io/reload=true", "-n", namespace)
        control_plane.kubectl("label", path.plural, "ours", *LABEL_SELECTORS[path].split(","), "-n", namespace)
    events = collect_events({"Secret ours", "ConfigMap ours"}, control_plane, tmp_path, namespace)
    assert not {"Secret foreign", "ConfigMap foreign"} & events


def test_object_missing_from_every_list_page_is_reported_deleted(
    control_plane: ControlPlane, namespace: str, tmp_path: Path
) -> None:
    for name in "ac":
        control_plane.kubectl("create", "secret", "generic", name, "-n", namespace)
    control_plane.kubectl("label", "secrets", "a", "c", LABEL_SELECTORS[SECRETS], "-n", namespace)
    events = collect_events({"Secret a", "gone Secret b", "Secret c"}, control_plane, tmp_path, namespace, *"abc")
    assert {each for each in events if each.startswith("gone Secret")} == {"gone Secret b"}
