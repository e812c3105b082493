"""Log of one run's requests through the proxy, and the crash point after which they are blocked.

A process whose writes for an object are all blocked has effectively crashed for that object. One SIGKILL can
therefore end many runs, each at its own crash point.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from enum import StrEnum

_READ_VERBS = frozenset({"DESC", "DESCRIBE", "LOGIN", "SELECT", "SHOW", "USE"})
"""Verbs of requests that change nothing."""


class CrashTiming(StrEnum):
    """Time of a crash relative to a request."""

    BEFORE = "before"
    """The request is never sent."""
    AFTER = "after"
    """The request is executed, but the response is lost."""
    LATE = "late"
    """The request is in flight. It is executed after the next process has observed the object, just before it acts."""


@dataclass(frozen=True, slots=True)
class ProxiedRequest:
    """A Snowflake statement or a write to the API server.

    Attributes:
        text: Normalized text of the request.
        nth: Occurrence of this text in the run, starting at 1.
        statement: True if the request goes to Snowflake.
        run_specific: True if the request serves only this run. False for a login, for example.
        sender: The resource that the request is sent for, such as "a". Empty if it serves several.
    """

    text: str
    nth: int
    statement: bool
    run_specific: bool
    sender: str = field(default="", compare=False)

    @property
    def is_event(self) -> bool:
        """True if the request records an Event. Reconciles never wait for Events or read them."""
        return not self.statement and self.text.split()[1] == "events"

    @property
    def writes(self) -> bool:
        """True if the request changes state that the next process observes."""
        return self.text.split()[0] not in _READ_VERBS and not self.is_event

    def __str__(self) -> str:
        return f"{self.text} #{self.nth}"


@dataclass(frozen=True, slots=True)
class CrashPoint:
    """The request at which the process crashes, and the timing of the crash."""

    request: ProxiedRequest
    timing: CrashTiming

    def __str__(self) -> str:
        return f"{self.timing} {self.request}"


class RequestLog:
    """The proxy's record of one run.

    Attributes:
        crash: The planned crash point, or None for a baseline run.
        requests: Requests so far, in order.
        crashed: True once the crash point is reached.
        in_flight: Sends the delayed statement, if there is one.
    """

    def __init__(
        self, normalize: Callable[[str], str], crash: CrashPoint | None, controller_of: Callable[[str], object]
    ) -> None:
        """Create an empty log.

        Args:
            normalize: Removes run-specific parts from a request's text.
            controller_of: Returns the controller of a sender, or None. Only one controller crashes at the crash point.
        """
        self.crash = crash
        self.requests: list[ProxiedRequest] = []
        self.crashed = False
        self.in_flight: Callable[[], Awaitable[object]] | None = None
        self._normalize = normalize
        self._stopped = False
        self._controller_of = controller_of
        self._crashed_sender = ""
        self._counts: Counter[str] = Counter()

    def record(self, text: str, *, statement: bool, run_specific: bool, sender: str) -> ProxiedRequest:
        """Append a request to the log and return it."""
        text = self._normalize(text)
        self._counts[text] += 1
        request = ProxiedRequest(text, self._counts[text], statement, run_specific, sender)
        if not self._stopped:
            self.requests.append(request)
        return request

    def stop(self) -> None:
        """End the log. Later requests do not belong to the operation."""
        self._stopped = True

    def discard(self, request: ProxiedRequest) -> None:
        """Remove a write that failed with a conflict, because other runs may not repeat that race."""
        self._counts[request.text] -= 1
        self.requests.remove(request)

    def crash_timing(self, request: ProxiedRequest) -> CrashTiming | None:
        """Return the timing of the crash relative to this request, or None if the process survives it."""
        if self.crashed:
            # Other runs may wait for the same listing, and its result can cause only writes that are blocked.
            if request.run_specific and request.text.startswith("SHOW "):
                return None
            controllers = {self._controller_of(each) for each in (request.sender, self._crashed_sender)} - {None}
            return None if len(controllers) > 1 else CrashTiming.BEFORE
        if self.crash is None or request != self.crash.request:
            return None
        self.crashed, self._crashed_sender = True, request.sender
        return self.crash.timing

    def overtakes_in_flight(self, request: ProxiedRequest) -> bool:
        """Return True if the request acts on an observation that the delayed statement must have missed."""
        return request.writes and request.sender == self._crashed_sender and request.text.split()[1] != "claims"

    async def deliver_in_flight(self) -> None:
        """Send the delayed statement, if there is one."""
        send, self.in_flight = self.in_flight, None
        if send is not None:
            await send()
