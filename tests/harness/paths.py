from __future__ import annotations

from pathlib import Path

ROOT = Path(__file__).parents[2]


CRDS = (Path(__file__).parents[2] / "crds").resolve()  # kubectl does not follow symlinks
