"""Environment of the PostgreSQL demo: a cluster with DNS, volumes, an S3 server, server nodes and a client pod."""

import base64
import shutil
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path

from freehold_devstack.base import prerequisites
from freehold_devstack.base.prerequisites import Tier
from freehold_devstack.build import conda, programs
from freehold_devstack.cluster import cnpg, cnpg_images, images
from freehold_devstack.cluster.addons import barman, dns, object_storage, volumes
from freehold_devstack.cluster.cluster import Cluster
from freehold_devstack.demo.base import LONG_TIMEOUT, REPOSITORY, BaseDemo, start_cluster
from freehold_devstack.demo.screen import Screen

MANIFESTS = Path(__file__).parent / "manifests"

SERVER_NODES = ("node2", "node3", "node4")
"""Nodes that run only PostgreSQL. Operators and applications run on node1, so killing these does not affect them."""

NODE_ROLE_LABEL = "node-role.kubernetes.io/postgres"
CLIENT_POD = "psql"
"""Name of the pod that runs psql."""

WRONG_PASSWORD = "password authentication failed"  # noqa: S105 - PostgreSQL's error message


@dataclass(frozen=True)
class PsqlLogin:
    """Connection settings and credentials of a client."""

    host: str
    database: str
    user: str
    password: str = field(repr=False)


class PostgresDemo(BaseDemo):
    """A cluster for the PostgreSQL demo. Neither Freehold nor CloudNativePG is installed initially."""

    def login(self, namespace: str, prefix: str, role: str, endpoint: str = "CLUSTER_RW_ENDPOINT") -> PsqlLogin:
        """Read an application's login from the ConfigMap and Secret of a database.

        Args:
            namespace: Namespace of the PostgresDatabase.
            prefix: Names of the resource and the database, as in app-catalog.
            role: admin, rw or ro.
            endpoint: The ConfigMap key that holds the host.
        """
        return self._login(namespace, f"{prefix}-config", f"{prefix}-{role}", endpoint)

    def person(self, namespace: str, secret: str) -> PsqlLogin:
        """Read the login of a PostgresRole from its Secret, for the first of its databases."""
        data = self.cluster.api.request("GET", f"/api/v1/namespaces/{namespace}/secrets/{secret}").json()["data"]
        return PsqlLogin(*(base64.b64decode(data[key]).decode() for key in ("host", "dbname", "username", "password")))

    def superuser(self, namespace: str, cluster: str) -> PsqlLogin:
        """Read the superuser's login from the ConfigMap and Secret of a PostgresCluster."""
        return self._login(namespace, f"{cluster}-configmap", f"{cluster}-secret", "CLUSTER_RW_ENDPOINT")

    def sql(self, login: PsqlLogin, statements: str) -> str:
        """Run statements from the client pod, and return one line per row.

        Raises:
            CalledProcessError: The login or a statement failed.
        """
        return self.cluster.kubectl(*_psql_arguments(login, statements)).stdout.strip()

    def sql_error(self, login: PsqlLogin, statements: str = "SELECT") -> str:
        """Run statements, and return the error output of psql, or "" on success."""
        result = self.cluster.kubectl(*_psql_arguments(login, statements), check=False)
        return result.stderr if result.returncode else ""

    def show_sql(self, login: PsqlLogin, statement: str) -> None:
        """Run a statement like `sql`, and print it with its result."""
        self.screen.command(statement, prompt=f"{login.user}>")
        self.screen.output(self.sql(login, statement))

    def current_time(self, login: PsqlLogin) -> str:
        """Return the server's time in the format of a recovery target."""
        return self.sql(login, "SELECT to_json(now()) #>> '{}'")

    def archive_wal(self, superuser: PsqlLogin) -> None:
        """Wait until all committed changes are in object storage. By default this happens every five minutes."""
        segment = self.sql(superuser, "SELECT pg_walfile_name(pg_switch_wal() - 1)")
        last = "SELECT last_archived_wal FROM pg_stat_archiver"
        self.wait_for(lambda: self.sql(superuser, last) >= segment, f"{segment} to be archived")

    def wait_for_backup(self, namespace: str, cluster: str) -> str:
        """Wait until a PostgresCluster has a backup in object storage, and return the name of its archive.

        Raises:
            StartError: The cluster stopped making progress.
        """
        resource = f"postgrescluster/{cluster}"
        self.run(f"kubectl wait {resource} --namespace {namespace} --for=condition=BackupReady {LONG_TIMEOUT}")
        status = self.kubectl_json("get", resource, f"--namespace={namespace}")["status"]
        return str(status["backupStatus"]["objectStore"]["serverName"])

    def wait_ready(self, namespace: str, *resources: str) -> None:
        """Wait until the resources are Ready at their current generation.

        Raises:
            StartError: The cluster stopped making progress.
        """
        self.run(f"kubectl wait {' '.join(resources)} --namespace {namespace} --for=condition=Ready {LONG_TIMEOUT}")

    def save_diagnostics(self) -> Path:
        """Also save CloudNativePG's objects and the logs of all pods."""
        folder = super().save_diagnostics()
        kinds = ",".join(f"{each}.postgresql.cnpg.io" for each in ("clusters", "databases", "poolers", "backups"))
        result = self.cluster.kubectl("get", kinds, "--all-namespaces", "--output=yaml", check=False)
        (folder / "cnpg.yaml").write_text(result.stdout + result.stderr)
        for logs in self.cluster.state.directory.glob("node*/logs"):
            with suppress(shutil.Error):  # a pod may be deleted during the copy
                shutil.copytree(logs, folder / "pods", dirs_exist_ok=True)
        return folder

    def _login(self, namespace: str, config_map: str, secret: str, endpoint: str) -> PsqlLogin:
        settings, credentials = (
            self.cluster.api.request("GET", f"/api/v1/namespaces/{namespace}/{each}").json()["data"]
            for each in (f"configmaps/{config_map}", f"secrets/{secret}")
        )
        user, password = (base64.b64decode(credentials[key]).decode() for key in ("username", "password"))
        return PsqlLogin(settings[endpoint], settings.get("DATABASE_NAME", "postgres"), user, password)


def _psql_arguments(login: PsqlLogin, statements: str) -> tuple[str, ...]:
    return (
        *("exec", CLIENT_POD, "--", "env", f"PGPASSWORD={login.password}", "PGSSLMODE=require", "PGCONNECT_TIMEOUT=10"),
        *("psql", f"--host={login.host}", f"--dbname={login.database}", f"--username={login.user}"),
        *("--quiet", "--tuples-only", "--no-align", f"--command={statements}"),
    )


@contextmanager
def start_postgres_demo(screen: Screen, name: str | None = None, *, keep: bool = False) -> Iterator[PostgresDemo]:
    """Build all prerequisites and start the cluster. It is stopped on exit.

    Args:
        name: Name of the cluster; generated by default.
        keep: Leave everything running until `devstack down`, also if the body fails.

    Raises:
        DevstackError: A prerequisite is missing, a build failed, or a component did not start.
    """
    prerequisites.ensure(Tier.CLUSTER)
    with screen.step(
        "Build Kubernetes, CoreDNS, and the images of CloudNativePG, its backup plugin and Freehold, once"
    ):
        programs.ensure()
        dns.ensure_coredns()
        conda.SEAWEEDFS.ensure()
        built = [*cnpg_images.ensure(), *barman.ensure_images(), *images.project_images(REPOSITORY)]
    cluster = Cluster(name, nodes=1 + len(SERVER_NODES), detached=keep)
    with ExitStack() as stack:
        with screen.step("Start Kubernetes"):
            folder = stack.enter_context(start_cluster(cluster, keep=keep))
            cluster.add_images(built)
        demo = PostgresDemo(cluster, folder, screen)
        demo.run_step(_set_up)
        yield demo


def _set_up(demo: PostgresDemo) -> None:
    """Add DNS, volumes and an S3 server, and reserve three nodes for PostgreSQL"""
    cluster = demo.cluster
    shutil.copytree(MANIFESTS, demo.folder, dirs_exist_ok=True)
    (demo.folder / "cnpg.yaml").symlink_to(cnpg.ensure().manifest)
    (demo.folder / "barman-cloud.yaml").symlink_to(barman.manifest())
    dns.start(cluster)
    volumes.start(cluster)
    object_storage.start(cluster)
    cluster.kubectl("label", "nodes", *SERVER_NODES, f"{NODE_ROLE_LABEL}=")
    cluster.kubectl("taint", "nodes", *SERVER_NODES, f"{NODE_ROLE_LABEL}:NoSchedule")
    account = cluster.api.path("v1", "ServiceAccount", name="default")
    demo.wait_for(lambda: cluster.api.get(account) is not None, "the default service account")
    cluster.kubectl("run", CLIENT_POD, f"--image={cnpg_images.POSTGRESQL}", "--command", "--", "sleep", "infinity")
    demo.wait_ready("default", f"pod/{CLIENT_POD}")
    demo.run("kubectl get nodes")
