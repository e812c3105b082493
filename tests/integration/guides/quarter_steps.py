"""The steps of a new platform's first quarter, with the commands and diffs of the guides.

Each step needs the earlier ones. It ends with the checks of the access and the warnings.
"""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import yaml

from freehold.snowflake.client.credentials import KeyPair, parse_key_pair
from freehold.snowflake.model.capabilities import UNSEARCHED
from freehold_cli.library.planner.snowflake.reconciled import SQL_BODIES_WARNING
from freehold_cli.library.platform.plan_user import PLAN_ROLE, PLAN_USER
from freehold_devstack.base.processes import wait_until
from tests.harness.doc_examples import code_blocks, section_blocks
from tests.harness.paths import DOCS
from tests.harness.tenants.member import Member
from tests.harness.tenants.previews import prepare_preview
from tests.harness.tenants.tenant import DEADLINE
from tests.integration.guides.quarter import DAILY_CHANGES, NEW_PLATFORM, PLAN, PUBLIC_TABLE, Quarter
from tests.integration.guides.reader import TEAMS, Reader, add_team, install, statements
from tests.integration.snowflake.helpers import can_log_in

INCIDENT = DOCS / "operate/incident.md"
ACCESS_REVIEW = DOCS / "snowflake/audit.md"
UPGRADE = DOCS / "operate/upgrade.md"

ANA = "ANA@EXAMPLE.COM"
JO = "JO@EXAMPLE.COM"
LEE = "LEE@EXAMPLE.COM"
MAX = "MAX@EXAMPLE.COM"
PAT = "PAT@EXAMPLE.COM"
KIM = "kim@example.com"
"""A user of the account who never gets access to the platform."""
DBT = "DBT_PROD"
"""The user of dbt, and the first name of its role."""

ORDERS = "RAW.SHOP.ORDERS"
CONTACTS = "RAW.CRM.CONTACTS"
SALES = "ANALYTICS_PROD.MARTS.SALES"
SALES_VIEW = "ANALYTICS_PROD.MARTS.SALES_VIEW"
REVENUE = "ANALYTICS_PROD.BILLING.REVENUE"
REVENUE_DYNAMIC = "ANALYTICS_PROD.MARTS.REVENUE_DYNAMIC"
SALARIES = "HR.PAYROLL.SALARIES"
DRAFT = "ANALYTICS_DEV.DBT_MAX.SALES"
LOADED = {ORDERS: "read", CONTACTS: "read"}
ANALYST_ACCESS = {SALES: "read", SALES_VIEW: "read", REVENUE_DYNAMIC: "read"}
DBT_ACCESS = {**LOADED, **ANALYST_ACCESS, SALES: "write", REVENUE: "write"}

DBT_RUN = """
show terse schemas in database ANALYTICS_PROD limit 10000;
show objects in ANALYTICS_PROD.MARTS limit 10000;
create or replace transient table ANALYTICS_PROD.MARTS.sales as (select id from RAW.SHOP.orders);
create or replace view ANALYTICS_PROD.MARTS.sales_view as (select id from ANALYTICS_PROD.MARTS.sales);
create or replace transient table ANALYTICS_PROD.BILLING.revenue as (select id from ANALYTICS_PROD.MARTS.sales);
insert into ANALYTICS_PROD.BILLING.revenue ("ID") (select "ID" from ANALYTICS_PROD.MARTS.sales);
create or replace dynamic table ANALYTICS_PROD.MARTS.revenue_dynamic target_lag = '1 hour' warehouse = TRANSFORMING
    refresh_mode = AUTO initialize = ON_CREATE as (select id from ANALYTICS_PROD.BILLING.revenue);
"""
"""The statements of dbt for a table, a view, an incremental model and a dynamic table.

`integration/clients` runs dbt itself.
"""

TOKEN = re.compile(r"\d{8}T\d{6}Z-\w+")
"""The token that confirms a change."""

UNREAD_QUERY = (
    f"warning: Database data/raw: {UNSEARCHED}, because role FREEHOLD cannot read the query of 1 dynamic table"
)
"""Freehold has no MONITOR on the dynamic table of dbt until `rename_schema` grants it."""

A_DAY = timedelta(seconds=60)
"""Long enough to plan and merge a change on a busy machine."""


def private_key(quarter: Quarter, file: str) -> KeyPair:
    return parse_key_pair((quarter.reader.folder.parent / file).read_bytes(), None, file)


def start(reader: Reader) -> Quarter:
    """Install Freehold, and create the repository."""
    install(reader, "--set controllers.combined=true,webhook.replicas=1")
    reader.data.patch("ProviderConfig", "default", spec={"resyncInterval": "10s"})
    reader.run_sql(f"CREATE TABLE {PUBLIC_TABLE} (ID NUMBER); GRANT INSERT ON TABLE {PUBLIC_TABLE} TO ROLE PUBLIC;")
    return create_repository(reader)


def create_repository(reader: Reader) -> Quarter:
    (commands,) = section_blocks(NEW_PLATFORM, "1. Create the repository", "sh")
    folder = reader.run(f"cd ..\n{commands}pwd").splitlines()[-1]
    return Quarter(replace(reader, folder=Path(folder)))


def create_platform(quarter: Quarter) -> None:
    """Apply the file of `freehold init` with two service users and the plan's. The privilege script runs only once."""
    (shown,) = code_blocks(NEW_PLATFORM, "yaml")
    written = yaml.safe_load((quarter.reader.folder / "platform.yaml").read_text())
    assert yaml.safe_load(shown) == {key: value for key, value in written.items() if value is not None}
    quarter.edit("Connect a loader and dbt")
    quarter.run(*section_blocks(PLAN, "Create a read-only user", "sh"))
    quarter.reader.edit_file(*section_blocks(PLAN, "Create a read-only user", "diff"))
    quarter.access[PLAN_USER] = {}
    _init, render, role_script, apply = code_blocks(NEW_PLATFORM, "sh")
    quarter.run(render)
    script = quarter.run(role_script)
    quarter.check_warned("warning: this role has privileges that reach", "-- Warning: this role has privileges")
    quarter.reader.run_sql(script)
    assert "Prerequisites" not in quarter.run(apply)
    quarter.commit()


def provision(quarter: Quarter, *users: str) -> None:
    """Create users as the identity provider does."""
    for user in users:
        quarter.reader.run_sql(f'CREATE USER "{user}";', "OKTA_PROVISIONER")


def build_models(quarter: Quarter, *, role: str = DBT, schema: str = "BILLING") -> None:
    quarter.sql_as(DBT, role, "TRANSFORMING", *statements(DBT_RUN.replace("BILLING", schema)))


def add_schema_and_reader(quarter: Quarter) -> None:
    quarter.edit("Add a schema and a reader")
    since = quarter.reader.emulator.sequence
    quarter.plan()
    assert quarter.writes(since) == []
    plan = quarter.merge()
    for database in ("ANALYTICS_DEV", "ANALYTICS_PROD"):
        assert quarter.reader.emulator.sql(f"SHOW SCHEMAS LIKE 'BILLING' IN DATABASE {database}")
    quarter.check()
    assert re.search(rf"\+ ACCOUNTANT \({ANA}\) [^+]*reads ANALYTICS_PROD.BILLING", plan), plan
    assert f"+ {ANA} joins ACCOUNTANT" in plan, plan


def load_into_new_schemas(quarter: Quarter) -> None:
    """The loader creates a schema for each connector."""
    assert can_log_in(quarter.reader.emulator, "LOADER", private_key(quarter, "loader.p8"))
    for table in LOADED:
        schema, _, _name = table.rpartition(".")
        quarter.sql_as("LOADER", "LOADER", "LOADING", f"CREATE SCHEMA {schema}", f"CREATE TABLE {table} (ID NUMBER)")
        quarter.tables.append(table)
        assert quarter.access_of(DBT) == dict.fromkeys(quarter.tables, "read"), "dbt must not wait for a resync"
    quarter.access |= {"LOADER": dict.fromkeys(LOADED, "write"), DBT: LOADED, ANA: {}, KIM: {}}
    quarter.request_deep_checks()
    quarter.check()


def run_dbt(quarter: Quarter) -> None:
    assert can_log_in(quarter.reader.emulator, DBT, private_key(quarter, "dbt-prod.p8"))
    quarter.tables += [SALES, SALES_VIEW, REVENUE, REVENUE_DYNAMIC]
    quarter.access |= {DBT: DBT_ACCESS, ANA: {REVENUE: "read"}}
    for _run in ("creates the models", "replaces them"):
        build_models(quarter)
        assert quarter.access_of(ANA) == {REVENUE: "read"}, "a reader must not wait for a resync"
    quarter.request_deep_checks()
    quarter.check()


def read_queries_with_key_of_plan(quarter: Quarter) -> None:
    """The second half shows that the emulator would give away the queries of dbt."""
    assert quarter.users_in_query_history() == {PLAN_USER}
    quarter.reader.run_sql(f"GRANT MONITOR ON WAREHOUSE TRANSFORMING TO ROLE {PLAN_ROLE};")
    users = quarter.users_in_query_history()
    quarter.reader.run_sql(f"REVOKE MONITOR ON WAREHOUSE TRANSFORMING FROM ROLE {PLAN_ROLE};")
    assert DBT in users
    quarter.request_deep_checks()
    quarter.wait_for_conditions()
    quarter.take_warnings()


def add_people(quarter: Quarter) -> None:
    provision(quarter, JO, MAX)
    quarter.edit("Add a person")
    quarter.merge()
    own_schema = ("create schema if not exists ANALYTICS_DEV.DBT_MAX", f"create table {DRAFT} (id number)")
    quarter.sql_as(MAX, "DBT_DEV", "TRANSFORMING", *own_schema)
    quarter.tables.append(DRAFT)
    quarter.access |= {JO: ANALYST_ACCESS, MAX: {**LOADED, DRAFT: "write"}}
    quarter.check()


def remove_person(quarter: Quarter) -> None:
    """The user stays enabled, so that only the revoked roles can deny the access."""
    quarter.edit("Remove a person")
    plan = quarter.merge()
    quarter.access[JO] = {}
    quarter.check()
    assert quarter.reader.emulator.sql(f'SHOW GRANTS TO USER "{JO}"') == []
    assert "1 user loses access" in plan, plan


def add_second_domain(quarter: Quarter) -> None:
    provision(quarter, PAT)
    quarter.edit("Add a database")
    quarter.merge()
    quarter.sql_as(PAT, "HR_ANALYST", "REPORTING", f"CREATE TABLE {SALARIES} (ID NUMBER)")
    quarter.tables.append(SALARIES)
    quarter.access[PAT] = {**ANALYST_ACCESS, SALARIES: "write"}
    quarter.check()


def give_role_to_group(quarter: Quarter) -> None:
    """The member joins the group after the merge, which needs no change of the file."""
    provision(quarter, LEE)
    quarter.reader.run_sql("CREATE ROLE OKTA_ANALYSTS;", "OKTA_PROVISIONER")
    quarter.edit("Give a role to a group")
    quarter.merge()
    assert quarter.access_of(LEE) == {}
    quarter.reader.run_sql(f'GRANT ROLE OKTA_ANALYSTS TO USER "{LEE}";', "OKTA_PROVISIONER")
    quarter.access[LEE] = ANALYST_ACCESS
    quarter.request_deep_checks()
    quarter.check()


def revert(quarter: Quarter) -> str:
    """Revert the last commit, and return the plan. Rendering must not change the restored output."""
    quarter.edit("Undo a rename")
    plan = quarter.merge()
    assert quarter.run("git diff HEAD~2") == ""
    return plan


def give_access_for_a_day(quarter: Quarter) -> None:
    until = (datetime.now(UTC) + A_DAY).strftime("%Y-%m-%dT%H:%M:%SZ")
    quarter.edit("Give access for a day", {"2027-01-08T17:00:00Z": until})
    quarter.merge()
    assert quarter.access_of(ANA) == quarter.access[ANA] | ANALYST_ACCESS
    assert quarter.status() == [("notice", "ExpiresSoon")]
    quarter.check()
    revert(quarter)
    quarter.check()


def grant_in_an_emergency(quarter: Quarter) -> None:
    quarter.reader.run_sql(*section_blocks(DAILY_CHANGES, "Grant in an emergency", "sql"))
    quarter.access[ANA] = DBT_ACCESS
    quarter.wait_for_conditions("AccountRole dbt-prod: NotDeclared")
    assert quarter.status() == [("warning", "NotDeclared")]
    (end,) = re.findall(
        r"ANA@EXAMPLE.COM\S* until (\S+Z)", quarter.reader.run("freehold status -n data --verbose || [ $? = 3 ]")
    )
    assert abs(datetime.fromisoformat(end) - datetime.now(UTC) - timedelta(hours=24)) < timedelta(minutes=10)
    quarter.check_access()
    quarter.edit("Grant in an emergency")
    quarter.merge()
    quarter.check_warned("AccountRole dbt-prod: NotDeclared")
    quarter.check()

    revert(quarter)
    quarter.access[ANA] = {REVENUE: "read"}
    quarter.check()


def replace_leaked_key(quarter: Quarter) -> None:
    emulator = quarter.reader.emulator
    leaked = private_key(quarter, "loader.p8")
    assert can_log_in(emulator, "LOADER", leaked)
    script, _ = section_blocks(INCIDENT, "End a key, password or token", "sql")
    quarter.reader.run_sql("\n".join(line for line in script.splitlines() if "USER LOADER" in line))
    # A key is only compared in a deep check.
    quarter.reader.run("freehold reconcile user/loader -n data || [ $? = 3 ]")
    quarter.wait_for_conditions("User loader: DriftDetected")
    assert quarter.status() == [("warning", "LockoutKept")]
    assert "rsaPublicKeyValue" in quarter.reader.run("kubectl get users.snowflake.freehold.dev loader -n data").split()
    assert not can_log_in(emulator, "LOADER", leaked)
    quarter.edit("Replace a leaked key")
    quarter.merge()
    quarter.check_warned("User loader: DriftDetected")
    quarter.check()
    assert not can_log_in(emulator, "LOADER", leaked)
    assert can_log_in(emulator, "LOADER", private_key(quarter, "loader.p8"))


def resize_in_an_incident(quarter: Quarter) -> None:
    reader = quarter.reader
    since = reader.emulator.sequence
    reader.run_sql(*section_blocks(INCIDENT, "Resize a warehouse", "sql"))
    wait_until(
        lambda: reader.data.conditions("Warehouse", "loading")["Synced"]["status"] == "False",
        DEADLINE,
        "the warehouse to report the error",
    )
    quarter.sql_as("LOADER", "LOADER", "LOADING", f"INSERT INTO {ORDERS} VALUES (1)")  # noqa: S608
    quarter.edit("Resize a warehouse")
    quarter.merge()
    reader.run_sql(*section_blocks(INCIDENT, "Afterward, make Git agree", "sql"))
    quarter.wait_for_conditions()
    quarter.check_warned("Warehouse loading: ")
    quarter.check()
    assert reader.emulator.statements("^ALTER WAREHOUSE.*X-?SMALL", since=since, outcome="ok") == []
    (warehouse,) = reader.emulator.sql("SHOW WAREHOUSES LIKE 'LOADING'")
    assert (warehouse["size"], warehouse["owner"]) == ("Large", "FREEHOLD")
    quarter.sql_as("LOADER", "LOADER", "LOADING", f"INSERT INTO {ORDERS} VALUES (1)")  # noqa: S608


def preview_pull_request(quarter: Quarter) -> None:
    reader = quarter.reader
    clone = "ANALYTICS_PROD_PR_7"
    cloned = f"{clone}.MARTS.SALES"
    quarter.edit("Give each pull request a database")
    apply, delete = prepare_preview(reader.data, "ANALYTICS_PROD", "DBT_CI", 7, reader.folder)
    quarter.merge()
    quarter.run_as_cluster_admin(apply)
    build = (f"create schema {clone}.CI", f"create table {clone}.CI.sales as (select id from {cloned})")  # noqa: S608
    quarter.sql_as("CI_SERVICE", "DBT_CI", "TRANSFORMING", *build)
    quarter.tables.append(cloned)
    quarter.access["CI_SERVICE"] = {**ANALYST_ACCESS, cloned: "read"}
    quarter.request_deep_checks()
    quarter.check_access()
    # The clone has copies of the roles' grants, which no later REVOKE on production reaches.
    roles = ("accountant", "analyst", "dbt-ci", "dbt-prod", "plan-reader")
    quarter.wait_for_conditions(*(f"AccountRole {role}: GrantsInClones" for role in roles))
    assert [*quarter.take_warnings(), *quarter.status()] == [("notice", "GrantsInClones")]

    quarter.run_as_cluster_admin(delete)
    assert not reader.emulator.exists("DATABASE", clone)
    quarter.access["CI_SERVICE"] = ANALYST_ACCESS
    quarter.request_deep_checks()
    quarter.check()


def use_default_grace_period(quarter: Quarter) -> None:
    """The earlier steps run without one. A rename needs it, because kubectl applies a database before its grants."""
    quarter.reader.data.patch("ProviderConfig", "default", spec={"deletion": None})
    quarter.wait_for_conditions()
    # A reconcile that began before the ProviderConfig was verified again can still write that it waits.
    quarter.request_deep_checks()
    quarter.check()


def check_renamed(quarter: Quarter, plan: str, since: int, *expected: str, warns: Sequence[str] = ()) -> None:
    """Check that a change has sent only the expected statements, and that its plan showed no change of access.

    `warns` are the warnings besides the one about SQL bodies.
    """
    warnings = quarter.take_warnings()
    assert warnings
    assert [warning for warning in warnings if SQL_BODIES_WARNING not in warning] == list(warns)
    quarter.check()
    quarter.request_deep_checks()
    quarter.check()
    assert sorted(quarter.writes(since)) == sorted(expected)
    assert not re.search(r"(gain|lose)s? access|undeclared|IdentityChanged", plan), plan


def rename_database(quarter: Quarter) -> None:
    since = quarter.reader.emulator.sequence
    quarter.edit("A database")
    plan = quarter.merge()
    quarter.rename("RAW", "LANDING")
    check_renamed(quarter, plan, since, 'ALTER DATABASE "RAW" RENAME TO "LANDING"', warns=[UNREAD_QUERY])


def revert_rename(quarter: Quarter) -> None:
    since = quarter.reader.emulator.sequence
    plan = revert(quarter)
    quarter.rename("LANDING", "RAW")
    check_renamed(quarter, plan, since, 'ALTER DATABASE "LANDING" RENAME TO "RAW"', warns=[UNREAD_QUERY])


def rename_schema(quarter: Quarter) -> None:
    """The dynamic table reads from the schema in production, so only that environment needs a confirmation."""
    since = quarter.reader.emulator.sequence
    quarter.edit("A schema")
    quarter.reader.run_sql(*section_blocks(DAILY_CHANGES, "Confirm a rename", "sql"))
    denial = quarter.refused_apply()
    assert "REVENUE_DYNAMIC" in denial, denial
    assert "platform.yaml" in denial, denial
    (token,) = set(re.findall(TOKEN, denial))
    quarter.edit("Confirm a rename", {"TOKEN": token})
    plan = quarter.merge()
    quarter.rename("ANALYTICS_PROD.BILLING", "ANALYTICS_PROD.FINANCE")
    databases = ("ANALYTICS_DEV", "ANALYTICS_PROD")
    renames = (f'ALTER SCHEMA "{name}"."BILLING" RENAME TO "{name}"."FINANCE"' for name in databases)
    quarter.check_access()
    build_models(quarter, schema="FINANCE")
    check_renamed(quarter, plan, since, *renames)


def rename_role_that_owns_tables(quarter: Quarter) -> None:
    since = quarter.reader.emulator.sequence
    quarter.edit("A role")
    plan = quarter.merge()
    # Only the owner can replace a model.
    build_models(quarter, role="TRANSFORMER_PROD", schema="FINANCE")
    renames = (f'ALTER ROLE "DBT_{name}" RENAME TO "TRANSFORMER_{name}"' for name in ("DEV", "PROD"))
    check_renamed(quarter, plan, since, *renames, 'ALTER USER "DBT_PROD" SET DEFAULT_ROLE = "TRANSFORMER_PROD"')


def finish_renames(quarter: Quarter) -> None:
    """Without `previousName`, the resources must keep the names that they had before the renames."""
    since = quarter.reader.emulator.sequence
    (token,) = re.findall(TOKEN, (quarter.reader.folder / "platform.yaml").read_text())
    quarter.edit("Finish a rename", {"TOKEN": token})
    plan = quarter.merge()
    quarter.check()
    assert quarter.writes(since) == []
    assert "Plan: 4 resources to write." in plan, plan


def remove_environment(quarter: Quarter) -> None:
    emulator = quarter.reader.emulator
    quarter.edit("Remove an environment")
    assert "retained objects depend on it: schema ANALYTICS_DEV.DBT_MAX" in quarter.plan()
    quarter.reader.run_sql(*section_blocks(DAILY_CHANGES, "Remove an environment", "sql"))
    plan = quarter.merge()
    quarter.access[MAX] = {}
    quarter.check()
    assert emulator.sql("SHOW ROLES LIKE 'TRANSFORMER_DEV'") == []
    kept = {row["name"] for row in emulator.sql("SHOW SCHEMAS IN DATABASE ANALYTICS_DEV")}
    assert kept >= {"STAGING", "MARTS", "FINANCE"}
    assert re.search(r"loses? access", plan), plan


_ENTRIES_OF_SALES = """
databases:
  SALES_EU: {schemas: [RAW, REPORTS]}
warehouses:
  SALES_EU_WH: {}
roles:
  SALES_EU_ANALYST: {warehouses: [SALES_EU_WH], read: [SALES_EU.RAW], write: [SALES_EU.REPORTS]}
serviceUsers:
  SALES_EU_BI: {roles: [SALES_EU_ANALYST], publicKeyFile: keys/bi.pub}
"""


def add_second_team(quarter: Quarter) -> None:
    """The team applies a platform file of its own, which the ceilings of `freehold tenant create` must admit."""
    reader = quarter.reader
    quarter.run_as_cluster_admin(*section_blocks(TEAMS, "Prepare", "sh"))
    add_team(reader, "".join(section_blocks(TEAMS, "Add a team", "sh")), "sales")
    folder = reader.folder.parent / "sales"
    member = Member.create(replace(reader.data, namespace="sales"), folder, "SAM_OF_SALES")
    source = (folder / "platform.yaml").read_text().partition("\ndatabases:")[0] + _ENTRIES_OF_SALES
    (folder / "platform.yaml").write_text(source)
    (make_key,) = section_blocks(DAILY_CHANGES, "Replace a leaked key", "sh")
    member.run(f"{make_key.replace('loader', 'bi')}freehold render\nfreehold apply")

    leads, forecast = "SALES_EU.RAW.LEADS", "SALES_EU.REPORTS.FORECAST"
    quarter.sql_as("FREEHOLD_SALES", "FREEHOLD_SALES", "SALES_EU_WH", f"CREATE TABLE {leads} (ID NUMBER)")
    quarter.sql_as("SALES_EU_BI", "SALES_EU_ANALYST", "SALES_EU_WH", f"CREATE TABLE {forecast} (ID NUMBER)")
    quarter.tables += [leads, forecast]
    quarter.access |= {"FREEHOLD_SALES": {leads: "write"}, "SALES_EU_BI": {leads: "read", forecast: "write"}}
    quarter.check()

    (folder / "platform.yaml").write_text(source.replace("SALES_EU_WH: {}", "SALES_EU_WH: {warehouseSize: LARGE}"))
    denial = member.run("freehold render\nfreehold apply", 1)
    assert "ValidatingAdmissionPolicy" in denial, denial


def review_access(quarter: Quarter) -> None:
    reader = quarter.reader
    emulator = reader.emulator
    script, report = section_blocks(ACCESS_REVIEW, "Write a report", "sh")[0].replace("JANE", "MORGAN").splitlines()
    reader.run_sql(quarter.run(script))
    home = reader.folder.parent
    key, public_key = code_blocks(DOCS / "start/install.md", "sh")[-3].splitlines()
    printed_key = reader.run(f"cd {home}\n{key} -quiet\n{public_key}")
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
    quarter.run(f"export SNOWFLAKE_HOME={home}\n{report}")
    assert "HR_ANALYST" in (reader.folder / "freehold-report.html").read_text()

    answer = quarter.run("freehold access table ANALYTICS_PROD.FINANCE.REVENUE --namespace data")
    readers = re.split("Other access|Can give itself access", answer)[0]
    # Freehold's own role has no privilege on ACCOUNT_USAGE.
    quarter.check_warned("warning: Access through views is not shown")
    assert set(re.findall(r'USER "?([\w@.]+)', readers)) == {ANA, DBT, "MORGAN"}, readers
    unmanaged = re.findall(r"── (.*?) +\[unmanaged\]", readers)
    assert sorted(unmanaged) == ["OWNERSHIP to ROLE TRANSFORMER_PROD", "USER MORGAN"], readers
    assert "Plan: no changes." in quarter.run("freehold plan --all")
    quarter.check()
    reader.check_doctor()


def uninstall(quarter: Quarter) -> None:
    reader = quarter.reader
    since = reader.emulator.sequence
    key = private_key(quarter, "clone/private_key.pem")
    quarter.run_as_cluster_admin(*section_blocks(UPGRADE, "For good", "sh"))
    assert can_log_in(reader.emulator, "FREEHOLD", key)
    reader.run_sql(*section_blocks(UPGRADE, "For good", "sql"))
    assert not can_log_in(reader.emulator, "FREEHOLD", key)
    assert quarter.writes(since) == []
    assert "freehold" not in reader.run("kubectl get crd,namespace,validatingwebhookconfiguration --output=name")
    build_models(quarter, role="TRANSFORMER_PROD", schema="FINANCE")
    quarter.check_access()
    assert quarter.take_warnings() == []


STEPS = (
    Quarter.check,
    add_schema_and_reader,
    load_into_new_schemas,
    run_dbt,
    read_queries_with_key_of_plan,
    add_people,
    remove_person,
    add_second_domain,
    give_role_to_group,
    give_access_for_a_day,
    grant_in_an_emergency,
    replace_leaked_key,
    resize_in_an_incident,
    preview_pull_request,
    use_default_grace_period,
    rename_database,
    revert_rename,
    rename_schema,
    rename_role_that_owns_tables,
    finish_renames,
    remove_environment,
    add_second_team,
    review_access,
    uninstall,
)
"""The steps after `start` and `create_platform`, in order."""
