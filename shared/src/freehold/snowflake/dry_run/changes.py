"""The record of what a dry run has created, renamed, dropped, granted and revoked in one account.

Everything is recorded under its *stored* name, which is the one that Snowflake has. Grants therefore follow a rename
and end with a drop by themselves. An object that the dry run creates gets a stored name that no real object can have.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from functools import lru_cache
from typing import NamedTuple

from freehold.base.identifiers import printed_forms
from freehold.base.identity import namespace_class_of
from freehold.snowflake.kinds.grants.access_grants import CONTAINER_TYPES, Grant, Grantee
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import Row
from freehold.snowflake.sql.privileges import show_grants_names

Parts = tuple[str, ...]

_NEW = "\0"
"""Start of the stored name of a new object. No name in Snowflake contains it."""

_SECURABLES = {kind.object_type: kind.securable for kind in KINDS.values()}


@lru_cache(maxsize=1024)
def class_of(keywords: str) -> str:
    """Return the namespace of the object type that SQL keywords end with, such as TABLE for `DESCRIBE VIEW`."""
    object_type = namespace_class_of(keywords.removeprefix("DESCRIBE ").replace(" FOR ", " IN "))
    return namespace_class_of(_SECURABLES.get(object_type, object_type))


class ObjectName(NamedTuple):
    """An object by its namespace (see `class_of`), its exact name, and the argument types of a routine."""

    type: str
    parts: Parts
    arguments: Parts | None = None

    @classmethod
    def of(cls, grant: Grant) -> ObjectName:
        """Return the object of a grant. That of a future grant is its container."""
        return cls(class_of(grant.object[0]), grant.parts, grant.arguments)

    @property
    def is_new(self) -> bool:
        """True for the stored name of an object that the dry run has created."""
        return any(each.startswith(_NEW) for each in self.parts)

    def at(self, depth: int) -> ObjectName:
        """Return the container with `depth` name parts, or the object itself."""
        return self if depth == len(self.parts) else ObjectName(CONTAINER_TYPES[depth], self.parts[:depth])

    def named(self, *parts: str) -> ObjectName:
        return self._replace(parts=parts)


class GrantState(NamedTuple):
    """A grant that the dry run has made or changed. `grant` has the type that it was made with."""

    grant: Grant
    grant_option: bool
    time: datetime
    grantor: str


class NewObject(NamedTuple):
    """An object that the dry run has created. `row` has the SHOW columns other than its name."""

    kind: Kind
    row: Row


@dataclass
class Changes:
    """The changes to one account. Methods take current names, unless they say otherwise.

    Attributes:
        created: The new objects by stored name, for each stored container that they are in at any depth.
        names: The last name part of each object that was created or renamed, by stored name. None if it was dropped.
        by_grantee, by_object: The changed grants with stored names, in two indexes. None means revoked.
        owners: The new owner of each object or of its future objects, by the stored OWNERSHIP grant.
        cleared: The stored objects whose earlier grants a transfer has revoked.
        columns: For each altered table by stored name, the stored name of each column. None for a new column.
        types: The types in `names`.
        renamed: For each type with renamed objects, the stored names of the account-level ones by each printed form.
    """

    created: defaultdict[Parts, dict[ObjectName, NewObject]] = field(default_factory=lambda: defaultdict(dict))
    names: dict[ObjectName, str | None] = field(default_factory=dict)
    by_grantee: defaultdict[Grantee, dict[Grant, GrantState | None]] = field(default_factory=lambda: defaultdict(dict))
    by_object: defaultdict[ObjectName, set[tuple[Grantee, Grant]]] = field(default_factory=lambda: defaultdict(set))
    owners: dict[Grant, Grantee | None] = field(default_factory=dict)
    cleared: set[ObjectName] = field(default_factory=set)
    columns: dict[ObjectName, Mapping[str, str | None]] = field(default_factory=dict)
    types: set[str] = field(default_factory=set)
    renamed: dict[str, dict[str, ObjectName]] = field(default_factory=dict)
    _occupants: dict[ObjectName, str | None] = field(default_factory=dict)

    def __bool__(self) -> bool:
        return bool(self.names or self.by_grantee or self.owners or self.columns)

    # --- Names ---

    def to_stored(self, name: ObjectName) -> ObjectName | None:
        """Return the stored name of an object, or None if the dry run has dropped it or given it another name."""
        stored: Parts = ()
        for depth, part in enumerate(name.parts, 1):
            occupant = self._occupants.get(name.at(depth).named(*stored, part), part)
            if occupant is None:
                return None
            stored += (occupant,)
        return name.named(*stored)

    def to_current(self, stored: ObjectName) -> ObjectName | None:
        """Return the name that a stored object has now, or None if it was dropped."""
        if not self.names:
            return stored
        parts = [self.names.get(stored.at(depth), part) for depth, part in enumerate(stored.parts, 1)]
        return None if None in parts else stored.named(*map(str, parts))

    def create(self, name: ObjectName, new: NewObject) -> None:
        """Record a new object."""
        if place := self._place_of(name):
            stored = place.named(*place.parts[:-1], f"{_NEW}{len(self.names)}")
            for depth in range(len(stored.parts)):
                self.created[stored.parts[:depth]][stored] = new
            self.types.add(name.type)
            self.names[stored], self._occupants[place] = name.parts[-1], stored.parts[-1]

    def rename(self, name: ObjectName, new_name: str | None) -> None:
        """Record the new last name part of an object, or with None that it is dropped."""
        stored, place = self.to_stored(name), self._place_of(name)
        if stored is None or place is None:
            return
        self.names[stored], self._occupants[place] = new_name, None
        self.types.add(name.type)
        if new_name is not None:
            self._occupants[place.named(*place.parts[:-1], new_name)] = stored.parts[-1]
            forms = self.renamed.setdefault(stored.type, {})
            if len(stored.parts) == 1 and not stored.is_new:
                forms.update(dict.fromkeys(printed_forms(*stored.parts), stored))

    def _place_of(self, name: ObjectName) -> ObjectName | None:
        """Return the name with the stored name of its container, or None if that is gone."""
        container = self.to_stored(name.at(len(name.parts) - 1))
        return name.named(*container.parts, name.parts[-1]) if container else None

    def find_created(self, stored: ObjectName) -> NewObject | None:
        """Return the new object with a stored name, or None."""
        return self.created.get(stored.parts[:-1], {}).get(stored)

    def is_missing(self, stored: ObjectName) -> bool:
        """Return True for a stored name in a new container, if the dry run has not created such an object there."""
        database = self.find_created(stored.at(1)) if stored.is_new else None
        # A shared or secondary database has contents from the start.
        return stored.is_new and not self.find_created(stored) and (not database or database.kind.name == "Database")

    # --- Grants ---

    def to_stored_grant(self, grantee: Grantee, grant: Grant) -> tuple[Grantee, Grant] | None:
        """Return a grant with stored names, or None if its grantee or object is gone."""
        return _with_names(grantee, grant, self.to_stored(ObjectName(*grantee)), self.to_stored(ObjectName.of(grant)))

    def to_current_grant(self, grantee: Grantee, grant: Grant) -> tuple[Grantee, Grant] | None:
        """Return a stored grant with current names, or None if its grantee or object was dropped."""
        return _with_names(grantee, grant, self.to_current(ObjectName(*grantee)), self.to_current(ObjectName.of(grant)))

    def grant(self, grantee: Grantee, state: GrantState) -> None:
        """Record a grant, or the new grant option of an existing one."""
        if stored := self.to_stored_grant(grantee, state.grant):
            grant = stored[1]._replace(privilege=show_grants_names(state.grant.privilege)[0])
            self._set(stored[0], grant.canonical, state._replace(grant=grant))

    def revoke(self, grantee: Grantee, grant: Grant) -> None:
        """Record that a grant is gone."""
        if stored := self.to_stored_grant(grantee, grant):
            for privilege in show_grants_names(grant.privilege):
                self._set(stored[0], stored[1].canonical._replace(privilege=privilege), None)

    def transfer(self, state: GrantState, owner: Grantee | None, *, revokes_grants: bool = False) -> None:
        """Record the owner of the object of an OWNERSHIP grant. Only future objects can have none."""
        if (name := self.to_stored(ObjectName.of(state.grant))) is None:
            return
        ownership = state.grant.canonical._replace(parts=name.parts)
        for grantee, grant in list(self.by_object.get(name, ())):
            if grant == ownership or (revokes_grants and not grant.future):
                self._set(grantee, grant, None)
        if revokes_grants:
            self.cleared.add(name)
        self.owners[ownership] = owner
        if owner:
            self.grant(owner, state)

    def is_revoked(self, grantee: Grantee, grant: Grant) -> bool:
        """Return True if a grant that Snowflake lists is gone. Both have stored names."""
        own, canonical = self.by_grantee.get(grantee, {}), grant.canonical
        if canonical in own:
            return own[canonical] is None
        return canonical in self.owners or (not grant.future and ObjectName.of(grant) in self.cleared)

    def _set(self, grantee: Grantee, grant: Grant, state: GrantState | None) -> None:
        self.by_grantee[grantee][grant] = state
        self.by_object[ObjectName.of(grant)].add((grantee, grant))


def _with_names(
    grantee: Grantee, grant: Grant, grantee_name: ObjectName | None, name: ObjectName | None
) -> tuple[Grantee, Grant] | None:
    if grantee_name is None or name is None:
        return None
    return grantee._replace(parts=grantee_name.parts), grant._replace(parts=name.parts)
