from __future__ import annotations

from collections.abc import Iterable, Mapping

from freehold import datatypes, planning
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind

FORCE_NEW_ANNOTATION = "freehold.dev/force-new"
"""Annotation that allows one recreation of the object. Its value is the hash of the spec that requires it."""


def recreate_errors(kind: Kind, old: SnowflakeSpec, new: SnowflakeSpec) -> tuple[str, ...]:
    """Return a message for each spec change that requires recreating the object."""
    return tuple(
        f"spec.{field.name} can't change from {field.property.format_value(before)} to {field.property.format_value(after)}"
        for field, before, after in planning.changes_requiring_recreate(kind, old, new)
    )


def signature_change(kind: Kind, old: SnowflakeSpec, new: SnowflakeSpec) -> str | None:
    """Return a message if the argument types changed, which identifies a different object, or None.

    All other parts of a name are immutable in the API. The data types of both specs must be valid.
    """
    if kind.arguments is None:
        return None
    before, after = (datatypes.signature(kind.arguments(spec)) for spec in (old, new))
    if before == after:
        return None
    return (
        f"spec.arguments can't change from ({', '.join(before)}) to ({', '.join(after)}): the types belong to the "
        f"name, and the {kind.object_type.lower()} of these is another one. Declare it in a resource of its own, and "
        "delete this one once nobody calls it any more"
    )


def format_recreate_denial(changes: Iterable[str], spec_hash: str, *, already_applied: bool = False) -> str:
    """Format the denial message for changes that require recreation.

    Args:
        changes: Descriptions of the changes.
        spec_hash: Hash of the spec that requests them.
        already_applied: The force-new annotation has already been applied for this spec.
    """
    hint = force_new_hint(spec_hash, already_applied=already_applied)
    return f"{'; '.join(changes)}: the object would have to be dropped and created again. Change it back, or {hint}"


def force_new_hint(spec_hash: str, *, already_applied: bool = False) -> str:
    """Return instructions for confirming the recreation, and data loss, for exactly this spec.

    Args:
        already_applied: The force-new annotation has already been applied for this spec.
    """
    if already_applied:
        return f"change something else as well: the annotation {FORCE_NEW_ANNOTATION} has had its effect for this spec"
    annotation = f"{FORCE_NEW_ANNOTATION}: {spec_hash}"
    return f"set the annotation {annotation} to have it dropped with all that it holds and created anew"


def force_new_confirmed(annotations: Mapping[str, str], spec_hash: str) -> bool:
    """Return True if the force-new annotation matches the spec hash."""
    return annotations.get(FORCE_NEW_ANNOTATION) == spec_hash
