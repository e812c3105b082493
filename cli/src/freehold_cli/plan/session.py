"""Reads the cluster and opens the Snowflake session for a plan."""

from __future__ import annotations

import os
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import nullcontext, suppress
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

from freehold.api.access import Operation
from freehold.catalog.conflicts import OwnerDetail
from freehold.catalog.resolve import Provider
from freehold.claims.model import CLAIM
from freehold.kube.errors import Forbidden
from freehold.kube.getter import ResourceGetter, live_getter
from freehold.kube.objects import NAMESPACES, SECRETS, Key, Object
from freehold.postgres.api.common import CLUSTERS, DATABASES
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.effects import Dropped
from freehold.snowflake.client.errors import ConfigurationError
from freehold.snowflake.client.rate_limiter import RateLimiter
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.kinds.custom.sql_statement import SQL_STATEMENT
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.observer.registry import RegistryClient
from freehold.snowflake.provider.config import PROVIDER_CONFIG, ProviderConfigSpec
from freehold.snowflake.provider.login_policy import account_name
from freehold.snowflake.registry.declaration import Declaration, account_key, declarations
from freehold.snowflake.sql.privileges import PRIVILEGED_ROLES
from freehold_cli.login.provider import LoginResolver
from freehold_cli.login.registry import open_registry
from freehold_cli.login.session import rate_limits
from freehold_cli.manifests import apply_manifest, manifest_key
from freehold_cli.plan import postgres
from freehold_cli.plan.access.section import plan_access
from freehold_cli.plan.cluster import PlanApi
from freehold_cli.plan.logins import ConnectionLogins, ManifestLogins, PlanConnector, verify
from freehold_cli.plan.manifests import UNPREDICTABLE, is_encrypted, overlay_secrets, plan_spec_change, plan_unread_kind
from freehold_cli.plan.output import Plan, PlanAction, PlanEntry, Risk, Unknown
from freehold_cli.plan.request import READING_CLUSTER, PlanRequest
from freehold_cli.plan.secrets import PlanSecrets
from freehold_cli.plan.snowflake import Manifests, SnowflakePlan
from freehold_cli.standalone import Caches, standalone_dependencies
from freehold_controllers.common.dependencies import holder_key
from freehold_controllers.snowflake.dry_run import assumed
from freehold_controllers.snowflake.dry_run.reconciler import DryRun, DryRunGuard, Events
from freehold_controllers.snowflake.managed.context import provider_ref
from freehold_controllers.snowflake.managed.external import InFlightStatements
from freehold_controllers.snowflake.registry.guard import RegistryOptions, RegistryRefused

_PRUNED_TYPES = (*(kind.resource.path for kind in KINDS.values()), SQL_STATEMENT.resource.path, DATABASES, CLUSTERS)

_BASE_IS_APPLIED = (
    "there is no cluster, so the base manifests count as applied. Resources that are not in them, and the owners of "
    "their objects, are not known"
)
_NOTHING_IS_APPLIED = (
    "there is no cluster, so the manifests are only compared with the account, and existing objects count as managed. "
    "Use `--base` to see what is removed"
)
_REMOVALS = frozenset({Risk.LOSES_ACCESS, Risk.DROPS_DATA, Risk.REMOVES_PROTECTION})


async def plan_snowflake(api: PlanApi, request: PlanRequest) -> Plan:
    """Plan the Snowflake kinds, the ProviderConfigs and all deletions.

    Raises:
        ApiError: The cluster cannot be read.
    """
    limiter = RateLimiter()
    async with SnowflakeClient("freehold-plan", rate_limiter=limiter) as snowflake:
        snowflake.reuse_reads()
        snowflake.find_storage_at_login()
        return await _Session(api, request, snowflake, limiter).plan()


@dataclass
class _Session:
    api: PlanApi
    request: PlanRequest
    snowflake: SnowflakeClient
    limiter: RateLimiter
    entries: list[PlanEntry] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    unknowns: list[Unknown] = field(default_factory=list)
    assumed_configs: set[Key] = field(default_factory=set)
    assumed_roles: set[tuple[str, str]] = field(default_factory=set)

    def __post_init__(self) -> None:
        self.declared = {manifest_key(each): each for each in self.request.manifests}
        self.base = {manifest_key(each): each for each in self.request.base or ()}
        self.caches = Caches(self.api)
        self.configs = self.caches.reflectors[PROVIDER_CONFIG.kind].store

    async def plan(self) -> Plan:
        api, manifests, base = self.api, _of_snowflake(self.declared), _of_snowflake(self.base)
        progress = self.request.progress
        with progress.single(READING_CLUSTER) if api.cluster else nullcontext():
            removed = await self._load()
        logins = await self._apply_settings([*(Object(dict(each)) for each in manifests.values()), *removed])
        capped, now = self._lift_drop_limits(), api.server_time
        run, secrets = await self._start_dry_run(logins)
        plan = SnowflakePlan(api, run, secrets, progress)
        if api.cluster is None:
            await self._assume(plan)
        keys = {each.key for each in removed if each.kind in KINDS}
        if self.request.base is not None and not self._changes_settings():
            changed = await plan.select_changed(manifests, base, keys)
            manifests = {key: each for key, each in manifests.items() if key in changed}
        denied = {
            *self.request.rejected,
            *(each.resource for each in self.entries if each.action is PlanAction.DENY),
        }
        self.entries += _with_delays(await plan.plan(manifests, keys, denied, self.declared), capped, now)
        self.unknowns += self._find_unknown_deletions(removed)
        access, unknowns = await plan_access(self.snowflake, run, self.entries, progress)
        self.entries += (entry for each in removed if each.kind not in KINDS for entry in _plan_custom_deletion(each))
        return Plan(self.entries, self.warnings, [*self.unknowns, *plan.unknowns, *unknowns], access)

    async def _assume(self, plan: SnowflakePlan) -> None:
        if self.request.base is not None:
            await plan.assume_applied(_of_snowflake(self.base), self._secrets(self.base))
            self.warnings.append(_BASE_IS_APPLIED)
            return
        self.warnings.append(_NOTHING_IS_APPLIED)
        self.unknowns.append(Unknown("without a cluster or --base, removals are not known", _REMOVALS))

    def _find_unknown_deletions(self, removed: Iterable[Object]) -> Iterator[Unknown]:
        """Yield the deletions that depend on the default policy of a ProviderConfig without a manifest."""
        for each in (each for each in removed if each.kind in KINDS and "deletionPolicy" not in each.spec):
            config = Key(PROVIDER_CONFIG.kind, *provider_ref(each))
            if config in self.assumed_configs and not KINDS[each.kind].is_grant:
                message = f"{each.key} has no deletionPolicy, and {config}, which may set a default, has no manifest"
                yield Unknown(message, _REMOVALS)

    def _changes_settings(self) -> bool:
        """Return True if a ProviderConfig, Secret or Namespace differs from the base. Any resource may depend on it."""
        keys = (each for each in self.declared.keys() | self.base.keys() if each.kind in _SETTINGS)
        return any(self.declared.get(each) != self.base.get(each) for each in keys)

    # --- The cluster ---

    async def _load(self) -> list[Object]:
        """Read what the controllers have in their caches for the planned namespaces. Return the deleted resources."""
        api, request = self.api, self.request
        keys = {*self.declared, *request.rejected}
        claims = await api.list_all(CLAIM.path)
        pruned = _pruned_namespaces(keys, request.namespace, request.selector) if request.prune else ()
        removed = {each.key: each for each in await api.list_stored(_PRUNED_TYPES, pruned, request.selector)}
        namespaces = {each.namespace for each in (*keys, *self.base, *removed)}
        scopes = {(each.kind, each.namespace) for each in (*keys, *self.base, *removed, *map(holder_key, claims))}
        await api.load([(PROVIDER_CONFIG.kind, None), *(each for each in scopes if each[1] in namespaces)])
        for name in sorted(filter(None, namespaces)):
            await self._load_namespace(name)
        kinds = {each.kind for each in _PRUNED_TYPES}
        for key in (each for each in self.base if each.kind in kinds and each not in keys):
            if resource := await api.find(key) if api.cluster else apply_manifest(self.base[key], None):
                removed[key] = resource
        return [each for key, each in sorted(removed.items()) if key not in keys]

    async def _load_namespace(self, name: str) -> None:
        """Store a Namespace as it is after the apply. One that the user may not read is an error only when needed."""
        key = Key(NAMESPACES.kind, "", name)
        with suppress(Forbidden):
            stored, manifest = await self.api.find(key), self.declared.get(key)
            if manifest or self.api.cluster is None:
                applied = apply_manifest(manifest or {"kind": key.kind, "metadata": {"name": name}}, stored)
                labels = {**(stored.labels if stored else {}), **applied.labels, "kubernetes.io/metadata.name": name}
                self.api.store(applied, metadata={**applied.metadata, "labels": labels})

    def _getter(self, manifests: Manifests) -> ResourceGetter:
        return overlay_secrets(live_getter(self.api), manifests)

    def _secrets(self, manifests: Manifests) -> PlanSecrets:
        return PlanSecrets(self._getter(manifests), has_cluster=self.api.cluster is not None)

    # --- ProviderConfigs ---

    async def _apply_settings(self, resources: Iterable[Object]) -> LoginResolver:
        """Store the ProviderConfigs of the manifests with their accounts, and return the logins for all."""
        api, request = self.api, self.request
        used = defaultdict[Key, set[str]](set)
        for each in resources:
            used[Key(PROVIDER_CONFIG.kind, *provider_ref(each))].add(each.namespace)
        manifests = {key: each for key, each in self.declared.items() if key.kind == PROVIDER_CONFIG.kind}
        stored = {key: await api.find(key) for key in sorted({*used, *manifests})}
        logins: LoginResolver
        if request.connection:
            logins = ConnectionLogins(self._getter({}), request.policy, os.environ, connection=request.connection)
        else:
            plain = [key for key, each in self.declared.items() if key.kind in _SETTINGS and not is_encrypted(each)]
            get, known = self._getter(self.declared), list(self.configs.values())
            logins = ManifestLogins(get, request.policy, os.environ, declared=plain, stored=known)
        for key, before in stored.items():
            if api.cluster is None:
                await self._assume_config(key, used[key], logins)
            elif key in manifests:
                await self._apply_config(api.store_manifest(manifests[key], before), before, logins)
        for account in {account_key(each) for each in self.configs.values()} - {""}:
            configs = (self.configs.get((each.namespace, each.name)) for each in used)
            providers = [Provider.from_object(each) for each in configs if each and account_key(each) == account]
            self.limiter.set_limits(account, rate_limits(providers))
        return logins

    async def _apply_config(self, config: Object, before: Object | None, logins: LoginResolver) -> None:
        entry = plan_spec_change(config, before)
        if not config.status.get("account"):
            try:
                verified = await verify(self.snowflake, logins, config)
            except ConfigurationError as error:
                entry = PlanEntry(config.key, "", PlanAction.DENY, reason=str(error))
            else:
                self.api.store(config, status=verified.status)
                self.assumed_roles.add((f"{config.namespace}/{config.name}", verified.assumed_role))
                is_new = self.api.cluster is not None or entry.action is PlanAction.CREATE
                entry = replace(entry, reason=verified.message if is_new else "", notes=tuple(verified.notes))
        if entry.is_notable:
            self.entries.append(replace(entry, before=before.spec if before else None, after=config.spec))

    async def _assume_config(self, key: Key, namespaces: Collection[str], logins: LoginResolver) -> None:
        """Store a ProviderConfig for the account of the connection. One without a manifest allows everything."""
        connection = self.request.connection
        manifest, before = self.declared.get(key) or self.base.get(key), self.base.get(key)
        if manifest is None:
            spec: dict[str, Any] = {
                "account": connection.account if connection else "",
                "authenticationType": "KeyPair",
            }
            spec |= _ALLOWS_ALL if any(each != key.namespace for each in namespaces) else {}
            self.assumed_configs.add(key)
            manifest = {"kind": key.kind, "metadata": {"name": key.name, "namespace": key.namespace}, "spec": spec}
        if self.request.base is None or key not in self.declared:
            before = manifest
        config = self.api.store_manifest(manifest, None)
        await self._apply_config(config, apply_manifest(before, None) if before else None, logins)
        account = self.configs[key.namespace, key.name].status.get("account") or {}
        if account and connection and not _names_account(config, connection, account):
            self.warnings.append("a ProviderConfig names another account than the connection, which is used for all")
            self.unknowns.append(Unknown(f"{key} names another account than the connection"))

    def _lift_drop_limits(self) -> dict[tuple[str, str], Object]:
        """Remove the hourly drop limits, which only delay a drop. Return the ProviderConfigs that had one."""
        capped = {key: each for key, each in self.configs.items() if "maxPerHour" in (each.spec.get("deletion") or {})}
        for each in capped.values():
            deletion = {name: value for name, value in each.spec["deletion"].items() if name != "maxPerHour"}
            self.api.store(each, spec={**each.spec, "deletion": deletion})
        return capped

    # --- The reconciler ---

    async def _runs_scripts(self) -> bool:
        """Return True if an SQLStatement is new or changed."""
        for key in (each for each in self.declared if each.kind == SQL_STATEMENT.name):
            stored = await self.api.find(key)
            if self.api.cluster is None and key in self.base:
                stored = apply_manifest(self.base[key], None)
            if plan_unread_kind(self.declared[key], stored).runs_script:
                return True
        return False

    async def _start_dry_run(self, logins: LoginResolver) -> tuple[DryRun, PlanSecrets]:
        connector, secrets = PlanConnector(self.configs, logins), self._secrets(self.declared)
        declared = declarations(self.configs.values(), None)
        options = RegistryOptions(namespaces=frozenset(each.config.namespace for each in declared))
        deps = standalone_dependencies(
            self.api, self.snowflake, self.caches.reflectors, connector, secrets, Events(), registry=options
        )
        deps = replace(
            deps,
            claim_index=self.caches.claims,
            unready=self.caches.unready,
            platform_namespaces=frozenset(key[0] for key, each in self.configs.items() if each.status.get("platform")),
            # The flags of the installation cannot be read from here.
            allowed_privileged_roles=PRIVILEGED_ROLES,
            conflict_detail=OwnerDetail.FULL,
            in_flight=_NothingInFlight(timedelta()),
        )
        guard = deps.registry.copy_as(_PlanGuard, self.api)
        guard.logins = logins
        run = DryRun(deps, self.api, guard)
        connector.changes = run.snowflake.changes
        run.refusals.assumed_roles, run.refusals.runs_scripts = self.assumed_roles, await self._runs_scripts()
        used = {account_key(each) for each in self.configs.values()}
        for each in (each for each in declared if each.account in used):
            if problem := await guard.try_listing(each):
                self.warnings.append(f"the registry is not checked for other installations: {problem}")
        return run, secrets


_SETTINGS = (PROVIDER_CONFIG.kind, SECRETS.kind, NAMESPACES.kind)
_ALLOWS_ALL = {
    each.alias: ["*"]
    for name, each in ProviderConfigSpec.model_fields.items()
    if each.alias and name.startswith("allowed_") and name != "allowed_namespace_selector"
} | {"allowedOperations": [each.value for each in Operation]}


class _NothingInFlight(InFlightStatements):
    """The statements that the controllers have sent will have ended by the time of the apply."""

    def is_in_flight(self, *_: object) -> bool:
        return False


@dataclass
class _PlanGuard(DryRunGuard):
    """Reads the registries as the cluster's installation, and ignores those that the user cannot read."""

    logins: LoginResolver | None = None
    _unreadable: set[str] = field(default_factory=set)

    async def try_listing(self, declared: Declaration) -> str:
        """Read a registry. Return the reason that this fails, or an empty string."""
        try:
            await self.listing(declared)
        except RegistryRefused as error:
            self._unreadable.add(declared.account)
            return str(error.__cause__ or error)
        return ""

    def find(self, account: str, dependent: Key | None = None) -> Declaration | None:
        return None if account in self._unreadable else super().find(account, dependent)

    async def _client(self, declared: Declaration) -> RegistryClient:
        if self.logins is None:
            raise ConfigurationError("there is no login")
        return await open_registry(self.snowflake, self.logins, declared)


def _of_snowflake(manifests: Manifests) -> dict[Key, Mapping[str, Any]]:
    return {key: each for key, each in manifests.items() if key.kind in KINDS}


def _names_account(config: Object, connection: ConnectionSettings, account: Mapping[str, str]) -> bool:
    """Return True if a ProviderConfig has the identifier, the name or the locator of the connection's account."""
    known = (connection.account, account["name"].replace(".", "-"), account["key"].rpartition(".")[2])
    return account_name(config.parsed(ProviderConfigSpec)).upper() in map(str.upper, known)


def _with_delays(
    entries: Iterable[PlanEntry], capped: Mapping[tuple[str, str], Object], now: datetime
) -> Iterator[PlanEntry]:
    """Add a note to each drop that the limit of its ProviderConfig delays."""
    drops = Counter[tuple[str, str]]()
    for entry in entries:
        metadata = {"namespace": entry.resource.namespace}
        provider = provider_ref(Object({"metadata": metadata, "spec": entry.after or entry.before or {}}))
        delay = ""
        if provider in capped and any(isinstance(each, Dropped) and each.kind.holds_data for each in entry.effects):
            delay = assumed.drop_delay(capped[provider], now, drops[provider])
            drops[provider] += 1
        yield replace(entry, notes=(*entry.notes, f"the drop will be delayed: {delay}")) if delay else entry


def _plan_custom_deletion(resource: Object) -> Iterator[PlanEntry]:
    if resource.kind != SQL_STATEMENT.name:
        yield from postgres.plan_deletion(resource)
    elif revert := resource.spec.get("revert"):
        shown = {"spec": {"revert": revert}}
        yield PlanEntry(resource.key, "", PlanAction.DROP, reason=UNPREDICTABLE, manifest=shown, runs_script=True)


def _pruned_namespaces(keys: Iterable[Key], namespace: str | None, selector: str | None) -> Sequence[str | None]:
    """Return the namespaces in which to look for resources without a manifest, or [None] for all namespaces."""
    if selector and not namespace:
        return [None]
    names = (key.name if key.kind == NAMESPACES.kind else key.namespace for key in keys if key.kind != SECRETS.kind)
    return sorted({each for each in (namespace, *names) if each})
