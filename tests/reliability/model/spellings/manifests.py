"""The access of one role, and the resources that spell it with each set of kinds."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from typing import Any

from freehold.kube.objects import Key
from tests.reliability.model.estate.manifests import ACCESS, GRANT, KIND_OF, NEIGHBORS_TABLE
from tests.reliability.model.estate.others import Parts

DATABASE, ROLE, USER, PARENT_ROLE = "DATABASE_A", "ROLE_A", "USER_A", "ROLE_PARENT"
SCHEMA = f"{DATABASE}.SCHEMA_A"
TABLES = {"table": f"{SCHEMA}.TABLE_A", "other table": f"{SCHEMA}.{NEIGHBORS_TABLE}"}
CONTAINERS = {"SCHEMA": SCHEMA, "DATABASE": DATABASE}

PRIVILEGES = {
    "tables": ("SELECT", "INSERT"),
    **dict.fromkeys(TABLES, ("SELECT", "INSERT")),
    "schema": ("USAGE", "MONITOR"),
    "database": ("USAGE", "MONITOR"),
    "user": ("USAGE",),
    "parent role": ("USAGE",),
}
"""The possible privileges of each item of access. `tables` is every table in the scope, now and later."""

Declared = Mapping[str, tuple[str, ...]]
"""The privileges of the items that are declared."""

Spec = dict[str, Any]

Spelling = Callable[[Declared, str, Collection[Parts]], dict[Key, Spec]]
"""Returns the resources, given the access, the scope (a key of `CONTAINERS`) and the tables that exist in it."""


def _grant_kinds(declared: Declared, scope: str, _tables: Collection[Parts]) -> dict[Key, Spec]:
    """Write single grants, `all` with `future`, and assignments."""
    resources = {}
    for item, privileges in declared.items():
        if item in ("user", "parent role"):
            grantee = {"toUser": USER} if item == "user" else {"toRole": PARENT_ROLE}
            resources[_key(KIND_OF["assignment"], item)] = {"roleName": ROLE, **grantee}
        else:
            for name, target in _targets(item, scope).items():
                resources[_key(GRANT, name)] = _grant(privileges, target)
    return resources


def _single_grants(declared: Declared, scope: str, tables: Collection[Parts]) -> dict[Key, Spec]:
    """Write a grant for each table that exists, as a generator of manifests does."""
    resources = _grant_kinds({item: each for item, each in declared.items() if item != "tables"}, scope, tables)
    if privileges := declared.get("tables"):
        for parts in tables:
            resources[_key(GRANT, " ".join(parts))] = _grant(privileges, _on_table(".".join(parts)))
    return resources


def _one_role_access(declared: Declared, scope: str, _tables: Collection[Parts]) -> dict[Key, Spec]:
    """Write one RoleAccess, so that a removal is an edit."""
    return {_key(ACCESS, "role"): _role_access(declared, scope)} if declared else {}


def _role_access_for_each_item(declared: Declared, scope: str, _tables: Collection[Parts]) -> dict[Key, Spec]:
    """Write a RoleAccess for each item, so that a removal is a deletion. The parent role uses `memberOf`."""
    resources = {_key(ACCESS, item): _role_access({item: each}, scope) for item, each in declared.items()}
    if "parent role" in declared:
        resources[_key(ACCESS, "parent role")] = {"roleName": PARENT_ROLE, "memberOf": [ROLE]}
    return resources


SINGLE_GRANTS = "a single grant for each table"
SPELLINGS: Mapping[str, Spelling] = {
    "grant kinds": _grant_kinds,
    "one RoleAccess": _one_role_access,
    "a RoleAccess for each item": _role_access_for_each_item,
    SINGLE_GRANTS: _single_grants,
}


def _key(kind: str, name: str) -> Key:
    return Key(kind, "n", name.lower().replace(" ", "-").replace("_", "-"))


def _grant(privileges: tuple[str, ...], target: Spec) -> Spec:
    return {"accountRole": ROLE, "privileges": list(privileges), **target}


def _on_table(name: str) -> Spec:
    return {"onSchemaObject": {"objectType": "TABLE", "objectName": name}}


def _targets(item: str, scope: str) -> dict[str, Spec]:
    """Return the target of each grant resource of an item, by the resource's name."""
    match item:
        case "tables":
            tables = {"objectTypePlural": "TABLES", f"in{scope.title()}": CONTAINERS[scope]}
            return {each: {"onSchemaObject": {each: tables}} for each in ("all", "future")}
        case "schema":
            return {item: {"onSchema": {"schemaName": SCHEMA}}}
        case "database":
            return {item: {"onAccountObject": {"objectType": "DATABASE", "objectName": DATABASE}}}
    return {item: _on_table(TABLES[item])}


def _role_access(declared: Declared, scope: str) -> Spec:
    spec: Spec = {"roleName": ROLE}
    names = {**TABLES, "tables": f"{SCHEMA}.*" if scope == "SCHEMA" else f"{DATABASE}.*.*"}
    for item, privileges in declared.items():
        match item:
            case "user":
                spec.setdefault("members", {})["users"] = [USER]
            case "parent role":
                spec.setdefault("members", {})["roles"] = [PARENT_ROLE]
            case "schema" | "database":
                spec[f"{item}s"] = [{"name": CONTAINERS[item.upper()], "privileges": list(privileges)}]
            case _:
                entry = {"type": "TABLE", "name": names[item], "privileges": list(privileges)}
                spec.setdefault("objects", []).append(entry)
    return spec
