"""Runs a Prometheus server that scrapes Freehold's processes."""

from __future__ import annotations

import json
import urllib.request
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import yaml

from freehold_devstack.base import prerequisites
from freehold_devstack.base.ports import free_ports
from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.controllers import START_SECONDS


@dataclass(frozen=True)
class Prometheus:
    """A client of the server's HTTP API."""

    port: int

    def values(self, query: str) -> list[float]:
        """Return the current value of each series that a PromQL query returns."""
        url = f"http://127.0.0.1:{self.port}/api/v1/query?{urlencode({'query': query})}"
        with urllib.request.urlopen(url, timeout=30) as response:
            series: list[dict[str, Any]] = json.load(response)["data"]["result"]
        return [float(each["value"][1]) for each in series]


@contextmanager
def run_prometheus(control_plane: ControlPlane, folder: Path, ports: Mapping[str, int]) -> Iterator[Prometheus]:
    """Yield a server that has scraped every process. It is installed with apt, so callers need the `root` marker.

    Args:
        ports: The metrics port by container name. Each target gets the labels that the Prometheus operator adds.
    """
    targets = [
        {"targets": [f"127.0.0.1:{port}"], "labels": {"namespace": NAMESPACE, "container": name, "pod": f"{name}-0"}}
        for name, port in ports.items()
    ]
    config, log = folder / "prometheus.yaml", folder / "prometheus.log"
    job = {"job_name": "freehold", "scrape_interval": "3s", "static_configs": targets}
    config.write_text(yaml.safe_dump({"scrape_configs": [job]}))
    server = Prometheus(*free_ports(1))
    process = control_plane.spawn(
        [
            prerequisites.ensure_prometheus(),
            f"--config.file={config}",
            f"--storage.tsdb.path={folder / 'data'}",
            f"--web.listen-address=127.0.0.1:{server.port}",
        ],
        log=log,
    )

    def has_scraped() -> bool:
        try:
            return server.values("up") == [1] * len(ports)
        except OSError:
            return False

    try:
        wait_until(has_scraped, START_SECONDS, "Prometheus to scrape every process", log.read_text)
        yield server
    finally:
        process.kill()
        process.wait()
