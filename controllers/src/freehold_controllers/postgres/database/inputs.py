"""The inputs of each PostgresDatabase and PostgresRole among the objects that are read once for the whole cluster.

Secrets and ConfigMaps are tracked through their watches instead. Claims and privileges are not inputs. A change to
them is found by the resync.
"""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from freehold.kube.objects import Object
from freehold.postgres.api.common import ACCESS_ROLE_PREFIX
from freehold.postgres.api.database import DATABASE_CLASS, ROLE_CLASS
from freehold_controllers.postgres.database.cluster_context import ClusterContext, ReachableServer
from freehold_controllers.postgres.database.dependent import Dependent
from freehold_controllers.runtime.watches import user_inputs


class ClusterInputs:
    """A snapshot of a cluster before any write, indexed by the names of databases and roles."""

    def __init__(self, cluster: ClusterContext) -> None:
        obj, state = cluster.resource, cluster.state
        self._shared: list[object] = [
            obj and (obj.uid, user_inputs(obj)),
            cluster.data_gone,
            cluster.endpoints,
            cluster.hosts,
        ]
        self._by_key: defaultdict[tuple[str, str], list[object]] = defaultdict(list)
        for each in cluster.cnpg_databases.live.values():
            self._by_key[DATABASE_CLASS, each.spec["name"]].append((each.uid, each.resource_version))
        if isinstance(state, ReachableServer):
            self._add_server(state)
        else:
            self._shared.append((state.reason, str(state)))

    def of(self, resource: Dependent[Any], obj: Object) -> object:
        """Return a value that changes with any input of the resource, apart from its status. `obj` is as listed."""
        named = {key: self._by_key[key] for key in resource.input_keys if key in self._by_key}
        return obj.uid, user_inputs(obj), self._shared, named, resource.other_inputs

    def _add_server(self, server: ReachableServer) -> None:
        # A new primary may lack the latest grants.
        self._shared.append((server.uid, server.cnpg.primary_instance, server.cnpg.parameter_names))
        for key, observed in sorted(server.observed.items()):
            self._by_key[key].append(observed)
            for parent in () if key[1].startswith(ACCESS_ROLE_PREFIX) else observed.in_roles:
                self._by_key[ROLE_CLASS, parent].append((key, observed.in_roles))
            if observed.owner:
                self._by_key[ROLE_CLASS, observed.owner].append(key)
        for role, fact in (*server.cnpg.role_facts(), *server.status.before.role_owners.items()):
            self._by_key[ROLE_CLASS, role].append(fact)
