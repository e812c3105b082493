"""Entry point of `make soak`. Prints progress and results, and ends with a one-line JSON summary."""

from __future__ import annotations

import asyncio
import json
import logging
import sys
import traceback
from typing import Annotated

import typer

from freehold_devstack.base.progress import console
from freehold_devstack.cluster import cnpg_images, images
from freehold_devstack.cluster.addons import dns
from freehold_devstack.cluster.cluster import Cluster
from freehold_devstack.demo.base import REPOSITORY
from tests.harness.signals import end_on_sigterm
from tests.reliability.soak.installation import SoakSize, installed
from tests.reliability.soak.population import PROJECT_SIZE
from tests.reliability.soak.report import SoakReport
from tests.reliability.soak.runner import SoakRunner


def main(
    minutes: Annotated[
        float, typer.Option(min=1, help="Duration from the first resource to the last disruption.")
    ] = 30,
    resources: Annotated[
        int, typer.Option(min=PROJECT_SIZE, help=f"Number of resources, in projects of {PROJECT_SIZE}.")
    ] = 5000,
    replicas: Annotated[int, typer.Option(min=2, help="Number of replicas of each controller.")] = 3,
    nodes: Annotated[int, typer.Option(min=2, help="Number of cluster nodes.")] = 3,
    deleted: Annotated[
        int | None, typer.Option(min=1, help="Number of resources to delete at the end. Defaults to all.")
    ] = None,
    seed: Annotated[int, typer.Option(help="Random seed. The same seed repeats the same actions.")] = 0,
) -> None:
    """Subject resources to user actions, external changes, faults and disruptions, and check that they converge."""
    end_on_sigterm()
    # Hide admission warnings, which are irrelevant here.
    logging.getLogger("freehold").setLevel(logging.ERROR)
    deleted = min(deleted or resources, resources)
    size = SoakSize(resources - resources % PROJECT_SIZE, replicas, nodes, minutes, deleted - deleted % PROJECT_SIZE)
    report = SoakReport(size, seed)
    built = [*images.project_images(REPOSITORY), *cnpg_images.ensure()]
    dns.ensure_coredns()  # build before joining the cluster's network
    with Cluster(nodes=nodes) as cluster, cluster.enter_network():
        cluster.add_images(built)
        try:
            asyncio.run(_soak(cluster, size, report))
        except KeyboardInterrupt:
            report.add_violations(["the soak test was interrupted"])
        except Exception:  # keep the diagnostics of a long run after any error
            report.add_violations([f"the soak test was aborted: {traceback.format_exc()}"])
        if report.violations:
            report.save_diagnostics(cluster)
    console.print(report.table())
    typer.echo(json.dumps(report.summary()))
    sys.exit(bool(report.violations))


async def _soak(cluster: Cluster, size: SoakSize, report: SoakReport) -> None:
    report.log(f"installing with Helm, seed {report.seed}", "bold")
    async with installed(cluster, size) as installation:
        await SoakRunner(installation, report).run()


if __name__ == "__main__":
    typer.run(main)
