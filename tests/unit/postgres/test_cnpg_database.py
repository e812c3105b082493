"""The desired CloudNativePG Database and its progress."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.kube.objects import Object
from freehold.postgres.cnpg_database import DATABASE_FIELDS, EXTENSIONS_ANNOTATION, build_database, database_progress
from freehold.postgres.common import DATABASES
from freehold.postgres.database import DatabaseDefinition
from freehold.postgres.names import DatabaseNames
from freehold.postgres.normal_form import build_merge_patch
from freehold.postgres.objects import ChildOwner
from freehold.postgres.placing import OWNER_UID_LABEL
from tests.unit.postgres.live import merged, patched

OWNER = ChildOwner(DATABASES, "dbs", "orders-app", "d-1")


def entry(**fields: Any) -> DatabaseDefinition:
    return DatabaseDefinition.model_validate({"name": "kv", **fields})


def wanted(
    declared: DatabaseDefinition, live: Object | None = None, *, granted: bool = True, cluster_namespace: str = "dbs"
) -> dict[str, Any]:
    names = DatabaseNames("dbs", "orders-app", "kv", cluster_namespace)
    return build_database(declared, names, "orders", OWNER, live, granted=granted)


def stored(declared: DatabaseDefinition, **spec: Any) -> Object:
    """Return the Database as the API server would store it, with `spec` merged in as a later change."""
    body = merged(wanted(declared), {"metadata": {"resourceVersion": "7", "generation": 2}})
    return Object({**body, "spec": merged(body["spec"], spec)})


def change(declared: DatabaseDefinition, live: Object) -> dict[str, Any] | None:
    return build_merge_patch(DATABASE_FIELDS, wanted(declared, live), live)


def done(live: Object, **status: Any) -> Object:
    return Object({**live.raw, "status": {"applied": True, "observedGeneration": live.generation, **status}})


def test_desired_database_has_owner_and_reclaim_policy() -> None:
    found = wanted(entry(encoding="UTF8", localeCType="C", connectionLimit=5, deletionPolicy="Retain"))
    assert found["spec"] == {
        "cluster": {"name": "orders"},
        "name": "kv",
        "owner": "kv_admin",
        "ensure": "present",
        "databaseReclaimPolicy": "retain",
        "template": "template0",
        "encoding": "UTF8",
        "localeCType": "C",
        "connectionLimit": 5,
    }
    assert found["metadata"]["ownerReferences"][0]["uid"] == "d-1"


def test_owner_is_recorded_in_label_across_namespaces() -> None:
    metadata = wanted(entry(), cluster_namespace="pg")["metadata"]
    assert (metadata["namespace"], metadata["labels"][OWNER_UID_LABEL]) == ("pg", "d-1")
    assert "ownerReferences" not in metadata


@pytest.mark.parametrize(
    "declared",
    [
        entry(),
        entry(extensions=["pg_trgm", "pgcrypto"], schemas=["b", "a"]),
        entry(isTemplate=True, allowConnections=True, connectionLimit=0, tablespace="fast"),
        entry(template="template0", icuLocale="de", localeProvider="icu"),
    ],
)
def test_no_patch_without_drift(declared: DatabaseDefinition) -> None:
    assert change(declared, stored(declared)) is None


def test_undeclared_setting_is_omitted() -> None:
    assert "isTemplate" not in wanted(entry())["spec"]


@pytest.mark.parametrize(
    ("field", "value", "default"),
    [
        ("isTemplate", True, False),
        ("connectionLimit", 5, -1),
        ("tablespace", "fast", "pg_default"),
        ("allowConnections", False, True),
    ],
)
def test_removed_setting_is_reset_to_postgresql_default(field: str, value: Any, default: Any) -> None:
    live = stored(entry(**{field: value}))
    patch = change(entry(), live)
    assert patch is not None
    assert patch["spec"] == {field: default}
    assert change(entry(), patched(live, patch)) is None


def test_patch_contains_only_changed_fields_and_resource_version() -> None:
    live = stored(entry(), owner="stranger")
    assert change(entry(), live) == {"metadata": {"resourceVersion": "7"}, "spec": {"owner": "kv_admin"}}


def test_removed_extension_is_dropped_and_then_unlisted() -> None:
    live = stored(entry(extensions=["pgcrypto", "pg_trgm"]))
    patch = change(entry(extensions=["pg_trgm"]), live)
    assert patch is not None
    assert patch["spec"]["extensions"] == [
        {"name": "pg_trgm", "ensure": "present"},
        {"name": "pgcrypto", "ensure": "absent"},
    ]
    dropping = patched(live, patch)
    assert change(entry(extensions=["pg_trgm"]), dropping) is None
    gone = done(dropping, extensions=[{"name": "pgcrypto", "applied": True}])
    forgotten = change(entry(extensions=["pg_trgm"]), gone)
    assert forgotten is not None
    assert forgotten["spec"]["extensions"] == [{"name": "pg_trgm", "ensure": "present"}]
    assert change(entry(extensions=["pg_trgm"]), patched(gone, forgotten)) is None


def test_extension_is_not_unlisted_based_on_stale_status() -> None:
    live = stored(entry(extensions=["pgcrypto"]))
    patch = change(entry(), live)
    assert patch is not None
    said = done(patched(live, patch), extensions=[{"name": "pgcrypto", "applied": True}], observedGeneration=1)
    assert change(entry(), said) is None


def test_foreign_extension_is_not_dropped_or_changed() -> None:
    theirs = {"name": "vector", "ensure": "present", "version": "0.8"}
    live = stored(entry(extensions=["pgcrypto"]), extensions=[theirs, {"name": "pgcrypto", "ensure": "present"}])
    found = wanted(entry(), live)["spec"]["extensions"]
    assert theirs in found
    assert {"name": "pgcrypto", "ensure": "absent"} in found


def test_removed_schema_is_unlisted_but_not_dropped() -> None:
    live = stored(entry(schemas=["audit", "app"]))
    patch = change(entry(schemas=["app"]), live)
    assert patch is not None
    assert patch["spec"] == {"schemas": [{"name": "app", "ensure": "present", "owner": "kv_admin"}]}


def test_managed_extensions_are_recorded_in_annotation() -> None:
    assert wanted(entry(extensions=["b", "a"]))["metadata"]["annotations"] == {EXTENSIONS_ANNOTATION: "a,b"}


def test_connections_are_disallowed_only_after_privileges_are_granted() -> None:
    declared = entry(allowConnections=False)
    assert "allowConnections" not in wanted(declared, granted=False)["spec"]
    assert wanted(declared)["spec"]["allowConnections"] is False


@pytest.mark.parametrize(
    ("status", "is_done", "message"),
    [
        ({}, False, "waiting for CloudNativePG"),
        ({"applied": True, "observedGeneration": 2}, True, ""),
        ({"applied": True, "observedGeneration": 1}, False, "waiting for CloudNativePG"),
        ({"applied": False, "message": 'role "kv_admin"\n does not exist'}, False, 'role "kv_admin" does not exist'),
        (
            {
                "applied": False,
                "message": "database object reconciliation failed",
                "extensions": [{"name": "vector", "applied": False, "message": "not available"}],
            },
            False,
            "failed; extension vector: not available",
        ),
    ],
)
def test_database_is_done_when_current_generation_is_applied(
    status: dict[str, Any], *, is_done: bool, message: str
) -> None:
    found = database_progress(Object({**stored(entry()).raw, "status": status}))
    assert found.done is is_done
    assert message in found.message


def test_missing_database_is_not_done() -> None:
    assert not database_progress(None).done
