"""The settings of a platform file that are defaults for options of `freehold import`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any, TypeVar

from freehold import input_files
from freehold_cli.commands.importing.options import AccountOptions, ManifestOptions, SelectionOptions
from freehold_cli.commands.importing.output import check_names, reporting_errors
from freehold_cli.commands.importing.repository.templates import is_example
from freehold_cli.library import console
from freehold_cli.library.account.expected import expect_account
from freehold_cli.library.account.target import Target
from freehold_cli.library.manifests.documents import ManifestError
from freehold_cli.library.manifests.repository import (
    Choice,
    Repository,
    find_root,
    list_repositories,
    select_repository,
)
from freehold_cli.library.platform import DEFAULT_SOURCE
from freehold_cli.library.platform.accounts import read_accounts
from freehold_cli.library.platform.declarations import Platform, read_platform
from freehold_cli.library.platform.file import parse_file
from freehold_cli.library.platform.render import PlatformError
from freehold_cli.library.yaml_nodes import Problem

_OPTION_BY_LIST = {"databases": "database", "schemas": "schema", "roles": "role", "owners": "owner", "kinds": "kind"}
_EXCLUDED = "excludeDatabases"
_Options = TypeVar("_Options", bound=ManifestOptions)


def select_account(root: Path, options: ManifestOptions) -> Repository:
    """Return the repository for the account of --env, or for that of --beside. Raise ManifestError."""
    candidates = list_repositories(root)
    if not (isinstance(options, AccountOptions) and options.beside is not None):
        return select_repository(candidates, Choice(options.env, options.namespace))
    # In a file without environments, --beside gives the account its first one.
    return select_repository(candidates, Choice(options.beside if candidates[0].account.environments else None))


def choose_target(options: AccountOptions) -> Target:
    """Return the account whose login an import needs. With --out or --beside, it can be any."""
    root = None if options.out or options.beside else find_root()
    if root is None:
        return Target()
    with reporting_errors(root):
        repository = select_account(root, options)
    return Target(repository, expect_account(repository))


def read_source(repository: Repository) -> tuple[str, Platform]:
    """Return the text of a platform file, and its contents for an account. Raise ManifestError or PlatformError."""
    source = repository.root / DEFAULT_SOURCE
    try:
        text = input_files.read_text(source, input_files.PLATFORM)
    except OSError as error:
        raise ManifestError(f"{source}: {error.strerror}") from error
    problems: list[Problem] = []
    node = parse_file(text, problems)
    if node is None or problems:
        raise PlatformError(str(source), problems)
    account = next(own for own in read_accounts(node, []) if own.folder == repository.account.folder)
    return text, read_platform(node, [], account)


def with_settings_of_file(
    selected: SelectionOptions, options: AccountOptions
) -> tuple[SelectionOptions, AccountOptions]:
    """Return the options with the settings of the nearest platform file. An import with --out ignores that file."""
    root = None if options.out else find_root()
    if root is None:
        return selected, options
    with reporting_errors(root):
        text, platform = read_source(select_account(root, options))
    settings = platform.settings.plain()
    if is_example(text):
        return selected, replace(options, namespace=options.namespace or settings.get("namespace"))
    selected = _with_selection(selected, settings.get("import") or {})
    return selected, options if options.beside else merge_options(options, settings)


def _with_selection(selected: SelectionOptions, section: Mapping[str, list[str] | None]) -> SelectionOptions:
    """An option that selects replaces the selection of the file, so that the command in a message always works."""
    if not any(getattr(selected, option) for option in _OPTION_BY_LIST.values()):
        lists: dict[str, Any] = {option: section.get(name) for name, option in _OPTION_BY_LIST.items()}
        selected = replace(selected, **lists)
    return replace(selected, exclude_database=[*(section.get(_EXCLUDED) or ()), *(selected.exclude_database or ())])


def merge_options(options: _Options, settings: Mapping[str, Any]) -> _Options:
    """Return the options with the namespace and the ProviderConfig of a file. Exit with 2 if they contradict it."""
    check_names(options.namespace, options.provider_config)
    namespace = settings.get("namespace")
    if namespace and options.namespace not in (None, namespace):
        message = f"--namespace is {options.namespace}, but {DEFAULT_SOURCE} has {namespace}; remove the option"
        raise console.fail(message, console.EXIT_USAGE)
    reference = settings.get("providerRef")
    provider = reference and "/".join(filter(None, (reference.get("namespace"), reference.get("name") or "default")))
    if options.provider_config not in (None, provider or "default"):
        message = (
            f"--provider-config is {options.provider_config}, but {DEFAULT_SOURCE} has {provider or 'no providerRef'}; "
            "remove the option, or use --out"
        )
        raise console.fail(message, console.EXIT_USAGE)
    return replace(options, namespace=namespace or options.namespace, provider_config=provider or None)


def format_selection(selected: SelectionOptions) -> dict[str, list[str]]:
    """Return the section `import` of a new file."""
    lists = {name: getattr(selected, option) for name, option in _OPTION_BY_LIST.items()}
    return {name: values for name, values in {**lists, _EXCLUDED: selected.exclude_database}.items() if values}


def format_provider(provider_config: str | None) -> dict[str, str] | None:
    """Return the providerRef for the value of --provider-config."""
    namespace, _, name = (provider_config or "").rpartition("/")
    return {"name": name, **({"namespace": namespace} if namespace else {})} if name else None
