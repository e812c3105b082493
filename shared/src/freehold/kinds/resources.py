"""Registry of all custom resources, and helpers for disabled kinds.

It combines the Snowflake kinds with the custom kinds, such as the PostgreSQL ones. A kind that the installation has
disabled is not watched, admitted or reconciled.
"""

from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType

from freehold.claims import CLAIM
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.registry import KINDS
from freehold.kinds.resource import Resource
from freehold.kinds.utility.declaration import CustomKind, DeclaredKind
from freehold.kinds.utility.fieldexport import FIELD_EXPORT
from freehold.kinds.utility.sqlstatement import SQL_STATEMENT
from freehold.postgres.cluster import CLUSTER
from freehold.postgres.clusterclass import CLUSTER_CLASS
from freehold.postgres.database import DATABASE

CUSTOM_KINDS: Mapping[str, CustomKind] = MappingProxyType(
    {each.name: each for each in (FIELD_EXPORT, SQL_STATEMENT, CLUSTER_CLASS, CLUSTER, DATABASE)}
)
"""Custom kinds by name."""

DECLARED_KINDS: Mapping[str, DeclaredKind] = MappingProxyType({**KINDS, **CUSTOM_KINDS})
"""Snowflake kinds and custom kinds by name."""

RESOURCES: tuple[Resource, ...] = (
    CLAIM,
    PROVIDER_CONFIG,
    *(each.resource for each in DECLARED_KINDS.values()),
)
"""All custom resources, including Claim and ProviderConfig."""
