"""The steps of the PostgreSQL demo. Each step checks the result that it shows."""

import re
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from freehold_devstack.cluster.addons import object_storage
from freehold_devstack.demo.base import LONG_TIMEOUT, SYSTEM_NAMESPACE
from freehold_devstack.demo.postgres.environment import WRONG_PASSWORD, PostgresDemo

Step = Callable[[PostgresDemo], None]

CNPG_CLUSTER = "clusters.postgresql.cnpg.io/orders"
OPERATOR = "deployment/cnpg-controller-manager --namespace cnpg-system"

BLOCK_GRANTS_SQL = """
CREATE FUNCTION stall() RETURNS event_trigger LANGUAGE plpgsql AS $$
BEGIN PERFORM pg_sleep(3600) WHERE inet_server_addr() = '{address}'; END $$;
CREATE EVENT TRIGGER stall ON ddl_command_end WHEN TAG IN ('GRANT') EXECUTE FUNCTION stall()
"""
"""Blocks each GRANT on one server between execution and commit."""
BLOCKED_QUERIES_SQL = (
    "SELECT split_part(query, ';', 1) AS query FROM pg_stat_activity "
    "WHERE application_name = 'freehold' AND wait_event = 'PgSleep'"
)


def install_cloudnativepg(demo: PostgresDemo) -> None:
    """Install CloudNativePG from its release manifest"""
    demo.run("kubectl apply --server-side -f cnpg.yaml")
    demo.run(f"kubectl rollout status {OPERATOR}")


def install_backup_plugin(demo: PostgresDemo) -> None:
    """Install CloudNativePG's Barman Cloud plugin"""
    demo.run("kubectl apply --server-side -f barman-cloud.yaml", max_lines=3)
    demo.run("kubectl rollout status deployment/barman-cloud --namespace cnpg-system")


def install(demo: PostgresDemo) -> None:
    """Install Freehold with Helm, without the Snowflake controllers"""
    demo.screen.explain("The controller gets access only to the namespaces that use PostgreSQL:")
    demo.run("kubectl create namespace data")
    demo.run("kubectl create namespace shop")
    demo.run(
        f"helm install freehold charts/freehold --namespace {SYSTEM_NAMESPACE} --create-namespace --wait {LONG_TIMEOUT}"
        " --hide-notes --set image.registry=registry.example"
        " --set postgres.enabled=true,account.enabled=false,schema.enabled=false"
        " --set 'postgres.namespaces={data,shop}'"
    )
    demo.run(f"kubectl get pods --namespace {SYSTEM_NAMESPACE}")
    demo.screen.explain("The platform team defines a cluster class, and gives the team a key for the backup bucket:")
    demo.run("kubectl apply -f class.yaml")
    demo.run(
        f"kubectl create secret generic bucket --namespace data --from-literal=id={object_storage.ACCESS_KEY_ID}"
        f" --from-literal=key={object_storage.SECRET_ACCESS_KEY}"
    )


def declare(demo: PostgresDemo) -> None:
    """Declare a cluster and two databases"""
    demo.screen.explain(
        "One team runs a cluster. The shop team has databases in it, without access to the superuser's Secret:"
    )
    demo.run("kubectl apply -f cluster.yaml -f databases.yaml")
    demo.wait_ready("shop", "postgresdatabase/app")
    demo.wait_ready("data", "postgrescluster/orders")
    demo.run("kubectl get postgres --all-namespaces")
    demo.run("kubectl get secrets,configmaps --namespace shop")
    demo.run("kubectl get claims")


def reject_second_owner(demo: PostgresDemo) -> None:
    """Reject a second owner at kubectl apply"""
    demo.run("kubectl create namespace billing")
    demo.screen.explain("The billing team declares a role that the shop team owns, which would expose the shop's data:")
    error = demo.apply_denied("second-owner.yaml")
    demo.expect('"catalog_rw"' in error and "PostgresDatabase" in error, "the role's name and the owner's kind")
    demo.expect("shop" not in error, "nothing about resources of another namespace")


def log_in(demo: PostgresDemo) -> None:
    """Log in as an application with the generated Secret"""
    demo.show_sql(demo.login("shop", "app-catalog", "admin"), "CREATE TABLE items (id serial, name text)")
    demo.run("kubectl apply -f application.yaml")
    demo.wait_ready("shop", "pod/application")
    _run_as_application(demo, "INSERT INTO items (name) VALUES ('teapot') RETURNING *, current_user")
    demo.screen.explain("The Secret also has all connection details as one URI:")
    items = demo.run("""kubectl exec application --namespace shop -- sh -c 'psql "$DATABASE_URL" -c "TABLE items"'""")
    demo.expect("teapot" in items, "the row to be read with the URI")
    demo.screen.explain("The application can read and write only its own data:")
    error = _run_as_application(demo, "DROP TABLE items", exit_code=1)
    demo.expect("must be owner" in error, "DROP TABLE to be denied")
    error = _run_as_application(demo, r"\connect analytics", exit_code=1)
    demo.expect("permission denied for database" in error, "access to the other database to be denied")


def correct_drift(demo: PostgresDemo) -> None:
    """Correct drift, and keep a lock-out"""
    demo.screen.explain("An edit of CloudNativePG's Cluster is reverted immediately:")
    edit = '{"spec": {"primaryUpdateMethod": "switchover"}}'
    demo.run(f"kubectl patch {CNPG_CLUSTER} --namespace data --type merge --patch '{edit}'")
    reverted = "--for=jsonpath={.spec.primaryUpdateMethod}=restart"
    demo.run(f"kubectl wait {CNPG_CLUSTER} --namespace data {reverted} {LONG_TIMEOUT}")
    demo.screen.explain("A lock-out is not reverted. A responder takes LOGIN from the application:")
    superuser = demo.superuser("data", "orders")
    demo.show_sql(superuser, "ALTER ROLE catalog_rw NOLOGIN")
    demo.screen.explain("Freehold checks the server every five minutes. An annotation requests a check now:")
    demo.run("kubectl annotate postgresdatabase/app --namespace shop freehold.dev/reconcile-now=please")
    token = _offered_token(demo, "shop", "postgresdatabase/app", "got NOLOGIN")
    _run_as_application(demo, "SELECT * FROM items", exit_code=2)
    demo.screen.explain("The notice LockoutKept has the token that lifts it:")
    demo.run(f"kubectl annotate postgresdatabase/app --namespace shop freehold.dev/confirm={token}")
    application = demo.login("shop", "app-catalog", "rw")
    demo.wait_for(lambda: not demo.sql_error(application, "TABLE items"), "the login to be restored")
    _run_as_application(demo, "SELECT * FROM items")


def give_access(demo: PostgresDemo) -> None:
    """Give a person one login for two databases, and let one of them expire"""
    demo.run("kubectl apply -f person.yaml")
    demo.wait_ready("shop", "postgresrole/kim")
    kim = demo.person("shop", "kim-login")
    demo.show_sql(kim, "SELECT *, current_user FROM items")
    until = f"{datetime.now(UTC) + timedelta(seconds=10):%Y-%m-%dT%H:%M:%SZ}"
    patch = f'[{{"op": "add", "path": "/spec/databases/0/until", "value": "{until}"}}]'
    demo.run(f"kubectl patch postgresrole/kim --namespace shop --type json --patch '{patch}'")
    demo.wait_for(lambda: "permission denied for database" in demo.sql_error(kim), "the access to expire")
    demo.screen.explain(f"Since {until}, she can use only the other database:")
    demo.show_sql(replace(kim, database="analytics"), "SELECT current_database()")
    demo.run("kubectl delete -f person.yaml")


def scale(demo: PostgresDemo) -> None:
    """Add two standbys"""
    patch = '{"spec": {"instances": 3}}'
    demo.run(f"kubectl patch postgrescluster/orders --namespace data --type merge --patch '{patch}'")
    demo.wait_ready("data", "postgrescluster/orders")
    demo.run("kubectl get postgrescluster/orders --namespace data")
    _expect_standbys(demo)


def kill_node(demo: PostgresDemo) -> None:
    """Kill the primary's node while Freehold is writing to it"""
    primary = _current_primary(demo)
    pod = demo.kubectl_json("get", f"pod/{primary}", "--namespace=data")
    node = pod["spec"]["nodeName"]
    superuser = replace(demo.superuser("data", "orders"), database="catalog")
    demo.sql(superuser, BLOCK_GRANTS_SQL.format(address=pod["status"]["podIP"]))
    demo.screen.explain("The shop team requests a read-only role. A trigger keeps Freehold's transaction open:")
    patch = '[{"op": "add", "path": "/spec/databases/0/readOnlyRole", "value": true}]'
    demo.run(f"kubectl patch postgresdatabase/app --namespace shop --type json --patch '{patch}'")
    demo.wait_for(lambda: "catalog_ro" in demo.sql(superuser, BLOCKED_QUERIES_SQL), "the GRANT to be running")
    demo.show_sql(superuser, BLOCKED_QUERIES_SQL)
    demo.cluster.stop_component(node)
    demo.screen.explain(f"{node} and {primary} are down. CloudNativePG promotes a standby, and Freehold retries there:")
    demo.wait_for(lambda: _current_primary(demo) != primary, "a standby to be promoted")
    demo.wait_ready("shop", "postgresdatabase/app")
    demo.run("kubectl get postgres --all-namespaces")
    reader = demo.login("shop", "app-catalog", "ro")
    demo.show_sql(reader, "SELECT * FROM items")
    demo.expect(demo.sql(reader, "TABLE items") == "1|teapot", "the new role to read the committed row")
    _run_as_application(demo, "INSERT INTO items (name) VALUES ('cup')")
    demo.screen.explain(f"{node} restarts, and {primary} rejoins as a standby:")
    demo.cluster.start_component(node)
    demo.wait_ready("data", "postgrescluster/orders")
    demo.run("kubectl get postgrescluster/orders --namespace data")
    _expect_standbys(demo)


def restore(demo: PostgresDemo) -> None:
    """Lose the cluster, and restore it to a point in time under the same name"""
    demo.screen.explain("The first backup was taken when the cluster was created:")
    archive = demo.wait_for_backup("data", "orders")
    demo.run("kubectl get postgrescluster/orders --namespace data")
    superuser = demo.superuser("data", "orders")
    demo.show_sql(superuser, "CREATE ROLE auditor LOGIN PASSWORD 'known'")
    _run_as_application(demo, "INSERT INTO items (name) VALUES ('saucer')")
    application = demo.login("shop", "app-catalog", "rw")
    rows, target = demo.sql(application, "TABLE items"), demo.current_time(superuser)
    demo.screen.explain(f"After {target}, the rows are deleted by mistake:")
    _run_as_application(demo, "DELETE FROM items")
    demo.archive_wal(superuser)
    demo.screen.explain("The cluster's owner names the time, and deletes the servers. The shop team does nothing:")
    demo.run(f"kubectl annotate postgrescluster/orders --namespace data freehold.dev/restore-to={target}")
    demo.run(f"kubectl delete {CNPG_CLUSTER} --namespace data")
    token = _offered_token(demo, "data", "postgrescluster/orders", f"To restore archive {archive} to ")
    demo.run(f"kubectl annotate postgrescluster/orders --namespace data freehold.dev/confirm={token}")
    demo.wait_ready("data", "postgrescluster/orders")
    demo.wait_ready("shop", "postgresdatabase/app")
    demo.wait_for(lambda: not demo.sql_error(application), "the application to log in with its password")
    archived = object_storage.list_objects(demo.cluster, f"data/{archive}")
    # The application's pod gets the new CA certificate only when the kubelet next updates its volume.
    demo.show_sql(application, "SELECT * FROM items")
    demo.expect("saucer" in rows and demo.sql(application, "TABLE items") == rows, f"the rows as they were at {target}")
    auditor = replace(superuser, user="auditor", password="known")  # noqa: S106
    demo.expect(WRONG_PASSWORD in demo.sql_error(auditor), "the login of the undeclared role to fail")

    demo.screen.explain("The restored cluster is backed up to a new archive, and the old one is unchanged:")
    new_archive = demo.wait_for_backup("data", "orders")
    demo.screen.output(f"{archive}\n{new_archive}")
    demo.expect(
        any("/base/" in key for key in object_storage.list_objects(demo.cluster, f"data/{new_archive}")),
        "a base backup in the new archive",
    )
    demo.expect(object_storage.list_objects(demo.cluster, f"data/{archive}") == archived, "an unchanged old archive")


def delete(demo: PostgresDemo) -> None:
    """Delete the resources, which drops only the owned objects"""
    superuser = demo.superuser("data", "orders")
    demo.show_sql(superuser, "CREATE DATABASE catalog_copy")
    demo.run("kubectl delete -f application.yaml -f databases.yaml")
    demo.show_sql(superuser, "SELECT datname FROM pg_database WHERE NOT datistemplate")
    names = demo.sql(superuser, "SELECT datname FROM pg_database UNION SELECT rolname FROM pg_roles").split()
    remaining = [name for name in names if name.startswith(("catalog", "analytics"))]
    demo.expect(remaining == ["catalog_copy"], "only the unmanaged database to remain")
    demo.expect(
        not demo.kubectl_json("get", "secrets", "--namespace=shop")["items"], "no Secret left in the namespace shop"
    )
    demo.run("kubectl delete -f cluster.yaml")
    demo.run(f"kubectl wait {CNPG_CLUSTER} --namespace data --for=delete {LONG_TIMEOUT}")
    demo.run("kubectl get claims")
    demo.expect(not demo.kubectl_json("get", "claims")["items"], "no claim left")


def _run_as_application(demo: PostgresDemo, command: str, exit_code: int = 0) -> str:
    return demo.run(f'kubectl exec application --namespace shop -- psql -c "{command}"', exit_code=exit_code)


def _offered_token(demo: PostgresDemo, namespace: str, resource: str, text: str) -> str:
    """Wait until a condition has a text, and return the token that follows it."""

    def find() -> re.Match[str] | None:
        conditions = demo.kubectl_json("get", resource, f"--namespace={namespace}")["status"]["conditions"]
        messages = " ".join(condition["message"] for condition in conditions)
        return re.search(rf"{re.escape(text)}.*?freehold.dev/confirm=([\w-]+)", messages)

    demo.wait_for(lambda: find() is not None, f"{resource} to offer a token")
    match = find()
    return match[1] if match else ""


def _current_primary(demo: PostgresDemo) -> str:
    path = demo.cluster.api.path("postgres.freehold.dev/v1alpha1", "PostgresCluster", "data", "orders")
    return str(demo.cluster.api.request("GET", path).json()["status"]["currentPrimary"])


def _expect_standbys(demo: PostgresDemo) -> None:
    superuser = demo.superuser("data", "orders")
    streaming = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND sync_state = 'quorum'"
    demo.wait_for(lambda: demo.sql(superuser, streaming) == "2", "two standbys to confirm the commits")


STEPS: tuple[Step, ...] = (
    install_cloudnativepg,
    install_backup_plugin,
    install,
    declare,
    reject_second_owner,
    log_in,
    correct_drift,
    give_access,
    scale,
    kill_node,
    restore,
    delete,
)
"""All steps. Each depends on the previous ones."""

CLEANUP_STEPS = (delete,)
"""The steps that KEEP=1 leaves out."""
