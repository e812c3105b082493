"""Reconcile the CloudNativePG Cluster of a PostgresCluster, and report its health and upgrades."""

from __future__ import annotations

from freehold.kube.objects import Object
from freehold.postgres import cnpg_cluster, parameters, phases, versions
from freehold.postgres.cluster_status import ProvisionerWrite
from freehold.postgres.common import ObjectReference
from freehold.postgres.objects import CNPG_CLUSTERS
from freehold.postgres.phases import Standing, Written
from freehold.postgres.versions import Upgrade
from freehold_controllers.postgres import restoring, upgrades
from freehold_controllers.postgres.cluster_pass import Pass
from freehold_controllers.postgres.objects import Did, Undone, refusals
from freehold_controllers.postgres.report import Verdict
from freehold_controllers.postgres.superuser import SECRETS_READY

PROVISIONED = "Provisioned"
"""Condition type: the CloudNativePG Cluster matches the spec, not counting PostgreSQL parameters."""
PARAMETERS, OBJECT_STORE = "ParametersApplied", "ObjectStoreReady"

_EVENTS = {
    Did.CREATED: ("ClusterCreationStarted", "CloudNativePG makes the cluster"),
    Did.TAKEN_OVER: ("ClusterAdopted", "the CloudNativePG Cluster was taken over, with its data"),
    Did.CHANGED: ("ClusterUpdateStarted", "the CloudNativePG Cluster was changed to be as declared"),
}


async def step(run: Pass) -> None:
    """Create, adopt or update the CloudNativePG Cluster, except for its parameters and roles.

    Raises:
        ReconcileError: The Cluster has another owner or cannot be made to match the spec.
    """
    if run.ours is None and not run.report.verdicts[SECRETS_READY].holds:
        raise Undone("SecretsNotReady", "the cluster waits for the superuser's password", waits=True)
    if run.live is None:
        await _require_source(run)
        await restoring.mark(run)
    wanted = cnpg_cluster.desired(run.wanted, run.owner, run.superuser_secret, run.live)
    if not run.report.verdicts[OBJECT_STORE].holds and not (run.live and cnpg_cluster.archives(run.live)):
        # If a plugin is missing, CloudNativePG stops reconciling the Cluster, including failovers. A foreign
        # ObjectStore would send the data to the wrong place.
        wanted["spec"].pop("plugins", None)
    made = await run.objects.bring_about(CNPG_CLUSTERS, wanted, cnpg_cluster.FIELDS, run.title, run.live)
    if made.did is Did.CREATED and run.report.before.provisioner_ref:
        note = "somebody has deleted the CloudNativePG Cluster: it is made anew, without what was written to it"
        run.services.tell(run.found, "ClusterLost", note, type_="Warning")
    run.live, run.changed = made.live, made.did is not Did.NOTHING
    await run.prove(made.live, taken_over=made.did is Did.TAKEN_OVER)
    if event := _EVENTS.get(made.did):
        run.services.tell(run.found, *event)
    if faults := cnpg_cluster.larger_than_wanted(wanted, made.live):
        raise Undone("StorageCannotShrink", "; ".join(faults))
    if (change := _upgrade(run, made.live)) and change.hold:
        raise Undone(change.hold.value, str(change))
    run.report.say(PROVISIONED, Verdict(holds=True, reason="ClusterAsDeclared", message="the Cluster is as declared"))


async def _require_source(run: Pass) -> None:
    """Check that the bootstrap source is available. CloudNativePG retries only a few times, then fails permanently.

    Raises:
        ReconcileError: The source is unavailable or has another major version.
    """
    source = run.spec.bootstrap_from
    if source and source.archive and not run.report.verdicts[OBJECT_STORE].holds:
        raise Undone("SourceNotAvailable", "the cluster waits for the object storage that it is made from", waits=True)
    if source is None or source.cluster is None:
        return
    name = source.cluster.name
    run.follow(CNPG_CLUSTERS.kind, name)
    origin = await run.objects.get(CNPG_CLUSTERS, name, run.owner.namespace)
    if origin is None or not phases.usable(origin):
        message = (
            f"spec.bootstrapFrom.cluster.name: no cluster {name} runs in this namespace; it is copied once it does"
        )
        raise Undone("SourceNotAvailable", message)
    if (major := cnpg_cluster.major(origin)) != versions.major(run.wanted.version):
        message = (
            f"spec.postgresVersion: {run.wanted.version} can't read the data of {name}, which has PostgreSQL {major}: "
            "make this resource anew with that version"
        )
        raise Undone("SourceVersionDiffers", message)


def _upgrade(run: Pass, live: Object) -> Upgrade | None:
    """Record the major upgrade history in the status, and return the pending upgrade, if any."""
    change = cnpg_cluster.upgrade(run.wanted, live)
    before = run.report.before.postgres_major_upgrade_status or ()
    now = run.services.now.replace(microsecond=0)
    found = upgrades.history(before, change, cnpg_cluster.major(live), now)
    run.report.note(postgres_major_upgrade_status=list(found) or None)
    return change


async def apply_parameters(run: Pass) -> None:
    """Apply the PostgreSQL parameters, except those that another field manager has set.

    Raises:
        ReconcileError: CloudNativePG rejected the parameters, or another field manager set conflicting values.
    """
    live = owned(run)
    application = parameters.application(run.wanted.settings.postgresql_config or {}, live)
    if application.apply is not None:
        body = parameters.body(application.apply, live)
        with refusals("spec.postgresqlConfig", "ParametersRefused"):
            run.live = await run.services.kube.apply(
                CNPG_CLUSTERS, live.name, live.namespace, body, field_manager=parameters.MANAGER
            )
        run.changed = True
    if application.contested:
        raise Undone("ParametersContested", "; ".join(map(str, application.contested)))
    run.report.say(PARAMETERS, Verdict(holds=True, reason="ParametersApplied", message="parameters are as declared"))


def owned(run: Pass) -> Object:
    """Return the CloudNativePG Cluster if the claim proves that we own it.

    Raises:
        ReconcileError: The Cluster does not exist, or its ownership is not proven.
    """
    live = run.ours
    if live is None or run.evidence != live.uid:
        raise Undone("ClusterNotReady", "there is no CloudNativePG Cluster of ours yet", waits=True)
    return live


def observe(run: Pass) -> Standing | None:
    """Record the state of the CloudNativePG Cluster in the status and return its health.

    Returns None if we own no Cluster. The status never reveals details of a foreign Cluster.
    """
    live = run.ours
    said, major = live.status if live else {}, live and cnpg_cluster.major(live)
    run.report.note(
        instances=said.get("instances"),
        ready_instances=said.get("readyInstances"),
        current_primary=said.get("currentPrimary"),
        current_pg_version=str(major) if major else None,
    )
    if live is None:
        run.report.note(provisioner_ref=None, provisioner_write=None)
        return None
    last = _last_write(run, live)
    written = Written(last.generation, last.time, last.answered, last.phase).seen(live)
    stands = phases.standing(live, live.spec["instances"], None if last.settled else written, run.services.now)
    run.report.note(
        provisioner_ref=ObjectReference(
            api_version=CNPG_CLUSTERS.api_version, kind=CNPG_CLUSTERS.kind, name=live.name, uid=live.uid
        ),
        provisioner_write=last.model_copy(
            update={"answered": written.answered, "settled": last.settled or stands.settled}
        ),
    )
    return stands


def _last_write(run: Pass, live: Object) -> ProvisionerWrite:
    """Return the last change to the Cluster, including external changes and our own from before a crash."""
    before, digest = run.report.before.provisioner_write, phases.asked_of_servers(live)
    if before is not None and before.digest == digest and not run.changed:
        return before
    phase = live.status.get("phase", "")
    return ProvisionerWrite(generation=live.generation, time=run.services.now, digest=digest, phase=phase)
