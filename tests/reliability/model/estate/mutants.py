"""Bugs injected into the reconciler, all of which the state machine for commits must detect."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from typing import Any
from unittest.mock import AsyncMock, patch

from freehold.admission.grant_rules import declared_rule
from freehold.claims import succession
from freehold.claims.confirmation import Tokens
from freehold.snowflake.observer import preflight
from freehold.snowflake.planner import decide_deletion
from freehold.snowflake.planner.grants import decision, instances
from freehold_controllers.snowflake.managed import delete, rename
from freehold_controllers.snowflake.managed.grants import handler


def _returning(owner: object, name: str, value: object) -> Callable[[], AbstractContextManager[Any]]:
    return lambda: patch.object(owner, name, lambda *_, **__: value)


def _skipped(owner: object, name: str) -> Callable[[], AbstractContextManager[Any]]:
    return lambda: patch.object(owner, name, AsyncMock(return_value=None))


MUTANTS: Mapping[str, Callable[[], AbstractContextManager[Any]]] = {
    "data is dropped by default": _returning(decide_deletion, "_default_retention_reason", None),
    "contents are dropped without force-destroy": _skipped(preflight, "check_contents"),
    "a table is recreated without a confirmation": _returning(Tokens, "confirms", value=True),
    "the grace period is skipped": _returning(delete, "check_grace_period", None),
    "any namespace binds to a Released claim": _returning(succession, "bind_denial", None),
    "claims do not follow a rename": _skipped(rename, "follow_renames"),
    "kept grants are revoked": _returning(decision, "kept_by", frozenset()),
    "rules follow names": _returning(instances, "parse_record", ()),
    "a dropped object is forgotten": _returning(handler, "remaining_record", None),
    "an existing grant needs no adoption": lambda: patch.object(
        handler, "declared_rule", lambda *arguments, **_: declared_rule(*arguments, takeover=True)
    ),
}
"""Patches by description of the injected bug."""
