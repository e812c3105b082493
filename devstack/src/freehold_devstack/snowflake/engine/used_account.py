"""The used account: the objects that Snowflake provides in a real account, and those of a small company.

The sources are listed in devstack/README.md.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace

from freehold_devstack.snowflake.catalog.access import (
    ARTIFACT_PRIVILEGES,
    CLASS,
    CLASS_ROLES,
    PUBLIC_DATABASE_ROLES,
    SYSTEM_DATABASE,
)
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import ACCOUNT_ID, ORIGIN, Catalog, CatalogObject, Grant
from freehold_devstack.snowflake.engine.ci_job import CI_ROLE
from freehold_devstack.snowflake.engine.dispatch import execute, split_request
from freehold_devstack.snowflake.objects.databases.shared_database import SAMPLE_SHARE
from freehold_devstack.snowflake.objects.sso.oauth import LOCAL_APPLICATION

ContextFactory = Callable[[str], Context]
"""Returns the context of a new session with a role."""

SAMPLE_DATABASE = "SNOWFLAKE_SAMPLE_DATA"
WITHDRAWN_DATABASE = "PARTNER_WEATHER"
"""A database from a share that its provider has withdrawn."""
PERSONAL_DATABASE_USERS = ("ANA@EXAMPLE.COM", "kim@example.com", "MORGAN")
"""The users who have opened a workspace in Snowsight."""
LISTING_DATABASE = "ORGDATACLOUD$INTERNAL$CUSTOMERS"
"""The database of an organization listing, which SHOW DATABASES lists although nobody has mounted it."""
_LEAVER = "SAM@EXAMPLE.COM"
"""A user whom SCIM has dropped. Her personal database remains."""

_SYSTEM_VIEWS = {
    "ACCOUNT_USAGE.ACCESS_HISTORY": "GOVERNANCE_VIEWER",
    "ACCOUNT_USAGE.DATABASES": "OBJECT_VIEWER",
    "ACCOUNT_USAGE.GRANTS_TO_ROLES": "SECURITY_VIEWER",
    "ACCOUNT_USAGE.WAREHOUSE_METERING_HISTORY": "USAGE_VIEWER",
    "ORGANIZATION_USAGE.USAGE_IN_CURRENCY_DAILY": "ORGANIZATION_BILLING_VIEWER",
}
"""Some views of the SNOWFLAKE database, each with the database role that can read it."""
_SYSTEM_SCHEMAS = ("ACCOUNT_USAGE", "CORE", "CORTEX", "DATA_PRIVACY", "LOCAL", "ML", "ORGANIZATION_USAGE")

_PROVIDED = """
CREATE WAREHOUSE COMPUTE_WH AUTO_SUSPEND = 300 INITIALLY_SUSPENDED = TRUE;
CREATE WAREHOUSE SYSTEM$STREAMLIT_NOTEBOOK_WH AUTO_SUSPEND = 60 INITIALLY_SUSPENDED = TRUE;
GRANT USAGE ON WAREHOUSE SYSTEM$STREAMLIT_NOTEBOOK_WH TO ROLE PUBLIC;
CREATE COMPUTE POOL SYSTEM_COMPUTE_POOL_CPU MIN_NODES = 1 MAX_NODES = 50 INSTANCE_FAMILY = CPU_X64_S
    AUTO_SUSPEND_SECS = 259200 INITIALLY_SUSPENDED = TRUE;
CREATE COMPUTE POOL SYSTEM_COMPUTE_POOL_GPU MIN_NODES = 1 MAX_NODES = 50 INSTANCE_FAMILY = GPU_NV_S
    AUTO_SUSPEND_SECS = 600 INITIALLY_SUSPENDED = TRUE;
GRANT USAGE ON COMPUTE POOL SYSTEM_COMPUTE_POOL_CPU TO ROLE PUBLIC;
GRANT USAGE ON COMPUTE POOL SYSTEM_COMPUTE_POOL_GPU TO ROLE PUBLIC;
GRANT BIND SERVICE ENDPOINT, EXECUTE AGENT TASK, USE AI FUNCTIONS, VIEW LINEAGE ON ACCOUNT TO ROLE PUBLIC;
GRANT DATABASE ROLE SNOWFLAKE.CORTEX_USER TO ROLE PUBLIC;
GRANT DATABASE ROLE SNOWFLAKE.DATA_METRIC_USER TO ROLE PUBLIC;
GRANT APPLICATION ROLE SNOWFLAKE."CORTEX-MODEL-ROLE-ALL" TO ROLE PUBLIC;
GRANT IMPORTED PRIVILEGES ON DATABASE SNOWFLAKE_SAMPLE_DATA TO ROLE PUBLIC;

CREATE ROLE SNOWFLAKE_LEARNING_ROLE;
GRANT ROLE SNOWFLAKE_LEARNING_ROLE TO ROLE PUBLIC;
CREATE WAREHOUSE SNOWFLAKE_LEARNING_WH AUTO_SUSPEND = 300 INITIALLY_SUSPENDED = TRUE;
GRANT USAGE, OPERATE ON WAREHOUSE SNOWFLAKE_LEARNING_WH TO ROLE SNOWFLAKE_LEARNING_ROLE;
CREATE DATABASE SNOWFLAKE_LEARNING_DB;
GRANT USAGE, CREATE SCHEMA ON DATABASE SNOWFLAKE_LEARNING_DB TO ROLE SNOWFLAKE_LEARNING_ROLE;
GRANT USAGE ON SCHEMA SNOWFLAKE_LEARNING_DB.PUBLIC TO ROLE SNOWFLAKE_LEARNING_ROLE;
"""
"""The objects and grants that Snowflake creates as ACCOUNTADMIN."""

_BUILT_IN = f"""
CREATE SECURITY INTEGRATION SNOWFLAKE$LOCAL_APPLICATION TYPE = OAUTH OAUTH_CLIENT = TABLEAU_DESKTOP;
CREATE NOTIFICATION INTEGRATION SNOWFLAKE$DEFAULT_EMAIL TYPE = EMAIL ENABLED = TRUE;
CREATE AI GATEWAY SNOWFLAKE;
GRANT USAGE ON AI GATEWAY SNOWFLAKE TO ROLE PUBLIC;
CREATE USER SNOWFLAKE DISABLED = TRUE;
CREATE DATABASE {LISTING_DATABASE};
CREATE TABLE ACCOUNTS (ID NUMBER);
CREATE DATABASE SNOWFLAKE$GDS;
CREATE ROLE SNOWFLAKE$GDS_RL;
CREATE ROLE AUTO_FULFILLMENT_EXECUTOR;
GRANT USAGE ON DATABASE SNOWFLAKE$GDS TO ROLE SNOWFLAKE$GDS_RL;
GRANT EXECUTE TASK ON ACCOUNT TO ROLE AUTO_FULFILLMENT_EXECUTOR;
GRANT ROLE SNOWFLAKE$GDS_RL TO ROLE AUTO_FULFILLMENT_EXECUTOR;
GRANT ROLE AUTO_FULFILLMENT_EXECUTOR TO ROLE ACCOUNTADMIN;
"""
"""The objects that no role owns. ACCOUNTADMIN creates them here, and then loses them."""

_SAMPLE_DATA = f"""
CREATE DATABASE {SAMPLE_DATABASE} COMMENT = 'Provided by Snowflake during account provisioning';
DROP SCHEMA PUBLIC;
CREATE SCHEMA TPCDS_SF10TCL;
CREATE TABLE STORE (S_STORE_SK NUMBER, S_STORE_NAME VARCHAR(50));
CREATE SCHEMA TPCH_SF1;
CREATE TABLE CUSTOMER (C_CUSTKEY NUMBER, C_NAME VARCHAR(25));
CREATE TABLE ORDERS (O_ORDERKEY NUMBER, O_CUSTKEY NUMBER);
"""

_COMPANY = {
    "USERADMIN": f"""
        CREATE ROLE LOGISTICS_READER COMMENT = 'Reads the marts';
        CREATE ROLE LOGISTICS_ENGINEER;
        CREATE ROLE COST_AUDITOR;
        CREATE ROLE {CI_ROLE};
        GRANT ROLE LOGISTICS_READER TO ROLE LOGISTICS_ENGINEER;
        GRANT ROLE LOGISTICS_ENGINEER TO ROLE SYSADMIN;
        GRANT ROLE COST_AUDITOR TO ROLE SYSADMIN;
        GRANT ROLE {CI_ROLE} TO ROLE SYSADMIN;
        CREATE USER MORGAN TYPE = PERSON EMAIL = 'morgan@example.com' DEFAULT_WAREHOUSE = COMPUTE_WH;
        CREATE USER CI_SERVICE TYPE = SERVICE DEFAULT_ROLE = {CI_ROLE};
        GRANT ROLE {CI_ROLE} TO USER CI_SERVICE;
    """,
    "ACCOUNTADMIN": f"""
        GRANT ROLE ACCOUNTADMIN TO USER MORGAN;
        GRANT CREATE DATABASE ON ACCOUNT TO ROLE {CI_ROLE};
        GRANT IMPORTED PRIVILEGES ON DATABASE SNOWFLAKE TO ROLE COST_AUDITOR;
        GRANT DATABASE ROLE SNOWFLAKE.USAGE_VIEWER TO ROLE LOGISTICS_ENGINEER;
        GRANT APPLICATION ROLE SNOWFLAKE.TRUST_CENTER_VIEWER TO ROLE COST_AUDITOR;
        GRANT IMPORTED PRIVILEGES ON DATABASE {WITHDRAWN_DATABASE} TO ROLE LOGISTICS_READER;
        CREATE ROLE OKTA_PROVISIONER;
        GRANT CREATE USER, CREATE ROLE ON ACCOUNT TO ROLE OKTA_PROVISIONER;
        GRANT ROLE OKTA_PROVISIONER TO ROLE ACCOUNTADMIN;
        CREATE SECURITY INTEGRATION OKTA_PROVISIONING TYPE = SCIM SCIM_CLIENT = 'OKTA' RUN_AS_ROLE = 'OKTA_PROVISIONER';
    """,
    "OKTA_PROVISIONER": """
        CREATE USER "ANA@EXAMPLE.COM" EMAIL = 'ana@example.com' FIRST_NAME = 'Ana' LAST_NAME = 'Silva';
        CREATE USER "kim@example.com" EMAIL = 'kim@example.com' FIRST_NAME = 'Kim' LAST_NAME = 'Park';
        CREATE USER "LEE.O'NEIL@EXAMPLE.COM" EMAIL = 'lee.oneil@example.com' DISABLED = TRUE;
        CREATE ROLE "OKTA-DATA-ANALYSTS";
        GRANT ROLE "OKTA-DATA-ANALYSTS" TO USER "ANA@EXAMPLE.COM";
        GRANT ROLE "OKTA-DATA-ANALYSTS" TO USER "kim@example.com";
    """,
    "SYSADMIN": """
        CREATE WAREHOUSE LOGISTICS_WH WAREHOUSE_SIZE = SMALL AUTO_SUSPEND = 60 INITIALLY_SUSPENDED = TRUE;
        CREATE DATABASE LOGISTICS COMMENT = 'Shipments and carriers';
        CREATE SCHEMA LOGISTICS.RAW;
        CREATE STAGE CARRIER_FILES URL = 's3://example-carrier-files/daily/';
        CREATE FILE FORMAT CARRIER_CSV TYPE = CSV SKIP_HEADER = 1;
        CREATE TABLE SHIPMENTS (ID NUMBER NOT NULL, CARRIER VARCHAR, RECIPIENT VARCHAR, SHIPPED_ON DATE);
        CREATE SCHEMA LOGISTICS.MARTS;
        CREATE VIEW DELIVERIES AS SELECT ID, CARRIER, SHIPPED_ON FROM LOGISTICS.RAW.SHIPMENTS;
        CREATE SEMANTIC VIEW SHIPPING TABLES (SHIPMENTS AS LOGISTICS.RAW.SHIPMENTS PRIMARY KEY (ID))
            DIMENSIONS (SHIPMENTS.CARRIER AS CARRIER) METRICS (SHIPMENTS.TOTAL AS COUNT(ID));
    """,
    "SECURITYADMIN": """
        GRANT USAGE ON WAREHOUSE LOGISTICS_WH TO ROLE LOGISTICS_READER;
        GRANT USAGE ON DATABASE LOGISTICS TO ROLE LOGISTICS_READER;
        GRANT USAGE ON SCHEMA LOGISTICS.MARTS TO ROLE LOGISTICS_READER;
        GRANT SELECT ON ALL VIEWS IN SCHEMA LOGISTICS.MARTS TO ROLE LOGISTICS_READER;
        GRANT SELECT ON FUTURE VIEWS IN SCHEMA LOGISTICS.MARTS TO ROLE LOGISTICS_READER;
        GRANT SELECT ON SEMANTIC VIEW LOGISTICS.MARTS.SHIPPING TO ROLE LOGISTICS_READER;
        GRANT USAGE ON SCHEMA LOGISTICS.RAW TO ROLE LOGISTICS_ENGINEER;
        GRANT SELECT, INSERT ON TABLE LOGISTICS.RAW.SHIPMENTS TO ROLE LOGISTICS_ENGINEER;
        GRANT USAGE ON STAGE LOGISTICS.RAW.CARRIER_FILES TO ROLE LOGISTICS_ENGINEER;
        GRANT ROLE LOGISTICS_READER TO ROLE "OKTA-DATA-ANALYSTS";
        GRANT ROLE LOGISTICS_ENGINEER TO USER "kim@example.com";
        GRANT ROLE COST_AUDITOR TO USER "ANA@EXAMPLE.COM";
    """,
}
"""The statements of the company, by the role that runs them, in order."""

_ENTERPRISE_COMPANY = {
    "SYSADMIN": """
        ALTER WAREHOUSE LOGISTICS_WH SET MAX_CLUSTER_COUNT = 2;
        ALTER DATABASE LOGISTICS SET DATA_RETENTION_TIME_IN_DAYS = 7;
        CREATE MASKING POLICY LOGISTICS.RAW.HIDE_NAME AS (VALUE VARCHAR) RETURNS VARCHAR ->
            CASE WHEN IS_ROLE_IN_SESSION('LOGISTICS_ENGINEER') THEN VALUE ELSE '***' END;
        ALTER TABLE LOGISTICS.RAW.SHIPMENTS MODIFY COLUMN RECIPIENT SET MASKING POLICY LOGISTICS.RAW.HIDE_NAME;
    """
}
"""Further statements if the edition is not Standard."""


def populate_used_account(context_as: ContextFactory) -> None:
    """Add the contents of the used account to a seeded catalog. The caller holds a catalog transaction."""
    admin = context_as("ACCOUNTADMIN")
    _fill_system_database(admin)
    _add_imported_databases(admin)
    _run(admin, _PROVIDED)
    _add_built_in_objects(admin)
    _run_all(context_as, _COMPANY)
    if admin.identity.edition != "STANDARD":
        _run_all(context_as, _ENTERPRISE_COMPANY)
    for user in PERSONAL_DATABASE_USERS:
        _add_personal_database(admin, user)
    provisioner = context_as("OKTA_PROVISIONER")
    _run(provisioner, f'CREATE USER "{_LEAVER}"')
    _add_personal_database(admin, _LEAVER)
    _run(provisioner, f'DROP USER "{_LEAVER}"')


def _run(context: Context, script: str) -> None:
    for statement in split_request(script, 0):
        # A context caches the privileges of its session.
        execute(statement.text, replace(context))


def _run_all(context_as: ContextFactory, scripts: Mapping[str, str]) -> None:
    for role, script in scripts.items():
        _run(context_as(role), script)


def _find(catalog: Catalog, namespace: str, name: str, parent: int = ACCOUNT_ID) -> CatalogObject:
    found = catalog.find(namespace, name, parent)
    if found is None:
        raise ValueError(f"the used account has no {namespace.lower()} {name}")
    return found


def _fill_system_database(context: Context) -> None:
    """Add schemas, views and classes to SNOWFLAKE, and make the grants that Snowflake makes to ACCOUNTADMIN."""
    catalog = context.catalog
    database = _find(catalog, "DATABASE", SYSTEM_DATABASE)
    accountadmin = _find(catalog, "ROLE", "ACCOUNTADMIN")
    # No statement can create an object in SNOWFLAKE, so it is an ordinary database for a moment.
    writable = catalog.update(database, replace(database.with_properties({ORIGIN: None}), owner=accountadmin.id))
    for schema_name in _SYSTEM_SCHEMAS:
        _run(context, f"CREATE SCHEMA SNOWFLAKE.{schema_name}")
    for view in _SYSTEM_VIEWS:
        _run(context, f"CREATE SECURE VIEW SNOWFLAKE.{view} AS SELECT 1 AS ID")
    catalog.update(writable, database)
    _set_owner_of_contents(catalog, database, None)

    for class_name in CLASS_ROLES:
        _, schema_name, name = class_name.split(".")
        schema = _find(catalog, "SCHEMA", schema_name, database.id)
        catalog.add(CatalogObject(catalog.next_id, CLASS, CLASS, name, schema.id, None, context.now))
    for view, role_name in _SYSTEM_VIEWS.items():
        schema_name, name = view.split(".")
        schema = _find(catalog, "SCHEMA", schema_name, database.id)
        role = _find(catalog, "DATABASE ROLE", role_name, database.id)
        catalog.grant(Grant("USAGE", schema.id, role.id, None, context.now))
        catalog.grant(Grant("SELECT", _find(catalog, "TABLE", name, schema.id).id, role.id, None, context.now))
    roles = (*catalog.members("DATABASE ROLE", database.id), *catalog.members("APPLICATION ROLE", database.id))
    for granted in (database, *roles):
        if granted.name not in PUBLIC_DATABASE_ROLES:
            catalog.grant(Grant("USAGE", granted.id, accountadmin.id, None, context.now))


def _add_imported_databases(context: Context) -> None:
    """Add the sample data and the database of the withdrawn share. Their providers are not emulated."""
    catalog = context.catalog
    _run(context, _SAMPLE_DATA)
    samples = catalog.set_properties(_find(catalog, "DATABASE", SAMPLE_DATABASE), {ORIGIN: SAMPLE_SHARE})
    _set_owner_of_contents(catalog, samples, None)

    _run(context, f"CREATE DATABASE {WITHDRAWN_DATABASE}")
    withdrawn = _find(catalog, "DATABASE", WITHDRAWN_DATABASE)
    catalog.set_properties(withdrawn, {ORIGIN: "WEATHERCO.PROVIDER.FORECASTS"})
    for schema in catalog.children(withdrawn.id):
        catalog.drop(schema, context.now)


def _add_built_in_objects(context: Context) -> None:
    """Add the objects without an owner, and the privileges of PUBLIC that the emulator's GRANT cannot name."""
    catalog = context.catalog
    first_id = catalog.next_id
    _run(context, _BUILT_IN)
    accountadmin = _find(catalog, "ROLE", "ACCOUNTADMIN")
    for obj in catalog.owned_by(accountadmin.id):
        if obj.id >= first_id:
            catalog.update(obj, replace(obj, owner=None))
    integration = _find(catalog, "INTEGRATION", "SNOWFLAKE$LOCAL_APPLICATION")
    catalog.set_properties(integration, {"OAUTH_CLIENT": LOCAL_APPLICATION})
    catalog.set_properties(_find(catalog, "DATABASE", LISTING_DATABASE), {ORIGIN: "FREEHOLD.CRM.CUSTOMERS"})
    public = _find(catalog, "ROLE", "PUBLIC")
    for privilege in ARTIFACT_PRIVILEGES:
        catalog.grant(Grant(privilege, ACCOUNT_ID, public.id, accountadmin.id, context.now))


def _add_personal_database(context: Context, user_name: str) -> None:
    catalog = context.catalog
    _run(context, f'CREATE DATABASE "USER${user_name}"; CREATE WORKSPACE DEFAULT$; CREATE SCHEMA LOCAL')
    user = _find(catalog, "USER", user_name)
    database = _find(catalog, "DATABASE", f"USER${user_name}")
    catalog.update(database, replace(database, owner=user.id))
    _set_owner_of_contents(catalog, database, user.id)


def _set_owner_of_contents(catalog: Catalog, database: CatalogObject, owner: int | None) -> None:
    for obj in list(catalog.descendants(database.id)):
        if obj.owner is not None:
            catalog.update(obj, replace(obj, owner=owner))
