"""Admission checks for ProviderConfigs and custom kinds.

A ProviderConfig is checked against the login policy. A custom kind is checked against its own validation rules, the
allowlists of its ProviderConfig, its parent resource and existing claims.
"""

from __future__ import annotations

from dataclasses import dataclass

from pydantic import ValidationError

from freehold.admission import validate_postgres
from freehold.admission.result import ALLOWED, AdmissionResult, Cause, Outcome, denied, undecided
from freehold.admission.validate_postgres import PARENT_CHECKS, ParentCheck
from freehold.api.model import Model, format_validation_error
from freehold.catalog.conflicts import OwnerDetail
from freehold.catalog.resolve import Provider, Unresolved, resolve_account, resolve_provider
from freehold.claims.model import Holder
from freehold.claims.store import ClaimStore
from freehold.custom_kind import CustomKind
from freehold.kube.objects import NAMESPACES, Key, Object
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.planner import allowlists
from freehold.snowflake.planner.allowlists import AccessDenial, AccessRequest
from freehold.snowflake.sql.script import ScriptPolicy
from freehold_webhook import messages
from freehold_webhook.claiming import acquire_claims


@dataclass(frozen=True, slots=True)
class CustomKindValidator:
    """Validates resources of custom kinds.

    Attributes:
        store: Provides claims and live reads.
        detail: How much a conflict message reveals about the owner.
        policy: Restricts the SQL in SQLStatements.
        allowed_privileged_roles: Privileged roles that resources may use.
    """

    store: ClaimStore
    detail: OwnerDetail
    policy: ScriptPolicy
    allowed_privileged_roles: frozenset[str]

    async def decide(
        self, kind: CustomKind, new: Object, old: Object | None, requester: Holder, *, dry_run: bool
    ) -> AdmissionResult:
        """Validate a resource and acquire its claims. `old` is None on creation.

        Raises:
            pydantic.ValidationError: This release cannot read the spec.
            ApiError: An API request failed.
        """
        spec, old_spec = new.parsed(kind.resource.spec), _try_parse_spec(kind, old)
        errors = self._spec_errors(kind, spec)
        if errors and (old_spec is None or errors != self._spec_errors(kind, old_spec)):
            return denied(Cause.INVALID, "; ".join(errors))
        if old and old_spec and (denial := kind.validate_update(old, new)):
            return denied(Cause.IMMUTABLE_FIELD, denial)
        result = await self._check_allowlists(kind, spec, old_spec, requester)
        if result.outcome is Outcome.ALLOWED and (parent_check := PARENT_CHECKS.get(kind.name)):
            result = await self._check_parent(kind, parent_check, spec, old_spec, requester)
        if result.outcome is Outcome.ALLOWED:
            claim_result = await self._acquire_added_claims(kind, spec, old_spec, requester, dry_run=dry_run)
            result = claim_result.with_warnings(*result.warnings)
        # Existing errors are only warnings, so that they can be fixed in steps.
        return result.with_warnings(*errors, *kind.warnings(spec))

    async def _check_parent(
        self, kind: CustomKind, parent_check: ParentCheck, spec: Model, old_spec: Model | None, requester: Holder
    ) -> AdmissionResult:
        """Validate a spec against its parent resource."""
        reference, resource = parent_check.reference(spec, requester.namespace), _resource_key(requester)
        parent = await self.store.get(parent_check.path, reference.namespace, reference.name)
        if parent is None and not parent_check.required:
            # The claim check decides whether the resource has to wait for the parent.
            return ALLOWED
        if parent is None:
            if old_spec is None:
                return denied(Cause.INVALID, validate_postgres.format_parent_missing(reference))
            return undecided(Cause.DEPENDENCY, messages.format_missing_dependency(f"{reference} doesn't exist"))
        if old_spec is None and parent.deleting:
            return denied(Cause.INVALID, validate_postgres.format_parent_deleting(reference))
        try:
            errors = parent_check.validate(spec, resource, parent)
            # A resource that the parent rejects may still be edited, but must not claim more names.
            old_claims = kind.claims(old_spec, resource, "") if old_spec else ()
            adds_claims = any(each not in old_claims for each in kind.claims(spec, resource, ""))
            if errors and (
                old_spec is None or adds_claims or errors != parent_check.validate(old_spec, resource, parent)
            ):
                return denied(Cause.INVALID, "; ".join(errors))
            if old_spec and (update_errors := parent_check.validate_update(old_spec, spec, resource, parent)):
                return denied(Cause.IMMUTABLE_FIELD, "; ".join(update_errors))
            return ALLOWED.with_warnings(*errors, *parent_check.warnings(spec, resource, parent))
        except ValidationError as error:
            reason = f"{reference} has a spec that this release can't read: {format_validation_error(error)}"
            return undecided(Cause.DEPENDENCY, messages.format_missing_dependency(reason))

    async def _acquire_added_claims(
        self, kind: CustomKind, spec: Model, old_spec: Model | None, requester: Holder, *, dry_run: bool
    ) -> AdmissionResult:
        if old_spec is not None and _claim_inputs(kind, old_spec, requester) == _claim_inputs(kind, spec, requester):
            return ALLOWED
        account = await resolve_account(kind, spec, requester.namespace, self.store.get)
        if isinstance(account, Unresolved):
            return undecided(Cause.DEPENDENCY, messages.format_missing_dependency(str(account)))
        resource = _resource_key(requester)
        old_claims = kind.claims(old_spec, resource, account.key) if old_spec else ()
        added = [each for each in kind.claims(spec, resource, account.key) if each not in old_claims]
        return await acquire_claims(self.store, added, account.name, requester, self.detail, dry_run=dry_run)

    def _spec_errors(self, kind: CustomKind, spec: Model) -> tuple[str, ...]:
        errors = kind.validate(spec)
        # The statement policy can only be checked on a valid spec.
        return errors or kind.denials(spec, self.policy)

    async def _check_allowlists(
        self, kind: CustomKind, spec: Model, old_spec: Model | None, requester: Holder
    ) -> AdmissionResult:
        if not isinstance(spec, SnowflakeSpec):
            return ALLOWED
        provider = await resolve_provider(requester.namespace, spec, self.store.get)
        if isinstance(provider, Unresolved):
            return undecided(Cause.DEPENDENCY, messages.format_missing_dependency(str(provider)))
        namespace_object = await self.store.get(NAMESPACES, "", requester.namespace)
        usages = [
            AccessRequest(
                kind,
                requester.namespace,
                namespace_object.labels if namespace_object else {},
                kind.names(each),
                each.use_role,
            )
            for each in (spec, old_spec)
            if isinstance(each, SnowflakeSpec)
        ]
        denial = self._allowlist_denial(provider, usages[0])
        if denial is None:
            return ALLOWED
        if len(usages) > 1 and usages[1] == usages[0]:
            return ALLOWED.with_warnings(denial.message)
        return denied(denial.reason, denial.message)

    def _allowlist_denial(self, provider: Provider, usage: AccessRequest) -> AccessDenial | None:
        key = (provider.namespace, provider.name)
        return allowlists.check_access(
            provider.spec, key, usage, allowed_privileged_roles=self.allowed_privileged_roles
        )


def _claim_inputs(kind: CustomKind, spec: Model, requester: Holder) -> object:
    """Return the account reference and claims of a spec, comparable without resolving the account."""
    account_ref = kind.account.get_ref(spec, requester.namespace) if kind.account else None
    return account_ref, kind.claims(spec, _resource_key(requester), "")


def _resource_key(requester: Holder) -> Key:
    return Key(requester.kind, requester.namespace, requester.name)


def _try_parse_spec(kind: CustomKind, resource: Object | None) -> Model | None:
    try:
        return resource.parsed(kind.resource.spec) if resource else None
    except ValidationError:
        return None
