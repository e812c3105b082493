from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from freehold.claim_rules import HAND_OVER_ANNOTATION, heir
from freehold.claims import Holder
from freehold.kinds.account.providerconfig import ABANDON_DEPENDENTS
from freehold.kube.objects import Object
from freehold.lifecycle.decision import Subject

FORCE_DESTROY = "freehold.dev/force-destroy"
ABANDON = "freehold.dev/abandon-on-delete"
RECONCILE_NOW = "freehold.dev/reconcile-now"


def abandoned(annotations: Mapping[str, str]) -> bool:
    """Return True if the abandon-on-delete annotation requests that the object be left in Snowflake."""
    return annotations.get(ABANDON) == "true"


def force_destroyed(annotations: Mapping[str, str]) -> bool:
    """Return True if the force-destroy annotation allows dropping the object with all its contents."""
    return annotations.get(FORCE_DESTROY) == "true"


def with_wishes(subject: Subject, holder: Holder, annotations: Mapping[str, str], config: Object | None) -> Subject:
    """Return the reconcile input with the retention settings of the resource and its ProviderConfig.

    This does not require a working login. `config` is None if the ProviderConfig does not exist.
    """
    provider = config or Object({})
    return replace(
        subject,
        abandoned=abandoned(annotations) or provider.annotations.get(ABANDON_DEPENDENTS) == "true",
        unclear=_unclear(holder, annotations, provider.annotations),
        orphaned=(provider.spec.get("deletion") or {}).get("default") == "Orphan",
    )


def _unclear(holder: Holder, annotations: Mapping[str, str], provider: Mapping[str, str]) -> str | None:
    """Return an error message for a malformed annotation that may be meant to retain the object, or None."""
    switches = {ABANDON: annotations.get(ABANDON), ABANDON_DEPENDENTS: provider.get(ABANDON_DEPENDENTS)}
    for name, value in switches.items():
        if value not in (None, "true", "false"):
            return f'the annotation {name} is neither "true" nor "false"'
    if HAND_OVER_ANNOTATION in annotations and heir(holder, annotations) is None:
        return f"the annotation {HAND_OVER_ANNOTATION} isn't the <namespace>/<name> of another resource"
    return None
