"""One comparison of the settled resources of a scope with their recorded inputs. It only reads."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial

from freehold.api.resource import SNOWFLAKE_GROUP
from freehold.base.clock import monotonic
from freehold.base.concurrency import run_concurrently
from freehold.base.identity import Identity
from freehold.claims.model import CLAIM
from freehold.kube.objects import SECRETS, Key, Object
from freehold.snowflake.client.errors import ConfigurationError, SnowflakeError
from freehold.snowflake.client.reads.show_cache import SHOW_ROW_LIMIT
from freehold.snowflake.kinds.grants.access_entries import Entry
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model import bulk_grants
from freehold.snowflake.model.observation import Row
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.spec import ReconcileInputs
from freehold.snowflake.observer import scope_grants
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.observer.role_access import AccessReader, Extent
from freehold.snowflake.planner import hashes
from freehold.snowflake.planner.role_access import AccessState
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold.snowflake.registry.markers import RegistryState
from freehold.snowflake.sql.query_tag import QueryTag
from freehold_controllers.snowflake import resync_inputs
from freehold_controllers.snowflake.managed import rename
from freehold_controllers.snowflake.managed.connector import VerifiedLogin
from freehold_controllers.snowflake.managed.context import Dependencies
from freehold_controllers.snowflake.managed.grants import access
from freehold_controllers.snowflake.resync_inputs import Inputs

_ITEMS_PER_YIELD = 50
"""Resources compared between two yields to the event loop."""


@dataclass(frozen=True, slots=True)
class ResyncScope:
    """The resources that one timer compares: those of one kind and login in one container.

    Attributes:
        provider: Namespace and name of the ProviderConfig.
        role: The `useRole` of the resources.
        container: Name of the database or schema. Empty for account objects and bindings.
        interval: The resync interval of the ProviderConfig, or None for the default.
    """

    kind: str
    provider: tuple[str, str]
    role: str | None
    container: tuple[str, ...]
    interval: timedelta | None


def installation_hash(deps: Dependencies, login: VerifiedLogin) -> str:
    """Return the hash of the release, the settings that admission checks enforce, the registries and a login."""
    settings = [sorted(each) for each in (deps.allowed_privileged_roles, deps.platform_namespaces, deps.disabled)]
    registries = [(each.provider, each.account, each.config.spec["registry"]) for each in deps.registry.declarations]
    return hashes.state_hash([resync_inputs.release(), settings, registries, login.account.key, login.role, login.user])


def held_identities(deps: Dependencies, key: Key) -> list[Identity]:
    """Return the identities of the objects and bindings that a resource owns, according to the cache."""
    return list(deps.claim_index.owned_by(_holder_key(key)))


def _holder_key(key: Key) -> tuple[str, str, str, str]:
    return SNOWFLAKE_GROUP, key.kind, key.namespace, key.name


@dataclass(slots=True)
class ScopeCheck:
    """Compares resources of one scope. Methods raise if the login, the registry or the main listing is unavailable.

    Attributes:
        found: The resources whose rows `find_unchanged` has found.
        unusable: The reason that a detail listing cannot show drift, by its statement.
    """

    deps: Dependencies
    scope: ResyncScope
    login: VerifiedLogin
    found: set[Key] = field(default_factory=set)
    unusable: dict[str, str] = field(default_factory=dict)
    _started: float = field(default_factory=monotonic)
    _shared: dict[str, tuple[Key, str | None, str]] = field(default_factory=dict)

    @property
    def _tag(self) -> QueryTag:
        return QueryTag(self.scope.kind, "", "", "")

    async def find_unchanged(self, records: Mapping[Key, ReconcileInputs], members: Collection[Key]) -> set[Key]:
        """Return the keys whose inputs still have the recorded hash.

        The dependencies of the keys that are still in `members` are tracked, as a reconcile would track them.
        """
        deps, account = self.deps, self.login.account.key
        if not deps.reflectors[CLAIM.kind].complete or not deps.reflectors[self.scope.kind].complete:
            return set()
        identities = {key: held_identities(deps, key) for key in records}
        rows = await self._read_rows(identities)
        self.found.update(rows)
        declared = deps.registry.find(account)
        registry = await deps.registry.listing(declared) if declared else None
        installation, unchanged = installation_hash(deps, self.login), set()
        configs = [Key(PROVIDER_CONFIG.kind, *self.scope.provider), *([declared.config.key] if declared else ())]
        for count, (key, record) in enumerate(records.items(), 1):
            if count % _ITEMS_PER_YIELD == 0:
                self._shared.clear()
                await asyncio.sleep(0)
            versions = await self._read_secrets(key, record) if key in members else None
            resource = deps.reflectors[key.kind].store.get((key.namespace, key.name))
            if versions is None or resource is None or key not in members or not (listed := rows.get(key)):
                continue
            for each in configs:
                deps.tracker.track(key, each)
            if not self._add_versions(key, record, versions) or rename.may_be_affected(deps, resource, identities[key]):
                continue
            reservations = deps.claim_index.reservations.get(_holder_key(key), ())
            current = Inputs(installation, self._claim_versions(key, registry), reservations, versions, listed)
            if current.hash(resource, resource.status) == record.hash:
                unchanged.add(key)
        return unchanged

    async def read_listings(self, records: Mapping[Key, ReconcileInputs]) -> dict[Key, dict[str, str]]:
        """Return the hash of each resource's rows in its detail listings. An unusable listing is omitted."""
        kind, hashed = KINDS[self.scope.kind], defaultdict[Key, dict[str, str]](dict)
        needed = {name for each in records.values() for name in each.listings or ()}

        async def read(name: str) -> None:
            if (listing := next((each.listing for each in kind.queries if each.name == name), None)) is None:
                return
            query, by_name = listing.build(self.scope.container), defaultdict[object, list[Row]](list)
            try:
                rows = await self.deps.snowflake.query(self.login.settings, query, self._tag)
            except SnowflakeError as error:
                # The main listing has just succeeded, so the objects may still be readable one by one.
                self.unusable[query.text] = f"failed with Snowflake error {error}"
                return
            for row in rows:
                by_name[row.get(listing.column)].append(row)
            if len(rows) >= SHOW_ROW_LIMIT or None in by_name:
                is_cut = len(rows) >= SHOW_ROW_LIMIT
                problem = f"reached its limit of {SHOW_ROW_LIMIT:,} rows" if is_cut else f"has no {listing.column}"
                self.unusable[query.text] = problem
                return
            for count, (key, record) in enumerate(records.items(), 1):
                if count % _ITEMS_PER_YIELD == 0:
                    await asyncio.sleep(0)
                for identity in held_identities(self.deps, key) if name in (record.listings or ()) else ():
                    hashed[key][name] = hashes.listing_hash(listing, by_name[identity.parts[-1]])

        await run_concurrently([partial(read, name) for name in sorted(needed)])
        return hashed

    async def _read_rows(self, identities: Mapping[Key, Sequence[Identity]]) -> dict[Key, list[str]]:
        """Return the hashes of each resource's rows. A resource is omitted unless all were found."""
        kind, hashed = KINDS[self.scope.kind], dict[Key, list[str]]()
        targets = {key: [kind.target_for(each.name) for each in held] for key, held in identities.items()}
        on_all = [key for key, own in targets.items() if any(bulk_grants.parse_scope(each.binding) for each in own)]

        async def read_scope(key: Key, own: Sequence[Target]) -> None:
            if state := await self._hash_scope_grant(own):
                hashed[key] = [state]

        await run_concurrently([partial(read_scope, key, targets.pop(key)) for key in on_all])

        async def read_access(key: Key, entries: Sequence[Entry]) -> None:
            if state := await self._hash_access(key, entries):
                hashed[key] = [state]

        roles = {key: entries for key in targets if (entries := access.entries_in(e.name for e in identities[key]))}
        targets = {key: own for key, own in targets.items() if key not in roles}
        await run_concurrently([partial(read_access, *each) for each in roles.items()])
        singles, found = [each for own in targets.values() for each in own], dict[Target, str]()

        def add(target: Target, row: Row) -> None:
            found[target] = hashes.row_hash(kind, row)

        await self.deps.snowflake.observe_all(self.login.settings, kind, singles, self._tag, add)
        complete = {key: own for key, own in targets.items() if all(each in found for each in own)}
        return hashed | {key: [found[each] for each in own] for key, own in complete.items()}

    async def _hash_scope_grant(self, targets: Sequence[Target]) -> str | None:
        scopes = [scope for each in targets if (scope := bulk_grants.parse_scope(each.binding))]
        login, kind = self.login, KINDS[self.scope.kind]
        observer = Observer(self.deps.snowflake, login.settings, login.role, kind, targets[0], self._tag)
        try:
            objects = await scope_grants.list_objects(observer, scopes[0], self._started)
            state = await scope_grants.list_grants(observer, scopes[0], objects, self._started)
        except SnowflakeError as error:
            if not error.outcome_known:
                raise
            return None
        return state.hash(scopes) if state else None

    async def _hash_access(self, key: Key, entries: Sequence[Entry]) -> str | None:
        deps, login, kind = self.deps, self.login, KINDS[self.scope.kind]
        if (resource := deps.reflectors[key.kind].store.get((key.namespace, key.name))) is None:
            return None
        target = kind.target_for(entries[0].binding)
        observer = Observer(deps.snowflake, login.settings, login.role, kind, target, self._tag)
        # Reads by object are left to the reconcile.
        reader = AccessReader(observer, deps.listings, self._started, proceed=lambda: False)
        try:
            state = await reader.observe(entries, Extent.of(resource.spec))
        except SnowflakeError as error:
            if not error.outcome_known:
                raise
            return None
        if isinstance(state, AccessState) and state.complete:
            return access.state_hash(deps, key, login.account.key, entries, state)
        return None

    async def _read_secrets(self, key: Key, record: ReconcileInputs) -> dict[str, str] | None:
        """Return the versions of the Secrets that a resource uses, or None if one cannot be read."""
        versions = {}
        for text in record.dependencies:
            if text.startswith(f"{SECRETS.kind}/"):
                secret = resync_inputs.parse_dependency(text)
                try:
                    found = await self.deps.secrets.read(key, key.namespace, secret.name)
                except ConfigurationError:
                    return None
                versions[text] = resync_inputs.dependency_version(secret, found.partial)
        return versions

    def _add_versions(self, key: Key, record: ReconcileInputs, versions: dict[str, str]) -> bool:
        """Add the versions of the cached dependencies and track them. Return False if a cache is incomplete."""
        for text in record.dependencies:
            if text in versions:
                continue
            if text not in self._shared:
                self._shared[text] = self._read_dependency(resync_inputs.parse_dependency(text))
            dependency, version, namespace = self._shared[text]
            if version is None:
                return False
            versions[text] = version
            # As in `Dependencies.getter_for`, only the claims of other namespaces wake a resource.
            if dependency.kind != CLAIM.kind or namespace not in ("", key.namespace):
                self.deps.tracker.track(key, dependency)
        return True

    def _read_dependency(self, key: Key) -> tuple[Key, str | None, str]:
        """Return the key, its version or None if that is unknown, and the holder's namespace if it is a claim."""
        cache = self.deps.reflectors.get(key.kind)
        if cache is None or not cache.complete:
            return key, None, ""
        is_claim = key.kind == CLAIM.kind
        found = (
            None if is_claim and key.name not in self.deps.claim_index else cache.store.get((key.namespace, key.name))
        )
        return (
            key,
            resync_inputs.dependency_version(key, found),
            found.spec["holder"]["namespace"] if found and is_claim else "",
        )

    def _claim_versions(self, key: Key, registry: RegistryState | None) -> list[str]:
        deps, holder, versions = self.deps, _holder_key(key), []
        for name in deps.claim_index.reservations.get(holder, ()):
            deps.tracker.track(key, Key(CLAIM.kind, "", name))
        for name in deps.claim_index.holders.get(holder, ()):
            deps.tracker.track(key, Key(CLAIM.kind, "", name))
            claim = deps.reflectors[CLAIM.kind].store.get(("", name)) or Object({})
            versions.append(resync_inputs.claim_version(name, claim.uid, claim.resource_version, registry))
        return versions
