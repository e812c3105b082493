"""Cluster settings that a class provides and a cluster may override, and pod scheduling models."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import ConfigDict, Field, StringConstraints

from freehold.api.model import Model
from freehold.api.resource import Rule, with_cel_rules
from freehold.api.text import Content, Text
from freehold.base.quantity import Quantity
from freehold.postgres.api import versions
from freehold.postgres.api.common import LocalReference, StringMap, positive_quantity_rule

ResourceQuantities = Annotated[dict[str, Quantity], Field(max_length=50), Content.TEXT]

Version = Annotated[Text, StringConstraints(pattern=r"^[0-9]+(\.[0-9]+)?$", max_length=8)]
"""A major version, optionally with a minor version."""


class ResourceClaim(Model):
    """A claim for a device."""

    name: Annotated[str, StringConstraints(min_length=1, max_length=63), Content.KUBERNETES_NAME]
    """Name of the claim."""
    request: Annotated[Text, StringConstraints(max_length=63)] | None = None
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
    schedule: Annotated[Text, StringConstraints(pattern=r"^(\S+\s+){4}\S+$", max_length=128)] | None = None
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
    storage: Annotated[Quantity, Content.TEXT] | None = None
    """Size of each server's volume. It can only grow."""
    wal_storage: Annotated[Quantity, Content.TEXT] | None = None
    """Size of a volume of its own for the write-ahead log of each server. It can be added later, can only grow, and
    can't be removed."""
    postgres_version: Version | None = None
    """Version of PostgreSQL: `17` for its latest minor release, or `17.6`."""
    postgres_image: Annotated[Text, StringConstraints(min_length=1, max_length=512)] | None = None
    """Image in place of CloudNativePG's own for that version. It has a tag, whose major version is that one."""
    image_pull_secrets: Annotated[list[LocalReference], Field(max_length=50)] | None = None
    """Secrets that images are pulled with, in the cluster's namespace."""
    resources: ResourceRequirements | None = None
    """What each server gets of its node."""
    postgresql_config: StringMap | None = None
    """Parameters of PostgreSQL (postgresql.conf). CloudNativePG sets some itself; those are refused."""
    pg_hba: (
        Annotated[list[Annotated[Text, StringConstraints(min_length=1, max_length=4096)]], Field(max_length=200)] | None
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
        f"!has(self.postgresImage) || self.postgresImage.matches(r'{versions.IMAGE_PATTERN}')",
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


LabelKey = Annotated[Text, StringConstraints(min_length=1, max_length=317)]
LabelKeys = Annotated[list[LabelKey], Field(max_length=100)]


class Toleration(Model):
    """A taint that is put up with."""

    key: LabelKey | None = None
    """Key of the taint; without one, all keys, with operator Exists."""
    operator: Literal["Exists", "Equal"] | None = None
    """Whether the taint's value counts. By default it does."""
    value: Annotated[Text, StringConstraints(max_length=63)] | None = None
    """The taint's value."""
    effect: Literal["NoSchedule", "PreferNoSchedule", "NoExecute"] | None = None
    """Effect of the taint; by default any."""
    toleration_seconds: int | None = None
    """How long NoExecute is put up with; by default for ever."""


class NodeRequirement(Model):
    """One requirement on a label or field."""

    key: LabelKey
    """The label or field."""
    operator: Literal["In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"]
    """How its value is compared."""
    values: Annotated[list[Annotated[Text, StringConstraints(max_length=253)]], Field(max_length=100)] | None = None
    """What it is compared with."""


NodeRequirements = Annotated[list[NodeRequirement], Field(max_length=50)]


class NodeSelectorTerm(Model):
    """Requirements on a node that must all hold."""

    match_expressions: NodeRequirements | None = None
    """Of its labels."""
    match_fields: NodeRequirements | None = None
    """Of its fields."""


class RequiredNodes(Model):
    """Nodes that alone will do."""

    node_selector_terms: Annotated[list[NodeSelectorTerm], Field(min_length=1, max_length=50)]
    """Terms of which one must hold."""


class PreferredNodes(Model):
    """Nodes that are preferred."""

    weight: int = Field(ge=1, le=100)
    """How much."""
    preference: NodeSelectorTerm
    """Which ones."""


class NodeAffinity(Model):
    """Nodes that are required or preferred."""

    required_during_scheduling_ignored_during_execution: RequiredNodes | None = None
    """Nodes that alone will do."""
    preferred_during_scheduling_ignored_during_execution: (
        Annotated[list[PreferredNodes], Field(max_length=50)] | None
    ) = None
    """Nodes that are preferred."""


class Affinity(Model):
    """Nodes for the servers, and how far these keep from one another."""

    enable_pod_anti_affinity: bool | None = None
    """Whether servers keep away from one another. By default they do."""
    topology_key: LabelKey | None = None
    """Label of nodes within whose values they keep away; by default kubernetes.io/hostname."""
    pod_anti_affinity_type: Literal["preferred", "required"] | None = None
    """Whether a server waits where that can't be had. By default it doesn't."""
    node_selector: StringMap | None = None
    """Labels that nodes must have."""
    node_affinity: NodeAffinity | None = None
    """Nodes that are required or preferred."""
    tolerations: Annotated[list[Toleration], Field(max_length=50)] | None = None
    """Taints of nodes that are put up with."""


class PodRequirement(Model):
    """One requirement on a label of a pod."""

    key: LabelKey
    """The label."""
    operator: Literal["In", "NotIn", "Exists", "DoesNotExist"]
    """How its value is compared."""
    values: Annotated[list[Annotated[Text, StringConstraints(max_length=63)]], Field(max_length=100)] | None = None
    """What it is compared with."""


class PodSelector(Model):
    """A label selector for pods."""

    match_labels: StringMap | None = None
    """Exact values."""
    match_expressions: Annotated[list[PodRequirement], Field(max_length=50)] | None = None
    """Requirements that must all hold."""


class TopologySpread(Model):
    """How evenly servers are spread."""

    max_skew: int = Field(ge=1)
    """By how many they may differ."""
    topology_key: LabelKey
    """Label of nodes over whose values they are spread."""
    when_unsatisfiable: Literal["DoNotSchedule", "ScheduleAnyway"]
    """Whether a server waits where that can't be had."""
    label_selector: PodSelector | None = None
    """Pods that are counted."""
    match_label_keys: LabelKeys | None = None
    """Labels by whose values pods are counted apart."""
    min_domains: int | None = Field(default=None, ge=1)
    """How many values there must be at least."""
    node_affinity_policy: Literal["Honor", "Ignore"] | None = None
    """Whether only nodes count that the servers may run on. By default so."""
    node_taints_policy: Literal["Honor", "Ignore"] | None = None
    """Whether nodes count whose taints aren't put up with. By default they do."""
