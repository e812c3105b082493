"""Plan the Kubernetes objects of the PostgreSQL kinds.

Uses the same functions as admission and the controller, on live reads. Nothing is written.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from pydantic import ValidationError

from freehold import conflicts
from freehold.claim_contest import Held, Refused, acquire
from freehold.claim_store import ClaimStore
from freehold.claims import Evidence, new_claim
from freehold.cli.manifests import namespace_of, reasons
from freehold.cli.plan.entries import Action, Entry, Field
from freehold.cli.plan.resources import applied_over, holder_of, overlaid
from freehold.conflicts import Detail
from freehold.identity import Identity, Name
from freehold.kinds.model import Model
from freehold.kinds.resource import GroupResource
from freehold.kinds.resources import UTILITIES
from freehold.kinds.utility.declaration import Utility
from freehold.kube.client import Kube
from freehold.kube.errors import NotServed
from freehold.kube.objects import Key, Object
from freehold.postgres import admission, cnpg_cluster, credentials, ownership, parameters, placing, removal, wanted
from freehold.postgres.admission import BASES
from freehold.postgres.cluster import PostgresClusterSpec
from freehold.postgres.clusterclass import PostgresClusterClassSpec
from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS, DATABASES
from freehold.postgres.database import DATABASE, DATABASE_CLASS, PostgresDatabaseSpec, cluster_of
from freehold.postgres.effective import Effective, merge
from freehold.postgres.names import ClusterNames, DatabaseNames
from freehold.postgres.normal_form import changes
from freehold.postgres.objects import CNPG_CLUSTERS, CNPG_DATABASES, Owner
from freehold.postgres.ownership import Judgement, Ownership
from freehold.postgres.wanted import Wanted
from freehold.resolve import Unresolved, account_of, live

PLANNED = (CLUSTER_CLASSES, CLUSTERS, DATABASES)
"""Resource types that are planned, in dependency order."""


async def entries(kube: Kube, manifests: Sequence[Mapping[str, Any]]) -> Sequence[Entry]:
    """Plan the manifests of PostgreSQL kinds. A class among them adds all clusters of that class to the plan.

    Raises:
        ApiError: An API request failed.
    """
    get = live(kube)
    resources: dict[Key, Object] = {}
    stored: dict[Key, Object] = {}
    for manifest in manifests:
        path = UTILITIES[manifest["kind"]].resource.path
        before = await get(path, namespace_of(manifest), manifest["metadata"]["name"])
        after = applied_over(manifest, before)
        resources[after.key] = after
        if before is not None:
            stored[after.key] = before
    classes = {key.name for key in resources if key.kind == CLUSTER_CLASSES.kind}
    if classes:
        listed = await kube.list_all(CLUSTERS)
        users = {each.key: each for each in listed if each.spec.get("class") in classes}
        resources, stored = {**users, **resources}, {**users, **stored}
    planner = _Planner(kube, resources, stored)
    order = {path.kind: rank for rank, path in enumerate(PLANNED)}
    keys = sorted(resources, key=lambda key: (order[key.kind], key))
    return [entry for key in keys for entry in await planner.of(resources[key])]


class _Refused(Exception):
    """The resource would be denied or would not be reconciled."""


class _Planner:
    """Plans PostgreSQL resources."""

    def __init__(self, kube: Kube, resources: Mapping[Key, Object], stored: Mapping[Key, Object]) -> None:
        """Take the resources as they would be after applying (`resources`) and as they are now (`stored`)."""
        self._store = ClaimStore(kube)
        self._live = live(kube)
        self._get = overlaid(self._live, resources)
        self._stored = stored

    async def of(self, found: Object) -> list[Entry]:
        """Return the plan entries for one resource."""
        utility, notes = UTILITIES[found.kind], list[str]()
        try:
            spec = found.parsed(utility.resource.spec)
            if getattr(spec, "paused", False):
                return [Entry(found.key, "", Action.NONE, why="it is paused: nothing is changed")]
            basis = await self._basis(utility, found, spec)
            notes += self._admitted(utility, found, spec, basis)
            evidence = await self._claimed(utility, found, spec)
            match spec:
                case PostgresClusterSpec() if basis is not None:
                    effective = merge(basis.parsed(PostgresClusterClassSpec), spec)
                    planned = [each async for each in self._cluster(found, effective, evidence)]
                case PostgresDatabaseSpec():
                    planned = [each async for each in self._databases(found, spec)]
                case _:
                    planned = [Entry(found.key, "", Action.NONE, why="nothing is made for a class itself")]
        except ValidationError as error:
            return [Entry(found.key, "", Action.REFUSE, why="; ".join(reasons(error)))]
        except _Refused as error:
            return [Entry(found.key, "", Action.REFUSE, why=str(error))]
        first, *others = planned
        return [_with_notes(first, notes), *others]

    async def _basis(self, utility: Utility, found: Object, spec: Model) -> Object | None:
        """Return the parent resource, or None if the kind has no parent.

        Raises:
            _PlanDenied: The parent does not exist.
        """
        if (basis := BASES.get(utility.name)) is None:
            return None
        requested = basis.of(spec, found.namespace)
        rests_on = await self._get(basis.path, requested.namespace, requested.name)
        if rests_on is None:
            raise _Refused(admission.missing(requested))
        return rests_on

    def _admitted(self, utility: Utility, found: Object, spec: Model, rests_on: Object | None) -> tuple[str, ...]:
        """Run the admission checks and return their warnings.

        Raises:
            _PlanDenied: Admission would deny the resource.
        """
        if faults := utility.faults(spec):
            raise _Refused("; ".join(faults))
        if rests_on is None:
            return ()
        basis = BASES[utility.name]
        faults = basis.faults(spec, found.key, rests_on)
        if (before := self._stored.get(found.key)) is not None:
            faults += basis.refused_change(before.parsed(utility.resource.spec), spec, found.key, rests_on)
        if faults:
            raise _Refused("; ".join(faults))
        return basis.advice(spec, found.key, rests_on)

    async def _claimed(self, utility: Utility, found: Object, spec: Model) -> Evidence | None:
        """Acquire the claims as a dry run. Return the proof of ownership of the first claim, if any.

        Raises:
            _PlanDenied: Another resource holds a claim.
        """
        account = await account_of(utility, spec, found.namespace, self._live)
        if isinstance(account, Unresolved):
            # A cluster that does not exist yet has no claims.
            return None
        asker, evidence = holder_of(found), list[Evidence | None]()
        for identity in utility.claims(spec, found.key, account.key):
            outcome = await acquire(self._store, new_claim(identity, account.name, asker), dry_run=True)
            if isinstance(outcome, Refused):
                raise _Refused(conflicts.owned(outcome.claim, asker, Detail.FULL))
            evidence.append(outcome.claim.spec.evidence if isinstance(outcome, Held) else None)
        return evidence[0] if evidence else None

    async def _cluster(self, found: Object, effective: Effective, evidence: Evidence | None) -> AsyncIterator[Entry]:
        owner = Owner(CLUSTERS, found.namespace, found.name, found.uid)
        names = ClusterNames(found.namespace, found.name)
        published = (found.status.get("resources") or {}).get("superUserSecretRef") or {}
        secret = credentials.superuser_secret(effective.spec, published.get("name"), names)
        cluster = await self._object(CNPG_CLUSTERS, names.namespace, names.cluster)
        objects = {each.name: each for each in wanted.of_cluster(effective, owner, secret, cluster)}
        for each in objects.values():
            if each.path is CNPG_CLUSTERS:
                judgement = _judged(found, cluster, owner, evidence)
                yield _with_notes(_planned(found.key, each, cluster, judgement), _held(effective, cluster))
            else:
                there = await self._object(each.path, each.namespace, each.name)
                yield _planned(found.key, each, there, placing.judge(there, owner) if there else None)
        for path, name in wanted.surplus(names, objects):
            there = await self._object(path, names.namespace, name)
            if there is not None and (placing.belongs(there, owner) or placing.returns(there, owner)):
                yield Entry(found.key, f"{path.kind} {name}", Action.DROP)

    async def _databases(self, found: Object, spec: PostgresDatabaseSpec) -> AsyncIterator[Entry]:
        owner, cluster = Owner(DATABASES, found.namespace, found.name, found.uid), cluster_of(spec, found.namespace)
        provisioned = await self._object(CNPG_CLUSTERS, cluster.namespace, cluster.name)
        asked = {each["name"] for each in _roles(provisioned)}
        for entry in spec.databases:
            names = DatabaseNames(found.namespace, found.name, entry.name, cluster.namespace)
            there = await self._object(CNPG_DATABASES, cluster.namespace, names.cnpg_database)
            made = wanted.of_database(entry, names, cluster.name, owner, there)
            adopts = entry.adoption_policy == "adopt"
            judgement = placing.judge(there, owner, adopts=adopts) if there else None
            new = (f"role {role} is made" for role in entry.role_fields.values() if role not in asked)
            yield _with_notes(_planned(found.key, made, there, judgement), new)
        before = self._stored.get(found.key)
        for entry in before.parsed(PostgresDatabaseSpec).databases if before else ():
            if entry.name not in {each.name for each in spec.databases}:
                stays = removal.retained(entry.deletion_policy, await self._evidence(found, spec, entry.name))
                why = "it isn't declared any more, and stays: its deletionPolicy is Retain" if stays else ""
                yield Entry(found.key, f"database {entry.name}", Action.NONE if stays else Action.DROP, why=why)

    async def _evidence(self, found: Object, spec: PostgresDatabaseSpec, database: str) -> Evidence | None:
        account = await account_of(DATABASE, spec, found.namespace, self._live)
        if isinstance(account, Unresolved):
            return None
        claim = await self._store.read(Identity(account.key, DATABASE_CLASS, Name((database,))).hash)
        return claim.spec.evidence if claim else None

    async def _object(self, path: GroupResource, namespace: str, name: str) -> Object | None:
        try:
            return await self._live(path, namespace, name)
        except NotServed:
            # The operator for this type may be installed later.
            return None


def _planned(resource: Key, made: Wanted, there: Object | None, judgement: Judgement | None) -> Entry:
    """Return the plan entry for one child object."""
    what = f"{made.path.kind} {made.name}"
    if there is None or judgement is None:
        return Entry(resource, what, Action.CREATE, manifest=_shown(made.body))
    if judgement.ownership is Ownership.TAKEN:
        return Entry(resource, what, Action.REFUSE, why=judgement.why)
    patch = changes(made.fields, made.body, there) or {}
    differences = (*_differences(patch, there.raw), *_parameters(made, there))
    if judgement.ownership is not Ownership.OURS:
        return Entry(resource, what, Action.ADOPT, differences)
    return Entry(resource, what, Action.ALTER if differences else Action.NONE, differences)


def _judged(found: Object, live: Object | None, owner: Owner, evidence: Evidence | None) -> Judgement | None:
    if live is None:
        return None
    adopts, restores = found.parsed(PostgresClusterSpec).adoption_policy == "adopt", ownership.restores(found, live)
    return ownership.judge(live, owner, evidence.uid if evidence else None, adopts=adopts, restores=restores)


def _held(effective: Effective, live: Object | None) -> list[str]:
    """Describe changes that are held back: a major upgrade, and parameters that others have set."""
    if live is None:
        return []
    change = cnpg_cluster.upgrade(effective, live)
    contested = parameters.application(effective.settings.postgresql_config or {}, live).contested
    return [*([str(change)] if change else []), *map(str, contested)]


def _roles(cluster: Object | None) -> Iterable[Mapping[str, Any]]:
    return ((cluster.spec.get("managed") or {}).get("roles") or ()) if cluster is not None else ()


def _shown(body: Mapping[str, Any]) -> Mapping[str, Any]:
    """Remove ownerReferences, which add nothing to a printed manifest."""
    metadata = {key: value for key, value in body["metadata"].items() if key != "ownerReferences"}
    return {**body, "metadata": metadata}


def _differences(patch: Mapping[str, Any], live: Mapping[str, Any], path: str = "") -> Iterator[Field]:
    """Yield each field that a merge patch changes."""
    for name, value in patch.items():
        at = f"{path}.{name}" if path else name
        found = live.get(name) if isinstance(live, Mapping) else None
        if at == "metadata.resourceVersion":
            continue
        if isinstance(value, Mapping):
            yield from _differences(value, found if isinstance(found, Mapping) else {}, at)
        else:
            yield Field(at, found, value)


def _parameters(made: Wanted, live: Object) -> Iterator[Field]:
    """Yield the changes to PostgreSQL parameters, which are applied separately."""
    if made.path is not CNPG_CLUSTERS:
        return
    given = made.body["spec"].get("postgresql", {}).get("parameters", {})
    found = (live.spec.get("postgresql") or {}).get("parameters") or {}
    for name, value in (parameters.application(given, live).apply or {}).items():
        if found.get(name) != value:
            yield Field(f"spec.postgresql.parameters.{name}", found.get(name), value)


def _with_notes(entry: Entry, notes: Iterable[str]) -> Entry:
    return replace(entry, notes=(*entry.notes, *notes))
