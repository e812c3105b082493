"""The settings that an import cannot write. One that is known to be set is a failure, unless it is ignored."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import orjson

from freehold.base import sql
from freehold.snowflake.access.listed_grant import ACCOUNTADMIN
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.kinds.all_kinds import KINDS, kind_of
from freehold.snowflake.kinds.security.account_parameter import ACCOUNT_PARAMETER
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.sql.securables import SECURABLES
from freehold_cli.commands.importing.account.owners import why_left_to_administrator
from freehold_cli.commands.importing.account.scope import ImportScope
from freehold_cli.commands.importing.result import ImportedResource, ImportResult, PropertyNote, Skipped
from freehold_cli.library.account.gaps import Gap


async def report_bundles(scope: ImportScope) -> ImportResult:
    """Return a failure for each behavior change bundle that is not in its default state.

    Bundles are read only if the account parameters are imported.
    Source: SYSTEM$SHOW_ACTIVE_BEHAVIOR_CHANGE_BUNDLES in the Snowflake SQL reference.
    """
    selection = scope.selection
    if not selection.is_whole_account or selection.owners or not selection.has_kind(ACCOUNT_PARAMETER.name):
        return ImportResult()
    try:
        if await why_left_to_administrator(scope, ACCOUNTADMIN):
            return ImportResult()
        (row,) = await scope.reader.query(sql.sql("SELECT SYSTEM$SHOW_ACTIVE_BEHAVIOR_CHANGE_BUNDLES() AS BUNDLES"))
    except SnowflakeError as error:
        return ImportResult(gaps=(Gap.of("behavior change bundles", error),))
    failures = []
    for bundle in orjson.loads(str(row["bundles"])):
        name = f"bundle_{bundle['name']}"
        if bundle["isEnabled"] != bundle["isDefault"] and name not in scope.harmless.ignored:
            state = "enabled" if bundle["isEnabled"] else "disabled"
            reason = f"behavior change bundle {bundle['name']} was {state}, which no kind manages. {_remedy(name)}"
            failures.append(Skipped("the account", reason, is_failure=True))
    return ImportResult(skipped=tuple(failures))


async def report_unread_bindings(scope: ImportScope, objects: Sequence[ImportedResource]) -> ImportResult:
    """Return a note for each imported object that may have bindings which no search reads, such as tags on a share."""
    not_shown: list[PropertyNote] = []
    for kind in filter(scope.is_requested, KINDS.values()):
        for search in kind.imports.searches:
            holders = [resource for resource in objects if KINDS[resource.kind].securable in search.unread_types]
            if holders and await scope.inventory.objects(kind_of(search.requires)):
                bindings = SECURABLES[search.requires].plural.lower()
                not_shown += (PropertyNote(holder.source, bindings) for holder in holders)
    return ImportResult(not_shown=tuple(not_shown))


def report_omitted(scope: ImportScope, kind: Kind, source: str, observation: Observation) -> Iterator[Skipped]:
    """Yield one failure for the properties that an object or binding has, and that the import cannot write."""
    names = {name for name in kind.imports.omitted(observation) if not scope.harmless.ignores(kind, name)}
    if names:
        reason = (
            f"the import cannot write {', '.join(sorted(names))}. Declare the values that the object has, or list "
            "these names in the ProviderConfig's ignoredProperties"
        )
        yield Skipped(source, reason, is_failure=True)


def _remedy(name: str) -> str:
    return f"To accept this, list {name} in the ProviderConfig's ignoredProperties"
