"""Tests that the freehold-crds subchart installs alone and that 150 CRDs fit in Helm's release Secret."""

from __future__ import annotations

import base64
import gzip
import itertools
import json
import re
import shutil
from pathlib import Path

import pytest

from tests.harness.paths import ROOT
from tests.harness.processes.chart import CHART, REGISTRY
from tests.harness.processes.helm_release import FIRST_REVISION, Release

SUBCHART = "charts/freehold-crds"
CRD_COUNT = 150
MAX_SECRET_BYTES = 1024 * 1024
"""Maximum size of a Secret's data."""


@pytest.fixture(scope="module")
def large_chart(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Copy the chart and pad it to `CRD_COUNT` CRDs with duplicates in other API groups.

    Each group repeats the whole set in order, so copies of a CRD are a megabyte apart. The gzip window is 32 KiB, so
    the copies compress no better than the originals.
    """
    chart = shutil.copytree(CHART, tmp_path_factory.mktemp("large") / "freehold")
    originals = sorted((chart / SUBCHART / "charts/definitions/files").iterdir())
    copies = ((f"x{number}", each) for number in itertools.count() for each in originals)
    for prefix, file in itertools.islice(copies, max(0, CRD_COUNT - len(originals))):
        text = re.sub(r"(?m)^(  name: \w+\.|  group: )", rf"\1{prefix}.", file.read_text())
        file.with_name(f"{prefix}.{file.name}").write_text(text)
    return chart


def release_record(release: Release, chart: Path, *options: str) -> bytes:
    """Return the JSON that helm would store for an installation, without installing anything."""
    install = ("install", release.name, str(chart), "--namespace", release.namespace, *options)
    return release.control_plane.helm(*install, "--dry-run=client", "--output=json").stdout.encode()


def secret_bytes(record: bytes) -> int:
    """Return the size of a record in the release Secret. Source: `encodeRelease` in Helm's storage driver."""
    return len(base64.b64encode(gzip.compress(record)))


@pytest.mark.parametrize(("folder", "options"), [(".", ("--set", REGISTRY)), (SUBCHART, ())], ids=["parent", "alone"])
def test_150_crds_leave_quarter_of_release_secret_free(
    release: Release, large_chart: Path, folder: str, options: tuple[str, ...]
) -> None:
    record = release_record(release, large_chart / folder, *options)
    assert json.loads(record)["manifest"].count("\nkind: CustomResourceDefinition\n") >= CRD_COUNT
    assert secret_bytes(record) < MAX_SECRET_BYTES * 3 / 4


def test_computed_size_matches_stored_release_secret(release: Release, tmp_path: Path) -> None:
    secret = release.get("secret", FIRST_REVISION, "--namespace", release.namespace)
    stored = base64.b64decode(secret["data"]["release"])
    values = tmp_path / "values.json"
    values.write_text(json.dumps(json.loads(gzip.decompress(base64.b64decode(stored)))["config"]))
    assert secret_bytes(release_record(release, CHART, f"--values={values}")) == pytest.approx(len(stored), rel=0.05)


def test_subchart_renders_same_crds_as_parent_chart(release: Release) -> None:
    standalone = release.control_plane.helm("template", release.name, str(CHART / SUBCHART)).stdout
    embedded = release.render("crds.enabled=true").stdout.replace("freehold/charts/crds/", "freehold-crds/")
    assert standalone.count("\nkind: CustomResourceDefinition\n") == len(list((ROOT / "crds").iterdir()))
    assert standalone.strip() in embedded


def test_crds_have_release_labels(release: Release) -> None:
    crd = release.get("crd", "claims.freehold.dev")["metadata"]["labels"]
    role = release.get("clusterrole", "freehold-secrets")["metadata"]["labels"]
    assert crd == role | {"helm.sh/chart": role["helm.sh/chart"].replace("freehold", "freehold-crds")}
