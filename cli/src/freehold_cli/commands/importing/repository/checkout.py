"""The folder of a repository before an import: its platform file, if it has one, and its other manifests."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import Any

from freehold import input_files
from freehold.base.identity import Name
from freehold.snowflake.access.listed_grant import Principal
from freehold_cli.commands.importing.declared import Declared, Resolver
from freehold_cli.commands.importing.manifests import COMPONENT
from freehold_cli.commands.importing.options import ManifestOptions
from freehold_cli.commands.importing.output import reporting_errors
from freehold_cli.commands.importing.repository.settings import read_source, select_account
from freehold_cli.commands.importing.repository.templates import is_example
from freehold_cli.library.manifests import migration
from freehold_cli.library.manifests.documents import ManifestError, load_documents
from freehold_cli.library.manifests.files import find_kustomization, read_documents
from freehold_cli.library.manifests.repository import Repository, check_repository, find_root
from freehold_cli.library.platform import DEFAULT_OUTPUT, DEFAULT_SOURCE
from freehold_cli.library.platform.accounts import Account
from freehold_cli.library.platform.declarations import Platform
from freehold_cli.library.platform.inverse.convert import extend_platform, write_platform
from freehold_cli.library.platform.inverse.facts import Conversion, Facts, Key, Manifest
from freehold_cli.library.platform.inverse.parts import is_snowflake_resource, key_of
from freehold_cli.library.platform.inverse.several_accounts import Source, extend_account
from freehold_cli.library.platform.render import render_file

MANIFESTS = DEFAULT_OUTPUT.parent


@dataclass(frozen=True)
class Checkout:
    """A folder that has a valid platform file, or none.

    Attributes:
        text: That of the platform file.
        rendered: The manifests that the file renders to, including edits that its output lacks.
        stored: The manifests of Snowflake kinds in the account's folder, including those of the output.
        account: The one of the file's `accounts` that the import is for.
    """

    root: Path
    text: str = ""
    platform: Platform | None = None
    rendered: Sequence[Manifest] = ()
    stored: Sequence[Manifest] = ()
    account: Account = Account()  # noqa: RUF009  # It is frozen.
    accounts: Sequence[Account] = ()

    @property
    def folder(self) -> Path:
        """The folder of the account, relative to the repository."""
        return Path(self.account.folder)

    @property
    def has_platform(self) -> bool:
        return self.platform is not None

    @cached_property
    def settings(self) -> Mapping[str, Any]:
        """The top-level fields of the platform file."""
        return self.platform.settings.plain() if self.platform else {}

    @property
    def kustomization(self) -> Path | None:
        """The kustomization that must list a new file in the folder, or None if that is read as it is."""
        read = Repository(self.root, self.account).manifests
        return find_kustomization(self.root / self.folder) or find_kustomization(read)

    @cached_property
    def component(self) -> migration.Component | None:
        """The component of an import, or None after the take-over."""
        file = find_kustomization(self.root / self.folder / COMPONENT)
        listing = find_kustomization(self.root / self.folder)
        if file and listing:
            with suppress(LookupError, TypeError):
                if COMPONENT in load_documents(listing, errors=[])[0][0]["components"]:
                    return migration.parse_component(load_documents(file, errors=[])[0][0])
        return None

    @property
    def is_migrating(self) -> bool:
        return self.component is not None

    @property
    def is_example(self) -> bool:
        """True if the folder declares only the example of `freehold init`, which describes no existing account."""
        is_alone = set(map(key_of, self.stored)) <= set(map(key_of, self.rendered))
        return self.has_platform and is_example(self.text) and is_alone and not self.kustomization

    @cached_property
    def keys(self) -> set[Key]:
        """The kind and the name of each manifest."""
        return set(map(key_of, (*self.stored, *self.rendered)))

    @cached_property
    def declared(self) -> Declared:
        """The objects and bindings of the manifests, without those that have another providerRef."""
        # An entry that was removed, but is not rendered yet, counts too.
        rendered = {key_of(manifest): manifest for manifest in self.rendered}
        manifests = [*(other for other in self.stored if rendered.get(key_of(other)) != other), *self.rendered]
        providers = (None, self.settings.get("providerRef"))
        own = (manifest for manifest in manifests if manifest["spec"].get("providerRef") in providers)
        return self.resolver(manifests).find_declared(own)

    @property
    def revoking_roles(self) -> set[Principal]:
        """The roles that revoke an undeclared member. None does before the take-over."""
        if self.component and self.component.stops_revoke:
            return set()
        manifests = {key_of(manifest): manifest for manifest in (*self.stored, *self.rendered)}
        revoking = {key for key, manifest in manifests.items() if _revokes_members(manifest)}
        names = (name for (_, name), key in self.declared.items() if (key.kind, key.name) in revoking)
        return {Principal.role(name.parts) for name in names if isinstance(name, Name)}

    def resolver(self, manifests: Iterable[Manifest]) -> Resolver:
        """Return the resolver for the manifests of the folder and some others, which take precedence."""
        return Resolver((*self.stored, *manifests), self.settings.get("namespace") or "")

    def convert(self, manifests: Sequence[Manifest], facts: Facts, settings: Mapping[str, Any] | None) -> Conversion:
        """Return a new platform file with `settings`, or for None the existing one with additions.

        A key file gets another name only if a file with another key has its name.
        """
        conversion = self._convert(manifests, facts, settings)
        if all(self._is_free(path, text) for path, text in conversion.key_files.items()):
            return conversion
        return self._convert(manifests, replace(facts, taken_files=self.list_key_files()), settings)

    def list_key_files(self) -> set[str]:
        return {file.relative_to(self.root).as_posix() for file in self.root.glob("keys/*")}

    def read_source(self) -> Source:
        """Return the platform file with the outputs of all its accounts."""
        files = {account.folder: self.root / account.output for account in self.accounts}
        outputs = {folder: read_text(file).replace("\r\n", "\n") for folder, file in files.items() if file.exists()}
        return Source(self.text, self._read_key, outputs)

    def _convert(self, manifests: Sequence[Manifest], facts: Facts, settings: Mapping[str, Any] | None) -> Conversion:
        if settings is not None:
            return write_platform(manifests, facts, settings)
        source = self.read_source()
        if source.root.get("environments").fields:
            return extend_account(source, self.account, manifests, facts)
        existing = source.outputs.get(self.account.folder)
        return extend_platform(self.text, manifests, facts, read_key=self._read_key, existing_output=existing)

    def _is_free(self, path: str, text: str) -> bool:
        """Return False if a key file has another key. One that is in use is not shared, because keys are rotated."""
        file = self.root / path
        if not os.path.lexists(file):
            return True
        return path not in self.text and file.is_file() and self._read_key(path).strip() == text.strip()

    def _read_key(self, path: str) -> str:
        return "\n".join(input_files.read_text(self.root / path, input_files.CREDENTIAL).splitlines())


def _revokes_members(manifest: Manifest) -> bool:
    match manifest["spec"]:
        case {"undeclared": {"members": "Revoke"}}:
            return True
    return False


def read_text(file: Path) -> str:
    """Return the text of a file of manifests, with its own line endings. Raise ManifestError."""
    try:
        return input_files.read_text(file, input_files.MANIFESTS)
    except OSError as error:
        raise ManifestError(f"{file}: {error.strerror}") from error


def open_checkout(options: ManifestOptions) -> Checkout:
    """Return the nearest repository, or else the current folder. Exit with 2 if one of its files is invalid."""
    root = find_root()
    with reporting_errors(root or Path()):
        return _read_repository(select_account(root, options)) if root else _read_folder(Path())


def _read_repository(repository: Repository) -> Checkout:
    root, account = repository.root, repository.account
    text, platform = read_source(repository)
    check_repository(repository, recursive=False)
    rendered = [node.plain() for node in render_file(root / DEFAULT_SOURCE, root / account.output).manifests.values()]
    return Checkout(root, text, platform, rendered, _read_stored(repository.manifests), account, repository.accounts)


def _read_folder(root: Path) -> Checkout:
    if os.path.lexists(root / DEFAULT_SOURCE):
        raise ManifestError(f"{root / DEFAULT_SOURCE} is not a platform file; move it, or import in another folder")
    if os.path.lexists(root / DEFAULT_OUTPUT):
        raise ManifestError(
            f"{root / DEFAULT_OUTPUT} exists without {DEFAULT_SOURCE}; restore that file, or delete the folder "
            f"{root / MANIFESTS} to start again"
        )
    return Checkout(root, stored=_read_stored(root / MANIFESTS) if (root / MANIFESTS).is_dir() else [])


def _read_stored(folder: Path) -> list[Manifest]:
    documents, errors = read_documents([folder])
    if errors:
        raise ManifestError(*errors)
    return list(filter(is_named_resource, documents))


def is_named_resource(document: object) -> bool:
    """Return True for a manifest of a Snowflake kind that has a name and a spec."""
    match document:
        case {"apiVersion": str(), "kind": str(), "metadata": {"name": str()}, "spec": dict()}:
            return is_snowflake_resource(document)  # type: ignore[arg-type]
    return False
