"""Prepare a spec for planning, for the reconciler and `freehold plan`: resolve references and Secrets, then hash it."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Protocol

from freehold.api.common import ResourceRef, SecretKeyReference
from freehold.api.reasons import Reason
from freehold.base.large_inputs import without_blocking
from freehold.catalog.resolve import Unresolved, resolve
from freehold.kube.getter import ResourceGetter
from freehold.kube.objects import Object
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.references import (
    find_references,
    find_secret_references,
    with_resolved_names,
    with_secret_values,
)
from freehold.snowflake.model.secrets import SecretInput
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.planner import hashes
from freehold.snowflake.planner.diff import required_detail_queries
from freehold.snowflake.planner.validation import validate_resolved_references


class DependencyReader(Protocol):
    """Reads the dependencies of one resource. A method raises the caller's own error if a dependency is unusable."""

    @property
    def get(self) -> ResourceGetter:
        """Reads the parents and the ProviderConfig of a referenced resource."""

    async def read_referenced(self, ref: ResourceRef) -> Object:
        """Return a referenced resource."""

    async def read_secret(self, reference: SecretKeyReference) -> SecretInput:
        """Return the value of a Secret key."""


class PrepareError(Exception):
    """A dependency was read, but its name or value cannot be used."""

    def __init__(self, reason: Reason, message: str) -> None:
        super().__init__(message)
        self.reason = reason


@dataclass(frozen=True, slots=True)
class PreparedSpec:
    """A spec that is ready for planning, with the names of referenced objects and the values of Secrets filled in.

    `field_hashes` cover the resolved values.
    """

    spec: SnowflakeSpec
    field_hashes: Mapping[str, str]
    detail_queries: frozenset[str]


async def prepare_spec(
    kind: Kind, namespace: str, spec: SnowflakeSpec, tracked: Collection[str], reader: DependencyReader
) -> PreparedSpec:
    """Resolve the references and Secrets of a spec. An observe-only resource sends nothing, so it reads no Secrets.

    Args:
        tracked: Names of the fields that have been applied.

    Raises:
        PrepareError: A referenced resource has no resolvable name, or a name or value is invalid for its field.
    """
    references = await without_blocking(partial(find_references, spec, namespace), spec)
    if names := {ref.field: await _name_parts(ref, reader) for ref in references}:
        spec = with_resolved_names(spec, names)
        if errors := validate_resolved_references(kind, spec):
            raise PrepareError(Reason.VALIDATION_FAILED, "; ".join(errors))
    secrets = () if spec.management_policies.observe_only else find_secret_references(spec)
    if values := {each: await reader.read_secret(each) for each in secrets}:
        try:
            spec = with_secret_values(spec, values)
        except ValueError as error:
            raise PrepareError(Reason.DEPENDENCY_NOT_READY, str(error)) from None
    field_hashes = await without_blocking(partial(hashes.field_hashes, kind, spec), spec)
    queries = await without_blocking(partial(required_detail_queries, kind, spec, tracked), spec)
    return PreparedSpec(spec, field_hashes, queries)


async def _name_parts(ref: ResourceRef, reader: DependencyReader) -> tuple[str, ...]:
    kind, resource = KINDS[ref.kind], await reader.read_referenced(ref)
    spec = await without_blocking(partial(kind.spec.model_validate, resource.spec), resource.spec)
    outcome = await resolve(kind, ref.namespace, spec, reader.get)
    if isinstance(outcome, Unresolved):
        raise PrepareError(Reason.DEPENDENCY_NOT_READY, str(outcome))
    return outcome.parts
