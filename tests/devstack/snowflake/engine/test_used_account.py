"""The used account, its CI job, and the counts of statements, rows and warehouse time."""

from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from freehold_devstack.snowflake.catalog.metering import Usage
from freehold_devstack.snowflake.engine.ci_job import STATEMENTS_PER_RUN
from freehold_devstack.snowflake.engine.engine import Engine
from freehold_devstack.snowflake.engine.queries import QueryRequest
from freehold_devstack.snowflake.engine.seed import SeedAccount
from freehold_devstack.snowflake.engine.state import StateFile
from freehold_devstack.snowflake.sql.errors import SqlError

pytestmark = pytest.mark.slow

QUERY = "INSERT INTO D.PUBLIC.T VALUES (1)"
"""A statement that needs a warehouse."""


class Client:
    """A session of ACCOUNTADMIN in a new account, whose clock advances only when a test sets `seconds`."""

    def __init__(self, state: StateFile | None = None, **seed: Any) -> None:
        self.seconds = 0
        self.engine = Engine(clock=lambda: 1_800_000_000 + self.seconds, state=state)
        self.engine.add_accounts(SeedAccount(**seed))
        self.session = self.engine.session_as(role="ACCOUNTADMIN")

    def rows(self, sql: str) -> list[Mapping[str, Any]]:
        query = self.engine.submit(self.session, QueryRequest(sql))
        if query.error is not None:
            raise query.error
        assert query.result is not None
        return list(query.result.records())

    def names(self, sql: str) -> list[str]:
        return [row["name"] for row in self.rows(sql)]

    def error(self, sql: str) -> str:
        with pytest.raises(SqlError) as caught:
            self.rows(sql)
        return caught.value.code

    def grants_to(self, role: str) -> set[tuple[str, ...]]:
        rows = self.rows(f"SHOW GRANTS TO ROLE {role}")
        return {(row["privilege"], row["granted_on"], row["name"], row["granted_by"]) for row in rows}

    def ci_databases(self) -> list[str]:
        """Return the databases of the CI job, without driving it."""
        result = self.engine.run_as("SHOW DATABASES LIKE 'CI_PR_%'", role="ACCOUNTADMIN")
        return [str(row["name"]) for row in result.records()]


@pytest.fixture(scope="module")
def used() -> Client:
    """A used account that the tests only read."""
    return Client(used=True)


def test_databases_of_each_kind_are_listed(used: Client) -> None:
    databases = {row["name"]: (row["kind"], row["origin"]) for row in used.rows("SHOW DATABASES")}
    assert databases["SNOWFLAKE"] == ("APPLICATION", "SNOWFLAKE.ACCOUNT_USAGE")
    assert databases["SNOWFLAKE_SAMPLE_DATA"] == ("IMPORTED DATABASE", "SFC_SAMPLES.SAMPLE_DATA")
    assert databases["PARTNER_WEATHER"] == ("IMPORTED DATABASE", "<revoked>")
    assert databases["USER$kim@example.com"] == ("PERSONAL DATABASE", "")
    assert databases["SNOWFLAKE_LEARNING_DB"] == ("STANDARD", "")


def test_imported_privileges_add_rows_that_their_revoke_removes() -> None:
    client = Client(used=True)
    assert client.grants_to("COST_AUDITOR") >= {
        ("USAGE", "APPLICATION", "SNOWFLAKE", ""),
        ("USAGE", "CLASS", "SNOWFLAKE.ML.FORECAST", ""),
        ("USAGE", "SCHEMA", "SNOWFLAKE.ACCOUNT_USAGE", ""),
        ("SELECT", "VIEW", "SNOWFLAKE.ACCOUNT_USAGE.DATABASES", ""),
    }
    assert client.error("REVOKE USAGE ON SCHEMA SNOWFLAKE.ACCOUNT_USAGE FROM ROLE COST_AUDITOR") == "003105"
    client.rows("REVOKE IMPORTED PRIVILEGES ON DATABASE SNOWFLAKE FROM ROLE COST_AUDITOR")
    assert {granted_on for _, granted_on, *_ in client.grants_to("COST_AUDITOR")} == {"APPLICATION_ROLE"}


def test_snowflake_has_made_grants_to_accountadmin_and_public(used: Client) -> None:
    assert used.grants_to("ACCOUNTADMIN") >= {
        ("USAGE", "DATABASE_ROLE", "SNOWFLAKE.USAGE_VIEWER", ""),
        ("USAGE", "APPLICATION_ROLE", "SNOWFLAKE.TRUST_CENTER_ADMIN", ""),
    }
    assert used.grants_to("PUBLIC") >= {
        ("USAGE", "DATABASE_ROLE", "CORE_VIEWER", ""),
        ("USAGE", "ROLE", "SNOWFLAKE_LEARNING_ROLE", "ACCOUNTADMIN"),
        ("USAGE", "COMPUTE_POOL", "SYSTEM_COMPUTE_POOL_GPU", "ACCOUNTADMIN"),
        ("SELECT", "TABLE", "SNOWFLAKE_SAMPLE_DATA.TPCH_SF1.ORDERS", "ACCOUNTADMIN"),
    }


def test_every_role_sees_the_sample_data_and_no_personal_database(used: Client) -> None:
    tables = used.engine.run_as("SHOW TABLES IN ACCOUNT", role="PUBLIC").records()
    assert {row["database_name"] for row in tables} == {"SNOWFLAKE_SAMPLE_DATA"}
    assert not used.engine.run_as("SHOW DATABASES LIKE 'USER$%'", role="SYSADMIN").rows


@pytest.mark.parametrize(
    "read",
    [
        "SHOW SCHEMAS IN DATABASE PARTNER_WEATHER",
        "SHOW DATABASE ROLES IN DATABASE PARTNER_WEATHER",
        "SHOW FUTURE GRANTS IN DATABASE PARTNER_WEATHER",
        "DESCRIBE DATABASE PARTNER_WEATHER",
        "DESCRIBE TABLE PARTNER_WEATHER.PUBLIC.FORECASTS",
    ],
)
def test_contents_of_a_withdrawn_share_cannot_be_read(used: Client, read: str) -> None:
    assert used.error(read) == "003030"


def test_database_of_a_withdrawn_share_can_be_dropped() -> None:
    client = Client(used=True)
    client.rows("DROP DATABASE PARTNER_WEATHER")
    assert client.names("SHOW DATABASES LIKE 'PARTNER%'") == []


def test_provisioner_owns_the_users_with_email_names(used: Client) -> None:
    assert [row["owner"] for row in used.rows("SHOW USERS LIKE '%@%'")] == ["OKTA_PROVISIONER"] * 3


def test_standard_edition_lacks_the_enterprise_features(used: Client) -> None:
    standard = Client(used=True, edition="STANDARD")
    assert used.names("SHOW MASKING POLICIES IN ACCOUNT") == ["HIDE_NAME"]
    assert standard.names("SHOW SEMANTIC VIEWS IN ACCOUNT") == ["SHIPPING"]
    assert standard.error("SHOW MASKING POLICIES IN ACCOUNT") == "000002"
    assert (
        standard.error("CREATE MATERIALIZED VIEW LOGISTICS.RAW.M AS SELECT ID FROM LOGISTICS.RAW.SHIPMENTS") == "000002"
    )
    assert standard.error("ALTER WAREHOUSE LOGISTICS_WH SET MAX_CLUSTER_COUNT = 2") == "001423"
    assert standard.error("ALTER DATABASE LOGISTICS SET DATA_RETENTION_TIME_IN_DAYS = 7") == "001008"
    assert "max_cluster_count" not in standard.rows("SHOW WAREHOUSES")[0]


# --- The CI job ---


def test_newest_database_vanishes_between_its_listing_and_its_read() -> None:
    client = Client(used=True, ci_job=True)
    assert client.names("SHOW DATABASES LIKE 'CI_PR_%'") == ["CI_PR_1", "CI_PR_2"]
    assert client.error("SHOW SCHEMAS IN DATABASE CI_PR_2") == "002043"
    assert "BUILD" in client.names("SHOW SCHEMAS IN DATABASE CI_PR_1")
    assert client.ci_databases() == ["CI_PR_1", "CI_PR_3"]
    client.engine.journal.assert_only_reads()


@pytest.mark.parametrize(("ci_job", "left"), [(True, ["CI_PR_2", "CI_PR_3"]), (False, ["CI_PR_1", "CI_PR_2"])])
def test_oldest_database_is_replaced_after_some_statements(ci_job: bool, left: list[str]) -> None:
    client = Client(used=True, ci_job=ci_job)
    for _ in range(STATEMENTS_PER_RUN):
        client.rows("SELECT 1")
    assert client.ci_databases() == left


def test_job_without_its_privilege_changes_nothing() -> None:
    client = Client(used=True, statements=["REVOKE CREATE DATABASE ON ACCOUNT FROM ROLE CI_RUNNER"])
    client.engine.run_ci_job("DEVSTACK")
    assert client.ci_databases() == ["CI_PR_1", "CI_PR_2"]


def test_account_and_job_continue_after_a_restart(tmp_path: Path) -> None:
    for left in (["CI_PR_2", "CI_PR_3"], ["CI_PR_3", "CI_PR_4"]):
        with closing(StateFile(tmp_path / "state")) as state:
            client = Client(state, used=True)
            client.engine.run_ci_job("DEVSTACK")
            assert client.ci_databases() == left
            assert ("USAGE", "CLASS", "SNOWFLAKE.CORE.BUDGET", "") in client.grants_to("COST_AUDITOR")


# --- Usage ---


def client_with_warehouse(settings: str) -> Client:
    client = Client(statements=["CREATE DATABASE D", "CREATE TABLE T (N INT)"])
    client.rows(f"CREATE WAREHOUSE W {settings}")
    return client


def test_statements_and_rows_of_clients_are_counted_and_show_resumes_no_warehouse() -> None:
    client = client_with_warehouse("INITIALLY_SUSPENDED = TRUE")
    client.rows("SHOW SCHEMAS IN DATABASE D")
    client.error("SHOW NOTHING")
    client.engine.run_as("SHOW ROLES", role="ACCOUNTADMIN")
    assert client.engine.usage() == Usage(statements=3, rows=3, resumptions=0, billed_seconds=0)


@pytest.mark.parametrize(
    ("auto_suspend", "statements", "resumptions", "billed_seconds"),
    [
        pytest.param(10, {0: QUERY}, 1, 60, id="minimum"),
        pytest.param(10, {0: QUERY, 20: QUERY}, 2, 120, id="minimum for each resumption"),
        pytest.param(300, {0: QUERY, 200: QUERY}, 1, 500, id="a query postpones the suspension"),
        pytest.param(300, {0: QUERY, 400: QUERY}, 2, 600, id="suspended in between"),
        pytest.param(0, {0: QUERY}, 1, 1000, id="never suspended"),
        pytest.param(300, {0: "ALTER WAREHOUSE W RESUME", 100: QUERY}, 1, 400, id="resumed by a statement"),
        pytest.param(300, {0: QUERY, 90: "ALTER WAREHOUSE W SUSPEND"}, 1, 90, id="suspended by a statement"),
        pytest.param(300, {0: QUERY, 90: "DROP WAREHOUSE W"}, 1, 90, id="dropped"),
        pytest.param(300, {0: QUERY, 90: "ALTER WAREHOUSE W SET AUTO_SUSPEND = 120"}, 1, 120, id="altered"),
    ],
)
def test_warehouse_is_billed_from_its_resumption_to_its_suspension(
    auto_suspend: int, statements: dict[int, str], resumptions: int, billed_seconds: int
) -> None:
    client = client_with_warehouse(f"AUTO_SUSPEND = {auto_suspend} INITIALLY_SUSPENDED = TRUE")
    for seconds, statement in statements.items():
        client.seconds = seconds
        client.rows(statement)
    client.seconds = 1000
    usage = client.engine.usage()
    assert (usage.resumptions, usage.billed_seconds) == (resumptions, billed_seconds)


def test_new_warehouse_is_billed_unless_it_is_initially_suspended() -> None:
    client = client_with_warehouse("AUTO_SUSPEND = 120")
    client.seconds = 1000
    assert client.engine.usage().billed_seconds == 120


def test_state_follows_the_queries() -> None:
    client = client_with_warehouse("AUTO_SUSPEND = 60 INITIALLY_SUSPENDED = TRUE")
    client.seconds = 500
    client.rows(QUERY)
    assert client.rows("SHOW WAREHOUSES")[0]["state"] == "STARTED"
    client.seconds = 561
    assert client.rows("SHOW WAREHOUSES")[0]["state"] == "SUSPENDED"


def test_suspended_warehouse_without_auto_resume_runs_no_query() -> None:
    assert client_with_warehouse("AUTO_RESUME = FALSE INITIALLY_SUSPENDED = TRUE").error(QUERY) == "000606"


def test_dropped_user_leaves_its_database_to_the_role_that_dropped_it(used: Client) -> None:
    (row,) = used.rows("SHOW DATABASES STARTS WITH 'DROPPED_USER$'")
    assert row["name"].startswith("DROPPED_USER$SAM@EXAMPLE.COM_")
    assert (row["owner"], row["kind"]) == ("OKTA_PROVISIONER", "STANDARD")


def test_built_in_objects_have_no_owner(used: Client) -> None:
    integrations = {row["name"]: row["type"] for row in used.rows("SHOW INTEGRATIONS LIKE 'SNOWFLAKE$%'")}
    assert integrations == {
        "SNOWFLAKE$DEFAULT_EMAIL": "EMAIL",
        "SNOWFLAKE$LOCAL_APPLICATION": "OAUTH - LOCAL_APPLICATION",
    }
    assert used.rows("SHOW GRANTS ON INTEGRATION SNOWFLAKE$LOCAL_APPLICATION") == []
    assert [row["owner"] for row in used.rows("SHOW DATABASES LIKE 'ORGDATACLOUD$%'")] == [""]


def test_usage_does_not_allow_describe_of_a_scim_integration() -> None:
    client = Client(used=True)
    client.rows("GRANT USAGE ON INTEGRATION OKTA_PROVISIONING TO ROLE SYSADMIN")
    assert client.rows("DESCRIBE INTEGRATION OKTA_PROVISIONING")
    client.session = client.engine.session_as(role="SYSADMIN")
    assert client.error("DESCRIBE INTEGRATION OKTA_PROVISIONING") == "003001"
    assert client.error("DESCRIBE SECURITY INTEGRATION OKTA_PROVISIONING") == "003001"
