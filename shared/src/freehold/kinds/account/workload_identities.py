from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Annotated, Any, Literal

import orjson
from pydantic import ConfigDict, Field, StringConstraints

from freehold import sql
from freehold.kinds.model import Model
from freehold.kinds.property import Target
from freehold.kinds.resource import Rule, with_cel_rules
from freehold.kinds.values import Codec
from freehold.observation import UNKNOWN, Observation
from freehold.sql import Sql

WORKLOAD_IDENTITY_DETAIL = "workloads"
"""Key of the workload identity query among the detail queries."""

_NonEmptyString = Annotated[str, StringConstraints(min_length=1, max_length=1024)]


def _required_for(types: tuple[str, ...], field: str) -> Rule:
    return Rule(f"!(self.type in {[*types]}) || has(self.{field})", f"type {' and '.join(types)} needs {field}", field)


def _allowed_only_for(field: str, types: tuple[str, ...]) -> Rule:
    return Rule(f"self.type in {[*types]} || !has(self.{field})", f"{field} goes with type {' or '.join(types)}", field)


class WorkloadIdentity(Model):
    """The identity of a workload that logs in without a secret."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            _required_for(("AWS",), "arn"),
            _required_for(("AZURE", "OIDC"), "issuer"),
            _required_for(("AZURE", "OIDC", "GCP"), "subject"),
            _allowed_only_for("arn", ("AWS",)),
            _allowed_only_for("issuer", ("AWS", "AZURE", "OIDC")),
            _allowed_only_for("subject", ("AZURE", "OIDC", "GCP")),
            _allowed_only_for("oidcAudienceList", ("OIDC",)),
        )
    )

    type: Literal["AWS", "AZURE", "GCP", "OIDC"]
    """Who attests the workload."""
    arn: _NonEmptyString | None = None
    """AWS: ARN of the user or role."""
    issuer: Annotated[str, StringConstraints(pattern="^https://", max_length=1024)] | None = None
    """AZURE and OIDC: URL of the issuer; AWS: the same where it isn't AWS itself."""
    subject: _NonEmptyString | None = None
    """AZURE, GCP and OIDC: the workload's id, for example system:serviceaccount:NAMESPACE:NAME."""
    oidc_audience_list: list[_NonEmptyString] | None = Field(default=None, max_length=100)
    """OIDC: audiences that its tokens may have; by default snowflakecomputing.com."""

    def __str__(self) -> str:
        return WorkloadIdentityCodec().render(self).text


class WorkloadIdentityCodec(Codec):
    """Codec for a workload identity. Only fields set in the spec are compared, and an ARN is compared by its parts."""

    def render(self, value: WorkloadIdentity) -> Sql:
        return sql.sql("({all})", all=sql.join(_identity_options(value)))

    def read(self, raw: object) -> Any:
        return raw

    def matches(self, desired: WorkloadIdentity, observed: Any) -> bool:
        if not isinstance(observed, Mapping):
            return False
        return all(
            _comparable(observed.get(key)) == _comparable(value) for key, value in _expected_info(desired).items()
        )


def workload_identity_query(target: Target) -> Sql:
    """Build the query that lists a user's workload identities."""
    return sql.sql("SHOW USER WORKLOAD IDENTITY AUTHENTICATION METHODS FOR USER {name}", name=target.name)


def observe_workload_identity(observation: Observation) -> object:
    """Observe the identity named DEFAULT, which WORKLOAD_IDENTITY sets. Return None if there is none."""
    rows = (observation.details or {}).get(WORKLOAD_IDENTITY_DETAIL)
    if rows is None:
        return UNKNOWN
    row = next((each for each in rows if each["name"] == "DEFAULT"), None)
    if row is None:
        return None
    # Override the `type` key of additional_info, which holds the AWS identity type.
    return {**orjson.loads(str(row["additional_info"] or "{}")), "type": row["type"]}


def _identity_options(value: WorkloadIdentity) -> Iterator[Sql]:
    yield sql.sql("TYPE = {type}", type=sql.keywords(value.type))
    for keyword, text in (("ARN", value.arn), ("ISSUER", value.issuer), ("SUBJECT", value.subject)):
        if text is not None:
            yield sql.sql("{keyword} = {text}", keyword=sql.keywords(keyword), text=sql.literal(text))
    if value.oidc_audience_list is not None:
        listed = sql.join(map(sql.literal, value.oidc_audience_list), ", ")
        yield sql.sql("OIDC_AUDIENCE_LIST = ({all})", all=listed)


def _expected_info(value: WorkloadIdentity) -> dict[str, object]:
    """Return the values that Snowflake would report for the fields set in the spec."""
    if value.arn is not None:
        _, partition, _, _, account, resource = (*value.arn.split(":", 5), *[""] * 5)[:6]
        arn = {"awsPartition": partition, "awsAccount": account, "iamRole": resource.partition("/")[2]}
    else:
        arn = {}
    info = {"issuer": value.issuer, "subject": value.subject, "audienceList": value.oidc_audience_list, **arn}
    return {"type": value.type, **{key: each for key, each in info.items() if each is not None}}


def _comparable(value: object) -> object:
    return sorted(map(str, value)) if isinstance(value, list) else value
