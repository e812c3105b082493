"""Reads the manifests and the rules, and returns their plan."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

from freehold.base.text import format_names
from freehold.kube.environment import context_namespace
from freehold_cli.library import console
from freehold_cli.library.account.expected import expect_account
from freehold_cli.library.account.login.progress import show_progress
from freehold_cli.library.account.reader import Progress
from freehold_cli.library.manifests.documents import ManifestError
from freehold_cli.library.manifests.files import Build, find_builds
from freehold_cli.library.manifests.loader import (
    RESOURCES_BY_KIND,
    read_manifests,
)
from freehold_cli.library.manifests.locations import Manifest
from freehold_cli.library.manifests.repository import Repository
from freehold_cli.library.manifests.unread import find_changed_chart_code, find_changed_unread
from freehold_cli.library.planner.accounts import (
    check_jobs,
    find_before,
    find_moves,
    is_only_added,
    read_base_accounts,
    with_earlier_folder,
)
from freehold_cli.library.planner.inputs import find_planned_repository
from freehold_cli.library.planner.options import PlanOptions
from freehold_cli.library.planner.postgres import POSTGRES_KINDS, UNPLANNED_KINDS
from freehold_cli.library.planner.request import RuleFiles
from freehold_cli.library.planning.apply_set import ApplySet
from freehold_cli.library.planning.offline import list_prerequisites, plan_offline
from freehold_cli.library.planning.output import Plan, Risk, Unknown
from freehold_cli.library.platform.accounts import Account
from freehold_cli.library.rules.file import InvalidRules, Scope, load_rules

_OFFLINE = Unknown("an offline plan does not show the effects on access, data, protection and cost")
_NEW_ACCOUNT = Unknown("the manifests of a new account count as applied, so no rule checks them; review all of them")
_PARTIAL_PRUNE = (
    "if all manifests of a namespace were removed, its deletions are not in this plan; "
    "use `--prune` with `--selector` or `--namespace`"
)


class _Input(NamedTuple):
    """The contents of the files. `unknowns` are their changes that the plan cannot judge."""

    manifests: list[Manifest]
    other_kinds: list[Manifest]
    base: list[Manifest] | None
    unknowns: list[Unknown]


def build_plan(options: PlanOptions, repository: Repository | None, *, is_applied: bool = False) -> Plan:
    """Return the plan, and print its warnings. With `is_applied`, exit with 1 unless it has an apply set."""
    planned = repository or find_planned_repository(options)
    check_jobs(planned, options)
    expected = expect_account(planned, options.account)
    base_accounts = read_base_accounts(planned, options)
    options = with_earlier_folder(planned, options, base_accounts)
    rules, unknowns = _read_rules(options, planned, base_accounts)
    own_namespace = repository.namespace if repository else planned and planned.selected_namespace(options.env)
    namespace = options.namespace or own_namespace or context_namespace(options.context)
    with show_progress(brief=True) as progress:
        files = _read_input(options, namespace, progress, is_repository=repository is not None)
        if errors := expected.check_manifests(files.manifests):
            raise console.fail_all(errors)
        files = _with_moves(files, planned, base_accounts, is_gate=bool(options.account))
        warnings = [_PARTIAL_PRUNE] if options.prune and not (options.namespace or options.selector) else []
        for warning in warnings:
            console.warning(warning)
        _warn_of_skipped_kinds(files.manifests, offline=options.offline)
        if options.offline:
            entries = plan_offline(files.manifests)
            plan = Plan(entries, unknowns=[_OFFLINE], prerequisites=list_prerequisites(files.manifests, entries))
        else:
            from freehold_cli.library.planner.online import plan_online  # noqa: PLC0415  # An offline plan needs no client.

            apply_set = _find_apply_set(files, repository, namespace, is_required=is_applied) if repository else None
            plan = plan_online(files.manifests, files.base, rules, options, progress, apply_set, expected=expected)
    for warning in plan.warnings:
        console.warning(warning)
    return replace(
        plan,
        warnings=[*warnings, *plan.warnings],
        unknowns=[*plan.unknowns, *files.unknowns, *unknowns],
        declared_account=expected.name if expected.is_declared else "",
    )


def _with_moves(files: _Input, planned: Repository | None, base: Sequence[Account] | None, *, is_gate: bool) -> _Input:
    """Return the input with an unknown for each change of the accounts.

    A new account is applied once by hand, for the user of its gate. An empty base would deny its roles as unmanaged.
    """
    if planned is None or files.base is None:
        return files
    unknowns = [*files.unknowns, *find_moves(planned, base, is_new=is_gate or not files.base)]
    if is_gate and planned.account.name and not files.base and is_only_added(planned, base):
        return files._replace(base=files.manifests, unknowns=[*unknowns, _NEW_ACCOUNT])
    return files._replace(unknowns=unknowns)


def _find_apply_set(files: _Input, repository: Repository, namespace: str, *, is_required: bool) -> ApplySet | None:
    """Return the set in the namespace of the manifests, which a kustomization may change. None if they have several."""
    documents = [*files.other_kinds, *files.manifests]
    metadata = (document.get("metadata") for document in documents)
    namespaces = {
        str(fields["namespace"]) for fields in metadata if isinstance(fields, dict) and fields.get("namespace")
    }
    if len(namespaces) <= 1:
        return ApplySet(repository.apply_set, min(namespaces, default=namespace), documents, is_required)
    if is_required:
        raise console.fail(
            f"the manifests are in the namespaces {format_names(sorted(namespaces))}, and `freehold apply` serves one; "
            "give each namespace a folder with its own platform.yaml, or apply with Argo CD or Flux"
        )
    return None


def _read_rules(
    options: PlanOptions, repository: Repository | None, base: Sequence[Account] | None
) -> tuple[RuleFiles, list[Unknown]]:
    """Read the rules of both branches. Exit with 1 if the plan's own are invalid.

    Invalid rules of the base are only an unknown, or no pull request could correct them. A rule of the base also
    applies by the environments of the base, so renaming one does not lift it.
    """
    scope = base_scope = None
    if repository:
        account = repository.account
        before = find_before(account, base) or account
        scope = repository.rules_scope
        base_scope = Scope((*account.environments, *before.environments), others=None)
    try:
        own = load_rules(options.rules, scope) if options.rules else None
    except InvalidRules as error:
        raise console.fail_all(error.errors) from error
    if options.base_rules is None:
        return RuleFiles(own), []
    if not options.base_rules.is_file():
        raise console.fail(f"--base-rules {options.base_rules} is not a file; omit it if the base has no rules")
    try:
        return RuleFiles(own, load_rules(options.base_rules, base_scope)), []
    except InvalidRules as error:
        message = f"the rules of the base are invalid, and are not checked: {error.errors[0]}"
        return RuleFiles(own), [Unknown(message, frozenset({Risk.GAINS_ACCESS}))]


def _read_input(options: PlanOptions, namespace: str, progress: Progress, *, is_repository: bool) -> _Input:
    """Read the manifests and those of any `--base`. Exit with 1 if a file is invalid."""
    # With these options, an empty input plans the deletion of everything.
    may_be_empty = is_repository or bool(options.base or options.selector or (options.prune and options.namespace))

    def read(
        files: Sequence[Path], kustomizations: Sequence[Path], other_kinds: list[Manifest], *, is_base: bool
    ) -> list[Manifest]:
        """Return the manifests that a plan uses, and append the rest to `other_kinds`."""
        with progress.single("Reading files"):
            return read_manifests(
                files,
                kustomizations,
                recursive=options.recursive,
                namespace=namespace,
                enforce_namespace=bool(options.namespace),
                allow_empty=may_be_empty,
                is_base=is_base,
                others=other_kinds,
            )

    other_kinds: list[Manifest] = []
    base_other_kinds: list[Manifest] = []
    try:
        manifests = read(options.inputs, options.kustomizations or (), other_kinds, is_base=False)
        if not options.base:
            return _Input(manifests, other_kinds, base=None, unknowns=[])
        base_paths = _existing_base(options)
        base = _share_unchanged(read(base_paths, (), base_other_kinds, is_base=True), manifests)
    except ManifestError as error:
        raise console.fail_all(error.errors) from error
    unknowns = [*_compare_other_kinds(other_kinds, base_other_kinds), *_find_new_builds(options, base_paths)]
    unknowns += _compare_unread_files(options)
    return _Input(manifests, other_kinds, base, unknowns)


def _share_unchanged(base: Sequence[Manifest], manifests: Sequence[Manifest]) -> list[Manifest]:
    """Return the base, in which a manifest with the text of a current one shares its values. That is most of them."""
    by_text = {(manifest.source.text, manifest.source.path): manifest for manifest in manifests}
    shared = []
    for before in base:
        current = by_text.get((before.source.text, before.source.path))
        # A kustomization may give the same text another namespace.
        shared.append(Manifest(current, before.source) if current and current == before else before)
    return shared


def _existing_base(options: PlanOptions) -> list[Path]:
    """Return the paths of `--base`, except those that the change adds.

    `../base/platform` is new if `../base` exists and `platform` is planned. Any other missing path may be misspelled,
    which would hide all deletions, so it stays and is reported as an error.
    """
    names = {path.resolve().name for path in options.all_inputs}
    existing = []
    for path in options.base or ():
        if path.name in names and path.parent.is_dir() and not path.exists():
            console.warning(f"{path} does not exist, so all its manifests count as new")
        elif not path.exists() and str(path) != "-" and not (path.is_absolute() or path.parts[0] == ".."):
            raise console.fail(
                f"--base {path}: No such file or directory, and no such Git revision; fetch it, or correct it"
            )
        else:
            existing.append(path)
    return existing


def _compare_other_kinds(documents: Sequence[Manifest], base: Sequence[Manifest]) -> Iterator[Unknown]:
    """Yield an unknown if a manifest changes that the plan ignores. A Job or an Application can apply anything."""
    before = {repr(document): document for document in base}
    after = {repr(document): document for document in documents}
    both = before | after
    changed_kinds = sorted({both[text]["kind"] for text in after.keys() ^ before.keys()})
    if changed_kinds:
        yield Unknown(f"manifests of kinds that are not planned change: {format_names(changed_kinds)}; review them")


def _compare_unread_files(options: PlanOptions) -> Iterator[Unknown]:
    """Yield an unknown if a file changes that the plan does not read, such as Jsonnet. It can declare anything."""
    paths = options.all_inputs
    if Path("-") in paths:
        # The files from which the input was made are not known.
        return
    try:
        names = find_changed_unread(paths, options.base or (), recursive=options.recursive)
        code = find_changed_chart_code(paths, options.base or ())
    except OSError as error:
        raise console.fail(f"{error.filename}: {error.strerror}") from error
    if names:
        yield Unknown(f"files that the plan does not read change: {format_names(names)}; review them")
    if code:
        yield Unknown(
            f"the chart's code changes, and may act differently in the cluster: {format_names(code)}; review it"
        )


def _find_new_builds(options: PlanOptions, base: Sequence[Path]) -> Iterator[Unknown]:
    """Yield an unknown for each directory that has a kustomization or a chart, and had none in the base.

    The plan builds it. A tool that still reads it as a plain directory also applies the files that the build omits.
    No tool does so yet with a path that is new.
    """
    known = set[Build]()
    for path in base:
        known.update(find_builds(path, recursive=options.recursive))
    is_new_path = not any(path.is_file() or any(path.glob("*")) for path in base)
    for path in options.inputs:
        for build in sorted(set(find_builds(path, recursive=options.recursive)) - known):
            if not (is_new_path and build.directory == Path()):
                change = f"{path / build.directory} has a new {build.format}"
                yield Unknown(f"{change}; the plan is wrong if its files are applied without it")


def _warn_of_skipped_kinds(manifests: Sequence[Mapping[str, Any]], *, offline: bool) -> None:
    """Say which manifests are not in the plan, so that an empty plan is not taken for one without changes."""
    kinds = {manifest["kind"] for manifest in manifests}
    for manifest in manifests:
        if offline and manifest["kind"] in UNPLANNED_KINDS:
            resource = f"{manifest['kind']} {manifest['metadata']['name']}"
            console.warning(f"{resource} is not in the plan: this kind cannot be planned")
    if kinds.isdisjoint(RESOURCES_BY_KIND):
        console.err.print("nothing to plan: no manifest is of a kind that `freehold kinds` lists")
    if offline and not kinds.isdisjoint(POSTGRES_KINDS):
        console.err.print(f"skipped {', '.join(POSTGRES_KINDS)}: these kinds are checked, but not planned offline")
