"""Read-only checks before CREATE and DROP, and the statements that must accompany a DROP."""

from __future__ import annotations

from freehold import sql
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.registry import KINDS
from freehold.lifecycle.decision import Absence, Stop
from freehold.lifecycle.reasons import Reason
from freehold.observation import Observation
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.sight import Sight

_CONTAINERS = ("Database", "Schema")
"""Container kinds, outermost first."""


def raw_parents(kind: Kind, spec: SnowflakeSpec) -> tuple[Kind, ...]:
    """Return the kinds of the containers that the spec gives by name, outermost first.

    A container given by reference, and its own container, must exist because the referenced resource is ready.
    """
    raw = []
    for name in reversed(_CONTAINERS[: kind.level.value - 1]):
        if getattr(spec, f"{name.lower()}_ref", None) is not None:
            break
        raw.append(KINDS[name])
    return tuple(reversed(raw))


async def missing_parent(sight: Sight, spec: SnowflakeSpec) -> Stop | None:
    """Check the containers that are given by name, and the object's prerequisite.

    Return a blocker for the first one that is proved absent or is unsuitable. If absence cannot be proved, the CREATE
    is attempted.

    Raises:
        SnowflakeError: A query failed for a reason that would also fail the CREATE.
    """
    for kind in raw_parents(sight.kind, spec):
        target = kind.target(sight.target.parts[: kind.level.value])
        looks = Sight(sight.snowflake, sight.settings, sight.role, kind, target, sight.tag)
        if await _view(looks) is Absence.PROVED:
            field = f"spec.{kind.name.lower()}"
            return Stop(
                Reason.DEPENDENCY_NOT_READY,
                f"{target} isn't there, so that {sight.target} can't be created: create it, correct {field}Name, "
                f"or declare a {kind.name} and name that in {field}Ref",
            )
    return await _unfit_foundation(sight, spec)


async def _unfit_foundation(sight: Sight, spec: SnowflakeSpec) -> Stop | None:
    if sight.kind.foundation is None:
        return None
    name, parts = sight.kind.foundation(sight.target, spec)
    target = KINDS[name].target(parts)
    seen = await _view(Sight(sight.snowflake, sight.settings, sight.role, KINDS[name], target, sight.tag))
    for flag, what in sight.kind.unfit.items():
        if isinstance(seen, Observation) and seen.row.get(flag) == "Y":
            message = f"{target} is {what}: a {sight.kind.name} needs a standard one, so name another"
            return Stop(Reason.VALIDATION_FAILED, message)
    return None


async def missing_sight(sight: Sight) -> Stop | None:
    """Block creation if the role lacks the privilege to see the new object, and so could not update or drop it."""
    privilege = sight.kind.shown_with
    if not privilege or await sight.holds_on_account(privilege):
        return None
    return Stop(
        Reason.NOT_VISIBLE,
        f"{sight.target} isn't created, since role {sight.role} wouldn't see it: run GRANT {privilege} ON "
        f"ACCOUNT TO ROLE {sql.identifier(sight.role)}",
        soon=True,
    )


async def _view(other: Sight) -> Observation | Absence:
    try:
        return await other.view_anyway()
    except SnowflakeError as error:
        if error.error_class is not ErrorClass.PERMISSION:
            raise
        # The CREATE may still be allowed.
        return Absence.UNPROVED
