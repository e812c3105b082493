from __future__ import annotations

from freehold import slots, sql
from freehold.identifiers import printed
from freehold.identity import Slot
from freehold.kinds.assignments import shown_type
from freehold.kinds.filling import Listing
from freehold.observation import Row
from freehold.securables import of_plural


def _privilege(given: slots.Granted) -> str:
    return given.privilege.removeprefix(f"{slots.INHERITED} ")


def show(slot: Slot) -> Listing:
    """Return the query that lists an inherited grant. SHOW GRANTS TO reports it as a row without an object name."""
    given = slots.granted(slot)
    query = sql.sql("SHOW GRANTS TO {type} {name}", type=sql.words(given.grantee_type), name=sql.named(given.grantee))
    return Listing(query, "privilege", (_privilege(given),), complete=False)


def fills(slot: Slot, row: Row) -> bool:
    """Return whether a row is this inherited grant rather than a grant on another container of the same objects."""
    given = slots.granted(slot)
    plural, _, level = str(given.securable[0]).removeprefix("ALL ").partition(" IN ")
    columns = zip(("inherited_from_database", "inherited_from_schema"), given.parts, strict=False)
    return (
        row.get("inherited_from") == level
        and row["privilege"] == _privilege(given)
        and shown_type(row["granted_on"]) in (of_plural(plural).words, of_plural(plural).shown)
        and all(row.get(column) in (part, *printed(part)) for column, part in columns)
    )
