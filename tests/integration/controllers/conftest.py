"""Both Snowflake controllers, on a dedicated control plane because they reconcile every resource in the cluster."""

from __future__ import annotations

import secrets
from collections.abc import Iterator
from dataclasses import replace

import pytest

from freehold.kinds.registry import KINDS
from freehold.role_script import AbsenceProof, required_grants
from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.snowflake.issuer import Issuer
from tests.harness.chart import install_without_pods
from tests.harness.controllers import ControllerProcess, run_controllers
from tests.harness.endpoint import EmulatorProcess
from tests.integration.controllers.tenant import Tenant

PASSWORD = "correct horse battery staple"

WORKLOAD_NAMESPACE = "workloads"
"""Namespace whose ProviderConfigs may use the controllers' workload identity."""
FAILOVER_ACCOUNT = "VAULT"
"""Account whose databases can fail over to the test account."""
OUTAGE_ACCOUNT = "SILENT"
"""Account that tests may make unresponsive."""
TOKEN_ISSUER = Issuer("https://kubernetes.test")
"""Issuer of the controllers' workload identity tokens."""
WORKLOAD_IDENTITY = {"issuer": TOKEN_ISSUER.url, "subject": "system:serviceaccount:freehold:freehold-account"}

SEED = {
    "issuers": {TOKEN_ISSUER.url: TOKEN_ISSUER.keys},
    "accounts": [
        {
            "roles": {role: {"granted_to": ["SYSADMIN"]} for role in ("FREEHOLD", "SHORTSIGHTED")}
            | {"DATA_STEWARD": {"granted_to": ["FREEHOLD"]}},
            "users": {
                name: {"password": PASSWORD, "roles": [role], "default_role": role}
                for name, role in (("BERT", "SHORTSIGHTED"), ("CARL", "FREEHOLD"), ("PAULA", "FREEHOLD"))
            }
            | {"ANNA": {"password": PASSWORD, "roles": ["FREEHOLD", "ACCOUNTADMIN"], "default_role": "FREEHOLD"}}
            | {"WALTER": {"roles": ["FREEHOLD"], "default_role": "FREEHOLD", "workload_identity": WORKLOAD_IDENTITY}},
            "statements": [
                *(
                    each.statement.text
                    for each in required_grants(KINDS.values(), "FREEHOLD", AbsenceProof.RESOLVE_ALL)
                ),
                "GRANT CREATE DATABASE, CREATE WAREHOUSE ON ACCOUNT TO ROLE SHORTSIGHTED",
                # Required by the samples.
                "CREATE WAREHOUSE READING",
                "GRANT USAGE ON WAREHOUSE READING TO ROLE FREEHOLD",
                *(f"ALTER USER {user} SET DEFAULT_WAREHOUSE = READING" for user in ("ANNA", "CARL", "PAULA")),
            ],
        },
        {
            "organization": "ACME",
            "name": "PARTNER",
            "locator": "FH00003",
            "peers": ["FREEHOLD.DEVSTACK"],
            "statements": [
                "CREATE DATABASE MARKET",
                "CREATE SHARE MARKET",
                "GRANT USAGE ON DATABASE MARKET TO SHARE MARKET",
                "ALTER SHARE MARKET ADD ACCOUNTS = FREEHOLD.DEVSTACK",
                "CREATE DATABASE PRICES",
                "ALTER DATABASE PRICES ENABLE REPLICATION TO ACCOUNTS FREEHOLD.DEVSTACK",
            ],
        },
        {
            "organization": "ACME",
            "name": FAILOVER_ACCOUNT,
            "locator": "FH00004",
            "edition": "BUSINESS_CRITICAL",
            "peers": ["FREEHOLD.DEVSTACK"],
        },
        {
            "name": OUTAGE_ACCOUNT,
            "locator": "FH00002",
            "users": {
                name: {"password": PASSWORD, "roles": ["SYSADMIN"], "default_role": "SYSADMIN"}
                for name in ("SAM", "SUE")
            },
        },
    ],
}
"""Emulator seed.

- ANNA's role has the grants of the role script and sees all objects. ANNA also has ACCOUNTADMIN, which some kinds
  require.
- BERT's role only sees objects on which it has a privilege.
- CARL is for lockout tests, PAULA for `freehold plan`, and WALTER is the controllers' workload identity.
- The ACME accounts provide the sources for the SharedDatabase and SecondaryDatabase samples.
"""


@pytest.fixture(scope="package")
def control_plane() -> Iterator[ControlPlane]:
    with ControlPlane() as started:
        install_without_pods(started)
        yield started


@pytest.fixture(scope="package")
def emulator(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EmulatorProcess]:
    started = EmulatorProcess(tmp_path_factory.mktemp("endpoint"), SEED)
    yield started
    started.stop()


@pytest.fixture(scope="package", autouse=True)
def controllers(
    control_plane: ControlPlane, emulator: EmulatorProcess, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[dict[str, ControllerProcess]]:
    """Run the controllers and return them by domain."""
    folder = tmp_path_factory.mktemp("controllers")
    hosts = f"{emulator.host}:{emulator.port},127.0.0.2"
    token = folder / "token"
    token.write_text(TOKEN_ISSUER.token(sub=WORKLOAD_IDENTITY["subject"], aud="snowflakecomputing.com", exp=2**32))
    workload = (f"--workload-identity-token={token}", f"--workload-identity-namespaces={WORKLOAD_NAMESPACE}")
    options = (
        f"--allowed-hosts={hosts}",
        "--resync-interval=2",
        "--field-exports",
        "--sql-statements",
        "--allowed-privileged-roles=ACCOUNTADMIN",
        *workload,
    )
    started = {domain: ControllerProcess(control_plane, domain, folder, *options) for domain in ("account", "schema")}
    with pytest.MonkeyPatch.context() as environment:
        # By default the driver only sends the token to Snowflake domains. Stays set, as tests restart controllers.
        environment.setenv("SNOWFLAKE_WIF_ALLOWED_HOST_SUFFIXES", emulator.host)
        with run_controllers(*started.values()):
            yield started


@pytest.fixture
def empty_tenant(control_plane: ControlPlane, emulator: EmulatorProcess) -> Iterator[Tenant]:
    """Create an empty namespace."""
    team = Tenant(control_plane, emulator, f"test-{secrets.token_hex(4)}").create_namespace()
    yield team
    try:
        team.clear()
    finally:
        emulator.clear_faults()


@pytest.fixture
def other_tenant(empty_tenant: Tenant) -> Iterator[Tenant]:
    """Create a second empty namespace."""
    team = replace(empty_tenant, namespace=f"{empty_tenant.namespace}-other").create_namespace()
    yield team
    team.clear()


@pytest.fixture
def tenant(empty_tenant: Tenant) -> Tenant:
    """Create a namespace with a ProviderConfig `default` whose role sees all objects."""
    empty_tenant.setup_provider("ANNA", PASSWORD, allowedRoles=["*"])
    return empty_tenant


@pytest.fixture
def name() -> str:
    """Return a unique Snowflake object name."""
    return f"T{secrets.token_hex(4)}".upper()


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Run the test that counts API server writes first, because claims left by other tests are deleted later."""
    items.sort(key=lambda item: not item.nodeid.startswith("tests/integration/controllers/test_idle.py"))
