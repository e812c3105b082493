"""Resources converge in accounts of different ages and settings."""

from __future__ import annotations

from typing import Any

import pytest

from freehold_devstack.snowflake.engine.seed import SeedAccount
from tests.harness.fakes.reconciler_rig import ReconcilerRig

SETUP = ["CREATE ROLE R", "GRANT CREATE DATABASE, CREATE WAREHOUSE, APPLY TAG ON ACCOUNT TO ROLE R"]
IN_SCHEMA = {"databaseName": "D", "schemaName": "PUBLIC"}


def new_rig(*statements: str, **account: Any) -> ReconcilerRig:
    rig = ReconcilerRig(SETUP, SeedAccount(**account))
    for each in ("CREATE DATABASE D", *statements):
        rig.sql(each, "R")
    return rig


@pytest.mark.parametrize("source", ["PYPI", "ANACONDA"])
@pytest.mark.parametrize("repository", [{}, {"artifactRepository": "A.B.C"}], ids=["default", "repository"])
async def test_python_packages_converge_wherever_describe_lists_them(source: str, repository: dict[str, str]) -> None:
    rig = new_rig("CREATE WAREHOUSE W", python_packages=source, provided={"ARTIFACT REPOSITORY": ["A.B.C"]})
    rig.warehouse = "W"
    spec = {"name": "F", "returns": "INT", "runtimeVersion": "3.12", "handler": "f", "body": "def f(): return 1"}
    key = rig.apply("FunctionPython", "f", {**IN_SCHEMA, **spec, **repository, "packages": ["numpy", "pandas==2.2.3"]})

    written = await rig.reconcile(key, key, key)
    assert (rig.sync_error(key), len(written)) == ("", 1)


async def test_stream_on_replaced_table_is_reported_as_stale() -> None:
    rig = new_rig("CREATE TABLE D.PUBLIC.T (A INT)")
    key = rig.apply("StreamOnTable", "s", {**IN_SCHEMA, "name": "S", "tableName": "T"})
    await rig.reconcile(key, key)
    rig.sql("CREATE OR REPLACE TABLE D.PUBLIC.T (A INT)", "R")

    assert await rig.reconcile(key) == []
    assert "stale" in str(rig.stored(key)["status"]["conditions"])


async def test_column_of_a_view_is_tagged() -> None:
    rig = new_rig("CREATE VIEW D.PUBLIC.V AS SELECT 1 AS A", "CREATE TAG D.PUBLIC.T", "CREATE WAREHOUSE W")
    rig.warehouse = "W"
    spec = {"tagName": "D.PUBLIC.T", "tagValue": "x", "objectType": "COLUMN", "objectName": "D.PUBLIC.V"}
    key = rig.apply("TagAssociation", "t", {**spec, "columnName": "A"})

    assert len(await rig.reconcile(key, key)) == 1
    assert rig.sync_error(key) == ""


async def test_snowpark_warehouse_with_query_acceleration_disabled_converges() -> None:
    rig = new_rig()
    spec = {"name": "W", "warehouseType": "SNOWPARK-OPTIMIZED", "enableQueryAcceleration": False}
    key = rig.apply("Warehouse", "w", spec)

    assert len(await rig.reconcile(key, key)) == 1
    assert rig.sync_error(key) == ""


SIZED = {"name": "W", "warehouseSize": "SMALL", "autoSuspend": 60}


def warehouse_of(rig: ReconcilerRig) -> tuple[object, ...]:
    (row,) = rig.sql("SHOW WAREHOUSES", "R")
    return row["type"], row["size"], row["auto_suspend"]


@pytest.mark.parametrize("create_or_alter", [False, True])
async def test_warehouse_without_a_type_is_standard_where_the_default_is_adaptive(create_or_alter: bool) -> None:
    rig = new_rig(default_warehouse_type="ADAPTIVE")
    spec = {**SIZED, "managementPolicies": {"createOrAlter": create_or_alter}}
    key = rig.apply("Warehouse", "w", spec)
    await rig.reconcile(key, key)
    rig.apply("Warehouse", "w", {**spec, "autoSuspend": 120})
    await rig.reconcile(key, key)

    assert (rig.sync_error(key), warehouse_of(rig)) == ("", ("STANDARD", "Small", 120))


@pytest.mark.parametrize("create_or_alter", [False, True])
@pytest.mark.parametrize(
    ("type_", "fields"), [("ADAPTIVE", {"warehouseSize": "SMALL"}), ("SNOWPARK-OPTIMIZED", {"generation": "2"})]
)
async def test_field_of_another_type_names_the_type_and_converts_nothing(
    type_: str, fields: dict[str, str], create_or_alter: bool
) -> None:
    rig = new_rig(f"CREATE WAREHOUSE W WAREHOUSE_TYPE = '{type_}'")
    spec = {"name": "W", "managementPolicies": {"adoptionPolicy": "adopt", "createOrAlter": create_or_alter}}
    key = rig.apply("Warehouse", "w", {**spec, **fields})

    assert await rig.reconcile(key, key) == []
    assert f"has the type {type_}, which does not support spec.{next(iter(fields))}" in rig.sync_error(key)

    rig.apply("Warehouse", "w", {**spec, "comment": "kept"})
    await rig.reconcile(key, key)
    assert (rig.sync_error(key), warehouse_of(rig)[0]) == ("", type_)


async def test_warehouse_that_became_adaptive_is_converted_only_by_its_spec() -> None:
    rig = new_rig()
    key = rig.apply("Warehouse", "w", SIZED)
    await rig.reconcile(key, key)
    rig.sql("ALTER WAREHOUSE W SET WAREHOUSE_TYPE = ADAPTIVE", "R")

    assert await rig.reconcile(key, key) == []
    assert "has the type ADAPTIVE" in rig.sync_error(key)

    rig.apply("Warehouse", "w", {**SIZED, "warehouseType": "STANDARD"})
    await rig.reconcile(key, key)
    assert (rig.sync_error(key), warehouse_of(rig)) == ("", ("STANDARD", "Small", 60))
