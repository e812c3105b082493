"""Entry point of `freehold-postgres`: options, wiring and the CloudNativePG provisioner."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from functools import partial
from random import SystemRandom

import typer

from freehold import logs, tracing
from freehold.claim_store import ClaimStore
from freehold.conflicts import Detail
from freehold.health import Endpoints
from freehold.kinds.kind import Domain
from freehold.kinds.resource import GroupResource
from freehold.kube.client import Kube
from freehold.kube.conditions import established, serves
from freehold.kube.objects import DEFINITIONS, Key, Object
from freehold.options import ConflictDetail, LogFormat, LogLevel, grouped
from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS
from freehold_controllers.postgres.classes import Classes
from freehold_controllers.postgres.cloudnativepg import CLOUDNATIVEPG
from freehold_controllers.postgres.clusters import Clusters
from freehold_controllers.postgres.routing import MADE, Router
from freehold_controllers.postgres.services import Services
from freehold_controllers.postgres.sql import Psycopg
from freehold_controllers.postgres.watching import Watching
from freehold_controllers.reconciler.following import Following
from freehold_controllers.reconciler.secret import Secrets
from freehold_controllers.runtime import kept
from freehold_controllers.runtime.connections import reset_unacknowledged
from freehold_controllers.runtime.dispatch import Keys
from freehold_controllers.runtime.process import Process
from freehold_controllers.runtime.settings import Options, Settings
from freehold_controllers.runtime.tuning import tune
from freehold_controllers.runtime.watches import Wake, Watch
from freehold_controllers.runtime.work import Reconcile, Result

INSTALLED_BY_OTHERS = tuple(each for each in MADE if each.group)
"""Types whose CRDs may be installed or removed while the controller runs."""


@grouped
def run(
    options: Options,
    endpoints: Endpoints,
    conflict_detail: ConflictDetail = Detail.NAMESPACE,
    log_level: LogLevel = "info",
    log_format: LogFormat = logs.Format.JSON,
) -> None:
    """Reconcile PostgresClusterClasses, PostgresClusters and PostgresDatabases with CloudNativePG and PostgreSQL."""
    logs.configure(log_level, log_format)
    settings = options.settings(Domain.POSTGRES, endpoints)
    tune()
    with tracing.exported(settings.name):
        asyncio.run(serve(settings, conflict_detail))


async def serve(settings: Settings, conflict_detail: Detail) -> None:
    """Run the controller until SIGTERM or SIGINT."""
    following = Following()
    async with Kube.from_environment() as kube:
        router = Router(following)
        watching = Watching(router, settings.works_in)
        definitions = [_definition(each, following, watching) for each in INSTALLED_BY_OTHERS]
        keys = Keys(unwatched=router.keys, forget=following.forget)
        process = Process(
            kube,
            settings,
            definitions,
            keys=keys,
            unready=watching.unready,
            dead=watching.hanging,
            lost=reset_unacknowledged,
        )
        # Fence Kubernetes writes too, because they create and drop PostgreSQL objects.
        kube.fence = process.member.require_active
        secrets = Secrets(process, following)
        services = Services(
            kube=kube,
            manager=settings.name,
            store=ClaimStore(kube),
            recorder=process.recorder,
            following=following,
            follow_secret=secrets.follow,
            conflict_detail=conflict_detail,
            random=SystemRandom(),
            sql=Psycopg(process.member.require_active),
            works_in=settings.works_in,
        )
        by_kind: dict[str, Reconcile] = {
            CLUSTERS.kind: Clusters(services, CLOUDNATIVEPG),
            CLUSTER_CLASSES.kind: Classes(services),
        }
        await process.run(partial(_reconcile, by_kind), partial(watching.run, process.wake), secrets.sweeping)


def _definition(path: GroupResource, following: Following, watching: Watching) -> Watch:
    """Return a watch on a CRD that enqueues the resources waiting for it."""

    def wakes(before: Object | None, after: Object | None) -> Iterable[Wake]:
        watching.defined(path, served=after is not None and established(after) and serves(after, path.version))
        return following.wakes(None, after or before)

    return Watch(DEFINITIONS, wakes=wakes, keep=kept.definition, field_selector=f"metadata.name={path.definition}")


async def _reconcile(by_kind: dict[str, Reconcile], key: Key, not_before: float) -> Result:
    return await by_kind[key.kind](key, not_before)


def main() -> None:
    """Run the `freehold-postgres` command."""
    typer.run(run)
