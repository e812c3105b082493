"""Builds the Go baselines with the go.mod of the devstack's control plane."""

from __future__ import annotations

from pathlib import Path

from freehold_devstack.base import cache
from freehold_devstack.build.gomodule import MODULES_DIR, GoModule


def build_program(name: str) -> Path:
    """Return the cached program for a folder of benchmarks/, building it if necessary.

    The build shares most compiled packages with the control plane.

    Raises:
        BuildError: The build failed.
    """
    folder = Path(__file__).parents[1] / name
    sources = sorted(folder.glob("*.go"))
    module = GoModule(
        MODULES_DIR / "kubernetes",
        title=f"{name} on controller-runtime",
        main="sigs.k8s.io/controller-runtime",
        packages=tuple(map(str, sources)),
        # Adds the sources to the cache key, which otherwise covers only the module's folder.
        variables=(("main.sources", cache.key(folder)),),
    )
    return module.ensure(lambda _: None) / sources[0].stem
