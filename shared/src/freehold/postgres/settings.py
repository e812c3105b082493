"""Cluster settings that a class provides and a cluster may override, and pod scheduling models."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import ConfigDict, Field, StringConstraints

from freehold.kinds.model import Model
from freehold.kinds.resource import Rule, with_cel_rules
from freehold.postgres import images
from freehold.postgres.common import LocalReference, StringMap, positive_quantity_rule
from freehold.postgres.quantities import Quantity

ResourceQuantities = Annotated[dict[str, Quantity], Field(max_length=50)]

Version = Annotated[str, StringConstraints(pattern=r"^[0-9]+(\.[0-9]+)?$", max_length=8)]
"""A major version, optionally with a minor version."""


class ResourceClaim(Model):
    """A claim for a device."""

    name: Annotated[str, StringConstraints(min_length=1, max_length=63)]
    """Name of the claim."""
    request: Annotated[str, StringConstraints(max_length=63)] | None = None
    """Which of its requests; by default all."""


class ResourceRequirements(Model):
    """Compute resources of each instance."""

    requests: ResourceQuantities | None = None
    """What is set aside for it."""
    limits: ResourceQuantities | None = None
    """What it can't exceed."""
    claims: Annotated[list[ResourceClaim], Field(max_length=50)] | None = None
    """Devices that it uses."""


class PoolerSettings(Model):
    """Enables PgBouncer connection poolers. Unset fields are inherited from the class."""

    enabled: bool | None = None
    """Whether there are any. By default not."""
    read_write: bool | None = None
    """Whether there is one to the primary. By default there is."""
    read_only: bool | None = None
    """Whether there is one to the standbys. By default there is wherever there are standbys."""


class BackupSchedule(Model):
    """Backup schedule. Unset fields are inherited from the class."""

    enabled: bool | None = None
    """Whether any are taken. By default not."""
    schedule: Annotated[str, StringConstraints(pattern=r"^(\S+\s+){4}\S+$", max_length=128)] | None = None
    """When, as a cron expression of five fields, in UTC: `0 2 * * *` is every night at two."""


class SynchronousReplication(Model):
    """Synchronous replication settings."""

    method: Literal["any", "first"] = "any"
    """Whether any of the standbys will do, or the first ones in their order."""
    number: int = Field(ge=0, le=9)
    """How many standbys a commit waits for; fewer than there are instances. 0 for none, whatever the class says."""
    data_durability: Literal["required", "preferred"] = "required"
    """What happens while there are too few standbys: commits wait, or do with those that there are."""


class ClusterSettings(Model):
    """Settings shared by clusters and classes."""

    instances: int | None = Field(default=None, ge=1, le=10)
    """Number of servers: one primary, the others its standbys."""
    storage: Quantity | None = None
    """Size of each server's volume. It can only grow."""
    wal_storage: Quantity | None = None
    """Size of a volume of its own for the write-ahead log of each server. It can be added later, can only grow, and
    can't be removed."""
    postgres_version: Version | None = None
    """Version of PostgreSQL: `17` for its latest minor release, or `17.6`."""
    postgres_image: Annotated[str, StringConstraints(min_length=1, max_length=512)] | None = None
    """Image in place of CloudNativePG's own for that version. It has a tag, whose major version is that one."""
    image_pull_secrets: Annotated[list[LocalReference], Field(max_length=50)] | None = None
    """Secrets that images are pulled with, in the cluster's namespace."""
    resources: ResourceRequirements | None = None
    """What each server gets of its node."""
    postgresql_config: StringMap | None = None
    """Parameters of PostgreSQL (postgresql.conf). CloudNativePG sets some itself; those are refused."""
    pg_hba: (
        Annotated[list[Annotated[str, StringConstraints(min_length=1, max_length=4096)]], Field(max_length=200)] | None
    ) = Field(default=None, alias="pgHBA")
    """Lines of pg_hba.conf: who may connect from where, and how they prove who they are. They come before
    CloudNativePG's own last line."""
    connection_pooler: PoolerSettings | None = None
    """Connection poolers in front of the cluster. How they are set up is the class's matter."""
    backup: BackupSchedule | None = None
    """Backups. Where they go is the class's matter."""
    synchronous_replication: SynchronousReplication | None = None
    """Standbys that commits wait for. By default none."""


SETTINGS_RULES = (
    positive_quantity_rule("storage"),
    positive_quantity_rule("walStorage"),
    Rule(
        f"!has(self.postgresImage) || self.postgresImage.matches(r'{images.IMAGE_PATTERN}')",
        "postgresImage must be an image with a tag, such as ghcr.io/cloudnative-pg/postgresql:17.6; a digest may "
        "follow, and a scheme (https://) doesn't belong to it",
        "postgresImage",
    ),
    Rule(
        "!has(self.postgresImage) || !self.postgresImage.matches(':latest(@|$)')",
        "postgresImage can't have the tag latest, which doesn't tell the version: use a tag such as 17.6",
        "postgresImage",
    ),
    Rule(
        "!has(self.postgresImage) || !has(self.postgresVersion) || self.postgresImage.matches("
        "'^[^@]*:' + self.postgresVersion.split('.')[0] + '([-._A-Za-z][^/@]*)?(@.*)?$')",
        "postgresImage has a tag of another major version than postgresVersion: set both to the same one",
        "postgresImage",
    ),
)


def settings_model_config(*rules: Rule) -> ConfigDict:
    """Return the pydantic config for a nested settings model, with the common CEL rules plus `rules`."""
    return ConfigDict(json_schema_extra=with_cel_rules(*SETTINGS_RULES, *rules))
