"""The NetworkPolicyAttachment kind."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Annotated, Any

from freehold.api.common import Name, Reference
from freehold.api.text import Names
from freehold.base import sql
from freehold.base.identity import Binding
from freehold.base.sql import Sql
from freehold.snowflake.kinds.security._attachments import AttachmentSpec, attachment_kind, target_clause
from freehold.snowflake.model.capabilities import BindingStatements, ListQuery, NeededIf
from freehold.snowflake.model.codecs import BoundName
from freehold.snowflake.model.fields import prop, ref
from freehold.snowflake.model.observation import Parameter, Row
from freehold.snowflake.sql import bindings

_PARAMETER = "NETWORK_POLICY"


class NetworkPolicyAttachmentSpec(AttachmentSpec):
    """Attaches a network policy to the account or a user, each of which can have only one. Snowflake rejects a policy
    that would block Freehold's own address.
    """

    policy_name: Annotated[Name, Names("NETWORK POLICY", "use")] | None = prop(
        _PARAMETER, show="value", codec=BoundName("NETWORK POLICY")
    )
    """Name of the policy in Snowflake. Case-sensitive. A change replaces the attached policy in a single step."""
    policy_ref: Reference | None = ref("NetworkPolicy", resolves_to="policy_name")
    """Reference to a NetworkPolicy resource. Alternative to policyName."""


def _list_query(binding: Binding) -> ListQuery:
    query = sql.sql("SHOW PARAMETERS LIKE 'NETWORK_POLICY' IN {target}", target=target_clause(binding))
    return ListQuery(query, "key", (_PARAMETER,))


def _matches(binding: Binding, row: Row) -> bool:
    """Return whether the policy is set directly on the target. SHOW also reports a policy that a user inherits."""
    if row["key"] != _PARAMETER or ("value" in row and not row.get("value")):
        return False
    # A policy is never a default, so it has a level.
    policy = Parameter(str(row["value"]), str(row["level"]))
    return not policy.is_inherited(bindings.parse_attachment_target(binding).type)


def _set(binding: Binding, spec: Any) -> Sql:
    policy = sql.identifier(spec.policy_name)
    return sql.sql("ALTER {target} SET NETWORK_POLICY = {policy}", target=target_clause(binding), policy=policy)


def _unset(binding: Binding, _force: bool) -> Sql:
    return sql.sql("ALTER {target} UNSET NETWORK_POLICY", target=target_clause(binding))


def _warnings(spec: NetworkPolicyAttachmentSpec) -> Iterator[str]:
    if spec.target_type == "ACCOUNT":
        yield "this policy restricts logins for every user in the account who has no user-level network policy"


NETWORK_POLICY_ATTACHMENT = attachment_kind(
    NetworkPolicyAttachmentSpec,
    "NETWORK POLICY",
    BindingStatements(
        list_query=_list_query, matches=_matches, bind=_set, unbind=_unset, value_fields=("policyName",), rebind=_set
    ),
    privileges={"ATTACH POLICY": NeededIf("targetType ACCOUNT", lambda spec: spec.target_type == "ACCOUNT")},
    short_names=("npa",),
    warnings=_warnings,
)
