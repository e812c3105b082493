"""A `ReconcilerRig` that reconciles all its resources until nothing changes, for tests that involve several kinds."""

from __future__ import annotations

import itertools
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from copy import deepcopy
from typing import Any, TypeVar
from unittest.mock import AsyncMock

import pytest

from freehold.claims.model import CLAIM, ClaimSpec
from freehold.kube.client import KubeClient
from freehold.kube.objects import Key
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.provider.hosts import SNOWFLAKE_HOSTS
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold_cli.commands.claims.options import RestoreOptions
from freehold_cli.commands.claims.restore import command as restore_command
from freehold_cli.library.planner import session
from freehold_cli.library.planner.request import PlanRequest
from freehold_cli.library.planning.cluster import PlanApi
from freehold_cli.library.planning.output import Plan, PlanEntry
from tests.harness.fakes.emulated_account import ACCOUNT_FACTS, InterceptedClient
from tests.harness.fakes.reconciler import IN_FLIGHT_SECONDS, CrashPoint, ProcessCrashed
from tests.harness.fakes.reconciler_rig import ReconcilerRig

_MAX_ROUNDS = 12


async def plan_entries(
    kube: KubeClient | None, manifests: Sequence[Mapping[str, Any]], **options: Any
) -> list[PlanEntry]:
    """Return the Snowflake entries of `freehold plan`. `options` are the fields of `PlanRequest`."""
    return list((await _plan(kube, manifests, **options)).entries)


async def _plan(kube: KubeClient | None, manifests: Sequence[Mapping[str, Any]], **options: Any) -> Plan:
    """Without a base, the default is `--all`. Otherwise a plan of applied manifests would not read the account."""
    options.setdefault("plans_all", "base" not in options)
    request = PlanRequest(manifests, options.pop("policy", LoginPolicy(SNOWFLAKE_HOSTS)), **options)
    return await session.plan_snowflake(PlanApi(kube), request)


class AfterWrite(CrashPoint):
    """A crash point that counts only writes."""

    def before(self) -> None:
        pass

    def after(self) -> None:
        self.count += 1
        super().after()


class Estate(ReconcilerRig):
    """The resources of one namespace."""

    @property
    def keys(self) -> list[Key]:
        """The stored resources of Snowflake kinds."""
        bodies = (each for each in self.kube.objects.values() if each["kind"] in KINDS)
        return [Key(each["kind"], "n", each["metadata"]["name"]) for each in bodies]

    @property
    def claim_specs(self) -> list[ClaimSpec]:
        return [ClaimSpec.model_validate(each.spec) for each in self.claims]

    @property
    def errors(self) -> dict[str, str]:
        """The `sync_error` of each resource that has one, by name."""
        return {key.name: error for key in self.keys if (error := self.sync_error(key))}

    def key(self, name: str) -> Key:
        return next(each for each in self.keys if each.name == name)

    def edit(self, resource: Key | str, /, **changes: Any) -> Key:
        """Change spec fields of a resource. None removes a field."""
        stored = self.stored(key := resource if isinstance(resource, Key) else self.key(resource))
        spec: Mapping[str, Any] = {**stored["spec"], **changes}
        stored["spec"] = {name: value for name, value in spec.items() if value is not None}
        stored["metadata"]["generation"] += 1
        return key

    async def settle(self, keys: Iterable[Key] | None = None) -> list[str]:
        """Reconcile the resources, by default all, until two rounds change nothing. Return the write statements."""
        sent: list[str] = []
        quiet = 0
        for _ in range(_MAX_ROUNDS):
            before = self._state()
            for key in self.keys if keys is None else keys:
                sent += await self.reconcile(key)
            await self.follow_pointers()
            self.seconds += IN_FLIGHT_SECONDS
            quiet = quiet + 1 if self._state() == before else 0
            if quiet > 1 or (
                quiet and not any(self._has_conditions(key) and self.sync_error(key) for key in self.keys)
            ):
                return sent
        raise AssertionError(f"the resources do not settle: {self.errors}")

    async def settle_until(self, point: AfterWrite) -> list[str]:
        """Settle until the crash, and return the write statements that were sent."""
        sent: list[str] = []

        def before_write(text: str) -> None:
            sent.append(text)
            if point.count + 1 == point.at:
                self.sql(text, self.role)
            point.after()

        self.kube.crash_point, self.before_write = point, before_write
        with suppress(ProcessCrashed):
            await self.settle()
        self.kube.crash_point, self.before_write = CrashPoint(0, done=False), lambda _text: None
        return sent

    async def plan(self, specs: Mapping[Key, Mapping[str, Any]], *, prune: bool = False) -> list[PlanEntry]:
        """Return the entries of `freehold plan` for these manifests."""
        return list((await self.whole_plan(specs, prune=prune)).entries)

    async def whole_plan(
        self,
        specs: Mapping[Key, Mapping[str, Any]],
        new_client: Callable[..., SnowflakeClient] | None = None,
        **options: Any,
    ) -> Plan:
        """Return the result of `freehold plan` for these manifests.

        `new_client` replaces the class of its Snowflake client. `options` are the fields of `PlanRequest`.
        """
        manifests = [
            {"kind": key.kind, "metadata": {"name": key.name, "namespace": "n"}, "spec": deepcopy(dict(spec))}
            for key, spec in specs.items()
        ]
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(session, "SnowflakeClient", new_client or (lambda *_, **__: self.client()))
            patch.setenv("SNOWFLAKE_USER", "READER")
            patch.setenv("SNOWFLAKE_PASSWORD", "password")
            return await _plan(self.kube, manifests, **options)

    async def restore(self, **options: Any) -> list[str]:
        """Run `freehold claims restore --yes`, and return its write statements. `options` are `RestoreOptions`."""
        self._written = []
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(restore_command, "SnowflakeClient", lambda *_, **__: self.client())
            # The identities of the rig have a shorter key than the emulator's account.
            patch.setattr(InterceptedClient, "verify", AsyncMock(return_value=ACCOUNT_FACTS))
            patch.setenv("SNOWFLAKE_USER", "ADMIN")
            patch.setenv("SNOWFLAKE_PASSWORD", "password")
            await restore_command.restore(RestoreOptions(**{"yes": True, **options}), self.kube)
        return self._written

    def lose_claims(self) -> None:
        """Delete all claims."""
        for each in self.claims:
            self.kube.remove(CLAIM.path, each.name)

    def _has_conditions(self, key: Key) -> bool:
        return "conditions" in self.stored(key).get("status", {})

    def _state(self) -> object:
        claims = [each.with_lifecycle(create_attempt=None) for each in self.claim_specs]
        return claims, [(key, self._has_conditions(key) and self.sync_error(key)[:30]) for key in self.keys]


E = TypeVar("E", bound=Estate)


async def crashed_estates(prepare: Callable[[], Awaitable[E]]) -> AsyncIterator[tuple[E, list[str]]]:
    """Yield an estate and the statements sent so far, for a crash after each write of an operation.

    A crash before a write leaves the same state as one after the previous write.

    Args:
        prepare: Returns a new estate with a change that is not reconciled yet.
    """
    for at in itertools.count(1):
        estate, point = await prepare(), AfterWrite(at, done=True)
        sent = await estate.settle_until(point)
        if not point.reached:
            assert sent, "the operation sends no statement"
            return
        yield estate, sent
