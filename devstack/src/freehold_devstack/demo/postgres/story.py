"""The steps of the PostgreSQL demo. Each step checks the result that it shows."""

from collections.abc import Callable
from dataclasses import replace

from freehold_devstack.demo.base import SYSTEM
from freehold_devstack.demo.postgres.stage import PATIENCE, PostgresStage

Step = Callable[[PostgresStage], None]

CNPG_CLUSTER = "clusters.postgresql.cnpg.io/orders"
OPERATOR = "deployment/cnpg-controller-manager --namespace cnpg-system"

STALL = """
CREATE FUNCTION stall() RETURNS event_trigger LANGUAGE plpgsql AS $$
BEGIN PERFORM pg_sleep(3600) WHERE inet_server_addr() = '{address}'; END $$;
CREATE EVENT TRIGGER stall ON ddl_command_end WHEN TAG IN ('GRANT') EXECUTE FUNCTION stall()
"""
"""Blocks each GRANT on one server between execution and commit."""
STALLED = "SELECT query FROM pg_stat_activity WHERE application_name = 'freehold' AND wait_event = 'PgSleep'"


def install_cloudnativepg(stage: PostgresStage) -> None:
    """Install CloudNativePG from its release manifest"""
    stage.run("kubectl apply --server-side -f cnpg.yaml")
    stage.run(f"kubectl rollout status {OPERATOR} --timeout={PATIENCE}s")


def install(stage: PostgresStage) -> None:
    """Install Freehold with Helm, without the Snowflake controllers"""
    stage.run(
        f"helm install freehold charts/freehold --namespace {SYSTEM} --create-namespace --wait --hide-notes"
        " --set image.registry=registry.example --set postgres.enabled=true,account.replicas=0,schema.replicas=0"
    )
    stage.run(f"kubectl get pods --namespace {SYSTEM}")
    stage.screen.say("The platform team says what clusters are like:")
    stage.run("kubectl apply -f class.yaml")


def declare(stage: PostgresStage) -> None:
    """Declare a cluster and two databases"""
    stage.screen.say(
        "One team runs a cluster; the shop has its databases there, and never sees the superuser's Secret:"
    )
    stage.run("kubectl create namespace data")
    stage.run("kubectl create namespace shop")
    stage.run("kubectl apply -f cluster.yaml -f databases.yaml")
    stage.ready("shop", "postgresdatabase/app")
    stage.ready("data", "postgrescluster/orders")
    stage.run("kubectl get postgres --all-namespaces")
    stage.run("kubectl get secrets,configmaps --namespace shop")
    stage.run("kubectl get claims")


def refuse_second_owner(stage: PostgresStage) -> None:
    """Reject a second owner at kubectl apply"""
    stage.run("kubectl create namespace billing")
    stage.screen.say("Billing asks for a role of the shop's, and with it for the shop's data:")
    refusal = stage.run("kubectl apply -f second-owner.yaml", exit_code=1)
    stage.expect('"catalog_rw"' in refusal and "PostgresDatabase" in refusal, "the role's name and the owner's kind")
    stage.expect("shop" not in refusal, "nothing about resources of another namespace")


def log_in(stage: PostgresStage) -> None:
    """Log in as an application with the generated Secret"""
    stage.show(stage.login("shop", "app-catalog", "admin"), "CREATE TABLE items (id serial, name text)")
    stage.run("kubectl apply -f application.yaml")
    stage.ready("shop", "pod/application")
    _as_application(stage, "INSERT INTO items (name) VALUES ('teapot') RETURNING *, current_user")
    stage.screen.say("It reads and writes its own data, and no more:")
    refusal = _as_application(stage, "DROP TABLE items", exit_code=1)
    stage.expect("must be owner" in refusal, "the table to be the owner's alone to drop")
    refusal = _as_application(stage, r"\connect analytics", exit_code=1)
    stage.expect("permission denied for database" in refusal, "the other database to be closed to it")


def repair(stage: PostgresStage) -> None:
    """Correct drift"""
    stage.screen.say("An edit of CloudNativePG's Cluster is taken back at once:")
    edit = '{"spec": {"primaryUpdateMethod": "switchover"}}'
    stage.run(f"kubectl patch {CNPG_CLUSTER} --namespace data --type merge --patch '{edit}'")
    stage.run(f"kubectl wait {CNPG_CLUSTER} --namespace data --for=jsonpath={{.spec.primaryUpdateMethod}}=restart")
    stage.show(stage.login("shop", "app-catalog", "admin"), "REVOKE SELECT ON items FROM catalog_rw")
    stage.screen.say("Freehold would see that within its resync interval, five minutes; it can be told to look now:")
    stage.run("kubectl annotate postgresdatabase/app --namespace shop freehold.dev/reconcile-now=please")
    application = stage.login("shop", "app-catalog", "rw")
    stage.wait_for(lambda: not stage.refusal(application, "TABLE items"), 60, "the privilege to be back")
    _as_application(stage, "SELECT * FROM items")


def scale(stage: PostgresStage) -> None:
    """Add two standbys"""
    stage.checkpoint("data", "orders")
    patch = '{"spec": {"instances": 3}}'
    stage.run(f"kubectl patch postgrescluster/orders --namespace data --type merge --patch '{patch}'")
    stage.ready("data", "postgrescluster/orders")
    stage.run("kubectl get postgrescluster/orders --namespace data")
    _expect_standbys(stage)


def kill_node(stage: PostgresStage) -> None:
    """Kill the primary's node while Freehold is writing to it"""
    primary = _primary(stage)
    pod = stage.read("get", f"pod/{primary}", "--namespace=data")
    node = pod["spec"]["nodeName"]
    superuser = replace(stage.superuser("data", "orders"), database="catalog")
    stage.sql(superuser, STALL.format(address=pod["status"]["podIP"]))
    stage.screen.say("The shop asks for a role that only reads; a trigger holds Freehold's transaction open for us:")
    patch = '[{"op": "add", "path": "/spec/databases/0/readOnlyRole", "value": true}]'
    stage.run(f"kubectl patch postgresdatabase/app --namespace shop --type json --patch '{patch}'")
    stage.wait_for(lambda: "catalog_ro" in stage.sql(superuser, STALLED), PATIENCE, "the GRANT to be under way")
    stage.show(superuser, STALLED)
    stage.cluster.stop_component(node)
    stage.screen.say(f"{node} is gone, with {primary}. CloudNativePG promotes a standby, and Freehold finishes there:")
    stage.wait_for(lambda: _primary(stage) != primary, PATIENCE, "a standby to be promoted")
    stage.ready("shop", "postgresdatabase/app")
    stage.run("kubectl get postgres --all-namespaces")
    reader = stage.login("shop", "app-catalog", "ro")
    stage.show(reader, "SELECT * FROM items")
    stage.expect(stage.sql(reader, "TABLE items") == "1|teapot", "the new role to read what was committed before")
    _as_application(stage, "INSERT INTO items (name) VALUES ('cup')")
    stage.screen.say(f"{node} comes back, and {primary} with it, as a standby:")
    stage.cluster.start_component(node)
    stage.ready("data", "postgrescluster/orders")
    stage.run("kubectl get postgrescluster/orders --namespace data")
    _expect_standbys(stage)


def delete(stage: PostgresStage) -> None:
    """Delete the resources, which drops only the owned objects"""
    superuser = stage.superuser("data", "orders")
    stage.show(superuser, "CREATE DATABASE catalog_copy")
    stage.run(f"kubectl delete -f application.yaml -f databases.yaml --timeout={PATIENCE}s")
    stage.show(superuser, "SELECT datname FROM pg_database WHERE NOT datistemplate")
    names = stage.sql(superuser, "SELECT datname FROM pg_database UNION SELECT rolname FROM pg_roles").split()
    left = [name for name in names if name.startswith(("catalog", "analytics"))]
    stage.expect(left == ["catalog_copy"], "the stranger's database, and no database or role of the shop's")
    stage.expect(not stage.read("get", "secrets", "--namespace=shop")["items"], "no Secret left to the shop")
    stage.run(f"kubectl delete -f cluster.yaml --timeout={PATIENCE}s")
    stage.run(f"kubectl wait {CNPG_CLUSTER} --namespace data --for=delete")
    stage.run("kubectl get claims")
    stage.expect(not stage.read("get", "claims")["items"], "no claim left")


def _as_application(stage: PostgresStage, command: str, exit_code: int = 0) -> str:
    return stage.run(f'kubectl exec application --namespace shop -- psql -c "{command}"', exit_code=exit_code)


def _primary(stage: PostgresStage) -> str:
    path = stage.cluster.api.path("postgres.freehold.dev/v1alpha1", "PostgresCluster", "data", "orders")
    return str(stage.cluster.api.request("GET", path).json()["status"]["currentPrimary"])


def _expect_standbys(stage: PostgresStage) -> None:
    superuser = stage.superuser("data", "orders")
    streaming = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"
    stage.wait_for(lambda: stage.sql(superuser, streaming) == "2", PATIENCE, "two standbys to follow the primary")


STORY: tuple[Step, ...] = (
    install_cloudnativepg,
    install,
    declare,
    refuse_second_owner,
    log_in,
    repair,
    scale,
    kill_node,
    delete,
)
"""All steps. Each depends on the previous ones."""

ENDING = (delete,)
"""The steps that KEEP=1 leaves out."""
