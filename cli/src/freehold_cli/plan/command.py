"""`freehold plan`: show the effect of applying manifests, or print their SQL offline."""

from __future__ import annotations

from collections.abc import Collection, Generator, Mapping, Sequence
from typing import Any, TypeVar

import typer
from pydantic import ValidationError

from freehold.admission.checks import annotation_warnings
from freehold.admission.subject import SnowflakeSubject, Subject
from freehold.admission.validate import spec_error
from freehold.api.common import ResourceRef
from freehold.base.identifiers import InvalidName
from freehold.base.identity import Binding
from freehold.base.sql import Sql
from freehold.base.text import suggest
from freehold.catalog.crd_rules import can_evaluate_cel
from freehold.kube.environment import context_namespace
from freehold.kube.objects import Key, Object
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.object_scope import parse_bulk_transfer
from freehold.snowflake.model.references import find_references, with_resolved_names
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.planner import diff
from freehold.snowflake.planner.grants.rule import parse_rule
from freehold.snowflake.planner.grants.statements import offline_statements
from freehold.snowflake.planner.simulate import plan_create
from freehold_cli import console
from freehold_cli.console import EXIT_FAILURE
from freehold_cli.manifests import (
    RESOURCES_BY_KIND,
    InvalidManifest,
    error_messages,
    manifest_key,
    manifest_namespace,
    read_manifests,
)
from freehold_cli.options import PlanFormat, PlanOptions
from freehold_cli.plan.manifests import check_manifest, deny
from freehold_cli.plan.markdown import format_markdown
from freehold_cli.plan.output import PlanAction, PlanEntry, format_statement, print_text
from freehold_cli.plan.postgres import POSTGRES_KINDS, UNPLANNED_KINDS
from freehold_cli.yaml_documents import ManifestError

T = TypeVar("T")


def plan_offline(manifests: Sequence[Mapping[str, Any]]) -> list[PlanEntry]:
    """Check the manifests, and plan the creation of all Snowflake objects from scratch."""
    entries = [entry for each in manifests if (entry := check_manifest(each, None))]
    rejected = {each.resource for each in entries}
    by_key = {(each["kind"], manifest_namespace(each), each["metadata"]["name"]): each for each in manifests}
    valid = {key: each for key, each in by_key.items() if Key(*key) not in rejected}
    for manifest in (each for each in valid.values() if each["kind"] in KINDS):
        key, kind = manifest_key(manifest), KINDS[manifest["kind"]]
        try:
            spec = kind.spec.model_validate(manifest["spec"])
            if spec.management_policies.observe_only:
                entries.append(PlanEntry(key, "", PlanAction.NONE))
                continue
            _check_offline(Subject(kind, Object(dict(manifest)), spec), key.namespace, by_key)
            statements, notes = _create_statements(kind, spec, manifest, valid)
        except (InvalidManifest, InvalidName, LookupError, ValidationError) as error:
            entries.append(deny(manifest, error_messages(error)))
            continue
        texts = tuple(each.for_review for each in statements)
        entries.append(PlanEntry(key, "", PlanAction.CREATE, statements=texts, notes=notes))
    return entries


def _print_script(entries: Sequence[PlanEntry]) -> None:
    """Print the statements of an offline plan, and everything else to standard error."""
    for entry in entries:
        if entry.action is PlanAction.DENY:
            for each in entry.errors:
                console.error(str(each._replace(message=f"{entry.resource}: {each.message}")))
        elif entry.action.is_change:
            console.out.print(console.escape_unprintable(f"-- {entry.resource}"), style="dim", markup=False)
        for statement in entry.statements:
            typer.echo(format_statement(statement, indent=""))
        for note in entry.notes:
            console.warning(f"{entry.resource}: {note}")


def _check_offline(subject: SnowflakeSubject, namespace: str, keys: Collection[tuple[str, str, str]]) -> None:
    """Raise InvalidManifest if the webhook would deny a spec, or if it refers to resources without a manifest."""
    errors = list(finding.messages) if (finding := spec_error(subject)) else []
    for each in find_references(subject.spec, namespace):
        if (each.kind, each.namespace, each.name) not in keys:
            hint = _suggest_reference(each, keys) or "; add its file, or correct it"
            errors.append(f"spec.{each.field}: {each.display_name} not found in the manifests{hint}")
    if errors:
        raise InvalidManifest(errors)


def _suggest_reference(reference: ResourceRef, keys: Collection[tuple[str, str, str]]) -> str:
    others = [(namespace, name) for kind, namespace, name in keys if kind == reference.kind]
    hint = suggest(reference.name, [name for namespace, name in others if namespace == reference.namespace])
    elsewhere = [namespace for namespace, name in others if name == reference.name]
    return f"; did you mean {elsewhere[0]}/{reference.name}?" if elsewhere else hint


def _create_statements(
    kind: Kind,
    spec: SnowflakeSpec,
    manifest: Mapping[str, Any],
    manifests: Mapping[tuple[str, str, str], Mapping[str, Any]],
) -> tuple[tuple[Sql, ...], tuple[str, ...]]:
    """Return the statements that create the object of a manifest, and any warnings."""
    namespace = manifest_namespace(manifest)
    references = {
        each.field: _resolve_offline(
            KINDS[each.kind].resolve_name_parts(_referenced_spec(each, manifests), each.namespace, KINDS), manifests
        )
        for each in find_references(spec, namespace)
    }
    resolved_spec = with_resolved_names(spec, references)
    statements: list[Sql] = []
    warnings = [*annotation_warnings(kind.resource.path, Object(dict(manifest))), *diff.spec_warnings(kind, spec)]
    names = _resolve_offline(kind.resolve_names(spec, namespace, KINDS), manifests)
    if kind.is_grant_rule:
        rules = [each for each in names if isinstance(each, Binding)]
        if any(each.is_pattern and not each.only_later for rule in rules for each in parse_rule(rule)[1]):
            warnings.append("a pattern also gets grants on the objects that it matches, which are not known offline")
        grant_option = bool(manifest["spec"].get("withGrantOption"))
        return tuple(offline_statements(rules, grant_option=grant_option)), tuple(warnings)
    for name in names:
        if scope := parse_bulk_transfer(name):
            warnings.append(f"{name} is granted on each object separately; list the objects with {scope.query()}")
            continue
        statements += plan_create(kind, kind.target_for(name), resolved_spec)
    return tuple(statements), tuple(warnings)


def _resolve_offline(
    resolution: Generator[ResourceRef, SnowflakeSpec, T], manifests: Mapping[tuple[str, str, str], Mapping[str, Any]]
) -> T:
    try:
        reference = next(resolution)
        while True:
            reference = resolution.send(_referenced_spec(reference, manifests))
    except StopIteration as done:
        result: T = done.value
        return result


def _referenced_spec(
    reference: ResourceRef, manifests: Mapping[tuple[str, str, str], Mapping[str, Any]]
) -> SnowflakeSpec:
    manifest = manifests.get((reference.kind, reference.namespace, reference.name))
    if manifest is None:
        raise LookupError(f"depends on {reference.display_name}, which is denied or has no manifest")
    return KINDS[reference.kind].spec.model_validate(manifest["spec"])


EXIT_CHANGES = 2
"""Exit code for a plan with changes, as in `terraform plan -detailed-exitcode`."""


_NO_CEL = "the CEL rules of the CRDs are not checked; run `pip install 'freehold-cli[cel]'`"
_PARTIAL_PRUNE = (
    "if all manifests of a namespace were removed, its deletions are not in this plan; "
    "use `--prune` with `--selector` or `--namespace`"
)


def plan_manifests(options: PlanOptions) -> None:
    """Read the manifests, print their plan and exit."""
    if not (options.files or options.kustomizations):
        raise console.fail("no manifests given; use --filename or --kustomize")
    if (options.selector and not options.prune) or (options.prune and options.offline):
        raise console.fail("--selector requires --prune, which cannot be used with --offline")
    try:
        manifests = read_manifests(
            options.files or (),
            options.kustomizations or (),
            recursive=options.recursive,
            namespace=options.namespace or context_namespace(options.context),
            enforce_namespace=bool(options.namespace),
            allow_empty=bool(options.selector or (options.prune and options.namespace)),
        )
    except ManifestError as error:
        raise console.fail_all(error.errors) from error
    warnings = [] if can_evaluate_cel() else [_NO_CEL]
    if options.prune and not (options.namespace or options.selector):
        warnings.append(_PARTIAL_PRUNE)
    _warn_of_omissions(manifests, warnings, offline=options.offline)
    if options.offline:
        entries = plan_offline(manifests)
    else:
        from freehold_cli.plan.online import plan_online  # noqa: PLC0415  # An offline plan needs no Kubernetes client.

        entries = plan_online(manifests, options)
    _print_plan(entries, warnings, options.output, offline=options.offline)
    raise typer.Exit(_exit_code(entries, offline=options.offline))


def _exit_code(entries: Sequence[PlanEntry], *, offline: bool) -> int:
    if any(each.action is PlanAction.DENY for each in entries):
        return EXIT_FAILURE
    return EXIT_CHANGES if not offline and any(each.action.is_change for each in entries) else 0


def _print_plan(entries: Sequence[PlanEntry], warnings: Sequence[str], output: PlanFormat, *, offline: bool) -> None:
    if output is PlanFormat.JSON:
        console.print_json([each.to_json() for each in entries])
    elif output is PlanFormat.MARKDOWN:
        typer.echo(format_markdown(entries, warnings))
    elif offline:
        _print_script(entries)
    else:
        print_text(entries)


def _warn_of_omissions(manifests: Sequence[Mapping[str, Any]], warnings: Sequence[str], *, offline: bool) -> None:
    for warning in warnings:
        console.warning(warning)
    kinds = {each["kind"] for each in manifests}
    for each in (each for each in manifests if offline and each["kind"] in UNPLANNED_KINDS):
        console.warning(f"{each['kind']} {each['metadata']['name']} is not in the plan: this kind cannot be planned")
    if kinds.isdisjoint(RESOURCES_BY_KIND):
        console.err.print("nothing to plan: no manifest is of a kind that `freehold kinds` lists")
    if offline and not kinds.isdisjoint(POSTGRES_KINDS):
        console.err.print(f"skipped {', '.join(POSTGRES_KINDS)}: these kinds cannot be planned offline")
