"""Role Secrets and ConfigMaps for applications, in the cluster's namespace and in other namespaces."""

from __future__ import annotations

import base64
from typing import Any

import pytest

from freehold.api.annotations import OWNER_UID_LABEL
from freehold.kube.objects import Object
from freehold.postgres.api.children import ChildOwner
from freehold.postgres.api.common import DATABASES, DatabaseNames
from freehold.postgres.api.database import DatabaseDefinition
from freehold.postgres.cnpg.diff import build_merge_patch
from freehold.postgres.cnpg.secrets import (
    COPY_FIELDS,
    Hosts,
    build_application_secret,
    build_cnpg_copy,
    build_database_config_map,
    build_role_secret,
    check_secret,
    cnpg_secret_name,
    is_rotation_due,
    rotation_patch,
)
from tests.harness.fakes.cnpg.objects import merge_patch, patched

OWNER = ChildOwner(DATABASES, "team", "app", "d-1")
SAME_NAMESPACE, OTHER_NAMESPACE = DatabaseNames("team", "app", "kv", "team"), DatabaseNames("team", "app", "kv", "pg")
EXTERNAL_SECRETS = {"externalAdminSecretRef": {"name": "mine-admin"}, "externalRWSecretRef": {"name": "mine-rw"}}


def entry(**fields: Any) -> DatabaseDefinition:
    return DatabaseDefinition.model_validate({"name": "kv", **fields})


RW, HOSTS = entry().role_secrets[1], Hosts("orders-rw.pg.svc")


def stored(body: dict[str, Any]) -> Object:
    return Object(merge_patch(body, {"metadata": {"resourceVersion": "7", "uid": "s-1"}}))


def decoded(body: Any, key: str) -> str:
    return base64.b64decode(body["data"][key]).decode()


def test_secret_has_username_password_and_reload_label() -> None:
    body = build_role_secret(SAME_NAMESPACE, RW, "s3cret", OWNER)
    assert (decoded(body, "username"), decoded(body, "password")) == ("kv_rw", "s3cret")
    assert body["metadata"]["labels"]["cnpg.io/reload"] == "true"
    assert body["metadata"]["name"] == "app-kv-password.rw"


def test_application_in_other_namespace_gets_synced_copy() -> None:
    source = stored(build_role_secret(OTHER_NAMESPACE, RW, "s3cret", OWNER))
    assert source.namespace == "pg"
    assert source.labels[OWNER_UID_LABEL] == "d-1"
    copy = stored(build_application_secret(source, OTHER_NAMESPACE, RW, HOSTS, OWNER))
    assert (copy.namespace, copy.name) == ("team", "app-kv-rw")
    assert copy.raw["data"].items() >= source.raw["data"].items()
    rotated = patched(source, rotation_patch(source, "0ther", "1"))
    patch = build_merge_patch(COPY_FIELDS, build_application_secret(rotated, OTHER_NAMESPACE, RW, HOSTS, OWNER), copy)
    assert patch is not None
    assert list(patch["data"]) == ["jdbc-uri", "password", "uri"]
    assert (
        build_merge_patch(COPY_FIELDS, build_application_secret(source, OTHER_NAMESPACE, RW, HOSTS, OWNER), copy)
        is None
    )


@pytest.mark.parametrize(
    ("names", "name"), [(SAME_NAMESPACE, "mine-rw"), (OTHER_NAMESPACE, OTHER_NAMESPACE.role_secret("rw"))]
)
def test_external_secret_is_used_directly_or_copied_to_cluster_namespace(names: DatabaseNames, name: str) -> None:
    assert cnpg_secret_name(entry(passwordConfig=EXTERNAL_SECRETS).role_secrets[1], names) == name


def test_read_only_role_without_external_secret_gets_generated_password() -> None:
    declared = entry(passwordConfig=EXTERNAL_SECRETS, readOnlyRole=True)
    assert {each.key: each.role for each in declared.role_secrets} == {
        "admin": "kv_admin",
        "rw": "kv_rw",
        "ro": "kv_ro",
    }
    assert cnpg_secret_name(declared.role_secrets[2], SAME_NAMESPACE) == "app-kv-password.ro"


def test_copy_for_server_has_only_required_keys() -> None:
    source = stored({"metadata": {"name": "mine", "namespace": "team"}, "data": {"password": "eA==", "other": "eA=="}})
    body = build_cnpg_copy(source, OTHER_NAMESPACE, RW, OWNER)
    assert body["data"] == {"username": "a3Zfcnc=", "password": "eA=="}
    assert body["metadata"]["labels"]["cnpg.io/reload"] == "true"


def test_password_is_rotated_once_per_request() -> None:
    live = stored(build_role_secret(SAME_NAMESPACE, RW, "s3cret", OWNER))
    assert not is_rotation_due(live, None)
    assert is_rotation_due(live, "1")
    rotated = patched(live, rotation_patch(live, "0ther", "1"))
    assert decoded(rotated.raw, "password") == "0ther"
    assert decoded(rotated.raw, "username") == "kv_rw"
    assert not is_rotation_due(rotated, "1")
    assert is_rotation_due(rotated, "2")


@pytest.mark.parametrize(("iterations", "usable"), [("999999", True), ("1000000", False), ("+1000000", False)])
def test_hash_with_too_many_iterations_is_unusable(iterations: str, usable: bool) -> None:
    hashed = f"SCRAM-SHA-256${iterations}:c2FsdA==$c3RvcmVk:c2VydmVy"
    secret = stored(build_role_secret(SAME_NAMESPACE, RW, hashed, OWNER))
    assert (check_secret(secret.name, secret, RW.role) is None) is usable


def test_new_secret_satisfies_rotation_request() -> None:
    assert not is_rotation_due(stored(build_role_secret(SAME_NAMESPACE, RW, "s3cret", OWNER, rotation_token="1")), "1")


def application_data(password: str, hosts: Hosts = HOSTS, name: str = "kv", **templates: str) -> dict[str, str]:
    declared = entry(name=name, secrets={"rw": {"templates": templates}}).role_secrets[1]
    names = DatabaseNames("team", "app", name, "pg")
    source = stored(build_role_secret(names, declared, password, OWNER))
    body = build_application_secret(source, names, declared, hosts, OWNER)
    return {key: decoded(body, key) for key in body["data"]}


def test_application_secret_has_connection_details_for_primary_and_pooler() -> None:
    assert application_data("a&b c", Hosts("primary", "pooler")) == {
        "type": "postgresql",
        "provider": "freehold",
        "username": "kv_rw",
        "password": "a&b c",
        "host": "primary",
        "port": "5432",
        "dbname": "kv",
        "database": "kv",
        "uri": "postgresql://kv_rw:a%26b%20c@primary:5432/kv?sslmode=require",
        "jdbc-uri": "jdbc:postgresql://primary:5432/kv?sslmode=require&user=kv_rw&password=a%26b%20c",
        "pooler-host": "pooler",
        "pooler-uri": "postgresql://kv_rw:a%26b%20c@pooler:5432/kv?sslmode=require",
        "pooler-jdbc-uri": "jdbc:postgresql://pooler:5432/kv?sslmode=require&user=kv_rw&password=a%26b%20c",
    }


def test_database_with_name_of_pgbouncer_console_has_no_pooler_keys() -> None:
    assert "pooler-uri" not in application_data("s3cret", Hosts("primary", "pooler"), "pgbouncer")


@pytest.mark.parametrize("hashed", ["md5" + "0" * 32, "SCRAM-SHA-256$4096:c2FsdA==$c3RvcmVk:c2VydmVy"])
def test_password_hash_is_not_published_as_password(hashed: str) -> None:
    data = application_data(hashed, KEY="$(password)")
    assert not {"password", "KEY"} & data.keys()
    assert data["uri"].startswith("postgresql://kv_rw@")


@pytest.mark.parametrize(
    ("template", "expected"),
    [
        ("$(username):$(password-encoded)@$(dbname)", "kv_rw:%24%28host%29%5C1@kv"),
        ("$(password)", "$(host)\\1"),
        ("$$(port) $$$(port) $port", "$(port) $5432 $port"),
        ("{password} {{ .password }} ${password} %(password)s", "{password} {{ .password }} ${password} %(password)s"),
    ],
)
def test_template_is_plain_substitution_in_one_pass(template: str, expected: str) -> None:
    assert application_data("$(host)\\1", KEY=template)["KEY"] == expected


def test_config_map_has_database_and_role_names() -> None:
    body = build_database_config_map(
        entry(readOnlyRole=True), OTHER_NAMESPACE, {"CLUSTER_RW_ENDPOINT": "orders-rw.pg"}, OWNER
    )
    assert body["metadata"]["namespace"] == "team"
    assert body["data"] == {
        "CLUSTER_RW_ENDPOINT": "orders-rw.pg",
        "DATABASE_NAME": "kv",
        "ADMIN_USER_NAME": "kv_admin",
        "RW_USER_NAME": "kv_rw",
        "RO_USER_NAME": "kv_ro",
    }
