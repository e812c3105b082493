"""`python -m release.dist`: build the release artifacts."""

import hashlib
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Annotated

import typer

from freehold_devstack.cluster.controlplane import prebuilt_binaries
from release import REPOSITORY, version

PACKAGES = ("shared", "webhook", "controllers")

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
    folder: Annotated[Path, typer.Argument(help="Output directory.")],
    registry: Annotated[str, typer.Option(help="Image registry to use in the manifest.")],
) -> None:
    """Write the wheels, the two charts, the manifest for `kubectl apply -f`, and their checksums."""
    helm = prebuilt_binaries().path("helm")
    with tempfile.TemporaryDirectory() as scratch:
        output = Path(scratch)
        for package in PACKAGES:
            _run(
                sys.executable, "-m", "hatchling", "build", "--target=wheel", f"--directory={output}", directory=package
            )
        _run(helm, "package", "charts/freehold", f"--destination={output}")
        (chart,) = output.glob("*.tgz")
        _run(helm, "package", "charts/freehold/charts/freehold-crds", f"--destination={output}")
        objects = _run(
            *(helm, "template", "freehold", str(chart), f"--namespace={NAMESPACE}", "--skip-tests"),
            f"--set=image.registry={registry},certificates.mode=selfManaged",
        )
        preamble = PREAMBLE.format(version=version.current(), registry=registry, namespace=NAMESPACE)
        (output / "freehold.yaml").write_text(preamble + objects)
        sums = [f"{hashlib.sha256(each.read_bytes()).hexdigest()}  {each.name}\n" for each in sorted(output.iterdir())]
        (output / "SHA256SUMS").write_text("".join(sums))
        folder.mkdir(parents=True, exist_ok=True)
        for each in sorted(output.iterdir()):
            print(shutil.copy(each, folder))
    print(f"freehold.yaml pulls the images from {registry}. To change it, run: make dist REGISTRY=HOST")


def _run(*command: str, directory: str = ".") -> str:
    result = subprocess.run(command, cwd=REPOSITORY / directory, capture_output=True, text=True, check=False)
    if result.returncode:
        raise SystemExit(f"`{' '.join(command)}` failed:\n{result.stderr}")
    return result.stdout


if __name__ == "__main__":
    typer.run(write)
