"""Remember that a cluster has had data, and replace a lost CloudNativePG Cluster only as a person confirms.

The status, the ConfigMap, the claim and the finalizer each show that there was a Cluster, so any one may survive. The
first two also name its last backup.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta

from pydantic import AwareDatetime, TypeAdapter, ValidationError

from freehold.api.annotations import (
    CONFIRM,
    DATA_ANNOTATION,
    FINALIZER,
    RESTORE_ARCHIVE_ANNOTATION,
    RESTORE_TIME_ANNOTATION,
)
from freehold.base.identity import digest
from freehold.base.text import format_time
from freehold.claims.confirmation import Tokens, short_hash
from freehold.kube.objects import CONFIG_MAPS, Object
from freehold.postgres.api.children import CNPG_CLUSTERS, MANAGED_BY_LABELS, POOLERS, VOLUME_CLAIMS, controller_of
from freehold.postgres.api.cluster import BackupStatus, ClusterData, RecoveryWindow
from freehold.postgres.api.recovery import ArchivedServer, BootstrapFrom, RecoveryTarget, SnapshotSource, archive_start
from freehold.postgres.cnpg import ownership
from freehold.postgres.cnpg.backup_history import BackupHistory
from freehold.postgres.cnpg.backups import CLUSTER_LABEL, OBJECT_STORAGE, SNAPSHOTS, current_archive
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.cluster.context import ClusterReconcileContext
from freehold_controllers.postgres.database.cnpg import CnpgDatabases

CLUSTER_LOST = "ClusterLost"

_MAX_EARLIER_ARCHIVES = 10

_VOLUME_POLL_INTERVAL = timedelta(seconds=5)
"""PersistentVolumeClaims are not watched."""


@dataclass(frozen=True, slots=True)
class Choice:
    """A way to replace a lost Cluster.

    Attributes:
        action: Description that follows "To".
        source: Source of the new Cluster's data, or None for an empty one.
        data_id: ID of that data. The claims on databases and roles stay valid if it is unchanged.
    """

    action: str
    source: BootstrapFrom | None
    data_id: str


async def detect_lost_status(ctx: ClusterReconcileContext) -> None:
    """Write a first status before the finalizer is added. A finalizer without it shows that the status was lost."""
    if ctx.status.before.phase or ctx.status.before.last_transition_time:
        return
    if FINALIZER in ctx.resource.finalizers:
        ctx.status.update(data=ClusterData())
    ctx.status.update(last_transition_time=ctx.deps.now.replace(microsecond=0))
    await ctx.status.checkpoint()


def current_id(ctx: ClusterReconcileContext, live: Object) -> str:
    """Return the ID of the data in an existing Cluster, even if its annotation was removed."""
    data, reference = ctx.status.before.data, ctx.status.before.provisioner_ref
    if data and data.id and reference and reference.uid == live.uid:
        return data.id
    return ownership.data_id(live)


async def record_data(ctx: ClusterReconcileContext, live: Object) -> None:
    """Record the identifiers of the Cluster's data in the status. A backup of other data is forgotten.

    Raises:
        ReconcileError: The Cluster was recreated outside Freehold without its volumes.
    """
    data = await recorded_data(ctx)
    if data is None or data.id != ownership.data_id(live):
        data = ClusterData(id=ownership.data_id(live))
    ctx.status.update(data=data)
    if data.is_replaced_in(live):
        message = (
            f"the CloudNativePG Cluster {live.name} was recreated outside Freehold without its data. Save anything "
            f"that was written since, run `kubectl -n {live.namespace} delete {CNPG_CLUSTERS.crd_name} {live.name}`, "
            "and then choose a restore or an empty cluster"
        )
        raise ReconcileError(CLUSTER_LOST, message)
    if system_id := live.status.get("systemID"):
        ctx.status.update(data=data.model_copy(update={"system_id": system_id, "cluster_uid": live.uid}))


def record_backup(ctx: ClusterReconcileContext, live: Object, histories: Mapping[str, BackupHistory]) -> None:
    """Record the backup with the latest data, given the histories by method. Without one, keep the earlier record."""
    archived, snapshots = histories.get(OBJECT_STORAGE.name), histories.get(SNAPSHOTS.name)
    data = ctx.status.current.data
    if data is None or data.cluster_uid not in (None, live.uid):
        return
    if archived and (time := archived.window.last_successful_backup_time):
        archive, snapshot = current_archive(live), None
    elif snapshots and snapshots.completed:
        # CloudNativePG names the snapshot of the data volume after the Backup.
        archive, snapshot, time = None, snapshots.completed[-1].name, snapshots.window.last_successful_backup_time
    else:
        return
    if data.archive not in (None, archive):
        earlier = [*(data.earlier_archives or ()), data.archive][-_MAX_EARLIER_ARCHIVES:]
        data = data.model_copy(update={"earlier_archives": earlier})
    ctx.status.update(
        data=data.model_copy(update={"archive": archive, "volume_snapshot": snapshot, "backup_time": time})
    )


async def recorded_data(ctx: ClusterReconcileContext) -> ClusterData | None:
    """Return the record of the cluster's data, or None if there never was a Cluster. The claim must be held."""
    data = ctx.status.current.data
    if data and data.id:
        return data
    config_map = await ctx.children.get(CONFIG_MAPS, ctx.names.config_map, ctx.owner.namespace)
    if config_map and DATA_ANNOTATION in config_map.annotations:
        try:
            return ClusterData.model_validate_json(config_map.annotations[DATA_ANNOTATION])
        except ValidationError:
            return ClusterData()
    return ClusterData() if ctx.owned_uid else data


def require_choice(ctx: ClusterReconcileContext, lost: ClusterData) -> Choice:
    """Return the confirmed choice, or raise `ReconcileError` with the command for each choice.

    A token works once, because its hash includes the UIDs of the claim and of the lost Cluster.
    """
    loss = digest(f"{ctx.owner.uid} {ctx.claim.uid} {ctx.owned_uid}")
    tokens = Tokens.of(ctx.resource, ctx.deps.now)
    command = f"kubectl annotate --overwrite -n {ctx.owner.namespace} postgrescluster/{ctx.owner.name} {CONFIRM}"
    sentences = [f"the CloudNativePG Cluster {ctx.owner.name} is gone, and is not recreated without a confirmation"]
    offered = []
    choices = list(_choices(ctx, lost, new_id=loss))
    try:
        choices[:0] = filter(None, [_requested_choice(ctx, lost, new_id=loss)])
    except ValueError as error:
        sentences.append(f"The requested restore is not offered, because {error}")
    for choice in choices:
        hashes = frozenset({short_hash(f"{loss} {choice.action}")})
        if tokens.given and tokens.given.hashes == hashes:
            return choice
        token = str(tokens.issue(None, hashes))
        offered.append(token)
        sentences.append(f"To {choice.action}, run `{command}={token}`")
    sentences.append(
        f"For another time or archive, set the annotation {RESTORE_TIME_ANNOTATION} or {RESTORE_ARCHIVE_ANNOTATION}"
    )
    raise ReconcileError(CLUSTER_LOST, ". ".join(sentences), offered_tokens=tuple(offered))


def _choices(ctx: ClusterReconcileContext, lost: ClusterData, *, new_id: str) -> Iterator[Choice]:
    # The names may come from an edited ConfigMap.
    with suppress(ValidationError):
        if restore := _restore_choice(ctx, lost):
            yield restore
    if ctx.spec.bootstrap_from:
        yield Choice("start from spec.bootstrapFrom, without any later data", ctx.spec.bootstrap_from, new_id)
    yield Choice("start with an empty cluster", None, new_id)


def _requested_choice(ctx: ClusterReconcileContext, lost: ClusterData, *, new_id: str) -> Choice | None:
    """Return the restore that the annotations ask for, or None. Raise ValueError with the reason if it cannot work.

    An archive from before the cluster started empty has the same OIDs for other databases, so no claim fits it.
    """
    annotations = ctx.resource.annotations
    time = annotations.get(RESTORE_TIME_ANNOTATION)
    if time is None and RESTORE_ARCHIVE_ANNOTATION not in annotations:
        return None
    own = [name for name in (lost.archive, *(lost.earlier_archives or ())) if name]
    windows = _recovery_windows(ctx.status.before.backup_status)
    archive = annotations.get(RESTORE_ARCHIVE_ANNOTATION, lost.archive)
    if not (archive and ctx.desired.archives):
        raise ValueError("the cluster has no archive in object storage")
    if archive not in (known := sorted({*own, *windows})):
        raise ValueError(f"{RESTORE_ARCHIVE_ANNOTATION} is {archive[:253]!r}; use one of {', '.join(known)}")
    earliest = windows[archive].first_recoverability_point if archive in windows else None
    target = None if time is None else _recovery_target(time, earliest or archive_start(archive), ctx.deps.now)
    source = BootstrapFrom(object_storage=ArchivedServer(server_name=archive), recovery_target=target)
    action = f"restore archive {archive} {f'to {target.value}' if target else 'to its end'}"
    if lost.id and archive in own:
        return Choice(action, source, lost.id)
    return Choice(f"{action}, whose databases must then be adopted", source, new_id)


def _recovery_windows(status: BackupStatus | None) -> dict[str, RecoveryWindow]:
    windows = dict((status.earlier_archives if status else None) or {})
    if status and status.object_store and status.object_store.server_name:
        windows[status.object_store.server_name] = status.object_store
    return windows


def _recovery_target(text: str, earliest: datetime | None, now: datetime) -> RecoveryTarget:
    problem = f"{RESTORE_TIME_ANNOTATION} is {text[:64]!r}"
    try:
        time = TypeAdapter(AwareDatetime).validate_python(text)
    except ValidationError:
        raise ValueError(f"{problem}; use a time with its zone, such as 2026-09-30T02:15:00Z") from None
    if time > now:
        raise ValueError(f"{problem}, which is in the future")
    if earliest and time < earliest:
        raise ValueError(f"{problem}, but the archive has nothing before {format_time(earliest)}")
    return RecoveryTarget(type="time", value=time.isoformat())


def _restore_choice(ctx: ClusterReconcileContext, lost: ClusterData) -> Choice | None:
    if lost.id is None or lost.backup_time is None:
        return None
    time, snapshots = f"{lost.backup_time:%Y-%m-%dT%H:%M:%SZ}", ctx.desired.snapshots
    if lost.archive and ctx.desired.archives:
        source = BootstrapFrom(object_storage=ArchivedServer(server_name=lost.archive))
        return Choice(f"restore archive {lost.archive} (the backup of {time} and all later WAL)", source, lost.id)
    is_kept = snapshots and snapshots.snapshot_owner_reference == "none"
    if lost.volume_snapshot and is_kept and not ctx.desired.snapshots_lack_wal:
        wal = f"{lost.volume_snapshot}-wal" if ctx.desired.settings.wal_storage else None
        source = BootstrapFrom(volume_snapshot=SnapshotSource(storage=lost.volume_snapshot, wal_storage=wal))
        return Choice(f"restore VolumeSnapshot {lost.volume_snapshot} of {time}", source, lost.id)
    return None


async def remove_leftovers(ctx: ClusterReconcileContext) -> None:
    """Delete our Poolers and Databases of the lost Cluster. Raise `ReconcileError` until its volumes are gone."""
    # Their sessions delay the shutdown of the old instances, and their clients would stay logged in.
    for access in ("rw", "ro"):
        await ctx.children.delete_if_owned(POOLERS, ctx.names.pooler(access), ctx.owner, retained=True)
    # CloudNativePG would create an empty database for each one that the backup lacks.
    databases = CnpgDatabases(ctx.children, ctx.key)
    await databases.load(ctx.deps)
    for each in databases.live.values():
        if MANAGED_BY_LABELS.items() <= each.labels.items():
            await databases.delete(each)
    # The new volumes get the same names, and the old primary may still be archiving WAL.
    selector = f"{CLUSTER_LABEL}={ctx.owner.name}"
    volumes = await ctx.deps.kube.list_all(VOLUME_CLAIMS, ctx.owner.namespace, label_selector=selector)
    if names := [each.name for each in volumes if each.deleting or controller_of(each)]:
        ctx.requeue_after(_VOLUME_POLL_INTERVAL)
        message = f"waiting until the PersistentVolumeClaims of the lost cluster are deleted: {', '.join(names)}"
        raise ReconcileError.waiting("Terminating", message)
