"""Admission checks for ProviderConfigs and custom kinds.

A ProviderConfig is checked against the login policy. A custom kind is checked against its own validation rules, the
allowlists of its ProviderConfig, its parent resource and existing claims.
"""

from __future__ import annotations

from dataclasses import dataclass

from pydantic import ValidationError

from freehold import permissions
from freehold.claim_store import ClaimStore
from freehold.claims import Holder
from freehold.conflicts import Detail
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.model import Model
from freehold.kinds.utility.declaration import Utility
from freehold.kube.objects import NAMESPACES, Key, Object
from freehold.permissions import Denied, Usage
from freehold.postgres import admission
from freehold.postgres.admission import BASES, Basis
from freehold.resolve import Provider, Unresolved, account_of, describe, provider_of_spec
from freehold.script import Policy
from freehold_webhook import messages
from freehold_webhook.claiming import claim
from freehold_webhook.review import ALLOWED, Cause, Outcome, Verdict, denied, undecided


@dataclass(frozen=True, slots=True)
class Utilities:
    """Validates resources of custom kinds.

    Attributes:
        store: Provides claims and live reads.
        detail: How much a conflict message reveals about the owner.
        policy: Restricts the SQL in SQLStatements.
        allowed_privileged_roles: Privileged roles that resources may use.
    """

    store: ClaimStore
    detail: Detail
    policy: Policy
    allowed_privileged_roles: frozenset[str]

    async def decide(
        self, utility: Utility, new: Object, old: Object | None, asker: Holder, *, dry_run: bool
    ) -> Verdict:
        """Validate a resource and acquire its claims. `old` is None on creation.

        Raises:
            pydantic.ValidationError: This release cannot read the spec.
            ApiError: An API request failed.
        """
        spec, before = new.parsed(utility.resource.spec), _readable(utility, old)
        faults = self._faults(utility, spec)
        if faults and (before is None or faults != self._faults(utility, before)):
            return denied(Cause.INVALID, "; ".join(faults))
        if old and before and (refusal := utility.refused_change(old, new)):
            return denied(Cause.IMMUTABLE_FIELD, refusal)
        verdict = await self._permitted(utility, spec, before, asker)
        if verdict.outcome is Outcome.ALLOWED and (basis := BASES.get(utility.name)):
            verdict = await self._founded(utility, basis, spec, before, asker)
        if verdict.outcome is Outcome.ALLOWED:
            claimed = await self._claimed(utility, spec, before, asker, dry_run=dry_run)
            verdict = claimed.warn(*verdict.warnings)
        # Existing errors are only warnings, so that they can be fixed in steps.
        return verdict.warn(*faults, *utility.advice(spec))

    async def _founded(
        self, utility: Utility, basis: Basis, spec: Model, before: Model | None, asker: Holder
    ) -> Verdict:
        """Validate a spec against its parent resource."""
        requested, resource = basis.of(spec, asker.namespace), _key(asker)
        found = await self.store.get(basis.path, requested.namespace, requested.name)
        if found is None and not basis.required:
            # The claim check decides whether the resource has to wait for the parent.
            return ALLOWED
        if found is None:
            if before is None:
                return denied(Cause.INVALID, admission.missing(requested))
            return undecided(Cause.DEPENDENCY, messages.not_there_yet(f"{requested} doesn't exist"))
        if before is None and found.deleting:
            return denied(Cause.INVALID, admission.going(requested))
        try:
            faults = basis.faults(spec, resource, found)
            # A resource that the parent rejects may still be edited, but must not claim more names.
            had = utility.claims(before, resource, "") if before else ()
            more = any(each not in had for each in utility.claims(spec, resource, ""))
            if faults and (before is None or more or faults != basis.faults(before, resource, found)):
                return denied(Cause.INVALID, "; ".join(faults))
            if before and (refused := basis.refused_change(before, spec, resource, found)):
                return denied(Cause.IMMUTABLE_FIELD, "; ".join(refused))
            return ALLOWED.warn(*faults, *basis.advice(spec, resource, found))
        except ValidationError as error:
            why = f"{requested} has a spec that this release can't read: {describe(error)}"
            return undecided(Cause.DEPENDENCY, messages.not_there_yet(why))

    async def _claimed(
        self, utility: Utility, spec: Model, before: Model | None, asker: Holder, *, dry_run: bool
    ) -> Verdict:
        if before is not None and _claims(utility, before, asker) == _claims(utility, spec, asker):
            return ALLOWED
        account = await account_of(utility, spec, asker.namespace, self.store.get)
        if isinstance(account, Unresolved):
            return undecided(Cause.DEPENDENCY, messages.not_there_yet(str(account)))
        resource = _key(asker)
        had = utility.claims(before, resource, account.key) if before else ()
        added = [each for each in utility.claims(spec, resource, account.key) if each not in had]
        return await claim(self.store, added, account.name, asker, self.detail, dry_run=dry_run)

    def _faults(self, utility: Utility, spec: Model) -> tuple[str, ...]:
        faults = utility.faults(spec)
        # The statement policy can only be checked on a valid spec.
        return faults or utility.refusals(spec, self.policy)

    async def _permitted(self, utility: Utility, spec: Model, before: Model | None, asker: Holder) -> Verdict:
        if not isinstance(spec, SnowflakeSpec):
            return ALLOWED
        provider = await provider_of_spec(asker.namespace, spec, self.store.get)
        if isinstance(provider, Unresolved):
            return undecided(Cause.DEPENDENCY, messages.not_there_yet(str(provider)))
        found = await self.store.get(NAMESPACES, "", asker.namespace)
        usages = [
            Usage(utility, asker.namespace, found.labels if found else {}, utility.names(each), each.use_role)
            for each in (spec, before)
            if isinstance(each, SnowflakeSpec)
        ]
        forbidden = self._forbidden(provider, usages[0])
        if forbidden is None:
            return ALLOWED
        if len(usages) > 1 and usages[1] == usages[0]:
            return ALLOWED.warn(forbidden.message)
        return denied(forbidden.reason, forbidden.message)

    def _forbidden(self, provider: Provider, usage: Usage) -> Denied | None:
        key = (provider.namespace, provider.name)
        return permissions.check(provider.spec, key, usage, allowed_privileged_roles=self.allowed_privileged_roles)


def _claims(utility: Utility, spec: Model, asker: Holder) -> object:
    """Return the account reference and claims of a spec, comparable without resolving the account."""
    where = utility.account.of(spec, asker.namespace) if utility.account else None
    return where, utility.claims(spec, _key(asker), "")


def _key(asker: Holder) -> Key:
    return Key(asker.kind, asker.namespace, asker.name)


def _readable(utility: Utility, resource: Object | None) -> Model | None:
    try:
        return resource.parsed(utility.resource.spec) if resource else None
    except ValidationError:
        return None
