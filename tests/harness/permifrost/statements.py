"""A model of the GRANT statements that Permifrost 0.15 sends for a file, to an account that has no grants yet.

Names must be lowercase identifiers that need no quotes. The statements are uppercase.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any

SYSTEM_ROLES = frozenset({"accountadmin", "securityadmin", "useradmin", "sysadmin", "public"})

_DATABASE = {"read": "usage", "write": "usage, monitor, create schema"}
_SCHEMA = {
    "read": "usage",
    "write": "usage, monitor, create table, create view, create stage, create file format, create sequence, "
    "create function, create pipe",
}
_CONTENT = {
    "read": {"table": "select", "view": "select"},
    "write": {"table": "select, insert, update, delete, truncate, references", "view": "select"},
}


@dataclass(frozen=True)
class SchemaContent:
    """The unqualified names of the tables and views in a schema."""

    tables: list[str] = field(default_factory=list)
    views: list[str] = field(default_factory=list)


Schemas = Mapping[str, SchemaContent]
"""The schemas of an account by qualified name, without INFORMATION_SCHEMA."""


def entries(file: Mapping[str, Any], section: str) -> dict[str, Any]:
    """Return the settings in a section of a Permifrost file by name."""
    return {name: settings for each in file.get(section, ()) for name, settings in each.items()}


def grant_statements(file: Mapping[str, Any], schemas: Schemas) -> list[str]:
    """Return the statements without duplicates. Transfers of ownership come first, and the last owner listed wins."""
    roles = entries(file, "roles")
    shared = {name for name, settings in entries(file, "databases").items() if settings["shared"]}
    owners = {target: role for role, settings in roles.items() for target in _owned(settings.get("owns", {}), schemas)}
    statements = [f"grant ownership on {target} to role {role} copy current grants" for target, role in owners.items()]
    for role, settings in roles.items():
        granted = (*_memberships(role, settings.get("member_of", []), list(roles)), *_grants(settings, shared, schemas))
        statements += (f"grant {each} to role {role}" for each in granted)
    for user, settings in entries(file, "users").items():
        statements += (f"grant role {each} to user {user}" for each in settings.get("member_of", ()))
    return list(dict.fromkeys(each.upper() for each in statements))


def _memberships(role: str, member_of: Sequence[str] | Mapping[str, Any], roles: list[str]) -> Iterator[str]:
    lists = member_of if isinstance(member_of, Mapping) else {"include": member_of}
    for each in [other for other in roles if other != role] if lists["include"] == ["*"] else lists["include"]:
        if each not in lists.get("exclude", ()) and not {role, each} <= SYSTEM_ROLES:
            yield f"role {each}"


def _matching(pattern: str, schemas: Schemas) -> list[str]:
    return [each for each in schemas if fnmatchcase(each, pattern)]


def _owned(owns: Mapping[str, list[str]], schemas: Schemas) -> Iterator[str]:
    yield from (f"database {each}" for each in owns.get("databases", ()))
    yield from (f"schema {each}" for pattern in owns.get("schemas", ()) for each in _matching(pattern, schemas))
    for name in owns.get("tables", ()):
        pattern, _, table = name.rpartition(".")
        for schema in _matching(pattern, schemas):
            if table == "*":
                yield from (f"table {schema}.{each}" for each in schemas[schema].tables)
            else:
                yield f"{'view' if table in schemas[schema].views else 'table'} {name}"


def _grants(settings: Mapping[str, Any], shared: set[str], schemas: Schemas) -> Iterator[str]:
    for warehouse in settings.get("warehouses", ()):
        yield from (f"{each} on warehouse {warehouse}" for each in ("usage", "operate", "monitor"))
    yield from (f"usage on integration {each}" for each in settings.get("integrations", ()))
    for section, levels in settings.get("privileges", {}).items():
        for level, name in ((level, name) for level, names in levels.items() for name in names):
            database = name.partition(".")[0]
            if section == "databases":
                yield f"{'imported privileges' if name in shared else _DATABASE[level]} on database {name}"
            elif database in shared:
                continue
            elif section == "schemas":
                if name == f"{database}.*":
                    yield f"{_SCHEMA[level]} on future schemas in database {database}"
                yield from (f"{_SCHEMA[level]} on schema {each}" for each in _matching(name, schemas))
            else:
                yield from _content_grants(name, _CONTENT[level], schemas)


def _content_grants(name: str, privileges: Mapping[str, str], schemas: Schemas) -> Iterator[str]:
    pattern, _, last = name.rpartition(".")
    if last != "*":
        content = schemas.get(pattern, SchemaContent())
        for type_, names in (("table", content.tables), ("view", content.views)):
            if last in names:
                yield f"{privileges[type_]} on {type_} {name}"
        return
    database, _, schema = pattern.partition(".")
    containers = [f"database {database}"] if schema == "*" else []
    for container in (*containers, *(f"schema {each}" for each in _matching(pattern, schemas))):
        for type_, granted in privileges.items():
            yield from (f"{granted} on {scope} {type_}s in {container}" for scope in ("future", "all"))
