from __future__ import annotations

from collections.abc import AsyncIterator, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Any

from pydantic import ValidationError

from freehold.base.identifiers import InvalidName
from freehold.base.identity import Identity
from freehold.catalog import conflicts
from freehold.catalog.conflicts import OwnerDetail
from freehold.catalog.resolve import Resolved, Unresolved, resolve
from freehold.claims.acquire import Acquired, AcquireMode, ClaimConflict, TransferPending, acquire
from freehold.claims.model import Claim, Holder, new_claim
from freehold.claims.rules import GRACE_PERIOD, find_stale_claims
from freehold.claims.store import ClaimStore
from freehold.cli.manifests import error_messages, spec_errors
from freehold.kube.objects import NAMESPACES, Object
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.planner import allowlists, diff, hashes, validation
from freehold.snowflake.planner.allowlists import AccessRequest
from freehold.snowflake.planner.statements import check_create


class CheckResult(StrEnum):
    """Result of a single admission check."""

    OK = "ok"
    REFUSED = "refused"
    UNKNOWN = "unknown"
    NOTE = "note"


@dataclass(frozen=True, slots=True)
class AdmissionFinding:
    """The result of one admission check, with a message that describes the problem and the remedy."""

    verdict: CheckResult
    why: str


@dataclass(frozen=True, slots=True)
class ExplainRequest:
    """The resource to explain.

    Attributes:
        spec: Spec from a manifest. None means the spec of the stored resource.
        annotations: Annotations from the manifest.
    """

    kind: Kind
    namespace: str
    name: str
    spec: Mapping[str, Any] | None = None
    annotations: Mapping[str, str] = field(default_factory=dict)

    def __str__(self) -> str:
        return f"{self.kind.name} {self.namespace}/{self.name}"


@dataclass(frozen=True, slots=True)
class Explanation:
    """All findings for a resource, in the order in which admission checks them."""

    request: ExplainRequest
    findings: tuple[AdmissionFinding, ...]

    @property
    def accepted(self) -> bool:
        """True if every check could run and none of them denies the resource."""
        return all(each.verdict in (CheckResult.OK, CheckResult.NOTE) for each in self.findings)

    def to_json(self) -> dict[str, Any]:
        """For programs."""
        request = self.request
        return {
            "kind": request.kind.name,
            "namespace": request.namespace,
            "name": request.name,
            "accepted": self.accepted,
            "findings": [{"verdict": each.verdict, "why": each.why} for each in self.findings],
        }


async def explain_resource(store: ClaimStore, request: ExplainRequest) -> Explanation:
    """Explain why admission would accept or deny a resource. Uses live reads and writes nothing.

    Raises:
        ApiError: An API request failed.
    """
    return await explain_with_stored(
        store, request, await store.get(request.kind.resource.path, request.namespace, request.name)
    )


async def explain_with_stored(store: ClaimStore, request: ExplainRequest, stored: Object | None) -> Explanation:
    """Like `explain_resource`, but take the stored resource (None if it does not exist) instead of reading it."""
    return Explanation(request, tuple([each async for each in _run_checks(store, request, stored)]))


async def _run_checks(
    store: ClaimStore, request: ExplainRequest, stored: Object | None
) -> AsyncIterator[AdmissionFinding]:
    kind, raw_spec = request.kind, request.spec
    if raw_spec is None:
        if stored is None:
            yield AdmissionFinding(
                CheckResult.REFUSED, "there is no such resource: name another one, or a file of manifests"
            )
            return
        raw_spec = stored.spec
    try:
        spec = kind.spec.model_validate(raw_spec)
        resolved = await resolve(kind, request.namespace, spec, store.get)
        faulty = spec_errors(kind, spec)
        errors = (*_immutable_field_errors(request, spec, stored), *faulty)
        if not faulty:
            # As in admission, build the CREATE statement to detect names that cannot be written in SQL.
            check_create(kind, spec)
    except (InvalidName, ValidationError) as error:
        for reason in error_messages(error):
            yield AdmissionFinding(CheckResult.REFUSED, reason)
        return
    for each in errors:
        yield AdmissionFinding(CheckResult.REFUSED, each)
    for each in diff.spec_warnings(kind, spec):
        yield AdmissionFinding(CheckResult.NOTE, each)
    if isinstance(resolved, Unresolved):
        yield AdmissionFinding(
            CheckResult.UNKNOWN, f"{resolved}: what the resource stands for isn't known before that is mended"
        )
        return
    async for finding in _check_ownership(store, request, stored, spec, resolved):
        yield finding


def _immutable_field_errors(request: ExplainRequest, spec: SnowflakeSpec, stored: Object | None) -> Iterator[str]:
    kind = request.kind
    if stored is not None and (
        immutable_changes := validation.recreate_errors(kind, kind.spec.model_validate(stored.spec), spec)
    ):
        spec_hash = hashes.spec_hash(kind, spec)
        if not validation.force_new_confirmed(request.annotations, spec_hash):
            yield validation.format_recreate_denial(immutable_changes, spec_hash)


async def _check_ownership(
    store: ClaimStore, request: ExplainRequest, stored: Object | None, spec: SnowflakeSpec, resolved: Resolved
) -> AsyncIterator[AdmissionFinding]:
    """Check the allowlists of the ProviderConfig, then the claims."""
    yield await _check_allowlists(store, request, spec, resolved)
    provider, identities = resolved.provider, resolved.identities
    if spec.management_policies.observe_only:
        yield AdmissionFinding(CheckResult.OK, "it only observes, so it claims nothing")
        return
    if provider.account is None or identities is None:
        yield AdmissionFinding(
            CheckResult.UNKNOWN,
            f"ProviderConfig {provider.namespace}/{provider.name} has not logged in to its account yet: see its "
            "condition Ready",
        )
        return
    path = request.kind.resource.path
    uid = stored.uid if stored else ""
    requester = Holder(group=path.group, kind=path.kind, namespace=request.namespace, name=request.name, uid=uid)
    for identity in identities:
        yield await _check_claim(store, new_claim(identity, provider.account.name, requester))
    if stored is not None:
        stale = find_stale_claims(await list_held_claims(store, requester), identities)
        for held_claim in stale.pinned:
            yield AdmissionFinding(CheckResult.REFUSED, _format_identity_change(held_claim, identities))
        for held_claim in stale.bound:
            yield AdmissionFinding(
                CheckResult.NOTE, f"{held_claim.spec.identity.fqn} isn't asked for any more, and is taken away"
            )


async def list_held_claims(store: ClaimStore, holder: Holder) -> list[Claim]:
    """Return the claims that a resource holds.

    Raises:
        ApiError: An API request failed.
    """
    return [each for each in await store.list_by_holder(holder) if each.spec.holder.is_same(holder)]


async def _check_allowlists(
    store: ClaimStore, request: ExplainRequest, spec: SnowflakeSpec, resolved: Resolved
) -> AdmissionFinding:
    provider = resolved.provider
    namespace_object = (
        await store.get(NAMESPACES, "", request.namespace) if provider.spec.allowed_namespace_selector else None
    )
    labels = namespace_object.labels if namespace_object else {}
    usage = AccessRequest.from_spec(request.kind, request.namespace, labels, spec, resolved.names)
    denial = allowlists.check_access(provider.spec, (provider.namespace, provider.name), usage)
    if denial is None:
        return AdmissionFinding(CheckResult.OK, f"ProviderConfig {provider.namespace}/{provider.name} allows it")
    if denial.reason == "PrivilegedRoleNotAllowed":
        # Allowed privileged roles are a flag of the Freehold processes, which cannot be read from here.
        return AdmissionFinding(CheckResult.UNKNOWN, f"unless the installation is told to allow it: {denial.message}")
    return AdmissionFinding(CheckResult.REFUSED, denial.message)


async def _check_claim(store: ClaimStore, requested: Claim) -> AdmissionFinding:
    """Report who would hold a claim, based on a dry run."""
    outcome = await acquire(store, requested, dry_run=True)
    identity = outcome.claim.spec.identity
    description, holder = f"{identity.fqn} in account {identity.account.name}", outcome.claim.spec.holder
    match outcome:
        case Acquired(mode=AcquireMode.CREATED):
            return AdmissionFinding(CheckResult.OK, f"nobody has claimed {description}")
        case Acquired(mode=AcquireMode.KEPT):
            return AdmissionFinding(CheckResult.OK, f"the resource owns {description}")
        case Acquired() if holder.is_same(requested.spec.holder):
            return AdmissionFinding(CheckResult.OK, f"{description} is its own, as it was before the resource went")
        case Acquired():
            return AdmissionFinding(
                CheckResult.OK, f"{description} is free to be taken: {holder} doesn't stand for it any more"
            )
        case TransferPending():
            return AdmissionFinding(CheckResult.OK, f"{description} goes over to it when {holder} is deleted")
        case ClaimConflict():
            return AdmissionFinding(
                CheckResult.REFUSED, _format_conflict(outcome.claim, requested.spec.holder, store.now())
            )
        case _:
            return AdmissionFinding(
                CheckResult.UNKNOWN,
                f"{description} is claimed by {holder}, and {outcome.reason}: see to it that you may read that too",
            )


def _format_conflict(held_claim: Claim, requester: Holder, now: datetime) -> str:
    since = held_claim.held_since
    is_recent = since is None or now - since < GRACE_PERIOD
    grace_hint = (
        f"; its owner has it for less than {GRACE_PERIOD.seconds} s, and whether it stays with that shows then"
        if is_recent
        else ""
    )
    # A user who can read claims can see their holders anyway.
    return conflicts.conflict_message(held_claim, requester, OwnerDetail.FULL) + grace_hint


def _format_identity_change(held_claim: Claim, identities: tuple[Identity, ...]) -> str:
    identity = held_claim.spec.identity
    current = ", ".join(f"{each.fqn} in {each.account}" for each in identities)
    return (
        f"the resource owns {identity.fqn} in {identity.account.key}, but stands for {current} now: change the reference or "
        "provider back, or delete the resource and apply it again"
    )
