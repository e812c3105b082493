"""The steps of the Snowflake demo, which are the same on both tiers. Each step checks the result that it shows."""

import json
from collections.abc import Callable
from typing import Any

from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.demo.account import USER, allowed_host
from freehold_devstack.demo.base import SYSTEM
from freehold_devstack.demo.stage import Stage

AnyStage = Stage[ControlPlane]

Step = Callable[[AnyStage], None]

SCHEMA_PODS = "app.kubernetes.io/component=schema"
"""Label selector for the schema controller's pods."""

PARTITIONS = 64
"""Number of shards of each controller."""

RESOURCES = "warehouse/loading database/sales schema/sales-raw"
"""The resources in team-a.yaml."""


def install(stage: AnyStage) -> None:
    """Install Freehold with Helm"""
    command = (
        f"helm install freehold charts/freehold --namespace {SYSTEM} --create-namespace --wait --hide-notes"
        f" --set image.registry=registry.example --set 'allowedHosts={{{allowed_host(stage.account.control)}}}'"
    )
    if stage.cluster.binaries.has_cert_manager:
        stage.screen.say("cert-manager is already running. Freehold may log in to the emulator only:")
        stage.run(command)
        stage.run(f"kubectl get certificates,pods --namespace {SYSTEM}")
    else:
        stage.screen.say(
            "This node runs the chart's pods as local processes. Freehold may log in to the emulator only:"
        )
        stage.run(f"{command} --set certificates.mode=selfManaged")
        stage.run(f"kubectl get pods --namespace {SYSTEM}")
    pods = stage.read("get", "pods", f"--namespace={SYSTEM}")["items"]
    stage.expect(len(pods) == 4, "two pods of the webhook, and one of each controller")
    stage.expect(all(_ready(pod) for pod in pods), "all pods ready")
    bundle = stage.read("get", "validatingwebhookconfiguration", "freehold")["webhooks"][0]["clientConfig"]
    stage.expect("caBundle" in bundle, "a CA bundle in the webhook configuration")


def declare(stage: AnyStage) -> None:
    """Declare an account, a warehouse, a database and a schema"""
    stage.screen.say("The platform team shares the account:")
    stage.run(f"kubectl create secret generic snowflake --namespace {SYSTEM} --from-file=private_key.pem")
    stage.run("kubectl apply -f providerconfig.yaml")
    stage.run(f"kubectl wait providerconfig/default --namespace {SYSTEM} --for=condition=Ready --timeout=60s")
    stage.run(f"kubectl get providerconfigs --namespace {SYSTEM}")
    stage.screen.say("Team A declares what it needs:")
    stage.run("kubectl create namespace team-a")
    stage.run("kubectl apply -f team-a.yaml")
    stage.run(f"kubectl wait {RESOURCES} --namespace team-a --for=condition=Ready --timeout=60s")
    stage.run("kubectl get snowflake --namespace team-a")
    stage.run("kubectl get claims")


def look_at_statements(stage: AnyStage) -> None:
    """Show the statements that Snowflake received"""
    stage.screen.say("The schema PUBLIC is dropped because the Database sets dropPublicSchemaOnCreation:")
    changes = _show_changes(stage, 0)
    for created in ('CREATE WAREHOUSE "LOADING"', 'CREATE DATABASE "SALES"', 'CREATE SCHEMA "SALES"."RAW"'):
        sent = [each for each in changes if each.startswith(created)]
        stage.expect(len(sent) == 1, f"{created} to have been sent once")


def refuse_second_owner(stage: AnyStage) -> None:
    """Reject a second owner at kubectl apply"""
    stage.run("kubectl create namespace team-b")
    stage.screen.say("Team B declares the same database. The denial does not reveal team A's resource:")
    for dry_run in (" --dry-run=server", ""):
        refusal = stage.run(f"kubectl apply -f second-owner.yaml{dry_run}", exit_code=1)
        stage.expect('"SALES"' in refusal and "Database" in refusal, "the owner's kind and the object's name")
        stage.expect("team-a" not in refusal, "nothing about resources of another namespace")
    stage.screen.say("Within team A, the denial names the owner:")
    for dry_run in (" --dry-run=server", ""):
        refusal = stage.run(f"kubectl apply -f same-team.yaml{dry_run}", exit_code=1)
        stage.expect("team-a/sales" in refusal, "the owner's name")
    stage.run("kubectl get databases --all-namespaces")


def leave_strangers_alone(stage: AnyStage) -> None:
    """Leave an existing, unmanaged database unchanged"""
    before = len(stage.account.statements())
    stage.run("kubectl apply -f legacy.yaml")
    taken = "--for=jsonpath='{.status.conditions[?(@.type==\"Ready\")].reason}'=ResourceAlreadyExists"
    stage.run(f"kubectl wait database/legacy --namespace team-b {taken} --timeout=60s")
    stage.run("kubectl get database/legacy --namespace team-b")
    stage.run("kubectl events --namespace team-b --for database/legacy")
    stage.screen.say("Snowflake refused the CREATE, and Freehold changed nothing:")
    changes = _show_changes(stage, before)
    stage.expect(changes == ['CREATE DATABASE "LEGACY"'], "nothing but a plain CREATE to have been tried")


def repair(stage: AnyStage) -> None:
    """Correct drift"""
    before = len(stage.account.statements())
    stage.screen.command("ALTER WAREHOUSE LOADING SET AUTO_SUSPEND = 86400", prompt="ACCOUNTADMIN>")
    stage.account.execute("ACCOUNTADMIN", "ALTER WAREHOUSE LOADING SET AUTO_SUSPEND = 86400")
    stage.screen.say("Freehold checks for drift every five minutes. An annotation requests a check now:")
    stage.run("kubectl annotate warehouse/loading --namespace team-a freehold.dev/reconcile-now=please")
    stage.wait_for(
        lambda: any(each.user == USER and each.changes for each in stage.account.statements(before)),
        30,
        "Freehold to change it back",
    )
    changes = _show_changes(stage, before)
    stage.expect(changes == ['ALTER WAREHOUSE "LOADING" SET AUTO_SUSPEND = 60'], "what differs to be set, no more")
    stage.run("kubectl events --namespace team-a --for warehouse/loading")


def scale(stage: AnyStage) -> None:
    """Scale a controller"""
    stage.run(f"kubectl scale deployment/freehold-schema --namespace {SYSTEM} --replicas=3")
    stage.run(f"kubectl rollout status deployment/freehold-schema --namespace {SYSTEM} --timeout=60s")
    stage.run(f"kubectl get pods --namespace {SYSTEM} --selector {SCHEMA_PODS}")
    pods = stage.read("get", "pods", f"--namespace={SYSTEM}", f"--selector={SCHEMA_PODS}")["items"]
    stage.expect(len(pods) == 3 and all(_ready(pod) for pod in pods), "three pods ready")
    stage.screen.say(f"All replicas are active. They share {PARTITIONS} partitions:")
    _divided(stage, 3)
    stage.screen.say("When one replica stops, the others take over its partitions:")
    stage.run(f"kubectl scale deployment/freehold-schema --namespace {SYSTEM} --replicas=2")
    _divided(stage, 2)


def delete(stage: AnyStage) -> None:
    """Delete the resources, which drops only the owned objects"""
    before = len(stage.account.statements())
    stage.run("kubectl delete -f team-a.yaml -f legacy.yaml --timeout=60s")
    drops = _show_changes(stage, before)
    stage.expect(
        sorted(drops) == ['DROP DATABASE "SALES"', 'DROP SCHEMA "SALES"."RAW"', 'DROP WAREHOUSE "LOADING"'],
        "a DROP of each object that team A has declared, and nothing else",
    )
    stage.run("kubectl get claims")
    stage.screen.command("SHOW DATABASES", prompt="ACCOUNTADMIN>")
    databases = stage.account.execute("ACCOUNTADMIN", "SHOW DATABASES")
    for row in databases:
        stage.screen.output(f"{row['name']}, owned by {row['owner']}: {row['comment']}")
    stage.expect([row["name"] for row in databases] == ["LEGACY"], "only the unmanaged database to remain")


def uninstall(stage: AnyStage) -> None:
    """Uninstall"""
    stage.run("kubectl delete -f providerconfig.yaml --timeout=60s")
    stage.run(f"helm uninstall freehold --namespace {SYSTEM}", shown=3)
    stage.wait_for(lambda: not stage.read("get", "pods", f"--namespace={SYSTEM}")["items"], 120, "no pod left")
    stage.run(f"kubectl get pods --namespace {SYSTEM}")
    stage.screen.say("The CRDs stay, so that uninstalling the chart deletes no resource:")
    stage.run("kubectl get crd/databases.snowflake.freehold.dev crd/claims.freehold.dev")
    stage.run("kubectl get databases --all-namespaces")


def prepare_quick_start(stage: AnyStage) -> None:
    """Prepare the namespace data for the quick start"""
    stage.run("kubectl apply -f quickstart.yaml")
    stage.run("kubectl wait providerconfig/default --namespace data --for=condition=Ready --timeout=60s")
    stage.run("kubectl config set-context --current --namespace data")
    stage.screen.say("Continue with docs/quickstart.md.")


def _show_changes(stage: AnyStage, since: int) -> list[str]:
    """Print and return the write statements that Freehold has sent, skipping `since` journal statements."""
    sent = [each for each in stage.account.statements(since) if each.user == USER]
    changes = [each for each in sent if each.changes]
    for each in changes:
        stage.screen.output(str(each))
    stage.screen.say(f"and {len(sent) - len(changes)} statements that only read or set up a session")
    return [each.text for each in changes]


def _divided(stage: AnyStage, pods: int) -> None:
    """Wait until the shards are balanced over `pods` schema controller pods, and print their shares."""
    shares: dict[str, int] = {}

    def equal() -> bool:
        nonlocal shares
        lease = stage.read("get", "lease/freehold-schema", f"--namespace={SYSTEM}")
        members = json.loads(lease["metadata"]["annotations"]["freehold.dev/assignment"])["members"]
        shares = {member.partition("_")[0]: len(held) for member, held in members.items()}
        return len(shares) == pods and sum(shares.values()) == PARTITIONS and min(shares.values()) == PARTITIONS // pods

    stage.wait_for(equal, 60, f"{pods} pods to divide the partitions")
    for pod, share in shares.items():
        stage.screen.output(f"{pod} holds {share}")


def _ready(pod: dict[str, Any]) -> bool:
    return any(each["type"] == "Ready" and each["status"] == "True" for each in pod["status"]["conditions"])


STORY: tuple[Step, ...] = (
    install,
    declare,
    look_at_statements,
    refuse_second_owner,
    leave_strangers_alone,
    repair,
    scale,
    delete,
    uninstall,
)
"""All steps. Each depends on the previous ones."""

ENDING = (delete, uninstall)
"""The steps that KEEP=1 leaves out."""
