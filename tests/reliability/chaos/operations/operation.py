"""The description of a user operation, and the steps that several operations share."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection
from dataclasses import dataclass
from enum import Enum, StrEnum, auto

from tests.harness.polling import until
from tests.reliability.chaos.case import CrashCase
from tests.reliability.chaos.lane import Provider
from tests.reliability.chaos.templates import ResourceTemplate

KEEPS_EVERYTHING = r"CREATE |DROP |REVOKE |ALTER .* (UNSET|DROP) "
"""Forbidden statements of an operation that neither creates nor removes anything."""


class ScenarioVariant(StrEnum):
    """Additional circumstances of a scenario. Another user acts while no controller is running."""

    PLAIN = "plain"
    """The role sees all objects, and there are no external changes."""
    REPLACED = "replaced"
    """Another user replaces the object, or sets another value for the binding."""
    REBUILT = "rebuilt"
    """Another user runs CREATE OR REPLACE on the objects that the bindings are on, which removes the bindings."""
    COPY_GRANTS = "copy-grants"
    """Like `REBUILT`, but with COPY GRANTS, which gives the grants a new creation time."""
    LIMITED_ROLE = "limited-role"
    """The role cannot see all objects, so it cannot prove that an object is absent."""

    @property
    def rebuilds(self) -> bool:
        return self in (ScenarioVariant.REBUILT, ScenarioVariant.COPY_GRANTS)


class RegistryUse(Enum):
    """The use of the registry in an operation."""

    OFF = auto()
    ON = auto()
    RESTARTED = auto()
    """No process runs during `act`. The next one compares all markers with the claims."""
    TURNED_ON = auto()
    """Like `RESTARTED`, but the registry is off during `prepare`."""


@dataclass(frozen=True)
class CrashOperation:
    """A user operation on one or several resources.

    Attributes:
        act: Performs the operation.
        done: True once the controllers have completed it.
        prepare: Sets up the initial state.
        cold_start: The process starts only after `act`, and crashes at requests shared by all resources.
        applies_to: True for the templates that the operation is tested on.
        variants: The variants to test, where the template has them.
        provider: The deletion settings of the resources' ProviderConfig.
        forbids: Regular expression for the statements that the operation must not cause, with or without a crash.
        sends_once: A crash must not cause any statement to succeed again, unless the first one was still in flight.
        resources: Number of resources. The requests of several resources differ between runs, but the outcome does not.
        both_controllers: The resources belong to both domains.
    """

    name: str
    act: Callable[[CrashCase], Awaitable[None]]
    done: Callable[[CrashCase], bool]
    prepare: Callable[[CrashCase], Awaitable[None]] | None = None
    cold_start: bool = False
    applies_to: Callable[[ResourceTemplate], object] = lambda _template: True
    variants: Collection[ScenarioVariant] = tuple(ScenarioVariant)
    provider: Provider = Provider.DELETE
    forbids: str | None = None
    sends_once: bool = False
    resources: int = 1
    both_controllers: bool = False
    registry: RegistryUse = RegistryUse.OFF

    @property
    def uses_registry(self) -> bool:
        return self.registry is not RegistryUse.OFF

    @property
    def restarts(self) -> bool:
        """True if the process starts only after `act`. Its first requests serve all runs, so a round has only one."""
        return self.cold_start or self.registry in (RegistryUse.RESTARTED, RegistryUse.TURNED_ON)


def is_available(case: CrashCase) -> bool:
    """Return True if the deleted resources are gone, and all others are Ready."""
    return all(
        case.get(name) is None if each.deleted else case.has_reason(name, "Available")
        for name, each in case.applied.items()
    )


def is_renamed_from(case: CrashCase, name: str) -> bool:
    """Return True if the resources are Ready, and all claims have followed the rename of the object `name`."""
    if not is_available(case):
        return False
    claims = [each.spec for each in case.claims()]
    pending = any("rename" in each or "pointer" in each for each in claims)
    return not pending and any(each.get("previousName") == name for each in claims)


async def wait_until_available(case: CrashCase) -> None:
    await until(lambda: is_available(case), "the resources to be ready or deleted")


async def create(case: CrashCase, *, minimal: bool = False) -> None:
    """Apply the template, and wait until it is Ready."""
    await case.apply(minimal=minimal)
    await wait_until_available(case)
