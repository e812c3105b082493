"""Names of the child objects of a database."""

from __future__ import annotations

from freehold.postgres.api.common import MAX_NAME_LENGTH, DatabaseNames

SAME_NAMESPACE = DatabaseNames("dbs", "orders-app", "kv", "dbs")
OTHER_NAMESPACE = DatabaseNames("team", "orders-app", "kv", "dbs")


def test_child_names_combine_resource_and_database_name() -> None:
    assert SAME_NAMESPACE.cnpg_database == "orders-app-kv"
    assert SAME_NAMESPACE.role_secret("rw") == SAME_NAMESPACE.application_secret("rw") == "orders-app-kv-rw"
    assert SAME_NAMESPACE.config_map == "orders-app-kv-config"


def test_names_from_different_namespaces_do_not_collide() -> None:
    other = DatabaseNames("other", "orders-app", "kv", "dbs")
    assert len({each.cnpg_database for each in (SAME_NAMESPACE, OTHER_NAMESPACE, other)}) == 3
    assert len({each.role_secret("admin") for each in (SAME_NAMESPACE, OTHER_NAMESPACE, other)}) == 3


def test_application_secret_has_same_name_in_any_namespace() -> None:
    assert OTHER_NAMESPACE.application_secret("rw") == SAME_NAMESPACE.application_secret("rw")
    assert OTHER_NAMESPACE.role_secret("rw") != OTHER_NAMESPACE.application_secret("rw")
    assert OTHER_NAMESPACE.config_map == SAME_NAMESPACE.config_map


def test_longest_secret_name_is_valid() -> None:
    names = DatabaseNames("n" * 63, "r" * MAX_NAME_LENGTH, "d" * 30, "dbs")
    assert len(names.role_secret("admin")) <= 253
