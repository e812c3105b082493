"""The GrantPrivilegesToShare kind, which adds objects to a share."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from freehold import slots, sql
from freehold.identifiers import printed, split_in_database, split_in_schema
from freehold.identity import Slot
from freehold.kinds import grants
from freehold.kinds.assignments import revoke, shown_type
from freehold.kinds.common import Name, Reference
from freehold.kinds.fields import immutable, qualified_name, ref
from freehold.kinds.filling import Filling, Listing
from freehold.kinds.grant_fields import PrivilegesSpec
from freehold.kinds.grants import Securable
from freehold.kinds.kind import Domain, Kind
from freehold.kinds.names import Level, Slots, named_in
from freehold.kinds.resource import exactly_one
from freehold.observation import Row

_FIELDS = {
    "DATABASE": "on_database", "SCHEMA": "on_schema", "TABLE": "on_table", "VIEW": "on_view", "TAG": "on_tag",
    "FUNCTION": "on_function",
}  # fmt: skip
"""The spec field that names an object of each type."""

_SHAREABLE: Mapping[str, tuple[str, ...]] = {
    "DATABASE": ("USAGE",),
    "SCHEMA": ("USAGE",),
    "TABLE": ("SELECT", "EVOLVE SCHEMA"),
    "VIEW": ("SELECT",),
    "TAG": ("READ",),
    "FUNCTION": ("USAGE",),
}
"""Privileges that can be granted to a share, by object type.

Source: "GRANT <privilege> ... TO SHARE" in the Snowflake SQL reference. REFERENCE_USAGE is omitted because SHOW GRANTS
does not report it.
"""


class GrantPrivilegesToShareSpec(PrivilegesSpec):
    """Privileges on a database, or on an object in it, that the accounts have to which a share is offered. The database
    comes first, then its schemas, then what is in them."""

    share: Name | None = immutable()
    """Stored name of the share."""
    share_ref: Reference | None = ref("Share", instead_of="share", parent=True)
    """The Share, in place of its name."""
    on_database: Name | None = immutable()
    """Stored name of the database that they are on: USAGE, of one database a share."""
    on_database_ref: Reference | None = ref("Database", instead_of="on_database", parent=True)
    """That Database, in place of its name."""
    on_schema: str | None = qualified_name()
    """The schema that they are on, as DATABASE.SCHEMA: USAGE. Names in double quotes keep their case."""
    on_schema_ref: Reference | None = ref("Schema", instead_of="on_schema", parent=True, qualified=True)
    """That Schema, in place of its name."""
    on_table: str | None = qualified_name(split_in_schema)
    """The table of any sort that they are on, as DATABASE.SCHEMA.TABLE: SELECT or EVOLVE SCHEMA."""
    on_table_ref: Reference | None = ref("Table", instead_of="on_table", parent=True, qualified=True)
    """That Table, in place of its name."""
    on_view: str | None = qualified_name(split_in_schema)
    """The view that they are on, as DATABASE.SCHEMA.VIEW: SELECT. It must be secure, unless the share's
    secureObjectsOnly is false."""
    on_view_ref: Reference | None = ref("View", instead_of="on_view", parent=True, qualified=True)
    """That View, in place of its name."""
    on_tag: str | None = qualified_name(split_in_schema)
    """The tag that they are on, as DATABASE.SCHEMA.TAG: READ."""
    on_tag_ref: Reference | None = ref("Tag", instead_of="on_tag", parent=True, qualified=True)
    """That Tag, in place of its name."""
    on_function: str | None = immutable()
    """The secure function that they are on, with its argument types, as DATABASE.SCHEMA.FUNCTION(NUMBER): USAGE."""
    on_all_tables_in_schema: str | None = qualified_name()
    """The schema on all of whose tables they are, as DATABASE.SCHEMA: each is put into the share by itself, a new one
    at the next resync."""


def _type(spec: GrantPrivilegesToShareSpec) -> str:
    """Return the type of the securable."""
    set_ = (kind for kind, field in _FIELDS.items() if getattr(spec, field) or getattr(spec, f"{field}_ref", None))
    return next(set_, "TABLE" if spec.on_all_tables_in_schema else "DATABASE")


def _grants(spec: GrantPrivilegesToShareSpec, namespace: str, kinds: Mapping[str, Kind]) -> Slots:
    securable = yield from _securable(spec, namespace, kinds)
    share = yield from named_in(spec, "share", namespace, kinds)
    return grants.granted(spec.privileges, securable, slots.of("SHARE", *share))


def _securable(spec: GrantPrivilegesToShareSpec, namespace: str, kinds: Mapping[str, Kind]) -> Securable:
    object_type = _type(spec)
    if spec.on_all_tables_in_schema is not None:
        return slots.all_in("TABLES", slots.of("SCHEMA", *split_in_database(spec.on_all_tables_in_schema)))
    if spec.on_function is not None:
        return grants.named_object(object_type, spec.on_function)
    return slots.of(object_type, *(yield from named_in(spec, _FIELDS[object_type], namespace, kinds)))


def _faults(spec: GrantPrivilegesToShareSpec) -> Iterator[str]:
    object_type = _type(spec)
    for index, each in enumerate(spec.privileges):
        if each == "REFERENCE_USAGE":
            yield (
                f"spec.privileges[{index}]: SHOW GRANTS has no row of REFERENCE_USAGE, which can be neither watched "
                "nor taken back: grant it yourself"
            )
        elif each not in _SHAREABLE[object_type]:
            can = " and ".join(_SHAREABLE[object_type])
            yield f"spec.privileges[{index}]: {each} on a {object_type.lower()} can't be in a share, but {can} can"


def _show(slot: Slot) -> Listing:
    """Return the query that lists a grant.

    SHOW GRANTS TO SHARE covers the whole share, but it prints functions with argument names and return types. Functions
    are therefore queried individually.
    """
    given = slots.granted(slot)
    object_type, name = given.on
    if object_type == "FUNCTION":
        query = sql.sql("SHOW GRANTS ON FUNCTION {name}", name=sql.named(name))
        return Listing(query, "grantee_name", printed(*given.grantee.parts))
    query = sql.sql("SHOW GRANTS TO SHARE {share}", share=sql.named(given.grantee))
    return Listing(query, "name", printed(*name.parts), complete=False)


def _fills(slot: Slot, row: Row) -> bool:
    given = slots.granted(slot)
    object_type, name = given.on
    # Snowflake prefixes a share with its account.
    to = {str(row["grantee_name"]), str(row["grantee_name"]).partition(".")[2]}
    return (
        row["privilege"] == given.privilege
        and row["granted_to"] == "SHARE"
        and not to.isdisjoint(printed(*given.grantee.parts))
        # All table types are granted as TABLE. Tables and views use the same namespace.
        and shown_type(row["granted_on"]).endswith(object_type)
        and (object_type == "FUNCTION" or row["name"] in printed(*name.parts))
    )


def _fill(slot: Slot, _spec: Any) -> sql.Sql:
    return sql.sql("GRANT {it}", it=sql.named(slot))


GRANT_PRIVILEGES_TO_SHARE = Kind(
    spec=GrantPrivilegesToShareSpec,
    domain=Domain.ACCOUNT,
    object_type="GRANT",
    level=Level.ACCOUNT,
    holds_data=False,
    short_names=("gps",),
    slots=_grants,
    filling=Filling(
        show=_show, fills=_fills, fill=_fill, empty=lambda slot, _force: revoke(slot, force=False), granted=True
    ),
    rules=(
        exactly_one("share", "shareRef"),
        exactly_one(
            "onDatabase",
            "onDatabaseRef",
            "onSchema",
            "onSchemaRef",
            "onTable",
            "onTableRef",
            "onView",
            "onViewRef",
            "onTag",
            "onTagRef",
            "onFunction",
            "onAllTablesInSchema",
        ),
    ),
    faults=lambda spec: tuple(_faults(spec)),
)
