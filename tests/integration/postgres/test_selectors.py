"""Of Secrets and ConfigMaps, of which others have many, the API server sends kopf only those with our labels."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

from freehold.kube.objects import CONFIG_MAPS, SECRETS
from freehold_controllers.postgres.routing import SELECTORS
from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.processes import until

LISTENER = """
import asyncio, sys
from types import SimpleNamespace
from freehold_controllers.postgres.watching import Watching

router = SimpleNamespace(wakes=lambda path, found, gone: print(path.kind, found.name, flush=True))
asyncio.run(Watching(router, sys.argv[1:]).run(lambda _: None))
"""
"""Prints what it hears of. In a process of its own, since kopf's thread outlasts a test."""


def test_secrets_and_config_maps_of_others_are_not_watched(
    control_plane: ControlPlane, namespace: str, tmp_path: Path
) -> None:
    for path, command in (SECRETS, ("secret", "generic")), (CONFIG_MAPS, ("configmap",)):
        # A list has them in this order.
        for name in "foreign", "ours":
            control_plane.kubectl("create", *command, name, "-n", namespace)
        control_plane.kubectl("label", path.plural, "ours", *SELECTORS[path].split(","), "-n", namespace)
    heard, environment = tmp_path / "heard", {**os.environ, "KUBECONFIG": str(control_plane.kubeconfig)}
    with (
        heard.open("w") as output,
        subprocess.Popen((sys.executable, "-c", LISTENER, namespace), stdout=output, env=environment) as listener,
    ):
        try:
            ours = {"Secret ours", "ConfigMap ours"}
            until(lambda: ours <= set(heard.read_text().splitlines()), 120, "ours to be heard of", heard.read_text)
        finally:
            listener.kill()
    assert not {"Secret foreign", "ConfigMap foreign"} & set(heard.read_text().splitlines())
