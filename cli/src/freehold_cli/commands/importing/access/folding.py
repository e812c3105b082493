"""Folding of a role's grants into few RoleAccess entries that mean exactly those grants.

An entry must be exact for objects that are created later, too. A pattern is therefore written only where a future grant
already gives the role the same privileges on those objects.

The privileges of a GRANT ALL stay in one entry, even if a level has some of them. A platform file then says ALL.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace

from freehold.api.access import WILDCARD
from freehold.snowflake.grants.entries import Entry, Parts, expand, is_pattern
from freehold.snowflake.grants.grant import Grant, depth_of
from freehold.snowflake.grants.levels import (
    BASE_TYPES,
    LEVELS,
    SCHEMA_CONTENTS,
    SUBTYPES,
    normalize_types,
    required_type,
)
from freehold.snowflake.kinds.grants.role_access import MAX_EXCEPTIONS
from freehold_cli.library.account.objects import Objects
from freehold_cli.library.platform.all_privileges import ALL_BY_TYPE, is_nearly_all


@dataclass(frozen=True)
class Folded:
    """The entries of a role, and the grants that no entry can mean: some future grants, and names that contain `*`.

    `omitted` has the grants on the objects that get no entry of their own, and that no pattern covers.
    """

    entries: tuple[Entry, ...]
    remaining: tuple[Grant, ...]
    omitted: tuple[Grant, ...] = ()


def fold(
    role: Parts,
    grants: Iterable[Grant],
    objects: Objects,
    implied: Iterable[Grant] = (),
    unnamed: Collection[Parts] = (),
) -> Folded:
    """Return entries for the privileges of a role. The result does not depend on the order of the grants.

    `implied` are further grants that the role has. An entry may include them, and none is written for their sake.
    `unnamed` are the tables and views that only a pattern may cover.
    """
    return _Folding(role, list(grants), objects, implied).run(unnamed)


class _Folding:
    """Tries entries from the widest to the narrowest, and keeps each that is exact and covers further grants."""

    def __init__(self, role: Parts, grants: Collection[Grant], objects: Objects, implied: Iterable[Grant]) -> None:
        self._role = role
        self._objects = objects
        self._uncovered = {each.canonical: each for each in grants}
        self._held = {*self._uncovered, *(each.canonical for each in implied)}
        self._entries: list[Entry] = []
        self._expansions: dict[Entry, set[Grant]] = {}
        self._future: defaultdict[tuple[str, Parts], set[str]] = defaultdict(set)
        for each in self._held:
            is_future = each.future and not each.is_inherited
            if is_future and each.type in objects.inventory.objects and not is_pattern(each.parts):
                self._future[each.type, each.parts].add(each.privilege)

    def run(self, unnamed: Collection[Parts]) -> Folded:
        containers = sorted({parts for _, parts in self._future})
        databases = [each for each in containers if len(each) == 1]
        schemas = sorted({*(each for each in containers if each[1:]), *self._schemas_in(databases)})
        inheriting = sorted({grant.parts for grant in self._uncovered if grant.is_inherited})
        for level in sorted(LEVELS["SCHEMA"], key=lambda each: -len(LEVELS["SCHEMA"][each])):
            for container in inheriting:
                self._add_inherited(container, level)
            for database in self._needing(level, databases):
                self._add_for_database(self._level_entry((*database, WILDCARD), level))
            for schema in self._needing(level, schemas):
                self._add(self._level_entry(schema, level))
        for (object_type, container), privileges in sorted(self._future.items()):
            if len(container) == 1:
                self._fold_database(object_type, container, privileges)
        for object_type in sorted({each for each, _ in self._future} - {"SCHEMA"}):
            for schema in schemas:
                self._fold_schema(object_type, schema)
        keys = [key for key in self._uncovered if key.is_on_relation and key.parts in unnamed]
        omitted = tuple(map(self._uncovered.pop, keys))
        self._fold_single_objects()
        remaining = sorted(self._uncovered.values(), key=lambda each: (*each[:-1], each.arguments or ()))
        return Folded(tuple(self._entries), tuple(remaining), omitted)

    def _needing(self, level: str, containers: Iterable[Parts]) -> list[Parts]:
        """Return the containers to try a level on.

        Write would repeat a GRANT ALL on a schema and its tables. To lower that line would then take nothing away.
        """
        return [container for container in containers if level != "Write" or not self._has_all(container)]

    def _has_all(self, container: Parts) -> bool:
        """Return True if the role has ALL on a schema, or on the future ones of a database, and on future tables."""
        is_database = len(container) == 1
        grants = (Grant(name, "SCHEMA", container, future=is_database) for name in ALL_BY_TYPE["SCHEMA"])
        on_tables = self._future.get(("TABLE", container)) or self._future.get(("TABLE", container[:1]), set())
        on_schema = (grant.privilege for grant in grants if grant.canonical in self._held)
        return is_nearly_all("TABLE", on_tables) and is_nearly_all("SCHEMA", set(on_schema))

    def _add_inherited(self, container: Parts, level: str) -> None:
        """Add a level on a database or schema for the types on which the role has it by inherited grants."""
        entry = Entry(self._role, "SCHEMA", (*container, WILDCARD)[:2], level, inherited=True)
        types = [name for name in SCHEMA_CONTENTS if not any(self._missing(replace(entry, types=(name,))))]
        if types and not is_pattern(container):
            self._add(replace(entry, types=normalize_types(types)))

    def _level_entry(self, schemas: Parts, level: str) -> Entry:
        """Return a level on schemas for tables, views, and each other type that the role has wherever it has those.

        A role that cannot read dynamic tables today must not gain them through its import.
        """
        base = Entry(self._role, "SCHEMA", schemas, level, types=BASE_TYPES)
        types = list(BASE_TYPES)
        for subtype in SUBTYPES:
            entry = replace(base, types=(subtype,))
            if self._is_listed(entry) and self._places_of_missing(entry) <= self._places_of_missing(base):
                types.append(subtype)
        return replace(base, types=normalize_types(types))

    def _places_of_missing(self, entry: Entry) -> set[Parts]:
        """Return the databases and schemas on or in which the role lacks a grant that the entry means."""
        return {grant.parts[:2] for grant in self._missing(entry)}

    def _schemas_in(self, databases: Iterable[Parts]) -> Iterator[Parts]:
        names = (each for database in databases for each in self._find("SCHEMA", (*database, WILDCARD)))
        return (each for each in names if not is_pattern(each))

    def _find(self, object_type: str, pattern: Parts) -> list[Parts]:
        return sorted(each.parts for each in self._objects.inventory.find(object_type, pattern))

    def _expand(self, entry: Entry) -> Collection[Grant]:
        """Return the grants that an entry means. They are kept only for this role, whose name is in each entry."""
        if entry not in self._expansions:
            self._expansions[entry] = expand(entry.selectors, self._objects.inventory)
        return self._expansions[entry]

    def _missing(self, entry: Entry) -> Iterator[Grant]:
        """Yield the grants that the entry means and the role does not have."""
        for grant in self._expand(entry):
            if grant.canonical not in self._held and not self._applies_from_database(grant):
                yield grant

    def _applies_from_database(self, grant: Grant) -> bool:
        """Return True if a future grant on the database has the effect of this one on a schema."""
        applies = grant.future and (grant.type, grant.parts) in self._objects.without_future_grants
        return applies and grant._replace(parts=grant.parts[:1]) in self._held

    def _is_listed(self, entry: Entry) -> bool:
        return all(each.type in self._objects.inventory.objects for each in entry.selectors if each.is_pattern)

    def _add(self, entry: Entry, at_least: int = 1) -> None:
        """Keep an entry if it is exact and covers `at_least` further grants besides that on the parent."""
        if not self._is_listed(entry) or any(self._missing(entry)):
            return
        entry = self._without_needless_types(entry)
        covered = self._uncovered.keys() & {each.canonical for each in self._expand(entry)}
        if sum(each.future or each.type != "DATABASE" for each in covered) >= at_least:
            self._entries.append(entry)
            for each in covered:
                del self._uncovered[each]

    def _without_needless_types(self, entry: Entry) -> Entry:
        """Return the whole level in place of an entry if the role has all of it that the edition supports.

        A writer that has every type, but cannot create tasks, keeps its `types`.
        """
        unsupported = self._objects.unsupported_types
        if not entry.types or normalize_types((*entry.types, *unsupported)):
            return entry
        whole = replace(entry, types=())
        is_exact = all(required_type(grant.privilege, grant.type) in unsupported for grant in self._missing(whole))
        return whole if is_exact else entry

    def _add_for_database(self, entry: Entry) -> None:
        """Add a pattern for all schemas of a database, except for the fewer than half in which it is not exact."""
        schemas, irregular = self._find("SCHEMA", (entry.parts[0], WILDCARD)), self._irregular_schemas(entry)
        if irregular is not None and (not irregular or 2 * len(irregular) < len(schemas)):
            self._add(replace(entry, excluded=tuple((*each, WILDCARD)[: len(entry.parts)] for each in irregular)))

    def _irregular_schemas(self, entry: Entry) -> tuple[Parts, ...] | None:
        """Return the schemas that a pattern for a database must leave out, or None if it cannot be written."""
        irregular = self._places_of_missing(entry)
        # Without the grants on the database itself, later schemas would get more than they get now.
        is_possible = len(irregular) <= MAX_EXCEPTIONS and all(each[1:] and not is_pattern(each) for each in irregular)
        return tuple(sorted(irregular)) if is_possible else None

    def _fold_database(self, object_type: str, database: Parts, privileges: Collection[str]) -> None:
        pattern = (*database, WILDCARD, WILDCARD)[: depth_of(object_type)]
        groups: defaultdict[tuple[Parts, ...] | None, list[str]] = defaultdict(list)
        for each in sorted(privileges):
            entry = Entry(self._role, object_type, pattern, privileges=(each,))
            if is_nearly_all(object_type, privileges) or self._covers_more(entry):
                groups[self._irregular_schemas(entry)].append(each)
        for group in groups.values():
            self._add_for_database(self._entry(object_type, pattern, group))

    def _fold_schema(self, object_type: str, schema: Parts) -> None:
        pattern = (*schema, WILDCARD)
        privileges = {each for depth in (1, 2) for each in self._future.get((object_type, schema[:depth]), ())}
        groups: defaultdict[tuple[Parts, ...], list[str]] = defaultdict(list)
        for each in sorted(privileges):
            entry = Entry(self._role, object_type, pattern, privileges=(each,))
            missing = list(self._missing(entry))
            is_wanted = is_nearly_all(object_type, privileges) or self._covers_more(entry)
            if is_wanted and not any(grant.future or is_pattern(grant.parts) for grant in missing):
                groups[tuple(sorted({grant.parts for grant in missing}))].append(each)
        for excluded, group in groups.items():
            if len(excluded) <= MAX_EXCEPTIONS:
                entry = replace(self._entry(object_type, pattern, group), excluded=excluded)
                self._add(entry, at_least=len(excluded) * len(group) + 1)

    def _covers_more(self, entry: Entry) -> bool:
        return any(each.canonical in self._uncovered for each in self._expand(entry))

    def _fold_single_objects(self) -> None:
        groups: defaultdict[Grant, list[str]] = defaultdict(list)
        for key, grant in list(self._uncovered.items()):
            if not grant.future and not is_pattern(grant.parts):
                groups[grant._replace(privilege="")].append(self._uncovered.pop(key).privilege)
        for target, uncovered in groups.items():
            whole = ALL_BY_TYPE.get(target.type, ())
            held = {*uncovered, *(name for name in whole if target._replace(privilege=name).canonical in self._held)}
            privileges = held if is_nearly_all(target.type, held) else uncovered
            # A level on a database also names the USAGE that a level on one of its schemas has covered.
            is_parent = target.type == "DATABASE" and target._replace(privilege="USAGE") in self._held
            level = _level(target.type, {*privileges, "USAGE"} if is_parent else privileges)
            listed = () if level else tuple(sorted(privileges))
            self._entries.append(Entry(self._role, target.type, target.parts, level, listed, (), target.arguments))

    def _entry(self, object_type: str, pattern: Parts, privileges: Collection[str]) -> Entry:
        level = _level(object_type, privileges)
        return Entry(self._role, object_type, pattern, level, () if level else tuple(privileges))


def _level(object_type: str, privileges: Collection[str]) -> str | None:
    """Return the first level that means these privileges on an object and nothing else."""
    levels: Mapping[str, tuple[str, ...]] = {} if object_type == "SCHEMA" else LEVELS.get(object_type, {})
    return next((level for level, each in levels.items() if set(each) == set(privileges)), None)
