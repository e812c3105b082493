"""Operations with the registry on. The marker steps are the same for all kinds, so each domain tests one."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from freehold.base.identity import digest
from freehold.snowflake.provider.config import RegistrySpec
from freehold.snowflake.registry.markers import Fence, Installation, Marker, build_create, build_update, fence_name
from tests.harness.polling import until
from tests.harness.tenants.clusters import REGISTRY
from tests.reliability.chaos import markers
from tests.reliability.chaos.case import CrashCase
from tests.reliability.chaos.operations import lifecycle, succession
from tests.reliability.chaos.operations.operation import (
    CrashOperation,
    RegistryUse,
    ScenarioVariant,
    create,
    is_available,
)

_PLAIN = (ScenarioVariant.PLAIN,)
_ALSO_REPLACED = (*_PLAIN, ScenarioVariant.REPLACED)
_ON_OBJECTS = "CREATE |ALTER |DROP "


def _marked(name: str, templates: Collection[str], variants: Collection[ScenarioVariant] = _PLAIN) -> CrashOperation:
    """Return an operation of another module with the registry on."""
    (operation,) = (each for each in (*lifecycle.OPERATIONS, *succession.OPERATIONS) if each.name == name)
    return replace(
        operation,
        name=f"marked-{name}",
        registry=RegistryUse.ON,
        applies_to=lambda each: each.name in templates,
        variants=variants,
    )


async def _create_and_abandon(case: CrashCase) -> None:
    await create(case)
    await case.annotate("a", "abandon-on-delete", "true")


async def _change_nothing(_case: CrashCase) -> None:
    """The option of the next process turns the registry on."""


async def _take_over(case: CrashCase) -> None:
    """Give the marker to a fenced installation, and apply the manifest to a cluster without claims."""
    emulator, registry = case.env.emulator, RegistrySpec.model_validate(REGISTRY)
    old = Installation(id=digest(case.token)[: len(case.installation_id)], name=case.token)
    fence = Fence(installation=old, successor=Installation(id=case.installation_id, name="new"))
    statements = [
        build_update(registry, name, Marker.model_validate({**each, "installation": old}))
        for name, each in (await markers.read_views(emulator, case.token)).items()
    ]
    for each in (*statements, build_create(registry, fence_name(old.id), fence)):
        await markers.execute_in_registry(emulator, each.text)
    await case.env.clear(case.lane, case.claims())
    await until(lambda: not case.existing() and not case.claims(), "the cache to be updated")
    await case.apply()


OPERATIONS = (
    _marked("create", ("Warehouse", "Table"), _ALSO_REPLACED),
    _marked("adopt", ("Warehouse",)),
    _marked("rename", ("Warehouse", "Table"), _ALSO_REPLACED),
    _marked("recreate", ("Warehouse",)),
    _marked("transfer", ("Warehouse",)),
    _marked("orphan", ("Table",)),
    _marked("bind", ("Table",)),
    _marked("delete", ("Warehouse", "Table"), _ALSO_REPLACED),
    replace(_marked("delete", ("Warehouse",)), name="marked-abandon", prepare=_create_and_abandon, forbids=_ON_OBJECTS),
    *(
        CrashOperation(
            name,
            act,
            is_available,
            create,
            applies_to=lambda each: each.name == "Warehouse",
            variants=_PLAIN,
            forbids=_ON_OBJECTS,
            registry=registry,
        )
        for name, act, registry in (
            ("marked-turn-on", _change_nothing, RegistryUse.TURNED_ON),
            ("marked-takeover", _take_over, RegistryUse.RESTARTED),
        )
    ),
)
