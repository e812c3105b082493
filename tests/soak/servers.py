"""PostgreSQL's servers in a soak. They and CloudNativePG run on the first node, which is never cut off: it is Freehold
that is on trial."""

from __future__ import annotations

import base64
import json
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from typing import Any

import psycopg

from freehold.kinds.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.objects import SECRETS
from freehold_devstack import addons, cnpg
from freehold_devstack.cluster import Cluster

PODS = ResourceType("", "v1", "pods", "Pod")

HOME = "servers"
"""Their namespace, and the name of their class."""

_SPARED = {"nodeSelector": {"kubernetes.io/hostname": "node1"}}
_SHARE = {"requests": {"cpu": "200m"}}
"""Without a request, a pod gets next to nothing of a busy processor."""

CLASS = {
    "provisioner": "postgresql.cnpg.io",
    "config": {"instances": 1, "storage": "1Gi", "postgresVersion": "17", "resources": _SHARE},
    "cnpg": {"affinity": _SPARED},
}

OPERATOR = ("deployment/cnpg-controller-manager", "--namespace=cnpg-system")

_CATALOGUE = """
SELECT datname, oid, (datdba, datallowconn, datconnlimit, datacl)::text FROM pg_database WHERE datname LIKE 'app%'
UNION ALL SELECT rolname, oid, pg_authid::text FROM pg_authid WHERE rolname LIKE 'app%'
"""

Catalogue = dict[str, tuple[int, str]]
"""Oid and properties of databases and roles, by name."""


def install_cloudnativepg(cluster: Cluster) -> None:
    """Install it with DNS and volumes, without waiting."""
    addons.start_dns(cluster)
    addons.add_volumes(cluster)
    cluster.kubectl("apply", "--server-side", f"--filename={cnpg.ensure().manifest}")
    # As released, it has a tenth of a core, and ends when a probe or its Lease is a few seconds late.
    patient = {
        "name": "manager",
        "args": ["controller", "--webhook-port=9443"],
        "resources": {**_SHARE, "limits": None},
        "startupProbe": None,
        "livenessProbe": None,
        "readinessProbe": {"timeoutSeconds": 30},
    }
    spec = {
        "strategy": {"type": "Recreate", "rollingUpdate": None},
        "template": {"spec": {**_SPARED, "containers": [patient]}},
    }
    cluster.kubectl("patch", *OPERATOR, f"--patch={json.dumps({'spec': spec})}")


@dataclass(eq=False)
class Server:
    """A PostgresCluster of one instance.

    Attributes:
        kube: client of an administrator.
        theirs: what strangers have made there, as they have made it.
        asked: how often each database and role was declared anew.
        oids: all that each was seen to have.
    """

    kube: KubeClient
    name: str
    theirs: Catalogue = field(default_factory=dict)
    asked: Counter[str] = field(default_factory=Counter)
    oids: defaultdict[str, set[int]] = field(default_factory=lambda: defaultdict(set))

    async def sql(
        self, statement: str, database: str = "postgres", secret: tuple[str, str] | None = None
    ) -> list[tuple[Any, ...]]:
        """Run a statement, logged in by a Secret (name, namespace), which is the superuser's by default.

        Raises:
            ApiError: the pod or the Secret can't be read.
            psycopg.Error: the server refuses, or doesn't answer.
        """
        pod = await self.kube.get(PODS, f"{self.name}-1", HOME)
        data = (await self.kube.get(SECRETS, *(secret or (f"{self.name}-secret", HOME)))).raw["data"]
        user, password = (base64.b64decode(data[key]).decode() for key in ("username", "password"))
        if not (host := pod.status.get("podIP")):
            raise psycopg.OperationalError(f"{pod.name} has no address")
        async with await psycopg.AsyncConnection.connect(
            host=host, dbname=database, user=user, password=password, connect_timeout=30, autocommit=True
        ) as connection:
            cursor = await connection.execute(statement.encode())
            return await cursor.fetchall() if cursor.description else []

    async def look(self) -> Catalogue:
        """What is there now; its oids are noted. Raises as `sql` does."""
        found = {name: (oid, properties) for name, oid, properties in await self.sql(_CATALOGUE)}
        for name, (oid, _) in found.items():
            self.oids[name].add(oid)
        return found
