"""Names of all `freehold.dev/*` annotations, labels and finalizers."""

from __future__ import annotations

from collections.abc import Mapping

# Finalizers

FINALIZER = "freehold.dev/claim"
"""Finalizer on Freehold's own resources."""
IN_USE = "freehold.dev/in-use"
"""Finalizer on Secrets and RoleBindings that Freehold depends on."""

# Set by users on resources

RECONCILE_NOW = "freehold.dev/reconcile-now"
"""Any new value triggers a reconcile."""
REVISION = "freehold.dev/revision"
"""The Git revision of the manifest, for the record of each write. A new value triggers no reconcile."""
ABANDON = "freehold.dev/abandon-on-delete"
"""If "true", a resource that is being deleted is finalized without dropping its object."""
FORCE_DESTROY = "freehold.dev/force-destroy"
"""If "true", the object is dropped even if it has contents or dependents."""
DOTTED_NAMES = "freehold.dev/dotted-names"
"""If "true", a field for one name may hold a name that looks qualified, such as `SHOP.RAW`."""
CONFIRM = "freehold.dev/confirm"
"""Allows one recreation of the object, or one change that costs data or money. Its value is a token from a message."""
TRANSFER_ANNOTATION = "freehold.dev/transfer-to"
"""Annotation on a holder with the namespace/name of its transfer target, a resource of the same kind. On a Namespace,
its value is another namespace, whose resources are the transfer targets for all objects.
"""
TRANSFER_FROM_ANNOTATION = "freehold.dev/transfer-from"
"""Annotation on a resource or its Namespace that accepts transfers from another namespace. Its value is that namespace,
or the namespace/name of one holder.
"""
REPLACES_ANNOTATION = "freehold.dev/replaces"
"""Name of the resource in the same namespace whose object this one takes over when that one is deleted, or `*`."""
OUTCOME_ANNOTATION = "freehold.dev/statement-outcome"
"""Annotation with which a user confirms the outcome of a statement when a condition reports it as unknown."""
DEFAULT_PROVIDER = "freehold.dev/default-provider"
"""Namespace annotation with the NAME or NAMESPACE/NAME of the ProviderConfig for resources without a providerRef."""
ABANDON_DEPENDENTS = "freehold.dev/abandon-dependents"
"""ProviderConfig annotation. If "true", resources being deleted are finalized without dropping their objects."""
CONFIRMED_UNTIL = "freehold.dev/confirm-deletions-until"
"""ProviderConfig annotation with an RFC 3339 time until which spec.deletion.maxPerHour is not enforced."""

# Set by users on PostgreSQL resources

RESTART_ANNOTATION = "freehold.dev/restart"
"""Any new value triggers a rolling restart, with the primary last."""
SWITCHOVER_ANNOTATION = "freehold.dev/switchover-to"
"""The value names the instance to promote."""
BACKUP_ANNOTATION = "freehold.dev/backup"
"""Any new value triggers a backup."""
ROTATE_ANNOTATION = "freehold.dev/rotate-passwords"
"""PostgresDatabase and PostgresRole annotation. Generated passwords are rotated whenever its value changes."""
RESTORE_TIME_ANNOTATION = "freehold.dev/restore-to"
"""The value is a time. A lost cluster then also offers a restore to that time."""
RESTORE_ARCHIVE_ANNOTATION = "freehold.dev/restore-archive"
"""The value names an archive in the status. A lost cluster then also offers a restore from it."""

# Set by Freehold on resources

SHARD_ANNOTATION = "freehold.dev/shard"
"""The resource's shard. It is written with the finalizer, so that later edits do not move it to another replica."""
RESTORED_AT = "freehold.dev/restored-at"
"""ProviderConfig annotation from `freehold claims restore`. Any new value triggers a reconcile of its resources."""
EXECUTED = "freehold.dev/executed"
"""SQLStatement annotation with the hash of the script that has run. It outlasts the claim and the status."""

# Set by Freehold on Claims and child objects

HOLDER_LABEL = "freehold.dev/holder"
"""Claim label with the hash of the holder's group, kind, namespace and name."""
GRANTEE_LABEL = "freehold.dev/grantee"
"""Label on the Claim of a privilege. Its value is a hash of the account and the grantee."""
BULK_GRANTEE_LABEL = "freehold.dev/bulk-grantee"
"""Like freehold.dev/grantee, but only on the Claim of a privilege on all or future objects."""
PHASE_LABEL = "freehold.dev/phase"
"""Claim label with its phase, such as Released."""
OWNER_ANNOTATION = "freehold.dev/owner"
"""Annotation that names the owner of a Claim, for its printer column, or of a child object."""
CONTROLLER_UID_ANNOTATION = "freehold.dev/controller-uid"
"""Annotation on a child object with the UID in its controller reference, which a foreground deletion removes."""
DATA_ID_ANNOTATION = "freehold.dev/data-id"
"""Annotation on a CloudNativePG Cluster with `status.data.id` of its PostgresCluster."""
APPLIED_TEMPLATE_ANNOTATION = "freehold.dev/applied-template"
"""Annotation on a CloudNativePG Cluster, Pooler or ObjectStore with the template that was last applied."""
DATA_ANNOTATION = "freehold.dev/data"
"""Annotation on the ConfigMap of a PostgresCluster with a copy of `status.data`."""
PREVIOUS_VERSION_ANNOTATION = "freehold.dev/previous-version"
"""Claim annotation with its previous resourceVersion. It only causes a watch event, and is never read."""
OWNER_UID_LABEL = "freehold.dev/owner-uid"
"""Label with the UID of an owner in another namespace."""
RETAINED_FROM_ANNOTATION = "freehold.dev/retained-from"
"""Annotation with the namespace and name of the resource that retained the object."""
EXTENSIONS_ANNOTATION = "freehold.dev/extensions"
"""Annotation on a CloudNativePG Database with the extensions that Freehold manages. Other items are preserved."""
SCHEMAS_ANNOTATION = "freehold.dev/schemas"
"""The same for schemas. Both are written together with their lists."""
MARKER_ANNOTATION = "freehold.dev/marker"
"""On a CloudNativePG Database: a copy of the proofs of ownership of the database and its roles."""

ROLE_CHECK_ANNOTATION = "freehold.dev/role-check"
"""Annotation on a CloudNativePG Cluster. A new value makes CloudNativePG compare its roles with the server."""
DATABASE_LABEL = "freehold.dev/database"
"""Label on the Secrets of a PostgreSQL database. Its value is a hash of the resource and the database."""
RETAINED_ROLE_LABEL = "freehold.dev/retained-role"
"""Label on the Secrets of a retained PostgreSQL role. Its value is a hash of the role's proof of ownership."""
ROLE_ANNOTATION = "freehold.dev/role"
"""Annotation on such a Secret that identifies its role within the database, such as `rw`."""
LABELS_ANNOTATION = "freehold.dev/labels"
"""Annotation on such a Secret with the keys of the labels that are declared in the spec."""
ROTATED_ANNOTATION = "freehold.dev/rotated"
"""Secret annotation with the rotation token for which the current password was generated."""

# Set by Freehold on Leases

CONTROLLER_LABEL = "freehold.dev/controller"
"""Label on the assignment Lease and the replica Leases with the controller name, such as `freehold-schema`."""
ASSIGNMENT_ANNOTATION = "freehold.dev/assignment"
"""Annotation on the assignment Lease that contains `ShardAssignment.annotation_value`."""
ASSIGNMENT_UID_ANNOTATION = "freehold.dev/assignment-uid"
"""Annotation on a replica's Lease with the UID of the only assignment it may be using. Empty if there is none."""
DRAINING_ANNOTATION = "freehold.dev/draining"
"""Annotation on a replica's Lease. It is `true` once the replica accepts no more shards."""
WATCH_NAMESPACES_ANNOTATION = "freehold.dev/watch-namespaces"
"""Lease annotation with the comma-separated namespaces that the holder reconciles. Empty means all."""
SHARES_ANNOTATION = "freehold.dev/rate-shares"
"""Lease annotation with the holder's demand and share of each account's rate limit, as a JSON `DemandReport`."""
LOCK_LABEL = "freehold.dev/lock"
"""Label of all lock Leases."""
LOCK_DATA_ANNOTATION = "freehold.dev/lock-data"
"""Lease annotation that stores the value left for the next holder."""

# Set by `freehold apply`

LAST_APPLY_ANNOTATION = "freehold.dev/last-apply"
"""Annotation on the ConfigMap of an apply set with the record of the last `freehold apply`, as JSON."""

# Set by the chart

EMULATOR_LABEL = "freehold.dev/emulator"
"""Label on the objects of the chart's Snowflake emulator."""

USER_ANNOTATIONS = (
    RECONCILE_NOW,
    REVISION,
    ABANDON,
    FORCE_DESTROY,
    DOTTED_NAMES,
    CONFIRM,
    TRANSFER_ANNOTATION,
    TRANSFER_FROM_ANNOTATION,
    REPLACES_ANNOTATION,
    OUTCOME_ANNOTATION,
    ABANDON_DEPENDENTS,
    CONFIRMED_UNTIL,
)
POSTGRES_ANNOTATIONS = (
    RESTART_ANNOTATION,
    SWITCHOVER_ANNOTATION,
    BACKUP_ANNOTATION,
    ROTATE_ANNOTATION,
    RESTORE_TIME_ANNOTATION,
    RESTORE_ARCHIVE_ANNOTATION,
)
KNOWN_ANNOTATIONS = frozenset(
    {
        *USER_ANNOTATIONS,
        *POSTGRES_ANNOTATIONS,
        SHARD_ANNOTATION,
        RESTORED_AT,
        EXECUTED,
        OWNER_ANNOTATION,
        CONTROLLER_UID_ANNOTATION,
        DATA_ID_ANNOTATION,
        APPLIED_TEMPLATE_ANNOTATION,
        DATA_ANNOTATION,
        PREVIOUS_VERSION_ANNOTATION,
        RETAINED_FROM_ANNOTATION,
        EXTENSIONS_ANNOTATION,
        SCHEMAS_ANNOTATION,
        MARKER_ANNOTATION,
        ROLE_CHECK_ANNOTATION,
        ROLE_ANNOTATION,
        LABELS_ANNOTATION,
        ROTATED_ANNOTATION,
        ASSIGNMENT_ANNOTATION,
        ASSIGNMENT_UID_ANNOTATION,
        DRAINING_ANNOTATION,
        WATCH_NAMESPACES_ANNOTATION,
        SHARES_ANNOTATION,
        LOCK_DATA_ANNOTATION,
        LAST_APPLY_ANNOTATION,
    }
)
"""Admission warns about any other `freehold.dev/*` annotation."""


def is_abandoned(annotations: Mapping[str, str]) -> bool:
    """Return True if the abandon-on-delete annotation requests that the object be kept."""
    return annotations.get(ABANDON) == "true"


def abandons_dependents(annotations: Mapping[str, str]) -> bool:
    """Return True if the annotations of a ProviderConfig request that the objects of deleted resources be kept."""
    return annotations.get(ABANDON_DEPENDENTS) == "true"


def is_force_destroy(annotations: Mapping[str, str]) -> bool:
    """Return True if the force-destroy annotation allows dropping the object with all its contents."""
    return annotations.get(FORCE_DESTROY) == "true"
