"""The StorageIntegrationAWS kind.

Sources: CREATE STORAGE INTEGRATION and ALTER STORAGE INTEGRATION in the Snowflake SQL reference.
"""

from __future__ import annotations

import operator
from collections.abc import Iterator
from typing import Annotated, Literal

from pydantic import Field

from freehold.api.resource import Rule
from freehold.api.text import Text
from freehold.snowflake.kinds.common import arns
from freehold.snowflake.kinds.common.integrations import IntegrationSpec
from freehold.snowflake.kinds.integrations import _storage
from freehold.snowflake.model.codecs import Choice, OptionalString
from freehold.snowflake.model.fields import comment, described
from freehold.snowflake.model.observation import describe_property
from freehold.snowflake.model.property import KEEP

S3Location = Annotated[Text, Field(min_length=1, max_length=1024, pattern=r"^(\*|s3(gov|china)?://[A-Za-z0-9][^,]*)$")]
"""An S3 location. It cannot contain commas, because DESCRIBE uses them as separators."""


class _ExternalID(OptionalString):
    def spec_value(self, observed: str, /) -> object:
        return None if arns.is_generated_external_id(observed) else observed


class StorageIntegrationAWSSpec(IntegrationSpec):
    """A Snowflake storage integration for Amazon S3. It lets stages access buckets through an IAM role that trusts
    Snowflake, without credentials.
    """

    storage_provider: Literal["S3", "S3GOV", "S3CHINA"] = described(
        "STORAGE_PROVIDER",
        codec=Choice(),
        reset=KEEP,
        recreate_when=operator.ne,
        default="S3",
    )
    """Storage provider: S3, S3GOV for government regions, or S3CHINA."""
    storage_aws_role_arn: Text = described(
        "STORAGE_AWS_ROLE_ARN",
        alias="storageAWSRoleARN",
        required=True,
        reset=KEEP,
        min_length=1,
        max_length=2048,
        pattern=arns.ROLE,
    )
    """ARN of the IAM role that can access the buckets, such as arn:aws:iam::001234567890:role/snowflake. The role must
    trust the IAM user in status.outputs. Otherwise stages fail when used, also after a change of role.
    """
    storage_aws_external_id: Text | None = described(
        "STORAGE_AWS_EXTERNAL_ID",
        codec=_ExternalID(),
        alias="storageAWSExternalID",
        min_length=1,
        max_length=1224,
    )
    """External ID that Snowflake presents when it assumes the role. Set it to write the trust policy in advance. By
    default, Snowflake generates an ID, which appears in status.outputs.
    """
    storage_aws_object_acl: Literal["bucket-owner-full-control"] | None = described(
        "STORAGE_AWS_OBJECT_ACL", codec=OptionalString(), alias="storageAWSObjectACL"
    )
    """Access control list applied to objects written to S3."""
    use_privatelink_endpoint: bool | None = _storage.private_link()
    """Accesses the buckets through private connectivity."""
    storage_allowed_locations: list[S3Location] = _storage.allowed_locations()
    """Locations that stages can use, as s3://bucket/path/. A single * allows all locations. Order is ignored."""
    storage_blocked_locations: list[S3Location] | None = _storage.blocked_locations()
    """Locations within the allowed locations that stages cannot use."""
    comment: Text | None = comment()
    """Comment on the integration."""


def _scheme_rule(field: str) -> Rule:
    scheme = "self.storageProvider == 'S3GOV' ? 's3gov://' : self.storageProvider == 'S3CHINA' ? 's3china://' : 's3://'"
    return Rule(
        f"!has(self.{field}) || self.{field}.all(each, each == '*' || each.startsWith({scheme}))",
        "locations must start with s3:// for S3, s3gov:// for S3GOV or s3china:// for S3CHINA",
        field,
    )


_PARTITIONS = {"S3": "aws", "S3GOV": "aws-us-gov", "S3CHINA": "aws-cn"}


def _warnings(spec: StorageIntegrationAWSSpec) -> Iterator[str]:
    expected, actual = _PARTITIONS[spec.storage_provider], spec.storage_aws_role_arn.split(":")[1]
    if actual != expected:
        yield (
            f"storageAWSRoleARN is in AWS partition {actual}, but storageProvider {spec.storage_provider} uses "
            f"{expected}; a role can only access buckets in its own partition"
        )


STORAGE_INTEGRATION_AWS = _storage.storage_integration(
    StorageIntegrationAWSSpec,
    provider="S3",
    cloud="Amazon S3",
    short_name="siaws",
    outputs={
        "storageAWSIAMUserARN": describe_property("STORAGE_AWS_IAM_USER_ARN"),
        "storageAWSExternalID": describe_property("STORAGE_AWS_EXTERNAL_ID"),
    },
    rules=(_scheme_rule("storageAllowedLocations"), _scheme_rule("storageBlockedLocations")),
    warnings=_warnings,
)
