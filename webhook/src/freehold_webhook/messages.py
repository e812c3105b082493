from __future__ import annotations

from freehold.claims import Account, ClaimSpec, Holder
from freehold.recreation import FORCE_NEW_ANNOTATION


def not_checked(asker: Holder, why: str) -> str:
    """Format the warning that ownership could not be checked for a resource."""
    return f"not checked whether {asker} may own its object: {why}"


def not_there_yet(why: str) -> str:
    """Format the warning that a dependency is missing.

    The message does not name the referring resource. kubectl prints identical warnings once per command, so applying
    many resources at once yields one warning per missing dependency.
    """
    return f"{why}; until that changes, what refers to it isn't checked"


def pinned(claim: ClaimSpec, account: Account) -> str:
    """Format the denial for a resource that would move to `account` and leave its object behind."""
    owned = claim.identity
    return (
        f"{claim.holder} owns {owned.fqn} in account {owned.account.name} ({owned.account.key}), and providerRef would "
        f"lead to account {account.name} ({account.key}): leave it as it is, or delete the resource and apply it again"
    )


def recreated(change: str) -> str:
    """Format the warning that a confirmed change drops and recreates the object."""
    return f"{change}: the object is dropped and created again, as {FORCE_NEW_ANNOTATION} orders"
