from __future__ import annotations

from typing import Annotated, Any, Literal

from pydantic import Field, NonNegativeInt, PositiveInt

from freehold.kinds.model import Model

StringMap = dict[str, str]
KubernetesStruct = dict[str, Any]
"""A native Kubernetes structure, which the API server validates."""

Resources = dict[Literal["requests", "limits"], dict[str, str | float]]


def resources(cpu: str, memory: str, memory_limit: str) -> Resources:
    """Return container requests and limits. There is no CPU limit, because throttling delays Lease renewal."""
    return {"requests": {"cpu": cpu, "memory": memory}, "limits": {"memory": memory_limit}}


class EnvVar(Model):
    name: str = Field(min_length=1)
    value: str | None = None
    value_from: KubernetesStruct | None = None


class ServiceAccount(Model):
    annotations: StringMap = Field(default={})
    """For example those that tie it to a workload identity of a cloud."""


class PodDisruptionBudget(Model):
    enabled: bool = True
    """Make one."""
    max_unavailable: NonNegativeInt | Annotated[str, Field(pattern="^[0-9]+%$")] = 1
    """Pods that may be evicted at a time: a number or a percentage."""


class Autoscaling(Model):
    enabled: bool = False
    """Make a HorizontalPodAutoscaler; `replicas` is ignored then."""
    min_replicas: PositiveInt = 2
    """Fewest pods."""
    max_replicas: PositiveInt = 6
    """Most pods."""
    behavior: KubernetesStruct = Field(default={"scaleUp": {"stabilizationWindowSeconds": 120}})
    """How fast it scales. The default sits out the backlog that every start brings."""


class CpuAutoscaling(Autoscaling):
    cpu: str = Field(default="500m", pattern=r"^[0-9]+(\.[0-9]+|m)?$")
    """CPU that a pod should use on average; a process can use one core."""


class QueueAutoscaling(Autoscaling):
    queue_age_seconds: PositiveInt = 30
    """What `freehold_queue_age_seconds` should be on average. An adapter has to serve it as a custom metric of pods."""


class Component(Model):
    enabled: bool = True
    """Run it."""
    replicas: NonNegativeInt | None = None
    """Number of pods. Where it is null it is left to `kubectl scale`; Kubernetes begins with 1."""
    resources: Resources = resources("100m", "256Mi", "512Mi")
    """Requests and limits of the container."""
    node_selector: StringMap = Field(default={})
    """Labels of the nodes that the pods may run on."""
    tolerations: tuple[KubernetesStruct, ...] = ()
    """Taints that the pods tolerate."""
    affinity: KubernetesStruct = Field(default={})
    """Affinity of the pods."""
    topology_spread_constraints: tuple[KubernetesStruct, ...] = (
        {"topologyKey": "kubernetes.io/hostname", "maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway"},
    )
    """How the pods are spread. A constraint without `labelSelector` counts the component's pods of one revision. Add
    zones only where all nodes have one: the scheduler doesn't spread over nodes that lack any of the keys."""
    priority_class_name: str = ""
    """PriorityClass of the pods."""
    annotations: StringMap = Field(default={})
    """Annotations of the Deployment."""
    labels: StringMap = Field(default={})
    """Further labels of the Deployment."""
    pod_annotations: StringMap = Field(default={})
    """Annotations of the pods."""
    pod_labels: StringMap = Field(default={})
    """Further labels of the pods."""
    extra_args: tuple[str, ...] = ()
    """Further options of the process; they override the chart's."""
    extra_env: tuple[EnvVar, ...] = ()
    """Further environment; it overrides the `extraEnv` of all processes."""
    extra_volumes: tuple[KubernetesStruct, ...] = ()
    """Further volumes of the pods."""
    extra_volume_mounts: tuple[KubernetesStruct, ...] = ()
    """Where the container mounts them."""
    pod_security_context: KubernetesStruct = Field(
        default={
            "runAsNonRoot": True,
            "runAsUser": 65532,
            "runAsGroup": 65532,
            "seccompProfile": {"type": "RuntimeDefault"},
        }
    )
    """Security context of the pods. Where the platform assigns ids, set `runAsUser` and `runAsGroup` to null."""
    security_context: KubernetesStruct = Field(
        default={"allowPrivilegeEscalation": False, "readOnlyRootFilesystem": True, "capabilities": {"drop": ["ALL"]}}
    )
    """Security context of the container. The defaults of both meet the Pod Security Standard `restricted`."""
    service_account: ServiceAccount = ServiceAccount()
    """Its ServiceAccount, which has the Deployment's name."""
    pod_disruption_budget: PodDisruptionBudget = PodDisruptionBudget()
    """Its PodDisruptionBudget."""


class Webhook(Component):
    autoscaling: CpuAutoscaling = CpuAutoscaling()
    """Scaling by CPU."""


class Controller(Component):
    autoscaling: QueueAutoscaling = QueueAutoscaling()
    """Scaling by how long resources wait for a worker."""
