"""The Sequence kind."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Literal

from freehold.api.resource import Domain, Rule
from freehold.api.risks import DATA, HARMLESS, KindRisk
from freehold.api.text import Text
from freehold.base import sql
from freehold.base.sql import Sql
from freehold.snowflake.model.capabilities import Health, ImportOptions, ObjectType, ShowOptions, StatusOptions
from freehold.snowflake.model.codecs import Choice
from freehold.snowflake.model.fields import comment, custom, prop
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import Observation, column
from freehold.snowflake.model.property import KEEP, Target, any_change, set_to
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec, RenamableSpec
from freehold.snowflake.sql.securables import Scope


def _alter_ordering(target: Target, desired: str | None, _observed: object) -> Sequence[Sql]:
    return (target.alter(sql.sql("SET {order}", order=sql.keywords(desired))),) if desired else ()


class SequenceSpec(RenamableSpec, InSchemaSpec):
    """A Snowflake sequence, which generates unique numbers, for example for a column default."""

    start: int | None = prop("START", create_only=True, recreate_when=any_change)
    """First value. Defaults to 1. Applies only at creation, and Snowflake does not report it afterward."""
    increment: int | None = prop("INCREMENT", show="interval", reset=set_to(1), separate_statement=True)
    """Step between values. After a change, values already reserved by running statements are used first."""
    ordering: Literal["ORDER", "NOORDER"] | None = custom(
        alter=_alter_ordering,
        observe=column("ordered"),
        source="show.ordered",
        codec=Choice(quoted=False, spellings={"Y": "ORDER", "N": "NOORDER"}),
        clause=sql.keywords,
        reset=KEEP,
        recreate_when=lambda old, new: old == "NOORDER" and new == "ORDER",
        initial="NOORDER",
    )
    """ORDER generates values in chronological order, while NOORDER may not. It cannot be changed in place from NOORDER
    to ORDER. The default depends on the account's NOORDER_SEQUENCE_AS_DEFAULT parameter.
    """
    comment: Text | None = comment(reset=set_to(""))
    """Comment on the sequence."""


def _imported(observation: Observation, _values: Mapping[str, Any]) -> Mapping[str, object]:
    """Start a sequence that is created again at the next value. Its original start is not returned."""
    start = int(str(observation.row["next_value"]))
    return {} if start == 1 else {"start": start}


SEQUENCE = ObjectKind(
    spec=SequenceSpec,
    domain=Domain.SCHEMA,
    type=ObjectType("SEQUENCE", Scope.SCHEMA),
    health=Health.unchecked(
        "It does not run or expire. A value out of range fails only the statement that requests it."
    ),
    risk=KindRisk(HARMLESS, drop=DATA),
    holds_data=True,
    recreation_cost="its numbers start again, and the column defaults that use it stop working",
    short_names=("seq",),
    write_only={"start": (lambda spec: 1 if spec.start is None else spec.start, 1)},
    show=ShowOptions(paginated=False),
    status=StatusOptions(volatile={"next_value"}),
    rules=(
        *IN_SCHEMA_RULES,
        Rule("!has(self.increment) || self.increment != 0", "increment must not be 0", "increment"),
    ),
    imports=ImportOptions(adjust=_imported, not_needed=lambda _values: ("start",), on_request=True),
)
