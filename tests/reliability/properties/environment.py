"""The reconciler, the Snowflake client and the emulator's engine in one process, with a cheap reset."""

from __future__ import annotations

import base64
import io
import itertools
import os
from collections.abc import Mapping, Sequence
from contextlib import redirect_stderr, suppress
from dataclasses import replace
from typing import Any
from unittest.mock import patch

from freehold.base.clock import monotonic
from freehold.base.identifiers import split
from freehold.base.sql import Sql, keywords
from freehold.claims.model import CLAIM, Claim, ClaimSpec
from freehold.kube.objects import CUSTOM_RESOURCE_DEFINITIONS, SECRETS, Key, Object
from freehold.snowflake.client.driver import StatementResult
from freehold.snowflake.grants.entries import Inventory
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.kinds.custom.sql_statement import SQL_STATEMENT
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.references import find_references
from freehold.snowflake.observer.grant_listings import GrantListings, GrantReader
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.planner.grants.rule import parse_rule
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold.snowflake.sql.query_tag import QueryTag
from freehold.snowflake.sql.script import ScriptPolicy
from freehold_cli.library.account.reader import AccountReader
from freehold_cli.library.dry_run.names import list_names
from freehold_cli.library.planner import session
from freehold_cli.library.planning.output import PlanEntry
from freehold_controllers.runtime.worker import RetryableError
from freehold_controllers.snowflake.custom.sql_statement import SQLStatementReconciler
from freehold_controllers.snowflake.managed.scheduling import ManagedReconciler
from freehold_devstack.snowflake.catalog.store import Catalog
from freehold_devstack.snowflake.engine.engine import Engine
from freehold_devstack.snowflake.engine.journal import Journal
from freehold_devstack.snowflake.engine.queries import QueryHistory
from freehold_devstack.snowflake.engine.state import StateLine
from tests.harness.fakes.emulated_account import (
    ACCOUNT_FACTS,
    OUR_ROLE,
    DirectConnection,
    InProcessAccount,
    InterceptedClient,
    SqlConnection,
)
from tests.harness.fakes.estate import plan_entries
from tests.harness.fakes.reconciler import (
    ACCOUNT,
    SETTINGS,
    CrashingKube,
    CrashPoint,
    FrozenReflector,
    build_dependencies,
    with_caches,
)
from tests.harness.sample_manifests import QUERIED_KINDS
from tests.reliability.properties.generators import prerequisites
from tests.reliability.properties.generators.prerequisites import SpecTree

NAMESPACE = "n"
_READS = ("SHOW ", "DESCRIBE ", "SELECT ", "LIST ")
_PATHS = {name: kind.resource.path for name, kind in KINDS.items()} | {"SQLStatement": SQL_STATEMENT.resource.path}
_START_SECONDS = 1_800_000_000


class RestorableAccounts(InProcessAccount):
    """Freehold's account and its peer accounts."""

    def __init__(self) -> None:
        ticks = (_START_SECONDS + number / 1000 for number in itertools.count())
        self._engine = Engine(clock=ticks.__next__)
        self._engine.add_accounts(*prerequisites.ACCOUNTS)

    async def connect(self) -> SqlConnection:
        connection = DirectConnection(self._engine)
        await connection.execute(keywords("USE WAREHOUSE READING"))
        return connection

    def run(self, statement: str) -> None:
        """Execute a statement as another user with Freehold's role."""
        self._engine.run_as(statement, role=OUR_ROLE)

    def snapshot(self) -> list[StateLine]:
        """Return a snapshot of all accounts."""
        lines = []
        for name, account in self._engine.accounts.items():
            catalog, ids = account.catalog, [each.id for each in account.catalog.objects()]
            grants = [grant for each in ids for grant in (*catalog.grants_to(each), *catalog.future_grants_to(each))]
            lines.append(StateLine(name, None, [catalog[each] for each in ids], grants))
        return lines

    def restore(self, saved: list[StateLine]) -> None:
        """Restore all accounts from a snapshot."""
        self._engine.journal, self._engine.queries = Journal(), QueryHistory()
        for line in saved:
            catalog = self._engine.accounts[line.account].catalog = Catalog()
            line.apply(catalog)


class PropertyEnvironment:
    """An in-memory API server, emulated accounts and a reconciler.

    Attributes:
        written: Write statements sent since the last `reset`.
    """

    def __init__(self) -> None:
        self.accounts = RestorableAccounts()
        self.written: list[str] = []
        self._kube = kube = CrashingKube(CrashPoint(0, done=False))
        self._configure({})
        for path in _PATHS.values():
            kube.put(CUSTOM_RESOURCE_DEFINITIONS, path.crd_name)
        for name, data in prerequisites.SECRETS.items():
            encoded = {key: base64.b64encode(value.encode()).decode() for key, value in data.items()}
            kube.put(SECRETS, name, NAMESPACE, metadata={"uid": name}, data=encoded)
        self._save()
        self.reset()

    def _configure(self, fields: SpecTree) -> None:
        spec = {
            "account": "O-A",
            "authenticationType": "KeyPair",
            "role": "R",
            "deletion": {"default": "Delete", "gracePeriod": "0s"},
            **fields,
        }
        self._kube.put(PROVIDER_CONFIG.path, "default", NAMESPACE, spec=spec, status={"account": ACCOUNT.model_dump()})

    async def create_prerequisites(self) -> None:
        """Create the prerequisite objects and save the state that `reset` restores."""
        for kind in prerequisites.referenced_kinds():
            for name in prerequisites.declared_resources(kind):
                await self._ensure(Key(kind, NAMESPACE, name))
        for statement in prerequisites.STATEMENTS:
            self.accounts.run(statement)
        self._save()

    async def _ensure(self, key: Key) -> None:
        if self.get(key):
            return
        tree = prerequisites.declared_resources(key.kind)[key.name]
        for each in find_references(KINDS[key.kind].spec.model_validate(tree), NAMESPACE):
            await self._ensure(Key(each.kind, NAMESPACE, each.name))
        for kind in QUERIED_KINDS.get(key.kind, ()):
            await self._ensure(Key(kind, NAMESPACE, next(iter(prerequisites.declared_resources(kind)))))
        problem = await self.apply(key, tree)
        assert not problem, f"{key}: {problem}"

    def _save(self) -> None:
        self._saved = dict(self._kube.objects), self.accounts.snapshot()
        self._caches = {name: FrozenReflector(self._kube, kind.resource.path) for name, kind in KINDS.items()}
        for each in self._caches.values():
            each.synced.set()

    def reset(self, provider: SpecTree | None = None) -> None:
        """Restore the saved state and start a new reconciler. `provider` has additional ProviderConfig fields."""
        objects, accounts = self._saved
        self._kube.objects, self._kube.writes, self.written = dict(objects), [], []
        self.accounts.restore(accounts)
        if provider:
            self._configure(provider)
        # Each clock read advances one second, so the rate limiter never waits.
        clock = itertools.count(0.0).__next__
        self._secrets = secrets = {name: (name, data) for name, data in prerequisites.SECRETS.items()}
        deps = build_dependencies(
            self._kube, InterceptedClient(self.accounts, self._execute, clock), clock, [], secrets=secrets
        )
        self._deps = replace(deps, reflectors=with_caches(deps.reflectors, self._caches))
        self._reconciler = ManagedReconciler(self._deps)
        self._statements = SQLStatementReconciler(replace(self._deps, sql_policy=ScriptPolicy(enabled=True)))

    async def _execute(self, connection: SqlConnection, statement: Sql, query_tag: str) -> StatementResult:
        if not statement.text.startswith(_READS):
            self.written.append(statement.text)
        return await connection.execute(statement, query_tag)

    def get(self, key: Key) -> Object | None:
        """Return the stored resource, or None."""
        body = self._kube.objects.get((_PATHS[key.kind].plural, key.namespace, key.name))
        return Object(body) if body else None

    async def apply(self, key: Key, tree: SpecTree, **metadata: Any) -> str:
        """Store a resource and reconcile it once.

        Returns:
            The reason and message of an unhealthy condition, or an empty string if the resource is healthy or deleted.
        """
        old = self.get(key) or Object({"metadata": {"generation": 0}})
        metadata = {**old.metadata, "generation": old.generation + (old.spec != tree), **metadata}
        path = _PATHS[key.kind]
        self._kube.put(path, key.name, key.namespace, metadata=metadata, spec=tree, status=old.status)
        with suppress(RetryableError):
            await (self._reconciler(key) if key.kind in KINDS else self._statements(key, 0.0))
        for claim in self._claims():
            self._deps.claim_index.on_change(None, claim)
        stored = self.get(key)
        return _first_problem({each["type"]: each for each in stored.status["conditions"]}) if stored else ""

    async def plan(self, manifests: Sequence[SpecTree], prune_selector: str | None = None) -> Sequence[PlanEntry]:
        """Return the entries of `freehold plan`, with `--prune` if there is a selector. It must write nothing."""
        before = len(self.written), len(self._kube.writes)
        client = InterceptedClient(self.accounts, self._execute, monotonic)
        with (
            patch.object(session, "SnowflakeClient", lambda *_, **__: client),
            patch.dict(os.environ, SNOWFLAKE_USER="U", SNOWFLAKE_TOKEN="token"),
            patch("freehold_cli.library.dry_run.names.list_names", _list_with_provided),
            redirect_stderr(io.StringIO()),
        ):
            entries = await plan_entries(
                self._kube,
                manifests,
                prune=bool(prune_selector),
                selector=prune_selector,
                namespace=NAMESPACE,
            )
        assert (len(self.written), len(self._kube.writes)) == before, "the plan has written"
        return entries

    def _claims(self) -> list[Object]:
        new = sorted(self._kube.objects.keys() - self._saved[0].keys())
        return [Object(self._kube.objects[key]) for key in new if key[0] == CLAIM.path.plural]

    async def all_claims(self) -> list[Claim]:
        """Return the claims of all resources, including the prerequisites."""
        return [each async for page in self._deps.store.pages() for each in page]

    def reader(self) -> AccountReader:
        """Return the login of `freehold import`."""
        return AccountReader(self._deps.snowflake, SETTINGS, ACCOUNT_FACTS)

    def add_secret(self, name: str, data: dict[str, str]) -> None:
        """Create a Secret until the next `reset`."""
        self._secrets[name] = name, data
        encoded = {key: base64.b64encode(value.encode()).decode() for key, value in data.items()}
        self._kube.put(SECRETS, name, NAMESPACE, metadata={"uid": name}, data=encoded)

    def claimed(self, kind: Kind) -> list[Target]:
        """Return the targets of the existing claims that were created since the last `reset`.

        A reservation counts only if its resource is gone.
        """
        specs = (ClaimSpec.model_validate(each.spec) for each in self._claims())
        kept = (each for each in specs if not (each.reservation and self.get(each.holder.resource_key)))
        return [kind.target_for(each.identity.identity.name) for each in kept]

    async def observe(self, kind: Kind, target: Target) -> Observation | None:
        """Observe an object or binding, including all detail queries. A grant has the columns of a `GrantRow`."""
        tag = QueryTag(kind=kind.name, namespace="", name="", uid="")
        if kind.is_grant_rule and target.binding:
            grantee, selectors = parse_rule(target.binding)
            reader = GrantReader(Observer(self._deps.snowflake, SETTINGS, "", kind, target, tag), GrantListings())
            listed = await reader.read(grantee, selectors[:1], Inventory(), options=True)
            rows = [listed.rows[each] for each in listed.selected_by(selectors[:1], Inventory())]
            return Observation(rows[0]._asdict()) if rows else None
        return await self._deps.snowflake.observe(
            SETTINGS, kind, target, "deep", tag, details=[each.name for each in kind.queries]
        )


async def _list_with_provided(
    observer: Observer, object_type: str, container: tuple[str, ...]
) -> frozenset[str] | None:
    """Add the objects in the seed's `provided`, which exist in the emulator although its SHOW omits them."""
    listed = await list_names(observer, object_type, container)
    of_type = (names for kind, names in prerequisites.ACCOUNTS[0].provided.items() if kind.endswith(object_type))
    provided = (split(each) for names in of_type for each in names)
    return None if listed is None else listed.union(each[-1] for each in provided if each[:-1] == container)


def _first_problem(conditions: Mapping[str, Mapping[str, str]]) -> str:
    for name, bad in (("Synced", "False"), ("Ready", "False"), ("DriftDetected", "True")):
        if (condition := conditions.get(name)) and condition["status"] == bad:
            return f"{condition['reason']}: {condition['message']}"
    assert conditions["Ready"]["status"] == "True", conditions
    return ""
