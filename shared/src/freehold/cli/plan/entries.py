"""Plan entries, one per object, and their output as text, JSON or Markdown."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

import orjson

from freehold.kinds.steps import FieldDiff
from freehold.kube.objects import Key


class PlanAction(StrEnum):
    """The action planned for an object."""

    CREATE = "create"
    ALTER = "alter"
    ADOPT = "adopt"
    RECREATE = "recreate"
    DROP = "drop"
    NONE = "none"
    REFUSE = "refuse"

    @property
    def is_change(self) -> bool:
        """True if the action sends a statement or takes over an object."""
        return self not in (PlanAction.NONE, PlanAction.REFUSE)


@dataclass(frozen=True, slots=True)
class ObjectFieldDiff:
    """A field of a Kubernetes object that differs from its desired value.

    Attributes:
        name: Path of the field.
        actual: Current value. None if unset.
        desired: Desired value. None if the field will be removed.
    """

    name: str
    actual: Any
    desired: Any

    @property
    def reset(self) -> bool:
        return self.desired is None

    def __str__(self) -> str:
        actual = "not set" if self.actual is None else _format_value(self.actual)
        return (
            f"{self.name} is {actual}, {'to be removed' if self.reset else f'should be {_format_value(self.desired)}'}"
        )


def _format_value(value: Any) -> str:
    return orjson.dumps(value).decode()


@dataclass(frozen=True, slots=True)
class PlanEntry:
    """The plan for one object.

    Attributes:
        resource: The resource that manages the object.
        object: Type and name of the object. Empty if unknown.
        differences: Fields to alter or reset, or differences that are reported but not corrected.
        statements: Statements to send, with secrets redacted.
        reason: Why the resource is denied or the object is left unchanged.
        notes: Warnings.
        manifest: The Kubernetes object to create, if any.
    """

    resource: Key
    object: str
    action: PlanAction
    differences: tuple[FieldDiff | ObjectFieldDiff, ...] = ()
    statements: tuple[str, ...] = ()
    reason: str = ""
    notes: tuple[str, ...] = ()
    manifest: Mapping[str, Any] | None = None

    def to_json(self) -> dict[str, Any]:
        """For programs."""
        return {
            "kind": self.resource.kind,
            "namespace": self.resource.namespace,
            "name": self.resource.name,
            "object": self.object,
            "action": self.action.value,
            "fields": [
                {"name": each.name, "action": "reset" if each.reset else "set", "why": str(each)}
                for each in self.differences
            ],
            "statements": list(self.statements),
            "why": self.reason,
            "notes": list(self.notes),
            **({"manifest": self.manifest} if self.manifest is not None else {}),
        }
