"""Entry point of `freehold-postgres`: options, wiring and the CloudNativePG provisioner."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from functools import partial
from random import SystemRandom

from freehold.admission.options import ConflictDetail, LogFormat, LogLevel, run_command
from freehold.api.resource import Domain, ResourceType
from freehold.base.option_groups import with_option_groups
from freehold.catalog.conflicts import OwnerDetail
from freehold.catalog.resolve import claim_store
from freehold.kube.client import KubeClient
from freehold.kube.conditions import is_established, serves_version
from freehold.kube.objects import CUSTOM_RESOURCE_DEFINITIONS, Key, Object
from freehold.kube.probes import Endpoints
from freehold.postgres.api.children import CNPG_CLUSTERS
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS
from freehold.postgres.cnpg import adoption, backup_history, desired
from freehold.telemetry import logs, tracing
from freehold_controllers.common.dependencies import DependencyTracker
from freehold_controllers.common.secrets import SecretCache
from freehold_controllers.postgres import dependents
from freehold_controllers.postgres.cluster import cnpg_cluster, restore, steps
from freehold_controllers.postgres.cluster.context import Provisioner
from freehold_controllers.postgres.cluster.reconciler import ClusterReconciler
from freehold_controllers.postgres.cluster_class import ClusterClassReconciler
from freehold_controllers.postgres.context import PostgresDependencies
from freehold_controllers.postgres.kopf_watches import KopfWatcher
from freehold_controllers.postgres.schedule import DatabaseSchedule
from freehold_controllers.postgres.sql_client import PsycopgClient
from freehold_controllers.postgres.watches import CHILD_TYPES, EventMapper
from freehold_controllers.runtime import watches
from freehold_controllers.runtime.manager import Manager, reset_unacknowledged_connections, tune_interpreter
from freehold_controllers.runtime.settings import ControllerOptions, ManagerSettings
from freehold_controllers.runtime.watches import ReconcileRequest, Watch
from freehold_controllers.runtime.worker import KeyHooks, Reconcile, ReconcileOutcome

CLOUDNATIVEPG = Provisioner(
    name="CloudNativePG",
    resource_type=CNPG_CLUSTERS,
    children=desired.optional_children,
    adoption_refusal=adoption.refusal,
    steps={
        cnpg_cluster.SECRETS_READY: steps.reconcile_superuser_secret,
        cnpg_cluster.OBJECT_STORE_READY: steps.reconcile_object_store,
        cnpg_cluster.PROVISIONED: cnpg_cluster.reconcile_cnpg_cluster,
        cnpg_cluster.PROVISIONER_SUPPORTED: cnpg_cluster.check_operator_version,
        cnpg_cluster.PARAMETERS_APPLIED: cnpg_cluster.apply_parameters,
        cnpg_cluster.TEMPLATE_APPLIED: cnpg_cluster.apply_template,
        steps.POOLER_READY: steps.reconcile_poolers,
        backup_history.BACKUP_READY: steps.reconcile_backups,
        steps.CONFIG_MAPS_READY: steps.reconcile_config_map,
        restore.CREDENTIALS_RESET: restore.sweep_credentials,
        steps.OPERATIONS_STARTED: steps.handle_operations,
    },
    observe=cnpg_cluster.observe_cnpg_cluster,
    reconcile_databases=dependents.reconcile_dependents,
)


THIRD_PARTY_TYPES = tuple(each for each in CHILD_TYPES if each.group)
"""Types whose CRDs may be installed or removed while the controller runs."""


@with_option_groups
def run(
    options: ControllerOptions,
    endpoints: Endpoints,
    conflict_detail: ConflictDetail = OwnerDetail.NAMESPACE,
    log_level: LogLevel = "info",
    log_format: LogFormat = logs.Format.JSON,
) -> None:
    """Reconcile the PostgreSQL kinds with CloudNativePG and PostgreSQL."""
    logs.configure(log_level, log_format)
    settings = options.settings(Domain.POSTGRES, endpoints)
    tune_interpreter()
    with tracing.export_spans(settings.name):
        asyncio.run(serve(settings, conflict_detail))


async def serve(settings: ManagerSettings, conflict_detail: OwnerDetail) -> None:
    """Run the controller until SIGTERM or SIGINT."""
    tracker = DatabaseSchedule(settings.resync)
    async with KubeClient.from_environment() as kube:
        mapper = EventMapper(tracker)
        watcher = KopfWatcher(mapper, settings.watch_namespaces)
        crd_watches = [_crd_watch(each, tracker, watcher) for each in THIRD_PARTY_TYPES]
        keys = KeyHooks(unwatched=mapper.keys, forget=tracker.forget_moved)
        manager = Manager(
            kube,
            settings,
            crd_watches,
            key_hooks=keys,
            readiness_check=watcher.readiness_error,
            liveness_check=watcher.liveness_error,
            on_lost=reset_unacknowledged_connections,
        )
        # Fence Kubernetes writes too, because they create and drop PostgreSQL objects.
        kube.fence = manager.replicas.require_active
        secrets = SecretCache(manager, tracker)
        deps = PostgresDependencies(
            kube=kube,
            manager=settings.name,
            store=claim_store(kube),
            recorder=manager.recorder,
            tracker=tracker,
            watch_secret=secrets.track,
            conflict_detail=conflict_detail,
            random=SystemRandom(),
            sql=PsycopgClient(manager.replicas.require_active),
            namespaces=settings.watch_namespaces,
        )
        by_kind: dict[str, Reconcile] = {
            CLUSTERS.kind: ClusterReconciler(deps, CLOUDNATIVEPG),
            CLUSTER_CLASSES.kind: ClusterClassReconciler(deps),
        }
        await manager.run(partial(_reconcile, by_kind), partial(watcher.run, manager.enqueue), secrets.run_eviction)


def _crd_watch(resource_type: ResourceType, tracker: DependencyTracker, watcher: KopfWatcher) -> Watch:
    """Return a watch on a CRD that enqueues the resources waiting for it."""

    def map_event(before: Object | None, after: Object | None) -> Iterable[ReconcileRequest]:
        watcher.set_served(
            resource_type,
            served=after is not None and is_established(after) and serves_version(after, resource_type.version),
        )
        return tracker.keys_to_enqueue(None, after or before)

    return Watch(
        CUSTOM_RESOURCE_DEFINITIONS,
        map_change=map_event,
        transform=watches.trim_crd,
        field_selector=f"metadata.name={resource_type.crd_name}",
    )


async def _reconcile(by_kind: dict[str, Reconcile], key: Key, not_before: float) -> ReconcileOutcome:
    return await by_kind[key.kind](key, not_before)


def main() -> None:
    """Run the `freehold-postgres` command."""
    run_command(run)
