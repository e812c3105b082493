"""The effects of statements, read from the emulator's journal. They do not depend on how statements are grouped."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject, Grant, RecordChange
from freehold_devstack.snowflake.objects.governance.policies import attachments
from tests.reliability.model.estate.account import EstateAccount


class Effect(NamedTuple):
    """One change to one object.

    Attributes:
        subject: The object by its ID and its name before the change. A new object has its last name instead.
        detail: The new name or value, the attachment, or the privilege and its grantee.
    """

    verb: str
    subject: str
    detail: str = ""

    def __repr__(self) -> str:
        return " ".join(self).rstrip()


class NamedGrant(NamedTuple):
    """A grant that is made or revoked, with the names at that time. That of a future grant is the container's."""

    is_made: bool
    privilege: str
    on: tuple[str, ...]
    to: tuple[str, ...]


def last_grants(account: EstateAccount) -> Iterator[NamedGrant]:
    """Yield the grants that the last statement has made or revoked."""
    catalog = account.catalog
    for change in account.journal.since()[-1].changes:
        if isinstance(grant := change.after or change.before, Grant):
            yield _named(catalog, grant, is_made=change.after is not None)


def possible_revocations(catalog: Catalog) -> set[NamedGrant]:
    """Return the revocation of each grant that exists."""
    ids = range(catalog.next_id)
    grants = (grant for each in ids for grant in (*catalog.grants_to(each), *catalog.future_grants_to(each)))
    return {_named(catalog, each, is_made=False) for each in grants if catalog.is_live(catalog[each.on])}


def _named(catalog: Catalog, grant: Grant, *, is_made: bool) -> NamedGrant:
    return NamedGrant(is_made, grant.privilege, catalog.path(catalog[grant.on]), catalog.path(catalog[grant.to]))


def effects_of(before: Catalog, copy: EstateAccount) -> set[Effect]:
    """Return the effects of all statements on a copy of an account. `before` is the catalog of the original.

    A change that another statement undoes is still an effect, except where only the timing of the controllers decides:

    - For an object that ends up dropped, only that counts. Its grants and attachments may change before or not at all.
    - For a new object, only the grants that it keeps count. It may be created before a future grant is revoked.
    """
    reader, after = _Reader(before, copy.catalog), copy.catalog
    effects = {each for entry in copy.journal.since() for change in entry.changes for each in reader.read(change)}
    for each in map(after.__getitem__, range(after.next_id)):
        old = before.get(each.id)
        if old is None:
            effects.add(Effect("create", reader.label(each.id)))
        if not after.is_live(each) and (old is None or before.is_live(old)):
            effects.add(Effect("drop", reader.label(each.id)))
    return effects


class _Reader(NamedTuple):
    before: Catalog
    after: Catalog

    def label(self, object_id: int) -> str:
        """Return a description that is the same in all copies. The ID of a new object is not."""
        if old := self.before.get(object_id):
            return f"{old.kind} {'.'.join(self.before.path(old))} (#{object_id})"
        new = self.after[object_id]
        return f"new {new.kind} {'.'.join(self.after.path(new))}"

    def read(self, change: RecordChange) -> Iterator[Effect]:
        record = change.after or change.before
        if isinstance(record, Grant) and self._counts(change, record):
            subject = f"future {record.future} in {self.label(record.on)}" if record.future else self.label(record.on)
            verb = "grant" if change.after else "revoke"
            until = f" until {record.expires_on}" if change.after and record.expires_on else ""
            yield Effect(verb, subject, f"{record.privilege} for {self.label(record.to)}{until}")
        elif isinstance(record, CatalogObject) and self._is_live(record.id):
            old = self._settings(change.before) if isinstance(change.before, CatalogObject) else {}
            new = self._settings(record)
            for name in (each for each in old.keys() | new.keys() if old.get(each) != new.get(each)):
                yield Effect("set", self.label(record.id), f"{name} = {new.get(name)}")

    def _counts(self, change: RecordChange, grant: Grant) -> bool:
        if not (self._is_live(grant.on) and self._is_live(grant.to)):
            return False
        return bool(self.before.get(grant.on) or (change.after and self.after.get_grant(grant.key)))

    def _is_live(self, object_id: int) -> bool:
        return self.after.is_live(self.after[object_id])

    def _settings(self, record: CatalogObject) -> Mapping[str, object]:
        """Return the name, the properties, the parameters and the attachments of an object."""
        settings: dict[str, object] = {"name": record.name, **record.properties, **record.parameters}
        # Attachments refer to objects by ID.
        if settings.pop("COLUMNS", None):
            settings |= {f"policy on {each.column}": self.label(each.policy) for each in attachments(record)}
        return settings | {self.label(int(tag)): value for tag, value in record.tags.items()}
