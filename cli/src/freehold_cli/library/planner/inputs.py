"""Completes the paths of a plan with those of the repository, if none are given."""

from __future__ import annotations

from dataclasses import replace

from freehold_cli.library import console
from freehold_cli.library.manifests.documents import ManifestError
from freehold_cli.library.manifests.repository import NO_MANIFESTS, Repository, find_root, open_repository
from freehold_cli.library.planner.options import PlanOptions


def with_repository(options: PlanOptions) -> tuple[PlanOptions, Repository | None]:
    """Return the options with the manifests and the rules of the repository, unless they have a path.

    Exit with 1 if there is neither, or if a manifest of the repository would not be read.
    """
    if options.all_inputs:
        return options, None
    root = find_root()
    if root is None:
        raise console.fail(NO_MANIFESTS)
    try:
        repository = open_repository(root, recursive=options.recursive)
    except ManifestError as error:
        raise console.fail_all(error.errors) from error
    rules = options.rules or (None if options.offline else repository.rules)
    return replace(options, paths=[repository.manifests], rules=rules), repository
