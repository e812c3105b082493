"""Every field of the PostgreSQL kinds declares its risk, and the gate of a plan uses it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, get_args

import orjson
import pytest
import yaml
from pydantic import BaseModel

from freehold.api.annotations import RESTART_ANNOTATION, ROTATE_ANNOTATION
from freehold.api.risks import KindRisk
from freehold.catalog.all_kinds import CUSTOM_KINDS
from freehold.kube.objects import Object
from freehold.postgres.api.children import CNPG_CLUSTERS, CNPG_DATABASES, ChildOwner
from freehold.postgres.api.common import DATABASES, DatabaseNames
from freehold.postgres.api.database import PostgresDatabaseSpec
from freehold.postgres.cnpg.desired import desired_database
from freehold_cli.library.planner.postgres import POSTGRES_KINDS
from freehold_cli.library.planning.manifests import plan_unread_kind
from tests.unit.cli.cluster import CliCluster
from tests.unit.cli.library.planner.test_postgres import class_, create_cluster, databases, postgres, store

ACCESS = {"gains-access", "loses-access"}
PROTECTION = {"removes-protection"}
Manifest = dict[str, Any]


def models_in(annotation: object) -> Iterator[type[BaseModel]]:
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        yield annotation
    for argument in get_args(annotation):
        yield from models_in(argument)


def undeclared_fields(model: type[BaseModel], risk: KindRisk, prefix: str = "") -> Iterator[str]:
    for attribute, field in model.model_fields.items():
        name = f"{prefix}{field.alias or attribute}"
        if {name, f"{name}.*"} & {*risk.values, *risk.shown_by_children}:
            continue
        nested = next(models_in(field.annotation), None)
        yield from undeclared_fields(nested, risk, f"{name}.") if nested else [name]


@pytest.mark.parametrize("name", POSTGRES_KINDS)
def test_every_field_declares_its_risk(name: str) -> None:
    kind = CUSTOM_KINDS[name]
    assert list(undeclared_fields(kind.resource.spec, kind.risk)) == []


def gate(cluster: CliCluster, folder: Path, manifest: Manifest) -> tuple[set[str], int]:
    """Return the classes of `--fail-on` that stop a manifest, and the exit code of its plan without that option."""
    file = folder / "edit.yaml"
    file.write_text(yaml.safe_dump(manifest))
    result = cluster.run("plan", "-f", str(file), "--output=json")
    plan = orjson.loads(result.stdout)
    sections = {"dropsData": "drops-data", "removesProtection": "removes-protection", "raisesCost": "raises-cost"}
    classes = {name for section, name in sections.items() if plan[section]}
    classes |= {change["class"] for change in plan["access"]}
    return classes.union(*(unknown["mayHide"] for unknown in plan["unknown"])), result.exit_code


def create_database(cluster: CliCluster, **fields: Any) -> None:
    """Store a PostgresDatabase with the defaults of the API server, its child and its roles."""
    spec = PostgresDatabaseSpec.model_validate(databases("app", **fields)["spec"])
    store(cluster, class_(), postgres())
    cluster.kube.put(DATABASES, "app", "a", spec=spec.model_dump(by_alias=True, exclude_none=True))
    owner = ChildOwner(DATABASES, "a", "app", Object(cluster.kube.objects["postgresdatabases", "a", "app"]).uid)
    child = desired_database(spec.databases[0], DatabaseNames("a", "app", "app", "a"), "orders", owner, None).body
    cluster.kube.put(CNPG_DATABASES, "app-app", "a", spec=child["spec"], metadata=child["metadata"])
    roles = [{"name": role} for role in spec.databases[0].role_fields.values()]
    cluster.kube.put(CNPG_CLUSTERS, "orders", "a", spec={"managed": {"roles": roles}})


def annotated(manifest: Manifest, name: str) -> Manifest:
    return {**manifest, "metadata": {**manifest["metadata"], "annotations": {name: "1"}}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "classes"),
    [
        ({}, {"deletionPolicy": "Delete"}, PROTECTION),
        ({"deletionPolicy": "Delete"}, {}, set()),
        ({}, {"adoptionPolicy": "adopt"}, ACCESS),
        ({}, {"parameters": {"statement_timeout": "5s"}}, set()),
        ({}, {"parameters": {"search_path": "other"}}, ACCESS),
        ({}, {"parameters": {"app.statement_timeout": "1"}}, ACCESS),
        ({}, {"roles": [{"name": "app_rw", "connectionLimit": 5, "parameters": {"work_mem": "8MB"}}]}, set()),
        ({}, {"connectionLimit": 50}, set()),
        ({}, {"connectionLimit": 0}, ACCESS),
        ({}, {"readOnlyRole": True}, {"gains-access"}),
        ({"roles": [{"name": "job", "secret": {"name": "job"}}]}, {}, {"loses-access"}),
        ({}, {"isTemplate": True}, ACCESS),
        ({}, {"secrets": {"admin": {"name": "shared"}}}, ACCESS),
        ({}, {"passwordConfig": {"externalRWSecretRef": {"name": "mine"}}}, ACCESS),
        ({"sessionsOnRotation": "Terminate"}, {}, PROTECTION),
        ({}, {"sessionsOnRotation": "Keep"}, PROTECTION),
        ({"sessionsOnRotation": "Keep"}, {}, set()),
        ({"extensions": ["citext"]}, {}, {*ACCESS, "drops-data"}),
    ],
)
def test_edit_of_a_database_has_its_classes(
    cluster: CliCluster, tmp_path: Path, before: Mapping[str, Any], after: Mapping[str, Any], classes: set[str]
) -> None:
    create_database(cluster, **before)
    assert gate(cluster, tmp_path, databases("app", **after)) == (classes, 2)


@pytest.mark.slow
def test_rotation_is_a_change(cluster: CliCluster, tmp_path: Path) -> None:
    create_database(cluster)
    rotation = annotated(databases("app"), ROTATE_ANNOTATION)
    assert gate(cluster, tmp_path, databases("app")) == (set(), 0)
    assert gate(cluster, tmp_path, rotation) == (ACCESS, 2)
    assert plan_unread_kind(rotation, Object(databases("app"))).action.is_change


@pytest.mark.slow
@pytest.mark.parametrize(
    ("manifest", "classes"),
    [
        (postgres(clusterDeletionPolicy="Delete"), PROTECTION),
        (postgres(postgresMajorUpgradeConfig={"allow": True}), PROTECTION),
        (postgres(allowedNamespaces=["b"]), {"gains-access", *PROTECTION}),
        (annotated(postgres(), RESTART_ANNOTATION), set()),
        (class_(backup={"volumeSnapshot": {"retentionPolicy": "1d"}}), {"drops-data"}),
    ],
)
def test_edit_that_no_child_shows_has_its_classes(
    cluster: CliCluster, tmp_path: Path, manifest: Manifest, classes: set[str]
) -> None:
    create_cluster(cluster, tmp_path)
    assert gate(cluster, tmp_path, manifest) == (classes, 2)


@pytest.mark.parametrize(
    ("name", "old", "new", "has_risk"),
    [
        ("postgresVersion", None, "17.6", False),
        ("postgresVersion", "17.6", "18", True),
        ("spec.imageName", "r/pg:17-trixie", "r/pg:17.6-trixie", False),
        ("spec.imageName", "r/pg:17.6-trixie", "r/pg:18-trixie", True),
        ("spec.certificates.serverAltDNSNames", ["rw"], ["ro", "rw"], False),
        ("spec.certificates.serverAltDNSNames", ["ro", "rw"], ["rw"], True),
    ],
)
def test_minor_version_and_name_of_a_new_pooler_are_harmless(
    name: str, old: object, new: object, has_risk: bool
) -> None:
    risks = CUSTOM_KINDS["PostgresCluster"].risk.of_value(name)
    assert bool(list(risks.matching(old, new))) is has_risk


@pytest.mark.slow
def test_upgrade_that_was_applied_but_has_not_started_has_its_class(cluster: CliCluster, tmp_path: Path) -> None:
    create_cluster(cluster, tmp_path)
    upgraded = postgres(postgresVersion="18", postgresMajorUpgradeConfig={"allow": True})
    cluster.kube.objects["postgresclusters", "a", "orders"]["spec"] = upgraded["spec"]
    assert gate(cluster, tmp_path, upgraded) == (PROTECTION, 2)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "classes"),
    [
        ("statement_timeout", set()),
        ("idle_in_transaction_session_timeout", set()),
        ("archive_timeout", PROTECTION),
        ("idle_replication_slot_timeout", PROTECTION),
        ("app.tenant_cost", PROTECTION),
    ],
)
def test_only_tuning_parameters_of_a_cluster_are_harmless(
    cluster: CliCluster, tmp_path: Path, name: str, classes: set[str]
) -> None:
    create_cluster(cluster, tmp_path)
    assert gate(cluster, tmp_path, postgres(postgresqlConfig={name: "0"})) == (classes, 2)
