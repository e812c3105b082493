"""Read and build status conditions according to the Kubernetes API conventions."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Literal

from pydantic import ValidationError

from freehold.kinds.common import Condition
from freehold.kube.objects import Object
from freehold.kube.text import shortened

MESSAGE_LIMIT = 32768
"""Maximum size of a condition's message."""

STALLED = "Stalled"
"""Condition type that signals to kstatus that user action is required."""


def conditions_of(resource: Object) -> tuple[Condition, ...]:
    """Return the conditions of a resource, skipping malformed ones from other writers."""
    found = []
    for each in resource.status.get("conditions") or ():
        try:
            found.append(Condition.model_validate(each))
        except ValidationError:
            continue
    return tuple(found)


def established(definition: Object) -> bool:
    """Return True if a CustomResourceDefinition has the condition Established."""
    told = definition.status.get("conditions") or ()
    return any(each["type"] == "Established" and each["status"] == "True" for each in told)


def serves(definition: Object, version: str) -> bool:
    """Return True if a CustomResourceDefinition marks the version as served."""
    return any(each["name"] == version and each["served"] for each in definition.spec.get("versions") or ())


def says(resource: Object, message: str, **facts: str) -> bool:
    """Return True if the resource has a condition with this message, after truncation, and these field values."""
    stored = shortened(message, MESSAGE_LIMIT)
    return any(
        each.message == stored and all(getattr(each, name) == value for name, value in facts.items())
        for each in conditions_of(resource)
    )


def condition(
    type: str,  # noqa: A002  # the API field name
    status: Literal["True", "False", "Unknown"],
    reason: str,
    message: str,
    *,
    generation: int,
    previous: Sequence[Condition],
    now: datetime,
) -> Condition:
    """Build a condition whose lastTransitionTime changes only if its status changes.

    Args:
        message: Truncated if it is too long.
        generation: Generation of the spec that the condition is based on.
        previous: Current conditions of the resource.
        now: Time to record for a transition. Truncated to seconds, as in the API.
    """
    before = next((each for each in previous if each.type == type), None)
    since = before.last_transition_time if before and before.status == status else now.replace(microsecond=0)
    return Condition(
        type=type,
        status=status,
        reason=reason,
        message=shortened(message, MESSAGE_LIMIT),
        last_transition_time=since,
        observed_generation=generation,
    )
