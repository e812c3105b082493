"""The state file: one JSON line per statement, with its journal entry and the records that it changed.

An incomplete line is ignored, so a statement's changes and its journal entry are saved atomically. Lines are flushed
but not synced. They survive a process crash, but not a machine crash.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import orjson

from freehold_devstack.snowflake.catalog import Catalog, CatalogObject, Change, Grant
from freehold_devstack.snowflake.journal import Entry, entry_facts, read_entry


@dataclass(frozen=True)
class Line:
    """One line of the state file, with the final state of the records that a statement changed."""

    account: str
    entry: Entry | None
    objects: list[CatalogObject] = field(default_factory=list)
    grants: list[Grant] = field(default_factory=list)
    revoked: list[Grant] = field(default_factory=list)

    @classmethod
    def of(cls, account: str, entry: Entry | None, changes: Iterable[Change]) -> "Line":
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
    def parse(cls, text: bytes) -> "Line":
        data: dict[str, Any] = _tuples(orjson.loads(text))
        return cls(
            account=data["account"],
            entry=None if data["entry"] is None else read_entry(data["entry"]),
            objects=[CatalogObject(**record) for record in data["objects"]],
            grants=[Grant(**record) for record in data["grants"]],
            revoked=[Grant(**record) for record in data["revoked"]],
        )

    def print(self) -> bytes:
        body = {
            "account": self.account,
            "entry": None if self.entry is None else entry_facts(self.entry),
            "objects": self.objects,
            "grants": self.grants,
            "revoked": self.revoked,
        }
        return orjson.dumps(body, option=orjson.OPT_APPEND_NEWLINE)

    def apply(self, catalog: Catalog) -> None:
        """Apply the recorded changes to a catalog."""
        for record in self.objects:
            known = catalog.get(record.id)
            if known is None:
                catalog.add(record)
            else:
                catalog.update(known, record)
        for grant in self.revoked:
            catalog.revoke(grant)
        for grant in self.grants:
            catalog.grant(grant)


def _tuples(value: Any) -> Any:
    """Recursively convert JSON lists to tuples, which the catalog's records use."""
    if isinstance(value, list):
        return tuple(map(_tuples, value))
    if isinstance(value, dict):
        return {name: _tuples(each) for name, each in value.items()}
    return value


class StateFile:
    """The state file, open for replay and appending."""

    def __init__(self, path: Path) -> None:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()
        self._path = path
        self._file = path.open("r+b")

    def replay(self, apply: Callable[[Line], None]) -> None:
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
                line = Line.parse(text)
            except (ValueError, TypeError, KeyError) as error:
                raise ValueError(f"{self._path}, line {number}: no endpoint has written this: {error!r}") from error
            apply(line)
            end += len(text)
        self._file.seek(end)
        self._file.truncate()

    def append(self, line: Line) -> None:
        self._file.write(line.print())
        self._file.flush()

    def close(self) -> None:
        self._file.close()
