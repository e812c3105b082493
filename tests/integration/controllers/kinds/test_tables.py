"""Tests of how manifest changes alter a table's columns, and of the changes that are blocked."""

from __future__ import annotations

import re
from typing import Any

import pytest

from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.api import ApiError
from tests.harness.tenants.tenant import API, DEADLINE, Tenant

ID = {"name": "ID", "type": "NUMBER", "nullable": False}
KEY = {"name": "K", "type": "PrimaryKey", "columns": ["ID"]}
NOTE = {"name": "NOTE", "type": "VARCHAR(10)", "comment": "theirs"}


class OrdersTable:
    """A table in a dedicated database and schema."""

    def __init__(self, tenant: Tenant, name: str) -> None:
        self.tenant, self.parents = tenant, {"databaseName": name, "schemaName": "S"}
        self.name = f'"{name}"."S"."T"'
        tenant.emulator.sql(f'CREATE DATABASE "{name}"', role="FREEHOLD")
        tenant.emulator.sql(f'CREATE SCHEMA "{name}"."S"', role="FREEHOLD")

    def apply(self, *columns: dict[str, Any], **spec: Any) -> None:
        self.tenant.apply("Table", "t", spec={**self.parents, "name": "T", "columns": [*columns], **spec})

    def apply_and_wait(self, *columns: dict[str, Any], **spec: Any) -> None:
        self.apply(*columns, **spec)
        self.tenant.wait_ready("table", "t")

    @property
    def columns(self) -> list[tuple[str, str]]:
        return [(row["name"], row["type"]) for row in self.tenant.emulator.sql(f"DESCRIBE TABLE {self.name}")]

    def changes(self, since: int) -> list[str]:
        """Return the successful DDL statements for the table."""
        sent = self.tenant.emulator.statements("^(CREATE|ALTER|DROP) ", since=since, outcome="ok")
        return [each.text for each in sent if self.name in each.text]


@pytest.fixture
def orders(tenant: Tenant, name: str) -> OrdersTable:
    return OrdersTable(tenant, name)


def test_columns_are_added_widened_renamed_and_dropped(orders: OrdersTable) -> None:
    orders.apply_and_wait(ID, NOTE, {"name": "OLD", "type": "DATE"}, clusterBy=["ID"])
    since = orders.tenant.emulator.sequence
    orders.apply_and_wait(
        ID, {"name": "TEXT", "type": "VARCHAR(20)", "previousName": "NOTE"}, {"name": "OLD", "type": "DATE"}
    )
    assert orders.columns == [("ID", "NUMBER(38,0)"), ("TEXT", "VARCHAR(20)"), ("OLD", "DATE")]
    orders.apply_and_wait(
        ID, {"name": "TEXT", "type": "STRING"}, {"name": "NEW", "type": "INT"}, droppedColumns=["OLD"]
    )
    assert orders.columns == [("ID", "NUMBER(38,0)"), ("TEXT", "VARCHAR(16777216)"), ("NEW", "NUMBER(38,0)")]
    alter = f"ALTER TABLE {orders.name}"
    assert orders.changes(since) == [
        f'{alter} RENAME COLUMN "NOTE" TO "TEXT"',
        f'{alter} ALTER COLUMN "TEXT" SET DATA TYPE VARCHAR(20), COLUMN "TEXT" UNSET COMMENT',
        f"{alter} DROP CLUSTERING KEY",
        f'{alter} ALTER COLUMN "TEXT" SET DATA TYPE VARCHAR',
        f'{alter} ADD COLUMN "NEW" NUMBER(38,0)',
        f'{alter} DROP COLUMN "OLD"',
    ]


def test_unmanaged_column_is_reported_and_blocks_no_change(orders: OrdersTable) -> None:
    orders.apply_and_wait(ID)
    orders.tenant.emulator.sql(f"ALTER TABLE {orders.name} ADD COLUMN theirs DATE", role="FREEHOLD")
    orders.apply(ID, comment="new")
    (message,) = orders.tenant.wait_for_reason("table", "t", "DriftDetected", "DriftDetected")
    assert "columns[THEIRS]" in message
    orders.tenant.wait_ready("table", "t")
    assert [name for name, _ in orders.columns] == ["ID", "THEIRS"]


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"databaseRef": {"name": "d"}}, "at most one of databaseRef and databaseName"),
        ({"schemaName": None}, "exactly one of schemaRef and schemaName"),
        ({"columns": []}, "should have at least 1 items"),
        ({"columns": [ID, ID]}, "Duplicate value"),
        ({"columns": [{**ID, "default": "1", "identity": {}}]}, "at most one of default"),
        ({"columns": [{**ID, "identity": {"increment": 0}}]}, "increment must not be 0"),
        ({"columns": [{**ID, "maskingPolicy": {}}]}, "exactly one of policy and policyRef"),
        ({"transient": True, "dataRetentionTimeInDays": 2}, "must be 0 or 1 for a transient object"),
        ({"constraints": [KEY, {**KEY, "name": "L"}]}, "at most one primary key"),
        ({"constraints": [{**KEY, "type": "ForeignKey"}]}, "foreignKey is required for type ForeignKey"),
        ({"constraints": [{**KEY, "foreignKey": {"table": "D.S.T", "columns": ["A"]}}]}, "otherwise forbidden"),
        ({"constraints": [{"type": "Check", "check": "ID > 0"}]}, "name is required for type Check"),
        ({"constraints": [{"name": "C", "type": "Check"}]}, "check is required for type Check"),
        (
            {"constraints": [{**KEY, "type": "ForeignKey", "foreignKey": {"table": "D.S.T", "columns": ["A", "B"]}}]},
            "foreignKey.columns and columns must have the same length",
        ),
    ],
)
def test_api_server_rejects_invalid_table_spec(empty_tenant: Tenant, change: dict[str, Any], message: str) -> None:
    spec = {"databaseName": "D", "schemaName": "S", "name": "T", "columns": [ID], **change}
    manifest = {
        "apiVersion": API,
        "kind": "Table",
        "metadata": {"name": "t", "namespace": empty_tenant.namespace},
        "spec": {field: value for field, value in spec.items() if value is not None},
    }
    with pytest.raises(ApiError, match=re.escape(message)):
        empty_tenant.control_plane.api.create(manifest, dryRun="All")


def test_star_view_is_repaired_when_its_table_gains_a_column(orders: OrdersTable) -> None:
    orders.apply_and_wait(ID)
    orders.tenant.apply("View", "v", spec={**orders.parents, "name": "V", "statement": "SELECT * FROM T"})
    orders.tenant.wait_ready("view", "v")
    since = orders.tenant.emulator.sequence
    orders.apply_and_wait(ID, NOTE)

    def is_repaired() -> bool:
        return bool(orders.tenant.emulator.statements("^CREATE OR ALTER VIEW", since=since, outcome="ok"))

    wait_until(is_repaired, DEADLINE, "the view to be repaired", orders.tenant.describe)
