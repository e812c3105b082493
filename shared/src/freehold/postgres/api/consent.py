from __future__ import annotations

from collections.abc import Iterable

from freehold.kube.objects import Key
from freehold.postgres.api.cluster import PostgresClusterSpec
from freehold.postgres.api.database import DATABASE_CLASS

ALWAYS_ALLOWED_EXTENSIONS = frozenset(
    {
        *("btree_gin", "btree_gist", "citext", "cube", "dict_int", "fuzzystrmatch", "hstore", "intarray", "isn", "lo"),
        *("ltree", "pg_trgm", "pgcrypto", "plpgsql", "seg", "tablefunc", "tcn", "tsm_system_rows", "tsm_system_time"),
        *("unaccent", "uuid-ossp", "pg_stat_statements"),
    }
)
"""Extensions that every cluster allows.

All but pg_stat_statements are trusted, so a database owner could install them anyway (see "Additional Supplied Modules
and Extensions"). pg_stat_statements does not reveal one role's queries to another.
"""


def extension_denial(spec: PostgresClusterSpec, cluster: Key, extensions: Iterable[str] | None) -> str | None:
    """Return the reason the cluster does not allow these extensions, or None."""
    denied = sorted(set(extensions or ()).difference(ALWAYS_ALLOWED_EXTENSIONS, spec.allowed_extensions or ()))
    remedy = "take that out, or ask who runs the cluster to list it in its spec.allowedExtensions"
    return f"extensions: {cluster} doesn't allow {', '.join(denied)}: {remedy}" if denied else None


def adoption_denial(
    spec: PostgresClusterSpec, cluster: Key, namespace: str, keys: Iterable[tuple[str, str]]
) -> str | None:
    """Return the reason a PostgresDatabase may not adopt these databases and roles, or None.

    Args:
        namespace: Namespace of the PostgresDatabase. The cluster's own namespace needs no permission, because it has
            the superuser password.
        keys: (namespace class, name) of each database or role.
    """
    allowed = [each for each in spec.allowed_adoptions or () if each.namespace == namespace]
    denied = [
        f"{class_.lower()} {name}"
        for class_, name in keys
        if not any(name in ((each.databases if class_ == DATABASE_CLASS else each.roles) or ()) for each in allowed)
    ]
    if namespace == cluster.namespace or not denied:
        return None
    remedy = "choose other names, or ask who runs the cluster to list these in its spec.allowedAdoptions"
    return f"adoptionPolicy: {cluster} doesn't let namespace {namespace} adopt {', '.join(denied)}: {remedy}"
