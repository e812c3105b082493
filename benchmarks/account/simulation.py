"""Both Snowflake controllers in one process and in virtual time, with the emulator's engine as their account.

The controllers run from their entry point `serve`, with their watches, queues, timers, Leases and rate limits. Each
domain has its own caches and sessions, as with the chart's defaults. Only the driver, the API server and the health
endpoints are replaced. The webhook sees only the edits that are passed to `Simulation.admit`.
"""

from __future__ import annotations

import asyncio
import base64
import random
import re
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import asynccontextmanager, contextmanager, nullcontext
from dataclasses import dataclass, field, replace
from datetime import timedelta
from pathlib import Path
from typing import Any, TypeVar
from unittest.mock import patch

from benchmarks.account.api_server import ApiServer
from benchmarks.estate import SEED, STATEMENT_SECONDS
from benchmarks.harness.installation import ROLE, USER
from freehold.admission.result import ALLOWED
from freehold.api.annotations import RECONCILE_NOW
from freehold.api.resource import Domain, ResourceType
from freehold.base.clock import monotonic
from freehold.base.sql import Sql
from freehold.catalog.conflicts import OwnerDetail
from freehold.catalog.resolve import resolve_holder
from freehold.claims.store import ClaimStore
from freehold.kube.client import KubeClient
from freehold.kube.conditions import get_conditions
from freehold.kube.objects import NAMESPACES, ROLE_BINDINGS, SECRETS, Key, Object
from freehold.kube.probes import Endpoints
from freehold.snowflake.client.driver import STATEMENT_TIMEOUT, Connection, StatementResult
from freehold.snowflake.client.rate_limiter import RateLimits
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.provider.config import DEFAULT_ACCOUNT_RATE_LIMIT, PROVIDER_CONFIG
from freehold.snowflake.provider.hosts import SNOWFLAKE_HOSTS
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold.snowflake.sql.script import ScriptPolicy
from freehold_cli.library.planner.online import plan_request
from freehold_cli.library.planner.request import PlanRequest
from freehold_cli.library.planning.output import Plan
from freehold_controllers.runtime.settings import ControllerOptions
from freehold_controllers.snowflake.main import serve
from freehold_devstack.snowflake.catalog.store import RecordChange
from freehold_devstack.snowflake.engine.engine import Engine
from freehold_devstack.snowflake.engine.seed import Seed
from freehold_webhook.admission import AdmissionValidator
from freehold_webhook.review import AdmissionRequest
from tests.harness.fakes.clock import VirtualClock, virtual_time
from tests.harness.fakes.emulated_account import DirectConnection
from tests.harness.tenants.seed import PASSWORD

T = TypeVar("T")

NAMESPACE = "bench"
WAREHOUSE = "FREEHOLD"
"""The warehouse of the ProviderConfig. It suspends after 60 seconds."""

_READY_TIMEOUT_SECONDS = 3600
_NAME_OR_VALUE = re.compile(r"""(?:"[^"]*"\.)*"[^"]*"|'(?:[^'\\]|\\.)*'|\b\d+\b""")
_SHAPE_WIDTH = 70


def shape_of(statement: str) -> str:
    """Return the start of a statement, without its quoted names and its values."""
    return _NAME_OR_VALUE.sub("?", statement)[:_SHAPE_WIDTH]


@dataclass
class Cost:
    """The consumption of the controllers in a period.

    Attributes:
        statements, rows, warehouse_seconds: As metered by the emulator.
        shapes: The statements by their text without names and values.
        writes: The text of each statement that changes the account.
        api_writes: The writes to the API server, by plural.
    """

    statements: int = 0
    rows: int = 0
    warehouse_seconds: int = 0
    shapes: Counter[str] = field(default_factory=Counter)
    writes: list[str] = field(default_factory=list)
    api_writes: Counter[str] = field(default_factory=Counter)

    def require_no_writes(self) -> None:
        """Raise RuntimeError if a statement has changed the account."""
        if self.writes:
            raise RuntimeError(f"{len(self.writes)} statements changed the idle account, such as {self.writes[0]}")

    def breakdown(self, factor: float = 1, limit: int = 20) -> dict[str, float]:
        """Return the most frequent shapes, the sum of the others and the rows, each multiplied by `factor`."""
        counts = dict(self.shapes.most_common(limit))
        if others := self.statements - sum(counts.values()):
            counts["other statements"] = others
        counts["rows in all results"] = self.rows
        return {label: count * factor for label, count in counts.items()}


class _Connection(DirectConnection):
    """A connection of Freehold's user. The account executes a statement in the middle of its round trip."""

    lost = False
    oauth_issuer = ""

    async def execute(
        self, statement: Sql, query_tag: str | None = None, _timeout: timedelta | None = None
    ) -> StatementResult:
        await asyncio.sleep(STATEMENT_SECONDS / 2)
        try:
            return await super().execute(statement, query_tag)
        finally:
            await asyncio.sleep(STATEMENT_SECONDS / 2)

    async def find_storage(self) -> bool:
        """Return False: results are never in cloud storage, so a plan does not have to log in again."""
        return False


class Simulation:
    """An account with Freehold's user and warehouse, and a cluster with one namespace and its ProviderConfig."""

    def __init__(self, clock: VirtualClock) -> None:
        self._clock = clock
        self.api = ApiServer()
        self._engine = Engine(clock=clock.unix_time)
        self._engine.add_accounts(*Seed.model_validate(SEED).accounts)
        self.sql(f"CREATE WAREHOUSE {WAREHOUSE} AUTO_SUSPEND = 60 INITIALLY_SUSPENDED = TRUE")
        self.api.put(NAMESPACES, NAMESPACE)
        self.api.put(ROLE_BINDINGS, "freehold-secrets", NAMESPACE)
        self.api.put(SECRETS, "default", NAMESPACE, data={"password": base64.b64encode(PASSWORD.encode()).decode()})
        spec = {
            "account": "FREEHOLD-DEVSTACK",
            "user": USER,
            "role": ROLE,
            "warehouse": WAREHOUSE,
            "authenticationType": "UsernamePassword",
            "credentials": {"secretRef": {"name": "default", "key": "password"}},
        }
        self.apply(PROVIDER_CONFIG.kind, "default", spec)

    # --- The account ---

    def sql(self, statement: str, role: str = "SYSADMIN") -> list[Mapping[str, Any]]:
        """Run a statement as another user. It is not counted. The clock advances, so that creation times differ."""
        self._clock.elapsed += 0.001
        return list(self._engine.run_as(statement, role=role).records())

    def create_database(self, name: str, schemas: int, tables_per_schema: int) -> list[str]:
        """Create a database of SYSADMIN, and return the qualified names of the schemas.

        The first table of each schema is copied in the catalog, which is many times faster than a statement.
        """
        (account,) = self._engine.accounts.values()
        catalog = account.catalog
        self.sql(f"CREATE DATABASE {name}")
        names = [f"{name}.S{number:03}" for number in range(schemas)]
        for schema in names:
            self.sql(f"CREATE SCHEMA {schema}")
            self.sql(f"CREATE TABLE {schema}.T00000 (N INT)")
            first = catalog[catalog.next_id - 1]
            for number in range(1, tables_per_schema):
                self._clock.elapsed += 0.001
                table = replace(first, id=catalog.next_id, name=f"T{number:05}", created_on=self._engine.now())
                catalog.apply(RecordChange(None, table))
        return names

    @contextmanager
    def measure(self) -> Iterator[Cost]:
        """Yield a cost that is filled in at the end of the block."""
        cost = Cost()
        before = self._engine.usage()
        sequence = self._engine.journal.next_sequence - 1
        api_writes = self.api.writes.copy()
        yield cost
        after = self._engine.usage()
        cost.statements = after.statements - before.statements
        cost.rows = after.rows - before.rows
        cost.warehouse_seconds = after.billed_seconds - before.billed_seconds
        sent = [entry for entry in self._engine.journal.statements(since=sequence) if entry.user == USER]
        cost.shapes.update(shape_of(entry.text) for entry in sent)
        cost.writes = [entry.text for entry in sent if not entry.is_read_only]
        cost.api_writes = self.api.writes - api_writes

    # --- The cluster ---

    def apply(self, kind: str, name: str, spec: Mapping[str, Any]) -> Key:
        """Create a resource, or replace its spec."""
        key = Key(kind, NAMESPACE, name)
        stored = self._find(key)
        metadata = {**stored.metadata, "generation": stored.generation + 1}
        self.api.put(_path(kind), name, NAMESPACE, **{**stored.raw, "metadata": metadata, "spec": spec})
        return key

    async def admit(self, key: Key, spec: Mapping[str, Any]) -> Counter[str]:
        """Send a new spec of a resource to the webhook, and return the objects that it has read, counted by plural.

        Raises:
            RuntimeError: The webhook has denied the edit, or has a warning.
        """
        stored = self._find(key)
        request = AdmissionRequest(
            uid="",
            operation="UPDATE",
            group=_path(key.kind).group,
            kind=key.kind,
            namespace=key.namespace,
            sub_resource="",
            user="",
            dry_run=False,
            object=Object({**stored.raw, "spec": spec}),
            old=stored,
        )
        store = ClaimStore(self.api, resolve_holder)
        before = self.api.reads.copy()
        result = await AdmissionValidator(store, store.get, allowed_hosts=SNOWFLAKE_HOSTS).review(request)
        if result != ALLOWED:
            raise RuntimeError(f"the webhook objects to the edit of {key}: {result}")
        return self.api.reads - before

    async def reconcile_now(self, key: Key) -> None:
        """Request a full check of a resource, as `freehold reconcile` does, and wait for its end."""
        request = str(monotonic())
        await self.api.patch(
            _path(key.kind), key.name, NAMESPACE, {"metadata": {"annotations": {RECONCILE_NOW: request}}}
        )
        await self.wait_until(
            lambda: self._find(key).status.get("lastHandledReconcileNow") == request, f"a check of {key}"
        )
        self.require_ready([key])

    def require_ready(self, keys: Iterable[Key]) -> None:
        """Raise RuntimeError unless the resources are Ready and Synced at their current generations."""
        if problems := [f"{key}: {problem}" for key in keys if (problem := _problem(self._find(key)))]:
            raise RuntimeError("\n".join((f"{len(problems)} resources are not Ready, such as:", *problems[:10])))

    async def wait_until_ready(self, *keys: Key) -> None:
        """Wait until `require_ready` passes, or raise its error after an hour."""
        deadline = monotonic() + _READY_TIMEOUT_SECONDS
        for key in keys:
            while _problem(self._find(key)) and monotonic() < deadline:  # noqa: ASYNC110 - virtual time
                await asyncio.sleep(1)
        self.require_ready(keys)

    async def wait_until(self, condition: Callable[[], bool], description: str) -> None:
        """Wait for a condition, or raise TimeoutError after an hour."""
        deadline = monotonic() + _READY_TIMEOUT_SECONDS
        while not condition():
            if monotonic() > deadline:
                raise TimeoutError(f"timed out waiting for {description}")
            await asyncio.sleep(1)

    def _find(self, key: Key) -> Object:
        return Object(self.api.objects.get((_path(key.kind).plural, key.namespace, key.name), {}))

    async def plan(self, manifests: Sequence[Mapping[str, Any]], *, plans_all: bool = False) -> tuple[Plan, Cost]:
        """Return the result and the cost of `freehold plan` with the cluster. A login counts as a statement.

        The controllers must be stopped, or their resyncs would count too.
        """
        request = PlanRequest(manifests, LoginPolicy(SNOWFLAKE_HOSTS), plans_all=plans_all, has_directory=True)
        with patch.object(Connection, "open", side_effect=self._connect) as connect, self.measure() as cost:
            plan = await plan_request(request, self.api)
        cost.statements += connect.call_count
        cost.shapes["logins"] = connect.call_count
        return plan, cost

    # --- The controllers ---

    @asynccontextmanager
    async def controllers(self) -> AsyncIterator[None]:
        """Run both controllers with their default settings. The block starts when the ProviderConfig is Ready."""
        with (
            patch.object(KubeClient, "from_environment", return_value=self.api),
            patch.object(Connection, "open", self._connect),
            patch("freehold_controllers.runtime.manager.serve_health", return_value=nullcontext()),
            # A signal must end the benchmark, and not only one controller.
            patch.object(asyncio.get_running_loop(), "add_signal_handler"),
        ):
            async with asyncio.TaskGroup() as tasks:
                running = [tasks.create_task(_serve(domain)) for domain in (Domain.ACCOUNT, Domain.SCHEMA)]
                await self.wait_until_ready(Key(PROVIDER_CONFIG.kind, NAMESPACE, "default"))
                yield
                for task in running:
                    task.cancel()

    async def _connect(self, settings: ConnectionSettings, _tag: str, _timeout: timedelta) -> _Connection:
        await asyncio.sleep(STATEMENT_SECONDS)
        return _Connection(self._engine, settings.role or ROLE, USER)


def simulate(scenario: Callable[[Simulation], Awaitable[T]]) -> T:
    """Run a scenario in a new simulation. The jitter of the timers has a fixed seed."""

    async def run() -> T:
        return await scenario(Simulation(clock))

    random.seed(0)
    with virtual_time() as clock:
        return asyncio.run(run())


async def _serve(domain: Domain) -> None:
    options = ControllerOptions(namespace="freehold", identity=domain.controller, termination_log=Path("/nonexistent"))
    await serve(
        [domain],
        options.settings(domain, Endpoints()),
        "freehold",
        release="freehold/freehold",
        statement_timeout=STATEMENT_TIMEOUT,
        disabled=frozenset(),
        rate_limits=RateLimits(None, DEFAULT_ACCOUNT_RATE_LIMIT),
        protect_secrets=True,
        column_listings=True,
        login_policy=LoginPolicy(SNOWFLAKE_HOSTS, platform_namespaces=frozenset()),
        allowed_privileged_roles=frozenset(),
        conflict_detail=OwnerDetail.NAMESPACE,
        field_exports=False,
        sql_policy=ScriptPolicy.parse("", "", enabled=False),
    )


def _path(kind: str) -> ResourceType:
    return PROVIDER_CONFIG.path if kind == PROVIDER_CONFIG.kind else KINDS[kind].resource.path


def _problem(resource: Object) -> str:
    """Return why a resource is not Ready and Synced, or "" if it is."""
    if resource.status.get("observedGeneration") != resource.generation:
        return "its spec has not been reconciled"
    conditions = [condition for condition in get_conditions(resource) if condition.type in ("Ready", "Synced")]
    failed = [f"{condition.reason}: {condition.message}" for condition in conditions if condition.status != "True"]
    return failed[0] if failed else "" if conditions else "it has no conditions"
