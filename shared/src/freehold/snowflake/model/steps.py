"""Building blocks of a plan: field diffs and the steps that correct them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from freehold.base.sql import Sql
from freehold.snowflake.model.property import AlterAction, Change, IgnoredError, ItemDiff, SpecField, Target


@dataclass(frozen=True, slots=True)
class Step:
    """One statement of a plan.

    Attributes:
        ignored_error: Error which means that the change is already in effect.
        wait_for: (column, value) that SHOW must return before the next step runs.
        only_if_empty: The step is skipped if any of these queries returns rows.
        resumes: The object that this step resumes after an earlier step suspended it. The step runs even if a step in
            between fails, or in the next reconcile if this one is interrupted.
        claims: (namespace class, name parts) of another affected object, which must be claimed while the step runs.
    """

    statement: Sql
    ignored_error: IgnoredError | None = None
    wait_for: tuple[str, str] | None = None
    only_if_empty: tuple[Sql, ...] = ()
    resumes: Target | None = None
    claims: tuple[str, tuple[str, ...]] | None = None


@dataclass(frozen=True, slots=True)
class DetachPlan:
    """Steps that detach what Snowflake requires to be removed from an object before it is dropped.

    Attributes:
        foreign: Display names of attachments made by others. If there are any, nothing is detached or dropped.
    """

    steps: tuple[Step, ...] = ()
    foreign: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class FieldDiff:
    """A managed field whose observed value differs from the desired value.

    Attributes:
        desired: Canonical spec value, or None if the field was removed and must be reset.
        observed: Canonical observed value, or UNKNOWN if it was not read.
        change: The operation needed.
        path: For a list field, the path after the field name.
        actions: For a list field, the ALTER actions that correct the difference.
        message: Description of the difference, if the two values do not explain it.
        remedy: Instructions for the user if no statement is sent.
        causes: Other tracked names whose change in the spec leads to this difference.
    """

    field: SpecField
    desired: Any
    observed: Any
    change: Change
    path: str = ""
    actions: tuple[AlterAction, ...] = ()
    message: str = ""
    remedy: str = ""
    causes: tuple[str, ...] = ()

    @classmethod
    def from_item(cls, field: SpecField, item: ItemDiff) -> FieldDiff:
        """Convert an item diff of the given field."""
        return cls(
            field,
            item.desired,
            item.observed,
            item.change,
            item.path,
            item.actions,
            item.message,
            item.remedy,
            item.causes,
        )

    @property
    def name(self) -> str:
        """Full path of the differing value, such as `comment` or `columns[AGE].type`."""
        return self.field.name + self.path

    @property
    def reset(self) -> bool:
        return self.desired is None

    def __str__(self) -> str:
        if self.message:
            return f"{self.name} {self.message}"
        format_value = self.field.property.format_value
        expectation = "to be reset" if self.reset else f"should be {format_value(self.desired)}"
        return f"{self.name} is {format_value(self.observed)}, {expectation}"

    @property
    def message_with_remedy(self) -> str:
        """The description of the difference, followed by the remedy if there is one."""
        return f"{self}: {self.remedy}" if self.remedy else str(self)

    @property
    def corrected_message(self) -> str:
        """The description of the difference after it has been corrected."""
        if self.message:
            return f"{self.name} was {'dropped' if self.reset else 'added'}"
        format_value = self.field.property.format_value
        outcome = "reset now" if self.reset else f"{format_value(self.desired)} now"
        return f"{self.name} was {format_value(self.observed)}, is {outcome}"
