"""Reads whether an account has SQL that can test a name or a tag. Without any, such a change has no risk.

A policy can show more to a role that is renamed or new, and a new mask can override the mask of a tag. The plan's role
cannot read the body of a policy, so a single policy keeps these risks. So does a listing that may be incomplete.
"""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from functools import partial

from freehold.base import sql
from freehold.base.concurrency import run_concurrently
from freehold.kube.objects import Object
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.effects import Created, Renamed
from freehold.snowflake.client.errors import FEATURE_ABSENT_NUMBERS, SnowflakeError
from freehold.snowflake.client.reads.show_cache import SHOW_ROW_LIMIT
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.grants.grant import ROLE_TYPES
from freehold.snowflake.model.observation import Row
from freehold.snowflake.sql.query_tag import QueryTag
from freehold_cli.library.dry_run.reconciler import DryRun
from freehold_cli.library.manifests.locations import find_strings
from freehold_cli.library.planner.request import Manifests
from freehold_cli.library.planner.review.snowflake import find_risks
from freehold_cli.library.planner.snowflake.reconciled import SQL_BODIES_WARNING
from freehold_cli.library.planning.output import PlanEntry

_TAG = QueryTag("Policies", "", "", "")
_POLICY_TYPES = ("MASKING", "ROW ACCESS", "AGGREGATION", "JOIN", "PROJECTION", "STORAGE LIFECYCLE")
_READS_CONTEXT = re.compile(
    r"(?:CURRENT|INVOKER)_\w{0,32}(?:ROLE|USER)|_ROLE_(?:IN|ACTIVATED)|SYS_CONTEXT|GET_TAG"
    r"|(?:ENABLED|APPLICABLE)_ROLES",
    re.IGNORECASE,
)
"""Matches the functions and views with which SQL gets the user, the roles or a tag."""


async def rule_out_policies(
    snowflake: SnowflakeClient, run: DryRun, entries: Sequence[PlanEntry], base: Manifests
) -> list[PlanEntry]:
    """Return the entries, with `has_no_policies` on those whose risk needs a policy, if their account has none."""
    result = []
    for entry in entries:
        names = _find_new_names(entry)
        needs_policy = bool(entry.effects) and any(finding.needs_policy for finding in find_risks(entry))
        if not (names or needs_policy) or (names and _may_be_named(names, base)):
            result.append(entry)
            continue
        spec = entry.after or entry.before
        resource = Object({"metadata": {"namespace": entry.resource.namespace}, "spec": spec})
        login = await run.deps.connector.login(entry.resource, *run.deps.provider_of(resource))
        if await _has_no_policies(snowflake, login.settings, with_views=bool(names)):
            notes = tuple(note for note in entry.notes if not (names and note == SQL_BODIES_WARNING))
            result.append(replace(entry, has_no_policies=True, notes=notes))
        else:
            result.append(entry)
    return result


def _find_new_names(entry: PlanEntry) -> set[str]:
    """Return the names that a rename gives to a user or role, and that of a new role which only SYSADMIN may get."""
    names = set[str]()
    for effect in entry.effects:
        if isinstance(effect, Renamed) and effect.target.object_type in (*ROLE_TYPES, "USER"):
            names.add(effect.new.parts[-1])
        elif isinstance(effect, Created) and effect.target.object_type == "ROLE" and not effect.target.binding:
            names.add(effect.target.parts[-1])
    return names


def _may_be_named(names: set[str], base: Manifests) -> bool:
    """Return True if a manifest already has one of the names, such as a missing member, or SQL that tests names."""
    strings = (found for manifest in base.values() for found in find_strings(manifest.get("spec")))
    texts = (text for path, text in strings if "previousName" not in path and "comment" not in path)
    return any(text in names or _READS_CONTEXT.search(text) for text in texts)


async def _has_no_policies(snowflake: SnowflakeClient, settings: ConnectionSettings, *, with_views: bool) -> bool:
    """Return True if the account provably has no policy on data, and `with_views` no view that acts as one."""

    async def is_empty(plural: str, counts: Callable[[Row], bool]) -> bool:
        try:
            rows = await snowflake.query(settings, sql.keywords(f"SHOW {plural} IN ACCOUNT"), _TAG)
        except SnowflakeError as error:
            # Standard Edition has no policies.
            return error.number in FEATURE_ABSENT_NUMBERS
        return len(rows) < SHOW_ROW_LIMIT and not any(counts(row) for row in rows if not _is_built_in(row))

    checks: list[Callable[[], Awaitable[bool]]] = [partial(snowflake.can_see_all_objects, settings, _TAG)]
    checks += (partial(is_empty, f"{policy_type} POLICIES", bool) for policy_type in _POLICY_TYPES)
    if with_views:
        checks.append(partial(is_empty, "VIEWS", _may_test_names))
    try:
        return all(await run_concurrently(checks))
    except SnowflakeError:
        return False


def _is_built_in(row: Row) -> bool:
    return row.get("database_name") == "SNOWFLAKE" or row.get("schema_name") == "INFORMATION_SCHEMA"


def _may_test_names(view: Row) -> bool:
    """Return True if a view reads the user or the roles, or is secure and hides its text."""
    return not view.get("text") or bool(_READS_CONTEXT.search(str(view["text"])))
