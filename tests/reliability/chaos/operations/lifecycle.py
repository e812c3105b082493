"""Operations in the life of one object or binding. Each is tested on every template that supports it."""

from __future__ import annotations

from tests.harness import sample_manifests
from tests.harness.claim_records import offered_token
from tests.harness.polling import until
from tests.reliability.chaos.case import CrashCase
from tests.reliability.chaos.operations.operation import (
    KEEPS_EVERYTHING,
    CrashOperation,
    ScenarioVariant,
    create,
    is_available,
)
from tests.reliability.chaos.templates import TEMPLATES


async def _create_unmanaged(case: CrashCase) -> None:
    # An object can be adopted if it was created with the same role, for example by another tool.
    await case.execute_sql(case.template.create_statements(case.parts), case.role)


async def _adopt(case: CrashCase) -> None:
    await case.apply(managementPolicies={"adoptionPolicy": "adopt"}, **(case.template.change() or {}))


async def _update(case: CrashCase) -> None:
    await case.apply(**(case.template.change() or {}))


async def _change_immutable_field(case: CrashCase) -> None:
    await create(case, minimal=True)
    await case.apply(minimal=True, **(sample_manifests.recreating_change(case.template.kind) or {}))
    await until(lambda: case.has_reason("a", "ImmutableField"), "the change to be rejected")


async def _request_costly_change(case: CrashCase) -> None:
    await create(case)
    await _update(case)
    await until(lambda: case.has_reason("a", "ConfirmationRequired"), "the change to be held back")


async def _confirm(case: CrashCase) -> None:
    await case.annotate("a", "confirm", offered_token(case.ready_condition()[1]))


async def _confirm_recreation(case: CrashCase) -> None:
    case.applied["a"].forced = True
    await _confirm(case)


async def _prepare_transfer(case: CrashCase) -> None:
    await create(case)
    await case.annotate("a", "transfer-to", f"{case.lane.name}/{case.name('b')}")
    await case.apply("b")
    await until(lambda: case.has_reason("b", "TransferPending"), "the transfer target to report TransferPending")


async def _create_with_force_destroy(case: CrashCase) -> None:
    await create(case)
    await case.annotate("a", "force-destroy", "true")


_UNCHANGED_BY_OTHERS = (ScenarioVariant.PLAIN, ScenarioVariant.LIMITED_ROLE)

OPERATIONS = (
    CrashOperation(
        "login",
        CrashCase.apply,
        is_available,
        cold_start=True,
        applies_to=lambda each: each is TEMPLATES[0],
        variants=[ScenarioVariant.PLAIN],
    ),
    CrashOperation("create", CrashCase.apply, is_available),
    CrashOperation("adopt", _adopt, is_available, _create_unmanaged, variants=_UNCHANGED_BY_OTHERS),
    CrashOperation("update", _update, is_available, create, applies_to=lambda each: each.change()),
    CrashOperation(
        "confirm",
        _confirm,
        is_available,
        _request_costly_change,
        applies_to=lambda each: any(one.property.cost for one in each.kind.fields if one.name in (each.change() or ())),
        sends_once=True,
    ),
    CrashOperation(
        "recreate",
        _confirm_recreation,
        is_available,
        _change_immutable_field,
        applies_to=lambda each: not each.kind.has_bindings and sample_manifests.recreating_change(each.kind),
    ),
    CrashOperation(
        "transfer",
        CrashCase.delete,
        is_available,
        _prepare_transfer,
        variants=(*_UNCHANGED_BY_OTHERS, ScenarioVariant.REPLACED),
        forbids=KEEPS_EVERYTHING,
        resources=2,
    ),
    CrashOperation("delete", CrashCase.delete, is_available, create),
    CrashOperation(
        "destroy",
        CrashCase.delete,
        is_available,
        _create_with_force_destroy,
        applies_to=lambda each: each.kind.drop.blockers,
    ),
)
