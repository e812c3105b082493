"""Manages PostgreSQL resources in one namespace of a cluster with real servers."""

from __future__ import annotations

import json
from contextlib import suppress
from dataclasses import dataclass
from subprocess import CalledProcessError
from typing import Any

from freehold_devstack.demo.postgres.stage import PATIENCE, Login, PostgresStage
from freehold_devstack.processes import until

WRONG_PASSWORD = "password authentication failed"


@dataclass(frozen=True)
class Tenant:
    """A user of one namespace. Resources are named as in kubectl: postgrescluster/orders."""

    stage: PostgresStage
    namespace: str

    def kubectl(self, *arguments: str, manifest: object = None) -> str:
        return self.stage.cluster.kubectl(
            f"--namespace={self.namespace}", *arguments, input=json.dumps(manifest)
        ).stdout

    def cluster(self, name: str, **spec: object) -> str:
        """Apply a PostgresCluster, and return its resource name."""
        return self._apply("PostgresCluster", name, {"class": "standard", "clusterDeletionPolicy": "Delete", **spec})

    def database(self, name: str, cluster: str, /, **entry: object) -> str:
        """Apply a PostgresDatabase with one database of the same name, and return its resource name."""
        spec = {"clusterRef": {"name": cluster}, "databases": [{"name": name, **entry}]}
        return self._apply("PostgresDatabase", name, spec)

    def login(self, database: str, role: str) -> Login:
        return self.stage.login(self.namespace, f"{database}-{database}", role)

    def superuser(self, cluster: str) -> Login:
        return self.stage.superuser(self.namespace, cluster)

    def answer(self, login: Login, query: str) -> str:
        """Return the rows of a query, retrying because a Service's endpoints lag behind its pods."""
        answers: list[str] = []

        def answered() -> bool:
            with suppress(CalledProcessError):
                answers.append(self.stage.sql(login, query))
            return bool(answers)

        until(answered, 120, f"an answer to {query}", lambda: self.stage.refusal(login, query))
        return answers[0]

    def fill(self, database: str) -> None:
        """Create a table with test data as the database's owner."""
        self.stage.sql(self.login(database, "admin"), "CREATE TABLE items AS SELECT 'teapot' AS name")

    def filled(self, database: str) -> bool:
        """Return whether an application can read the test data."""
        return self.answer(self.login(database, "rw"), "TABLE items") == "teapot"

    def get(self, resource: str) -> Any:
        return json.loads(self.kubectl("get", resource, "--output=json"))

    def change(self, resource: str, **spec: object) -> None:
        self.kubectl("patch", resource, "--type=merge", f"--patch={json.dumps({'spec': spec})}")

    def delete(self, *resources: str) -> None:
        self.kubectl("delete", *resources, f"--timeout={PATIENCE}s")

    def ready(self, *resources: str) -> None:
        self.stage.ready(self.namespace, *resources)

    def shows(self, resource: str, path: str, value: str) -> None:
        """Wait until a field has a value."""
        self.kubectl("wait", resource, f"--for=jsonpath={{{path}}}={value}", f"--timeout={PATIENCE}s")

    def says(self, resource: str, reason: str, condition: str = "Ready") -> None:
        """Wait until a condition has a reason."""
        self.shows(resource, f'.status.conditions[?(@.type=="{condition}")].reason', reason)

    def _apply(self, kind: str, name: str, spec: object) -> str:
        manifest = {
            "apiVersion": "postgres.freehold.dev/v1alpha1",
            "kind": kind,
            "metadata": {"name": name},
            "spec": spec,
        }
        self.kubectl("apply", "-f", "-", manifest=manifest)
        return f"{kind.lower()}/{name}"
