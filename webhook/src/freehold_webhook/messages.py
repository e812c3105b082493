from __future__ import annotations

from freehold.api.annotations import FORCE_NEW_ANNOTATION
from freehold.claims.model import Account, ClaimSpec, Holder


def format_not_checked(requester: Holder, reason: str) -> str:
    """Format the warning that ownership could not be checked for a resource."""
    return f"not checked whether {requester} may own its object: {reason}"


def format_missing_dependency(reason: str) -> str:
    """Format the warning that a dependency is missing.

    The message does not name the referring resource. kubectl prints identical warnings once per command, so applying
    many resources at once yields one warning per missing dependency.
    """
    return f"{reason}; until that changes, what refers to it isn't checked"


def format_account_change(claim_spec: ClaimSpec, account: Account) -> str:
    """Format the denial for a resource that would move to `account` and leave its object behind."""
    identity = claim_spec.identity
    return (
        f"{claim_spec.holder} owns {identity.fqn} in account {identity.account.name} ({identity.account.key}), and providerRef would "
        f"lead to account {account.name} ({account.key}): leave it as it is, or delete the resource and apply it again"
    )


def format_recreation(change: str) -> str:
    """Format the warning that a confirmed change drops and recreates the object."""
    return f"{change}: the object is dropped and created again, as {FORCE_NEW_ANNOTATION} orders"
