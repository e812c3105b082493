"""Virtual environments that have only the dependencies of the production images.

Libraries import optional packages if they find them, so the development environment would add to the memory and the
startup time of a process.
"""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from typing import Literal

from freehold_devstack.base import cache, progress
from tests.harness.paths import ROOT
from tests.harness.processes.controllers import BIN

_REQUIREMENTS = {
    "controllers": ("./shared[tracing]", "./controllers[postgres]"),
    "webhook": ("./shared[tracing]", "./webhook"),
}
"""The distributions and their extras in each target of the Dockerfile."""


def image_programs(image: Literal["controllers", "webhook"]) -> Path:
    """Return the `bin` folder of an image's environment, creating the environment if it is not cached.

    It runs the sources of this checkout with the current interpreter. All modules are compiled, as in the image.

    Raises:
        CalledProcessError: The installation failed.
    """
    lock, members = ROOT / "requirements.lock", (ROOT / "shared", ROOT / image)
    editables = [f"--editable={each}" for each in _REQUIREMENTS[image]]
    key = cache.key(sys.version, str(ROOT), *editables, lock, *(each / "pyproject.toml" for each in members))
    folder = cache.folder() / "environments" / f"{image}-{key}"
    python, complete = folder / "bin/python", folder / "complete"
    with cache.locked(folder.name):
        if not complete.exists():
            with progress.task(f"the dependencies of the {image} image"):
                _run(BIN / "uv", "venv", "--quiet", "--clear", f"--python={sys.executable}", folder)
                _run(
                    *(BIN / "uv", "pip", "install", "--quiet", "--compile-bytecode", f"--python={python}"),
                    *(f"--constraint={lock}", *editables),
                )
            complete.touch()
    _run(python, "-m", "compileall", "-q", *(each / "src" for each in members))
    return python.parent


def _run(*command: str | Path) -> None:
    subprocess.run(command, check=True, cwd=ROOT)
