"""The entries for the objects and grants of an import, each in its shortest form."""

from __future__ import annotations

import textwrap
from collections.abc import Collection, Iterable, Mapping
from itertools import count
from typing import Any

from freehold.api.access import WILDCARD
from freehold.base.identifiers import is_email_address, needs_quotes, quote
from freehold.snowflake.grants.levels import normalize_types
from freehold_cli.library.platform.all_privileges import abbreviate_all
from freehold_cli.library.platform.declarations import DEFAULT_PARENT
from freehold_cli.library.platform.environments import Entry
from freehold_cli.library.platform.inverse.base import Base
from freehold_cli.library.platform.inverse.conventions import choose_defaults, find_differences, most_common
from freehold_cli.library.platform.inverse.existing import add_existing, is_imported
from freehold_cli.library.platform.inverse.facts import Facts
from freehold_cli.library.platform.inverse.parts import SECTIONS, SETTINGS, Grant, Object, Part, split_name
from freehold_cli.library.platform.inverse.placement import Placement
from freehold_cli.library.platform.inverse.tree import Path, Tree
from freehold_cli.library.platform.resources import (
    BUILT_IN_DEFAULTS,
    KEY_FIELDS,
    LEVEL_LISTS,
    POLICIES,
    session_defaults,
)
from freehold_cli.library.resource_names import object_name

_SHORT_LISTS = {(target, level): name for name, target, level in LEVEL_LISTS}
_ORDER = ("warehouses", "read", "write", "createSchemas", "inherits", "groups", "accountPrivileges", "grants")
_PEM_WIDTH = 64


class Draft:
    """The additions to a file.

    Attributes:
        key_files: The text of each new key file by its path.
        notes: The comments above each entry, by its section and key.
        has_long_form: The parts that `long` would change. For an object, the long form is `adopt: true`.
    """

    def __init__(self, base: Base, placement: Placement, long: Collection[Part], facts: Facts) -> None:
        self.tree = Tree()
        self.key_files: dict[str, str] = {}
        self.notes: dict[Path, list[str]] = {}
        self.has_long_form: set[Part] = set()
        self._base = base
        self._placement = placement
        self._long = long
        self._facts = facts
        self._defaults = base.root.get("defaults").written() or {}
        self._parent = base.platform.settings.written().get("parentRole", DEFAULT_PARENT)
        self._watched = {grant.role for grant in base.output.grants if grant.field.startswith("members.")}
        self._with_grants = {(grant.key[0], grant.role) for grant in base.output.grants}
        self._warehouses = {
            name: [item.value for item in role.node.get("warehouses").items]
            for name, role in base.platform.roles.items()
        }
        """The `warehouses` of each role that has an entry."""
        self._roles_of_users: dict[str, list[tuple[Grant, Any]]] = {}
        self._write()

    def _write(self) -> None:
        placement = self._placement
        objects = sorted(placement.objects.values(), key=lambda found: found.parts)
        new_roles = [found.parts[0] for found in objects if found.kind == "AccountRole"]
        if self._base.is_new and not self._base.has_conventions:
            self._choose_conventions(objects, new_roles)
        self._write_databases(objects)
        for warehouse in (found for found in objects if found.kind == "Warehouse"):
            self._write_object(warehouse)
        for role in sorted({*new_roles, *placement.grants}):
            self._write_role(role, placement.grants.get(role, {}))
        for user in (found for found in objects if found.kind == "User"):
            self._write_service_user(user, self._roles_of_users.pop(user.parts[0], []))
        for name, roles in sorted(self._roles_of_users.items()):
            self._write_roles_of_user(name, roles)
        add_existing(self.tree, self._base, placement, self._warehouses.keys(), self._facts)

    def _choose_conventions(self, objects: Collection[Object], roles: Collection[str]) -> None:
        grants = self._placement.grants
        types = (self._common_types(own, ()) for own in grants.values())
        common_types, _ = most_common((own for own in types if own is not None), ())
        self._defaults = choose_defaults(objects, common_types, self._facts)
        if 2 * sum(self._find_parent(grants.get(role, {}), DEFAULT_PARENT) is not None for role in roles) < len(roles):
            self._parent = None
            self.tree.put(("parentRole",), None, None)
        if self._defaults:
            self.tree.put(("defaults",), self._defaults, None)

    # Objects

    def _given(self, kind: str) -> dict[str, Any]:
        """Return the fields that a new entry gets without writing them."""
        common = self._base.platform.settings.get("useRole").value
        defaults = self._defaults.get(SECTIONS[kind], {})
        fields = {key: value for key, value in defaults.items() if key not in ("types", "grants", "annotations")}
        return {**BUILT_IN_DEFAULTS.get(kind, {}), "useRole": common, **fields}

    def _own_fields(self, found: Object, given: Mapping[str, Any]) -> dict[str, Any]:
        adopts = found.adopts or found in self._long or not (self._base.is_new or self._facts.is_applied)
        if not adopts:
            self.has_long_form.add(found)
        annotations = {"annotations": found.annotations} if found.annotations else {}
        return {**({"adopt": True} if adopts else {}), **find_differences(found, given, self._facts), **annotations}

    def _write_object(self, found: Object, **given: Any) -> dict[str, Any]:
        """Write the entry of an object, and return its fields. `given` adds to the defaults."""
        path = (SECTIONS[found.kind], _key(found.parts[0], is_user=found.kind == "User"))
        fields = self._own_fields(found, given | self._given(found.kind))
        for source, target in KEY_FIELDS.items():
            if fields.get(target):
                fields[source] = self._add_key_file(found, fields.pop(target))
        self.tree.put(path, fields, found)
        self._add_notes(path, found)
        return fields

    def _add_notes(self, path: Path, part: Part, prefix: str = "") -> None:
        notes = self.notes.setdefault(path[:2], [])
        notes += (prefix + note for note in self._facts.notes.get(part.key, ()) if prefix + note not in notes)

    def _add_key_file(self, user: Object, key: str) -> str:
        paths = (f"keys/{object_name(user.parts)}{f'-{number}' if number > 1 else ''}.pub" for number in count(1))
        path = next(path for path in paths if path not in self.key_files and path not in self._facts.taken_files)
        if not (self._facts.is_applied or key.startswith("-----")):
            lines = textwrap.wrap("".join(key.split()), _PEM_WIDTH)
            key = "\n".join(("-----BEGIN PUBLIC KEY-----", *lines, "-----END PUBLIC KEY-----"))
        self.key_files[path] = key.strip() + "\n"
        return path

    def _write_databases(self, objects: Collection[Object]) -> None:
        old = self._base.platform.databases
        written_fields = {found.parts[0]: self._write_object(found) for found in objects if found.kind == "Database"}
        schemas = [found for found in objects if found.kind == "Schema"]
        for name in {schema.parts[0] for schema in schemas} & old.keys():
            written_fields[name] = old[name].node.written()
        for schema in schemas:
            database = written_fields[schema.parts[0]]
            path = (*_path("databases", schema.parts[0], old), "schemas")
            given = self._given("Schema")
            if database.get("defaults") is False:
                given = {"useRole": self._base.platform.settings.get("useRole").value}
            fields = self._own_fields(schema, given | {key: database[key] for key in POLICIES if key in database})
            key = _key(schema.parts[1])
            if self._is_map(path):
                self.tree.put((*path, key), fields, schema)
            else:
                self.tree.append(path, {key: fields} if fields else key, schema)
            self._add_notes(path, schema, f"{schema.parts[1]}: ")

    def _is_map(self, path: Path) -> bool:
        node = self._base.root
        for key in path:
            node = node.get(key)
        return isinstance(node.value, dict)

    # Roles

    def _write_role(self, name: str, grants: Mapping[Grant, Grant]) -> None:
        old = self._base.platform.roles.get(name)
        new = self._placement.objects.get(("AccountRole", (name,)))
        path = _path("roles", name, self._base.platform.roles)
        people = {source for source, grant in grants.items() if grant.user and source not in self._long}
        listed = {source: grant for source, grant in grants.items() if source not in people and source.field}
        settings = [source for source in grants if source.field == SETTINGS and source.item]
        unwatched = self._find_unwatched_member(name, grants)
        for source in (source for source in grants if source in people):
            self._add_member(source)
        if not (new or old or listed or settings or unwatched or "." in name):
            return  # For a role that only has members, it is enough to list it in `existing`.
        self._warehouses.setdefault(name, [])
        if new:
            self._write_object(new)
        elif not old:
            self.tree.put((*path, "existing"), True, next(iter(grants)))
        if unwatched:
            self.tree.put((*path, "undeclared"), {"members": "Ignore"}, unwatched)
        if not old:
            self._write_parent(path, listed, new)
        self._write_lists(name, path, listed, self._write_types(path, listed, old))
        for source in settings:
            self._write_settings(path, source)
        for source in (source for source in grants if source.role == name):
            self._add_notes(path, source)

    def _find_unwatched_member(self, role: str, grants: Mapping[Grant, Grant]) -> Grant | None:
        """Return the first member that a SCIM group gets, or None. It would start the report of all other members."""
        old = self._base.platform.roles.get(role)
        is_decided = self._facts.is_applied or role in self._watched or (old and "undeclared" in old.node.fields)
        if is_decided or role not in self._facts.provided_roles or self._placement.find("AccountRole", role):
            return None
        return next((source for source, grant in grants.items() if grant.field.startswith("members.")), None)

    def _find_parent(self, grants: Mapping[Grant, Grant], parent: str | None) -> Grant | None:
        """Return the grant of a role to `parent`, or None if the role has none that `parentRole` can declare."""
        members = (source for source, grant in grants.items() if grant.field == "members.roles")
        short = (source for source in members if source not in self._long)
        return next((source for source in short if split_name(grants[source].item) == (parent,)), None)

    def _write_parent(self, path: Path, grants: dict[Grant, Grant], role: Object | None) -> None:
        """Write `parentRole` unless the default is right, and remove that grant from `grants`."""
        default = self._parent if role and self._parent != role.parts[0] else None
        parent = default if self._find_parent(grants, default) else DEFAULT_PARENT
        if source := self._find_parent(grants, parent):
            del grants[source]
            self.has_long_form.add(source)
        if (value := parent if source else None) != default:
            self.tree.put((*path, "parentRole"), value, source or role)

    def _common_types(self, grants: Mapping[Grant, Grant], preferred: tuple[str, ...]) -> tuple[str, ...] | None:
        """Return the `types` with which the most grants fit into `read` and `write`, or None if none fits."""
        fitting = (grant for source, grant in grants.items() if source not in self._long and _short_list(grant))
        types, found = most_common((_types(grant.item) for grant in fitting if grant.field == "schemas"), preferred)
        return types if found else None

    def _write_types(self, path: Path, grants: Mapping[Grant, Grant], old: Entry | None) -> tuple[str, ...]:
        """Write `types` unless the default is right, and return the value in effect."""
        if old:
            return _types(old.node.written())
        default = _types(self._defaults.get("roles", {}))
        types = self._common_types(grants, default)
        if types is None or types == default:
            return default
        self.tree.put((*path, "types"), list(types) or None, next(iter(grants)))
        return types

    def _write_lists(self, role: str, path: Path, grants: Mapping[Grant, Grant], types: tuple[str, ...]) -> None:
        forms = {source: self._form(source, grant, types) for source, grant in grants.items()}
        for source, (field, item) in sorted(forms.items(), key=lambda form: _ORDER.index(form[1][0][0])):
            self.tree.append((*path, *field), item, source)
            if field == ("warehouses",):
                self._warehouses[role].append(split_name(item)[0])

    def _form(self, source: Grant, grant: Grant, types: tuple[str, ...]) -> tuple[Path, Any]:
        """Return the list of a role that takes a grant, and the item for it."""
        if grant.field == "privileges":
            return ("accountPrivileges",), grant.item
        if source not in self._long and (short := self._short_form(grant, types)):
            self.has_long_form.add(source)
            return (short[0],), short[1]
        item = abbreviate_all(grant.item, grant.object_type) if grant.object_type else grant.item
        return ("grants", *grant.field.split(".")), item

    def _short_form(self, grant: Grant, types: tuple[str, ...]) -> tuple[str, str] | None:
        if grant.field == "memberOf":
            return "inherits", grant.item
        if grant.field == "members.roles":
            name = split_name(grant.item)
            return None if name[1:] else ("groups", name[0])
        if is_imported(grant):
            return None if types else ("read", f"{grant.item['name']}.{WILDCARD}")
        short = _short_list(grant)
        has_types = grant.field != "schemas" or _types(grant.item) == types
        return (short, grant.item["name"]) if short and has_types else None

    def _write_settings(self, path: Path, settings: Grant) -> None:
        """Write the fields of a RoleAccess besides its lists. Those of an account grant follow from them."""
        resource = settings.key[0], settings.role
        if settings.key[0] != "RoleAccess" or resource in self._with_grants:
            return
        self._with_grants.add(resource)
        for key, value in settings.item.items():
            if key == "members":
                self.tree.put((*path, "grants", key, "namespace"), value["namespace"], settings)
            elif key != "undeclared":
                self.tree.put((*path, "grants", key), value, settings)
            elif not self._placement.find("AccountRole", settings.role):
                self.tree.put((*path, key), value, settings)

    # Users

    def _add_member(self, grant: Grant) -> None:
        item = grant.role if isinstance(grant.item, str) else {"role": grant.role, "until": grant.item["until"]}
        self._roles_of_users.setdefault(str(grant.user), []).append((grant, item))
        self.has_long_form.add(grant)

    def _write_service_user(self, user: Object, roles: Iterable[tuple[Grant, Any]]) -> None:
        roles = sorted(roles, key=lambda role: role[1] != user.fields.get("defaultRole"))
        first = next((item for _, item in roles if isinstance(item, str)), "")
        self._write_object(user, **session_defaults(first, self._warehouses.get(first)))
        for source, item in roles:
            self.tree.append(("serviceUsers", _key(user.parts[0], is_user=True), "roles"), item, source)

    def _write_roles_of_user(self, name: str, roles: Iterable[tuple[Grant, Any]]) -> None:
        platform = self._base.platform
        if name in platform.service_users:
            path = (*_path("serviceUsers", name, platform.service_users), "roles")
        else:
            path = _path("people", name, platform.people) if name in platform.people else ("people", name)
        for source, item in roles:
            self.tree.append(path, item, source)


def _key(name: str, *, is_user: bool = False) -> str:
    """Return the key of a new entry. With its quotes, `render` does not take a name in lower case for a slip."""
    return quote(name) if needs_quotes(name) and not (is_user and is_email_address(name)) else name


def _path(section: str, name: str, old: Mapping[str, Entry]) -> Path:
    """Return the place for the new fields of an entry. That of one environment is under `in`."""
    if name not in old:
        return section, _key(name)
    entry = old[name]
    key = entry.node.path.removeprefix(f"{section}.")
    return (section, key, "in", entry.environment) if entry.environment else (section, key)


def _types(fields: Mapping[str, Any]) -> tuple[str, ...]:
    return normalize_types(fields.get("types") or ())


def _short_list(grant: Grant) -> str | None:
    """Return the list of a role that has only the name of an item, such as `read`, or None."""
    if not grant.object_type or grant.item.keys() - {"name", "level", "types"}:
        return None
    return _SHORT_LISTS.get((grant.field, grant.item.get("level")))
