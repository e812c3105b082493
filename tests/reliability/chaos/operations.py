"""User operations that the crash test interrupts."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from tests.harness import sample_manifests
from tests.harness.polling import until
from tests.reliability.chaos.case import CrashCase
from tests.reliability.chaos.templates import TEMPLATES, ResourceTemplate


@dataclass(frozen=True)
class CrashOperation:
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
    act: Callable[[CrashCase], Awaitable[None]]
    done: Callable[[CrashCase], bool]
    prepare: Callable[[CrashCase], Awaitable[None]] | None = None
    cold_start: bool = False
    adopts: bool = False
    applies_to: Callable[[ResourceTemplate], object] = lambda _template: True


def _is_available(case: CrashCase) -> bool:
    return _has_reason(case, "a", "Available")


def _has_reason(case: CrashCase, resource: str, reason: str) -> bool:
    return case.ready_condition(resource)[0] == reason


def _is_deleted(case: CrashCase) -> bool:
    return case.get() is None


async def _create(case: CrashCase, *, minimal: bool = False) -> None:
    await case.apply(minimal=minimal)
    await until(lambda: _is_available(case), "the object to be created")


async def _create_unmanaged(case: CrashCase) -> None:
    # An object can be adopted if it was created with the same role, for example by another tool.
    await case.execute_sql(case.template.create_statements(case.parts), case.role)


async def _adopt(case: CrashCase) -> None:
    await case.apply(managementPolicies={"adoptionPolicy": "adopt"}, **(case.template.change() or {}))


async def _update(case: CrashCase) -> None:
    await case.apply(**(case.template.change() or {}))


async def _change_immutable_field(case: CrashCase) -> None:
    await _create(case, minimal=True)
    await case.apply(minimal=True, **(sample_manifests.recreating_change(case.template.kind) or {}))
    await until(lambda: _has_reason(case, "a", "ImmutableField"), "the change to be rejected")


async def _confirm_force_new(case: CrashCase) -> None:
    (spec_hash,) = re.findall(r"freehold.dev/force-new=(\w+)", case.ready_condition()[1])
    await case.annotate("a", "force-new", spec_hash)


async def _prepare_transfer(case: CrashCase) -> None:
    await _create(case)
    await case.annotate("a", "transfer-to", f"{case.lane.name}/{case.name('b')}")
    await case.apply("b")
    await until(lambda: _has_reason(case, "b", "TransferPending"), "the transfer target to report TransferPending")


def _is_transferred(case: CrashCase) -> bool:
    return _is_deleted(case) and _has_reason(case, "b", "Available")


async def _create_with_force_destroy(case: CrashCase) -> None:
    await _create(case)
    await case.annotate("a", "force-destroy", "true")


OPERATIONS = (
    CrashOperation(
        "login", CrashCase.apply, _is_available, cold_start=True, applies_to=lambda each: each is TEMPLATES[0]
    ),
    CrashOperation("create", CrashCase.apply, _is_available),
    CrashOperation("adopt", _adopt, _is_available, _create_unmanaged, adopts=True),
    CrashOperation("update", _update, _is_available, _create, applies_to=lambda each: each.change()),
    CrashOperation(
        "force-new",
        _confirm_force_new,
        _is_available,
        _change_immutable_field,
        applies_to=lambda each: sample_manifests.recreating_change(each.kind),
    ),
    CrashOperation("transfer", CrashCase.delete, _is_transferred, _prepare_transfer),
    CrashOperation("delete", CrashCase.delete, _is_deleted, _create),
    CrashOperation(
        "destroy",
        CrashCase.delete,
        _is_deleted,
        _create_with_force_destroy,
        applies_to=lambda each: each.kind.drop.blockers,
    ),
)
