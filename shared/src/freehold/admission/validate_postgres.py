from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any

from freehold.api.common import ResourceRef
from freehold.api.resource import ResourceType
from freehold.kube.objects import Key, Object
from freehold.postgres.api import effective
from freehold.postgres.api.cluster import CLUSTER, PostgresClusterSpec, extension_denial, namespace_denial
from freehold.postgres.api.cluster_class import PostgresClusterClassSpec
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS
from freehold.postgres.api.database import DATABASE, PostgresDatabaseSpec, referenced_cluster
from freehold.postgres.api.effective import EffectiveSpec, merge_with_class


def _no_messages(*_: object) -> tuple[str, ...]:
    return ()


@dataclass(frozen=True, slots=True)
class ParentCheck:
    """Checks of a PostgreSQL spec against its parent: a cluster's class, or a database's cluster.

    Admission, the CLI and the reconcilers share these checks. `validate`, `warnings` and `validate_update` take the
    spec, the key of the resource and the parent, and return one message per problem. They raise
    `pydantic.ValidationError` if the parent's spec is unreadable.

    Attributes:
        path: Resource type of the parent.
        reference: Returns the reference to the parent, given the spec and its namespace.
        required: If true, the resource cannot be created before its parent. Otherwise it waits for the parent.
        validate: Returns validation errors.
        warnings: Returns warnings about settings that are valid but probably wrong.
        validate_update: Returns errors for forbidden updates. Takes the old spec as an additional first argument.
    """

    path: ResourceType
    reference: Callable[[Any, str], ResourceRef]
    required: bool
    validate: Callable[[Any, Key, Object], tuple[str, ...]]
    warnings: Callable[[Any, Key, Object], tuple[str, ...]] = _no_messages
    validate_update: Callable[[Any, Any, Key, Object], tuple[str, ...]] = _no_messages


def format_parent_missing(reference: ResourceRef) -> str:
    """Format the denial for a resource whose parent does not exist."""
    return f"spec.{reference.field}: there is no {reference.display_name}: apply that first, or name another one"


def format_parent_deleting(reference: ResourceRef) -> str:
    """Format the denial for a resource whose parent is being deleted."""
    return (
        f"spec.{reference.field}: {reference.display_name} is being deleted: name another one, or wait until it is gone"
    )


def _class_reference(spec: PostgresClusterSpec, _namespace: str) -> ResourceRef:
    return ResourceRef(CLUSTER_CLASSES.kind, "", spec.class_, "class")


def _effective_settings(spec: PostgresClusterSpec, class_: Object) -> EffectiveSpec:
    return merge_with_class(class_.parsed(PostgresClusterClassSpec), spec)


def _validate_cluster(spec: PostgresClusterSpec, cluster: Key, class_: Object) -> tuple[str, ...]:
    return effective.effective_errors(_effective_settings(spec, class_), cluster.name)


def _cluster_warnings(spec: PostgresClusterSpec, _cluster: Key, class_: Object) -> tuple[str, ...]:
    return effective.effective_warnings(_effective_settings(spec, class_))


def _validate_cluster_update(
    old: PostgresClusterSpec, new: PostgresClusterSpec, _cluster: Key, class_: Object
) -> tuple[str, ...]:
    return effective.update_errors(_effective_settings(old, class_), _effective_settings(new, class_))


def _validate_database(spec: PostgresDatabaseSpec, key: Key, cluster: Object) -> tuple[str, ...]:
    cluster_spec = cluster.parsed(PostgresClusterSpec)
    if denial := namespace_denial(cluster_spec, cluster.key, key.namespace):
        return (denial,)
    denials = (extension_denial(cluster_spec, cluster.key, each.extensions) for each in spec.databases)
    return tuple(f"spec.databases[{index}].{each}" for index, each in enumerate(denials) if each)


PARENT_CHECKS: Mapping[str, ParentCheck] = MappingProxyType(
    {
        CLUSTER.name: ParentCheck(
            path=CLUSTER_CLASSES,
            reference=_class_reference,
            required=True,
            validate=_validate_cluster,
            warnings=_cluster_warnings,
            validate_update=_validate_cluster_update,
        ),
        DATABASE.name: ParentCheck(
            path=CLUSTERS, reference=referenced_cluster, required=False, validate=_validate_database
        ),
    }
)
"""By kind."""
