"""Find Freehold installations and check their Deployments, CRDs and RBAC permissions.

Installations are discovered from their Deployments, because Helm release records may not exist (Argo CD).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from freehold.kinds.kind import Domain
from freehold.kinds.resource import ResourceType
from freehold.kinds.resources import DECLARED_KINDS
from freehold.kinds.utility.declaration import DeclaredKind
from freehold.kube.client import KubeClient
from freehold.kube.objects import Object

DEPLOYMENTS = ResourceType("apps", "v1", "deployments", "Deployment")

WEBHOOK = "webhook"
EMULATOR_LABEL = "freehold.dev/emulator"
"""Label on the objects of the chart's Snowflake emulator."""
VERSION_LABEL = "app.kubernetes.io/version"
REAPPLY_REMEDY = "apply the chart again: helm upgrade, or a sync of your GitOps tool"

_COMPONENT_LABEL = "app.kubernetes.io/component"


@dataclass(frozen=True, slots=True)
class Installation:
    """One release of the chart.

    Attributes:
        name: Name prefix of the release's objects.
        deployments: Deployments by component.
    """

    kube: KubeClient
    namespace: str
    name: str
    deployments: Mapping[str, Object]
    _resources: dict[ResourceType, Sequence[Object]] = field(default_factory=dict)

    @property
    def version(self) -> str:
        return next(iter(self.deployments.values())).labels.get(VERSION_LABEL, "")

    @property
    def domains(self) -> Sequence[Domain]:
        """The domains that have a controller deployed."""
        return [each for each in Domain if each.value in self.deployments]

    @property
    def enabled_kinds(self) -> Sequence[DeclaredKind]:
        """The kinds that this installation reconciles."""
        disabled, domains = self.flag_values("disabled-kinds"), self.domains
        return [each for each in DECLARED_KINDS.values() if each.domain in domains and each.name not in disabled]

    def pod_spec(self, component: str) -> Mapping[str, Any]:
        """Return the pod spec of a component."""
        return dict(self.deployments[component].spec["template"]["spec"])

    def flag_values(self, name: str) -> Sequence[str]:
        """Return the comma-separated values of a container flag. Empty if the flag is not set."""
        arguments = (
            each for component in self.deployments for each in self.pod_spec(component)["containers"][0].get("args", ())
        )
        flags = dict(each.partition("=")[::2] for each in arguments)
        return [each for each in flags.get(f"--{name}", "").split(",") if each]

    def watches_namespace(self, namespace: str) -> bool:
        """Return True if the namespace is watched. Cluster-scoped resources (empty namespace) always are."""
        watched = self.flag_values("watch-namespaces")
        return not watched or not namespace or namespace in watched

    async def list_resources(self, path: ResourceType) -> Sequence[Object]:
        """Return the watched resources of a type. The list is read once and cached."""
        if path not in self._resources:
            self._resources[path] = [
                each for each in await self.kube.list_all(path) if self.watches_namespace(each.namespace)
            ]
        return self._resources[path]

    def logs_command(self, component: str) -> str:
        """Return the kubectl command that prints the logs of a component."""
        return f"kubectl -n {self.namespace} logs deployment/{self.name}-{component}"


async def find_installations(kube: KubeClient, namespace: str | None) -> Sequence[Installation]:
    """Return the installations in a namespace, or in all namespaces if it is None."""
    releases: dict[tuple[str, str], dict[str, Object]] = {}
    selector = f"app.kubernetes.io/name=freehold,{_COMPONENT_LABEL},!{EMULATOR_LABEL}"
    for each in await kube.list_all(DEPLOYMENTS, namespace, label_selector=selector):
        component = each.labels[_COMPONENT_LABEL]
        releases.setdefault((each.namespace, each.name.removesuffix(f"-{component}")), {})[component] = each
    return [Installation(kube, *release, deployments) for release, deployments in releases.items()]
