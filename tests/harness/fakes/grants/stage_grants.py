"""An in-memory account that enforces the order of READ and WRITE grants on a stage."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection
from datetime import datetime
from typing import Any

from freehold.base.sql import Sql
from freehold.snowflake.client.driver import StatementResult
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import Depth, Observation
from freehold.snowflake.model.property import Target
from freehold.snowflake.sql.query_tag import QueryTag
from tests.harness.fakes.reconciler import CrashPoint, MemorySnowflake


class StageGrantsAccount(MemorySnowflake):
    """An account with the privileges of role READER on one internal stage, where WRITE requires READ.

    Attributes:
        granted: SHOW GRANTS rows by privilege.
        order: A prerequisite privilege and the privilege that depends on it.
        before_grant: Called when the current time is read, which happens just before a GRANT.
        read_errors: Errors that the next observations raise, one each.
    """

    def __init__(self, crash_point: CrashPoint) -> None:
        super().__init__(crash_point)
        self.granted: dict[str, dict[str, object]] = {}
        self.order = ("READ", "WRITE")
        self.before_grant: Callable[[], None] = lambda: None
        self.read_errors: list[SnowflakeError] = []

    def grant(self, privilege: str, by: str) -> None:
        self.granted.setdefault(
            privilege,
            {
                "created_on": next(self._now),
                "privilege": privilege,
                "granted_to": "ROLE",
                "grantee_name": "READER",
                "granted_by": by,
            },
        )

    async def respond(self, statement: Sql) -> StatementResult:
        verb, privilege = re.findall(r"^(GRANT|REVOKE) (\w+) ON STAGE", statement.text)[0]
        first, second = self.order
        early = (verb, privilege) == ("GRANT", second) and first not in self.granted
        if early or ((verb, privilege) == ("REVOKE", first) and second in self.granted):
            self.sent.append((f"{verb} {privilege}", "003512"))
            raise SnowflakeError("privilege order violation", number=3512, error_class=ErrorClass.CONFLICT)
        self.sent.append((f"{verb} {privilege}", "ok"))
        if verb == "GRANT":
            self.grant(privilege, "R")
        elif self.granted.get(privilege, {}).get("granted_by") == "R":
            del self.granted[privilege]
        self.crash_point.after()
        return StatementResult((), "query")

    async def observe(
        self,
        _settings: ConnectionSettings,
        kind: Kind,
        target: Target,
        _depth: Depth,
        _tag: QueryTag,
        *,
        details: Collection[str] = (),  # noqa: ARG002  # overridden signature
        not_before: float | None = None,  # noqa: ARG002  # overridden signature
        max_age: float = 0,  # noqa: ARG002  # overridden signature
    ) -> Observation | None:
        self.crash_point.before()
        if self.read_errors:
            raise self.read_errors.pop(0)
        row = kind.find_row(target, self.granted.values())
        return Observation(dict(row), {}, {}) if row else None

    async def current_time(self, *_: Any) -> datetime:
        self.before_grant()
        return await super().current_time()
