"""`python -m release.reproducible`: build each image twice, in two folders, and compare the archives."""

import filecmp
import shutil
import tempfile
from pathlib import Path

from freehold_devstack.cluster import images
from release import REPOSITORY

_NOT_COPIED = shutil.ignore_patterns(".*", "__pycache__", "dist", "site")


def check() -> None:
    """Compare two builds that share only the base layer, from sources with different times and modes."""
    with tempfile.TemporaryDirectory(prefix="freehold-copy-") as folder:
        copy = Path(folder)
        shutil.copytree(REPOSITORY, copy, symlinks=True, ignore=_NOT_COPIED, copy_function=_copy, dirs_exist_ok=True)
        shutil.copy(REPOSITORY / ".dockerignore", copy)
        for target, first in zip(images.TARGETS, images.project_images(REPOSITORY), strict=True):
            second = images.Image(first.reference, copy / f"{target}.tar")
            images.build(copy, target, second, "--no-cache")
            if not filecmp.cmp(first.archive, second.archive, shallow=False):
                raise SystemExit(f"{first.reference} differs between two builds")
            print(f"{first.reference}: both builds are identical")


def _copy(source: str, destination: str) -> None:
    """Copy a file with a new modification time, and with the group's write permission inverted."""
    shutil.copyfile(source, destination)
    Path(destination).chmod(Path(source).stat().st_mode ^ 0o020)


if __name__ == "__main__":
    check()
