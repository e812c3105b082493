"""The part of the role script that sets the registry up."""

from __future__ import annotations

from collections.abc import Iterator

from freehold.base import sql
from freehold.snowflake.provider.config import RegistrySpec


def render_setup(registry: RegistrySpec, user: str | None) -> Iterator[str]:
    """Yield the lines of the script. `user` is the user of the ProviderConfig that declares the registry."""
    role, database, schema = (sql.identifier(*each) for each in ([registry.role], [registry.database], registry.parts))
    yield "-- Creates the registry, which gives each object one owner across clusters. Set it as spec.registry."
    yield "-- Grant its role only to the user of that ProviderConfig, and never to another role."
    yield f"CREATE ROLE IF NOT EXISTS {role};"
    yield f"CREATE DATABASE IF NOT EXISTS {database};"
    yield f"CREATE SCHEMA IF NOT EXISTS {schema} WITH MANAGED ACCESS;"
    yield f"GRANT USAGE ON DATABASE {database} TO ROLE {role};"
    yield f"GRANT USAGE, CREATE VIEW ON SCHEMA {schema} TO ROLE {role};"
    if user is not None:
        yield f"GRANT ROLE {role} TO USER {sql.identifier(user)};"
