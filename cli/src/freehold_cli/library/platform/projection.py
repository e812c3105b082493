"""The projection of a platform file to one of its accounts. All later steps see a file of one account. Pure.

An entry is *left out* of an account if its `environments` has none of that account's.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace

from freehold.api.access import WILDCARD, matches
from freehold.base.identifiers import InvalidName, join_exact, split_exact, unquote
from freehold_cli.library.platform.accounts import PLACEHOLDER, Account
from freehold_cli.library.platform.defaults import Defaults
from freehold_cli.library.platform.environments import Entry, Environments
from freehold_cli.library.yaml_nodes import Node, Problem

SECTIONS = ("databases", "warehouses", "roles", "people", "serviceUsers")

_NAMING_FIELDS = frozenset({
    "warehouses", "createSchemas", "inherits", "parentRole", "roles", "role", "defaultRole", "defaultWarehouse",
})  # fmt: skip
_ACCESS_LISTS = {
    **dict.fromkeys(("read", "write", "createSchemas", "databases", "schemas", "objects"), "databases"),
    **dict.fromkeys(("futureOwnership", "serviceRoles", "instanceRoles"), "databases"),
    **dict.fromkeys(("inherits", "memberOf", "roles"), "roles"),
    "warehouses": "warehouses",
}
"""The lists that give access, with the section that declares the first part of each name in them."""
_NAME_FIELDS = ("name", "role", "inDatabase", "inSchema", "service", "instance")

LeftOut = Mapping[str, Mapping[str, Node]]
"""The `environments` of each entry that is left out, by its section and name. A schema has the name DATABASE.SCHEMA."""


@dataclass(frozen=True)
class Projection:
    """The part of a file that is in one account, without `<env>`, `in` and `environments`.

    Attributes:
        settings: The top-level fields that are neither sections nor `defaults`.
        sections: The entries of each of the `SECTIONS` by name, without their defaults.
    """

    settings: Node
    defaults: Defaults
    sections: Mapping[str, Mapping[str, Entry]]
    left_out: LeftOut
    access: AccessFilter


def project(root: Node, account: Account, problems: list[Problem]) -> Projection:
    """Return the part of a parsed file that is in one of its accounts. Add each error to `problems`."""
    quoted = {key for section in ("databases", "warehouses", "roles") for key in root.get(section).fields}
    quoted |= {key.replace(PLACEHOLDER, name) for key in quoted for name in account.environments}
    own = root.at({**account.settings.fields, **{key: root.fields[key] for key in SECTIONS if key in root.fields}})
    own = _without_quotes(own, {key for key in quoted if unquote(key) != key})
    environments = Environments(account, problems)
    others = {key: child for key, child in own.fields.items() if key not in (*SECTIONS, "defaults")}
    settings = environments.expand(own.at(others))
    entries = {section: environments.entries(own.get(section)) for section in SECTIONS}
    sections = {section: _present(found) for section, found in entries.items()}
    left_out = _find_left_out(entries, settings.get("existing"))
    access = AccessFilter(left_out, sections, settings.get("existing"))
    if any(left_out.values()):
        for section in ("roles", "people", "serviceUsers"):
            sections[section] = {name: access.apply_to(entry) for name, entry in sections[section].items()}
        if settings.get("planUser").fields:
            settings = settings.at({**settings.fields, "planUser": access.filter_fields(settings.get("planUser"))})
    return Projection(settings, Defaults(own.get("defaults"), environments), sections, left_out, access)


def _without_quotes(node: Node, quoted: Collection[str], field: str = "") -> Node:
    """Return a value that names each entry exactly, also where it repeats the quotes of a key such as `"my role"`."""
    if not quoted or field in ("existing", "import"):
        return node
    if isinstance(node.value, dict):
        fields = node.fields.items()
        is_people = node.path == "people"
        return node.at({key: _without_quotes(child, quoted, "roles" if is_people else key) for key, child in fields})
    if isinstance(node.value, list):
        return node.at([_without_quotes(item, quoted, field) for item in node.items])
    is_quoted = (field in _NAMING_FIELDS and node.value in quoted) or field == "previousName"
    return node.at(unquote(node.value)) if is_quoted and isinstance(node.value, str) else node


def _present(entries: Mapping[str, Entry]) -> dict[str, Entry]:
    present = {name: entry for name, entry in entries.items() if not entry.left_out_by}
    for name, entry in present.items():
        if entry.schemas:
            present[name] = replace(entry, schemas=tuple(schema for schema in entry.schemas if not schema.left_out_by))
    return present


def _find_left_out(entries: Mapping[str, Mapping[str, Entry]], existing: Node) -> LeftOut:
    """Return the entries that are left out, without those whose objects the account lists in `existing`."""
    databases = entries["databases"].values()
    schemas = {join_exact((entry.name, schema.name)): schema for entry in databases for schema in entry.schemas}
    listed = {section: {item.value for item in names.items} for section, names in existing.fields.items()}
    listed["databases"] = {*listed.get("databases", ()), *listed.get("sharedDatabases", ())}
    listed["serviceUsers"] = set(entries["people"])
    return {
        section: {
            name: entry.left_out_by
            for name, entry in found.items()
            if entry.left_out_by and name not in listed.get(section, ())
        }
        for section, found in {**entries, "schemas": schemas}.items()
    }


class AccessFilter:
    """Removes the items that give access to an entry that is left out. The `except` of an item stays as it is."""

    def __init__(self, left_out: LeftOut, sections: Mapping[str, Mapping[str, Entry]], existing: Node) -> None:
        self._left_out = left_out
        self._known = {
            section: {*sections[section], *(item.value for item in existing.get(section).items)}
            for section in ("databases", "warehouses", "roles")
        }
        self._known["databases"].update(item.value for item in existing.get("sharedDatabases").items)

    def apply_to(self, entry: Entry) -> Entry:
        """Return a role, a person or a service user without those items."""
        if isinstance(entry.node.value, list):
            return replace(entry, node=self._filter(entry.node, "roles"))
        return replace(entry, node=self.filter_fields(entry.node))

    def filter_fields(self, node: Node) -> Node:
        """Return a map without those items. A list that loses all its items is removed."""
        return node.at(dict(self._fields(node)))

    def leaves_out(self, field: str, item: Node) -> bool:
        """Return True if an item of the list of that name is removed."""
        return field in _ACCESS_LISTS and self._is_left_out(item, _ACCESS_LISTS[field])

    def _fields(self, node: Node) -> Iterator[tuple[str, Node]]:
        for key, child in node.fields.items():
            if key == "grants":
                yield key, self.filter_fields(child)
            elif key not in _ACCESS_LISTS or not child.items:
                yield key, child
            elif (kept := self._filter(child, _ACCESS_LISTS[key])).items:
                yield key, kept

    def _filter(self, items: Node, section: str) -> Node:
        return items.at([item for item in items.items if not self._is_left_out(item, section)])

    def _is_left_out(self, item: Node, section: str) -> bool:
        name = next((item.fields[key] for key in _NAME_FIELDS if key in item.fields), item).value
        # An object of the account, such as an integration, may have the name of a database.
        if not isinstance(name, str) or (item.path.endswith(".objects") and "." not in name):
            return False
        if name in self._left_out[section]:
            return True
        with suppress(InvalidName):
            first, *others = split_exact(name)
            if section == "roles" and others:
                return first in self._left_out["databases"] and name not in self._known["roles"]
            return self._matches(first, section) or join_exact((first, *others[:1])) in self._left_out["schemas"]
        return False

    def _matches(self, name: str, section: str) -> bool:
        """Return True for a name that is left out, and for a pattern that matches only such names."""
        if WILDCARD not in name or section == "roles":
            return name in self._left_out[section]
        is_needed = any(matches(name, known) for known in self._known[section])
        return not is_needed and any(matches(name, other) for other in self._left_out[section])
