"""Models of the Helm chart's values, with their types, defaults and descriptions. `chart.py` renders them."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from pydantic import ConfigDict, Field, NonNegativeInt, PositiveInt

from freehold.api.model import Model
from freehold.catalog.conflicts import OwnerDetail
from freehold.catalog.registry import OPTIONAL_KINDS
from freehold.snowflake.provider.config import DEFAULT_ACCOUNT_RATE_LIMIT, DEFAULT_CONTROLLER_RATE_LIMIT, RateLimit
from freehold.snowflake.provider.login_policy import SNOWFLAKE_HOSTS
from freehold.telemetry.logs import Format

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


_LABEL = "[a-z0-9]([a-z0-9-]*[a-z0-9])?"
_NAME = "[a-z0-9]([a-z0-9.-]*[a-z0-9])?"
_PORT = "([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])"
_HOST = r"(\.?[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?|\[[0-9A-Fa-f:.]+\])"
_PEM = r"\s*-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\s*"

Namespaces = frozenset[Annotated[str, Field(max_length=63, pattern=f"^{_LABEL}$")]]
OptionalName = Annotated[str, Field(max_length=253, pattern=f"^({_NAME})?$")]
Digest = Annotated[str, Field(pattern="^(sha256:[0-9a-f]{64})?$")]
Duration = Annotated[str, Field(pattern="^([0-9]+[hms])+$")]
Host = Annotated[str, Field(pattern=f"^{_HOST}(:{_PORT})?$")]
Port = Annotated[int, Field(ge=1, le=65535)]
KindName = Annotated[str, Field(json_schema_extra={"enum": [*sorted(OPTIONAL_KINDS)]})]


class Digests(Model):
    webhook: Digest = ""
    """`sha256:...` of the webhook's image."""
    controllers: Digest = ""
    """`sha256:...` of the controllers' image."""
    emulator: Digest = ""
    """`sha256:...` of the emulator's image."""


class PullSecret(Model):
    name: str = Field(min_length=1)


class Image(Model):
    registry: str = Field(default="", pattern=r"^(([A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\])(:[0-9]+)?(/[a-z0-9._-]+)*)?$")
    """Required: where you have pushed the images. Host, port and path, without scheme or a slash at the end."""
    repository: str = Field(default="freehold", min_length=1)
    """Their path in the registry."""
    tag: str = ""
    """The chart's appVersion by default."""
    digest: Digests = Digests()
    """A digest overrides the tag."""
    pull_policy: Literal["Always", "IfNotPresent", "Never"] = "IfNotPresent"
    """When nodes pull them."""
    pull_secrets: tuple[PullSecret, ...] = ()
    """Secrets to pull with, as `[{name: ...}]`."""


class WorkloadIdentity(Model):
    enabled: bool = False
    """Project the token into the pods of Snowflake's controllers."""
    audience: str = Field(default="snowflakecomputing.com", pattern="^[A-Za-z0-9:/._-]+$")
    """What Snowflake expects, unless the user's OIDC_AUDIENCE_LIST says otherwise."""
    namespaces: Namespaces = frozenset()
    """Namespaces whose ProviderConfigs may log in by it; the release's own by default."""


class FieldExports(Model):
    enabled: bool = False
    """The schema controller then may write ConfigMaps and Secrets in the release's namespace, and wherever a
    RoleBinding `freehold-exports` binds the ClusterRole of this name to it."""


class SqlStatements(Model):
    enabled: bool = False
    """Run them. People need the ClusterRole `<release>-sqlstatements-edit` to declare them."""
    allowed_words: tuple[Annotated[str, Field(pattern="^[A-Za-z]+$")], ...] = ()
    """Words that their statements may begin with; any by default."""
    denied: tuple[Annotated[str, Field(pattern="^[A-Za-z_ ]+$")], ...] = ()
    """Words that they may not hold one after the other, for example `DROP DATABASE`."""


class Budget(Model):
    per_controller: RateLimit = DEFAULT_CONTROLLER_RATE_LIMIT
    """By each process."""
    per_account: RateLimit = DEFAULT_ACCOUNT_RATE_LIMIT
    """By all of them together."""


class IssuerRef(Model):
    name: OptionalName = ""
    """Its name; without one the chart makes a root of its own."""
    kind: str = Field(default="Issuer", min_length=1)
    """`Issuer`, in the release's namespace, `ClusterIssuer`, or the kind of an external issuer."""
    group: str = Field(default="cert-manager.io", min_length=1)
    """API group of that kind."""


class Certificates(Model):
    mode: Literal["certManager", "selfManaged", "provided"] = "certManager"
    """Who issues and renews it: cert-manager, which has to be installed; the webhook's replicas themselves; or you."""
    issuer_ref: IssuerRef = IssuerRef()
    """certManager: an issuer of yours. The API server trusts the `ca.crt` that it hands out, or else `caBundle`."""
    root_duration: Duration = "87600h"
    """certManager: lifetime of the chart's own root."""
    duration: Duration = "2160h"
    """certManager: lifetime of what is served. Clients trust the root, so a renewal changes nothing for them."""
    renew_before: Duration = "720h"
    """certManager: how long before its end that is renewed."""
    secret_name: OptionalName = ""
    """provided: Secret with `tls.crt` and `tls.key` for `<release>-webhook.<namespace>.svc`. New content is served
    without a restart."""
    ca_bundle: str = Field(default="", pattern=f"^({_PEM})*$")
    """provided, or with `issuerRef`: PEM of the authorities that verify it. Before another one signs, list both. Leave
    it empty where something else writes it into the webhook configuration."""


class MetricsTls(Model):
    enabled: bool = False
    """Serve them by HTTPS."""
    secret_name: OptionalName = ""
    """Secret with `tls.crt`, `tls.key` and `ca.crt` for `<release>-metrics.<namespace>.svc`. Without one cert-manager
    issues it, as `certificates` says."""


class Metrics(Model):
    port: int = Field(default=8081, ge=1024, le=65535)
    """Port of `/metrics`. Probes have 8080, admission has 9443."""
    tls: MetricsTls = MetricsTls()
    """Encryption."""
    authentication: bool = False
    """Answer only to tokens of those who have the ClusterRole `<release>-metrics-reader`. Needs `metrics.tls`."""


class PrometheusObject(Model):
    enabled: bool = False
    """Make it. The Prometheus operator's definitions have to be there."""
    labels: StringMap = Field(default={})
    """What your Prometheus selects it by."""


class ServiceMonitor(PrometheusObject):
    interval: Duration = "30s"
    """Time between two scrapes."""


class Dashboards(Model):
    enabled: bool = False
    """Make it."""
    namespace: OptionalName = ""
    """Where Grafana's sidecar looks; the release's namespace by default."""
    labels: StringMap = Field(default={"grafana_dashboard": "1"})
    """What the sidecar selects it by."""
    annotations: StringMap = Field(default={})
    """For example the one that names a folder."""


class Monitoring(Model):
    service_monitor: ServiceMonitor = ServiceMonitor()
    """A ServiceMonitor of all pods."""
    prometheus_rule: PrometheusObject = PrometheusObject()
    """A PrometheusRule with the alerts."""
    dashboards: Dashboards = Dashboards()
    """A ConfigMap with Grafana's dashboards."""


class NetworkPolicy(Model):
    enabled: bool = False
    """Make one for each component. It lets out DNS, the API server and traces (4318); for Snowflake's controllers also
    443, 80 (revocation of certificates) and the ports in `allowedHosts`; for PostgreSQL's 5432."""
    api_server_ports: tuple[Port, ...] = Field(default=(443, 6443), min_length=1)
    """Ports of the API server, as `kubectl get endpointslice kubernetes --namespace default` shows them."""
    admission_from: tuple[KubernetesStruct, ...] = ()
    """Peers that may call the webhook: the addresses of your API servers. Anybody by default."""
    metrics_from: tuple[KubernetesStruct, ...] = ()
    """Peers that may scrape; anybody by default."""
    extra_egress: tuple[KubernetesStruct, ...] = ()
    """Further egress rules of every component, for example to a proxy."""


class Crds(Model):
    """Values of the subchart freehold-crds."""

    # Helm adds these two keys to the subchart's values before it validates them.
    model_config = ConfigDict(json_schema_extra={"patternProperties": {"^(global|definitions)$": {"type": "object"}}})

    enabled: bool = True
    """Install and upgrade them with the chart freehold. Turn it off if you install freehold-crds alone."""
    keep: bool = True
    """Leave them, and with them all resources and claims, in place on uninstall."""


class EmulatorProviderConfig(Model):
    name: str = Field(default="default", max_length=253, pattern=f"^{_NAME}$")
    """Its name. An existing ProviderConfig of another account is never changed."""
    namespace: str = Field(default="", max_length=63, pattern=f"^({_LABEL})?$")
    """Its namespace; the release's by default. The chart creates it if it is missing, and treats it as one of
    `secretNamespaces`."""


class Emulator(Model):
    enabled: bool = False
    """Deploy it, and add its host to `allowedHosts`. Not for production: the account is deleted with the pod, and
    `helm uninstall` deletes the resources that use it."""
    provider_config: EmulatorProviderConfig = EmulatorProviderConfig()
    """The ProviderConfig that the emulator creates for its account."""
    resources: Resources = resources("50m", "128Mi", "512Mi")
    """Requests and limits of the container. Node selector, tolerations and security contexts are those of `account`."""


class Values(Model):
    """Values of the Freehold chart."""

    watch_namespaces: Namespaces = frozenset()
    """Namespaces whose resources are worked on; all by default. No two releases work in one namespace: the controllers
    of whichever came later don't get ready, and say so."""
    secret_namespaces: Namespaces = frozenset()
    """Namespaces, beside the release's own, whose Secrets Snowflake's controllers may read. They have to exist: the
    chart makes the RoleBinding `freehold-secrets` in each, as the owner of any other namespace may."""
    protect_secrets: bool = True
    """Hold the Secret of a ProviderConfig, and that RoleBinding, by a finalizer while they are needed, so that deleting
    a whole namespace ends well. Without it Snowflake's controllers have no right to change those Secrets: delete
    resources before their Secret then, and remove the finalizer by hand from Secrets that already have it."""
    allowed_hosts: tuple[Host, ...] = Field(default=SNOWFLAKE_HOSTS, min_length=1)
    """Hosts that ProviderConfigs may point to: Snowflake, OAuth token endpoints, proxies. `.example.com` admits every
    name below that domain, any other entry exactly that name or address; either with `:<port>` only on that port."""
    allowed_privileged_roles: frozenset[Literal["ACCOUNTADMIN", "SECURITYADMIN", "ORGADMIN", "GLOBALORGADMIN"]] = (
        frozenset()
    )
    """Roles like ACCOUNTADMIN that resources may work as, with or for: by `useRole`, grant, role assignment or
    ownership. None by default, whatever a ProviderConfig's `allowedRoles` say: tenants may write those."""
    disabled_kinds: frozenset[KindName] = frozenset()
    """Snowflake's kinds that are neither watched nor admitted, like `[Share, User]`. Delete their resources first."""
    mode: Literal["ReadWrite", "ReadOnly"] = "ReadWrite"
    """ReadOnly: the controllers tell in `status.plan` and a metric what they would send, but send nothing that writes,
    and touch no claim and no finalizer."""
    installation_id: str = Field(default="", alias="installationID", max_length=128, pattern="^[A-Za-z0-9._/-]*$")
    """Part of every query tag; `<namespace>/<release>` by default. Set it where several clusters share an account."""
    conflict_detail: OwnerDetail = OwnerDetail.NAMESPACE
    """What those who ask for an object that is taken are told of its owner: kind, namespace and name (full); the same
    within the owner's namespace, elsewhere its kind (namespace); or that there is one (none)."""
    strict_admission: bool = False
    """Deny what can't be checked, also while no webhook answers. Otherwise it is admitted with a warning, and the
    controllers report a conflict later. Deletions and status never wait for the webhook. Strict admission leaves out
    the release's namespace and the `kube-*` ones, so that what brings Freehold back can always be applied."""
    other_releases: tuple[Annotated[str, Field(pattern=f"^{_LABEL}/{_NAME}$")], ...] = ()
    """Where several releases share a cluster, each with `watchNamespaces` of its own: the others, as `NAMESPACE/NAME`
    with the name that their objects begin with, since they write claims too. Give all but one `crds.enabled=false`:
    that one brings the definitions and the ClusterRole `freehold-secrets`."""
    claim_restorers: tuple[Annotated[str, Field(pattern=r"""^[^'"\\\s]+$""")], ...] = ()
    """Users that may create claims, but not change them, such as `system:serviceaccount:velero:velero`: a backup that
    includes claims then restores ownership."""
    workers: PositiveInt = 32
    """Resources of one ProviderConfig, or PostgreSQL clusters, that a controller's process works on at a time."""
    log_level: Literal["debug", "info", "warning", "error"] = "info"
    """Least severity that is logged."""
    log_format: Format = Format.JSON
    """Form of a line of the log."""
    extra_env: tuple[EnvVar, ...] = ()
    """Environment of every process. With `OTEL_EXPORTER_OTLP_ENDPOINT` they send traces."""
    global_: KubernetesStruct = Field(default={}, alias="global")
    """What helm shares between charts; not read."""
    image: Image = Image()
    """The images: `webhook`, `controllers` and, if it is enabled, `emulator`, each below `<registry>/<repository>`."""
    crds: Crds = Crds()
    """The CustomResourceDefinitions, which are in the subchart freehold-crds."""
    certificates: Certificates = Certificates()
    """The webhook's certificate."""
    budget: Budget = Budget()
    """Statements that may go to an account whose ProviderConfigs set no `budget`."""
    workload_identity: WorkloadIdentity = WorkloadIdentity()
    """A token of each controller's service account, which Snowflake takes in place of a Secret."""
    field_exports: FieldExports = FieldExports()
    """FieldExports: values of statuses in ConfigMaps and Secrets."""
    sql_statements: SqlStatements = SqlStatements()
    """SQLStatements: SQL that people write, run with all rights of a ProviderConfig's role."""
    metrics: Metrics = Metrics()
    """How every process serves its metrics."""
    monitoring: Monitoring = Monitoring()
    """Objects for Prometheus and Grafana."""
    network_policy: NetworkPolicy = NetworkPolicy()
    """NetworkPolicies that close all ports but those which a component needs."""
    webhook: Webhook = Webhook(replicas=2, resources=resources("50m", "128Mi", "256Mi"))
    """Admission: decides at `kubectl apply` who owns an object. Without it conflicts are told later, in conditions."""
    account: Controller = Controller()
    """The controller of databases, warehouses, roles and whatever else belongs to an account. It also verifies
    ProviderConfigs, and sweeps the claims of all domains that bind nobody."""
    schema_: Controller = Field(default=Controller(), alias="schema")
    """The controller of schemas and whatever they contain. It needs the account controller."""
    postgres: Controller = Controller(enabled=False, resources=resources("100m", "192Mi", "512Mi"))
    """The controller of PostgreSQL's kinds. It runs clusters by CloudNativePG 1.28 to 1.30, which you install, before
    or after. It reads and writes Secrets and ConfigMaps in the namespaces that it works in."""
    emulator: Emulator = Emulator()
    """A Snowflake emulator in the cluster, to try Freehold without an account. Not for production."""
