"""`freehold plan --offline`: check manifests without a cluster or an account, and print the SQL that creates them."""

from __future__ import annotations

import asyncio
from collections.abc import Collection, Mapping, Sequence
from functools import partial
from typing import Any

import typer
from pydantic import ValidationError

from freehold.admission.checks import annotation_warnings, names_unqualified, spec_warnings
from freehold.admission.checks_postgres import parent_of
from freehold.admission.subject import SnowflakeSubject, Subject
from freehold.admission.validate import reference_error, spec_error
from freehold.api.common import ResourceRef
from freehold.api.messages import field_error
from freehold.api.resource import Domain, ResourceType
from freehold.base.identifiers import InvalidName
from freehold.base.text import suggest
from freehold.catalog.all_kinds import CUSTOM_KINDS
from freehold.catalog.creation_script import creation_script
from freehold.catalog.prerequisites import Advice, advise, find_prerequisites
from freehold.kube.objects import Key, Object
from freehold.postgres.api.cluster import PostgresClusterSpec
from freehold.postgres.api.database import DependentSpec
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.references import find_references
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold_cli.library import console
from freehold_cli.library.manifests.loader import (
    InvalidManifest,
    apply_manifest,
    error_messages,
    manifest_key,
)
from freehold_cli.library.options import DEFAULT_ROLE
from freehold_cli.library.planning.manifests import check_manifest, deny
from freehold_cli.library.planning.output import PlanAction, PlanEntry, format_statement

_Manifests = Mapping[Key, Mapping[str, Any]]


def plan_offline(manifests: Sequence[Mapping[str, Any]]) -> list[PlanEntry]:
    """Check the manifests, and plan the creation of all Snowflake objects from scratch."""
    results = (check_manifest(manifest, None) for manifest in manifests)
    denials = [denial for denial in results if denial]
    rejected = {denial.resource for denial in denials}
    declared = {manifest_key(manifest): manifest for manifest in manifests}
    valid = {key: manifest for key, manifest in declared.items() if key not in rejected}
    creations = [_plan_creation(key, valid, declared) for key in valid if key.kind in KINDS]
    return [*denials, *creations, *_check_postgres(valid, declared)]


def _check_postgres(valid: _Manifests, declared: Collection[Key]) -> list[PlanEntry]:
    """Return the denials and warnings of the PostgreSQL kinds. Their objects cannot be planned offline."""
    kinds = {name for name, kind in CUSTOM_KINDS.items() if kind.domain is Domain.POSTGRES}
    entries = (_check_with_parent(key, valid, declared) for key in valid if key.kind in kinds)
    return [entry for entry in entries if entry.is_notable]


def _check_with_parent(key: Key, valid: _Manifests, declared: Collection[Key]) -> PlanEntry:
    """Run the checks of the webhook on a PostgreSQL resource, with the class or the cluster in the manifests.

    A parent without a manifest is only a warning, because another team often owns it.
    """

    async def get(path: ResourceType, namespace: str, name: str) -> Object | None:
        return apply_manifest(valid[Key(path.kind, namespace, name)], None)

    kind = CUSTOM_KINDS[key.kind]
    resource = apply_manifest(valid[key], None)
    try:
        subject = Subject(kind, resource, resource.parsed(kind.resource.spec), get, creating=True)
    except ValidationError as error:
        return deny(valid[key], error_messages(error))
    notes = list(annotation_warnings(kind.resource.path, resource))
    invalid = spec_error(subject)
    if not invalid and isinstance(subject.spec, PostgresClusterSpec | DependentSpec):
        _, reference = parent_of(subject.spec, key.namespace)
        parent = Key(reference.kind, reference.namespace, reference.name)
        if parent in valid:
            invalid = asyncio.run(reference_error(subject))
        elif parent not in declared:
            notes.append(f"not checked against {reference.display_name}, which is not in the manifests")
    if invalid:
        return deny(valid[key], invalid.messages)
    return PlanEntry(key, "", PlanAction.NONE, notes=tuple(notes))


def list_prerequisites(manifests: Sequence[Mapping[str, Any]], entries: Sequence[PlanEntry]) -> list[Advice]:
    """Return all prerequisites of the manifests that are not denied. The GRANTs name the role of the install guide."""
    denied = {entry.resource for entry in entries if entry.action is PlanAction.DENY}
    resources = {manifest_key(manifest): Object(dict(manifest)) for manifest in manifests}
    declared = {key: resource for key, resource in resources.items() if key not in denied}
    return advise(find_prerequisites(declared.values(), declared), DEFAULT_ROLE)


def _plan_creation(key: Key, valid: _Manifests, declared: Collection[Key]) -> PlanEntry:
    """Return the statements that create the object of a manifest, or the denial of that manifest."""
    manifest = valid[key]
    kind = KINDS[key.kind]
    try:
        spec = kind.spec.model_validate(manifest["spec"])
        if spec.management_policies.observe_only:
            return PlanEntry(key, "", PlanAction.NONE)
        subject = Subject(kind, Object(dict(manifest)), spec)
        _check_spec(subject, key.namespace, declared)
        statements, omissions = creation_script(kind, spec, key.namespace, partial(_referenced_spec, valid))
    except (InvalidManifest, InvalidName, LookupError, ValidationError) as error:
        return deny(manifest, error_messages(error))
    texts = tuple(statement.for_review for statement in statements)
    warnings = tuple(annotation_warnings(kind.resource.path, subject.resource))
    warnings += tuple(warning.message for warning in spec_warnings(subject))
    return PlanEntry(key, "", PlanAction.CREATE, statements=texts, reason="; ".join(omissions), notes=warnings)


def _check_spec(subject: SnowflakeSubject, namespace: str, declared: Collection[Key]) -> None:
    """Raise InvalidManifest if the webhook would deny a spec, or if it refers to resources without a manifest."""
    errors: list[str] = []
    if invalid := spec_error(subject):
        errors += invalid.messages
    for finding in names_unqualified(subject):
        errors += finding.messages
    for reference in find_references(subject.spec, namespace):
        if Key(reference.kind, reference.namespace, reference.name) not in declared:
            hint = _suggest_reference(reference, declared) or "; add its file, or correct it"
            errors.append(field_error(reference.path, f"{reference.display_name} not found in the manifests{hint}"))
    if errors:
        raise InvalidManifest(errors)


def _suggest_reference(reference: ResourceRef, declared: Collection[Key]) -> str:
    """Return a hint for a reference that is not found: its name in another namespace, a similar one, or ""."""
    same_kind = [key for key in declared if key.kind == reference.kind]
    for key in same_kind:
        if key.name == reference.name:
            return f"; did you mean {key.namespace}/{reference.name}?"
    names = [key.name for key in same_kind if key.namespace == reference.namespace]
    return suggest(reference.name, names, is_user=reference.kind == "User")


def _referenced_spec(valid: _Manifests, reference: ResourceRef) -> SnowflakeSpec:
    """Return the spec that a reference points to. Raise LookupError if it has no valid manifest."""
    manifest = valid.get(Key(reference.kind, reference.namespace, reference.name))
    if manifest is None:
        raise LookupError(f"depends on {reference.display_name}, which is denied or has no manifest")
    return KINDS[reference.kind].spec.model_validate(manifest["spec"])


def format_errors(entry: PlanEntry) -> list[str]:
    """Return the errors of a denied manifest, each with its location and resource."""
    return [str(error._replace(message=f"{entry.resource}: {error.message}")) for error in entry.errors]


def print_script(entries: Sequence[PlanEntry]) -> None:
    """Print the statements of an offline plan with comments, and its errors and warnings to standard error."""
    for entry in entries:
        if entry.action is PlanAction.DENY:
            for message in format_errors(entry):
                console.error(message)
        elif entry.action.is_change:
            for line in (entry.resource, *entry.details):
                console.out.print(console.escape_unprintable(f"-- {line}"), style="dim", markup=False)
        for statement in entry.statements:
            typer.echo(format_statement(statement, indent=""))
        for note in entry.notes:
            console.warning(f"{entry.resource}: {note}")
