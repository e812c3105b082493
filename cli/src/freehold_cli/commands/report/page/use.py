"""The recorded use for scripts/use.js, and the fact "Last used" of users and schemas."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from datetime import date

from freehold.snowflake.access.bitmaps import Bitmap
from freehold.snowflake.access.listed_grant import Principal
from freehold_cli.commands.report.page.indexes import Indexes, Json
from freehold_cli.commands.report.unused_access import review_use
from freehold_cli.library.account.snapshot import Snapshot
from freehold_cli.library.account.usage.record import Usage
from freehold_cli.library.views import Parts


def find_last_days(usage: Usage) -> dict[tuple[str, Parts], date]:
    """Return the last day of use of each user and schema that the record names, by its type and name."""
    days: dict[tuple[str, Parts], date] = {}
    for use in usage.uses:
        for key in (("USER", (use.user,)), ("SCHEMA", use.parts)):
            days[key] = max(day for day in (use.read_on, use.written_on, days.get(key), date.min) if day)
    return days


def encode_use(
    snapshot: Snapshot, usage: Usage, schemas: Mapping[Parts, int], sets: Indexes[Bitmap], texts: Indexes[str]
) -> Json:
    """Return the use, or the reason why it is not known. `schemas` has the index of each among the objects."""
    bitmaps = snapshot.graph.bitmaps
    review = review_use(snapshot, usage)
    uses = defaultdict[int, list[tuple[int, ...]]](list)
    for use in usage.uses:
        user = bitmaps.indexes.get(Principal("USER", (use.user,)))
        if user is not None and use.parts in schemas:
            uses[schemas[use.parts]].append((user, texts[str(use.read_on or "")], texts[str(use.written_on or "")]))
    users = bitmaps.of_type("USER")
    return {
        "unknown": usage.unknown,
        "since": str(usage.since or ""),
        "coverage": review.coverage,
        "judged": sets[review.judged],
        "notJudged": sets[review.not_judged],
        "people": sets[review.people],
        "reasons": [(bitmaps.indexes[principal], texts[reason]) for principal, reason in review.reasons.items()],
        "uses": list(uses.items()),
        "schemas": [
            {
                "schema": schemas[schema.parts],
                "giving": sets[bitmaps.heirs(schema.grantees) & ~users | bitmaps.encode(schema.grantees)],
                "having": sets[schema.having],
                "unused": sets[schema.unused],
                "owningViews": sets[schema.owning_views],
                "reason": texts[schema.reason],
            }
            for schema in review.schemas
            if schema.parts in schemas
        ],
    }
