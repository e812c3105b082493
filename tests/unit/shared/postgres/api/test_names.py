"""Names of the child objects of a database."""

from __future__ import annotations

import re
from itertools import product

from freehold.postgres.api.common import MAX_NAME_LENGTH, DatabaseNames, name_part

SAME_NAMESPACE = DatabaseNames("dbs", "orders-app", "kv", "dbs")
OTHER_NAMESPACE = DatabaseNames("team", "orders-app", "kv", "dbs")


def test_child_names_combine_resource_and_database_name() -> None:
    assert SAME_NAMESPACE.cnpg_database == "orders-app-kv"
    assert SAME_NAMESPACE.role_secret("rw") == "orders-app-kv-password.rw"
    assert SAME_NAMESPACE.application_secret("rw") == "orders-app-kv-rw"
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
    names = DatabaseNames("n" * 63, "r" * MAX_NAME_LENGTH, "d" * 63, "dbs")
    assert len(names.role_secret(f"role.{name_part('r' * 63)}")) <= 253


def test_underscores_become_dots() -> None:
    assert DatabaseNames("a", "shop", "app_production", "a").application_secret("rw") == "shop-app.production-rw"


def test_any_names_give_valid_and_distinct_child_names() -> None:
    databases = (
        *("c", "b-c", "b_c", "b.c", "b__c", "B_c", "_b_c", "b_c_", "b", "rw", "c_rw", "日本", "語", "a=b://c", "1"),
        *(name_part("b-c").replace(".", "_"), name_part("日本"), "d" * 62, "d" * 63, "d" * 33 + "-" + "d" * 9),
    )
    secrets, cnpg_databases = [], []
    for namespace, resource, database in product(("dbs", "a", "a-b"), ("a", "a-b", "a-b-c", "c"), databases):
        names = DatabaseNames(namespace, resource, database, "dbs")
        cnpg_databases.append(names.cnpg_database)
        secrets += [names.role_secret("rw"), *([] if names.cross_namespace else [names.application_secret("rw")])]
    for listed in (secrets, cnpg_databases):
        assert len(set(listed)) == len(listed)
        assert all(re.fullmatch("[a-z0-9]([-a-z0-9]*[a-z0-9])?", part) for each in listed for part in each.split("."))
