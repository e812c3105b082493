"""User operations that the crash test interrupts."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from tests.chaos import samples
from tests.chaos.case import Case
from tests.chaos.specimens import SPECIMENS, Specimen
from tests.chaos.waiting import until


@dataclass(frozen=True)
class Operation:
    """A user operation on a resource.

    Attributes:
        act: Performs the operation.
        done: True once the controller has completed it.
        prepare: Sets up the initial state.
        cold_start: The process starts only after `act`, and crashes at requests shared by all resources.
        adopts: The operation adopts any existing object with the name.
        applies_to: True for the templates that support the operation.
    """

    name: str
    act: Callable[[Case], Awaitable[None]]
    done: Callable[[Case], bool]
    prepare: Callable[[Case], Awaitable[None]] | None = None
    fresh: bool = False
    adopts: bool = False
    fits: Callable[[Specimen], object] = lambda _specimen: True


def _exists(case: Case) -> bool:
    return _says(case, "a", "Available")


def _says(case: Case, resource: str, reason: str) -> bool:
    return case.ready(resource)[0] == reason


def _gone(case: Case) -> bool:
    return case.get() is None


async def _made(case: Case, *, bare: bool = False) -> None:
    await case.apply(bare=bare)
    await until(lambda: _exists(case), "the object to be made")


async def _foreign(case: Case) -> None:
    # An object can be adopted if it was created with the same role, for example by another tool.
    await case.send(case.specimen.make(case.parts), case.role)


async def _adopt(case: Case) -> None:
    await case.apply(managementPolicies={"adoptionPolicy": "adopt"}, **(case.specimen.change() or {}))


async def _change(case: Case) -> None:
    await case.apply(**(case.specimen.change() or {}))


async def _refused(case: Case) -> None:
    await _made(case, bare=True)
    await case.apply(bare=True, **(samples.recreating_change(case.specimen.kind) or {}))
    await until(lambda: _says(case, "a", "ImmutableField"), "the change to be refused")


async def _order(case: Case) -> None:
    (order,) = re.findall(r"freehold.dev/force-new: (\w+)", case.ready()[1])
    await case.annotate("a", "force-new", order)


async def _with_heir(case: Case) -> None:
    await _made(case)
    await case.annotate("a", "hand-over-to", f"{case.lane.name}/{case.name('b')}")
    await case.apply("b")
    await until(lambda: _says(case, "b", "AwaitingHandOver"), "the heir to wait")


def _inherited(case: Case) -> bool:
    return _gone(case) and _says(case, "b", "Available")


async def _doomed(case: Case) -> None:
    await _made(case)
    await case.annotate("a", "force-destroy", "true")


OPERATIONS = (
    Operation("log-in", Case.apply, _exists, fresh=True, fits=lambda each: each is SPECIMENS[0]),
    Operation("create", Case.apply, _exists),
    Operation("adopt", _adopt, _exists, _foreign, adopts=True),
    Operation("update", _change, _exists, _made, fits=lambda each: each.change()),
    Operation("force-new", _order, _exists, _refused, fits=lambda each: samples.recreating_change(each.kind)),
    Operation("hand-over", Case.delete, _inherited, _with_heir),
    Operation("delete", Case.delete, _gone, _made),
    Operation("destroy", Case.delete, _gone, _doomed, fits=lambda each: each.kind.content),
)
