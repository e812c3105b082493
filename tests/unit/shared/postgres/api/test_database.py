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
        ({"name": "app", "adminRoleName": "pgbouncer"}, ["adminRoleName"]),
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


@pytest.mark.parametrize(
    ("options", "fields"),
    [
        ({"name": "citext", "schema": "audit", "version": "1.6"}, []),
        ({"name": "citext", "schema": "public"}, []),
        ({"name": "citext", "schema": "pg_catalog"}, ["schema"]),
        ({"name": "dblink"}, ["name"]),
    ],
)
def test_extension_options_refer_to_declared_extension_and_schema(options: dict[str, str], fields: list[str]) -> None:
    entry = {"name": "app", "schemas": ["audit"], "extensions": ["citext"], "extensionOptions": [options]}
    errors = DATABASE.validate(spec_of(entry))
    assert [each.split(":")[0] for each in errors] == [
        f"spec.databases[0].extensionOptions[0].{each}" for each in fields
    ]


@pytest.mark.parametrize(
    ("settings", "problem"),
    [
        ({"name": "app-kv-password.rw"}, "are reserved"),
        ({"name": "taken"}, "already used"),
        ({"labels": {"cnpg.io/reload": "true"}}, "is reserved"),
        ({"labels": {"freehold.dev/owner-uid": "other"}}, "is reserved"),
        ({"labels": {"app.kubernetes.io/managed-by": "me"}}, "is reserved"),
        ({"labels": {"a b": "c"}}, "not a valid label key"),
        ({"templates": {"../URL": "text"}}, "not a valid key"),
        ({"templates": {"password": "text"}}, "standard key"),
        ({"templates": {"URL": "$(password.__class__)"}}, "unknown variable"),
        ({"templates": {"A": "text", "B": "$(A)"}}, "unknown variable"),
        ({"templates": {"URL": "$(host"}}, "without a closing parenthesis"),
        ({"templates": {"URL": "$($(host))"}}, "without a closing parenthesis"),
        ({"templates": {"URL": "$(uri)" * 17}}, "17 references"),
    ],
)
def test_invalid_secret_settings_are_rejected(settings: dict[str, Any], problem: str) -> None:
    valid = {"name": "taken", "labels": {"app.kubernetes.io/name": "shop"}, "templates": {"URL": "$$($(host))"}}
    (error,) = DATABASE.validate(spec_of({"name": "app", "secrets": {"admin": valid, "rw": settings}}))
    assert error.startswith(f"spec.databases[0].secrets.rw.{next(iter(settings))}: ")
    assert problem in error
