"""The MaskingPolicy kind."""

from __future__ import annotations

from contextlib import suppress

import orjson

from freehold.api.resource import Domain
from freehold.api.text import SqlText, Text
from freehold.snowflake.kinds.governance import _policy_body
from freehold.snowflake.kinds.governance._policy_body import Argument
from freehold.snowflake.model.capabilities import DESCRIBE, DropOptions, ObjectType
from freehold.snowflake.model.fields import TagValues, clause, comment, tags
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import UNKNOWN, Observation
from freehold.snowflake.model.property import Change
from freehold.snowflake.model.references import Scope
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec
from freehold.snowflake.sql import datatypes
from freehold.snowflake.sql.datatypes import InvalidDataType

_EXEMPT = "EXEMPT_OTHER_POLICIES"


def _observe_exempt(observation: Observation) -> object:
    """Observe EXEMPT_OTHER_POLICIES in the `options` column, which is a JSON object or empty."""
    options = observation.row.get("options", UNKNOWN)
    if options is UNKNOWN:
        return UNKNOWN
    try:
        parsed = orjson.loads(str(options or "{}"))
    except ValueError:
        return UNKNOWN
    return parsed.get(_EXEMPT, False) if isinstance(parsed, dict) else UNKNOWN


class MaskingPolicySpec(InSchemaSpec):
    """An expression that stands in for the values of columns, for those who may not see them."""

    signature: list[Argument] = _policy_body.signature()
    """Its arguments: first the value that it masks, then values of further columns that it decides by."""
    return_data_type: Text | None = _policy_body.returns()
    """Type of the masked value. By default that of the first argument, which it must agree with but for its length."""
    body: SqlText = _policy_body.body("COMMENT", _EXEMPT)
    """The expression that is shown in place of the value."""
    comment: Text | None = comment()
    """A note for people."""
    exempt_other_policies: bool | None = clause(
        _EXEMPT, change=Change.RECREATE, observe=_observe_exempt, source="show.options", server_default=False
    )
    """Whether row access policies and other masking policies may refer to columns that it masks."""
    tags: TagValues | None = tags()
    """Tag values by tag name."""


def _validate(spec: MaskingPolicySpec) -> tuple[str, ...]:
    """Return validation errors. Invalid data types are reported by the field checks instead."""
    errors = _policy_body.signature_errors(spec)
    with suppress(InvalidDataType):
        masked, returned = datatypes.parse(spec.signature[0].type), datatypes.parse(spec.return_data_type or "")
        if masked.signature != returned.signature:
            return (*errors, f"spec.returnDataType: a policy that masks {masked} returns no {returned}")
    return errors


MASKING_POLICY = ObjectKind(
    spec=MaskingPolicySpec,
    domain=Domain.SCHEMA,
    type=ObjectType("MASKING POLICY", Scope.SCHEMA),
    holds_data=False,
    short_names=("mp",),
    queries=(DESCRIBE,),
    drop=DropOptions(blockers=(_policy_body.ATTACHMENT_BLOCKER,)),
    rules=IN_SCHEMA_RULES,
    validate=_validate,
    warnings=_policy_body.signature_warnings,
)
