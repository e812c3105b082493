"""The ordered list of admission checks, and the functions that run it.

The webhook, `freehold plan` and `freehold claims explain` run the whole list with `admit`. The reconcilers repeat the
permission, spec and reference checks, because the webhook may be disabled and other resources may have changed since.
They acquire their claims themselves, after adding the finalizer.

A check may rely on all checks before it. The first finding that blocks ends the run. Failed requests raise `ApiError`.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cache
from typing import Any, Generic, TypeVar

from freehold.admission import checks, claim, clones, confirmations, grantees, identity, permissions
from freehold.admission import checks_custom as custom
from freehold.admission import checks_postgres as postgres
from freehold.admission.result import Finding, warning
from freehold.admission.subject import Policy, Subject
from freehold.api.common import ProviderReference
from freehold.base.large_inputs import MAX_SMALL_KIB, is_large
from freehold.catalog.all_kinds import DeclaredKind
from freehold.catalog.resolve import apply_default_provider, without_used_source
from freehold.claims.store import ClaimStore
from freehold.custom_kind import CustomKind
from freehold.kube.getter import ResourceGetter
from freehold.kube.objects import Object
from freehold.postgres.api.cluster import PostgresClusterSpec
from freehold.postgres.api.cluster_class import PostgresClusterClassSpec
from freehold.postgres.api.database import DependentSpec, PostgresDatabaseSpec
from freehold.postgres.api.postgres_role import PostgresRoleSpec
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.spec import (
    ClonableSpec,
    GranteeSpec,
    RenamableSpec,
    RoleSpec,
    SnowflakeSpec,
    clone_source,
    without_clone_source,
)
from freehold.snowflake.provider.config import ProviderConfigSpec

R = TypeVar("R")
AnySubject = Subject[Any, Any]

DEFERRED = (
    f"the spec is larger than {MAX_SMALL_KIB} KiB, or was before this change, so only its permissions and "
    "ownership were checked. The controller checks its values; see the Ready condition, or run `freehold plan`"
)


@dataclass(frozen=True, slots=True)
class Check(Generic[R]):
    """An entry in the list of checks.

    Attributes:
        run: Yields the findings for a subject.
        applies_to: The check runs only if the subject's kind or spec is of this type.
        update: The check runs only if there is an old version, which `run` takes as its second argument.
        advisory: The check only warns or catches a likely mistake, so the reconcilers skip it.
        if_exists: A finding applies only once the resource owns an object. Only a finding causes a read of the claim.
        costly: The check parses the values of the spec. The webhook skips it for a large spec, so the reconcilers must
            enforce the same rule, and no later check may rely on it.
    """

    run: Callable[..., R]
    applies_to: type | tuple[type, ...] = object
    update: bool = False
    advisory: bool = False
    if_exists: bool = False
    costly: bool = False

    @property
    def name(self) -> str:
        """The name of the function, with which the findings of the check are labeled."""
        return self.run.__name__


PERMISSION_CHECKS: tuple[Check[AsyncIterator[Finding]], ...] = (Check(permissions.provider_usable, SnowflakeSpec),)
"""Checks that use no field but `providerRef`. They come first, so that a denied request causes little work."""

SPEC_CHECKS: tuple[Check[Iterable[Finding]], ...] = (
    Check(checks.kind_enabled),
    Check(checks.annotations_effective, advisory=True),
    Check(checks.spec_valid, costly=True),
    Check(checks.names_unqualified, (SnowflakeSpec, ProviderConfigSpec), advisory=True, costly=True),
    Check(custom.scripts_allowed, CustomKind, costly=True),
    Check(custom.login_allowed, ProviderConfigSpec),
    Check(checks.references_enabled, Kind),
    Check(checks.signature_unchanged, Kind, update=True, if_exists=True, costly=True),
    Check(checks.fields_renderable, Kind, costly=True),
    Check(checks.changes_effective, Kind, update=True, advisory=True, if_exists=True, costly=True),
    Check(checks.spec_warnings, advisory=True, costly=True),
    Check(custom.provider_warnings, ProviderConfigSpec, advisory=True),
)
"""Checks that read nothing."""

REFERENCE_CHECKS: tuple[Check[AsyncIterator[Finding]], ...] = (
    # These two precede any use of a reference, so that a forbidden one reveals neither its target nor that it exists.
    Check(permissions.provider_allows, SnowflakeSpec),
    Check(permissions.references_allowed, Kind),
    Check(checks.names_valid, Kind),
    Check(permissions.objects_allowed, SnowflakeSpec),
    Check(permissions.registry_untouched, SnowflakeSpec),
    Check(checks.parents_exist, Kind),
    Check(checks.references_in_schema, Kind),
    Check(clones.clone_source_not_foreign, ClonableSpec),
    Check(permissions.owners_consent, Kind),
    Check(grantees.grantee_namespace_named, GranteeSpec),
    Check(permissions.own_role_spared, RoleSpec),
    # First, so that the state of a cluster is not revealed to a namespace that it rejects.
    Check(postgres.namespace_allowed, DependentSpec),
    Check(postgres.class_exists, PostgresClusterSpec),
    Check(postgres.parent_usable, (PostgresClusterSpec, DependentSpec)),
    Check(postgres.cluster_fits_class, PostgresClusterSpec),
    Check(postgres.cluster_update_allowed, PostgresClusterSpec, update=True),
    Check(postgres.cluster_warnings, PostgresClusterSpec, advisory=True),
    Check(postgres.class_warnings, PostgresClusterClassSpec, advisory=True),
    Check(postgres.database_options_allowed, PostgresDatabaseSpec),
    Check(postgres.role_allowed, PostgresRoleSpec),
)
"""Checks that read other resources."""

CLAIM_CHECKS: tuple[Check[AsyncIterator[Finding]], ...] = (
    Check(identity.role_unchanged, Kind, update=True, advisory=True),
    Check(confirmations.change_confirmed, Kind, update=True, advisory=True, costly=True),
    Check(confirmations.custom_change_confirmed, CustomKind, update=True, advisory=True),
    Check(identity.identity_unchanged, Kind, update=True),
    Check(identity.previous_name_allowed, RenamableSpec),
    Check(claim.claims_acquired),
)
"""Checks that read and write claims. They also take a `claim.Claims`."""


async def admit(subject: AnySubject, store: ClaimStore, *, dry_run: bool, defer_large: bool = False) -> list[Finding]:
    """Run all checks, acquiring the claims last. Only the last finding can block. A dry run writes nothing.

    With `defer_large`, the costly checks of a large spec and most of its reservations are left to the reconciler.
    """
    if denials := await _run_async_checks(PERMISSION_CHECKS, subject, with_advisory=True):
        return denials

    subject = await _ignore_clone_source_once_created(subject)
    skip_costly = defer_large and _has_large_snowflake_spec(subject)
    findings = await _find_spec_problems(subject, store, skip_costly=skip_costly)
    if _blocking_finding(findings):
        return findings

    findings += await _run_async_checks(REFERENCE_CHECKS, subject, with_advisory=True)
    if _blocking_finding(findings) or any(finding.final for finding in findings):
        return findings

    claim_checks = (check for check in CLAIM_CHECKS if not (skip_costly and check.costly))
    claims = claim.Claims(store, dry_run=dry_run, time_limited=defer_large)
    findings += await _run_async_checks(claim_checks, subject, claims, with_advisory=True)
    return findings


async def _find_spec_problems(subject: AnySubject, store: ClaimStore, *, skip_costly: bool) -> list[Finding]:
    """Return the findings of the spec checks, without those about an object that does not exist yet.

    For example, the argument types of a function may change until it is created. Only a read of the claim shows whether
    it exists, so the checks first assume that it does, and run again in the rare case that this was wrong and mattered.
    """
    if skip_costly:
        cheap_checks = (check for check in SPEC_CHECKS if not check.costly)
        findings = _run_spec_checks(cheap_checks, subject, with_advisory=True)
        if not subject.describes_existing_object:
            findings.insert(0, warning(DEFERRED))
    else:
        findings = _run_spec_checks(SPEC_CHECKS, subject, with_advisory=True)
    if not findings:
        return findings

    reporting_checks = {finding.check for finding in findings}
    assumes_object = any(check.if_exists and check.name in reporting_checks for check in SPEC_CHECKS)
    if assumes_object and subject.old and not await identity.object_exists(subject, subject.old, store):
        checks_before_creation = (check for check in SPEC_CHECKS if not check.if_exists)
        return _run_spec_checks(checks_before_creation, subject, with_advisory=True)
    return findings


async def _ignore_clone_source_once_created(subject: AnySubject) -> AnySubject:
    """Remove `cloneFrom` from the old and the new spec if the clone may exist.

    A clone must stay editable after its source is dropped.
    """
    if clone_source(subject.spec) is None:
        return subject
    stored = (subject.old or subject).resource
    spec = await without_used_source(subject.kind, stored, subject.spec, subject.get)
    if spec is subject.spec:
        return subject
    old = replace(subject.old, spec=without_clone_source(subject.old.spec)) if subject.old else None
    return replace(subject, spec=spec, old=old)


def _has_large_snowflake_spec(subject: AnySubject) -> bool:
    """Return True if the new or the old spec is too large for the costly checks, which parse both."""
    versions = (subject, subject.old) if subject.old else (subject,)
    return isinstance(subject.spec, SnowflakeSpec) and any(is_large(version.resource.spec) for version in versions)


async def permission_error(kind: DeclaredKind, resource: Object, get: ResourceGetter, policy: Policy) -> Finding | None:
    """Return the denial if the namespace of a resource may not use its ProviderConfig, or None.

    Only `providerRef` is read, so a reconciler can call this before it parses the spec, which may be invalid.
    """
    if not issubclass(kind.resource.spec, SnowflakeSpec):
        return None
    defaulted = await apply_default_provider(resource, get)
    spec = SnowflakeSpec(provider_ref=ProviderReference.model_construct(**defaulted.spec["providerRef"]))
    subject = Subject(kind, resource, spec, get, policy)
    return _blocking_finding(await _run_async_checks(PERMISSION_CHECKS, subject, with_advisory=False))


def spec_error(subject: AnySubject) -> Finding | None:
    """Return the finding of the spec checks that blocks a reconcile, or None."""
    return _blocking_finding(_run_spec_checks(SPEC_CHECKS, subject, with_advisory=False))


async def reference_error(subject: AnySubject) -> Finding | None:
    """Return the finding of the permission and reference checks that blocks a reconcile, or None."""
    subject = await _ignore_clone_source_once_created(subject)
    findings = await _run_async_checks((*PERMISSION_CHECKS, *REFERENCE_CHECKS), subject, with_advisory=False)
    return _blocking_finding(findings)


def _blocking_finding(findings: list[Finding]) -> Finding | None:
    """Return the finding that blocks, or None. It can only be the last one, because it ends the run."""
    return findings[-1] if findings and findings[-1].blocks else None


def _applicable_checks(
    candidates: Iterable[Check[R]], subject: AnySubject, *, with_advisory: bool
) -> Iterator[Check[R]]:
    """Yield the checks for the subject's kind. Those that compare two versions are left out on creation."""
    subject_types = (type(subject.kind), type(subject.spec))
    for check in candidates:
        if check.advisory and not with_advisory:
            continue
        if check.update and not subject.old:
            continue
        if _has_subclass(subject_types, check.applies_to):
            yield check


@cache
def _has_subclass(types: tuple[type, ...], bases: type | tuple[type, ...]) -> bool:
    """Return True if any of `types` derives from `bases`. It is cached, because each request asks for every check."""
    return any(issubclass(candidate, bases) for candidate in types)


def _run_spec_checks(
    candidates: Iterable[Check[Iterable[Finding]]], subject: AnySubject, *, with_advisory: bool
) -> list[Finding]:
    """Run checks that read nothing, and return their findings up to the first that blocks.

    A tolerable error that the old spec has too does not block, so that an invalid resource can be fixed in steps.
    """
    findings: list[Finding] = []
    for check in _applicable_checks(candidates, subject, with_advisory=with_advisory):
        versions = (subject, subject.old) if check.update else (subject,)
        for found in check.run(*versions):
            is_tolerated = found.tolerable and subject.old is not None and found in check.run(subject.old)
            finding = found.tolerated() if is_tolerated else found
            findings.append(replace(finding, check=check.name))
            if finding.blocks:
                return findings
    return findings


async def _run_async_checks(
    candidates: Iterable[Check[AsyncIterator[Finding]]], subject: AnySubject, *arguments: object, with_advisory: bool
) -> list[Finding]:
    """Run checks that read the cluster, and return their findings up to the first that blocks or is final.

    A tolerable error that the old spec has too does not block, so that a resource that has lost a permission can still
    be edited. `arguments` are passed to every check, after the subject.
    """
    findings: list[Finding] = []
    for check in _applicable_checks(candidates, subject, with_advisory=with_advisory):
        versions = (subject, subject.old) if check.update else (subject,)
        check_findings = [found async for found in check.run(*versions, *arguments)]
        for found in check_findings:
            finding = found
            if found.tolerable and subject.old:
                old_findings = [old_finding async for old_finding in check.run(subject.old)]
                if found in old_findings:
                    finding = found.tolerated()
            findings.append(replace(finding, check=check.name))
            if finding.blocks or finding.final:
                return findings
    return findings
