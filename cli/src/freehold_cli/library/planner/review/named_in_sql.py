"""The changes that give the unchanged SQL of a policy, view or routine another meaning.

SQL finds objects by name. A policy that reads a list of opt-outs shows more rows if the list is replaced, or is no
longer filled. Names are compared by their last part, so an object of the same name in another schema counts too.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from freehold.api.risks import AtRisk
from freehold.kube.objects import Key, Object
from freehold.snowflake.client.effects import Altered, Created, Dropped, Effect, Renamed, Revoked
from freehold.snowflake.grants.grant import MEMBER, ROLE_TYPES
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.kinds.risks import DATA_POLICY, PASSES_ON_DATA
from freehold.snowflake.model.steps import FieldDiff
from freehold.snowflake.sql import lexer
from freehold_cli.library.planner.request import Manifests
from freehold_cli.library.planner.snowflake.order import referenced_keys
from freehold_cli.library.planning.output import OPENS_ACCESS, PlanEntry, Unknown

Spec = Mapping[str, Any]

_PARTS_IN_SCHEMA = 3


def find_changed_meanings(entries: Sequence[PlanEntry], base: Manifests) -> Iterator[Unknown]:
    """Yield the changes to something that the SQL in one of these manifests names."""
    specs = {key: manifest.get("spec") or {} for key, manifest in base.items() if key.kind in KINDS}
    readers = {key: _words(spec) for key, spec in specs.items() if KINDS[key.kind].risk.change == PASSES_ON_DATA}
    policies = {key: spec for key, spec in specs.items() if KINDS[key.kind].risk.create == DATA_POLICY.create}
    inputs = {key: _find_inputs(spec, readers, specs) for key, spec in policies.items()}
    writers = {key: _find_writers(words, specs) for key, words in inputs.items()}
    effects = [(entry, effect) for entry in entries for effect in entry.effects]
    for entry, effect in effects:
        changes = [
            f"may make {key} show other data" for key, words in readers.items() if _renames_source(effect, words)
        ]
        for key, policy in policies.items():
            if _changes_input(effect, inputs[key]) or _may_stop_writer(entry, effect, writers[key], base):
                changes.append(f"may change what {key} reads")
            changes += _describe_left_roles(effect, key, policy)
        yield from (Unknown(f"{entry.resource} {change}; review it", OPENS_ACCESS) for change in changes)


def _describe_left_roles(effect: Effect, key: Key, policy: Spec) -> list[str]:
    roles = (role for role in _find_left_roles(effect) if may_restrict(policy, role))
    return [f"takes the role {role} away, which {key} may restrict" for role in roles]


def _words(spec: Spec) -> set[str]:
    """Return the words of a spec's texts in uppercase, without its own name and its comment."""
    texts = (value for field, value in spec.items() if isinstance(value, str) and field not in ("name", "comment"))
    return set(re.findall(r"[\w$]+", " ".join(texts).upper()))


def _is_named(name: str, words: set[str]) -> bool:
    return bool(name) and _words({"text": name}) <= words


def _find_inputs(policy: Spec, readers: Mapping[Key, set[str]], specs: Mapping[Key, Spec]) -> set[str]:
    """Return the words of a policy's body, and of the views and functions that it reads through."""
    words = _words({"body": policy.get("body")})
    unread = dict(readers)
    while named := [key for key in unread if _is_named(specs[key].get("name", ""), words)]:
        for key in named:
            words |= unread.pop(key)
    return words


def _changes_input(effect: Effect, words: set[str]) -> bool:
    """Return True if a named object or one of its columns comes or goes.

    A new column can hide a policy's argument, and any renamed one can break the task that fills the table. A rename
    counts for objects outside a schema too, because a policy can test CURRENT_WAREHOUSE().
    """
    if isinstance(effect, Renamed):
        # A renamed binding, such as a constraint, has no name parts.
        return any(_is_named(name, words) for name in (*effect.target.parts[-1:], *effect.new.parts[-1:]))
    if not isinstance(effect, Created | Altered | Dropped) or len(effect.target.parts) != _PARTS_IN_SCHEMA:
        return False
    if not _is_named(effect.target.parts[-1], words):
        return False
    if isinstance(effect, Altered):
        return any(_renames_column(diff) or _is_named(_item_name(diff), words) for diff in effect.diffs)
    return True


def _find_writers(words: set[str], specs: Mapping[Key, Spec]) -> list[Key]:
    """Return the resources with code that names a table which a policy reads, such as the task that fills it."""
    tables = [spec["name"] for spec in specs.values() if "columns" in spec and _is_named(spec.get("name", ""), words)]
    running = (key for key in specs if AtRisk.EVERYTHING in KINDS[key.kind].risk.change)
    return [key for key in running if any(_is_named(table, _words(specs[key])) for table in tables)]


def _may_stop_writer(entry: PlanEntry, effect: Effect, writers: Sequence[Key], base: Manifests) -> bool:
    """Return True if a writer changes, or its warehouse, schema or database, where a short timeout makes it fail."""
    if not isinstance(effect, Altered | Dropped | Renamed):
        return False
    if isinstance(effect, Altered) and all(diff.name == "comment" for diff in effect.diffs):
        return False
    if entry.resource in writers:
        return True
    if not 0 < len(effect.target.parts) < _PARTS_IN_SCHEMA:
        return False
    if isinstance(effect, Altered) and not any(_may_limit(diff) for diff in effect.diffs):
        return False
    for key in writers:
        writer = Object(dict(base[key]))
        if effect.target.parts[-1] in writer.spec.values() or entry.resource in referenced_keys(writer):
            return True
    return False


def _may_limit(diff: FieldDiff) -> bool:
    """Return True for a parameter, such as a timeout, or a flag that is turned off. A size stops no task."""
    return diff.field.property.source.startswith("parameters.") or diff.desired is False


def _renames_source(effect: Effect, words: set[str]) -> bool:
    """Return True if an object gets a name that a reader uses, or a column of its source gets or loses one."""
    if isinstance(effect, Renamed):
        return len(effect.new.parts) == _PARTS_IN_SCHEMA and _is_named(effect.new.parts[-1], words)
    if not isinstance(effect, Altered) or not effect.target.parts or not _is_named(effect.target.parts[-1], words):
        return False
    renames = (diff for diff in effect.diffs if _renames_column(diff))
    return any(_is_named(str(name), words) for diff in renames for name in (diff.observed, diff.desired))


def _renames_column(diff: FieldDiff) -> bool:
    name = _item_name(diff)
    return bool(name and diff.observed) and diff.desired == name


def _item_name(diff: FieldDiff) -> str:
    """Return the name of the column that is added, renamed or dropped, or an empty string for any other diff."""
    return diff.path[1:-1] if diff.path.endswith("]") else ""


def _find_left_roles(effect: Effect) -> Iterator[str]:
    """Yield the names of the roles that lose a member."""
    if isinstance(effect, Dropped) and effect.target.object_type in ROLE_TYPES and effect.target.parts:
        yield effect.target.parts[-1]
    elif isinstance(effect, Revoked):
        for grant in effect.grants:
            if grant.is_membership:
                yield (effect.grantee if grant.privilege == MEMBER else grant).parts[-1]


def may_restrict(policy: Spec, role: str) -> bool:
    """Return True if a policy names a role, unless it plainly shows that role the data.

    Leaving CONTRACTOR lifts the mask `WHEN IS_ROLE_IN_SESSION('CONTRACTOR') THEN '***'`. Leaving a role for which the
    result is the first argument or TRUE only restricts, and must not wait for an approval. Comments do not count.
    """
    body = lexer.one_line(str(policy.get("body", ""))).upper()
    arguments = [argument["name"].upper() for argument in policy.get("signature") or ()]
    unmasked = {"TRUE", *arguments[:1]}
    for before, after in _split_at_mentions(body, role.upper()):
        condition = re.split(r"\bWHEN\b", before)[-1]
        is_negated = bool(re.search(r"\bNOT\b|!=|<>", condition))
        shows_data = _find_result(before, after) in unmasked
        if shows_data == is_negated:
            return True
    return False


def _split_at_mentions(body: str, role: str) -> Iterator[tuple[str, str]]:
    """Yield the text before and after each string that has the name of a role, with or without its database."""
    for mention in (f"'{role}'", f".{role}'"):
        parts = body.split(mention)
        for index in range(1, len(parts)):
            yield mention.join(parts[:index]), mention.join(parts[index:])


def _find_result(before: str, after: str) -> str:
    """Return the result of a policy if the condition between two texts holds, or an empty string if that is unclear."""
    branch = re.split(r"\bTHEN\b", after, maxsplit=1)[1:]
    if branch:
        return re.split(r"\b(?:WHEN|ELSE|END)\b", branch[0], maxsplit=1)[0].strip()
    if not re.search(r"\b(?:IFF|DECODE)\b", before):
        return "TRUE"
    rest_of_condition, *results = after.split(",")
    is_whole_condition = not rest_of_condition.replace(")", "").strip()
    return results[0].strip() if is_whole_condition and len(results) > 1 else ""
