"""Admission checks of a PostgreSQL resource against its parent: a cluster's class, or a database's cluster.

An *undecided* resource waits for a dependency.
"""

from __future__ import annotations

from collections.abc import AsyncIterator
from dataclasses import replace

from pydantic import ValidationError

from freehold.admission.result import Cause, Finding, error, missing_dependency, warning
from freehold.admission.subject import CustomSubject
from freehold.api.common import NOT_FOUND, ResourceRef, WaitingFor
from freehold.api.messages import FieldMessage, field_error
from freehold.api.model import format_validation_error
from freehold.api.resource import ResourceType
from freehold.kube.objects import Key, Object
from freehold.postgres.api import effective, updates
from freehold.postgres.api.cluster import PostgresClusterSpec, extension_denial, namespace_denial, role_option_denial
from freehold.postgres.api.cluster_class import PostgresClusterClassSpec, undecided_backups
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS
from freehold.postgres.api.database import DependentSpec, referenced_cluster
from freehold.postgres.api.effective import EffectiveSpec, merge_with_class
from freehold.postgres.api.postgres_role import role_denial, version_denial
from freehold.postgres.api.versions import major_version


def parent_of(spec: PostgresClusterSpec | DependentSpec, namespace: str) -> tuple[ResourceType, ResourceRef]:
    """Return the type of a resource's parent and the reference to it."""
    if isinstance(spec, PostgresClusterSpec):
        return CLUSTER_CLASSES, ResourceRef(CLUSTER_CLASSES.kind, "", spec.class_, "class")
    return CLUSTERS, referenced_cluster(spec, namespace)


async def _read_parent(subject: CustomSubject) -> Object | None:
    """Return the class of a cluster or the cluster of a database, or None if it does not exist."""
    path, reference = parent_of(subject.spec, subject.namespace)
    return await subject.read(path, reference)


async def _effective_spec(subject: CustomSubject) -> EffectiveSpec | None:
    """Return the subject's spec merged with its class, or None if the class is missing or unreadable."""
    class_ = await _read_parent(subject)
    try:
        return merge_with_class(class_.parsed(PostgresClusterClassSpec), subject.spec) if class_ else None
    except ValidationError:
        return None


def _has_new_parent(subject: CustomSubject) -> bool:
    """Return True if the request creates the resource, or moves a cluster to another class."""
    if subject.old is None:
        return subject.creating
    return parent_of(subject.old.spec, subject.namespace) != parent_of(subject.spec, subject.namespace)


async def class_exists(subject: CustomSubject) -> AsyncIterator[Finding]:
    """Deny a new or moving cluster whose class does not exist, and leave any other undecided."""
    path, reference = parent_of(subject.spec, subject.namespace)
    if await subject.read(path, reference) is not None:
        return
    if _has_new_parent(subject):
        yield error(Cause.INVALID, format_parent_missing(reference))
    else:
        yield missing_dependency(
            FieldMessage(f"{reference} not found", reference.path), WaitingFor.resource(reference, NOT_FOUND)
        )


def format_parent_missing(reference: ResourceRef) -> str:
    """Format the denial for a resource whose parent does not exist."""
    return field_error(
        f"spec.{reference.field}", f"{reference.display_name} not found; create it first or use another one"
    )


async def parent_usable(subject: CustomSubject) -> AsyncIterator[Finding]:
    """Deny a new or moving resource whose parent is being deleted. An unreadable parent leaves it undecided."""
    spec = subject.spec
    path, reference = parent_of(spec, subject.namespace)
    parent = await subject.read(path, reference)
    if parent is None:
        return
    if _has_new_parent(subject) and parent.deleting:
        remedy = "use another one or wait until the deletion completes"
        yield error(
            Cause.INVALID,
            field_error(f"spec.{reference.field}", f"{reference.display_name} is being deleted; {remedy}"),
        )
    # The results are unused. The later checks rely on a parent that can be parsed.
    try:
        if isinstance(spec, PostgresClusterSpec):
            merge_with_class(parent.parsed(PostgresClusterClassSpec), spec)
        else:
            parent.parsed(PostgresClusterSpec)
    except ValidationError as invalid:
        problem = f"has a spec that this version of Freehold cannot read: {format_validation_error(invalid)}"
        yield missing_dependency(FieldMessage(f"{reference} {problem}", reference.path), WaitingFor.resource(reference))


async def cluster_fits_class(subject: CustomSubject) -> AsyncIterator[Finding]:
    """Deny a cluster whose settings are invalid once merged with its class."""
    merged = await _effective_spec(subject)
    if merged and (errors := effective.effective_errors(merged, subject.resource.name)):
        yield error(Cause.INVALID, *errors, tolerable=True)


async def cluster_update_allowed(new: CustomSubject, old: CustomSubject) -> AsyncIterator[Finding]:
    """Deny changes that a running cluster cannot make, such as shrinking its volumes, and warn about risky ones."""
    status = old.resource.status
    if "data" not in status:
        # There is no Cluster yet. A resource whose adoption is refused must be able to take any value of the Cluster.
        return
    before = await _effective_spec(old)
    after = await _effective_spec(new)
    if before is None and _has_new_parent(new):
        problem = f"the move cannot be checked, because PostgresClusterClass {old.spec.class_} is missing or unreadable"
        yield error(Cause.IMMUTABLE_FIELD, field_error("spec.class", f"{problem}; create that class again first"))
    if before is None or after is None:
        return
    if errors := updates.update_errors(before, after, status.get("currentPgVersion")):
        yield error(Cause.IMMUTABLE_FIELD, *errors)
        return
    for message in updates.update_warnings(before, after):
        yield warning(message)


async def cluster_warnings(subject: CustomSubject) -> AsyncIterator[Finding]:
    """Warn about merged settings that are valid but probably wrong."""
    if merged := await _effective_spec(subject):
        for message in effective.effective_warnings(merged):
            yield warning(message)


async def class_warnings(subject: CustomSubject) -> AsyncIterator[Finding]:
    """Warn about a new class that does not mention backups. A denial would stop the rebuild of a lost cluster."""
    if subject.creating and (message := undecided_backups(subject.spec)):
        yield warning(message)


async def namespace_allowed(subject: CustomSubject) -> AsyncIterator[Finding]:
    """Deny a database from a namespace that its cluster does not allow. A missing cluster allows only its own."""
    reference = referenced_cluster(subject.spec, subject.namespace)
    key = Key(CLUSTERS.kind, reference.namespace, reference.name)
    if denial := stored_namespace_denial(await _read_parent(subject), key, subject.namespace):
        finding = error(Cause.INVALID, denial, tolerable=not _adds_claims(subject), reason="NamespaceNotAllowed")
        # The later checks would reveal the state of the cluster.
        yield replace(finding, final=True)


def stored_namespace_denial(cluster: Object | None, key: Key, namespace: str) -> str | None:
    """Return a message if a cluster does not allow databases from a namespace, or None.

    A missing or unreadable cluster gives the same message, so that a namespace cannot find the clusters of others.
    """
    try:
        spec = cluster.parsed(PostgresClusterSpec) if cluster else None
    except ValidationError:
        spec = None
    return namespace_denial(spec, key, namespace)


async def database_options_allowed(subject: CustomSubject) -> AsyncIterator[Finding]:
    """Deny extensions, additional roles, role attributes and memberships that the cluster does not allow."""
    cluster = await _read_parent(subject)
    if cluster is None:
        return
    cluster_spec = cluster.parsed(PostgresClusterSpec)
    databases = subject.spec.databases
    denials_by_reason = {
        "ExtensionNotAllowed": [extension_denial(cluster_spec, cluster.key, database) for database in databases],
        "RoleOptionNotAllowed": [
            role_option_denial(cluster_spec, cluster.key, subject.namespace, database) for database in databases
        ],
    }
    for reason, denials in denials_by_reason.items():
        errors = [f"spec.databases[{index}].{denial}" for index, denial in enumerate(denials) if denial]
        if errors:
            yield error(Cause.INVALID, *errors, tolerable=not _adds_claims(subject), reason=reason)


async def role_allowed(subject: CustomSubject) -> AsyncIterator[Finding]:
    """Deny a PostgresRole that its cluster does not allow. The controller checks the consent of each database."""
    cluster = await _read_parent(subject)
    if cluster is None:
        return
    cluster_spec = cluster.parsed(PostgresClusterSpec)
    version = cluster.status.get("currentPgVersion") or cluster_spec.postgres_version
    denials = {
        "RoleOptionNotAllowed": role_denial(cluster_spec, cluster.key, subject.namespace, subject.spec),
        "VersionNotSupported": version_denial(major_version(version) if version else None, cluster.key, subject.spec),
    }
    for reason, denial in denials.items():
        if denial:
            yield error(Cause.INVALID, denial, tolerable=not _adds_claims(subject), reason=reason)


def _adds_claims(subject: CustomSubject) -> bool:
    """Return True if the spec has a database or role name that the old spec does not have.

    A resource that its cluster rejects may still be edited, but must not take names from those who may use them.
    """
    any_cluster = ""
    before = subject.kind.claims(subject.old.spec, subject.key, any_cluster) if subject.old else ()
    after = subject.kind.claims(subject.spec, subject.key, any_cluster)
    return any(identity not in before for identity in after)
