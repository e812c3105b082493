"""Environment of the PostgreSQL demo: a cluster with DNS, volumes, server nodes and a client pod."""

import base64
import shutil
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path

from freehold_devstack import addons, build, cnpg, cnpg_images, images, prerequisites
from freehold_devstack.cluster import Cluster
from freehold_devstack.demo.base import REPOSITORY, BaseStage, started
from freehold_devstack.demo.screen import Screen
from freehold_devstack.prerequisites import Tier

MANIFESTS = Path(__file__).parent / "manifests"

SERVER_NODES = ("node2", "node3", "node4")
"""Nodes that run only PostgreSQL. Operators and applications run on node1, so killing these does not affect them."""

ROLE = "node-role.kubernetes.io/postgres"
CLIENT = "psql"
"""Name of the pod that runs psql."""

PATIENCE = 300
"""Timeout of each wait."""


@dataclass(frozen=True)
class Login:
    """Connection settings and credentials of a client."""

    host: str
    database: str
    user: str
    password: str = field(repr=False)


class PostgresStage(BaseStage):
    """A cluster for the PostgreSQL demo. Neither Freehold nor CloudNativePG is installed initially."""

    def login(self, namespace: str, prefix: str, role: str, endpoint: str = "CLUSTER_RW_ENDPOINT") -> Login:
        """Read an application's login from the ConfigMap and Secret of a database.

        Args:
            namespace: Namespace of the PostgresDatabase.
            prefix: Names of the resource and the database, as in app-catalog.
            role: admin, rw or ro.
            endpoint: The ConfigMap key that holds the host.
        """
        return self._login(namespace, f"{prefix}-config", f"{prefix}-{role}", endpoint)

    def superuser(self, namespace: str, cluster: str) -> Login:
        """Read the superuser's login from the ConfigMap and Secret of a PostgresCluster."""
        return self._login(namespace, f"{cluster}-configmap", f"{cluster}-secret", "CLUSTER_RW_ENDPOINT")

    def sql(self, login: Login, statements: str) -> str:
        """Run statements from the client pod, and return one line per row.

        Raises:
            CalledProcessError: The login or a statement failed.
        """
        return self.cluster.kubectl(*_psql(login, statements)).stdout.strip()

    def refusal(self, login: Login, statements: str = "SELECT") -> str:
        """Run statements, and return the error output of psql, or "" on success."""
        result = self.cluster.kubectl(*_psql(login, statements), check=False)
        return result.stderr if result.returncode else ""

    def show(self, login: Login, statement: str) -> None:
        """Run a statement like `sql`, and print it with its result."""
        self.screen.command(statement, prompt=f"{login.user}>")
        self.screen.output(self.sql(login, statement))

    def checkpoint(self, namespace: str, cluster: str) -> None:
        """Force a checkpoint, so that the next base backup does not wait minutes for a spread checkpoint."""
        self.sql(self.superuser(namespace, cluster), "CHECKPOINT")

    def ready(self, namespace: str, *resources: str) -> None:
        """Wait until the resources are Ready at their current generation.

        Raises:
            ExpectationError: The wait timed out.
        """
        self.run(
            f"kubectl wait {' '.join(resources)} --namespace {namespace} --for=condition=Ready --timeout={PATIENCE}s"
        )

    def collect(self) -> Path:
        """Also save CloudNativePG's objects and the logs of all pods."""
        folder = super().collect()
        kinds = ",".join(f"{each}.postgresql.cnpg.io" for each in ("clusters", "databases", "poolers"))
        found = self.cluster.kubectl("get", kinds, "--all-namespaces", "--output=yaml", check=False)
        (folder / "cnpg.yaml").write_text(found.stdout + found.stderr)
        for logs in self.cluster.state.directory.glob("node*/logs"):
            with suppress(shutil.Error):  # a pod may be deleted during the copy
                shutil.copytree(logs, folder / "pods", dirs_exist_ok=True)
        return folder

    def _login(self, namespace: str, config_map: str, secret: str, endpoint: str) -> Login:
        settings, credentials = (
            self.cluster.api.request("GET", f"/api/v1/namespaces/{namespace}/{each}").json()["data"]
            for each in (f"configmaps/{config_map}", f"secrets/{secret}")
        )
        user, password = (base64.b64decode(credentials[key]).decode() for key in ("username", "password"))
        return Login(settings[endpoint], settings.get("DATABASE_NAME", "postgres"), user, password)


def _psql(login: Login, statements: str) -> tuple[str, ...]:
    return (
        *("exec", CLIENT, "--", "env", f"PGPASSWORD={login.password}", "PGSSLMODE=require", "PGCONNECT_TIMEOUT=10"),
        *("psql", f"--host={login.host}", f"--dbname={login.database}", f"--username={login.user}"),
        *("--quiet", "--tuples-only", "--no-align", f"--command={statements}"),
    )


@contextmanager
def opened(screen: Screen, name: str | None = None, *, keep: bool = False) -> Iterator[PostgresStage]:
    """Build all prerequisites and start the cluster. It is stopped on exit.

    Args:
        name: Name of the cluster; generated by default.
        keep: Leave everything running until `devstack down`.

    Raises:
        DevstackError: A prerequisite is missing, a build failed, or a component did not start.
    """
    prerequisites.ensure(Tier.CLUSTER)
    with screen.step("Build Kubernetes, CoreDNS, and the images of CloudNativePG and Freehold, once"):
        build.ensure()
        addons.coredns()
        built = [*cnpg_images.ensure(), *images.project(REPOSITORY)]
    cluster = Cluster(name, nodes=1 + len(SERVER_NODES), detached=keep)
    with ExitStack() as stack:
        with screen.step("Start Kubernetes"):
            folder = stack.enter_context(started(cluster, keep=keep))
            cluster.add_images(built)
        stage = PostgresStage(cluster, folder, screen)
        stage.play(_set_up)
        yield stage


def _set_up(stage: PostgresStage) -> None:
    """Add DNS and volumes, and reserve three nodes for PostgreSQL"""
    cluster = stage.cluster
    shutil.copytree(MANIFESTS, stage.folder, dirs_exist_ok=True)
    (stage.folder / "cnpg.yaml").symlink_to(cnpg.ensure().manifest)
    addons.start_dns(cluster)
    addons.add_volumes(cluster)
    cluster.kubectl("label", "nodes", *SERVER_NODES, f"{ROLE}=")
    cluster.kubectl("taint", "nodes", *SERVER_NODES, f"{ROLE}:NoSchedule")
    cluster.kubectl("wait", "serviceaccount/default", "--for=create")
    cluster.kubectl("run", CLIENT, f"--image={cnpg_images.POSTGRESQL}", "--command", "--", "sleep", "infinity")
    cluster.kubectl("wait", f"pod/{CLIENT}", "--for=condition=Ready", f"--timeout={PATIENCE}s")
    stage.run("kubectl get nodes")
