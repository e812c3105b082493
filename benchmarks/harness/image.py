"""Virtual environments that have only the dependencies of the production images.

Libraries import optional packages if they find them, so the development environment would add to the memory and the
startup time of a process.
"""

from __future__ import annotations

import subprocess
from pathlib import Path
from typing import Literal

from freehold_devstack.base import cache, progress
from freehold_devstack.build.conda import IMAGE_PYTHON
from tests.harness.paths import ROOT
from tests.harness.processes.controllers import BIN

_REQUIREMENTS = {
    "controllers": ("./shared[tracing]", "./controllers[postgres]"),
    "webhook": ("./shared[tracing]", "./webhook"),
}
"""The distributions and their extras in each target of the Dockerfile."""


def image_programs(image: Literal["controllers", "webhook"]) -> Path:
    """Return the `bin` folder of an image's environment, creating the environment if it is not cached.

    It runs the sources of this checkout with the image's Python version. All modules are compiled, as in the image.

    Raises:
        CalledProcessError: The installation failed.
    """
    lock, members = ROOT / "requirements.lock", (ROOT / "shared", ROOT / image)
    editables = [f"--editable={each}" for each in _REQUIREMENTS[image]]
    interpreter = IMAGE_PYTHON.ensure() / "bin/python3"
    key = cache.key(str(interpreter), str(ROOT), *editables, lock, *(each / "pyproject.toml" for each in members))
    folder = cache.folder() / "environments" / f"{image}-{key}"
    python, complete = folder / "bin/python", folder / "complete"
    with cache.locked(folder.name):
        if not complete.exists():
            with progress.task(f"the dependencies of the {image} image"):
                _run(BIN / "uv", "venv", "--quiet", "--clear", f"--python={interpreter}", folder)
                _run(
                    *(BIN / "uv", "pip", "install", "--quiet", "--compile-bytecode", f"--python={python}"),
                    *(f"--constraint={lock}", "--no-sources", *editables),
                )
            complete.touch()
    _run(python, "-m", "compileall", "-q", *(each / "src" for each in members))
    return python.parent


def image_python_version() -> str:
    """Return the version that the environments run, such as `Python 3.13.1`."""
    return subprocess.check_output((IMAGE_PYTHON.ensure() / "bin/python3", "--version"), text=True).strip()


def _run(*command: str | Path) -> None:
    subprocess.run(command, check=True, cwd=ROOT)
