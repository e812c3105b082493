"""The RowAccessPolicy kind."""

from __future__ import annotations

from freehold.api.resource import Domain
from freehold.snowflake.kinds.governance import _policy_body
from freehold.snowflake.kinds.governance._policy_body import Argument
from freehold.snowflake.model.fields import comment, tags
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.references import Scope
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec


class RowAccessPolicySpec(InSchemaSpec):
    """A condition that says of each row who may see it."""

    signature: list[Argument] = _policy_body.signature("BOOLEAN")
    """Its arguments: the values of the columns that it decides by."""
    body: str = _policy_body.body("COMMENT")
    """The condition, which is true for the rows that are seen."""
    comment: str | None = comment()
    """A note for people."""
    tags: dict[str, str] | None = tags()
    """Tag values by tag name."""


ROW_ACCESS_POLICY = Kind(
    spec=RowAccessPolicySpec,
    domain=Domain.SCHEMA,
    object_type="ROW ACCESS POLICY",
    level=Scope.SCHEMA,
    holds_data=False,
    short_names=("rap",),
    rules=IN_SCHEMA_RULES,
    details={_policy_body.DETAIL: Target.describe},
    content=(_policy_body.ATTACHMENT_BLOCKER,),
    faults=_policy_body.signature_errors,
    advice=_policy_body.signature_warnings,
)
