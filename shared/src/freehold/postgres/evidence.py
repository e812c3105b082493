from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum

from freehold.claims import ClaimSpec
from freehold.sql import Sql, keywords

OBJECTS_QUERY: Sql = keywords(
    "SELECT 'DATABASE' AS class, datname AS name, oid::bigint, pg_catalog.pg_get_userbyid(datdba) AS owner, "
    "datallowconn AS open, datistemplate AS template, false AS privileged FROM pg_catalog.pg_database "
    "UNION ALL SELECT 'ROLE', rolname, oid::bigint, '', rolcanlogin, false, "
    "rolsuper OR rolcreaterole OR rolcreatedb OR rolreplication OR rolbypassrls "
    "OR oid IN (SELECT member FROM pg_catalog.pg_auth_members) FROM pg_catalog.pg_roles"
)
"""Returns the namespace class, name and `CatalogObject` columns of every database and role."""


@dataclass(frozen=True, slots=True)
class CatalogObject:
    """An existing database or role.

    Attributes:
        oid: Distinguishes it from earlier objects with the same name on this server.
        owner: Owner of a database. Empty for a role.
        can_connect: True if a database accepts connections or a role can log in.
        template: True if a database is a template.
        privileged: True if a role has a server-wide attribute such as SUPERUSER or is a member of another role.
    """

    oid: int
    owner: str = ""
    can_connect: bool = True
    template: bool = False
    privileged: bool = False

    def uid(self, cluster_uid: str) -> str:
        """Return the identifier that a claim stores as proof of ownership."""
        return f"{cluster_uid}/{self.oid}"


CatalogObjects = Mapping[tuple[str, str], CatalogObject]
"""All databases and roles of a server, keyed by (namespace class, name)."""


class OwnershipState(Enum):
    """Relationship between a database or role and the holder of its claim."""

    ABSENT = "it isn't there, and wasn't, or we have dropped it"
    MISSING = "it was ours, and somebody else has dropped it"
    OWNED = "the evidence is of this very one"
    CREATED = "it was made at our request, and the claim has yet to say so"
    FOREIGN = "it is there, and never was ours"
    REPLACED = "another one is in the place of ours"


def has_proof_in_cluster(claim: ClaimSpec, cluster_uid: str) -> bool:
    """Return True if the claim proves ownership of a database or role in the provisioner's cluster with this UID."""
    return claim.evidence is not None and (claim.evidence.uid or "").startswith(f"{cluster_uid}/")


def classify_ownership(
    claim: ClaimSpec | None, observed: CatalogObject | None, cluster_uid: str, *, requested: bool
) -> OwnershipState:
    """Return the ownership state of a database or role.

    Args:
        claim: The resource's claim, or None if it holds none.
        observed: The catalog entry with that name, if any.
        cluster_uid: UID of the provisioner's cluster. Proof from another cluster is ignored.
        requested: True if the object appears to have been created by the provisioner at our request.
    """
    proof = claim.evidence.uid if claim and claim.evidence else None
    was_owned = claim is not None and has_proof_in_cluster(claim, cluster_uid)
    if observed is None:
        return OwnershipState.MISSING if was_owned and claim and claim.intent is None else OwnershipState.ABSENT
    if proof == observed.uid(cluster_uid):
        return OwnershipState.OWNED
    # The provisioner recreates a missing role without notice. It creates a database only once.
    if claim and requested and (claim.mark is not None or (was_owned and not observed.owner)):
        return OwnershipState.CREATED
    return OwnershipState.REPLACED if was_owned else OwnershipState.FOREIGN
