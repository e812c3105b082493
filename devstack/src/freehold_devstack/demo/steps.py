"""The steps of the Snowflake demo, which are the same on both tiers. Each step checks the result that it shows."""

import json
from collections.abc import Callable
from typing import Any

from freehold_devstack.cluster.controlplane import ControlPlane
from freehold_devstack.demo.account import USER, allowed_host
from freehold_devstack.demo.base import LONG_TIMEOUT, SYSTEM_NAMESPACE
from freehold_devstack.demo.environment import SnowflakeDemo
from freehold_devstack.demo.report import REPORT, write_report

AnyDemo = SnowflakeDemo[ControlPlane]

Step = Callable[[AnyDemo], None]

SCHEMA_PODS = "app.kubernetes.io/component=schema"
"""Label selector for the schema controller's pods."""

SHARDS = 64
"""Number of shards of each controller."""

RESOURCES = "warehouse/loading database/sales schema/sales-raw"
"""The resources in team-a.yaml."""


def install(demo: AnyDemo) -> None:
    """Install Freehold with Helm"""
    command = (
        f"helm install freehold charts/freehold --namespace {SYSTEM_NAMESPACE} --create-namespace --wait {LONG_TIMEOUT}"
        " --hide-notes --set image.registry=registry.example"
        f" --set 'allowedHosts={{{allowed_host(demo.account.control)}}}'"
    )
    if demo.cluster.binaries.has_cert_manager:
        demo.screen.explain("cert-manager is already running. Freehold may log in to the emulator only:")
        demo.run(command)
        demo.run(f"kubectl get certificates,pods --namespace {SYSTEM_NAMESPACE}")
    else:
        demo.screen.explain(
            "This node runs the chart's pods as local processes. Freehold may log in to the emulator only:"
        )
        demo.run(f"{command} --set certificates.mode=selfManaged")
        demo.run(f"kubectl get pods --namespace {SYSTEM_NAMESPACE}")
    demo.wait_for(lambda: _readiness(demo) == [True] * 4, "two ready pods of the webhook, and one of each controller")
    bundle = demo.kubectl_json("get", "validatingwebhookconfiguration", "freehold")["webhooks"][0]["clientConfig"]
    demo.expect("caBundle" in bundle, "a CA bundle in the webhook configuration")


def declare(demo: AnyDemo) -> None:
    """Declare an account, a warehouse, a database and a schema"""
    demo.screen.explain("The platform team shares the account:")
    demo.run(f"kubectl create secret generic snowflake --namespace {SYSTEM_NAMESPACE} --from-file=private_key.pem")
    demo.run("kubectl apply -f providerconfig.yaml")
    demo.run(f"kubectl wait providerconfig/default --namespace {SYSTEM_NAMESPACE} --for=condition=Ready {LONG_TIMEOUT}")
    demo.run(f"kubectl get providerconfigs --namespace {SYSTEM_NAMESPACE}")
    demo.screen.explain("Team A declares its resources:")
    demo.run("kubectl create namespace team-a")
    demo.run("kubectl apply -f team-a.yaml")
    demo.run(f"kubectl wait {RESOURCES} --namespace team-a --for=condition=Ready {LONG_TIMEOUT}")
    demo.run("kubectl get snowflake --namespace team-a")
    demo.run("kubectl get claims")


def show_statements(demo: AnyDemo) -> None:
    """Show the statements that Snowflake received"""
    demo.screen.explain("The schema PUBLIC is dropped because the Database sets dropPublicSchemaOnCreation:")
    changes = _show_changes(demo, 0)
    for created in ('CREATE WAREHOUSE "LOADING"', 'CREATE DATABASE "SALES"', 'CREATE SCHEMA "SALES"."RAW"'):
        sent = [each for each in changes if each.startswith(created)]
        demo.expect(len(sent) == 1, f"{created} to have been sent once")


def reject_second_owner(demo: AnyDemo) -> None:
    """Reject a second owner at kubectl apply"""
    demo.run("kubectl create namespace team-b")
    demo.screen.explain("Team B declares the same database. The denial does not reveal team A's resource:")
    for dry_run in (True, False):
        denial = demo.apply_denied("second-owner.yaml", dry_run=dry_run)
        demo.expect('"SALES"' in denial and "Database" in denial, "the owner's kind and the object's name")
        demo.expect("is owned by" in denial, "a conflict, and not a denial by an allow-list")
        demo.expect("team-a" not in denial, "nothing about resources of another namespace")
    demo.screen.explain("Within team A, the denial names the owner:")
    for dry_run in (True, False):
        denial = demo.apply_denied("same-team.yaml", dry_run=dry_run)
        demo.expect("team-a/sales" in denial, "the owner's name")
    demo.run("kubectl get databases --all-namespaces")


def allow_second_team(demo: AnyDemo) -> None:
    """Let the owner decide what another team may do"""
    demo.screen.explain("Team B declares a schema in team A's database:")
    denial = demo.apply_denied("forecasts.yaml")
    demo.expect("spec.access does not allow createIn" in denial, "a denial by the owner")
    demo.screen.explain("Team A allows that, and nothing else:")
    access = json.dumps({"spec": {"access": [{"namespaces": ["team-b"], "verbs": ["createIn"]}]}})
    demo.run(f"kubectl patch database/sales --namespace team-a --type=merge --patch='{access}'")
    dry_run = ("apply", f"--filename={demo.folder}/forecasts.yaml", "--dry-run=server")
    demo.wait_for(lambda: demo.cluster.kubectl(*dry_run, check=False).returncode == 0, "the webhook to see the change")
    demo.run("kubectl apply -f forecasts.yaml")
    demo.run(f"kubectl wait schema/forecasts --namespace team-b --for=condition=Ready {LONG_TIMEOUT}")


def keep_unmanaged_database(demo: AnyDemo) -> None:
    """Leave an existing, unmanaged database unchanged"""
    before = len(demo.account.statements())
    demo.run("kubectl apply -f legacy.yaml")
    already_exists = "--for=jsonpath='{.status.conditions[?(@.type==\"Ready\")].reason}'=ResourceAlreadyExists"
    demo.run(f"kubectl wait database/legacy --namespace team-b {already_exists} {LONG_TIMEOUT}")
    demo.run("kubectl get database/legacy --namespace team-b")
    _show_events(demo, "team-b", "database/legacy", "ResourceAlreadyExists")
    demo.screen.explain("Snowflake rejected the CREATE, and Freehold changed nothing:")
    changes = _show_changes(demo, before)
    demo.expect(changes == ['CREATE DATABASE "LEGACY"'], "only a plain CREATE to have been sent")


def show_status(demo: AnyDemo) -> None:
    """Show the state of all resources"""
    status = demo.run("freehold status --all-namespaces", exit_code=1)
    demo.expect("ResourceAlreadyExists" in status, "the cause of the failure of team B's database")


def correct_drift(demo: AnyDemo) -> None:
    """Correct drift"""
    before = len(demo.account.statements())
    demo.screen.command("ALTER WAREHOUSE LOADING SET AUTO_SUSPEND = 86400", prompt="ACCOUNTADMIN>")
    demo.account.execute("ACCOUNTADMIN", "ALTER WAREHOUSE LOADING SET AUTO_SUSPEND = 86400")
    demo.screen.explain("Freehold checks for drift every five minutes. An annotation requests a check now:")
    demo.run("kubectl annotate warehouse/loading --namespace team-a freehold.dev/reconcile-now=please")
    demo.wait_for(
        lambda: any(each.user == USER and each.is_write for each in demo.account.statements(before)),
        "Freehold to correct the drift",
    )
    changes = _show_changes(demo, before)
    demo.expect(changes == ['ALTER WAREHOUSE "LOADING" SET AUTO_SUSPEND = 60'], "only the drifted property to be set")
    _show_events(demo, "team-a", "warehouse/loading", "DriftCorrected")


def scale(demo: AnyDemo) -> None:
    """Scale a controller"""
    demo.run(f"kubectl scale deployment/freehold-schema --namespace {SYSTEM_NAMESPACE} --replicas=3")
    demo.run(f"kubectl rollout status deployment/freehold-schema --namespace {SYSTEM_NAMESPACE}")
    demo.run(f"kubectl get pods --namespace {SYSTEM_NAMESPACE} --selector {SCHEMA_PODS}")
    demo.wait_for(lambda: _readiness(demo, SCHEMA_PODS) == [True] * 3, "three ready pods")
    demo.screen.explain(f"All replicas are active. They share {SHARDS} shards:")
    _wait_for_rebalance(demo, 3)
    demo.screen.explain("When one replica stops, the others take over its shards:")
    demo.run(f"kubectl scale deployment/freehold-schema --namespace {SYSTEM_NAMESPACE} --replicas=2")
    _wait_for_rebalance(demo, 2)


def delete(demo: AnyDemo) -> None:
    """Delete the resources, which drops only the owned objects"""
    before = len(demo.account.statements())
    demo.run("kubectl delete -f team-a.yaml -f forecasts.yaml -f legacy.yaml")
    drops = _show_changes(demo, before)
    created = ('DATABASE "SALES"', 'SCHEMA "SALES"."FORECASTS"', 'SCHEMA "SALES"."RAW"', 'WAREHOUSE "LOADING"')
    demo.expect(sorted(drops) == [f"DROP {each}" for each in created], "a DROP of each created object, and no other")
    demo.run("kubectl get claims")
    demo.screen.command("SHOW DATABASES", prompt="ACCOUNTADMIN>")
    rows = demo.account.execute("ACCOUNTADMIN", "SHOW DATABASES")
    # The other databases of the used account have no part in the tour.
    databases = [row for row in rows if row["name"] == "LEGACY" or row["owner"] == "FREEHOLD"]
    for row in databases:
        demo.screen.output(f"{row['name']}, owned by {row['owner']}: {row['comment']}")
    demo.expect([row["name"] for row in databases] == ["LEGACY"], "only the unmanaged database to remain")


def uninstall(demo: AnyDemo) -> None:
    """Uninstall"""
    demo.run("kubectl delete -f providerconfig.yaml")
    demo.run(f"helm uninstall freehold --namespace {SYSTEM_NAMESPACE}", max_lines=3)
    demo.wait_for(lambda: not _readiness(demo), "the pods to be deleted")
    demo.run(f"kubectl get pods --namespace {SYSTEM_NAMESPACE}")
    demo.screen.explain("The CRDs stay, so that uninstalling the chart deletes no resource:")
    demo.run("kubectl get crd/databases.snowflake.freehold.dev crd/claims.freehold.dev")
    demo.run("kubectl get databases --all-namespaces")


def review_access(demo: AnyDemo) -> None:
    """Write an access review, which needs no Kubernetes"""
    write_report(demo.screen, REPORT)


def prepare_quick_start(demo: AnyDemo) -> None:
    """Prepare the namespace data for the quick start"""
    demo.run("kubectl apply -f quickstart.yaml")
    demo.run(f"kubectl wait providerconfig/default --namespace data --for=condition=Ready {LONG_TIMEOUT}")
    demo.run("kubectl config set-context --current --namespace data")
    demo.screen.explain("Continue with docs/quickstart.md.")


def _show_changes(demo: AnyDemo, since: int) -> list[str]:
    """Print and return the write statements that Freehold has sent, skipping `since` journal statements."""
    sent = [each for each in demo.account.statements(since) if each.user == USER]
    changes = [each for each in sent if each.is_write]
    for each in changes:
        demo.screen.output(str(each))
    demo.screen.explain(f"and {len(sent) - len(changes)} statements that only read or set up a session")
    return [each.text for each in changes]


def _show_events(demo: AnyDemo, namespace: str, resource: str, reason: str) -> None:
    """Print the Events of a resource once one has the reason. Events are recorded in the background."""
    path = f"/api/v1/namespaces/{namespace}/events"
    demo.wait_for(lambda: bool(demo.cluster.api.items(path, fieldSelector=f"reason={reason}")), f"the Event {reason}")
    demo.run(f"kubectl events --namespace {namespace} --for {resource}")


def _wait_for_rebalance(demo: AnyDemo, pods: int) -> None:
    """Wait until the shards are balanced over `pods` schema controller pods, and print their shares."""
    path = demo.cluster.api.path("coordination.k8s.io/v1", "Lease", SYSTEM_NAMESPACE, "freehold-schema")
    shares: dict[str, int] = {}

    def is_balanced() -> bool:
        nonlocal shares
        lease = demo.cluster.api.request("GET", path).json()
        replicas = json.loads(lease["metadata"]["annotations"]["freehold.dev/assignment"])["members"]
        shares = {replica.partition("_")[0]: len(shards) for replica, shards in replicas.items()}
        return len(shares) == pods and sum(shares.values()) == SHARDS and min(shares.values()) == SHARDS // pods

    demo.wait_for(is_balanced, f"{pods} pods to divide the shards")
    for pod, share in shares.items():
        demo.screen.output(f"{pod} holds {share}")


def _readiness(demo: AnyDemo, selector: str = "") -> list[bool]:
    """Return for each of Freehold's pods with the labels whether it is ready."""
    pods = demo.cluster.api.items(f"/api/v1/namespaces/{SYSTEM_NAMESPACE}/pods", labelSelector=selector)
    return [_is_ready(pod) for pod in pods]


def _is_ready(pod: dict[str, Any]) -> bool:
    return any(each["type"] == "Ready" and each["status"] == "True" for each in pod["status"].get("conditions", ()))


STEPS: tuple[Step, ...] = (
    install,
    declare,
    show_statements,
    reject_second_owner,
    allow_second_team,
    keep_unmanaged_database,
    show_status,
    correct_drift,
    scale,
    delete,
    uninstall,
    review_access,
)
"""All steps. Each depends on the previous ones."""

CLEANUP_STEPS = (delete, uninstall)
"""The steps that KEEP=1 leaves out."""
