"""The checks of the values that a platform file adds or changes. A value that is in the existing output passes."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from freehold.base.text import suggest
from freehold_cli.library.platform.accounts import PLACEHOLDER
from freehold_cli.library.platform.declarations import Platform
from freehold_cli.library.platform.environments import Entry
from freehold_cli.library.platform.file import check_placeholder
from freehold_cli.library.platform.overrides import granted_roles, with_inherited
from freehold_cli.library.platform.resources import Resource
from freehold_cli.library.yaml_nodes import Node, Problem

_CUT_COMMENT = re.compile(r"\s*comment: +[^\s\"'|>#][^#]*(?<! ) (#\w.*)")


def check_changed_fields(
    source_text: str, platform: Platform, names: Mapping[Resource, str], existing: Sequence[Mapping[str, Any]]
) -> Iterator[Problem]:
    """Yield the errors. `names` has the name of each resource, and `existing` the manifests of the output."""
    lines = source_text.splitlines()
    specs = {(manifest["kind"], manifest["metadata"]["name"]): manifest["spec"] for manifest in existing}
    for resource, name in names.items():
        spec, rendered = resource.spec, specs.get((resource.kind, name), {})
        changed = spec.at({key: field for key, field in spec.fields.items() if field.plain() != rendered.get(key)})
        yield from _cut_comment(changed.get("comment"), lines)
        if PLACEHOLDER in spec.path:
            yield from _other_placeholders(changed, repr(rendered))
        if resource.kind == "User":
            user = platform.service_users[resource.parts[0]]
            yield from _repeated_key(changed.get("rsaPublicKey2Value"), spec.get("rsaPublicKeyValue"))
            yield from _misspelled_namespace(changed.get("defaultNamespace"), platform)
            yield from _unusable_warehouse(changed.get("defaultWarehouse"), user, platform)


def _cut_comment(comment: Node, lines: Sequence[str]) -> Iterator[Problem]:
    """Yield an error for `comment: Ask in #data-help`, of which YAML keeps only "Ask in"."""
    if isinstance(comment.value, str) and (cut := _CUT_COMMENT.match(lines[comment.line - 1])):
        yield comment.problem(f"YAML ignores {cut[1].strip()}; put the text in quotes, or add a space after the #")


def _other_placeholders(node: Node, rendered: str) -> Iterator[Problem]:
    """Yield an error for each new text with a placeholder such as `${env}`, which all environments would get as is."""
    if isinstance(node.value, str) and repr(node.value) not in rendered:
        yield from check_placeholder(node.value, node)
    for child in (*node.fields.values(), *node.items):
        yield from _other_placeholders(child, rendered)


def _repeated_key(second: Node, first: Node) -> Iterator[Problem]:
    """Yield an error for a new second key that is the first. A rotation may end by copying the second to the first."""
    if second.value is not None and second.value == first.value:
        yield second.problem(f"is the same key as on line {first.line}; give the new key, or remove this field")


def _misspelled_namespace(namespace: Node, platform: Platform) -> Iterator[Problem]:
    """Yield an error for a default database that resembles one in the file. Snowflake does not check that it exists."""
    known = {*platform.databases, *platform.existing("databases"), *platform.existing("sharedDatabases")}
    database = namespace.value.partition(".")[0] if isinstance(namespace.value, str) else ""
    is_known = bool({database.strip('"'), database.upper()} & known)
    if database and not is_known and (hint := suggest(database, known)):
        yield namespace.problem(f"database {database} is not declared{hint} Otherwise list it in existing.databases")


def _unusable_warehouse(warehouse: Node, user: Entry, platform: Platform) -> Iterator[Problem]:
    """Yield an error for a default warehouse if the user's roles have only others. Its queries would not run."""
    if not warehouse.path.startswith("serviceUsers.") or warehouse.value not in list(platform.warehouses):
        return
    own = {role.value for name, role, _ in platform.memberships() if name == user.name}
    roles = set(with_inherited({*own, "PUBLIC"}, granted_roles(platform))) - {"PUBLIC"}
    if not all(map(platform.owns_role, roles)):
        return  # The access of an existing role is not known.
    entries = [platform.roles[role].node for role in roles]
    usable = {item.value for entry in entries for item in entry.get("warehouses").items}
    has_others = any(entry.get("grants").get("warehouses").items for entry in entries) or "*" in "".join(usable)
    if usable and not has_others and warehouse.value not in usable:
        yield warehouse.problem(
            f"no role of {user.name} can use {warehouse.value}; write {min(usable)}, or add {warehouse.value} to the "
            "warehouses of one of its roles"
        )
