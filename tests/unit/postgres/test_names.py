"""Names of the child objects of a database."""

from __future__ import annotations

from freehold.postgres.names import MAX_NAME_LENGTH, DatabaseNames

HERE = DatabaseNames("dbs", "orders-app", "kv", "dbs")
ABROAD = DatabaseNames("team", "orders-app", "kv", "dbs")


def test_child_names_combine_resource_and_database_name() -> None:
    assert HERE.cnpg_database == "orders-app-kv"
    assert HERE.role_secret("rw") == HERE.application_secret("rw") == "orders-app-kv-rw"
    assert HERE.config_map == "orders-app-kv-config"


def test_names_from_different_namespaces_do_not_collide() -> None:
    other = DatabaseNames("other", "orders-app", "kv", "dbs")
    assert len({each.cnpg_database for each in (HERE, ABROAD, other)}) == 3
    assert len({each.role_secret("admin") for each in (HERE, ABROAD, other)}) == 3


def test_application_secret_has_same_name_in_any_namespace() -> None:
    assert ABROAD.application_secret("rw") == HERE.application_secret("rw")
    assert ABROAD.role_secret("rw") != ABROAD.application_secret("rw")
    assert ABROAD.config_map == HERE.config_map


def test_longest_secret_name_is_valid() -> None:
    names = DatabaseNames("n" * 63, "r" * MAX_NAME_LENGTH, "d" * 30, "dbs")
    assert len(names.role_secret("admin")) <= 253
