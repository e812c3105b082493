"""The journal of all statements and logins that the emulator received, with their outcomes."""

import asyncio
import re
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, fields, replace
from typing import Any, Literal

from freehold_devstack.snowflake.catalog.model import StatementForm
from freehold_devstack.snowflake.catalog.store import RecordChange
from freehold_devstack.snowflake.sql.parser import Name

OK = "ok"

MULTI_STATEMENT = StatementForm("SEVERAL STATEMENTS")
"""Form of a multi-statement request. Each of its statements also has its own entry."""

_READ_VERBS = frozenset(
    {
        "BEGIN",
        "COMMIT",
        "DESC",
        "DESCRIBE",
        "LIST",
        "ROLLBACK",
        "SELECT",
        "SET",
        "SHOW",
        "UNSET",
        "USE",
        MULTI_STATEMENT.verb,
    }
)
"""Verbs of statements that do not change the account."""


@dataclass(frozen=True, slots=True)
class JournalEntry:
    """One statement or login.

    Attributes:
        sequence: Consecutive number, starting at 1.
        time: Time of receipt, in milliseconds since the Unix epoch.
        text: The statement as sent, with secrets redacted.
        form: Summary of the parsed statement, or None if it was not parsed.
        outcome: "ok", a six-digit error code, or None while running.
        detail: The actual cause of a failed login, which is not sent to the client.
        changes: The catalog records that changed.
        end_time: Time at which a statement ended, or 0 while it is running.
        database, schema, warehouse: Names of the session's current objects at the time of receipt.
        accesses: READ or WRITE, with the full name of each relation that a successful statement named.
    """

    sequence: int
    kind: Literal["statement", "login"]
    time: int
    account: str
    session: int
    user: str | None
    role: str | None
    query_tag: str
    request_id: str
    query_id: str
    text: str
    form: StatementForm | None = None
    outcome: str | None = None
    detail: str = ""
    changes: tuple[RecordChange, ...] = ()
    end_time: int = 0
    database: str | None = None
    schema: str | None = None
    warehouse: str | None = None
    accesses: tuple[tuple[str, Name], ...] = ()

    def is_a(self, verb: str, kind: str = "") -> bool:
        """Return whether the statement has this verb and, if given, this object type."""
        if self.form is not None:
            return self.form.verb == verb and kind in {"", self.form.kind}
        return " ".join(self.text.upper().split()[:4]).startswith(f"{verb} {kind}".rstrip())

    @property
    def is_read_only(self) -> bool:
        """Whether the statement is of a kind that does not change the account."""
        if self.form is not None and self.form.acts:
            return False
        return self.is_a("ALTER", "SESSION") or any(map(self.is_a, _READ_VERBS))

    def __str__(self) -> str:
        actor = f"{self.user or 'no user'} as {self.role}"
        return f"#{self.sequence} {self.account}, {actor}: {self.text} [{self.outcome or 'running'}]"


_SERIALIZED_FIELDS = tuple(each.name for each in fields(JournalEntry) if each.name != "changes")


def entry_to_dict(entry: JournalEntry) -> dict[str, object]:
    """Return the entry's fields for JSON serialization, without `changes`."""
    return {name: getattr(entry, name) for name in _SERIALIZED_FIELDS}


def entry_from_dict(data: Mapping[str, Any]) -> JournalEntry:
    """Build an entry from the JSON form of `entry_to_dict`."""
    form = data["form"]
    parsed_form = None if form is None else StatementForm(**{**form, "name": tuple(form["name"])})
    accesses = tuple((kind, tuple(name)) for kind, name in data.get("accesses", ()))
    return JournalEntry(**{**data, "form": parsed_form, "accesses": accesses})


class JournalReader(ABC):
    """Queries and test assertions over journal entries, in order of arrival."""

    @abstractmethod
    def since(self, sequence: int = 0) -> list[JournalEntry]:
        """Return the entries after a sequence number."""

    def statements(self, pattern: str = "", *, since: int = 0, outcome: str | None = None) -> list[JournalEntry]:
        """Return the statements whose text matches a regular expression, ignoring case.

        Args:
            outcome: Return only statements with this outcome.
        """
        search = re.compile(pattern, re.IGNORECASE).search
        return [
            entry
            for entry in self.since(since)
            if entry.kind == "statement" and search(entry.text) and outcome in {None, entry.outcome}
        ]

    def assert_none(self, verb: str, kind: str = "", *, since: int = 0) -> None:
        """Assert that no statement with this verb was received, whether or not it succeeded.

        Args:
            kind: Consider only statements on this object type.

        Raises:
            AssertionError: Lists the matching statements.
        """
        entries = (entry for entry in self.statements(since=since) if entry.is_a(verb, kind))
        _assert_empty(f"no {verb} {kind}".rstrip(), entries)

    def assert_each_once(self, verb: str, kind: str = "", *, since: int = 0) -> None:
        """Assert that this verb succeeded at most once per object. See `assert_none` for the arguments.

        Raises:
            AssertionError: Lists the repeated statements.
        """
        succeeded = [entry for entry in self.statements(since=since, outcome=OK) if entry.is_a(verb, kind)]
        counts = Counter(map(_object_key, succeeded))
        _assert_empty(
            f"each {verb} {kind}".rstrip() + " once", (entry for entry in succeeded if counts[_object_key(entry)] > 1)
        )

    def assert_all_succeeded(self, *, since: int = 0) -> None:
        """Assert that no statement failed.

        Raises:
            AssertionError: Lists the failed statements.
        """
        _assert_empty("no failures", (each for each in self.statements(since=since) if each.outcome not in {OK, None}))

    def assert_only_reads(self, *, since: int = 0) -> None:
        """Assert that all statements were read-only.

        Raises:
            AssertionError: Lists the other statements.
        """
        writes = (entry for entry in self.statements(since=since) if not entry.is_read_only)
        _assert_empty("only reads", writes)


def _object_key(entry: JournalEntry) -> tuple[str, str, Name]:
    return ("", "", ()) if entry.form is None else (entry.account, entry.form.kind, entry.form.name)


def _assert_empty(expectation: str, offenders: Iterable[JournalEntry]) -> None:
    if entries := list(offenders):
        raise AssertionError("\n".join([f"{expectation}, but there were:", *map(str, entries)]))


class Journal(JournalReader):
    """The in-memory journal of one emulator."""

    def __init__(self) -> None:
        self._entries: list[JournalEntry] = []
        self._changed = asyncio.Event()

    @property
    def next_sequence(self) -> int:
        return len(self._entries) + 1

    def restore(self, entry: JournalEntry, changes: tuple[RecordChange, ...]) -> None:
        """Append an entry from an earlier process. It is renumbered, because unfinished entries were not saved."""
        self._entries.append(replace(entry, sequence=self.next_sequence, changes=changes))

    def begin(self, entry: JournalEntry) -> JournalEntry:
        self._entries.append(entry)
        self._notify()
        return entry

    def finish(
        self,
        entry: JournalEntry,
        outcome: str,
        *,
        form: StatementForm | None = None,
        detail: str = "",
        changes: tuple[RecordChange, ...] = (),
        end_time: int = 0,
    ) -> JournalEntry:
        finished = replace(entry, outcome=outcome, form=form, detail=detail, changes=changes, end_time=end_time)
        self._entries[entry.sequence - 1] = finished
        self._notify()
        return finished

    def since(self, sequence: int = 0) -> list[JournalEntry]:
        return self._entries[sequence:]

    async def wait_for(self, condition: Callable[["Journal"], bool], *, seconds: float = 10) -> None:
        """Wait until the journal satisfies a condition.

        Raises:
            TimeoutError: The condition was not met in time.
        """
        async with asyncio.timeout(seconds):
            while not condition(self):
                await self._changed.wait()

    def _notify(self) -> None:
        self._changed.set()
        self._changed = asyncio.Event()
