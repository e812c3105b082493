"""The paths of `--base`, which may be a repository or a Git revision."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from freehold_cli.commands.plan.revision import Checkout, check_out, find_revision
from freehold_cli.library import console
from freehold_cli.library.manifests.files import find_platform
from freehold_cli.library.manifests.generated import is_platform_file
from freehold_cli.library.manifests.repository import Repository
from freehold_cli.library.planner.inputs import find_planned_repository
from freehold_cli.library.planner.options import PlanOptions
from freehold_cli.library.platform import DEFAULT_SOURCE


@contextmanager
def with_base(options: PlanOptions, repository: Repository | None) -> Iterator[PlanOptions]:
    """Yield the options with the paths that `--base` names. An existing path wins over a revision of its name."""
    if options.base is None or len(options.base) != 1:
        yield options
        return
    (base,) = options.base
    if repository and is_platform_file(base / DEFAULT_SOURCE):
        other = replace(repository, root=base)
        with TemporaryDirectory(prefix="freehold-") as empty:
            is_new = not repository.account.is_alone and not other.manifests.exists()
            paths = [Path(empty) if is_new else other.manifests]
            yield replace(options, base=paths, base_rules=options.base_rules or other.rules)
    elif find_platform(base) and (planned := find_planned_repository(options)) and not planned.account.is_alone:
        with with_base(replace(options, base=[find_platform(base) or base]), planned) as located:
            yield located
    elif not base.exists() and (revision := find_revision(base.as_posix(), options.all_inputs[0])):
        with check_out(revision) as checkout:
            yield _with_checkout(options, repository, checkout)
    else:
        yield options


def _with_checkout(options: PlanOptions, repository: Repository | None, checkout: Checkout) -> PlanOptions:
    """Return the options with the copies of the manifests and of the rules. A path that the change adds is empty."""
    paths = [checkout.locate(path) for path in options.all_inputs]
    base_rules: Path | None = None
    if repository:
        # The change may delete the rules, or add a kustomization.
        other = replace(repository, root=checkout.locate(repository.root))
        paths = [other.manifests]
        base_rules = other.rules
    elif options.rules and options.rules.resolve().is_relative_to(checkout.revision.top):
        copy = checkout.locate(options.rules)
        base_rules = copy if copy.is_file() else None
    for given, path in zip(options.all_inputs, paths, strict=True):
        if not path.exists():
            console.warning(f"{checkout.revision.name} has no {given}, so all its manifests count as new")
            path.mkdir(parents=True)
    return replace(options, base=paths, base_rules=options.base_rules or base_rules)
