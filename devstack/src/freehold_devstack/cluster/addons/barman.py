"""CloudNativePG's Barman Cloud plugin, built from source: its install manifest and its two images."""

import base64
import re
import shutil
import subprocess
import sys
from pathlib import Path

import yaml

from freehold_devstack.base.errors import BuildError
from freehold_devstack.build.gomodule import MODULES_DIR, GoModule
from freehold_devstack.cluster import cnpg_images, images
from freehold_devstack.cluster.images import Image, Layer

MODULE = GoModule(
    MODULES_DIR / "barman", "Barman Cloud plugin", "github.com/cloudnative-pg/plugin-barman-cloud", ("tool",)
)

OPERATOR_IMAGE = f"{cnpg_images.REGISTRY}/plugin-barman-cloud:v{MODULE.version}"
SIDECAR_IMAGE = f"{cnpg_images.REGISTRY}/plugin-barman-cloud-sidecar:v{MODULE.version}"

_PACKAGES = ("barman", "boto3", "botocore", "jmespath", "python-dateutil", "s3transfer", "six", "urllib3")
"""The sidecar's Python packages that S3 needs, except psycopg2, which has no wheel and comes from Debian."""

_PREFIX = "/opt/barman"


def manifest() -> Path:
    """Return the install manifest, building the plugin if it is not cached. It requires cert-manager.

    Raises:
        MissingPrerequisiteError: No suitable Go toolchain is available.
        BuildError: The build failed.
    """
    return MODULE.ensure(_write_manifest) / "manifest.yaml"


def object_store_crd() -> Path:
    """Return the CRD of ObjectStore, without building the plugin.

    Raises:
        MissingPrerequisiteError: No suitable Go toolchain is available.
        BuildError: The download failed.
    """
    return MODULE.source() / "config/crd/bases/barmancloud.cnpg.io_objectstores.yaml"


def ensure_images() -> list[Image]:
    """Return the images of the operator and the sidecar, building them if they are not cached.

    Raises:
        MissingPrerequisiteError: No suitable Go toolchain is available.
        BuildError: A build failed.
    """
    manager = MODULE.ensure(_write_manifest) / "manager"

    def fill(root: Path) -> None:
        shutil.copy(manager, root)
        _install_barman(root / _PREFIX.lstrip("/"))

    sidecar = Layer(
        fill,
        inputs=(manager, *_PACKAGES),
        commands=(
            f"sed -i '1c #!/usr/bin/python3' {_PREFIX}/bin/*",
            f"python3 -m compileall -q {_PREFIX}",  # the sidecar's file system is read-only
        ),
        configuration=(
            *("--env", f"PATH={_PREFIX}/bin:{images.IMAGE_PATH}", "--env", f"PYTHONPATH={_PREFIX}"),
            *("--entrypoint", '["/manager"]', "--cmd", "", "--user", "26:26"),
        ),
    )
    return [
        images.from_program(OPERATOR_IMAGE, manager, "/manager"),
        images.from_packages(SIDECAR_IMAGE, cnpg_images.SERVER_RECIPE, sidecar),
    ]


def _write_manifest(output: Path) -> None:
    """Write the module's manifest with the release's images, in place of those of the main branch."""
    objects = list(yaml.load_all((MODULE.source() / "manifest.yaml").read_text(), yaml.CSafeLoader))
    for each in objects:
        if each["kind"] == "Deployment":
            each["spec"]["template"]["spec"]["containers"][0]["image"] = OPERATOR_IMAGE
        elif each["kind"] == "Secret":
            each["data"]["SIDECAR_IMAGE"] = base64.b64encode(SIDECAR_IMAGE.encode()).decode()
    (output / "manifest.yaml").write_text(yaml.safe_dump_all(objects))


def _install_barman(target: Path) -> None:
    """Install the packages from PyPI, with the versions and hashes in the plugin's own lock file."""
    locked = (MODULE.source() / "containers/sidecar-requirements.txt").read_text().replace("\\\n", "")
    requirements = re.findall(rf"^(?:{'|'.join(_PACKAGES)})==.*", locked, re.MULTILINE)
    command = (
        *(sys.executable, "-m", "uv", "pip", "install", "--no-config", "--system-certs", "--no-cache", "--no-deps"),
        *("--require-hashes", "--python-version=3.13", f"--target={target}", "--requirement=-"),
    )
    result = subprocess.run(command, input="\n".join(requirements), capture_output=True, text=True, check=False)
    if result.returncode:
        raise BuildError(
            f"Barman could not be installed:\n{result.stderr.strip()}",
            "check that the package index is reachable, then run this again",
        )
