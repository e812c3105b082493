"""Find Freehold installations and check their Deployments, CRDs and RBAC permissions.

Installations are discovered from their Deployments, because Helm release records may not exist (Argo CD).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from freehold.kinds.kind import Domain
from freehold.kinds.resource import GroupResource
from freehold.kinds.resources import DECLARED
from freehold.kinds.utility.declaration import Declared
from freehold.kube.client import Kube
from freehold.kube.objects import Object

DEPLOYMENTS = GroupResource("apps", "v1", "deployments", "Deployment")

WEBHOOK = "webhook"
EMULATOR = "freehold.dev/emulator"
"""Label on the objects of the chart's Snowflake emulator."""
VERSION = "app.kubernetes.io/version"
REAPPLY = "apply the chart again: helm upgrade, or a sync of your GitOps tool"

_COMPONENT = "app.kubernetes.io/component"


@dataclass(frozen=True, slots=True)
class Installation:
    """One release of the chart.

    Attributes:
        name: Name prefix of the release's objects.
        deployments: Deployments by component.
    """

    kube: Kube
    namespace: str
    name: str
    deployments: Mapping[str, Object]
    _resources: dict[GroupResource, Sequence[Object]] = field(default_factory=dict)

    @property
    def version(self) -> str:
        return next(iter(self.deployments.values())).labels.get(VERSION, "")

    @property
    def domains(self) -> Sequence[Domain]:
        """The domains that have a controller deployed."""
        return [each for each in Domain if each.value in self.deployments]

    @property
    def enabled(self) -> Sequence[Declared]:
        """The kinds that this installation reconciles."""
        disabled, domains = self.option("disabled-kinds"), self.domains
        return [each for each in DECLARED.values() if each.domain in domains and each.name not in disabled]

    def pod(self, component: str) -> Mapping[str, Any]:
        """Return the pod spec of a component."""
        return dict(self.deployments[component].spec["template"]["spec"])

    def option(self, name: str) -> Sequence[str]:
        """Return the comma-separated values of a container flag. Empty if the flag is not set."""
        arguments = (each for part in self.deployments for each in self.pod(part)["containers"][0].get("args", ()))
        given = dict(each.partition("=")[::2] for each in arguments)
        return [each for each in given.get(f"--{name}", "").split(",") if each]

    def covers(self, namespace: str) -> bool:
        """Return True if the namespace is watched. Cluster-scoped resources (empty namespace) always are."""
        watched = self.option("watch-namespaces")
        return not watched or not namespace or namespace in watched

    async def resources(self, path: GroupResource) -> Sequence[Object]:
        """Return the watched resources of a type. The list is read once and cached."""
        if path not in self._resources:
            self._resources[path] = [each for each in await self.kube.list_all(path) if self.covers(each.namespace)]
        return self._resources[path]

    def logs(self, component: str) -> str:
        """Return the kubectl command that prints the logs of a component."""
        return f"kubectl -n {self.namespace} logs deployment/{self.name}-{component}"


async def installations(kube: Kube, namespace: str | None) -> Sequence[Installation]:
    """Return the installations in a namespace, or in all namespaces if it is None."""
    releases: dict[tuple[str, str], dict[str, Object]] = {}
    ours = f"app.kubernetes.io/name=freehold,{_COMPONENT},!{EMULATOR}"
    for each in await kube.list_all(DEPLOYMENTS, namespace, label_selector=ours):
        component = each.labels[_COMPONENT]
        releases.setdefault((each.namespace, each.name.removesuffix(f"-{component}")), {})[component] = each
    return [Installation(kube, *release, deployments) for release, deployments in releases.items()]
