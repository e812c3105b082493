"""Changes to an object that harm other objects. If such dependents exist, the change has a cost that names them.

`kinds/harms.py` has the declarations, and `observer/dependents.py` runs the queries.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass

from freehold.base import sql
from freehold.snowflake.model.observation import Row
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.steps import FieldDiff, Listing
from freehold.snowflake.sql.securables import UNIVERSAL_LISTINGS


@dataclass(frozen=True, slots=True)
class Dependents:
    """The objects of one type that can depend on another object.

    Attributes:
        type: Their type in GRANT.
        plural: Their type in SHOW.
        depends_on: Returns True if the object in a row of `listing` depends on the target, or on an object inside it.
    """

    type: str
    plural: str
    depends_on: Callable[[Row, Target], bool]

    @property
    def listing(self) -> Listing:
        """The query for the candidates. A dependent can be in any database."""
        query = sql.sql("SHOW {plural} IN ACCOUNT", plural=sql.keywords(self.plural))
        return Listing(query, optional=self.plural not in UNIVERSAL_LISTINGS)


FoundDependents = Mapping[Dependents, str]
"""The names of the existing dependents of an object, as text for a message. A type without any has no entry."""


@dataclass(frozen=True, slots=True)
class FieldChange:
    """The harmful changes of one field.

    Attributes:
        field: Its manifest name.
        description: Completes "The field ..." in the documentation.
        matches: Returns True if a diff of the field is such a change. By default, applying a value again is not.
    """

    field: str
    description: str = "changes"
    matches: Callable[[FieldDiff], bool] = lambda diff: diff.desired != diff.observed


@dataclass(frozen=True, slots=True)
class Harm:
    """The effect of some changes on one type of dependents.

    Attributes:
        effect: Completes "its pipes ..." in a message.
        changes: The changes in place that have the effect.
        recreation, rename: These have it too.
    """

    dependents: Dependents
    effect: str
    changes: tuple[FieldChange, ...] = ()
    recreation: bool = False
    rename: bool = False

    def is_caused_by(self, diff: FieldDiff) -> bool:
        """Return True if correcting the diff in place has the effect."""
        return diff.change.is_sent and any(
            each.field == diff.field.name and each.matches(diff) for each in self.changes
        )


def format_harms(harms: Iterable[Harm], found: FoundDependents) -> str:
    """Return the effects on the dependents that exist, as a clause. It is empty if there are none."""
    return ", and ".join(
        f"its {each.dependents.plural.lower()} ({found[each.dependents]}) {each.effect}"
        for each in harms
        if each.dependents in found
    )
