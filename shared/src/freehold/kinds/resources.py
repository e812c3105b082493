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
from freehold.kinds.utility.declaration import Declared, Utility
from freehold.kinds.utility.fieldexport import FIELD_EXPORT
from freehold.kinds.utility.sqlstatement import SQL_STATEMENT
from freehold.postgres.cluster import CLUSTER
from freehold.postgres.clusterclass import CLUSTER_CLASS
from freehold.postgres.database import DATABASE

UTILITIES: Mapping[str, Utility] = MappingProxyType(
    {each.name: each for each in (FIELD_EXPORT, SQL_STATEMENT, CLUSTER_CLASS, CLUSTER, DATABASE)}
)
"""Custom kinds by name."""

DECLARED: Mapping[str, Declared] = MappingProxyType({**KINDS, **UTILITIES})
"""Snowflake kinds and custom kinds by name."""

RESOURCES: tuple[Resource, ...] = (
    CLAIM,
    PROVIDER_CONFIG,
    *(each.resource for each in DECLARED.values()),
)
"""All custom resources, including Claim and ProviderConfig."""
