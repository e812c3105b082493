"""Dependencies shared by the PostgreSQL reconcilers."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from random import Random

from freehold.kube.objects import Key
from freehold_controllers.common.context import CommonDependencies
from freehold_controllers.postgres.schedule import DatabaseSchedule
from freehold_controllers.postgres.sql_client import SqlClient


@dataclass(frozen=True, slots=True)
class PostgresDependencies(CommonDependencies):
    """Clients and settings shared by the PostgreSQL reconcilers.

    `kube` is fenced. It sends no writes while another process may be active.

    Attributes:
        watch_secret: Takes (key, namespace, name) and watches a user-provided Secret, which lacks our label.
        random: Source of randomness for passwords.
        namespaces: Namespaces to reconcile. Empty means all.
    """

    tracker: DatabaseSchedule
    watch_secret: Callable[[Key, str, str], Awaitable[None]]
    random: Random
    sql: SqlClient
    namespaces: frozenset[str]
