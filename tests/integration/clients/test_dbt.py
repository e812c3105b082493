"""The real dbt against the emulator, alone and beside Freehold as in docs/guides/dbt.md."""

import json
import shutil
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.clients.programs import Clients
from tests.harness.doc_examples import code_blocks
from tests.harness.paths import DOCS
from tests.harness.processes.chart import install_without_pods, parse_manifests, select_kinds
from tests.harness.processes.controllers import ControllerProcess, run_controllers
from tests.harness.tenants.tenant import DEADLINE, Tenant

pytestmark = pytest.mark.client

GUIDE = DOCS / "guides/dbt.md"
GRANT = "GrantPrivilegesToAccountRole"
PASSWORD = "Correct horse 1 battery"
MODELS = {"ORDERS", "CUSTOMERS", "MERGED_ORDERS", "APPENDED_ORDERS"}
NO_RESYNC = 24 * 3600


@dataclass(frozen=True)
class Project:
    """A copy of the folder `dbt`."""

    clients: Clients
    folder: Path

    def run(
        self, *options: str, database: str = "SALES", schema: str = "RAW", role: str = "TRANSFORMER", **config: object
    ) -> None:
        """Run dbt with a configuration for all models."""
        models = [{"name": each.lower(), "config": config} for each in sorted(MODELS)]
        (self.folder / "models/properties.yml").write_text(json.dumps({"models": models}))
        variables = json.dumps({"database": database, "schema": schema})
        self.clients.dbt(self.folder, "--vars", variables, *options, role=role)

    def readable(self, role: str = "ANALYST", database: str = "SALES") -> set[str]:
        """Return the models on which a role has SELECT."""
        rows = self.clients.emulator.sql(f"SHOW GRANTS TO ROLE {role}")
        paths = (row["name"].split(".") for row in rows if row["privilege"] == "SELECT")
        return {path[-1] for path in paths if path[0] == database}


@pytest.fixture
def project(clients: Clients, tmp_path: Path) -> Project:
    return Project(clients, shutil.copytree(Path(__file__).with_name("dbt"), tmp_path / "dbt"))


def test_dbt_builds_models_and_changes_their_grants(project: Project) -> None:
    emulator = project.clients.emulator
    for role in ("TRANSFORMER", "ANALYST", "AUDITOR"):
        emulator.sql(f"CREATE ROLE {role}")
    emulator.sql("GRANT ROLE TRANSFORMER TO USER DEPLOYER")
    emulator.sql("CREATE DATABASE SALES")
    emulator.sql("GRANT USAGE, CREATE SCHEMA ON DATABASE SALES TO ROLE TRANSFORMER")

    project.run(grants={"select": ["ANALYST"]})
    assert project.readable("ANALYST") == MODELS

    project.run(grants={"select": ["AUDITOR"]}, copy_grants=True)
    assert project.readable("ANALYST") == set()
    assert project.readable("AUDITOR") == MODELS
    assert emulator.statements("merge into SALES.RAW.merged_orders")
    assert emulator.statements("insert into SALES.RAW.appended_orders")
    assert {row["name"] for row in emulator.sql("SHOW OBJECTS IN SALES.RAW")} == MODELS
    emulator.assert_all_succeeded()


@pytest.fixture
def resync_seconds() -> int:
    return 5


@pytest.fixture
def tenant(clients: Clients, tmp_path: Path, resync_seconds: int) -> Iterator[Tenant]:
    """Run both controllers with the role of the installation guide, and the privileges that the dbt guide adds."""
    emulator = clients.emulator
    for statement in code_blocks(DOCS / "install.md", "sql")[0].splitlines():
        emulator.sql(statement.replace("TYPE = SERVICE", ""))
    emulator.sql(f"ALTER USER FREEHOLD SET PASSWORD = '{PASSWORD}' DEFAULT_WAREHOUSE = {clients.warehouse}")
    emulator.sql("GRANT MANAGE GRANTS, APPLY MASKING POLICY ON ACCOUNT TO ROLE FREEHOLD")
    kinds, only_these = select_kinds(
        "Database", "Schema", "Table", "AccountRole", "RoleAccess", GRANT, "MaskingPolicyApplication"
    )
    options = (f"--allowed-hosts={emulator.host}:{emulator.port}", f"--resync-interval={resync_seconds}", only_these)
    with ControlPlane() as plane:
        install_without_pods(plane, kinds)
        with run_controllers(*(ControllerProcess(plane, each, tmp_path, *options) for each in ("account", "schema"))):
            team = Tenant(plane, emulator, "data").create_namespace()
            team.setup_provider("FREEHOLD", PASSWORD)
            yield team


def test_dbt_guide(project: Project, tenant: Tenant) -> None:
    rules = apply_guide(project, tenant)
    project.run()
    assert project.readable() == MODELS

    replacement_loses_a_policy_and_dbt_revokes_other_privileges(project, tenant)
    copied_grants_need_no_statement(project, tenant)
    clone_is_built_and_swapped(project, tenant)

    tenant.delete(GRANT, *rules)
    tenant.wait_deleted(GRANT, *rules)
    assert project.readable() == set()

    declared_model_is_left_alone(project, tenant)


@pytest.mark.parametrize("resync_seconds", [NO_RESYNC])
@pytest.mark.parametrize("readers", [("engineer", "bi"), ("bi", "engineer")], ids="-".join)
def test_readers_of_the_database_and_of_a_schema_miss_no_rebuilt_model(
    project: Project, tenant: Tenant, readers: tuple[str, str]
) -> None:
    apply_sales(project, tenant, "ENGINEER", "BI")
    for count, reader in enumerate(readers, start=1):
        apply_manifests(project, tenant, reader)
        since = tenant.emulator.sequence
        project.run("--full-refresh")
        assert [project.readable(name.upper()) for name in readers[:count]] == [MODELS] * count
        assert writes_of_freehold(tenant, since) == []

    # Only a wake-up from the schema controller can grant this, because the pattern has no future grant.
    pattern = {"type": "TABLE", "name": "SALES.RAW.SEED_*", "privileges": ["INSERT"]}
    tenant.patch("RoleAccess", "bi", spec={"objects": [pattern]})
    tenant.wait_ready("RoleAccess", "bi")
    spec = {"name": "SEED_A", "schemaRef": {"name": "raw"}, "columns": [{"name": "ID", "type": "NUMBER"}]}
    tenant.apply("Table", "seed", spec=spec)
    wait_until(lambda: bool(writes_of_freehold(tenant, since, "^GRANT INSERT")), DEADLINE, "the grant", tenant.describe)


def test_developer_schemas_and_ci_databases(project: Project, tenant: Tenant) -> None:
    roles = ("DEVELOPER", "REVIEWER", "DBT_CI")
    apply_sales(project, tenant, *roles)
    tenant.wait_ready("AccountRole", "developer", "dbt-ci")
    tenant.emulator.sql("GRANT CREATE DATABASE ON ACCOUNT TO ROLE DBT_CI")
    for role in ("DEVELOPER", "DBT_CI"):
        tenant.emulator.sql(f"GRANT ROLE {role} TO USER {project.clients.user}")
    apply_manifests(project, tenant, "sales-dev", "developer", "reviewer", "dbt-ci")
    since = tenant.emulator.sequence

    project.run(database="SALES_DEV", schema="DBT_JO", role="DEVELOPER")
    assert tenant.emulator.statements("create schema if not exists SALES_DEV.DBT_JO", outcome="ok")
    assert (project.readable("REVIEWER", "SALES_DEV"), writes_of_freehold(tenant, since)) == (MODELS, [])

    script, _ = code_blocks(GUIDE, "sql")
    create, _, drop = script.splitlines()
    tenant.emulator.sql(create, "DBT_CI")
    project.run(database="SALES_CI_7", role="DBT_CI")
    wait_until(lambda: project.readable("REVIEWER", "SALES_CI_7") == MODELS, DEADLINE, "the grants", tenant.describe)
    tenant.emulator.sql(drop, "DBT_CI")
    tenant.patch("RoleAccess", "reviewer", spec={"warehouses": [{"name": project.clients.warehouse, "level": "Use"}]})
    tenant.wait_ready("RoleAccess", "reviewer")
    assert "DriftCorrected" not in dict(tenant.events("reviewer"))


def guide_manifests(project: Project) -> dict[str, Any]:
    """Return the guide's manifests by name, with the test's user and warehouse, and its grants for views too."""
    blocks = code_blocks(GUIDE, "yaml")
    views = [block.replace("TABLES", "VIEWS").replace("models", "views") for block in blocks if "TABLES" in block]
    text = "---\n".join((*blocks, *views))
    text = text.replace("[DBT]", f"[{project.clients.user}]").replace("TRANSFORMING", project.clients.warehouse)
    return {manifest["metadata"]["name"]: manifest for manifest in parse_manifests(text)}


def apply_manifests(project: Project, tenant: Tenant, *names: str) -> None:
    """Apply manifests of the guide one by one, and wait until each is Ready."""
    manifests = guide_manifests(project)
    for name in names:
        tenant.apply(manifests[name]["kind"], name, spec=manifests[name]["spec"])
        tenant.wait_ready(manifests[name]["kind"], name)


def apply_sales(project: Project, tenant: Tenant, *roles: str) -> None:
    """Declare the database, its schema, some roles, and dbt's role with its access."""
    adopt = {"managementPolicies": {"adoptionPolicy": "adopt"}}
    policies = {"adoptionPolicy": "adopt", "replacedPolicy": "Follow"}
    tenant.apply("Database", "sales", spec={"name": "SALES", "managementPolicies": policies})
    tenant.apply("Schema", "raw", spec={"name": "RAW", "databaseName": "SALES", **adopt})
    for role in (*roles, "TRANSFORMER"):
        tenant.apply("AccountRole", role.lower().replace("_", "-"), spec={"name": role})
    apply_manifests(project, tenant, "transformer")


def apply_guide(project: Project, tenant: Tenant) -> list[str]:
    """Apply the guide's single grants and macro, and return the names of the grants."""
    apply_sales(project, tenant, "ANALYST")
    grants = [name for name in guide_manifests(project) if name.startswith("analyst-")]
    apply_manifests(project, tenant, *grants)
    (project.folder / "macros").mkdir()
    (project.folder / "macros/ref.sql").write_text(*code_blocks(GUIDE, "jinja"))
    return grants


def writes_of_freehold(tenant: Tenant, since: int, pattern: str = "") -> list[str]:
    statements = tenant.emulator.statements(pattern, since=since)
    return [each.text for each in statements if each.user == "FREEHOLD" and not each.is_read_only]


def wait_until_readable_and_masked(project: Project, tenant: Tenant) -> None:
    def is_masked() -> bool:
        return any(row["policy name"] for row in tenant.emulator.sql("DESCRIBE TABLE SALES.RAW.ORDERS"))

    wait_until(lambda: project.readable() == MODELS, DEADLINE, "the grants", tenant.describe)
    wait_until(is_masked, DEADLINE, "the masking policy", tenant.describe)


def replacement_loses_a_policy_and_dbt_revokes_other_privileges(project: Project, tenant: Tenant) -> None:
    policy = "GOVERNANCE.PUBLIC.HIDDEN"
    tenant.emulator.sql("CREATE DATABASE GOVERNANCE", "FREEHOLD")
    tenant.emulator.sql(f"CREATE MASKING POLICY {policy} AS (V VARCHAR) RETURNS VARCHAR -> '***'", "FREEHOLD")
    spec = {"policyName": policy, "tableName": "SALES.RAW.ORDERS", "columnName": "CUSTOMER"}
    tenant.apply("MaskingPolicyApplication", "customer", spec=spec)
    tenant.wait_ready("MaskingPolicyApplication", "customer")
    since = tenant.emulator.sequence

    project.run(grants={"references": ["SYSADMIN"]})

    assert tenant.emulator.statements('revoke SELECT on SALES.RAW.merged_orders from "ANALYST"', outcome="ok")
    wait_until_readable_and_masked(project, tenant)
    assert writes_of_freehold(tenant, since, "SET MASKING POLICY")


def copied_grants_need_no_statement(project: Project, tenant: Tenant) -> None:
    since = tenant.emulator.sequence
    project.run(copy_grants=True)
    wait_until_readable_and_masked(project, tenant)
    assert writes_of_freehold(tenant, since, "^(GRANT|REVOKE)") == []


def clone_is_built_and_swapped(project: Project, tenant: Tenant) -> None:
    _, script = code_blocks(GUIDE, "sql")
    for line in script.splitlines():
        if line.startswith("--"):
            project.run(database="STG")
            tenant.wait_for_reason("AccountRole", "analyst", "NotDeclared", "UndeclaredGrants", containing="STG")
        else:
            tenant.emulator.sql(line, "FREEHOLD")
    assert project.readable() == MODELS
    assert tenant.emulator.sql("DESCRIBE VIEW SALES.RAW.CUSTOMERS", "TRANSFORMER")
    wait_until_readable_and_masked(project, tenant)
    for kind, name in (("Database", "sales"), ("Schema", "raw")):
        tenant.patch(kind, name, spec={"comment": "Swapped"})
        tenant.wait_ready(kind, name)
    assert tenant.emulator.sql("SHOW SCHEMAS LIKE 'RAW' IN DATABASE SALES")[0]["comment"] == "Swapped"


def declared_model_is_left_alone(project: Project, tenant: Tenant) -> None:
    tenant.emulator.sql("GRANT ROLE FREEHOLD TO ROLE TRANSFORMER")  # only an owner can replace a table
    spec = {"name": "DECLARED", "schemaRef": {"name": "raw"}, "columns": [{"name": "ID", "type": "NUMBER"}]}
    tenant.apply("Table", "declared", spec={**spec, "managementPolicies": {"replacedPolicy": "Stop"}})
    tenant.wait_ready("Table", "declared")
    shutil.copy(project.folder / "models/orders.sql", project.folder / "models/declared.sql")
    since = tenant.emulator.sequence

    project.run("--select", "declared")

    tenant.wait_for_reason("Table", "declared", "Replaced")
    assert writes_of_freehold(tenant, since, "^(ALTER|CREATE|DROP)") == []
    assert project.readable() == set()  # the future grants of the clone were revoked too
