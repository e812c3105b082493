"""`python -m release.compatibility [--refresh]`: fail if a CRD has lost or narrowed a field of the baseline.

The baseline is a committed copy of the last release's CRDs, reduced to the parts that are compared.
"""

import math
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Annotated, Any

import typer
import yaml

from release import REPOSITORY, narrowing
from release.narrowing import Document

CRDS = "crds"
BASELINE = "release/baseline"
ACCEPTED = "release/accepted.yaml"

_REFRESH = "python -m release.compatibility --refresh"
_RULES = "x-kubernetes-validations"


def breaking_changes(old: Path, new: Path) -> Iterator[str]:
    """Yield one line for each incompatible change between the CRDs in two folders."""
    for before in sorted(old.glob("*.yaml")):
        after = new / before.name
        yield from narrowing.crd_breaks(_load(before), _load(after) if after.exists() else None)


def check(root: Path) -> None:
    """Compare the CRDs of a checkout with its baseline.

    Raises:
        SystemExit: There is no baseline, or an incompatible change is not accepted.
    """
    if not any((root / BASELINE).glob("*.yaml")):
        raise SystemExit(f"{BASELINE}/ has no CRDs. Restore it, or write it from the current CRDs: {_REFRESH}")
    accepted = {line for each in _load(root / ACCEPTED) or () for line in each["changes"]}
    if unaccepted := [line for line in breaking_changes(root / BASELINE, root / CRDS) if line not in accepted]:
        raise SystemExit(
            "\n".join(unaccepted) + f"\nThese changes may reject or alter resources that are valid under {BASELINE}/. "
            f"If they are intended:\n- before the first release, run `{_REFRESH}` and commit the result;\n"
            f"- after it, list each line and the reason in {ACCEPTED}, where docs/operations/upgrade.md allows it."
        )


def refresh_baseline(root: Path) -> None:
    """Replace the baseline of a checkout by its current CRDs, and remove the accepted changes."""
    shutil.rmtree(root / BASELINE, ignore_errors=True)
    (root / BASELINE).mkdir()
    for file in (root / CRDS).glob("*.yaml"):
        # With flow style for leaf collections and no wrapping, most fields take one line of a diff.
        text = yaml.safe_dump(_reduce_crd(_load(file)), default_flow_style=None, width=math.inf, allow_unicode=True)
        (root / BASELINE / file.name).write_text(f"# Written by `{_REFRESH}`; never edited by hand.\n{text}")
    lines = (root / ACCEPTED).read_text().splitlines(keepends=True)
    (root / ACCEPTED).write_text("".join(line for line in lines if line.startswith("#")))


def _reduce_crd(definition: Document) -> Document:
    """Return a CRD without metadata, printer columns, descriptions and the messages of rules."""
    versions = [
        {key: value for key, value in version.items() if key != "additionalPrinterColumns"}
        | {"schema": {"openAPIV3Schema": _reduce_schema(version["schema"]["openAPIV3Schema"])}}
        for version in definition["spec"]["versions"]
    ]
    return {"spec": definition["spec"] | {"versions": versions}}


def _reduce_schema(schema: Document) -> Document:
    reduced = {key: value for key, value in schema.items() if key != "description"}
    if "properties" in schema:
        reduced["properties"] = {name: _reduce_schema(each) for name, each in schema["properties"].items()}
    for keyword in ("items", "additionalProperties"):
        if isinstance(schema.get(keyword), dict):
            reduced[keyword] = _reduce_schema(schema[keyword])
    if _RULES in schema:
        reduced[_RULES] = [{"rule": each["rule"]} for each in schema[_RULES]]
    return reduced


def _load(file: Path) -> Any:
    return yaml.load(file.read_text(), yaml.CSafeLoader)


def main(*, refresh: Annotated[bool, typer.Option(help="Make the current CRDs the baseline.")] = False) -> None:
    """Compare the CRDs with the baseline."""
    (refresh_baseline if refresh else check)(REPOSITORY)


if __name__ == "__main__":
    typer.run(main)
