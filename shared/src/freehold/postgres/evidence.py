from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum

from freehold.claims import ClaimSpec
from freehold.sql import Sql, words

QUERY: Sql = words(
    "SELECT 'DATABASE' AS class, datname AS name, oid::bigint, pg_catalog.pg_get_userbyid(datdba) AS owner, "
    "datallowconn AS open, datistemplate AS template, false AS privileged FROM pg_catalog.pg_database "
    "UNION ALL SELECT 'ROLE', rolname, oid::bigint, '', rolcanlogin, false, "
    "rolsuper OR rolcreaterole OR rolcreatedb OR rolreplication OR rolbypassrls "
    "OR oid IN (SELECT member FROM pg_catalog.pg_auth_members) FROM pg_catalog.pg_roles"
)
"""Returns the namespace class, name and `CatalogObject` columns of every database and role."""


@dataclass(frozen=True, slots=True)
class Observed:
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
    open: bool = True
    template: bool = False
    privileged: bool = False

    def uid(self, server: str) -> str:
        """Return the identifier that a claim stores as proof of ownership."""
        return f"{server}/{self.oid}"


Observation = Mapping[tuple[str, str], Observed]
"""All databases and roles of a server, keyed by (namespace class, name)."""


class Standing(Enum):
    """Relationship between a database or role and the holder of its claim."""

    ABSENT = "it isn't there, and wasn't, or we have dropped it"
    VANISHED = "it was ours, and somebody else has dropped it"
    OURS = "the evidence is of this very one"
    MADE = "it was made at our request, and the claim has yet to say so"
    FOREIGN = "it is there, and never was ours"
    REPLACED = "another one is in the place of ours"


def proven_on(claim: ClaimSpec, server: str) -> bool:
    """Return True if the claim proves ownership of a database or role in the provisioner's cluster with this UID."""
    return claim.evidence is not None and (claim.evidence.uid or "").startswith(f"{server}/")


def standing(claim: ClaimSpec | None, found: Observed | None, server: str, *, requested: bool) -> Standing:
    """Return the ownership state of a database or role.

    Args:
        claim: The resource's claim, or None if it holds none.
        observed: The catalog entry with that name, if any.
        cluster_uid: UID of the provisioner's cluster. Proof from another cluster is ignored.
        requested: True if the object appears to have been created by the provisioner at our request.
    """
    proof = claim.evidence.uid if claim and claim.evidence else None
    had = claim is not None and proven_on(claim, server)
    if found is None:
        return Standing.VANISHED if had and claim and claim.intent is None else Standing.ABSENT
    if proof == found.uid(server):
        return Standing.OURS
    # The provisioner recreates a missing role without notice. It creates a database only once.
    if claim and requested and (claim.mark is not None or (had and not found.owner)):
        return Standing.MADE
    return Standing.REPLACED if had else Standing.FOREIGN
