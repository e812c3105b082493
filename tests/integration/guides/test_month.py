"""A month of a new platform, from the installation to the uninstall, with the commands and diffs of the guides.

Each step is a subtest, so one run shows the failures of all steps.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from freehold.snowflake.client.credentials import KeyPair, parse_key_pair
from freehold_devstack.base.processes import wait_until
from tests.harness.doc_examples import code_blocks, section_blocks
from tests.harness.paths import DOCS
from tests.harness.tenants.previews import prepare_preview
from tests.harness.tenants.tenant import DEADLINE, Tenant
from tests.integration.guides.month import DAILY_CHANGES, KINDS, NEW_PLATFORM, PUBLIC_TABLE, Month
from tests.integration.guides.reader import MULTI_TENANCY, Reader, add_team, install, start_reader, statements
from tests.integration.snowflake.helpers import can_log_in

INCIDENT = DOCS / "operations/incident.md"
ACCESS_REVIEW = DOCS / "guides/access-review.md"
UPGRADE = DOCS / "operations/upgrade.md"

ANA = "ANA@EXAMPLE.COM"
JO = "JO@EXAMPLE.COM"
KIM = "kim@example.com"
"""A user of the account who never gets access to the platform."""

ORDERS = "PROD.RAW.ORDERS"
SALES = "PROD.MARTS.SALES"
SALES_VIEW = "PROD.MARTS.SALES_VIEW"
REVENUE = "PROD.FINANCE.REVENUE"
ANALYST_ACCESS = {SALES: "read", SALES_VIEW: "read"}
TRANSFORMER_ACCESS = {ORDERS: "read", SALES: "write", SALES_VIEW: "read", REVENUE: "write"}

DBT_RUN = """
show terse schemas in database PROD limit 10000;
show objects in PROD.MARTS limit 10000;
create or replace transient table PROD.MARTS.sales as (select id from PROD.RAW.orders);
create or replace view PROD.MARTS.sales_view as (select id from PROD.MARTS.sales);
create or replace transient table PROD.FINANCE.revenue as (select id from PROD.MARTS.sales);
insert into PROD.FINANCE.revenue ("ID") (select "ID" from PROD.MARTS.sales);
"""
"""The statements of dbt for a table, a view and an incremental model. `integration/clients` runs dbt itself."""

A_DAY = timedelta(seconds=40)
"""Long enough to merge a change on a busy machine."""


@pytest.fixture
def reader(tmp_path: Path) -> Iterator[Reader]:
    with start_reader(tmp_path) as started:
        yield started


def private_key(month: Month, file: str) -> KeyPair:
    return parse_key_pair((month.reader.folder.parent / file).read_bytes(), None, file)


def start(reader: Reader) -> Month:
    """Install Freehold, and create the repository."""
    install(reader, f"--set 'controllers.combined=true,webhook.replicas=1,enabledKinds={{{','.join(KINDS)}}}'")
    reader.data.patch("ProviderConfig", "default", spec={"resyncInterval": "10s"})
    reader.run_sql(f"CREATE TABLE {PUBLIC_TABLE} (ID NUMBER); GRANT INSERT ON TABLE {PUBLIC_TABLE} TO ROLE PUBLIC;")
    return create_repository(reader)


def create_repository(reader: Reader) -> Month:
    (commands,) = section_blocks(NEW_PLATFORM, "1. Create the repository", "sh")
    folder = reader.run(f"cd ..\n{commands}pwd").splitlines()[-1]
    return Month(replace(reader, folder=Path(folder)))


def create_platform(month: Month) -> None:
    """Apply the values of `freehold init` with two service users. Freehold gets no further privilege in the month."""
    month.edit("Connect a loader and dbt")
    _init, validate, role_script, apply = code_blocks(NEW_PLATFORM, "sh")
    month.run(validate)
    script = month.run(role_script)
    assert not [statement for statement in statements(script) if "MANAGE GRANTS" in statement]
    month.reader.run_sql(script)
    assert "Prerequisites" not in month.run(apply)
    month.commit()


def add_schema_and_reader(month: Month) -> None:
    month.edit("Add a schema and a reader")
    since = month.reader.emulator.sequence
    plan = month.plan()
    assert month.writes(since) == []
    month.merge()
    assert f"+ PROD_FINANCE_READ ({ANA}, MORGAN) reads PROD.FINANCE" in plan, plan
    assert f"+ {ANA} joins ACCOUNTANT" in plan, plan
    for database in ("DEV", "STAGING", "PROD"):
        assert month.reader.emulator.sql(f"SHOW SCHEMAS LIKE 'FINANCE' IN DATABASE {database}")
    month.check()


def run_dbt(month: Month) -> None:
    emulator = month.reader.emulator
    assert can_log_in(emulator, "DBT", private_key(month, "dbt.p8"))
    month.sql_as("LOADER", "LOADER", "LOADING", f"CREATE TABLE {ORDERS} (ID NUMBER)")
    month.tables += [ORDERS, SALES, SALES_VIEW, REVENUE]
    month.access |= {"LOADER": {ORDERS: "write"}, "DBT": TRANSFORMER_ACCESS, ANA: {REVENUE: "read"}, KIM: {}}
    for _run in ("creates the models", "replaces them"):
        month.sql_as("DBT", "TRANSFORMER", "TRANSFORMING", *statements(DBT_RUN))
        assert month.access_of(ANA) == {REVENUE: "read"}, "a reader must not wait for a resync"
    month.request_deep_checks()
    month.check()


def add_person(month: Month) -> None:
    month.reader.run_sql(f'CREATE USER "{JO}";', "OKTA_PROVISIONER")
    month.edit("Add a person")
    month.merge()
    month.access[JO] = ANALYST_ACCESS
    own_schema = ("create schema if not exists DEV.DBT_JO", "create table DEV.DBT_JO.sales (id number)")
    month.sql_as(JO, "DEVELOPER", "TRANSFORMING", *own_schema)
    month.check()


def remove_person(month: Month) -> None:
    """The user stays enabled, so that only the revoked roles can deny the access."""
    month.edit("Remove a person")
    plan = month.plan()
    month.merge()
    month.access[JO] = {}
    month.check()
    assert month.reader.emulator.sql(f'SHOW GRANTS TO USER "{JO}"') == []
    assert "1 user loses access" in plan, plan


def give_access_for_a_day(month: Month) -> None:
    until = (datetime.now(UTC) + A_DAY).strftime("%Y-%m-%dT%H:%M:%SZ")
    month.edit("Give access for a day", {"2027-01-08T17:00:00Z": until})
    month.merge()
    assert month.access_of(ANA) == month.access[ANA] | ANALYST_ACCESS
    assert month.status() == [("notice", "ExpiresSoon")]
    month.check()


def grant_in_an_emergency(month: Month) -> None:
    month.reader.run_sql(*section_blocks(DAILY_CHANGES, "Grant in an emergency", "sql"))
    month.access[ANA] = TRANSFORMER_ACCESS
    month.wait_for_conditions("AccountRole transformer: NotDeclared")
    assert month.status() == [("warning", "NotDeclared")]
    month.check_access()
    month.edit("Grant in an emergency")
    month.merge()
    month.check_warned("AccountRole transformer: NotDeclared")
    month.check()

    month.run("git checkout HEAD~ -- platform")
    month.merge()
    month.access[ANA] = {REVENUE: "read"}
    month.check()


def replace_leaked_key(month: Month) -> None:
    emulator = month.reader.emulator
    leaked = private_key(month, "loader.p8")
    assert can_log_in(emulator, "LOADER", leaked)
    (script,) = section_blocks(INCIDENT, "End a key, password or token", "sql")
    month.reader.run_sql("\n".join(line for line in script.splitlines() if "USER LOADER" in line))
    # A key is only compared in a deep check.
    month.reader.run("freehold reconcile user/loader -n data || [ $? = 3 ]")
    month.wait_for_conditions("User loader: DriftDetected")
    assert month.status() == [("warning", "LockoutKept")]
    assert "rsaPublicKeyValue" in month.run("kubectl get users.snowflake.freehold.dev loader -n data").split()
    assert not can_log_in(emulator, "LOADER", leaked)
    month.edit("Replace a leaked key")
    month.merge()
    month.check_warned("User loader: DriftDetected")
    month.check()
    assert not can_log_in(emulator, "LOADER", leaked)
    assert can_log_in(emulator, "LOADER", private_key(month, "loader.p8"))


def resize_in_an_incident(month: Month) -> None:
    reader = month.reader
    since = reader.emulator.sequence
    reader.run_sql(*section_blocks(INCIDENT, "Resize a warehouse", "sql"))
    wait_until(
        lambda: reader.data.conditions("Warehouse", "loading")["Synced"]["status"] == "False",
        DEADLINE,
        "the warehouse to report the error",
    )
    month.sql_as("LOADER", "LOADER", "LOADING", f"INSERT INTO {ORDERS} VALUES (1)")  # noqa: S608
    month.edit("Resize a warehouse")
    month.merge()
    reader.run_sql(*section_blocks(INCIDENT, "Afterward, make Git agree", "sql"))
    month.wait_for_conditions()
    month.check_warned("Warehouse loading: ")
    month.check()
    assert reader.emulator.statements("^ALTER WAREHOUSE.*X-?SMALL", since=since, outcome="ok") == []
    (warehouse,) = reader.emulator.sql("SHOW WAREHOUSES LIKE 'LOADING'")
    assert (warehouse["size"], warehouse["owner"]) == ("Large", "FREEHOLD")
    month.sql_as("LOADER", "LOADER", "LOADING", f"INSERT INTO {ORDERS} VALUES (1)")  # noqa: S608


def preview_pull_request(month: Month) -> None:
    reader = month.reader
    month.edit("Preview a pull request")
    apply, delete = prepare_preview(reader.data, "PROD", "DBT_CI", 7, reader.folder)
    month.merge()
    month.run(apply)
    build = ("create schema PROD_PR_7.CI", "create table PROD_PR_7.CI.sales as (select id from PROD_PR_7.RAW.orders)")
    month.sql_as("CI_SERVICE", "DBT_CI", "TRANSFORMING", *build)
    month.tables.append("PROD_PR_7.RAW.ORDERS")
    month.access["CI_SERVICE"] = {ORDERS: "read", "PROD_PR_7.RAW.ORDERS": "read"}
    month.request_deep_checks()
    month.check_access()
    # The clone has copies of the access roles' grants, which no later REVOKE on PROD reaches.
    roles = (f"prod-{schema}-{level}" for schema in ("raw", "marts", "finance") for level in ("read", "write"))
    month.wait_for_conditions(*(f"AccountRole {role}: GrantsInClones" for role in roles))
    assert [*month.take_warnings(), *month.status()] == [("notice", "GrantsInClones")]

    month.run(delete)
    assert not reader.emulator.exists("DATABASE", "PROD_PR_7")
    month.access["CI_SERVICE"] = {ORDERS: "read"}
    month.request_deep_checks()
    month.check()


def add_second_team(month: Month) -> None:
    reader = month.reader
    prepare, commands = code_blocks(MULTI_TENANCY, "sh")
    month.run(prepare)
    add_team(reader, commands, "sales")
    sales = Tenant(reader.data.control_plane, reader.emulator, "sales")
    sales.apply("Database", "sales", spec={"name": "SALES"})
    sales.apply("Warehouse", "sales", spec={"name": "SALES_WH"})
    schema, *_others = code_blocks(MULTI_TENANCY, "yaml")
    month.run(f"kubectl apply -f - <<EOF\n{schema}EOF")
    sales.wait_ready("Schema", "marts")
    month.sql_as("FREEHOLD_SALES", "FREEHOLD_SALES", "SALES_WH", "CREATE TABLE SALES.MARTS.LEADS (ID NUMBER)")
    month.tables.append("SALES.MARTS.LEADS")
    month.access["FREEHOLD_SALES"] = {"SALES.MARTS.LEADS": "write"}
    month.check()


def review_access(month: Month) -> None:
    reader = month.reader
    emulator = reader.emulator
    script, report = section_blocks(ACCESS_REVIEW, "Write a report", "sh")[0].replace("JANE", "MORGAN").splitlines()
    reader.run_sql(month.run(script))
    home = reader.folder.parent
    key, public_key = code_blocks(DOCS / "install.md", "sh")[-3].splitlines()
    printed_key = month.run(f"cd {home}\n{key} -quiet\n{public_key}")
    emulator.sql(f"ALTER USER MORGAN SET RSA_PUBLIC_KEY = '{printed_key}'")
    (home / "ca.pem").write_text(emulator.ca)
    connection = {
        "account": "FREEHOLD-DEVSTACK",
        "user": "MORGAN",
        "host": emulator.host,
        "port": emulator.port,
        "private_key_file": str(home / "private_key.pem"),
        "custom_root_store_path": str(home / "ca.pem"),
    }
    settings = "".join(f"{name} = {json.dumps(value)}\n" for name, value in connection.items())
    (home / "connections.toml").write_text(f"[prod]\n{settings}")
    (home / "connections.toml").chmod(0o600)
    month.run(f"export SNOWFLAKE_HOME={home}\n{report}")
    assert "PROD_FINANCE_READ" in (reader.folder / "freehold-report.html").read_text()

    readers = month.run(f"freehold access table {REVENUE} --namespace data")
    assert set(re.findall(r'USER "?([\w@.]+)', readers)) == {ANA, "DBT", "MORGAN"}, readers
    unmanaged = re.findall(r"── (.*?) +\[unmanaged\]", readers)
    assert unmanaged == ["OWNERSHIP to ROLE TRANSFORMER", "USER MORGAN"], readers
    assert "Plan: no changes." in month.run("freehold plan platform")
    month.check()
    reader.check_doctor()


def uninstall(month: Month) -> None:
    reader = month.reader
    since = reader.emulator.sequence
    key = private_key(month, "clone/private_key.pem")
    month.run(*section_blocks(UPGRADE, "For good", "sh"))
    assert can_log_in(reader.emulator, "FREEHOLD", key)
    reader.run_sql(*section_blocks(UPGRADE, "For good", "sql"))
    assert not can_log_in(reader.emulator, "FREEHOLD", key)
    assert month.writes(since) == []
    assert "freehold" not in reader.run("kubectl get crd,namespace,validatingwebhookconfiguration --output=name")
    month.sql_as("DBT", "TRANSFORMER", "TRANSFORMING", *statements(DBT_RUN))
    month.check_access()
    assert month.take_warnings() == []


STEPS = (
    add_schema_and_reader,
    run_dbt,
    add_person,
    remove_person,
    give_access_for_a_day,
    grant_in_an_emergency,
    replace_leaked_key,
    resize_in_an_incident,
    preview_pull_request,
    add_second_team,
    review_access,
    uninstall,
)


@pytest.mark.timeout(1800)
def test_platform_lives_a_month(reader: Reader, subtests: pytest.Subtests) -> None:
    month = start(reader)
    create_platform(month)
    for step in (Month.check, *STEPS):
        with subtests.test(step.__name__):
            step(month)
