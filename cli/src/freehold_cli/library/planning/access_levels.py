"""The short form of the access section, which names levels such as `reads SHOP.PAYROLL` instead of privileges.

A level is named only if the change has its future grants on all types of objects. Its name then replaces the
privileges of that level in its database or schema. All other privileges are still named.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from freehold.base.identifiers import display_name
from freehold.base.text import format_names, pluralize
from freehold.snowflake.access.graph import Container, Privilege
from freehold.snowflake.grants.grant import Grant
from freehold.snowflake.grants.levels import LEVELS, SCHEMA_CONTENTS
from freehold.snowflake.sql.requirements import EDITION_BY_TYPE
from freehold_cli.library.planning.access_phrases import MAX_SCHEMAS, NEW_AND_EMPTY, Phrase, describe
from freehold_cli.library.planning.lost_use import UseIndex
from freehold_cli.library.planning.output import AccessChange, Risk, Tense
from freehold_cli.library.platform.plan_user import PRIVILEGES as STRUCTURE_PRIVILEGES

_MIN_REPEATED = 3
"""The number of similar lines from which they are merged."""

_TYPES_OF_EVERY_EDITION = frozenset(SCHEMA_CONTENTS) - EDITION_BY_TYPE.keys()
_WRITES_ROWS = frozenset(LEVELS["TABLE"]["Write"]) - frozenset(LEVELS["TABLE"]["Read"])
_CREATES_IN_SCHEMA = frozenset({"CREATE TABLE", "CREATE VIEW"})
_LEVELS_OF_OBJECTS = (
    ("DATABASE", "Write", "CREATE SCHEMA", "creates schemas in"),
    ("WAREHOUSE", "Operate", "OPERATE", "operates warehouse"),
    ("WAREHOUSE", "Use", "USAGE", "uses warehouse"),
)
"""The type, the level, the privilege without which it is not named, and its words."""


def shorten(changes: Iterable[AccessChange]) -> list[AccessChange]:
    """Return the lines for a reviewer: by level, with a subject's memberships together, and without administrators."""
    groups = defaultdict[object, list[AccessChange]](list)
    for position, full in enumerate(_without_repeated_remarks(list(changes))):
        change = replace(full, users=full.named_users)
        shared = change.tense or change.membership[:1]
        groups[(change.risk, change.subject, change.users, change.suffix, shared) if shared else position].append(
            change
        )
    by_subject = defaultdict[str, list[list[AccessChange]]](list)
    for group in groups.values():
        by_subject[group[0].subject].append(group)
    joiners = {group[0].subject for group in groups.values() if _is_joiner(group[0])}
    return [
        line
        for group in groups.values()
        if not any(_includes(other, group) for other in by_subject[group[0].subject])
        for line in _merge(group, is_brief=group[0].subject in joiners and group[0].tense is Tense.GAINS)
    ]


def _is_joiner(change: AccessChange) -> bool:
    return bool(change.membership and change.users) and change.risk is Risk.GAINS_ACCESS


def _without_repeated_remarks(changes: Sequence[AccessChange]) -> Iterator[AccessChange]:
    """Yield each remark once, for all its subjects.

    If a role is dropped, each of its members may keep some access through other roles. Many such remarks become one.
    """
    remarks = [change for change in changes if change.risk is None and not change.users]
    yield from (change for change in changes if change.risk or change.users)
    overlaps = Counter(remark.overlap for remark in remarks if remark.overlap)
    by_text = defaultdict[str, list[AccessChange]](list)
    for remark in remarks:
        is_repeated = overlaps[remark.overlap] >= _MIN_REPEATED
        by_text[remark.overlap + remark.suffix if is_repeated else remark.summary].append(remark)
    for text, (first, *others) in by_text.items():
        if not others:
            yield first
            continue
        names = list(dict.fromkeys(name for remark in (first, *others) for name in remark.named or [remark.subject]))
        subject = f"each of {format_names(names)}" if names[1:] else names[0]
        is_same = all(other.summary == first.summary for other in others)
        yield replace(first, subject=subject, summary=first.summary if is_same else text)


def _merge(group: Sequence[AccessChange], *, is_brief: bool) -> Iterator[AccessChange]:
    """Yield the line for each text of a group, with the uses of the privileges that it names."""
    first = group[0]
    uses = UseIndex(dict.fromkeys(use for change in group for use in change.uses))
    for summary, privileges in _summarize(group, is_brief=is_brief).items():
        if summary:
            selected = uses.select(privileges)
            yield replace(first, summary=summary + first.suffix, changed=frozenset(privileges), uses=selected)
        else:
            yield first


def _includes(wide: Sequence[AccessChange], narrow: Sequence[AccessChange]) -> bool:
    """Return True if the levels of one group of lines cover another group, which has only some of its users.

    If JANE and JOE gain a schema on which JANE had USAGE before, the USAGE that JOE gains needs no line.
    A line with recorded use always stays.
    """
    first = wide[0]
    other = narrow[0]
    is_alike = first.tense and (first.risk, first.tense, first.suffix) == (other.risk, other.tense, other.suffix)
    if not (is_alike and set(other.users) < set(first.users)) or any(change.uses for change in narrow):
        return False
    return list(_summarize([*wide, *narrow])) == list(_summarize(wide))


def _summarize(group: Sequence[AccessChange], *, is_brief: bool = False) -> dict[str, Collection[Privilege]]:
    """Return the texts that replace a group of lines, with their privileges. An empty text keeps the only line."""
    first = group[0]
    if first.tense:
        privileges = {privilege for change in group for privilege in change.changed}
        texts = describe_levels(privileges, first.tense, is_brief=is_brief)
        return {text + NEW_AND_EMPTY if first.tense is Tense.EMPTY else text: named for text, named in texts}
    if first.membership:
        return {f"{first.membership[0]} {', '.join(change.membership[1] for change in group)}": ()}
    return {"": ()}


def describe_levels(
    privileges: set[Privilege], tense: Tense, *, is_brief: bool = False
) -> Iterator[tuple[str, Collection[Privilege]]]:
    """Yield each text with its privileges on data: first those beyond a level, which matter most, then the levels.

    With `is_brief`, a verb that would have many lines has one, which names only the places. That is for someone who
    joins a role, whose objects were reviewed when the role got them.
    """
    grants = {privilege.grant for privilege in privileges if not privilege.grant_option}
    is_loss = tense in (Tense.LOSES, Tense.DISABLED)
    reads, writes = _find_scopes(grants, is_empty=tense is Tense.EMPTY)
    # Writing includes reading, but a role that stops writing may still read.
    readable = reads if is_loss else reads | writes
    rest = {grant for grant in grants if not _is_in_level(grant, readable, writes)}
    in_levels = grants - rest
    described = _find_described(rest)
    rest -= {grant for grant in rest if _shows_structure(grant) and _is_in(grant.parts, described)}
    both = {scope for scope in writes if is_loss and _is_in(scope, reads)}
    levels = [
        (words, _format_scopes(scopes), [Privilege(grant) for grant in in_levels if _is_in(grant.parts, scopes)])
        for words, scopes in (
            ("reads or writes", both),
            ("writes", writes - both),
            ("reads", {scope for scope in reads if not _is_in(scope, writes)}),
            ("sees the structure of", described),
        )
        if scopes
    ]
    for object_type, level, needed, words in _LEVELS_OF_OBJECTS:
        on_objects = {grant for grant in rest if grant.type == object_type and not grant.future}
        if objects := {grant.parts for grant in on_objects if grant.privilege == needed}:
            rest -= {grant for grant in on_objects if grant.parts in objects and _has_level(grant, level)}
            noun = f"{words}s" if object_type == "WAREHOUSE" and len(objects) > 1 else words
            levels.append((noun, ", ".join(sorted(map(display_name, objects))), []))
    beyond = (privilege for privilege in privileges if privilege.grant_option or privilege.grant in rest)
    phrases = sorted(describe(beyond), key=lambda phrase: (phrase.verb.rank, phrase.verb.gains, phrase.objects))
    for verb, of_verb in groupby(phrases, lambda phrase: phrase.verb.in_tense(tense)):
        yield from _format_phrases(verb, list(of_verb), is_brief=is_brief)
    for words, names, named in levels:
        yield f"{'no longer ' if is_loss else ''}{words} {names}", named


def _format_phrases(verb: str, phrases: Sequence[Phrase], *, is_brief: bool) -> list[tuple[str, Collection[Privilege]]]:
    if not is_brief or len(phrases) < _MIN_REPEATED:
        return [(f"{verb} {phrase.objects}", phrase.covered) for phrase in phrases]
    places = ", ".join(dict.fromkeys(phrase.place for phrase in phrases))
    return [(f"{verb} {places}", [privilege for phrase in phrases for privilege in phrase.covered])]


def _has_level(grant: Grant, level: str) -> bool:
    return grant.plain_privilege in LEVELS.get(grant.type, {}).get(level, ())


def _find_scopes(grants: Iterable[Grant], *, is_empty: bool) -> tuple[set[Container], set[Container]]:
    """Return the databases and schemas on which some grants have the levels Read and Write.

    A new schema that `is_empty` has its future grants from the database, so its own privileges show Write.
    """
    selected_types = defaultdict[Container, set[str]](set)
    on_tables = defaultdict[Container, set[str]](set)
    on_empty_schema = defaultdict[Container, set[str]](set)
    for grant in grants:
        if grant.future and grant.parts:
            if grant.plain_privilege == "SELECT":
                selected_types[grant.parts].add(grant.type)
            if grant.type == "TABLE":
                on_tables[grant.parts].add(grant.plain_privilege)
        elif is_empty and grant.type == "SCHEMA":
            on_empty_schema[grant.parts].add(grant.privilege)
    reads = {scope for scope, types in selected_types.items() if types >= _TYPES_OF_EVERY_EDITION}
    writes = {scope for scope, names in on_tables.items() if names >= _WRITES_ROWS}
    writes |= {scope for scope, names in on_empty_schema.items() if names >= _CREATES_IN_SCHEMA}
    return reads, writes


def _shows_structure(grant: Grant) -> bool:
    return STRUCTURE_PRIVILEGES.get(grant.type) == grant.privilege


def _find_described(grants: Collection[Grant]) -> set[Container]:
    """Return the databases on whose future tables and views a role has the privileges of the plan's user."""
    futures = {(grant.type, grant.parts) for grant in grants if grant.future and _shows_structure(grant)}
    return {
        parts
        for object_type, parts in futures
        if object_type == "TABLE" and ("VIEW", parts) in futures and len(parts) == 1
    }


def _is_in(parts: Sequence[str], scopes: Collection[Container]) -> bool:
    return tuple(parts[:1]) in scopes or tuple(parts[:2]) in scopes


def _is_in_level(grant: Grant, reads: Collection[Container], writes: Collection[Container]) -> bool:
    """Return True if the level Read on some scopes, or what Write adds to it on others, has a grant."""
    if grant.type == "DATABASE":
        return grant.privilege == "USAGE" and any(scope[:1] == grant.parts for scope in reads)
    if _has_level(grant, "Read"):
        return _is_in(grant.parts, reads)
    return _has_level(grant, "Write") and _is_in(grant.parts, writes)


def _format_scopes(scopes: Collection[Container]) -> str:
    """Return a text such as `RAW.*, SHOP.PAYROLL`. Every database is named, and many of its schemas are counted."""
    by_database = defaultdict[Container, list[Container]](list)
    for scope in sorted(scopes):
        by_database[scope[:1]].append(scope)
    texts: list[str] = []
    for database, schemas in by_database.items():
        if database in scopes:
            texts.append(f"{display_name(database)}.*")
        elif len(schemas) > MAX_SCHEMAS:
            names = format_names([display_name(schema[1:]) for schema in schemas])
            texts.append(f"{pluralize(len(schemas), 'schema')} of {display_name(database)} ({names})")
        else:
            texts += map(display_name, schemas)
    return ", ".join(texts)
