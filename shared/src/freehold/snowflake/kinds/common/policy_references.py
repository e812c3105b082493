"""The objects that a policy is attached to, as POLICY_REFERENCES lists them."""

from __future__ import annotations

from freehold.base import sql
from freehold.base.identifiers import qualified, quote
from freehold.base.sql import Sql
from freehold.snowflake.model.capabilities import DropBlocker
from freehold.snowflake.model.observation import Row
from freehold.snowflake.model.property import Target


def policy_references_query(target: Target) -> Sql:
    return sql.sql(
        "SELECT * FROM TABLE({database}.INFORMATION_SCHEMA.POLICY_REFERENCES(POLICY_NAME => {name}))",
        database=sql.identifier(target.parts[0]),
        name=sql.literal(target.name.text),
    )


def _format_reference(row: Row) -> str:
    parts = (row.get(f"ref_{part}_name") for part in ("database", "schema", "entity"))
    column = row.get("ref_column_name")
    entity = f"{str(row.get('ref_entity_domain')).lower()} {qualified(str(each) for each in parts if each)}"
    return f"column {quote(str(column))} of {entity}" if column else entity


ATTACHMENT_BLOCKER = DropBlocker(
    policy_references_query,
    name=_format_reference,
    remedy="detach the policy from these objects first",
    enforced_by_snowflake=True,
    forceable=False,
)
"""Drop blocker for the objects that a policy is attached to. Snowflake does not drop an attached policy."""
