"""PostgreSQL parameters in a map that is shared with other field managers."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pytest

from freehold.kube.objects import Object
from freehold.postgres.api import parameters
from freehold.postgres.api.parameters import PARAMETERS_MANAGER, plan_parameters

CNPG = {"wal_level": "logical", "max_worker_processes": "32"}


def _fields(names: list[str]) -> dict[str, Any]:
    return {"f:spec": {"f:postgresql": {"f:parameters": {f"f:{name}": {} for name in names}}}}


def _live(values: Mapping[str, str], **managers: list[str]) -> Object:
    """Return a Cluster whose parameters are owned by the given field managers, named `ours` or `name__Operation`."""
    fields = []
    for key, names in managers.items():
        manager, _, operation = key.partition("__")
        manager, operation = (
            (PARAMETERS_MANAGER, "Apply") if manager == "ours" else (manager.replace("_", "-"), operation)
        )
        fields.append({"manager": manager, "operation": operation, "fieldsV1": _fields(names)})
    metadata = {"name": "orders", "namespace": "dbs", "resourceVersion": "7", "managedFields": fields}
    return Object(
        {
            "apiVersion": "postgresql.cnpg.io/v1",
            "kind": "Cluster",
            "metadata": metadata,
            "spec": {"postgresql": {"parameters": dict(values)}},
        }
    )


def test_nothing_is_applied_without_drift() -> None:
    live = _live({**CNPG, "work_mem": "64MB"}, ours=["work_mem"], freehold_postgres__Update=[*CNPG])
    assert plan_parameters({"work_mem": "64MB"}, live).apply is None
    assert plan_parameters({}, _live(CNPG, freehold_postgres__Update=[*CNPG])).apply is None


@pytest.mark.parametrize(
    ("desired", "live"),
    [
        ({"work_mem": "64MB"}, _live(CNPG)),
        ({"work_mem": "64MB"}, _live({"work_mem": "1MB"}, ours=["work_mem"])),
        ({}, _live({"work_mem": "64MB"}, ours=["work_mem"])),
        ({"wal_level": "logical"}, _live(CNPG, freehold_postgres__Update=[*CNPG])),
    ],
    ids=["new", "changed", "removed", "default becomes managed"],
)
def test_differing_parameters_are_applied(desired: dict[str, str], live: Object) -> None:
    assert plan_parameters(desired, live) == parameters.ParameterPlan(desired, ())


@pytest.mark.parametrize("manager", ["freehold_postgres__Update", "manager__Update"])
def test_cnpg_default_is_overridden(manager: str) -> None:
    live = _live(CNPG, **{manager: [*CNPG]})
    assert plan_parameters({"wal_level": "replica"}, live).apply == {"wal_level": "replica"}


def test_parameter_of_other_manager_is_reported_and_not_overwritten() -> None:
    live = _live({**CNPG, "work_mem": "1MB", "jit": "on"}, kubectl_edit__Update=["work_mem"], ours=["jit"])
    result = plan_parameters({"work_mem": "64MB", "jit": "off"}, live)
    assert result.apply == {"jit": "off"}
    (contested,) = result.conflicts
    assert (contested.name, contested.actual, contested.manager) == ("work_mem", "1MB", "kubectl-edit")
    assert "remove it there, or use the same value in postgresqlConfig" in str(contested)
    # Once the other parameters match, nothing more is sent, even if the conflict persists.
    live = _live({"work_mem": "1MB", "jit": "off"}, kubectl_edit__Update=["work_mem"], ours=["jit"])
    assert plan_parameters({"work_mem": "64MB", "jit": "off"}, live).apply is None


def test_other_manager_with_same_value_is_no_conflict() -> None:
    live = _live({"work_mem": "64MB"}, argocd__Apply=["work_mem"], ours=["work_mem"])
    assert plan_parameters({"work_mem": "64MB"}, live) == parameters.ParameterPlan(None, ())


def test_apply_body_has_only_our_parameters_and_resource_version() -> None:
    assert parameters.build_apply_body({"work_mem": "64MB"}, _live(CNPG)) == {
        "apiVersion": "postgresql.cnpg.io/v1",
        "kind": "Cluster",
        "metadata": {"name": "orders", "namespace": "dbs", "resourceVersion": "7"},
        "spec": {"postgresql": {"parameters": {"work_mem": "64MB"}}},
    }
