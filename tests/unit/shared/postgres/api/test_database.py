"""Names that a PostgresDatabase may use, and the objects that it claims."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pytest
from pydantic import ValidationError

from freehold.kube.objects import Key
from freehold.postgres.api.database import DATABASE, PostgresDatabaseSpec

RESOURCE = Key("PostgresDatabase", "a", "orders-app")


def spec_of(*databases: Mapping[str, Any]) -> PostgresDatabaseSpec:
    return PostgresDatabaseSpec.model_validate({"clusterRef": {"name": "orders"}, "databases": list(databases)})


def test_database_has_admin_and_rw_roles_and_optional_ro_role() -> None:
    (plain, readable) = spec_of({"name": "app"}, {"name": "web", "readOnlyRole": True, "rwRoleName": "Web$"}).databases
    assert plain.role_fields == {"adminRoleName": "app_admin", "rwRoleName": "app_rw"}
    assert readable.role_fields == {"adminRoleName": "web_admin", "rwRoleName": "Web$", "roRoleName": "web_ro"}


def test_database_and_each_role_are_claimed() -> None:
    spec = spec_of({"name": "app"}, {"name": "web"})
    claimed = DATABASE.claims(spec, RESOURCE, "dbs/orders/1")
    assert {(each.namespace_class, each.fqn) for each in claimed} == {
        ("DATABASE", '"app"'),
        ("DATABASE", '"web"'),
        *(("ROLE", f'"{role}"') for role in ("app_admin", "app_rw", "web_admin", "web_rw")),
    }
    assert list(claimed) == sorted(claimed)
    assert not set(claimed) & set(DATABASE.claims(spec, RESOURCE, "dbs/orders/2"))


@pytest.mark.parametrize(
    ("database", "paths"),
    [
        ({"name": "pg"}, ["adminRoleName", "rwRoleName"]),
        ({"name": "cnpg", "readOnlyRole": True}, ["adminRoleName", "rwRoleName", "roRoleName"]),
        ({"name": "postgres"}, ["name"]),
        ({"name": "template1"}, ["name"]),
        ({"name": "app", "adminRoleName": "postgres"}, ["adminRoleName"]),
        ({"name": "app", "rwRoleName": "streaming_replica"}, ["rwRoleName"]),
        ({"name": "app", "rwRoleName": "cnpg_metrics_exporter"}, ["rwRoleName"]),
        ({"name": "app", "rwRoleName": "public"}, ["rwRoleName"]),
        ({"name": "app", "schemas": ["audit", "public", "pg_temp"]}, ["schemas[1]", "schemas[2]"]),
        ({"name": "a dbname=b"}, ["name"]),
        ({"name": "a\\b"}, ["name"]),
        ({"name": "'a'"}, ["name"]),
        ({"name": "d" * 58}, ["adminRoleName"]),
        ({"name": "d" * 63, "adminRoleName": "a" * 63, "rwRoleName": "b"}, []),
        ({"name": "App_production-2", "rwRoleName": "jo@example.com", "schemas": ["My schema"]}, []),
        ({"name": "pgbouncer"}, []),
        ({"name": "template2", "adminRoleName": "PG_admin"}, []),
    ],
)
def test_reserved_names_are_rejected(database: dict[str, Any], paths: list[str]) -> None:
    errors = DATABASE.validate(spec_of(database))
    assert [each.split(":")[0] for each in errors] == [f"spec.databases[0].{path}" for path in paths]


@pytest.mark.parametrize(
    "databases",
    [
        [{"name": "app", "rwRoleName": "app_admin"}],
        [{"name": "app"}, {"name": "web", "adminRoleName": "app_rw"}],
        [{"name": "app", "adminRoleName": "team"}, {"name": "web", "adminRoleName": "team"}],
    ],
)
def test_duplicate_role_name_is_rejected(databases: list[dict[str, Any]]) -> None:
    (error,) = DATABASE.validate(spec_of(*databases))
    assert "; choose another name" in error


@pytest.mark.parametrize("field", ["name", "adminRoleName", "rwRoleName", "roRoleName"])
def test_name_that_another_encoding_turns_into_a_different_name_is_rejected(field: str) -> None:
    with pytest.raises(ValidationError, match=field):
        spec_of({"name": "app", "encoding": "LATIN1", field: "café".encode().decode("latin-1")})


def test_two_extensions_in_one_item_are_rejected() -> None:
    spec_of({"name": "app", "extensions": ["uuid-ossp", "postgis_raster-3"]})
    with pytest.raises(ValidationError, match="extensions"):
        spec_of({"name": "app", "extensions": ["pgcrypto,citext"]})
