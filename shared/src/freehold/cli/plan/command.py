"""`freehold plan`: show the effect of applying manifests, or print their SQL offline."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Generator, Mapping, Sequence
from enum import StrEnum
from functools import partial
from pathlib import Path
from typing import Annotated, Any, TypeVar

import typer
from pydantic import ValidationError
from typer.core import TyperCommand

from freehold.admission.checks import annotation_warnings
from freehold.admission.options import DEFAULT_ALLOWED_HOSTS
from freehold.admission.subject import Subject
from freehold.admission.validate import spec_error
from freehold.api.common import ResourceRef
from freehold.base.identifiers import InvalidName
from freehold.base.sql import Sql
from freehold.catalog.registry import CUSTOM_KINDS
from freehold.cli import console
from freehold.cli.cluster import AllowedHostsOption, ContextOption, NamespaceOption, context_namespace, run_in_cluster
from freehold.cli.console import EXIT_FAILURE, EXIT_USAGE
from freehold.cli.manifests import (
    InvalidManifest,
    ManifestError,
    error_messages,
    load_manifests,
    manifest_namespace,
    set_namespaces,
)
from freehold.cli.plan import postgres
from freehold.cli.plan.output import PlanAction, PlanEntry, print_markdown, print_text
from freehold.kube.client import KubeClient
from freehold.kube.objects import Object
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model import bulk_grants
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.references import find_references, with_resolved_names
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.planner import diff
from freehold.snowflake.planner.simulate import plan_create
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold.snowflake.provider.login_policy import LoginPolicy

T = TypeVar("T")


def print_offline_plan(manifests: Sequence[Mapping[str, Any]]) -> bool:
    """Print the statements that would create all objects from scratch. Return True if any manifest is invalid.

    Cross-field rules and name conflicts are only checked by the API server. Use `kubectl apply --dry-run=server`.
    """
    by_key = {(each["kind"], manifest_namespace(each), each["metadata"]["name"]): each for each in manifests}
    failed = False
    for manifest in manifests:
        title = f"{manifest['kind']} {manifest_namespace(manifest)}/{manifest['metadata']['name']}"
        console.out.print(f"-- {title}", style="dim", markup=False)
        try:
            statements, warnings = _create_statements(KINDS[manifest["kind"]], manifest, by_key)
        except (InvalidManifest, InvalidName, LookupError, ValidationError) as error:
            failed = True
            for line in error_messages(error):
                console.error(f"{title}: {line}")
            continue
        for statement in statements:
            console.out.print(f"{statement};", markup=False)
        for warning in warnings:
            console.warning(f"{title}: {warning}")
    return failed


def _create_statements(
    kind: Kind, manifest: Mapping[str, Any], manifests: Mapping[tuple[str, str, str], Mapping[str, Any]]
) -> tuple[tuple[Sql, ...], tuple[str, ...]]:
    """Return the statements that create the object of a manifest, and any warnings."""
    spec = kind.spec.model_validate(manifest.get("spec", {}))
    if finding := spec_error(Subject(kind, Object(dict(manifest)), spec)):
        raise InvalidManifest(finding.messages)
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
    for name in _resolve_offline(kind.resolve_names(spec, namespace, KINDS), manifests):
        if bulk_grant := bulk_grants.parse_bulk_grant(name):
            warnings.append(f"{name} is granted on each object separately; list the objects with {bulk_grant.query}")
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
        target = f"{reference.kind} {reference.namespace}/{reference.name}"
        raise LookupError(f"spec.{reference.field}: {target} not found in the manifests; add its file with --filename")
    return KINDS[reference.kind].spec.model_validate(manifest["spec"])


EXIT_CHANGES = 2
"""Exit code for a plan with changes, as in `terraform plan -detailed-exitcode`."""


_POSTGRES_KINDS = tuple(path.kind for path in postgres.PLANNED_TYPES)
_UNPLANNED_KINDS = CUSTOM_KINDS.keys() - _POSTGRES_KINDS


class PlanFormat(StrEnum):
    """Output format of a plan."""

    TEXT = "text"
    JSON = "json"
    MARKDOWN = "markdown"


class PlanCommand(TyperCommand):
    """A command that exits with 1 on usage errors, because a pipeline would interpret 2 as pending changes."""

    def parse_args(self, *arguments: Any) -> Any:
        """Parse the arguments, replacing the exit code of usage errors."""
        try:
            return super().parse_args(*arguments)
        except Exception as error:
            if getattr(error, "exit_code", None) == EXIT_USAGE:
                setattr(error, "exit_code", EXIT_FAILURE)  # noqa: B010  # The class is private to typer.
            raise


def plan(
    files: Annotated[
        list[Path],
        typer.Option(
            "--filename",
            "-f",
            metavar="<path>",
            help="File or directory of manifests. Use - for standard input. Can be repeated.",
        ),
    ],
    namespace: NamespaceOption = None,
    output: Annotated[PlanFormat, typer.Option("--output", "-o", help="Output format.")] = PlanFormat.TEXT,
    prune: Annotated[
        bool,
        typer.Option(
            "--prune", help="Also plan the deletion of resources in the manifests' namespaces that have no manifest."
        ),
    ] = False,
    selector: Annotated[
        str | None, typer.Option("--selector", "-l", help="Label selector that limits --prune.")
    ] = None,
    offline: Annotated[
        bool,
        typer.Option(
            "--offline", help="Print the SQL that creates all objects, without connecting to a cluster or account."
        ),
    ] = False,
    allowed_hosts: AllowedHostsOption = DEFAULT_ALLOWED_HOSTS,
    context: ContextOption = None,
) -> None:
    """Preview the changes that applying manifests would make.

    Only reads from the cluster and, for Snowflake kinds, from the account. A role that can see the objects is
    sufficient.

    Exits with 0 if there are no changes, 2 if there are changes, and 1 if a resource is denied or cannot be planned.
    """
    try:
        loaded = load_manifests(files, PROVIDER_CONFIG, *(each.resource for each in CUSTOM_KINDS.values()))
        manifests = [each for each in loaded if each["kind"] not in _UNPLANNED_KINDS]
        set_namespaces(manifests, namespace or context_namespace(context), enforce=bool(namespace))
    except ManifestError as error:
        raise console.fail(str(error)) from error
    for each in (each for each in loaded if each["kind"] in _UNPLANNED_KINDS):
        console.warning(f"{each['kind']} {each['metadata']['name']} is not in the plan: this kind cannot be planned")
    postgres_manifests = [each for each in manifests if each["kind"] in _POSTGRES_KINDS]
    snowflake_manifests = [each for each in manifests if each["kind"] not in _POSTGRES_KINDS]
    object_manifests = [each for each in snowflake_manifests if each["kind"] in KINDS]
    if not (object_manifests or postgres_manifests):
        known_kinds = ", ".join((*KINDS, *_POSTGRES_KINDS))
        console.err.print(f"nothing to plan: no manifests of a supported kind ({known_kinds})")
    if offline:
        if postgres_manifests:
            console.err.print(f"skipped {', '.join(_POSTGRES_KINDS)}: these kinds cannot be planned offline")
        raise typer.Exit(EXIT_FAILURE if print_offline_plan(object_manifests) else 0)
    snowflake_planner = (
        _snowflake_planner(snowflake_manifests, allowed_hosts, prune, selector) if snowflake_manifests else None
    )

    async def build_plan(kube: KubeClient) -> Sequence[PlanEntry]:
        snowflake_entries = [*await snowflake_planner(kube)] if snowflake_planner else []
        return [*snowflake_entries, *await postgres.plan_postgres(kube, postgres_manifests)]

    entries = run_in_cluster(build_plan, context, exit_code=EXIT_FAILURE)
    if output is PlanFormat.JSON:
        console.print_json([each.to_json() for each in entries])
    elif output is PlanFormat.MARKDOWN:
        print_markdown(entries)
    else:
        print_text(entries)
    if any(each.action is PlanAction.DENY for each in entries):
        raise typer.Exit(EXIT_FAILURE)
    raise typer.Exit(EXIT_CHANGES if any(each.action.is_change for each in entries) else 0)


def _snowflake_planner(
    manifests: Sequence[Mapping[str, Any]], allowed_hosts: str, prune: bool, selector: str | None
) -> Callable[[KubeClient], Awaitable[Sequence[PlanEntry]]]:
    try:
        # The Snowflake driver is an optional dependency of the CLI.
        from freehold.cli.plan import session  # noqa: PLC0415
    except ImportError as error:
        raise console.fail(
            "the Snowflake driver is not installed; run `pip install 'freehold[snowflake]'` or use --offline"
        ) from error
    policy = LoginPolicy.from_option(allowed_hosts)
    return partial(session.plan_snowflake, manifests=manifests, policy=policy, prune=prune, selector=selector)
