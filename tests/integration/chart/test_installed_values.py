"""Tests of the runtime effect of chart values.

All four processes run with the arguments of their Deployments and the permissions of their service accounts.
Certificates are either provided or issued by cert-manager.
"""

from __future__ import annotations

import json
import socket
import ssl
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, field, replace
from http.client import HTTPConnection
from pathlib import Path

import pytest
from prometheus_client.parser import text_string_to_metric_families

from freehold_controllers.reconciler.finalizer import IN_USE
from freehold_devstack.ports import free_ports
from freehold_devstack.processes import until
from tests.harness.chart import NAMESPACE
from tests.harness.controllers import Controller
from tests.harness.endpoint import Endpoint
from tests.integration.chart.release import (
    COMPANY,
    COMPONENTS,
    READY_SECONDS,
    Release,
    service_account,
    webhook_process,
)
from tests.integration.chart.test_certificates import bundle, secret
from tests.integration.chart.test_permissions import READ, permissions
from tests.integration.chart.test_rendering import containers
from tests.integration.chart.test_two_releases import PASSWORD, SEED, creators
from tests.integration.controllers.tenant import DEADLINE, Tenant

TEAM = "tuned"
RATE = 4
DEPLOYMENTS = f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments"
VALUES = (
    *(f"watchNamespaces={{{TEAM}}}", f"secretNamespaces={{{TEAM}}}", "protectSecrets=false"),
    *("installationID=west", "conflictDetail=none", "disabledKinds={Share}", "workloadIdentity.namespaces={other}"),
    *(f"budget.perController.rate={RATE}", "budget.perController.burst=1"),
    *("metrics.tls.enabled=true", "metrics.authentication=true"),
    *("postgres.enabled=true", "fieldExports.enabled=true", "sqlStatements.enabled=true"),
)


@dataclass
class Running:
    """An installed release and its local processes.

    Attributes:
        team: The watched namespace.
        folder: Replaces the pods' volumes.
        ports: Metrics port by component.
        values: Installed values in addition to `VALUES`, or None before the first installation.
    """

    release: Release
    team: Tenant
    folder: Path
    ports: dict[str, int] = field(default_factory=dict)
    controllers: list[Controller] = field(default_factory=list)
    values: tuple[str, ...] | None = None

    def install(self, *values: str) -> None:
        """Upgrade with additional values and restart the controllers, unless these values are installed already."""
        if values == self.values:
            return
        self.stop()
        self.release.install(*VALUES, f"allowedHosts={{{self.team.endpoint.host}:{self.team.endpoint.port}}}", *values)
        self.mount("metrics")
        for deployment in self.release.api().items(DEPLOYMENTS):
            if (domain := deployment["metadata"]["name"].removeprefix("freehold-")) == "webhook":
                continue
            self.controllers.append(Controller(self.release.control_plane, domain, self.folder, *self.options(domain)))
            self.controllers[-1].begin()
        for each in self.controllers:
            each.ready()
        self.team.ready("providerconfig", "default")
        self.values = values

    def mount(self, service: str) -> None:
        """Wait for a certificate signed by the user's CA and write it to the folder."""
        name = f"freehold-{service}"
        self.release.kubectl("wait", "--namespace", NAMESPACE, "--for=create", f"secret/{name}", "--timeout=60s")
        until(
            lambda: secret(self.release, name)["ca.crt"] == COMPANY.pair.certificate, DEADLINE, f"{name} to be issued"
        )
        (self.folder / service).mkdir(exist_ok=True)
        for key, content in secret(self.release, name).items():
            (self.folder / service / key).write_bytes(content)

    def options(self, component: str) -> list[str]:
        """Return the Deployment's arguments, with pod-specific ports and paths replaced or removed."""
        deployment = self.release.api().request("GET", f"{DEPLOYMENTS}/freehold-{component}").json()
        (self.ports[component],) = free_ports(1)
        return [
            each.replace("=8081", f"={self.ports[component]}").replace(
                "=/metrics-certificates", f"={self.folder}/metrics"
            )
            for each in containers([deployment])[component]["args"]
            if not each.startswith(("--port=", "--health-port=", "--certificate-dir=", "--identity="))
        ]

    def stop(self) -> None:
        while self.controllers:
            self.controllers.pop().stop()

    def scrape(self, component: str, account: str | None = "prometheus") -> tuple[int, str]:
        """Scrape metrics as the ServiceMonitor does, as a tenant's service account. Return status and body."""
        tokens = f"/api/v1/namespaces/{TEAM}/serviceaccounts/{account}/token"
        token = account and self.release.api().request("POST", tokens, {}).json()["status"]["token"]
        trust = ssl.create_default_context(cadata=COMPANY.pair.certificate.decode())
        with closing(HTTPConnection("freehold-metrics.freehold.svc")) as connection:
            plain = socket.create_connection(("127.0.0.1", self.ports[component]), DEADLINE)
            connection.sock = trust.wrap_socket(plain, server_hostname=connection.host)
            connection.request("GET", "/metrics", headers={"Authorization": f"Bearer {token}"} if token else {})
            answer = connection.getresponse()
            return answer.status, answer.read().decode()

    def count(self, component: str, metric: str, **labels: str) -> float:
        families = text_string_to_metric_families(self.scrape(component)[1])
        samples = (each for family in families for each in family.samples if each.name == metric)
        return sum(each.value for each in samples if labels.items() <= each.labels.items())


@contextmanager
def run(release: Release, tmp_path_factory: pytest.TempPathFactory, *certificates: str) -> Iterator[Running]:
    """Upgrade a release to `VALUES` and the given certificate values, and run its processes."""
    with ExitStack() as stack:
        endpoint = Endpoint(tmp_path_factory.mktemp("endpoint"), SEED)
        stack.callback(endpoint.stop)
        team = Tenant(release.control_plane, endpoint, TEAM)
        release.create("v1", "Namespace", TEAM)
        for account in "prometheus", "stranger":
            release.create("v1", "ServiceAccount", account, TEAM)
        reader = ("--clusterrole=freehold-metrics-reader", f"--serviceaccount={TEAM}:prometheus")
        release.kubectl("create", "clusterrolebinding", "prometheus", *reader)
        team.secret("default", PASSWORD)
        team.provider("ANNA", budget=None)

        found = Running(
            replace(release, values=(*release.values, *certificates)), team, tmp_path_factory.mktemp("pods")
        )
        stack.callback(release.install)
        stack.callback(found.stop)
        found.install()
        found.mount("webhook")
        ready = stack.enter_context(webhook_process(release, found.folder / "webhook", *found.options("webhook")))
        until(ready, READY_SECONDS, "the webhook to be ready")
        yield found


@pytest.fixture(scope="module")
def installed(release: Release, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Running]:
    with run(release, tmp_path_factory, "metrics.tls.secretName=freehold-metrics") as found:
        yield found


@pytest.fixture(scope="module")
def issued(default_release: Release, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Running]:
    """Run the release with certificates from the user's cert-manager Issuer."""
    pair = {"tls.crt": COMPANY.pair.certificate.decode(), "tls.key": COMPANY.pair.key.decode()}
    default_release.create("v1", "Secret", "company", NAMESPACE, stringData=pair)
    default_release.create("cert-manager.io/v1", "Issuer", "company", NAMESPACE, spec={"ca": {"secretName": "company"}})
    with run(default_release, tmp_path_factory, "certificates.issuerRef.name=company") as found:
        yield found


@pytest.fixture
def running(installed: Running) -> Running:
    """Reset the release to `VALUES`, undoing upgrades by earlier tests."""
    installed.install()
    return installed


@pytest.mark.go
def test_custom_issuer_is_trusted_and_no_root_ca_is_created(issued: Running) -> None:
    assert COMPANY.pair.certificate.strip() in bundle(issued.release)
    issuers = issued.release.get("issuers", "--namespace", NAMESPACE)["items"]
    assert [each["metadata"]["name"] for each in issuers] == ["company"]


@pytest.mark.parametrize("component", COMPONENTS)
@pytest.mark.parametrize("fixture", [pytest.param("issued", marks=pytest.mark.go), "running"])
def test_metrics_are_served_over_tls_to_authorized_readers_only(
    request: pytest.FixtureRequest, fixture: str, component: str
) -> None:
    running: Running = request.getfixturevalue(fixture)
    assert [running.scrape(component, each)[0] for each in (None, "stranger")] == [401, 403]
    assert running.count(component, "freehold_kubernetes_requests_total")


def test_secret_in_listed_namespace_is_read_but_not_modified(running: Running) -> None:
    granted = permissions(running.release, service_account("account"), TEAM)
    assert {verb for _, resource, verb in granted if resource == "secrets"} == READ
    for each in "secret/default", "rolebinding/freehold-secrets":
        assert "finalizers" not in running.release.get(each, "--namespace", TEAM)["metadata"]
    assert "CredentialsHeld" not in running.team.conditions("providerconfig", "default")


def test_previously_protected_secret_is_reported_until_finalizer_is_removed(running: Running) -> None:
    team = running.team
    team.secret("held", PASSWORD)
    team.kubectl("patch", "secret/held", "--type=merge", "-p", json.dumps({"metadata": {"finalizers": [IN_USE]}}))
    team.provider("ANNA", "held", budget=None)
    team.ready("providerconfig", "held")
    team.kubectl(
        "patch",
        "providerconfig/held",
        "--subresource=status",
        "--type=merge",
        "-p",
        '{"status": {"heldSecret": "held"}}',
    )
    team.provider("ANNA", "held", budget=None, resyncInterval="1h")
    team.reaches("providerconfig", "held", "InUse", "CredentialsHeld", saying=f"{IN_USE} by hand")
    team.kubectl("patch", "secret/held", "--type=merge", "-p", '{"metadata": {"finalizers": null}}')
    until(lambda: "CredentialsHeld" not in team.conditions("providerconfig", "held"), DEADLINE, "it to be told no more")


def test_statements_carry_installation_id_and_respect_rate_limit(running: Running) -> None:
    taken = "freehold_snowflake_budget_wait_seconds_count"
    began, before = time.monotonic(), running.count("account", taken)
    for name in "one", "two":
        running.team.apply("Database", name, spec={"name": f"TUNED_{name}"})
    running.team.ready("database", "one", "two")
    assert creators(running.team.endpoint, "TUNED_one") == {"west"}
    # A slow machine only raises the upper bound.
    assert 0 < running.count("account", taken) - before <= 1 + RATE * (time.monotonic() - began)


def test_conflict_message_does_not_name_owner(running: Running) -> None:
    running.team.apply("Database", "incumbent", spec={"name": "TUNED_TAKEN"})
    running.team.ready("database", "incumbent")
    running.team.apply("Database", "rival", spec={"name": "TUNED_TAKEN"})
    [message] = running.team.reaches("database", "rival", "ConflictDetected")
    assert "incumbent" not in message


def test_disallowed_host_and_workload_identity_are_rejected(running: Running) -> None:
    running.team.provider(
        "ANNA", "elsewhere", port=1, budget=None, credentials={"secretRef": {"name": "default", "key": "password"}}
    )
    running.team.provider(None, "workload", budget=None, authenticationType="WorkloadIdentity", credentials=None)
    running.team.reaches("providerconfig", "elsewhere", "HostNotAllowed")
    running.team.reaches("providerconfig", "workload", "WorkloadIdentityNotAllowed")


def test_disabled_kind_is_not_watched(running: Running) -> None:
    assert running.count("account", "freehold_kubernetes_requests_total", resource="warehouses")
    assert not running.count("account", "freehold_kubernetes_requests_total", resource="shares")


def test_postgres_controller_reports_resource_metrics(running: Running) -> None:
    running.team.apply("PostgresCluster", "classless", api="postgres.freehold.dev/v1alpha1", spec={"class": "none"})
    until(lambda: running.count("postgres", "freehold_resources", ready="False") > 0, DEADLINE, "it to be counted")


def test_log_is_json_without_debug_level(running: Running) -> None:
    lines = (running.folder / "webhook/webhook.log").read_text().splitlines()
    levels = {json.loads(line)["level"].lower() for line in lines}
    assert "info" in levels
    assert "debug" not in levels


def test_upgrade_to_read_only_mode_creates_nothing(running: Running) -> None:
    running.install(
        "mode=ReadOnly", *(f"{each}.enabled=false" for each in ("postgres", "schema", "fieldExports", "sqlStatements"))
    )
    running.team.apply("Database", "planned", spec={"name": "TUNED_PLANNED"})
    running.team.reaches("database", "planned", "ReadOnly")
    assert not creators(running.team.endpoint, "TUNED_PLANNED")
