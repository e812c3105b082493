"""Admission checks: who owns an object, and whether the controllers would reject the resource later.

A request may be allowed based on cached parent resources. Any other result is confirmed with live reads.

`freehold claims explain` and `freehold plan` run the same checks on live reads, without writing anything.
"""

from __future__ import annotations

import asyncio
import logging
import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from pydantic import ValidationError

from freehold.admission.result import ALLOWED, AdmissionResult, Cause, Outcome, denied, undecided
from freehold.api.model import format_validation_error
from freehold.base.identifiers import InvalidName
from freehold.catalog import registry
from freehold.catalog.conflicts import OwnerDetail
from freehold.catalog.registry import CUSTOM_KINDS, DECLARED_KINDS
from freehold.catalog.resolve import Unresolved, cross_schema_reference
from freehold.claims.model import Account, ClaimSpec, Holder
from freehold.claims.store import ClaimStore
from freehold.custom_kind import CustomKind
from freehold.kube.client import ResourceGetter
from freehold.kube.conditions import STALLED, get_conditions
from freehold.kube.errors import ApiError
from freehold.kube.objects import Object
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.references import find_references
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.planner import allowlists, diff, hashes, validation
from freehold.snowflake.planner.allowlists import AccessDenial
from freehold.snowflake.planner.statements import check_create
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold.snowflake.sql.script import ScriptPolicy
from freehold_webhook import messages, provider_configs
from freehold_webhook.claiming import acquire_claims
from freehold_webhook.metrics import DURATION, REQUESTS
from freehold_webhook.review import AdmissionRequest
from freehold_webhook.utilities import CustomKindValidator
from freehold_webhook.views import InvalidIdentity, ResolvedSpec, SpecResolution, resolve_spec

DECISION_TIMEOUT_SECONDS = 3.0
"""Time limit of one decision. The API server waits 5 seconds."""

_ADMITTED_KINDS = {
    (resource.path.group, resource.kind)
    for resource in (PROVIDER_CONFIG, *(each.resource for each in DECLARED_KINDS.values()))
}

_log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class ResourceChange:
    """The creation or update of a resource.

    Attributes:
        requester: The resource, as the holder of its claims.
        old: Previous spec. None on creation, or if that spec is unreadable and the resource is treated as new.
        stalled: True if the controller rejected the old spec, so the object does not match it.
    """

    kind: Kind
    requester: Holder
    new: SnowflakeSpec
    old: SnowflakeSpec | None
    annotations: Mapping[str, str]
    dry_run: bool
    stalled: bool = False


class AdmissionValidator:
    """Stateless validator for admission requests."""

    def __init__(
        self,
        store: ClaimStore,
        cached_get: ResourceGetter,
        *,
        allowed_hosts: Sequence[str],
        workload_identity_namespaces: Collection[str] = (),
        allowed_privileged_roles: Collection[str] = (),
        conflict_detail: OwnerDetail = OwnerDetail.NAMESPACE,
        statement_policy: ScriptPolicy | None = None,
        disabled_kinds: Collection[str] = (),
        timeout: float = DECISION_TIMEOUT_SECONDS,
    ) -> None:
        """Initialize the validator.

        Args:
            store: Provides claims and live reads.
            cached_get: Reads parents and ProviderConfigs from a cache, which may be stale.
            allowed_hosts: Hosts that ProviderConfigs may use. See `LoginPolicy`.
            workload_identity_namespaces: Namespaces that may log in with Freehold's workload identity.
            allowed_privileged_roles: Privileged roles that resources may use.
            conflict_detail: How much a conflict message reveals about the owner.
            statement_policy: Restricts the SQL in SQLStatements. Unrestricted by default.
            disabled_kinds: Kinds that are disabled in this installation.
            timeout: Time limit of one decision, in seconds.
        """
        self._store = store
        self._cached_get = cached_get
        self._login_policy = LoginPolicy(tuple(allowed_hosts), frozenset(workload_identity_namespaces))
        self._allowed_privileged_roles = frozenset(allowed_privileged_roles)
        self._conflict_detail = conflict_detail
        self._disabled_kinds = disabled_kinds
        self._timeout = timeout
        self._custom_kinds = CustomKindValidator(
            store, conflict_detail, statement_policy or ScriptPolicy(), self._allowed_privileged_roles
        )

    async def review(self, request: AdmissionRequest) -> AdmissionResult:
        """Decide on a request within the time limit. Never raises."""
        started = time.monotonic()
        if request.object is None or (request.group, request.kind) not in _ADMITTED_KINDS or request.sub_resource:
            return ALLOWED
        requester = Holder(
            group=request.group,
            kind=request.kind,
            namespace=request.namespace,
            name=request.object.name,
            uid=request.object.uid,
        )
        try:
            async with asyncio.timeout(self._timeout):
                result = await self._decide(request, request.object, requester)
        except InvalidName as error:
            result = denied(Cause.INVALID, str(error))
        except ValidationError as error:
            reason = f"this release can't read its spec: {format_validation_error(error)}"
            result = undecided(Cause.UNREADABLE_SPEC, messages.format_not_checked(requester, reason))
        except TimeoutError:
            reason = f"the API server didn't answer within {self._timeout:g} s"
            result = undecided(Cause.NO_ANSWER, messages.format_not_checked(requester, reason))
        except ApiError as error:
            result = undecided(Cause.NO_ANSWER, messages.format_not_checked(requester, str(error)))
        except Exception as error:
            # Log our own bugs, but do not let them block every user.
            _log.exception("a request could not be decided")
            result = undecided(Cause.FAULT, messages.format_not_checked(requester, f"internal error {error!r}"))
        if result.outcome is not Outcome.ALLOWED and _only_pauses(request):
            result = ALLOWED.with_warnings(result.message, *result.warnings)
        _record_decision(request, requester, result, time.monotonic() - started)
        return result

    async def _decide(self, request: AdmissionRequest, new: Object, requester: Holder) -> AdmissionResult:
        old = request.old
        if (old is not None and old.spec == new.spec) or (new.deleting and not _changes_provider(new, old)):
            return ALLOWED
        if request.kind in self._disabled_kinds:
            return denied(Cause.DISABLED, registry.disabled_kind_message(request.kind))
        if request.kind == PROVIDER_CONFIG.kind:
            return provider_configs.validate_provider_config(self._login_policy, requester.namespace, new, old)
        declared = CUSTOM_KINDS.get(request.kind) or KINDS[request.kind]
        if old is None and await self._store.get(declared.resource.path, requester.namespace, requester.name):
            # The API server will return AlreadyExists itself.
            return ALLOWED
        if isinstance(declared, CustomKind):
            return await self._custom_kinds.decide(declared, new, old, requester, dry_run=request.dry_run)
        old_spec = _try_parse_spec(declared, old) if old is not None else None
        spec = new.parsed(declared.spec)
        stalled = old is not None and any(each.type == STALLED for each in get_conditions(old))
        return await self._validate_change(
            ResourceChange(declared, requester, spec, old_spec, new.annotations, request.dry_run, stalled)
        )

    async def _validate_change(self, change: ResourceChange) -> AdmissionResult:
        kind, immutable_changes = change.kind, tuple[str, ...]()
        errors, old_errors = (validation.validate_spec(kind, each) if each else () for each in (change.new, change.old))
        if errors and errors != old_errors:
            return denied(Cause.INVALID, "; ".join(errors))
        if reference_errors := self._disabled_reference_errors(change, change.new) - self._disabled_reference_errors(
            change, change.old
        ):
            return denied(Cause.DISABLED, min(reference_errors))
        # An invalid spec may be impossible to compare.
        old = None if errors or old_errors else change.old
        if old and (signature_error := validation.signature_change(kind, old, change.new)):
            return denied(Cause.IDENTITY_CHANGED, signature_error)
        if old and (immutable_changes := validation.recreate_errors(kind, old, change.new)):
            spec_hash = hashes.spec_hash(kind, change.new)
            if not validation.force_new_confirmed(change.annotations, spec_hash):
                return denied(Cause.IMMUTABLE_FIELD, validation.format_recreate_denial(immutable_changes, spec_hash))
        # Deny values that cannot be written in SQL now, instead of reporting them in a condition later.
        check_create(kind, change.new, change.old)
        cached = await self._resolve_specs(change, self._cached_get)
        result = await self._authorize_and_claim(change, *cached)
        if result.outcome is not Outcome.ALLOWED:
            # Claims and holders were read live, but the specs were resolved from the cache. Confirm those too.
            live = await self._resolve_specs(change, self._store.get)
            if live != cached:
                result = await self._authorize_and_claim(change, *live)
        # Existing errors are only warnings, so that the resource can still be paused or released.
        no_op_warnings = diff.no_op_changes(kind, old, change.new) if old and not change.stalled else ()
        return result.with_warnings(
            *map(messages.format_recreation, immutable_changes),
            *errors,
            *no_op_warnings,
            *diff.spec_warnings(kind, change.new),
        )

    def _disabled_reference_errors(self, change: ResourceChange, spec: SnowflakeSpec | None) -> set[str]:
        """Return a message for each reference to a disabled kind."""
        references = find_references(spec, change.requester.namespace) if spec and self._disabled_kinds else ()
        return {
            registry.disabled_reference_message(reference.kind, reference.namespace, reference.name)
            for reference in references
            if reference.kind in self._disabled_kinds
        }

    async def _resolve_specs(
        self, change: ResourceChange, get: ResourceGetter
    ) -> tuple[SpecResolution | None, SpecResolution]:
        """Resolve the old spec, if there is one, and the new spec."""
        resolve_one = partial(resolve_spec, change.kind, change.requester.namespace, get=get, live=self._store.get)
        return await resolve_one(change.old) if change.old else None, await resolve_one(change.new)

    async def _authorize_and_claim(
        self, change: ResourceChange, before: SpecResolution | None, after: SpecResolution
    ) -> AdmissionResult:
        """Check the allowlists, then claim the identities that the change adds."""
        if isinstance(after, InvalidIdentity):
            # A name that was already invalid identifies no object. Allow pausing or fixing the resource in steps.
            return ALLOWED.with_warnings(after.message) if after == before else denied(Cause.INVALID, after.message)
        if isinstance(after, Unresolved):
            return self._missing_provider_result(change, after)
        previous = before if isinstance(before, ResolvedSpec) else None
        result = ALLOWED
        if denial := self._allowlist_denial(after):
            if previous is None or denial != self._allowlist_denial(previous):
                return denied(denial.reason, denial.message)
            # This change did not introduce the violation, so only warn.
            result = result.with_warnings(denial.message)
        # Check this after the allowlists, so that a forbidden reference does not reveal whether its target exists.
        if isinstance(after.resolved, Unresolved):
            return undecided(Cause.DEPENDENCY, messages.format_missing_dependency(str(after.resolved)))
        if schema_error := await self._cross_schema_error(change, change.new):
            if change.old is None or schema_error != await self._cross_schema_error(change, change.old):
                return denied(Cause.INVALID, schema_error)
            result = result.with_warnings(schema_error)
        if change.new.management_policies.observe_only:
            return result
        provider = after.provider
        if provider.account is None:
            reason = f"ProviderConfig {provider.namespace}/{provider.name} has not logged in to its account yet"
            return undecided(Cause.DEPENDENCY, messages.format_missing_dependency(reason))
        if previous and (
            old_claim := await self._claim_in_previous_account(change.requester, previous, provider.account)
        ):
            return denied(Cause.IDENTITY_CHANGED, messages.format_account_change(old_claim, provider.account))
        added = sorted(after.claimed - previous.claimed if previous else after.claimed)
        claim_result = await acquire_claims(
            self._store, added, provider.account.name, change.requester, self._conflict_detail, dry_run=change.dry_run
        )
        return claim_result.with_warnings(*result.warnings) if claim_result.outcome is Outcome.ALLOWED else claim_result

    async def _cross_schema_error(self, change: ResourceChange, spec: SnowflakeSpec) -> str | None:
        """Return an error message if the spec refers to an object outside the required schema, or None."""
        try:
            return await cross_schema_reference(change.kind, change.requester.namespace, spec, self._store.get)
        except ValueError:
            # Invalid names and unreadable specs are reported by other checks.
            return None

    def _missing_provider_result(self, change: ResourceChange, missing: Unresolved) -> AdmissionResult:
        """Return the result for a resource whose ProviderConfig is missing or unreadable.

        The resource is not denied. The ProviderConfig may follow in the same manifest, and denied resources are not
        applied again. The resource keeps its claims meanwhile. The controllers stop if the ProviderConfig turns out to
        forbid the resource or to point to another account.
        """
        reference, reason = missing.ref, str(missing)
        if reference.namespace != change.requester.namespace:
            # Do not reveal details of a ProviderConfig in another namespace.
            reason = f"{reference} doesn't exist yet, or can't be read"
        return undecided(Cause.DEPENDENCY, messages.format_missing_dependency(reason))

    async def _claim_in_previous_account(
        self, requester: Holder, previous: ResolvedSpec, account: Account
    ) -> ClaimSpec | None:
        """Return a claim for an object that the resource would leave behind in its previous account, or None."""
        old_account = previous.provider.account
        if old_account is None or old_account.key == account.key or not previous.claimed:
            return None
        # The claims of a resource are acquired together, so checking one is enough.
        stored_claim = await self._store.read(min(previous.claimed).hash)
        return (
            stored_claim.spec
            if stored_claim and stored_claim.spec.holder.is_same(requester) and stored_claim.spec.may_own_object
            else None
        )

    def _allowlist_denial(self, resolved: ResolvedSpec) -> AccessDenial | None:
        provider = resolved.provider
        return allowlists.check_access(
            provider.spec,
            (provider.namespace, provider.name),
            resolved.usage,
            allowed_privileged_roles=self._allowed_privileged_roles,
        )


def _changes_provider(new: Object, old: Object | None) -> bool:
    """Return True if providerRef changes. The new ProviderConfig's privileges would be used to drop the object."""
    return old is not None and new.spec.get("providerRef") != old.spec.get("providerRef")


def _only_pauses(request: AdmissionRequest) -> bool:
    """Return True if the update only pauses the resource. No statements are sent for it then, whatever its spec."""
    new, old = request.object, request.old
    return new is not None and old is not None and new.spec == {**old.spec, "paused": True}


def _try_parse_spec(kind: Kind, resource: Object) -> SnowflakeSpec | None:
    """Parse the spec, or return None if this release cannot read it. An unreadable spec must remain fixable."""
    try:
        return resource.parsed(kind.spec)
    except ValidationError:
        return None


def _record_decision(request: AdmissionRequest, requester: Holder, result: AdmissionResult, seconds: float) -> None:
    REQUESTS.labels(request.kind, request.operation, result.outcome.value, result.cause).inc()
    DURATION.labels(request.kind, request.operation).observe(seconds)
    level = logging.DEBUG if result.outcome is Outcome.ALLOWED else logging.INFO
    if not _log.isEnabledFor(level):
        return
    _log.log(
        level,
        "%s %s of %s: %s",
        result.outcome.value,
        request.operation,
        requester,
        result.message,
        extra={
            "operation": request.operation,
            "resource": str(requester),
            "verdict": result.outcome.value,
            "reason": result.cause,
            "user": request.user,
            "dry_run": request.dry_run,
            "review": request.uid,
            "seconds": round(seconds, 4),
        },
    )
