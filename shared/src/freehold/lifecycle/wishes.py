from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from freehold.claim_rules import TRANSFER_ANNOTATION, transfer_target
from freehold.claims import Holder
from freehold.kinds.account.providerconfig import ABANDON_DEPENDENTS
from freehold.kube.objects import Object
from freehold.lifecycle.decision import ReconcileInput

FORCE_DESTROY = "freehold.dev/force-destroy"
ABANDON = "freehold.dev/abandon-on-delete"
RECONCILE_NOW = "freehold.dev/reconcile-now"


def is_abandoned(annotations: Mapping[str, str]) -> bool:
    """Return True if the abandon-on-delete annotation requests that the object be left in Snowflake."""
    return annotations.get(ABANDON) == "true"


def is_force_destroy(annotations: Mapping[str, str]) -> bool:
    """Return True if the force-destroy annotation allows dropping the object with all its contents."""
    return annotations.get(FORCE_DESTROY) == "true"


def apply_annotations(
    subject: ReconcileInput, holder: Holder, annotations: Mapping[str, str], config: Object | None
) -> ReconcileInput:
    """Return the reconcile input with the retention settings of the resource and its ProviderConfig.

    This does not require a working login. `config` is None if the ProviderConfig does not exist.
    """
    provider = config or Object({})
    return replace(
        subject,
        abandoned=is_abandoned(annotations) or provider.annotations.get(ABANDON_DEPENDENTS) == "true",
        invalid_annotation=_annotation_error(holder, annotations, provider.annotations),
        orphan_by_default=(provider.spec.get("deletion") or {}).get("default") == "Orphan",
    )


def _annotation_error(holder: Holder, annotations: Mapping[str, str], provider: Mapping[str, str]) -> str | None:
    """Return an error message for a malformed annotation that may be meant to retain the object, or None."""
    flags = {ABANDON: annotations.get(ABANDON), ABANDON_DEPENDENTS: provider.get(ABANDON_DEPENDENTS)}
    for name, value in flags.items():
        if value not in (None, "true", "false"):
            return f'the annotation {name} is neither "true" nor "false"'
    if TRANSFER_ANNOTATION in annotations and transfer_target(holder, annotations) is None:
        return f"the annotation {TRANSFER_ANNOTATION} isn't the <namespace>/<name> of another resource"
    return None
