"""Runs the reconciler against the emulator's engine in one process, for tests of Snowflake's behavior."""

from __future__ import annotations

import asyncio
import itertools
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

from freehold import sql
from freehold.claims import CLAIM
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.registry import KINDS
from freehold.kube.objects import Key, Object
from freehold.snowflake.driver import STATEMENT_TIMEOUT, StatementResult
from freehold.sql import Sql
from freehold_controllers.reconciler.attempts import InFlightStatements
from freehold_controllers.reconciler.reconcile import ManagedReconciler
from freehold_controllers.runtime.work import RetryableError
from freehold_devstack.snowflake.engine import Engine
from freehold_devstack.snowflake.seed import SeedAccount
from tests.model.account import OURS, Direct, Wire
from tests.model.statements import READS, Client
from tests.unit.reconciler.world import ACCOUNT, DEFINITIONS, Api, Copies, Fuse, services


class Rig:
    """Reconciles the resources of one namespace, whose ProviderConfig uses the role R.

    Attributes:
        kube: The in-memory API server.
        role, warehouse: Used by new sessions.
        before_write: Called with each write statement. It may raise.
        seconds: The clock that determines when in-flight statements time out.
        events: Reason and note of each Event so far.
        cached_kinds: Kinds for which the controller has an informer cache.
    """

    def __init__(self, statements: Iterable[str], *accounts: SeedAccount) -> None:
        """Set up the account and the ProviderConfig.

        Args:
            statements: Run first, as ACCOUNTADMIN. They must create the role.
            accounts: Initial accounts, of which Freehold uses the first. One empty account by default.
        """
        self._engine = Engine(clock=itertools.count(1_800_000_000, 0.001).__next__)
        self._engine.add_accounts(*(accounts or [SeedAccount()]))
        for each in statements:
            self.sql(each)
        self.kube = Api(Fuse(0, done=False))
        self.before: Callable[[str], None] = lambda _text: None
        self.role, self.warehouse = OURS, ""
        self._written: list[str] = []
        self.seconds = 0.0
        self.events: list[tuple[str, str]] = []
        self.watched: tuple[str, ...] = ()
        self._attempts = InFlightStatements(STATEMENT_TIMEOUT, lambda: self.seconds)
        self.provide()

    def provide(self, **spec: Any) -> None:
        """Apply the ProviderConfig."""
        config = {"account": "O-A", "authenticationType": "KeyPair", "role": OURS, **spec}
        self.kube.put(PROVIDER_CONFIG.path, "default", "n", spec=config, status={"account": ACCOUNT.model_dump()})

    def sql(self, statement: str, role: str = "ACCOUNTADMIN") -> list[Mapping[str, Any]]:
        """Run a statement outside of Freehold."""
        return list(self._engine.run_as(statement, role=role).records())

    async def connect(self) -> Wire:
        wire = Direct(self._engine, self.role)
        if self.warehouse:
            await wire.execute(sql.sql("USE WAREHOUSE {name}", name=sql.identifier(self.warehouse)))
        return wire

    def client(self) -> Client:
        """Return a new Snowflake client, as after a process restart."""
        return Client(self, self._execute, itertools.count(0.0, 0.001).__next__)

    def apply(self, kind: str, name: str, spec: Mapping[str, Any], **metadata: Any) -> Key:
        path = KINDS[kind].resource.path
        self.kube.put(DEFINITIONS, f"{path.plural}.{path.group}")
        self.kube.put(path, name, "n", metadata={"generation": 1, **metadata}, spec=dict(spec))
        return Key(kind, "n", name)

    def stored(self, key: Key) -> dict[str, Any]:
        """Return the mutable stored resource, or an empty dictionary if it does not exist."""
        return self.kube.objects.get((KINDS[key.kind].resource.path.plural, "n", key.name), {})

    def delete(self, key: Key) -> Key:
        self.stored(key)["metadata"]["deletionTimestamp"] = "2026-11-30T13:00:00Z"
        return key

    async def work(self, *keys: Key, read_only: bool = False, together: bool = False) -> list[str]:
        """Reconcile each resource once, sequentially or concurrently, and return the successful write statements."""
        self._written = []
        async with self.client() as client:
            found = services(self.kube, client, lambda: 0.0, self.events, read_only=read_only)
            copies = {kind: Copies(self.kube, KINDS[kind].resource.path) for kind in self.watched}
            for copy in copies.values():
                copy.synced.set()
            for each in self.claims:
                found.claim_index.on_change(None, each)
            reconcile = ManagedReconciler(
                replace(found, in_flight=self._attempts, reflectors={**found.reflectors, **copies})
            )

            async def one_pass(key: Key) -> None:
                with suppress(RetryableError):
                    await reconcile(key)

            for some in [keys] if together else zip(keys):
                await asyncio.gather(*map(one_pass, some))
        return self._written

    def trouble(self, key: Key) -> str:
        """Return the reason and message of a resource that is not in sync, or "" if it is."""
        (synced,) = (each for each in self.stored(key)["status"]["conditions"] if each["type"] == "Synced")
        return "" if synced["status"] == "True" else f"{synced['reason']}: {synced['message']}"

    @property
    def claims(self) -> list[Object]:
        return [Object(body) for body in self.kube.objects.values() if body["kind"] == CLAIM.kind]

    async def _execute(self, wire: Wire, statement: Sql, query_tag: str) -> StatementResult:
        if statement.text.startswith((*READS, "LIST")):
            return await wire.execute(statement, query_tag)
        await asyncio.sleep(0)  # let other reconciles run while a statement is in flight
        self.before(statement.text)
        result = await wire.execute(statement, query_tag)
        self._written.append(statement.text)
        return result
