"""Runs `freehold plan` on the cluster and the account of a run."""

from __future__ import annotations

import asyncio
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from unittest.mock import patch

from freehold.base.clock import monotonic
from freehold.base.sql import Sql
from freehold.kube.memory import MemoryApi, deep_copy
from freehold.snowflake.client.effects import Created, Granted, Revoked
from freehold_cli.library.dry_run.client import DryRunClient
from freehold_cli.library.planner import session
from freehold_cli.library.planning.output import PlanEntry
from tests.harness.fakes.clock import virtual_time
from tests.harness.fakes.emulated_account import InterceptedClient
from tests.harness.fakes.estate import plan_entries
from tests.reliability.model.estate.account import EstateAccount
from tests.reliability.model.estate.plans.effects import NamedGrant


@dataclass(frozen=True, slots=True)
class Planned:
    """The entries of a plan, and their statements in the order in which the dry run has recorded them."""

    entries: Sequence[PlanEntry]
    statements: Sequence[str]

    @property
    def grants(self) -> set[NamedGrant]:
        """The grants in the effects of the entries."""
        effects = (each for entry in self.entries for each in entry.effects if isinstance(each, Granted | Revoked))
        return {
            NamedGrant(isinstance(each, Granted), grant.privilege, grant.parts, each.grantee.parts)
            for each in effects
            for grant in each.grants
        }


def plan(
    kube: MemoryApi | None, account: EstateAccount, manifests: Sequence[Mapping[str, Any]], **options: Any
) -> Planned:
    """Return a plan, and assert that it has written nothing. `options` are the fields of `PlanRequest`."""
    recorded, execute, copy = list[str](), DryRunClient.execute, account.copy()
    stored = deep_copy(kube.objects) if kube else None

    async def record(client: DryRunClient, settings: Any, statement: Sql, *arguments: Any, **keywords: Any) -> Any:
        result = await execute(client, settings, statement, *arguments, **keywords)
        recorded.append(statement.for_review)
        return result

    def connect(*_: object, **__: object) -> InterceptedClient:
        return InterceptedClient(copy, lambda connection, query, tag: connection.execute(query, tag), monotonic)

    with (
        virtual_time() as clock,
        patch.object(session, "SnowflakeClient", connect),
        patch.object(DryRunClient, "execute", record),
        patch.dict(os.environ, SNOWFLAKE_USER="U", SNOWFLAKE_TOKEN="token"),
    ):
        clock.elapsed = account.elapsed
        entries = asyncio.run(plan_entries(kube, deep_copy(manifests), **options))
    assert kube is None or kube.objects == stored, "the plan has written to the cluster"
    written = [each.text for each in copy.journal.since() if not each.is_read_only]
    assert not written, f"the plan has written to the account: {written}"
    shown = [statement for each in entries for statement in each.statements]
    # The denial for a login name in use omits the CREATE, which the controller sends and Snowflake rejects.
    refused = (each for entry in entries if "is in use by user" in entry.reason for each in entry.effects)
    shown += (
        each.kind.build_create(each.target, each.spec).for_review for each in refused if isinstance(each, Created)
    )
    ordered = [shown.pop(shown.index(each)) for each in recorded if each in shown]
    return Planned(entries, [*ordered, *shown])
