"""Bugs injected into the reconciler, all of which the state machine for commits must detect."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from typing import Any
from unittest.mock import AsyncMock, patch

from freehold.claims import succession
from freehold.claims.model import OwnershipProof
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.observer import preflight
from freehold.snowflake.planner import decide, decide_deletion, scope_grants
from freehold.snowflake.planner.scope_grants import Overlap
from freehold_controllers.snowflake.managed import delete, rename


def _returning(owner: object, name: str, value: object) -> Callable[[], AbstractContextManager[Any]]:
    return lambda: patch.object(owner, name, lambda *_, **__: value)


def _skipped(owner: object, name: str) -> Callable[[], AbstractContextManager[Any]]:
    return lambda: patch.object(owner, name, AsyncMock(return_value=None))


def _compare_creation_time(proof: OwnershipProof | None, _kind: object, observed: Observation) -> bool:
    """Treat a grant like an object, which is another one if it has another creation time."""
    return proof is not None and proof.created_on == observed.created_on


MUTANTS: Mapping[str, Callable[[], AbstractContextManager[Any]]] = {
    "data is dropped by default": _returning(decide_deletion, "_default_retention_reason", None),
    "contents are dropped without force-destroy": _skipped(preflight, "check_contents"),
    "a table is recreated without force-new": _returning(decide, "_force_new_pending", value=True),
    "the grace period is skipped": _returning(delete, "check_grace_period", None),
    "any namespace binds to a Released claim": _returning(succession, "bind_denial", None),
    "claims do not follow a rename": _skipped(rename, "follow_renames"),
    "a terminating resource covers a grant": lambda: patch.object(Overlap, "declared", new=True),
    "a copied grant is not revoked": lambda: patch.object(decide_deletion, "matches_ownership", _compare_creation_time),
    "covered grants are revoked": _returning(scope_grants, "covered", frozenset()),
}
"""Patches by description of the injected bug."""
