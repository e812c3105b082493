"""Cost of grants on many tables.

One resource grants four privileges on all of 5,000 tables. It is applied, resynced and deleted, while 100 other
resources each declare SELECT on one of the tables, which must stay. Then 1,000 resources, each with a grant on one
table, are resynced. Statements take 350 ms, the default rate limit applies, and Freehold's role has MANAGE GRANTS. The
statements of a resync are taken from the emulator's journal, and include those that verify the ProviderConfig.
"""

from __future__ import annotations

import time
import uuid
from collections.abc import Iterator
from datetime import UTC, datetime
from functools import partial
from typing import Any

import orjson
import typer

from benchmarks.harness.installation import ROLE, USER, Installation, in_sync_count, poll_until
from benchmarks.harness.report import BenchmarkReport, Goal
from benchmarks.harness.results import RecordOption
from freehold.api.annotations import HOLDER_LABEL
from freehold.claims.model import CLAIM, ClaimSpec
from freehold.snowflake.kinds.registry import KINDS
from freehold_devstack.base import progress
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.processes.etcd import EtcdClient, resource_key
from tests.harness.tenants.tenant import Tenant

KIND = "GrantPrivilegesToAccountRole"
PRIVILEGES = ("SELECT", "INSERT", "UPDATE", "DELETE")
STATEMENT_SECONDS = 0.35
RESYNCS = 2


def _table(number: int) -> str:
    return f"TABLE{number:05d}"


def _create_tables(emulator: EmulatorProcess, schema: str, count: int) -> None:
    with progress.task(f"{count:,} tables"):
        emulator.sql(f"CREATE SCHEMA {schema}")
        for number in range(count):
            emulator.sql(f"CREATE TABLE {schema}.{_table(number)} (N INT)")


def _is_ready(tenant: Tenant, name: str) -> bool:
    return bool(tenant.conditions(KIND, name).get("Ready", {}).get("status") == "True")


def _claim_names(tenant: Tenant, holder: str) -> list[str]:
    return [each["metadata"]["name"] for each in tenant.items("Claim") if each["spec"]["holder"]["name"] == holder]


def _statements_per_resync(installation: Installation, resources: int) -> float:
    """Let one resync pass, and return the average number of statements in the next ones."""
    reconciles = partial(in_sync_count, installation.account.metrics, kind=KIND)
    start = reconciles() + resources
    poll_until(lambda: reconciles() >= start, "a resync")
    sequence, start = installation.emulator.sequence, reconciles()
    poll_until(lambda: reconciles() >= start + RESYNCS * resources, "the measured resyncs")
    return len(installation.emulator.statements(since=sequence)) * resources / (reconciles() - start)


def _seed_single_grants(installation: Installation, tenant: Tenant, count: int) -> None:
    """Apply the grant on the first table, and write renamed copies of its resource and claim directly to etcd."""
    first, path, etcd = _table(0), KINDS[KIND].resource.path, EtcdClient(installation.control_plane)
    on = {"objectType": "TABLE", "objectName": f"D.SINGLE.{first}"}
    tenant.apply(KIND, first.lower(), spec={"accountRole": "AUDITOR", "privileges": ["SELECT"], "onSchemaObject": on})
    poll_until(partial(_is_ready, tenant, first.lower()), "the first grant")
    installation.emulator.sql("GRANT SELECT ON ALL TABLES IN SCHEMA D.SINGLE TO ROLE AUDITOR")
    granted_at = {row["name"]: row["created_on"] for row in installation.emulator.sql("SHOW GRANTS TO ROLE AUDITOR")}
    created_at = {row["name"]: row["created_on"] for row in installation.emulator.sql("SHOW TABLES IN SCHEMA D.SINGLE")}
    (claim_name,) = _claim_names(tenant, first.lower())
    keys = resource_key(path, tenant.namespace, first.lower()), resource_key(CLAIM.path, claim_name)
    templates = [etcd.get(each) for each in keys]

    def copy(table: str) -> Iterator[tuple[str, Any]]:
        renamed = (each.replace(first, table).replace(first.lower(), table.lower()) for each in templates)
        resource, claim = (
            orjson.loads(each.replace(f'"{created_at[first]}"', f'"{created_at[table]}"')) for each in renamed
        )
        resource["metadata"]["uid"] = claim["spec"]["holder"]["uid"] = str(uuid.uuid4())
        created_on = datetime.fromtimestamp(granted_at[f"D.SINGLE.{table}"] / 1000, UTC)
        resource["status"]["showOutput"]["created_on"] = str(created_on)
        spec = ClaimSpec.model_validate(claim["spec"])
        claim["metadata"] |= {"name": spec.identity.identity.hash, "uid": str(uuid.uuid4())}
        claim["metadata"]["labels"][HOLDER_LABEL] = spec.holder.label
        yield resource_key(CLAIM.path, spec.identity.identity.hash), claim
        yield resource_key(path, tenant.namespace, table.lower()), resource

    copies = [dict(copy(_table(number))) for number in range(1, count)]
    # The claims come first, so that no resource is reconciled without its own.
    for entries in zip(*(each.items() for each in copies), strict=True):
        etcd.put({key: orjson.dumps(value).decode() for key, value in entries})


def _declare_single_grants(tenant: Tenant, count: int) -> set[tuple[str, str]]:
    """Apply a resource with SELECT for each of the first tables, and return the grants. They are not resynced."""
    credentials = {"secretRef": {"name": "default", "key": "password"}}
    tenant.apply_provider(USER, "daily", resyncInterval="24h", credentials=credentials)
    tables = {f"kept-{number}": f"D.BULK.{_table(number)}" for number in range(count)}
    spec = {"providerRef": {"name": "daily"}, "accountRole": "READER", "privileges": ["SELECT"]}
    for name, table in tables.items():
        tenant.apply(KIND, name, spec={**spec, "onSchemaObject": {"objectType": "TABLE", "objectName": table}})
    for name in tables:
        poll_until(partial(_is_ready, tenant, name), "the grants that must stay")
    return {("SELECT", each) for each in tables.values()}


def run(*, tables: int = 5_000, kept: int = 100, singles: int = 1_000, record: RecordOption = False) -> None:
    """Measure a grant on all tables from creation to deletion, and a resync of many single grants."""
    metrics: dict[str, float] = {}
    with Installation.open() as installation:
        emulator, tenant = installation.emulator, installation.create_tenant("bench")
        for statement in ("CREATE ROLE READER", "CREATE ROLE AUDITOR", "CREATE DATABASE D"):
            emulator.sql(statement)
        emulator.sql(f"GRANT MANAGE GRANTS ON ACCOUNT TO ROLE {ROLE}")
        _create_tables(emulator, "D.BULK", tables)
        _create_tables(emulator, "D.SINGLE", singles)
        declared = _declare_single_grants(tenant, kept)
        tenant.apply_provider(USER, rateLimit=None, resyncInterval="10s")
        tenant.wait_ready("ProviderConfig", "default")
        emulator.fault(".*", "delay", times=None, seconds=STATEMENT_SECONDS, user=USER)

        def held() -> set[tuple[str, str]]:
            return {(row["privilege"], row["name"]) for row in emulator.sql("SHOW GRANTS TO ROLE READER")}

        on = {"all": {"objectTypePlural": "TABLES", "inSchema": "D.BULK"}}
        started = time.monotonic()
        tenant.apply(KIND, "all", spec={"accountRole": "READER", "privileges": PRIVILEGES, "onSchemaObject": on})
        poll_until(partial(_is_ready, tenant, "all"), "the grant on all tables")
        metrics["seconds_all_5000_tables"] = time.monotonic() - started
        if (count := len(held())) != tables * len(PRIVILEGES):
            raise RuntimeError(f"the resource is Ready, but the role has only {count} grants")
        metrics["statements_resync_all"] = _statements_per_resync(installation, 1)
        metrics["claims_all"] = len(_claim_names(tenant, "all"))

        started = time.monotonic()
        tenant.delete(KIND, "all")
        poll_until(lambda: tenant.get(KIND, "all") is None, "the deletion")
        metrics["seconds_revoke_all"] = time.monotonic() - started
        if difference := held() ^ declared:
            raise RuntimeError(f"{len(difference)} grants differ from the declared ones, such as {min(difference)}")

        tenant.apply_provider(USER, rateLimit=None, resyncInterval="30s")
        tenant.wait_ready("ProviderConfig", "default")
        _seed_single_grants(installation, tenant, singles)
        metrics["statements_resync_1000_single_grants"] = _statements_per_resync(installation, singles)

    title = f"{len(PRIVILEGES)} privileges on all of {tables:,} tables, and {singles:,} single grants"
    report = BenchmarkReport("grants", title, "metric", "value")
    for name, value in metrics.items():
        report.add_row(name, value)
    (panel,) = report.add_panels("grant on all tables", "seconds")
    panel.bar(("apply", "delete"), (metrics["seconds_all_5000_tables"], metrics["seconds_revoke_all"]))
    report.finish(
        metrics,
        Goal("seconds_all_5000_tables", maximum=30),
        Goal("statements_resync_all", maximum=5),
        Goal("claims_all", maximum=4),
        Goal("statements_resync_1000_single_grants", maximum=10),
        record=record,
    )


if __name__ == "__main__":
    typer.run(run)
