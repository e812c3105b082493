"""Acquire claims during admission. etcd picks the owner, and a later requester gets a conflict."""

from __future__ import annotations

from collections.abc import Iterable

from freehold.admission.result import ALLOWED, AdmissionResult, Cause, denied, undecided
from freehold.base.identity import Identity
from freehold.catalog.conflicts import OwnerDetail, conflict_message, holder_unknown_message, transfer_pending_message
from freehold.claims.acquire import Acquired, ClaimConflict, HolderUnknown, TransferPending, acquire_all
from freehold.claims.model import Holder, new_claim
from freehold.claims.store import ClaimStore
from freehold_webhook import messages
from freehold_webhook.metrics import CLAIMS

_OUTCOME_LABELS = {TransferPending: "awaiting", ClaimConflict: "refused", HolderUnknown: "undecided"}


async def acquire_claims(
    store: ClaimStore,
    identities: Iterable[Identity],
    account_name: str,
    requester: Holder,
    detail: OwnerDetail,
    *,
    dry_run: bool,
) -> AdmissionResult:
    """Acquire the claims for all identities, or for none of them.

    Args:
        identities: Identities to claim, all in one account.
        account_name: Display name of the account, ORGANIZATION.ACCOUNT.
        detail: How much a conflict message reveals about the owner.
        dry_run: Perform the same reads, but write nothing.
    """
    requested = [new_claim(each, account_name, requester) for each in identities]
    outcome = await acquire_all(store, requested, dry_run=dry_run)
    if not dry_run:
        _record_claim_metrics(outcome)
    if isinstance(outcome, ClaimConflict):
        return denied(Cause.CONFLICT, conflict_message(outcome.claim, requester, detail))
    if isinstance(outcome, HolderUnknown):
        reason = holder_unknown_message(outcome.claim, requester, detail)
        return undecided(Cause.CONFLICT, messages.format_not_checked(requester, reason))
    pending_transfers = [each.claim for each in outcome if isinstance(each, TransferPending)]
    return ALLOWED.with_warnings(*(transfer_pending_message(each, requester, detail) for each in pending_transfers))


def _record_claim_metrics(outcome: tuple[Acquired | TransferPending, ...] | ClaimConflict | HolderUnknown) -> None:
    for each in outcome if isinstance(outcome, tuple) else (outcome,):
        CLAIMS.labels(each.mode.value if isinstance(each, Acquired) else _OUTCOME_LABELS[type(each)]).inc()
