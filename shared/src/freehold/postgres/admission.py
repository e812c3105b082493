from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any

from freehold.kinds.names import Requested
from freehold.kinds.resource import GroupResource
from freehold.kube.objects import Key, Object
from freehold.postgres import consent, effective
from freehold.postgres.cluster import CLUSTER, PostgresClusterSpec, not_admitted
from freehold.postgres.clusterclass import PostgresClusterClassSpec
from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS
from freehold.postgres.database import DATABASE, PostgresDatabaseSpec, cluster_of
from freehold.postgres.effective import Effective, merge


def _nothing(*_: object) -> tuple[str, ...]:
    return ()


@dataclass(frozen=True, slots=True)
class Basis:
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

    path: GroupResource
    of: Callable[[Any, str], Requested]
    required: bool
    faults: Callable[[Any, Key, Object], tuple[str, ...]]
    advice: Callable[[Any, Key, Object], tuple[str, ...]] = _nothing
    refused_change: Callable[[Any, Any, Key, Object], tuple[str, ...]] = _nothing


def missing(requested: Requested) -> str:
    """Format the denial for a resource whose parent does not exist."""
    return f"spec.{requested.field}: there is no {requested.what}: apply that first, or name another one"


def going(requested: Requested) -> str:
    """Format the denial for a resource whose parent is being deleted."""
    return f"spec.{requested.field}: {requested.what} is being deleted: name another one, or wait until it is gone"


def _class_of(spec: PostgresClusterSpec, _namespace: str) -> Requested:
    return Requested(CLUSTER_CLASSES.kind, "", spec.class_, "class")


def _merged(spec: PostgresClusterSpec, class_: Object) -> Effective:
    return merge(class_.parsed(PostgresClusterClassSpec), spec)


def _cluster_faults(spec: PostgresClusterSpec, cluster: Key, class_: Object) -> tuple[str, ...]:
    return effective.faults(_merged(spec, class_), cluster.name)


def _cluster_advice(spec: PostgresClusterSpec, _cluster: Key, class_: Object) -> tuple[str, ...]:
    return effective.advice(_merged(spec, class_))


def _cluster_change(
    old: PostgresClusterSpec, new: PostgresClusterSpec, _cluster: Key, class_: Object
) -> tuple[str, ...]:
    return effective.refused_change(_merged(old, class_), _merged(new, class_))


def _database_faults(spec: PostgresDatabaseSpec, databases: Key, cluster: Object) -> tuple[str, ...]:
    terms = cluster.parsed(PostgresClusterSpec)
    if refusal := not_admitted(terms, cluster.key, databases.namespace):
        return (refusal,)
    refusals = (consent.not_installable(terms, cluster.key, each.extensions) for each in spec.databases)
    return tuple(f"spec.databases[{index}].{each}" for index, each in enumerate(refusals) if each)


BASES: Mapping[str, Basis] = MappingProxyType(
    {
        CLUSTER.name: Basis(
            path=CLUSTER_CLASSES,
            of=_class_of,
            required=True,
            faults=_cluster_faults,
            advice=_cluster_advice,
            refused_change=_cluster_change,
        ),
        DATABASE.name: Basis(path=CLUSTERS, of=cluster_of, required=False, faults=_database_faults),
    }
)
"""By kind."""
