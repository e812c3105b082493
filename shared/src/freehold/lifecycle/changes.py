from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from freehold import fingerprint
from freehold.lifecycle.decision import ReconcileInput


def with_spec_changes(
    subject: ReconcileInput, tracked: Mapping[str, str] | None, applied: Mapping[str, str]
) -> ReconcileInput:
    """Return the reconcile input with the fields that changed since the spec was last applied.

    Args:
        tracked: Value hashes of the applied fields, from the status. None if they are unknown.
        applied: Value hashes of the current spec, from `field_hashes`.
    """
    # A restore from backup loses the status. Every diff then counts as drift, so that detect-only is honored.
    changed = fingerprint.changed_fields(tracked, applied) if tracked is not None else frozenset[str]()
    resend_all = tracked is None and subject.spec.management_policies.drift_policy == "correct"
    return replace(
        subject, tracked=tracked or {}, changed=changed, unsent=frozenset(applied) if resend_all else changed
    )
