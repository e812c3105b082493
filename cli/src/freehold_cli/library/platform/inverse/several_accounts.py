"""The conversion of imported manifests to a further account of a platform file, or to additions to one of several.

Both convert as for a file of one account, merge the result into the file, and prove by rendering each account that
this one has that result, and that no other has changed.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import count
from typing import Any

from freehold.snowflake.kinds.common.public_keys import public_key_body
from freehold_cli.library.platform.accounts import PLACEHOLDER, Account, read_accounts
from freehold_cli.library.platform.declarations import read_platform
from freehold_cli.library.platform.file import parse_file
from freehold_cli.library.platform.inverse.base import Base, Output
from freehold_cli.library.platform.inverse.convert import SOURCE_NAME, convert, read_base, write_platform
from freehold_cli.library.platform.inverse.editing import insert_first, replace_words, rewrite
from freehold_cli.library.platform.inverse.facts import Conversion, Facts, Manifest
from freehold_cli.library.platform.inverse.merging import Fields, flatten, merge_account
from freehold_cli.library.platform.inverse.text import Notes, without_unused_comments
from freehold_cli.library.platform.inverse.tree import with_additions
from freehold_cli.library.platform.output import read_output
from freehold_cli.library.platform.projection import project
from freehold_cli.library.platform.render import PlatformError, Rendered, render
from freehold_cli.library.platform.resources import KEY_FIELDS, KeyReader
from freehold_cli.library.yaml_nodes import Node, Problem
from freehold_cli.library.yaml_text import format_document

_CONVENTIONS = ("defaults", "parentRole")
_ENVIRONMENTS_COMMENT = "An entry exists in each account, unless it has `environments`. `in` has its fields for one."


@dataclass(frozen=True)
class Source:
    """A valid platform file, and the existing output in the folder of each account that has one."""

    text: str
    read_key: KeyReader
    outputs: Mapping[str, str]

    @property
    def root(self) -> Node:
        return _parse(self.text)

    def render(self, folder: str) -> Rendered:
        """Return the output for a folder. Raise PlatformError."""
        existing = self.outputs.get(folder)
        return render(
            self.text,
            source_name=SOURCE_NAME,
            read_key=self.read_key,
            existing_output=existing,
            checks_all=False,
            folder=folder,
        )

    def with_keys(self, key_files: Mapping[str, str]) -> Source:
        return replace(self, read_key=lambda path: key_files.get(path) or self.read_key(path))


def _parse(text: str) -> Node:
    return parse_file(text, []) or Node({}, 1, "")


def extend_account(source: Source, account: Account, manifests: Iterable[Manifest], facts: Facts) -> Conversion:
    """Return a file with additions to one of its accounts, as `extend_platform` does. Raise PlatformError."""
    root = source.root
    text = format_document(flatten(project(root, _find_account(root, account.folder), [])))
    single = _parse(text)
    others = {
        own.folder: source.render(own.folder).text for own in read_accounts(root, []) if own.folder != account.folder
    }

    def edit(additions: Node, notes: Notes) -> str | None:
        wanted = _flatten_alone(with_additions(single, additions))
        edited = rewrite(source.text, root.written(), merge_account(root.written(), account.folder, wanted), notes)
        return edited if edited and not _find_changed(replace(source, text=edited), others) else None

    output = Output(source.render(account.folder).manifests)
    existing = read_output(source.outputs.get(account.folder, ""))
    platform = read_platform(single, [])
    base = Base(
        text, single, platform, output, existing, source.read_key, is_new=False, folder=account.folder, edit=edit
    )
    return convert(base, manifests, facts)


def _find_account(root: Node, folder: str) -> Account:
    return next(account for account in read_accounts(root, []) if account.folder == folder)


def _flatten_alone(root: Node) -> Fields:
    return flatten(project(root, read_accounts(root, [])[0], []))


def _find_changed(source: Source, expected: Mapping[str, str]) -> list[str]:
    """Return the errors of a file whose accounts do not have the `expected` outputs, by their folders."""
    try:
        rendered = {folder: replace(source, outputs=expected).render(folder).text for folder in expected}
    except PlatformError as error:
        return [problem.message for problem in error.problems]
    return [f"the output in {folder} would differ" for folder in expected if rendered[folder] != expected[folder]]


def add_account(
    source: Source, beside: Account, new: Account, manifests: Sequence[Manifest], facts: Facts
) -> Conversion:
    """Return a file with a further account, of which it has only what differs. The output is that of the new one.

    Args:
        beside: An account of the file, with the name and the environments that it gets if it has none.
        new: It has one environment, and its `settings` are those of `write_platform`.
        facts: Its `taken_files` must have all key files.

    Raises:
        PlatformError: The file cannot have both accounts.
    """
    root = source.root
    expected = {own.folder: source.render(own.folder).text for own in read_accounts(root, [])}
    text = (
        source.text
        if "environments" in root.fields
        else insert_first(source.text, "environments", _ENVIRONMENTS_COMMENT)
    )
    first = flatten(project(root, _find_account(root, beside.folder), []))
    results = []
    for conversion in _convert_alone(first, new, manifests, replace(facts, taken_files=())):
        wanted, key_files = _share_keys(conversion, first, source.read_key, new, facts)
        own = replace(source.with_keys(key_files), text=format_document(wanted), outputs={"": conversion.output})
        general = replace_words(text, _find_placeholders(first, wanted, beside, new))
        before = _parse(general).written()
        after = merge_account(_with_environments(before, beside, new), new.folder, wanted)
        edited = without_unused_comments(rewrite(general, before, after, conversion.notes) or "")
        results.append(replace(conversion, text=edited, output=own.render("").text, key_files=key_files))
    best = min(results, key=lambda result: len(result.text) or float("inf"))
    edited_source = replace(source.with_keys(best.key_files), text=best.text)
    if errors := _find_changed(edited_source, {**expected, new.folder: best.output}):
        message = f"account {new.name} cannot be added to this file ({errors[0]}); import it in a folder of its own"
        raise PlatformError(SOURCE_NAME, [Problem(1, message)])
    return best


def _find_placeholders(first: Fields, second: Fields, beside: Account, new: Account) -> dict[str, str]:
    """Return the name with `<env>` for each object that the two accounts name after their environments.

    RAW_PROD and RAW_DEV become one entry. That needs a file whose only environment is the first.
    """
    if not beside.is_alone or beside.environments[1:]:
        return {}
    own, other = (set(_names(file)) for file in (first, second))
    only_other = other - own

    def with_word(name: str, word: str) -> str:
        return f"_{name}_".replace(f"_{beside.environments[0]}_", f"_{word}_")[1:-1]

    candidates = (name for name in own - other if with_word(name, new.environments[0]) in only_other)
    return {name: with_word(name, PLACEHOLDER) for name in candidates}


def _names(file: Fields) -> Iterator[str]:
    for section in ("databases", "warehouses", "roles", "serviceUsers"):
        yield from file[section]
    for database in file["databases"].values():
        yield from database.get("schemas", ())


def _with_environments(file: Fields, beside: Account, new: Account) -> Fields:
    """Return a file with the map form of `environments`, in which each account has its name and its namespace."""
    listed = file.get("environments")
    environments = dict(listed) if isinstance(listed, dict) and listed else {name: {} for name in beside.environments}
    moved: tuple[str, ...] = ()
    if beside.is_alone:
        moved = "account", "namespace"
        environments = {name: {"account": beside.name, **fields} for name, fields in environments.items()}
        environments[beside.environments[0]].setdefault("namespace", beside.namespace)
    environments[new.environments[0]] = {"account": new.name, "namespace": new.namespace, "folder": new.folder}
    return {**{key: value for key, value in file.items() if key not in moved}, "environments": environments}


def _convert_alone(first: Fields, new: Account, manifests: Sequence[Manifest], facts: Facts) -> Iterable[Conversion]:
    """Yield the account as a file of its own, and if that has other conventions, also as one with those of the first.

    Other defaults would make an entry differ that is equal in both accounts.
    """
    settings = {**new.settings.written(), "namespace": new.namespace}
    alone = write_platform(manifests, facts, settings)
    yield alone
    own = _parse(alone.text).written()
    conventions = {key: first[key] for key in _CONVENTIONS if key in first}
    if conventions != {key: own[key] for key in _CONVENTIONS if key in own} and PLACEHOLDER not in str(conventions):
        fixed = {**{key: value for key, value in settings.items() if value}, **conventions}
        base = read_base(format_document({**fixed, "roles": {}}), dict[str, str]().__getitem__, None, is_new=True)
        yield convert(replace(base, has_conventions=True), manifests, facts, fixed)


def _share_keys(
    conversion: Conversion, first: Fields, read_key: KeyReader, new: Account, facts: Facts
) -> tuple[Fields, dict[str, str]]:
    """Return the file of a conversion and its new key files. A user with the same key in both accounts has one file."""
    wanted = _flatten_alone(_parse(conversion.text))
    users: list[tuple[Any, Any]] = [(wanted.get("planUser") or {}, first.get("planUser") or {})]
    users += ((user, first["serviceUsers"].get(name, {})) for name, user in wanted["serviceUsers"].items())
    key_files: dict[str, str] = {}
    for user, other in users:
        for field in (field for field in KEY_FIELDS if field in user):
            text = conversion.key_files[user[field]]
            if other.get(field) and public_key_body(read_key(other[field])) == public_key_body(text):
                user[field] = other[field]
                continue
            stem = f"{user[field].removesuffix('.pub')}-{new.environments[0].lower()}"
            paths = (f"{stem}{f'-{number}' if number > 1 else ''}.pub" for number in count(1))
            user[field] = next(path for path in paths if path not in key_files and path not in facts.taken_files)
            key_files[user[field]] = text
    return wanted, key_files
