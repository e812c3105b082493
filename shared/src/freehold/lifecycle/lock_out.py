from __future__ import annotations

from collections.abc import Container, Iterable

from freehold.kinds.kind import Kind
from freehold.kinds.property import Target
from freehold.kinds.steps import FieldDiff
from freehold.lifecycle.decision import Blocked, format_diffs
from freehold.lifecycle.reasons import Reason


def check_update_lockout(
    kind: Kind, target: Target, diffs: Iterable[FieldDiff], user: str, fingerprint: str | None
) -> Blocked | None:
    """Block an update that would lock Freehold out of the account.

    Args:
        user: Exact name of the user that the ProviderConfig logs in as.
        fingerprint: Fingerprint of the login key, or None if no key is used.
    """
    if kind.locks_out is None or target.parts[-1] != user:
        return None
    locking = [each for each in diffs if kind.locks_out(each, fingerprint)]
    if not locking:
        return None
    remedy = "change how the ProviderConfig logs in first, or change the manifest back"
    message = f"{target}: {format_diffs(locking)}. Freehold logs in as this user, and would lock itself out: {remedy}"
    return Blocked(Reason.DESTRUCTIVE_CHANGE, message)


def check_drop_lockout(kind: Kind, target: Target, users: Container[str | None]) -> Blocked | None:
    """Block the drop of a user that any ProviderConfig of the account logs in as. `users` has their exact names."""
    if kind.locks_out is None or target.parts[-1] not in users:
        return None
    message = f"a ProviderConfig logs in as {target}: have it log in as another user first, or delete it"
    return Blocked(Reason.DELETE_BLOCKED, message, retryable=True)
