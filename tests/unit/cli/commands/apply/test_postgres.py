"""`freehold apply` for a team that has only PostgreSQL, and no Snowflake login."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from freehold.kube.client import KubeClient
from freehold.postgres.api.common import CLUSTER_CLASSES
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold_cli.commands.apply import waiting
from tests.reliability.model.apply.cluster import Cluster, SettlingLister, UserApi
from tests.unit.cli.library.planner.test_platform_file import run
from tests.unit.cli.library.planner.test_postgres import CLASS, postgres

pytestmark = pytest.mark.slow


def test_namespace_is_a_whole_platform_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Cluster()
    cluster.kube.remove(PROVIDER_CONFIG.path, "default", "n")
    cluster.kube.put(CLUSTER_CLASSES, "standard", spec=CLASS)
    written: list[str] = []
    api = UserApi(cluster, lambda: None, lambda name, *_: written.append(name))
    monkeypatch.setattr(KubeClient, "from_environment", lambda _context=None: api)
    monkeypatch.setattr(waiting, "WatchingLister", SettlingLister)
    monkeypatch.chdir(tmp_path)
    file = Path("orders.yaml")
    file.write_text(yaml.safe_dump({**postgres(), "metadata": {"name": "orders"}}))
    assert "`namespace: NAME` is a whole platform file" in run("apply").output

    Path("platform.yaml").write_text("namespace: n\n")
    assert run("render").exit_code == 0
    assert "put the manifests into manifests" in run("apply").output

    file.rename("manifests" / file)
    result = run("apply --yes --timeout=1s")
    # No PostgreSQL controller runs here.
    assert "still pending: PostgresCluster n/orders" in result.output
    assert (result.exit_code, written[-1]) == (3, "PostgresCluster n/orders")
