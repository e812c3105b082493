"""Everything that an upgrade from a frozen release changes. CHANGELOG.md describes each entry.

An entry is needed only for a deliberate change. If a test asks for one otherwise, correct the product.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from release.releases import Release


@dataclass(frozen=True)
class Exceptions:
    """The differences that the tests accept, and require.

    Attributes:
        statements: The write statements that the first reconcile sends.
        resources: The resources whose state changes, as KIND/NAME.
        postgres_writes: The verb, plural and name of each write to another object than Freehold's resources.
        postgres_rewritten: The stored fields of the PostgreSQL half that get another value.
        pruned: The fields that today's CRDs lack.
        rewritten: The stored fields that are removed or get another value.
        rendered: The fields of the platform file's output that change, by KIND/NAME.
    """

    statements: tuple[str, ...] = ()
    resources: tuple[str, ...] = ()
    postgres_writes: tuple[tuple[str, str, str], ...] = ()
    postgres_rewritten: tuple[str, ...] = ()
    pruned: tuple[str, ...] = ()
    rewritten: tuple[str, ...] = ()
    rendered: Mapping[str, set[str]] = field(default_factory=dict)


_KNOWN = "Claim.spec.object.knownValues.hashes"

_SYNCHRONOUS = ("patch", "clusters", "orders")
"""A Cluster with a standby gets synchronous replication."""

_SYNCHRONOUS_FIELDS = (
    "Cluster.metadata.generation",
    "PostgresCluster.status.lastTransitionTime",
    *(f"PostgresCluster.status.provisionerWrite.{name}" for name in ("digest", "generation", "phase", "time")),
)
"""The record of that write. The cluster is Configuring until CloudNativePG has applied it."""

_BY_COMMIT = {
    "03426d96b": Exceptions(
        statements=(
            # The level Write on a schema has five more privileges.
            (
                "GRANT CREATE DYNAMIC TABLE, CREATE MATERIALIZED VIEW, CREATE PROCEDURE, CREATE STREAM, CREATE TASK ON "
                'SCHEMA "LEVELS"."WRITE" TO ROLE "WRITER"'
            ),
        ),
        # Another key or token counted as a lock-out, and the resource stayed Ready.
        resources=("ProgrammaticAccessToken/rotated", "User/other-key"),
        rewritten=(
            # These fields can no longer have a lock-out.
            f"{_KNOWN}.loginName",
            f"{_KNOWN}.passwordMaxLength",
            f"{_KNOWN}.passwordMinAgeDays",
            # The value moves to storedId, which needs no step.
            "Claim.spec.attachment.storedExpiry",
        ),
        # The controller becomes the field manager of the Cluster's parameters. No value changes.
        postgres_writes=(_SYNCHRONOUS, ("patch", "clusters", "orders")),
        postgres_rewritten=_SYNCHRONOUS_FIELDS,
    ),
    "a7042e72d": Exceptions(
        # A mask that is a constant is now a lock-out, so the resource becomes Ready.
        resources=("MaskingPolicy/customer-names",),
        postgres_writes=(_SYNCHRONOUS,),
        postgres_rewritten=_SYNCHRONOUS_FIELDS,
        # Another login name is now corrected.
        rewritten=(f"{_KNOWN}.loginName",),
        # A role's deletionPolicy is no longer copied to its grants.
        rendered={"RoleAccess/auditor": {"spec.deletionPolicy"}},
    ),
}


def exceptions_of(release: Release) -> Exceptions:
    return _BY_COMMIT.get(release.short_commit, Exceptions())
