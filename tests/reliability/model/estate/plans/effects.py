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
            on, to = (catalog.path(catalog[each]) for each in (grant.on, grant.to))
            yield NamedGrant(change.after is not None, grant.privilege, on, to)


def effects_of(before: Catalog, copy: EstateAccount) -> set[Effect]:
    """Return the effects of all statements on a copy of an account. `before` is the catalog of the original.

    A change that another statement undoes is still an effect. For an object that ends up dropped, only that counts,
    because the controllers may drop it before or after its grants and attachments change.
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
        if isinstance(record, Grant) and self._is_live(record.on) and self._is_live(record.to):
            subject = f"future {record.future} in {self.label(record.on)}" if record.future else self.label(record.on)
            verb = "grant" if change.after else "revoke"
            yield Effect(verb, subject, f"{record.privilege} for {self.label(record.to)}")
        elif isinstance(record, CatalogObject) and self._is_live(record.id):
            old = self._settings(change.before) if isinstance(change.before, CatalogObject) else {}
            new = self._settings(record)
            for name in (each for each in old.keys() | new.keys() if old.get(each) != new.get(each)):
                yield Effect("set", self.label(record.id), f"{name} = {new.get(name)}")

    def _is_live(self, object_id: int) -> bool:
        return self.after.is_live(self.after[object_id])

    def _settings(self, record: CatalogObject) -> Mapping[str, object]:
        """Return the name, the properties, the parameters and the attachments of an object."""
        settings: dict[str, object] = {"name": record.name, **record.properties, **record.parameters}
        # Attachments refer to objects by ID.
        if settings.pop("COLUMNS", None):
            settings |= {f"policy on {each.column}": self.label(each.policy) for each in attachments(record)}
        return settings | {self.label(int(tag)): value for tag, value in record.tags.items()}
