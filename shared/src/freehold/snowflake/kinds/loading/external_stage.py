"""The ExternalStage kind."""

from __future__ import annotations

import operator
from typing import Annotated, Any, Literal

from pydantic import ConfigDict, StringConstraints

from freehold.api.access import Operation
from freehold.api.common import Name, Reference, SecretKeyReference
from freehold.api.model import Model
from freehold.api.resource import Domain, Rule, at_most_one, exactly_one, only_when, with_cel_rules
from freehold.api.text import Names, Text
from freehold.snowflake.kinds import harms
from freehold.snowflake.kinds.common import arns
from freehold.snowflake.kinds.common.references import StorageIntegrationReference
from freehold.snowflake.kinds.common.unverified import NEEDS_CLOUD_ACCOUNT
from freehold.snowflake.kinds.loading._stages import (
    DETAIL,
    STAGE,
    STAGE_COLUMNS,
    Directory,
    FileFormatUse,
    adoption_check,
    directory,
    directory_rule,
    file_format,
    format_errors,
    has_defaults,
    keep_directory,
    needs_directory_options,
)
from freehold.snowflake.kinds.risks import READER, STORED_CREDENTIAL
from freehold.snowflake.model.capabilities import DESCRIBE, Adoption, AlterOptions, Health, ShowOptions
from freehold.snowflake.model.codecs import Codec, Identifier, IntegrationLiteral
from freehold.snowflake.model.composite_fields import PropertyGroup
from freehold.snowflake.model.fields import comment, prop, ref
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import UNKNOWN, Observation, describe_property
from freehold.snowflake.model.property import Reset, set_to
from freehold.snowflake.model.secrets import secret
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec, RenamableSpec
from freehold.snowflake.model.steps import FieldDiff

NonEmptyString = Annotated[Text, StringConstraints(min_length=1, max_length=4096)]


class _UrlCodec(Codec):
    def read(self, raw: object) -> object:
        return str(raw) if raw else UNKNOWN

    def unchanged(self, desired: Any, observed: Any, /) -> Any:
        # Even an added slash changes the URL, which disables the directory table.
        return observed if observed is not UNKNOWN and self.matches(desired, observed) else desired

    def matches(self, desired: Any, observed: Any) -> bool:
        return bool(desired.rstrip("/") == observed.rstrip("/"))


def _provider_changed(old: str, new: str) -> bool:
    return old.partition("://")[0].lower() != new.partition("://")[0].lower()


def _observe_credentials(observation: Observation) -> object:
    """Return None if the stage has no credentials, and otherwise UNKNOWN, because their values cannot be read."""
    return None if observation.row.get("has_credentials") == "N" else UNKNOWN


class StageCredentials(Model):
    """Credentials for the cloud storage service."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            Rule(
                "has(self.awsKeyId) == has(self.awsSecretKey)",
                "awsKeyId and awsSecretKey must be set together",
                "awsSecretKey",
            ),
            Rule(
                "!has(self.awsToken) || has(self.awsKeyId)", "awsToken requires awsKeyId and awsSecretKey", "awsToken"
            ),
            exactly_one("awsKeyId", "awsRole", "azureSasToken"),
        )
    )

    aws_key_id: SecretKeyReference | None = secret("AWS_KEY_ID")
    """Secret key that contains the AWS access key ID."""
    aws_secret_key: SecretKeyReference | None = secret("AWS_SECRET_KEY")
    """Secret key that contains the AWS secret access key."""
    aws_token: SecretKeyReference | None = secret("AWS_TOKEN")
    """Secret key that contains the AWS session token of temporary credentials."""
    aws_role: Annotated[Text, StringConstraints(max_length=2048, pattern=arns.ROLE)] | None = prop("AWS_ROLE")
    """ARN of an IAM role that Snowflake assumes."""
    azure_sas_token: SecretKeyReference | None = secret("AZURE_SAS_TOKEN")
    """Secret key that contains an Azure shared access signature (SAS) token."""


class ExternalEncryption(Model):
    """Encryption settings of an external stage."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            only_when(
                ("kmsKeyId",),
                "self.type in ['AWS_SSE_KMS', 'GCS_SSE_KMS']",
                "kmsKeyId requires type AWS_SSE_KMS or GCS_SSE_KMS",
            ),
            Rule(
                "(self.type in ['AWS_CSE', 'AZURE_CSE']) == has(self.masterKey)",
                "masterKey is required for type AWS_CSE or AZURE_CSE, and otherwise forbidden",
                "masterKey",
            ),
        )
    )

    type: Literal["AWS_CSE", "AWS_SSE_S3", "AWS_SSE_KMS", "GCS_SSE_KMS", "AZURE_CSE", "NONE"] = prop(
        "TYPE", required=True
    )
    """Type of client-side (CSE) or server-side (SSE) encryption, or NONE."""
    master_key: SecretKeyReference | None = secret("MASTER_KEY")
    """Secret key that contains the Base64-encoded master key for client-side encryption."""
    kms_key_id: NonEmptyString | None = prop("KMS_KEY_ID")
    """ID of the KMS key. Defaults to the bucket's key."""


class ExternalDirectory(Directory):
    """Settings of the directory table of an external stage."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            directory_rule(
                "autoRefresh", "refreshOnCreate", "notificationIntegration", "notificationIntegrationRef", "awsSnsTopic"
            ),
            at_most_one("notificationIntegration", "notificationIntegrationRef"),
        )
    )

    refresh_on_create: bool | None = prop("REFRESH_ON_CREATE", create_only=True)
    """Refreshes the directory table when the stage is created. Defaults to true."""
    auto_refresh: bool | None = prop("AUTO_REFRESH")
    """Refreshes the directory table on event notifications from the cloud provider."""
    notification_integration: Annotated[Name, Names("INTEGRATION", "use")] | None = prop(
        "NOTIFICATION_INTEGRATION", codec=IntegrationLiteral(), recreate_when=operator.ne
    )
    """Name of the notification integration that reports changes on Google Cloud or Azure. Case-sensitive."""
    notification_integration_ref: Reference | None = ref(
        "QueueNotificationIntegration", resolves_to="notification_integration"
    )
    """Reference to an inbound QueueNotificationIntegration resource. Alternative to notificationIntegration."""
    aws_sns_topic: Annotated[Text, StringConstraints(max_length=2048, pattern=arns.TOPIC)] | None = prop(
        "AWS_SNS_TOPIC", recreate_when=operator.ne
    )
    """ARN of the SNS topic that reports changes on Amazon S3."""


class ExternalStageSpec(RenamableSpec, InSchemaSpec):
    """A Snowflake external stage: a location for files in a cloud storage bucket or container."""

    url: Annotated[
        Text,
        StringConstraints(max_length=4096, pattern=r"^((s3|s3gov|s3china|s3compat|gcs)://[^/]|azure://[^/]+/+[^/])"),
    ] = prop("URL", show="url", codec=_UrlCodec(), recreate_when=_provider_changed, required=True)
    """URL of the files, such as s3://bucket/path/, gcs://bucket/path/ or
    azure://account.blob.core.windows.net/container/. The storage provider cannot be changed in place.
    """
    endpoint: NonEmptyString | None = prop("ENDPOINT", show="endpoint", recreate_when=operator.ne)
    """Host of an S3-compatible storage service. For s3compat:// URLs only."""
    aws_access_point_arn: Annotated[Text, StringConstraints(max_length=2048, pattern=arns.ACCESS_POINT)] | None = prop(
        "AWS_ACCESS_POINT_ARN",
        observe=describe_property("AWS_ACCESS_POINT_ARN", "STAGE_LOCATION"),
        details=(DETAIL,),
        is_default=has_defaults("STAGE_LOCATION", "URL"),
    )
    """ARN of the S3 access point for the files. Removal uses CREATE OR ALTER."""
    storage_integration: Annotated[Name, Names("INTEGRATION", "use")] | None = prop(
        "STORAGE_INTEGRATION", show="storage_integration", codec=Identifier(), details=(DETAIL,)
    )
    """Storage integration that provides access to the files. Removal uses CREATE OR ALTER."""
    storage_integration_ref: StorageIntegrationReference | None = ref(
        StorageIntegrationReference, resolves_to="storage_integration"
    )
    """Reference to a storage integration resource for the cloud of the url. Alternative to storageIntegration."""
    credentials: StageCredentials | None = prop(
        "CREDENTIALS",
        codec=PropertyGroup(StageCredentials),
        observe=_observe_credentials,
        details=(DETAIL,),
        secret=True,
        on_change=True,
        risk=STORED_CREDENTIAL,
    )
    """Cloud credentials for a stage without a storage integration. Removal uses CREATE OR ALTER."""
    encryption: ExternalEncryption | None = prop(
        "ENCRYPTION",
        codec=PropertyGroup(ExternalEncryption),
        reset=Reset(from_spec=lambda _spec: {"TYPE": "NONE"}),
        is_default=lambda observation: observation.row.get("has_encryption_key") != "Y",
    )
    """Encryption of the files. Snowflake does not report these settings."""
    use_privatelink_endpoint: bool | None = prop(
        "USE_PRIVATELINK_ENDPOINT",
        observe=describe_property("USE_PRIVATELINK_ENDPOINT", "PRIVATELINK"),
        details=(DETAIL,),
        reset=set_to(False),
        is_default=has_defaults("PRIVATELINK"),
    )
    """Accesses the files through private connectivity. With a storage integration, set this on the integration instead.
    """
    directory: ExternalDirectory | None = directory(ExternalDirectory)
    """Directory table, which lists the files on the stage."""
    file_format: FileFormatUse | None = file_format()
    """File format of the staged files."""
    comment: Text | None = comment(reset=set_to(""))
    """Comment on the stage."""


_WITHOUT_UNSET = ("storageIntegration", "credentials", "awsAccessPointArn")
_ACCESS_FIELDS = (*_WITHOUT_UNSET, "encryption")


def _needs_create_or_alter(spec: ExternalStageSpec, diff: FieldDiff) -> bool:
    return (diff.reset and diff.name in _WITHOUT_UNSET) or needs_directory_options(spec, diff)


def _replaced_fields(spec: ExternalStageSpec) -> tuple[str, ...]:
    """Return the field that Snowflake removes by itself, because an integration and credentials replace each other."""
    return ("credentials",) if spec.storage_integration else ("storageIntegration",) if spec.credentials else ()


_IS_AMAZON_S3 = "self.url.startsWith('s3') && !self.url.startsWith('s3compat://')"
_HAS_INTEGRATION = "has(self.storageIntegration) || has(self.storageIntegrationRef)"
_HAS_NOTIFICATIONS = "has(self.directory.notificationIntegration) || has(self.directory.notificationIntegrationRef)"

EXTERNAL_STAGE = ObjectKind(
    spec=ExternalStageSpec,
    irrelevant={*STAGE_COLUMNS, "has_encryption_key"},
    operation=Operation.MANAGE_EXTERNAL_ACCESS,
    # An integration limits the locations. Without one, the stage can write to any bucket.
    operation_if=lambda spec: not (spec.storage_integration or spec.storage_integration_ref),
    domain=Domain.SCHEMA,
    type=STAGE,
    health=Health.unchecked(
        "SHOW and DESCRIBE report neither expired credentials nor a failed refresh of its directory table."
    ),
    risk=READER,
    # Dropping an external stage does not delete its files.
    holds_data=False,
    harms=harms.EXTERNAL_STAGE,
    orphan_by_default=True,
    short_names=("xstg",),
    queries=(DESCRIBE,),
    write_only={
        "directory.notificationIntegration": (
            lambda spec: getattr(spec.directory, "notification_integration", None),
            None,
        )
    },
    show=ShowOptions(paginated=False),
    alter=AlterOptions(
        separator=" ",
        create_or_alter=True,
        # Snowflake only accepts changes to these access settings together with the URL.
        set_together={**dict.fromkeys(_ACCESS_FIELDS, ("url",)), "url": _ACCESS_FIELDS},
        inapplicable=_replaced_fields,
        needs_create_or_alter=_needs_create_or_alter,
        rewrite=keep_directory,
    ),
    adoption=Adoption(check=adoption_check("EXTERNAL", "InternalStage")),
    rules=(
        *IN_SCHEMA_RULES,
        at_most_one("storageIntegration", "storageIntegrationRef", "credentials"),
        Rule(
            "!has(self.storageIntegrationRef) || self.storageIntegrationRef.kind == (self.url.startsWith('gcs') ? "
            "'StorageIntegrationGCS' : self.url.startsWith('azure') ? 'StorageIntegrationAzure' : "
            "'StorageIntegrationAWS')",
            "storageIntegrationRef.kind must match the url: StorageIntegrationAWS, StorageIntegrationAzure or "
            "StorageIntegrationGCS",
            "storageIntegrationRef",
        ),
        Rule(
            f"!({_HAS_INTEGRATION}) || !has(self.usePrivatelinkEndpoint)",
            "usePrivatelinkEndpoint cannot be set with a storage integration; set it on the integration",
            "usePrivatelinkEndpoint",
        ),
        Rule(
            "self.url.startsWith('s3compat://') == has(self.endpoint)",
            "endpoint is required for an s3compat:// url, and otherwise forbidden",
            "endpoint",
        ),
        Rule(
            f"!self.url.startsWith('s3compat://') || (!({_HAS_INTEGRATION}) && !has(self.encryption))",
            "an s3compat:// url does not support a storage integration or encryption",
            "url",
        ),
        only_when(
            ("awsAccessPointArn",),
            _IS_AMAZON_S3,
            "awsAccessPointArn requires an Amazon S3 url",
        ),
        Rule(
            "!self.url.startsWith('gcs://') || !has(self.credentials)",
            "a gcs:// url does not support credentials; use a storage integration",
            "credentials",
        ),
        Rule(
            "!has(self.credentials) || (has(self.credentials.azureSasToken) == self.url.startsWith('azure') && "
            "(!self.url.startsWith('s3compat://') || "
            "(has(self.credentials.awsKeyId) && !has(self.credentials.awsToken))))",
            "credentials must match the url: azureSasToken for Azure, aws* fields for Amazon S3, and only awsKeyId "
            "and awsSecretKey for s3compat://",
            "credentials",
        ),
        Rule(
            "!has(self.encryption) || self.encryption.type == 'NONE' || "
            "(self.encryption.type.startsWith('AWS_') && self.url.startsWith('s3')) || "
            "(self.encryption.type.startsWith('GCS_') && self.url.startsWith('gcs')) || "
            "(self.encryption.type.startsWith('AZURE_') && self.url.startsWith('azure'))",
            "encryption.type must match the cloud provider of the url",
            "encryption",
        ),
        Rule(
            f"!has(self.directory) || !has(self.directory.awsSnsTopic) || ({_IS_AMAZON_S3})",
            "awsSnsTopic requires an Amazon S3 url",
            "directory",
        ),
        Rule(
            f"!has(self.directory) || !({_HAS_NOTIFICATIONS}) || self.url.startsWith('gcs') || "
            "self.url.startsWith('azure')",
            "notificationIntegration requires a Google Cloud or Azure url; for Amazon S3, use awsSnsTopic",
            "directory",
        ),
        Rule(
            "!has(self.directory) || !has(self.directory.autoRefresh) || !self.directory.autoRefresh || "
            f"self.url.startsWith('s3') || {_HAS_NOTIFICATIONS}",
            "autoRefresh on Google Cloud or Azure requires notificationIntegration or notificationIntegrationRef",
            "directory",
        ),
    ),
    validate=format_errors,
    verify=NEEDS_CLOUD_ACCOUNT,
)
