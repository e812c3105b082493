"""The account of a plan, and the changes of the platform file that would move the gate of a pull request."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from freehold.base.text import pluralize
from freehold_cli.library import console
from freehold_cli.library.manifests.generated import is_platform_file, load_accounts
from freehold_cli.library.manifests.repository import Repository
from freehold_cli.library.planner.options import PlanOptions
from freehold_cli.library.planning.output import Unknown
from freehold_cli.library.platform import DEFAULT_SOURCE
from freehold_cli.library.platform.accounts import Account, canonical_name


def check_jobs(repository: Repository | None, options: PlanOptions) -> None:
    """Exit with 1 if an account has no job. Its changes would be merged without a plan."""
    if options.gated_accounts is None or repository is None or repository.account.is_alone:
        return
    accounts = repository.accounts
    if len(accounts) > options.gated_accounts:
        raise console.fail(
            f"{DEFAULT_SOURCE} has the accounts {', '.join(map(str, accounts))}, but the workflow has "
            f"{pluralize(options.gated_accounts, 'job')}; add a job for each account"
        )
    if not options.account:
        raise console.fail(f"{DEFAULT_SOURCE} has several accounts; give each job its account, with --account")


def read_base_accounts(repository: Repository | None, options: PlanOptions) -> Sequence[Account] | None:
    """Return the accounts of the base, or None if it has no platform file in the same place as the change."""
    if repository is None or not options.base:
        return None
    root = _base_root(repository, options, options.base[0])
    return load_accounts(root)[0] if is_platform_file(root / DEFAULT_SOURCE) else None


def _base_root(repository: Repository, options: PlanOptions, base: Path) -> Path:
    way_up = os.path.relpath(repository.root, options.all_inputs[0])
    return Path(os.path.normpath(base.absolute() / way_up))


def with_earlier_folder(
    repository: Repository | None, options: PlanOptions, base: Sequence[Account] | None
) -> PlanOptions:
    """Return the options with the base's folder of an account that moves. Otherwise a move would hide all changes."""
    before = find_before(repository.account, base) if repository else None
    if not (repository and before and options.base) or before.folder == repository.account.folder:
        return options
    return replace(options, base=[_base_root(repository, options, options.base[0]) / before.folder])


def find_before(account: Account, base: Sequence[Account] | None) -> Account | None:
    """Return the account that has the same folder in the base, or else the same name, or None."""
    by_folder = (before for before in base or () if before.folder == account.folder)
    name = canonical_name(account.name or "")
    by_name = (before for before in base or () if name and canonical_name(before.name or "") == name)
    return next(by_folder, None) or next(by_name, None)


def is_only_added(repository: Repository, base: Sequence[Account] | None) -> bool:
    """Return True if the base lacks an account, and keeps all its folders. Otherwise it may be an old one renamed."""
    folders = {account.folder for account in repository.accounts}
    return find_before(repository.account, base) is None and all(before.folder in folders for before in base or ())


def find_moves(repository: Repository, base: Sequence[Account] | None, *, is_new: bool) -> Iterator[Unknown]:
    """Yield an unknown for each change of the accounts.

    With `is_new`, a base without a platform file lacks the account. Otherwise it is a copy of only the manifests.

    The plan takes the base as applied, which is wrong in another account or namespace. The names of the environments
    decide which rules apply, so swapping DEV and PROD would lift those of production.
    """
    account = repository.account
    before = find_before(account, base)
    if before is None:
        if account.name and (is_new or base is not None):
            yield Unknown(f"the base has no account in {account.folder}, and {account} is added; review it")
        return
    if canonical_name(before.name or "") != canonical_name(account.name or ""):
        yield _changed("account", before.name, account.name)
    if before.namespace != account.namespace:
        yield _changed("namespace", before.namespace, account.namespace)
    if not (before.is_alone and account.is_alone) and set(before.environments) != set(account.environments):
        yield _changed("list of environments", ", ".join(before.environments), ", ".join(account.environments))
    folders = {kept.folder for kept in repository.accounts}
    for removed in base or ():
        if removed.folder not in folders:
            yield Unknown(f"account {removed} loses its folder {removed.folder}, which no job plans now; review it")


def _changed(setting: str, before: str | None, after: str | None) -> Unknown:
    return Unknown(f"the {setting} changes from {before or 'none'} to {after or 'none'}; review it")
