"""The grant rules in a cluster: their claims, the state of their resources, and where they are permitted.

The *matches* of a rule are the objects that its selectors select.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial
from typing import NamedTuple, get_args

from pydantic import ValidationError

from freehold.admission.owners import OwnerLookup, action_of
from freehold.admission.permissions import access_denial, permissions_of
from freehold.admission.subject import Policy
from freehold.api.access import WILDCARD, Operation
from freehold.api.reasons import OBJECT_LOST, Reason
from freehold.api.text import Verb
from freehold.base.identifiers import InvalidName
from freehold.base.identity import Binding, Identity, Name, namespace_class_of
from freehold.base.large_inputs import in_thread_if_many, in_turns
from freehold.catalog.all_kinds import KindDisabled
from freehold.catalog.resolve import Provider, read_pause, resolve_provider
from freehold.claims.confirmation import Token
from freehold.claims.model import CLAIM, BulkBinding, Claim, ClaimSpec, GrantRecord, OwnerConsent
from freehold.claims.store import ClaimLister
from freehold.kube.conditions import RECONCILING, STALLED, get_conditions, is_current
from freehold.kube.errors import Forbidden
from freehold.kube.getter import ResourceGetter
from freehold.kube.objects import Key, Object
from freehold.snowflake.grants.entries import Inventory, Parts, Selector
from freehold.snowflake.grants.expiration import declared_until
from freehold.snowflake.grants.grant import OWNERSHIP, Grant, Grantee
from freehold.snowflake.grants.size import estimate_grants
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.observation import NO_TIMESTAMP
from freehold.snowflake.model.spec import SnowflakeSpec, is_observe_only
from freehold.snowflake.model.touched import TouchedObject
from freehold.snowflake.planner.grants.instances import is_grantee, trace_rule
from freehold.snowflake.planner.grants.known_names import KnownObject, parse_known
from freehold.snowflake.planner.grants.listings import Objects, TypedName
from freehold.snowflake.planner.grants.rule import GrantRule, is_removed_from_spec, parse_rule, selectors_on
from freehold.snowflake.planner.grants.undeclared import MayName
from freehold.snowflake.registry.markers import RegistryState
from freehold.snowflake.registry.protection import reached_part
from freehold.snowflake.sql import bindings
from freehold.snowflake.tenancy import consent
from freehold.snowflake.tenancy.consent import Consent
from freehold.snowflake.tenancy.request import AccessRequest
from freehold.snowflake.tenancy.verbs import required_verbs

_IsRefused = Callable[[TouchedObject], Awaitable[bool]]

FIRST_APPLY_PERIOD = timedelta(minutes=5)
"""Time in which the resources of one apply are expected to become ready."""

_DATABASE_DEPTH = 1
_SCHEMA_DEPTH = 2
"""Number of parts in the name of a schema."""


class _Login(NamedTuple):
    """The `providerRef` and `useRole` of a resource, as a spec, and the ProviderConfig that they refer to."""

    spec: SnowflakeSpec
    provider: Provider


def rule_of(claim: ClaimSpec) -> GrantRule:
    """Return the rule of a claim of a grant kind, without the state of its resource."""
    name = claim.identity.identity.name
    if not isinstance(name, Binding):
        raise TypeError(f"{name} is not a grant")
    record = claim.grant or GrantRecord()
    return GrantRule(name, claim.holder.resource_key, record, until=record.until, declared=not claim.released)


def declared_rule(resource: Object, binding: Binding, claim: ClaimSpec | None) -> GrantRule:
    """Return a rule with the policies of its resource, whose spec must be valid. `claim` is None for a new rule."""
    policies = resource.parsed(KINDS[resource.kind].spec).management_policies
    corrects_drift = policies.drift_policy != "detect-only"
    # Without a missingPolicy, a grant that was revoked outside Freehold is drift.
    restores = policies.missing_policy == "Recreate" or (corrects_drift and not policies.missing_policy)
    restores_memberships = policies.missing_policy == "Recreate" or policies.drift_policy == "correct"
    token = Token.of(resource.annotations)
    return GrantRule(
        binding,
        resource.key,
        rule_of(claim).record if claim else GrantRecord(),
        grant_option=resource.spec.get("withGrantOption"),
        until=declared_until(resource.spec, parse_rule(binding)[0]),
        adopts=policies.observe_only or policies.adoption_policy == "adopt",
        fails_if_exists=policies.adoption_policy == "fail-if-exists",
        restores=restores,
        keeps_lockouts=not restores_memberships and not policies.observe_only,
        confirmed=token.hashes if token else frozenset(),
        corrects=corrects_drift and not policies.observe_only,
    )


def with_resource(rule: GrantRule, resource: Object | None) -> GrantRule:
    """Return a rule from a claim, updated from its resource, which is None if it is gone. The spec may be invalid.

    The rule is no longer declared if the resource is being deleted, only observes, or has removed the entry.
    """
    # A resource with the name of the last holder of a Released claim is another resource.
    if resource is None or not rule.declared:
        return replace(rule, declared=False)
    observe_only = is_observe_only(resource.spec)
    removed = resource.deleting or is_removed_from_spec(resource, rule.binding, rule.record.moved_from)
    if not removed and not rule.record.moved_from:
        with suppress(InvalidName):
            rule = replace(rule, until=declared_until(resource.spec, rule.grantee))
    return replace(
        rule,
        declared=not (removed or observe_only),
        grant_option=resource.spec.get("withGrantOption"),
    )


def named_actions(rule: GrantRule) -> list[TouchedObject]:
    """Return the grantee and the objects that a rule names. Each of their owners can refuse the whole rule."""
    request = AccessRequest(KINDS[rule.holder.kind], rule.holder.namespace, (rule.binding,))
    return list(consent.actions(request, provider_role=None))


def grantee_identity(account: str, grantee: Grantee) -> Identity:
    """Return a key for listing the claims on all grants to a grantee.

    A listing takes the identity of any grant and uses only its account and grantee, so the privilege is a placeholder.
    """
    return Identity(account, "", bindings.grant("USAGE", bindings.ACCOUNT, grantee.part))


def name_filter(provider: Provider, resource: Key, policy: Policy, verbs: Sequence[Verb] = get_args(Verb)) -> MayName:
    """Return a test of whether a ProviderConfig allows a resource's namespace any of these verbs on an object.

    For example, a message about undeclared grants leaves out the names that the namespace must not know.
    """
    permissions = permissions_of(provider, resource.namespace, policy)

    def may_name(object_type: str, name: Parts | None) -> bool:
        """Return True if the object is allowed. An unknown name (None) is allowed only if no list limits objects."""
        if name is None:
            return not permissions.restricts_objects
        if not name or not permissions.restricts_objects:
            return True
        for verb in verbs:
            action = TouchedObject(object_type, name, verb, field="")
            request = AccessRequest(KINDS[resource.kind], resource.namespace, touched=(action,))
            if all(permissions.allows(needed) for needed in required_verbs(request)):
                return True
        return False

    return may_name


async def _no_rules() -> Sequence[GrantRule]:
    """Return no rules. This is the default for callers that consider only claimed rules."""
    return ()


async def _nothing_taken(_object_classes: Collection[str]) -> Mapping[Identity, Key]:
    """Return no objects. This is the default for callers that send no GRANT."""
    return {}


async def _no_markers() -> RegistryState | None:
    """Return None, as for an account without a registry. This is the default for callers that do not check markers."""
    return None


@dataclass(frozen=True)
class ClusterRules:
    """Answers the grant planner's questions about the cluster: which other rules exist, and what a rule may grant.

    It implements the planner's `Cluster` protocol.

    Attributes:
        lister: Reads claims and their holders live.
        get: Reads ProviderConfigs and the claims that decide about consent.
        account: Key of the account.
        resource: The resource that plans.
        own: The names of the rules that it plans for.
        unclaimed: Returns the rules of the resources in its namespace that may not have claimed them yet.
        markers: Returns the markers in the registry of the account, or None if it has no registry.
        followers: Returns the cached claims for `list_followers`, given a `grantee_identity`.
        naming: Returns the cached claims on the grants to a grantee that name an object, given a `grantee_identity`.
        bulk: Returns the cached bindings on many objects in a database, given the account and its name.
        is_moved: Returns True if a resource has an entry under the new name of a pending rename.
        owners: Returns the `owners` in the cached claims of a namespace that name an object.
        taken: Returns the result of `find_taken`.
        now: The API server's time. Without it, a resource that waits for a dependency counts as failing.
    """

    lister: ClaimLister
    get: ResourceGetter
    policy: Policy
    account: str
    resource: Object
    own: Collection[Binding] = ()
    unclaimed: Callable[[], Awaitable[Sequence[GrantRule]]] = _no_rules
    markers: Callable[[], Awaitable[RegistryState | None]] = _no_markers
    followers: Callable[[Identity, int, Collection[int]], Iterable[ClaimSpec]] = lambda *_: ()
    naming: Callable[[Identity, Name], Iterable[ClaimSpec]] = lambda *_: ()
    bulk: Callable[[str, str], Iterable[BulkBinding]] = lambda *_: ()
    is_moved: Callable[[Object, Identity], Awaitable[bool]] | None = None
    owners: Callable[[str, Identity], Iterable[Mapping[str, str]]] = lambda *_: ()
    taken: Callable[[Collection[str]], Awaitable[Mapping[Identity, Key]]] = _nothing_taken
    now: datetime | None = None

    @property
    def namespace(self) -> str:
        """The namespace of the planning resource."""
        return self.resource.namespace

    async def list_rules(self, grantees: Collection[Grantee], *, only_bulk: bool) -> list[GrantRule]:
        """Return the rules for these grantees, apart from those that are being planned.

        A grant must not be revoked while another rule wants it, even one that is so new that it has no claim.
        `only_bulk` limits the claims to those of rules that can select many objects.
        """
        claims: list[Claim] = []
        for grantee in sorted(grantees):
            claims += await self.lister.list_by_grantee(grantee_identity(self.account, grantee), bulk_only=only_bulk)
        rules = [rule_of(claim.spec) for claim in claims if not claim.spec.pointer]
        claimed = {(rule.holder, rule.binding) for rule in rules if rule.declared}
        new_rules = [rule for rule in await self.unclaimed() if rule.grantee in grantees]
        rules += [rule for rule in new_rules if (rule.holder, rule.binding) not in claimed]
        return [rule for rule in rules if not self._is_being_planned(rule)]

    def _is_being_planned(self, rule: GrantRule) -> bool:
        """Return True if a rule is one of those for which the planner was called, and not another rule."""
        return rule.holder == self.resource.key and rule.binding in self.own

    def list_followers(self, grantee: Grantee, time: int, objects: Collection[int]) -> list[GrantRule]:
        """Return the cached rules that knew a renamed grantee, or one of its objects, under another name.

        A rename keeps the creation time, so the grantee is found by `time` and the objects by the times in `objects`.
        """
        claims = self.followers(grantee_identity(self.account, grantee), time, objects)
        return [rule_of(claim) for claim in claims if not claim.pointer]

    def list_cached_rules(self, grantee: Grantee, name: Name) -> list[GrantRule]:
        """Return the cached rules for a grantee that name an object, such as those that grant it a certain role."""
        claims = self.naming(grantee_identity(self.account, grantee), name)
        return [rule_of(claim) for claim in claims if not claim.pointer]

    def list_rules_in(self, database: str) -> list[GrantRule]:
        """Return the applied rules of other resources that may select many objects in a database.

        Their records have only the awaited schemas.
        """
        return [
            GrantRule(binding, holder, GrantRecord(awaited_schemas=awaited_schemas))
            for binding, holder, awaited_schemas in self._find_applied(database)
        ]

    def find_bindings_in(self, database: str) -> Iterator[Binding]:
        """Yield the bindings of `list_rules_in`. A caller that needs only the first does not pay for the others."""
        return (binding for binding, _, _ in self._find_applied(database))

    def _find_applied(self, database: str) -> Iterator[tuple[Binding, Key, tuple[str, ...] | None]]:
        own_key = self.resource.key
        for identity, holder, is_applied, awaited_schemas in self.bulk(self.account, database):
            is_rule = KINDS[holder.kind].is_grant_rule and holder != own_key
            if is_rule and is_applied and isinstance(identity.name, Binding):
                yield identity.name, holder, awaited_schemas

    def list_future_owners(self, database: str) -> dict[Grant, bool]:
        """Return the future ownership that is claimed on schemas. True means that a GrantOwnership has made it."""
        owners = {}
        for identity, _, is_applied, _ in self.bulk(self.account, database):
            # Only ownership has no grantee.
            if identity.grantee_hash or not isinstance(identity.name, Binding):
                continue
            selector, *_ = selectors_on(OWNERSHIP, bindings.parse_ownership(identity.name))
            if selector.on_container and len(selector.parts) == _SCHEMA_DEPTH:
                owners[Grant(OWNERSHIP, selector.type, selector.parts, future=True)] = is_applied
        return owners

    async def find_active(self, rule: GrantRule, objects: Objects) -> GrantRule | None:
        """Return another resource's rule with its `refused`, or None if it is removed, paused or failing.

        It is also None if the user of a plan may not read the resource. A change to it wakes the planning one.
        """
        with suppress(Forbidden):
            holder = await self.get(KINDS[rule.holder.kind].resource.path, rule.holder.namespace, rule.holder.name)
            if holder is None or _is_failing(holder, self.now) or await read_pause(holder, self.get):
                return None
            if with_resource(rule, holder).declared:
                return rule.with_refused(await self.find_refused(rule, objects))
        return None

    async def with_holder(self, rule: GrantRule) -> GrantRule:
        """Read the resource of a rule, and return the rule with its state: still declared, paused, the grant option."""
        holder = await self._read_holder(rule.holder)
        is_paused = holder is not None and await read_pause(holder, self.get) is not None
        updated = replace(with_resource(rule, holder), paused=is_paused)
        if holder and self.is_moved and rule.declared and not updated.declared:
            identity = Identity(self.account, KINDS[holder.kind].object_class, rule.binding)
            return replace(updated, declared=await self.is_moved(holder, identity))
        return updated

    async def _read_holder(self, key: Key) -> Object | None:
        """Return the resource of a rule, or None if it is gone. The resource that plans is not read again."""
        if key == self.resource.key:
            return self.resource
        return await self.lister.get(KINDS[key.kind].resource.path, key.namespace, key.name)

    async def name_filter(self) -> MayName:
        """Return a test of whether the allow-lists let the planning resource's namespace name an object.

        If its ProviderConfig is unknown, no name is allowed.
        """
        login = await self._find_login(self.resource.key)
        if login is None:
            return lambda _type, _name: False
        return name_filter(login.provider, self.resource.key, self.policy)

    async def may_adopt(self) -> bool:
        """Return True if the planning resource's ProviderConfig allows the operation Adopt to its namespace."""
        login = await self._find_login(self.resource.key)
        if login is None:
            return False
        return permissions_of(login.provider, self.resource.namespace, self.policy).allows_operation(Operation.ADOPT)

    async def find_owned(self, names: Collection[TypedName], objects: Objects) -> frozenset[TypedName]:
        """Return those of the objects that belong to the planning resource's namespace, by a claim or a container's."""
        owners = OwnerLookup(self.get, self.account, self.resource.namespace)
        has_current_object = partial(is_current_claim, objects)
        owned = set[TypedName]()
        async for object_type, name in in_turns(names):
            action = replace(_grant_on(namespace_class_of(object_type), name.parts), arguments=name.arguments)
            if await owners.is_owner(action, has_current_object):
                owned.add((object_type, name))
        return frozenset(owned)

    async def find_managed(self, grantee: Grantee) -> ClaimSpec | None:
        """Return the claim of the resource that has created or adopted an object and still manages it, or None.

        An unverified proof counts only in its own namespace. A tenant could otherwise stop the grants of others.
        """
        identity = Identity(self.account, namespace_class_of(grantee.type), Name(grantee.parts))
        found = await self.get(CLAIM.path, "", identity.hash)
        claim = found.parsed_without_caching(ClaimSpec) if found else None
        # A plan without a cluster assumes proofs, which have no time until their objects are read.
        if claim is None or not claim.held or claim.ownership is None or claim.created_on == NO_TIMESTAMP:
            return None
        is_foreign = claim.holder.namespace != self.resource.namespace
        return None if is_foreign and claim.ownership.unverified else claim

    async def find_managed_owner(self, claim: ClaimSpec) -> str:
        """Return the owner of the object of a `find_managed` claim from its resource's status, or "" if it has none."""
        with suppress(Forbidden, KindDisabled, ValueError):
            holder = await self._read_holder(claim.holder.resource_key)
            shown = (holder.status.get("showOutput") if holder else None) or {}
            if datetime.fromisoformat(shown.get("created_on", "")) == claim.created_on:
                return str(shown.get("owner", ""))
        return ""

    def list_known(self, name: TypedName) -> Iterator[KnownObject]:
        """Yield the objects that the cached rules of the planning resource's namespace have recorded under a name."""
        object_type, qualified = name
        identity = Identity(self.account, namespace_class_of(object_type), qualified)
        for owners in self.owners(self.namespace, identity):
            if known := parse_known(owners).get(name):
                yield known

    async def find_taken(self, object_classes: Collection[str]) -> Mapping[Identity, Key]:
        """Return the objects whose resources report ResourceAlreadyExists, each with that resource.

        Only the planning resource's namespace counts. A tenant could otherwise stop the grants of others.
        """
        return await self.taken(object_classes)

    async def is_replaced(self, claim: ClaimSpec, created_on: datetime | None, reader: str | None) -> bool:
        """Return True if the grantee of a `find_managed` claim is gone, given the creation time under its name now.

        Snowflake hides the time of a user or role that another role owns. That proves a change if `reader`, the role
        that has looked for it, is the one in the proof. Otherwise the status of the grantee's resource decides.
        """
        if created_on is not None or (claim.ownership and claim.ownership.role == reader):
            return created_on != claim.created_on
        with suppress(Forbidden):
            holder = await self._read_holder(claim.holder.resource_key)
            conditions = get_conditions(holder, "Ready") if holder else ()
            return any(condition.reason in OBJECT_LOST for condition in conditions)
        return False

    async def find_role(self, rule: GrantRule) -> str | None:
        """Return the role with which the holder of a rule makes its grants, or None if that is unknown.

        If neither the resource nor its ProviderConfig names a role, it is the one that the proof records.
        """
        login = await self._find_login(rule.holder)
        if login is None:
            return None
        if named_role := login.spec.use_role or login.provider.role:
            return named_role
        proof = rule.record.proof
        return proof.role if proof else None

    async def _find_login(self, holder: Key) -> _Login | None:
        """Return the ProviderConfig and role of a resource, or None if it is gone or they cannot be determined.

        Only these two fields are parsed, so that the rest of the spec may be invalid.
        """
        resource = await self._read_holder(holder)
        if resource is None:
            return None
        fields = {name: resource.spec[name] for name in ("providerRef", "useRole") if name in resource.spec}
        try:
            spec = KINDS[resource.kind].deletion_spec.model_validate(fields)
        except ValidationError:
            return None
        provider = await resolve_provider(resource.namespace, spec, self.get)
        return _Login(spec, provider) if isinstance(provider, Provider) else None

    async def find_refused(self, rule: GrantRule, objects: Objects) -> tuple[Parts, ...]:
        """Return the names of the objects and containers on which a rule must not grant.

        For example, `DB.*.*` must leave out a schema whose owner has not consented. If the whole rule is refused, the
        result is the empty name, which contains everything.

        A match needs no check against the allow-lists, which allow a pattern only with every name that it can match.
        """
        owners = OwnerLookup(self.get, self.account, rule.holder.namespace)
        is_refused = partial(_is_refused_by_owner, owners, objects)
        is_being_planned = self._is_being_planned(rule)
        has_passed_admission = is_being_planned and rule.declared
        if not has_passed_admission and await self._is_denied(rule, is_refused):
            return ((),)

        observe_only = is_being_planned and is_observe_only(self.resource.spec)
        verb: Verb = "observe" if observe_only else "grantOn"
        if has_passed_admission and rule.inherited_containers and rule.record.applied:
            is_refused = partial(self._must_end_inherited_grants, rule, owners, objects)
        refused = await self._find_refused_matches(rule, objects.inventory, verb, is_refused)
        if not observe_only:
            refused += await self._find_owned_by_other_installation(rule, objects.inventory)
        refused += await self._find_refused_after_rename(rule, objects, is_refused)
        return tuple(dict.fromkeys(refused))

    async def _must_end_inherited_grants(
        self, rule: GrantRule, owners: OwnerLookup, objects: Objects, touched: TouchedObject
    ) -> bool:
        """Return True if an owner's refusal must end inherited grants that are in effect, and so all their access.

        It must not while the refusal may be outdated, as just after a claim was restored or transferred. Nor must it if
        the owner has withdrawn a recorded consent, because the grants then stay until the end of the grace period.
        """
        if not await _is_refused_by_owner(owners, objects, touched) or (await owners.ask(touched)).may_follow:
            return False
        identity = Identity(self.account, KINDS[rule.holder.kind].object_class, rule.binding)
        claim = await self.get(CLAIM.path, "", identity.hash)
        recorded = claim.parsed_without_caching(ClaimSpec).consents if claim else None
        given = next((given for given in recorded or () if action_of(given) == touched), None)
        return given is None or await owners.find_withdrawal(given) is None

    async def _find_refused_matches(
        self, rule: GrantRule, inventory: Inventory, verb: Verb, is_refused: _IsRefused
    ) -> list[Parts]:
        """Return the matches of a rule that would give access to a registry, or whose owner refuses the verb."""
        registries = [registry.spec for registry in self.policy.registries() if registry.account == self.account]
        # USAGE on the database of a registry gives no access to its schema.
        only_usage = all(
            selector.privileges == ("USAGE",) for selector in rule.selectors if selector.type == "DATABASE"
        )
        refused = []
        async for match in in_turns(await _list_matches(rule.selectors, inventory)):
            is_reserved = any(reached_part(registry, match, grants_only_usage=only_usage) for registry in registries)
            if is_reserved or await is_refused(replace(match, verb=verb)):
                refused.append(match.name)
        return refused

    async def find_consents(
        self, rule: GrantRule, objects: Objects, claim: ClaimSpec
    ) -> tuple[OwnerConsent, ...] | None:
        """Return the consents of other namespaces that a declared rule relies on, or None if there are none.

        They are recorded in its claim, so that the grants are revoked if an owner withdraws one.
        """
        matches = await _list_matches(rule.selectors, objects.inventory)
        # The consent for a schema also covers the matches that do not fit in the record.
        schemas = (_grant_on("SCHEMA", match.name[:_SCHEMA_DEPTH]) for match in matches if match.name[_SCHEMA_DEPTH:])
        owners = OwnerLookup(self.get, self.account, rule.holder.namespace)
        return await owners.find_consents([*named_actions(rule), *schemas, *matches], claim)

    async def _find_refused_after_rename(
        self, rule: GrantRule, objects: Objects, is_refused: _IsRefused
    ) -> list[Parts]:
        """Return the current names of the renamed objects that the allow-lists or an owner do not allow to the rule.

        A grant stays on a table that is moved to another team's schema. The checks of the old name do not cover that.
        """
        trace = trace_rule(rule, objects)
        renamed = {(named.type, name) for named, name in trace.renamed.items() if not is_grantee(rule, named)}
        renamed.update((matched.type, name) for matched, name in trace.left.items())
        if not renamed:
            return []
        login = await self._find_login(rule.holder)
        if login is None:
            return []
        may_name = name_filter(login.provider, rule.holder, self.policy, verbs=["grantOn"])
        refused = []
        async for object_type, name in in_turns(renamed):
            action = _grant_on(namespace_class_of(object_type), name.parts)
            if not may_name(action.type, action.name) or await is_refused(action):
                refused.append(action.name)
        return refused

    async def _find_owned_by_other_installation(self, rule: GrantRule, inventory: Inventory) -> list[Parts]:
        """Return the matches of a rule's patterns that the registry marks as those of another installation.

        The exact names in a rule are not checked here, because each write checks them. The objects that an inherited
        grant applies to are not listed, so they are taken from the markers.
        """
        patterns = _patterns_for_existing_objects(rule.selectors)
        if not patterns and not rule.inherited_containers:
            return []
        registry = await self.markers()
        if registry is None:
            return []
        matches = await _list_matches(patterns, inventory)
        identities = {Identity(self.account, match.type, Name(match.name, match.arguments)) for match in matches}
        # An object can have a marker of its own in a schema that has none.
        for selector in patterns:
            object_class = namespace_class_of(selector.type)
            async for name in in_turns(selector.find_objects(inventory)):
                identity = Identity(self.account, object_class, name)
                if identity.hash in registry.comments:
                    identities.add(identity)
        if rule.inherited_containers:
            marked = registry.objects_of_others()
            identities.update(identity for identity in marked if _inherits_from(rule, identity))
        return sorted(identity.parts for identity in identities if registry.binding_refusal(identity))

    async def _is_denied(self, rule: GrantRule, is_refused: _IsRefused) -> bool:
        """Return True if the allow-lists or an owner refuse the role, the grantee or an object that a rule names.

        If the ProviderConfig is unknown, for example because the resource is gone, only the owners can refuse.
        """
        login = await self._find_login(rule.holder)
        if login is None:
            actions = named_actions(rule)
        else:
            holder = rule.holder
            request = AccessRequest(KINDS[holder.kind], holder.namespace, (rule.binding,), login.spec.use_role)
            if await access_denial(login.provider, request, self.get, self.policy):
                return True
            actions = list(consent.actions(request, login.provider.role))
        refusals = [await is_refused(action) for action in actions]
        return any(refusals)


def _inherits_from(rule: GrantRule, identity: Identity) -> bool:
    """Return True for a schema or an object that an inherited grant of a rule on a database or schema reaches."""
    for selector in rule.selectors:
        is_inside = 0 < len(selector.parts) < len(identity.parts) and selector.matches(identity.parts)
        has_class = identity.namespace_class in ("SCHEMA", namespace_class_of(selector.type))
        if selector.is_inherited and is_inside and has_class:
            return True
    return False


def _is_failing(resource: Object, now: datetime | None) -> bool:
    """Return True if the last reconcile of a resource has failed, and not merely waited for its turn or next slice.

    In a first apply, the writer of a database waits for its role, warehouse or tag, and its status still says so while
    it makes its future grants. If that counted, the reader of one schema would be Ready without its own. A wait counts
    once it stalls or outlasts the apply, so that it does not hold back the reader.
    """
    if is_current(resource, RECONCILING):
        return False
    synced = next(iter(get_conditions(resource, "Synced")), None)
    if synced is None or synced.status != "False":
        return False
    if synced.reason == Reason.DEPENDENCY_NOT_READY and now and not is_current(resource, STALLED):
        return now - synced.last_transition_time > FIRST_APPLY_PERIOD
    return synced.reason not in (Reason.FUTURE_GRANTS_PENDING, Reason.IN_PROGRESS)


async def _is_refused_by_owner(owners: OwnerLookup, objects: Objects, touched: TouchedObject) -> bool:
    """Return True if an owner refuses an action, or if the consent comes from the claim on a replaced object.

    If a table is dropped and another team creates one with the same name, the old claim must not give access to it.
    """
    answer = await owners.ask(touched)
    has_current_object = partial(is_current_claim, objects)
    return answer.consent is Consent.REFUSED or await owners.find_outdated(touched, has_current_object) is not None


async def is_current_claim(objects: Objects, claim: ClaimSpec) -> bool:
    """Return False if the object with the claimed name is listed, but not with the creation time in the proof."""
    identity = claim.identity.identity
    # A plan without a cluster assumes proofs, which have no time until their objects are read.
    if not isinstance(identity.name, Name) or (claim.ownership and claim.ownership.created_on == NO_TIMESTAMP):
        return True
    listed_types = {
        object_type
        for object_type, _ in objects.listings
        if namespace_class_of(object_type) == identity.namespace_class
    }
    creation_times = {objects.created_on(object_type, identity.name) for object_type in listed_types} - {None}
    if not creation_times:
        return True
    return claim.ownership is not None and claim.ownership.created_on in creation_times


def _grant_on(object_class: str, name: Parts) -> TouchedObject:
    """Return the action of granting on an object that no field of a spec names, such as a match of a pattern."""
    return TouchedObject(object_class, name, "grantOn", field="")


def _patterns_for_existing_objects(selectors: Iterable[Selector]) -> list[Selector]:
    """Return the selectors with a wildcard, apart from those that only select objects through a future grant."""
    return [selector for selector in selectors if selector.is_pattern and not selector.only_later]


async def _list_matches(selectors: Sequence[Selector], inventory: Inventory) -> list[TouchedObject]:
    """Return each of the `_matches_to_ask` once."""
    count = estimate_grants(selectors, inventory)
    return await in_thread_if_many(count, lambda: list(dict.fromkeys(_matches_to_ask(selectors, inventory))))


def _matches_to_ask(selectors: Sequence[Selector], inventory: Inventory) -> Iterator[TouchedObject]:
    """Yield a grantOn action for each database, schema or object whose owner decides about the selectors.

    For `DB.*.*`, the owner of each schema decides, and not those of its tables. For `DB.S.ORDERS_*`, the owner of each
    matching table does. `inventory` has the objects that Snowflake listed.
    """
    for selector in selectors:
        if selector.reaches_schemas:
            schemas = sorted(schema.parts for schema in inventory.find("SCHEMA", (*selector.parts, WILDCARD)))
            yield from (_grant_on("SCHEMA", schema) for schema in schemas if selector.matches(schema))
    for selector in _patterns_for_existing_objects(selectors):
        yield from _pattern_matches_to_ask(selector, inventory)


def _pattern_matches_to_ask(selector: Selector, inventory: Inventory) -> Iterator[TouchedObject]:
    """Yield a grantOn action for each match of a pattern, or for each schema if it selects whole schemas."""
    names = list(selector.find_objects(inventory))
    selects_whole_schemas = selector.parts[_SCHEMA_DEPTH:] == (WILDCARD,)
    if selects_whole_schemas:
        for schema in _selected_schemas(selector, inventory, names):
            yield _grant_on("SCHEMA", schema)
    else:
        object_class = namespace_class_of(selector.type)
        for name in names:
            yield TouchedObject(object_class, name.parts, "grantOn", field="", arguments=name.arguments)
    if len(selector.parts) > 1 and _DATABASE_DEPTH in selector.future_depths:
        # A future grant is made on the database itself.
        for database in selector.find_containers(inventory, _DATABASE_DEPTH):
            yield _grant_on("DATABASE", database)


def _selected_schemas(selector: Selector, inventory: Inventory, matches: Iterable[Name]) -> list[Parts]:
    """Return the schemas that a pattern such as `DB.*.*` selects. Excluding one table does not exclude its schema."""
    # The listing of the contents may be newer than that of the schemas.
    schemas = {*selector.find_containers(inventory, _SCHEMA_DEPTH), *(name.parts[:_SCHEMA_DEPTH] for name in matches)}
    excluded_containers = tuple(pattern for pattern in selector.excluded if set(pattern[_SCHEMA_DEPTH:]) <= {WILDCARD})
    schema_selector = replace(selector, excluded=excluded_containers)
    return [schema for schema in sorted(schemas) if not schema_selector.leaves_out(schema)]
