"""The state file: one JSON line per statement, with its journal entry and the records that it changed.

An incomplete line is ignored, so a statement's changes and its journal entry are saved atomically. Lines are flushed
but not synced. They survive a process crash, but not a machine crash.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import orjson

from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject, Grant, RecordChange
from freehold_devstack.snowflake.engine.journal import JournalEntry, entry_from_dict, entry_to_dict


@dataclass(frozen=True)
class StateLine:
    """One line of the state file, with the final state of the records that a statement changed."""

    account: str
    entry: JournalEntry | None
    objects: list[CatalogObject] = field(default_factory=list)
    grants: list[Grant] = field(default_factory=list)
    revoked: list[Grant] = field(default_factory=list)

    @classmethod
    def from_changes(cls, account: str, entry: JournalEntry | None, changes: Iterable[RecordChange]) -> "StateLine":
        """Build the line for a statement's net changes."""
        line = cls(account, entry)
        for change in changes:
            match change.before, change.after:
                case _, CatalogObject() as record:
                    line.objects.append(record)
                case _, Grant() as grant:
                    line.grants.append(grant)
                case Grant() as grant, None:
                    line.revoked.append(grant)
        return line

    @classmethod
    def parse(cls, text: bytes) -> "StateLine":
        data: dict[str, Any] = _lists_to_tuples(orjson.loads(text))
        return cls(
            account=data["account"],
            entry=None if data["entry"] is None else entry_from_dict(data["entry"]),
            objects=[CatalogObject(**record) for record in data["objects"]],
            grants=[Grant(**record) for record in data["grants"]],
            revoked=[Grant(**record) for record in data["revoked"]],
        )

    def serialize(self) -> bytes:
        body = {
            "account": self.account,
            "entry": None if self.entry is None else entry_to_dict(self.entry),
            "objects": self.objects,
            "grants": self.grants,
            "revoked": self.revoked,
        }
        return orjson.dumps(body, option=orjson.OPT_APPEND_NEWLINE)

    def apply(self, catalog: Catalog) -> None:
        """Apply the recorded changes to a catalog."""
        for record in self.objects:
            existing = catalog.get(record.id)
            if existing is None:
                catalog.add(record)
            else:
                catalog.update(existing, record)
        for grant in self.revoked:
            catalog.revoke(grant)
        for grant in self.grants:
            catalog.grant(grant)


def _lists_to_tuples(value: Any) -> Any:
    """Recursively convert JSON lists to tuples, which the catalog's records use."""
    if isinstance(value, list):
        return tuple(map(_lists_to_tuples, value))
    if isinstance(value, dict):
        return {name: _lists_to_tuples(each) for name, each in value.items()}
    return value


class StateFile:
    """The state file, open for replay and appending."""

    def __init__(self, path: Path) -> None:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()
        self._path = path
        self._file = path.open("r+b")

    def replay(self, apply: Callable[[StateLine], None]) -> None:
        """Call `apply` for each complete line, and truncate an incomplete last line left by a crash.

        Raises:
            ValueError: A complete line is not valid emulator state.
        """
        self._file.seek(0)
        end = 0
        for number, text in enumerate(self._file, 1):
            if not text.endswith(b"\n"):
                break
            try:
                line = StateLine.parse(text)
            except (ValueError, TypeError, KeyError) as error:
                raise ValueError(f"{self._path}, line {number}: invalid state record: {error!r}") from error
            apply(line)
            end += len(text)
        self._file.seek(end)
        self._file.truncate()

    def append(self, line: StateLine) -> None:
        self._file.write(line.serialize())
        self._file.flush()

    def close(self) -> None:
        self._file.close()
