"""Questions about the views of ACCOUNT_USAGE.

The views are hours behind, so they never have the objects of a run. These probes look for examples among the account's
own rows. Only their answers are recorded.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from freehold.base import sql
from freehold.base.sql import Sql
from freehold.snowflake.client.errors import SnowflakeError
from freehold_cli.commands.report import credentials
from freehold_cli.commands.verify.account import GuardedAccount
from freehold_cli.commands.verify.probes import ProbeResult, Results
from freehold_cli.library.account import recorded_grants, view_dependencies
from freehold_cli.library.account.usage import credentials as credential_use
from freehold_cli.library.account.usage.query import build_query
from freehold_cli.library.account.usage.record import parse_usage

_CREDENTIALS_LATENCY = timedelta(hours=2)
_ROTATED_NAME = re.compile(r"(.+)_ROTATED_(\d{13})")
"""The name of a rotated key pair or token, with the time of the rotation in milliseconds since the Unix epoch."""
_STATEMENT_DURATION = timedelta(minutes=1)
_GRANT_COLUMNS = {
    "privilege",
    "granted_on",
    "table_catalog",
    "table_schema",
    "name",
    "granted_to",
    "grantee_name",
    "grant_option",
}
_INVALID_QUERY_NUMBERS = (904, 1003)
"""An unknown column, and a syntax error."""


@dataclass(frozen=True, slots=True)
class ViewProbe:
    """A question. `read` returns the answer, or None if the account has no example."""

    question: str
    queries: tuple[Sql, ...]
    read: Callable[[Results], str | None]
    assumed: str


def _lists_legacy_keys(results: Results) -> str | None:
    """The answer is no if the view has no such key, and lacks all keys of a user that is older than its latency."""
    rows, users, (clock,) = results
    keys = [row for row in rows if row["type"] == "KEYPAIR"]
    if any(key["name"] in credential_use.LEGACY_KEYS for key in keys):
        return "yes"
    now = credentials.read_time(clock, "now")
    listed = {key["user_name"] for key in keys}
    for user in users:
        created_on = credentials.read_time(user, "created_on")
        is_old = now and created_on and now - created_on > _CREDENTIALS_LATENCY
        if is_old and str(user.get("has_rsa_public_key")).lower() == "true" and user["name"] not in listed:
            return "no"
    return None


def _records_rotations(results: Results) -> str | None:
    """`report` recognizes Freehold's own rotations by the author of both values and the time of the new one."""
    by_name = {(row["user_name"], row["type"], row["name"]): row for row in results[0]}
    answer = None
    for (user, credential_type, name), previous in by_name.items():
        found = _ROTATED_NAME.fullmatch(str(name))
        if not found or not (current := by_name.get((user, credential_type, found[1]))):
            continue
        rotated_on = datetime.fromtimestamp(int(found[2]) / 1000, UTC)
        altered_on = credentials.read_time(current, "last_altered")
        has_time = altered_on and altered_on >= rotated_on - _STATEMENT_DURATION
        if not (has_time and current["last_altered_by"] and previous["last_altered_by"]):
            return "no"
        answer = "yes"
    return answer


def _unknown_domains(results: Results) -> str | None:
    """Access through a view is missed if the view or its source has a domain that Freehold does not know."""
    domains = {view_dependencies.domain_of(row, side) for row in results[0] for side in ("referencing", "referenced")}
    relations = {domain for domain in domains if domain.endswith(("TABLE", "VIEW"))}
    if not relations:
        return None
    return ", ".join(sorted(relations.difference(view_dependencies.TABLE_TYPES))) or "none"


def _has_columns_of_grants(results: Results) -> str | None:
    """The query selects `*`, so a renamed column would cause no error, and the grants to users would be missed."""
    rows = results[0]
    if not rows:
        return None
    has_columns = rows[0].keys() >= _GRANT_COLUMNS
    return "yes" if has_columns and all(row["grantee_name"] and row["granted_on"] for row in rows) else "no"


def _has_columns_of_use(results: Results) -> str | None:
    """The probe reads one day, because the whole period can take minutes on the smallest warehouse."""
    try:
        usage = parse_usage(results[0])
    except ValueError:
        return "no"
    return "yes" if usage.uses else None


def _dates_legacy_keys(results: Results) -> str | None:
    """A key without a last use may be unused, so the answer is never no."""
    keys = (row for row in results[0] if row["name"] in credential_use.LEGACY_KEYS)
    return "yes" if any(key["last_used_on"] for key in keys) else None


VIEW_PROBES = (
    ViewProbe(
        "CREDENTIALS lists RSA_PUBLIC_KEY and RSA_PUBLIC_KEY_2 as PUBLIC_KEY_1 and PUBLIC_KEY_2",
        (credentials.QUERY, sql.keywords("SHOW USERS"), sql.keywords("SELECT CURRENT_TIMESTAMP() AS NOW")),
        _lists_legacy_keys,
        "yes",
    ),
    ViewProbe(
        "ROTATE sets LAST_ALTERED and LAST_ALTERED_BY in CREDENTIALS", (credentials.QUERY,), _records_rotations, "yes"
    ),
    ViewProbe(
        "Unknown domains of tables and views in OBJECT_DEPENDENCIES",
        (view_dependencies.QUERY,),
        _unknown_domains,
        "none",
    ),
    ViewProbe(
        "GRANTS_TO_ROLES has the columns that Freehold reads",
        (recorded_grants.BEYOND_TABLES,),
        _has_columns_of_grants,
        "yes",
    ),
    ViewProbe(
        "The query of use finds its columns, and schemas, in the access history",
        (build_query(days=1),),
        _has_columns_of_use,
        "yes",
    ),
    ViewProbe("PUBLIC_KEY_1 and PUBLIC_KEY_2 have a LAST_USED_ON", (credential_use.QUERY,), _dates_legacy_keys, "yes"),
)


async def run_view_probes(account: GuardedAccount, probes: Sequence[ViewProbe] = VIEW_PROBES) -> list[ProbeResult]:
    """Run the probes. One that may not read its view, or finds no example, contradicts no assumption."""
    with account.unrecorded():
        return [await _ask(account, probe) for probe in probes]


async def _ask(account: GuardedAccount, probe: ViewProbe) -> ProbeResult:
    try:
        answer = probe.read([await account.execute(query) for query in probe.queries])
    except SnowflakeError as error:
        assumed = probe.assumed if error.number in _INVALID_QUERY_NUMBERS else None
        return ProbeResult(probe.question, f"error {error.number or 0:06}", assumed)
    return ProbeResult(probe.question, answer or "no example", probe.assumed if answer else None)
