"""The installation that is examined, as its Deployments describe it: helm's own records may not exist (Argo CD)."""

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
"""Label of the objects of the chart's Snowflake emulator."""
VERSION = "app.kubernetes.io/version"
REAPPLY = "apply the chart again: helm upgrade, or a sync of your GitOps tool"

_COMPONENT = "app.kubernetes.io/component"


@dataclass(frozen=True, slots=True)
class Installation:
    """One release.

    Attributes:
        kube: its cluster.
        namespace: its namespace.
        name: what the names of its objects begin with.
        deployments: by component.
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
        """Those that have a controller."""
        return [each for each in Domain if each.value in self.deployments]

    @property
    def enabled(self) -> Sequence[Declared]:
        """The kinds that it reconciles."""
        disabled, domains = self.option("disabled-kinds"), self.domains
        return [each for each in DECLARED.values() if each.domain in domains and each.name not in disabled]

    def pod(self, component: str) -> Mapping[str, Any]:
        """The spec of a component's pods."""
        return dict(self.deployments[component].spec["template"]["spec"])

    def option(self, name: str) -> Sequence[str]:
        """The comma-separated values of an option of its processes; none where it isn't given."""
        arguments = (each for part in self.deployments for each in self.pod(part)["containers"][0].get("args", ()))
        given = dict(each.partition("=")[::2] for each in arguments)
        return [each for each in given.get(f"--{name}", "").split(",") if each]

    def covers(self, namespace: str) -> bool:
        """Whether it works in a namespace; on what has none it always does."""
        watched = self.option("watch-namespaces")
        return not watched or not namespace or namespace in watched

    async def resources(self, path: GroupResource) -> Sequence[Object]:
        """Those of a type that it works on; listed once."""
        if path not in self._resources:
            self._resources[path] = [each for each in await self.kube.list_all(path) if self.covers(each.namespace)]
        return self._resources[path]

    def logs(self, component: str) -> str:
        """The command that shows a component's log."""
        return f"kubectl -n {self.namespace} logs deployment/{self.name}-{component}"


async def installations(kube: Kube, namespace: str | None) -> Sequence[Installation]:
    """The releases of a namespace, or of all for None."""
    releases: dict[tuple[str, str], dict[str, Object]] = {}
    ours = f"app.kubernetes.io/name=freehold,{_COMPONENT},!{EMULATOR}"
    for each in await kube.list_all(DEPLOYMENTS, namespace, label_selector=ours):
        component = each.labels[_COMPONENT]
        releases.setdefault((each.namespace, each.name.removesuffix(f"-{component}")), {})[component] = each
    return [Installation(kube, *release, deployments) for release, deployments in releases.items()]
