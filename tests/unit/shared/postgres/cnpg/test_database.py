"""The desired CloudNativePG Database and its progress."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.api.annotations import EXTENSIONS_ANNOTATION, OWNER_UID_LABEL
from freehold.kube.objects import Object
from freehold.postgres.api.children import ChildOwner
from freehold.postgres.api.common import DATABASES, DatabaseNames
from freehold.postgres.api.database import DatabaseDefinition
from freehold.postgres.cnpg.database import DATABASE_FIELDS, build_database, database_progress
from freehold.postgres.cnpg.diff import build_merge_patch
from tests.harness.fakes.cnpg.objects import merge_patch, patched

OWNER = ChildOwner(DATABASES, "dbs", "orders-app", "d-1")


def entry(**fields: Any) -> DatabaseDefinition:
    return DatabaseDefinition.model_validate({"name": "kv", **fields})


def desired_database(
    declared: DatabaseDefinition, live: Object | None = None, *, granted: bool = True, cluster_namespace: str = "dbs"
) -> dict[str, Any]:
    names = DatabaseNames("dbs", "orders-app", "kv", cluster_namespace)
    return build_database(declared, names, "orders", OWNER, live, granted=granted)


def stored_database(declared: DatabaseDefinition, **spec: Any) -> Object:
    """Return the Database as the API server would store it, with `spec` merged in as a later change."""
    body = merge_patch(desired_database(declared), {"metadata": {"resourceVersion": "7", "generation": 2}})
    return Object({**body, "spec": merge_patch(body["spec"], spec)})


def patch_for(declared: DatabaseDefinition, live: Object) -> dict[str, Any] | None:
    return build_merge_patch(DATABASE_FIELDS, desired_database(declared, live), live)


def with_applied_status(live: Object, **status: Any) -> Object:
    return Object({**live.raw, "status": {"applied": True, "observedGeneration": live.generation, **status}})


def test_desired_database_has_owner_and_reclaim_policy() -> None:
    result = desired_database(entry(encoding="UTF8", localeCType="C", connectionLimit=5, deletionPolicy="Retain"))
    assert result["spec"] == {
        "isTemplate": False,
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
    assert result["metadata"]["ownerReferences"][0]["uid"] == "d-1"


def test_owner_is_recorded_in_label_across_namespaces() -> None:
    metadata = desired_database(entry(), cluster_namespace="pg")["metadata"]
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
    assert patch_for(declared, stored_database(declared)) is None


def test_undeclared_setting_is_omitted() -> None:
    assert "tablespace" not in desired_database(entry())["spec"]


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
    live = stored_database(entry(**{field: value}))
    patch = patch_for(entry(), live)
    assert patch is not None
    assert patch["spec"] == {field: default}
    assert patch_for(entry(), patched(live, patch)) is None


def test_patch_contains_only_changed_fields_and_resource_version() -> None:
    live = stored_database(entry(), owner="other_role")
    assert patch_for(entry(), live) == {"metadata": {"resourceVersion": "7"}, "spec": {"owner": "kv_admin"}}


def test_removed_extension_is_dropped_and_then_unlisted() -> None:
    live = stored_database(entry(extensions=["pgcrypto", "pg_trgm"]))
    patch = patch_for(entry(extensions=["pg_trgm"]), live)
    assert patch is not None
    assert patch["spec"]["extensions"] == [
        {"name": "pg_trgm", "ensure": "present"},
        {"name": "pgcrypto", "ensure": "absent"},
    ]
    dropping = patched(live, patch)
    assert patch_for(entry(extensions=["pg_trgm"]), dropping) is None
    dropped = with_applied_status(dropping, extensions=[{"name": "pgcrypto", "applied": True}])
    unlist_patch = patch_for(entry(extensions=["pg_trgm"]), dropped)
    assert unlist_patch is not None
    assert unlist_patch["spec"]["extensions"] == [{"name": "pg_trgm", "ensure": "present"}]
    assert patch_for(entry(extensions=["pg_trgm"]), patched(dropped, unlist_patch)) is None


def test_extension_is_not_unlisted_based_on_stale_status() -> None:
    live = stored_database(entry(extensions=["pgcrypto"]))
    patch = patch_for(entry(), live)
    assert patch is not None
    stale = with_applied_status(
        patched(live, patch), extensions=[{"name": "pgcrypto", "applied": True}], observedGeneration=1
    )
    assert patch_for(entry(), stale) is None


def test_extension_options_are_set_and_unset() -> None:
    plain = entry(extensions=["citext"])
    pinned = entry(extensions=["citext"], extensionOptions=[{"name": "citext", "schema": "public", "version": "1.6"}])
    for before, after, options in ((plain, pinned, {"schema": "public", "version": "1.6"}), (pinned, plain, {})):
        patch = patch_for(after, stored_database(before))
        assert patch is not None
        assert patch["spec"]["extensions"] == [{"name": "citext", "ensure": "present", **options}]
        assert patch_for(after, stored_database(after)) is None


def test_foreign_extension_is_not_dropped_or_changed() -> None:
    foreign = {"name": "vector", "ensure": "present", "version": "0.8"}
    live = stored_database(
        entry(extensions=["pgcrypto"]), extensions=[foreign, {"name": "pgcrypto", "ensure": "present"}]
    )
    result = desired_database(entry(), live)["spec"]["extensions"]
    assert foreign in result
    assert {"name": "pgcrypto", "ensure": "absent"} in result


def test_removed_schema_is_unlisted_but_not_dropped() -> None:
    live = stored_database(entry(schemas=["audit", "app"]))
    patch = patch_for(entry(schemas=["app"]), live)
    assert patch is not None
    assert patch["spec"] == {"schemas": [{"name": "app", "ensure": "present", "owner": "kv_admin"}]}


def test_managed_extensions_are_recorded_in_annotation() -> None:
    assert desired_database(entry(extensions=["b", "a"]))["metadata"]["annotations"] == {EXTENSIONS_ANNOTATION: "a,b"}


def test_connections_are_disallowed_only_after_privileges_are_granted() -> None:
    declared = entry(allowConnections=False)
    assert "allowConnections" not in desired_database(declared, granted=False)["spec"]
    assert desired_database(declared)["spec"]["allowConnections"] is False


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
    result = database_progress(Object({**stored_database(entry()).raw, "status": status}))
    assert result.done is is_done
    assert message in result.message


def test_missing_database_is_not_done() -> None:
    assert not database_progress(None).done
