"""Release tools: the version, the files of a release, its bill of materials, and the compatibility check of CRDs."""

from pathlib import Path

REPOSITORY = Path(__file__).parents[1]
