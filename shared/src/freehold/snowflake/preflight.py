"""Read-only checks before CREATE and DROP, and the statements that must accompany a DROP."""

from __future__ import annotations

from freehold import sql
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.registry import KINDS
from freehold.lifecycle.decision import Absence, Blocked
from freehold.lifecycle.reasons import Reason
from freehold.observation import Observation
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.sight import Observer

_CONTAINER_KINDS = ("Database", "Schema")
"""Container kinds, outermost first."""


def parents_given_by_name(kind: Kind, spec: SnowflakeSpec) -> tuple[Kind, ...]:
    """Return the kinds of the containers that the spec gives by name, outermost first.

    A container given by reference, and its own container, must exist because the referenced resource is ready.
    """
    parents = []
    for name in reversed(_CONTAINER_KINDS[: kind.level.value - 1]):
        if getattr(spec, f"{name.lower()}_ref", None) is not None:
            break
        parents.append(KINDS[name])
    return tuple(reversed(parents))


async def check_parents(observer: Observer, spec: SnowflakeSpec) -> Blocked | None:
    """Check the containers that are given by name, and the object's prerequisite.

    Return a blocker for the first one that is proved absent or is unsuitable. If absence cannot be proved, the CREATE
    is attempted.

    Raises:
        SnowflakeError: A query failed for a reason that would also fail the CREATE.
    """
    for kind in parents_given_by_name(observer.kind, spec):
        target = kind.target(observer.target.parts[: kind.level.value])
        parent_observer = Observer(observer.snowflake, observer.settings, observer.role, kind, target, observer.tag)
        if await _observe_if_permitted(parent_observer) is Absence.PROVED:
            field = f"spec.{kind.name.lower()}"
            return Blocked(
                Reason.DEPENDENCY_NOT_READY,
                f"{target} isn't there, so that {observer.target} can't be created: create it, correct {field}Name, "
                f"or declare a {kind.name} and name that in {field}Ref",
            )
    return await _check_prerequisite(observer, spec)


async def _check_prerequisite(observer: Observer, spec: SnowflakeSpec) -> Blocked | None:
    if observer.kind.foundation is None:
        return None
    name, parts = observer.kind.foundation(observer.target, spec)
    target = KINDS[name].target(parts)
    observed = await _observe_if_permitted(
        Observer(observer.snowflake, observer.settings, observer.role, KINDS[name], target, observer.tag)
    )
    for flag, description in observer.kind.unfit.items():
        if isinstance(observed, Observation) and observed.row.get(flag) == "Y":
            message = f"{target} is {description}: a {observer.kind.name} needs a standard one, so name another"
            return Blocked(Reason.VALIDATION_FAILED, message)
    return None


async def missing_show_privilege(observer: Observer) -> Blocked | None:
    """Block creation if the role lacks the privilege to see the new object, and so could not update or drop it."""
    privilege = observer.kind.shown_with
    if not privilege or await observer.has_account_privilege(privilege):
        return None
    return Blocked(
        Reason.NOT_VISIBLE,
        f"{observer.target} isn't created, since role {observer.role} wouldn't see it: run GRANT {privilege} ON "
        f"ACCOUNT TO ROLE {sql.identifier(observer.role)}",
        retryable=True,
    )


async def _observe_if_permitted(observer: Observer) -> Observation | Absence:
    try:
        return await observer.observe_ignoring_parent()
    except SnowflakeError as error:
        if error.error_class is not ErrorClass.PERMISSION:
            raise
        # The CREATE may still be allowed.
        return Absence.UNPROVED
