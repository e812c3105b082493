"""`python -m release.dist`: build the release artifacts."""

import hashlib
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Annotated

import typer

from freehold_devstack.controlplane import prebuilt
from release import REPOSITORY, version

MEMBERS = ("shared", "webhook", "controllers")

NAMESPACE = "freehold-system"

PREAMBLE = """\
# Freehold {version}, for `kubectl apply -f`; needs neither helm nor cert-manager. Its images are in {registry}.
# `kubectl delete -f` of this file would delete all resources and claims: see docs/operations/upgrade.md.
apiVersion: v1
kind: Namespace
metadata:
  name: {namespace}
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
"""


def write(
    folder: Annotated[Path, typer.Argument(help="Where the files go.")],
    registry: Annotated[str, typer.Option(help="Where the manifest's images are pulled from.")],
) -> None:
    """Write the wheels, the two charts, the manifest for `kubectl apply -f`, and their checksums."""
    helm = prebuilt().path("helm")
    with tempfile.TemporaryDirectory() as scratch:
        made = Path(scratch)
        for member in MEMBERS:
            _run(sys.executable, "-m", "hatchling", "build", "--target=wheel", f"--directory={made}", within=member)
        _run(helm, "package", "charts/freehold", f"--destination={made}")
        (chart,) = made.glob("*.tgz")
        _run(helm, "package", "charts/freehold/charts/freehold-crds", f"--destination={made}")
        objects = _run(
            *(helm, "template", "freehold", str(chart), f"--namespace={NAMESPACE}", "--skip-tests"),
            f"--set=image.registry={registry},certificates.mode=selfManaged",
        )
        preamble = PREAMBLE.format(version=version.current(), registry=registry, namespace=NAMESPACE)
        (made / "freehold.yaml").write_text(preamble + objects)
        sums = [f"{hashlib.sha256(each.read_bytes()).hexdigest()}  {each.name}\n" for each in sorted(made.iterdir())]
        (made / "SHA256SUMS").write_text("".join(sums))
        folder.mkdir(parents=True, exist_ok=True)
        for each in sorted(made.iterdir()):
            print(shutil.copy(each, folder))
    print(f"freehold.yaml pulls the images from {registry}; for another: make dist REGISTRY=HOST")


def _run(*command: str, within: str = ".") -> str:
    result = subprocess.run(command, cwd=REPOSITORY / within, capture_output=True, text=True, check=False)
    if result.returncode:
        raise SystemExit(f"`{' '.join(command)}` failed:\n{result.stderr}")
    return result.stdout


if __name__ == "__main__":
    typer.run(write)
