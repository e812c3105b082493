# Generated from release/generate/chart_values.py by `make generate`; never edited by hand.

# Namespaces whose resources are worked on; all by default. No two releases work in one namespace: the controllers of
# whichever came later don't get ready, and say so.
watchNamespaces: []

# Namespaces, beside the release's own, whose Secrets Snowflake's controllers may read. They have to exist: the chart
# makes the RoleBinding `freehold-secrets` in each, as the owner of any other namespace may.
secretNamespaces: []

# Hold the Secret of a ProviderConfig, and that RoleBinding, by a finalizer while they are needed, so that deleting a
# whole namespace ends well. Without it Snowflake's controllers have no right to change those Secrets: delete resources
# before their Secret then, and remove the finalizer by hand from Secrets that already have it.
protectSecrets: true

# Hosts that ProviderConfigs may point to: Snowflake, OAuth token endpoints, proxies. `.example.com` admits every name
# below that domain, any other entry exactly that name or address; either with `:<port>` only on that port.
allowedHosts:
- .snowflakecomputing.com
- .snowflakecomputing.cn

# Roles like ACCOUNTADMIN that resources may work as, with or for: by `useRole`, grant, role assignment or ownership.
# None by default, whatever a ProviderConfig's `allowedRoles` say: tenants may write those.
allowedPrivilegedRoles: []

# Snowflake's kinds that are neither watched nor admitted, like `[Share, User]`. Delete their resources first.
disabledKinds: []

# ReadOnly: the controllers tell in `status.plan` and a metric what they would send, but send nothing that writes, and
# touch no claim and no finalizer. One of `ReadWrite`, `ReadOnly`.
mode: ReadWrite

# Part of every query tag; `<namespace>/<release>` by default. Set it where several clusters share an account.
installationID: ''

# What those who ask for an object that is taken are told of its owner: kind, namespace and name (full); the same within
# the owner's namespace, elsewhere its kind (namespace); or that there is one (none). One of `full`, `namespace`,
# `none`.
conflictDetail: namespace

# Deny what can't be checked, also while no webhook answers. Otherwise it is admitted with a warning, and the
# controllers report a conflict later. Deletions and status never wait for the webhook. Strict admission leaves out the
# release's namespace and the `kube-*` ones, so that what brings Freehold back can always be applied.
strictAdmission: false

# Where several releases share a cluster, each with `watchNamespaces` of its own: the others, as `NAMESPACE/NAME` with
# the name that their objects begin with, since they write claims too. Give all but one `crds.enabled=false`: that one
# brings the definitions and the ClusterRole `freehold-secrets`.
otherReleases: []

# Users that may create claims, but not change them, such as `system:serviceaccount:velero:velero`: a backup that
# includes claims then restores ownership.
claimRestorers: []

# Resources of one ProviderConfig, or PostgreSQL clusters, that a controller's process works on at a time.
workers: 32

# Least severity that is logged. One of `debug`, `info`, `warning`, `error`.
logLevel: info

# Form of a line of the log. One of `json`, `text`.
logFormat: json

# Environment of every process. With `OTEL_EXPORTER_OTLP_ENDPOINT` they send traces.
extraEnv: []

# What helm shares between charts; not read.
global: {}

# The images: `webhook`, `controllers` and, if it is enabled, `emulator`, each below `<registry>/<repository>`.
image:
  # Required: where you have pushed the images. Host, port and path, without scheme or a slash at the end.
  registry: ''
  # Their path in the registry.
  repository: freehold
  # The chart's appVersion by default.
  tag: ''
  # A digest overrides the tag.
  digest:
    # `sha256:...` of the webhook's image.
    webhook: ''
    # `sha256:...` of the controllers' image.
    controllers: ''
    # `sha256:...` of the emulator's image.
    emulator: ''
  # When nodes pull them. One of `Always`, `IfNotPresent`, `Never`.
  pullPolicy: IfNotPresent
  # Secrets to pull with, as `[{name: ...}]`.
  pullSecrets: []

# The CustomResourceDefinitions, which are in the subchart freehold-crds.
crds:
  # Install and upgrade them with the chart freehold. Turn it off if you install freehold-crds alone.
  enabled: true
  # Leave them, and with them all resources and claims, in place on uninstall.
  keep: true

# The webhook's certificate.
certificates:
  # Who issues and renews it: cert-manager, which has to be installed; the webhook's replicas themselves; or you. One of
  # `certManager`, `selfManaged`, `provided`.
  mode: certManager
  # certManager: an issuer of yours. The API server trusts the `ca.crt` that it hands out, or else `caBundle`.
  issuerRef:
    # Its name; without one the chart makes a root of its own.
    name: ''
    # `Issuer`, in the release's namespace, `ClusterIssuer`, or the kind of an external issuer.
    kind: Issuer
    # API group of that kind.
    group: cert-manager.io
  # certManager: lifetime of the chart's own root.
  rootDuration: 87600h
  # certManager: lifetime of what is served. Clients trust the root, so a renewal changes nothing for them.
  duration: 2160h
  # certManager: how long before its end that is renewed.
  renewBefore: 720h
  # provided: Secret with `tls.crt` and `tls.key` for `<release>-webhook.<namespace>.svc`. New content is served without
  # a restart.
  secretName: ''
  # provided, or with `issuerRef`: PEM of the authorities that verify it. Before another one signs, list both. Leave it
  # empty where something else writes it into the webhook configuration.
  caBundle: ''

# Statements that may go to an account whose ProviderConfigs set no `rateLimit`.
rateLimit:
  # By each process.
  perController:
    # Statements a second.
    rate: 10
    # Statements at once.
    burst: 20
  # By all of them together.
  perAccount:
    # Statements a second.
    rate: 50
    # Statements at once.
    burst: 100

# A token of each controller's service account, which Snowflake takes in place of a Secret.
workloadIdentity:
  # Project the token into the pods of Snowflake's controllers.
  enabled: false
  # What Snowflake expects, unless the user's OIDC_AUDIENCE_LIST says otherwise.
  audience: snowflakecomputing.com
  # Namespaces whose ProviderConfigs may log in by it; the release's own by default.
  namespaces: []

# FieldExports: values of statuses in ConfigMaps and Secrets.
fieldExports:
  # The schema controller then may write ConfigMaps and Secrets in the release's namespace, and wherever a RoleBinding
  # `freehold-exports` binds the ClusterRole of this name to it.
  enabled: false

# SQLStatements: SQL that people write, run with all rights of a ProviderConfig's role.
sqlStatements:
  # Run them. People need the ClusterRole `<release>-sqlstatements-edit` to declare them.
  enabled: false
  # Words that their statements may begin with; any by default.
  allowedWords: []
  # Words that they may not hold one after the other, for example `DROP DATABASE`.
  denied: []

# How every process serves its metrics.
metrics:
  # Port of `/metrics`. Probes have 8080, admission has 9443.
  port: 8081
  # Encryption.
  tls:
    # Serve them by HTTPS.
    enabled: false
    # Secret with `tls.crt`, `tls.key` and `ca.crt` for `<release>-metrics.<namespace>.svc`. Without one cert-manager
    # issues it, as `certificates` says.
    secretName: ''
  # Answer only to tokens of those who have the ClusterRole `<release>-metrics-reader`. Needs `metrics.tls`.
  authentication: false

# Objects for Prometheus and Grafana.
monitoring:
  # A ServiceMonitor of all pods.
  serviceMonitor:
    # Make it. The Prometheus operator's definitions have to be there.
    enabled: false
    # What your Prometheus selects it by.
    labels: {}
    # Time between two scrapes.
    interval: 30s
  # A PrometheusRule with the alerts.
  prometheusRule:
    # Make it. The Prometheus operator's definitions have to be there.
    enabled: false
    # What your Prometheus selects it by.
    labels: {}
  # A ConfigMap with Grafana's dashboards.
  dashboards:
    # Make it.
    enabled: false
    # Where Grafana's sidecar looks; the release's namespace by default.
    namespace: ''
    # What the sidecar selects it by.
    labels:
      grafana_dashboard: '1'
    # For example the one that names a folder.
    annotations: {}

# NetworkPolicies that close all ports but those which a component needs.
networkPolicy:
  # Make one for each component. It lets out DNS, the API server and traces (4318); for Snowflake's controllers also
  # 443, 80 (revocation of certificates) and the ports in `allowedHosts`; for PostgreSQL's 5432.
  enabled: false
  # Ports of the API server, as `kubectl get endpointslice kubernetes --namespace default` shows them.
  apiServerPorts:
  - 443
  - 6443
  # Peers that may call the webhook: the addresses of your API servers. Anybody by default.
  admissionFrom: []
  # Peers that may scrape; anybody by default.
  metricsFrom: []
  # Further egress rules of every component, for example to a proxy.
  extraEgress: []

# Admission: decides at `kubectl apply` who owns an object. Without it conflicts are told later, in conditions.
webhook:
  # Run it.
  enabled: true
  # Number of pods. Where it is null it is left to `kubectl scale`; Kubernetes begins with 1.
  replicas: 2
  # Requests and limits of the container.
  resources:
    requests:
      cpu: 50m
      memory: 128Mi
    limits:
      memory: 256Mi
  # Labels of the nodes that the pods may run on.
  nodeSelector: {}
  # Taints that the pods tolerate.
  tolerations: []
  # Affinity of the pods.
  affinity: {}
  # How the pods are spread. A constraint without `labelSelector` counts the component's pods of one revision. Add zones
  # only where all nodes have one: the scheduler doesn't spread over nodes that lack any of the keys.
  topologySpreadConstraints:
  - topologyKey: kubernetes.io/hostname
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
  # PriorityClass of the pods.
  priorityClassName: ''
  # Annotations of the Deployment.
  annotations: {}
  # Further labels of the Deployment.
  labels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Further labels of the pods.
  podLabels: {}
  # Further options of the process; they override the chart's.
  extraArgs: []
  # Further environment; it overrides the `extraEnv` of all processes.
  extraEnv: []
  # Further volumes of the pods.
  extraVolumes: []
  # Where the container mounts them.
  extraVolumeMounts: []
  # Security context of the pods. Where the platform assigns ids, set `runAsUser` and `runAsGroup` to null.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    seccompProfile:
      type: RuntimeDefault
  # Security context of the container. The defaults of both meet the Pod Security Standard `restricted`.
  securityContext:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop:
      - ALL
  # Its ServiceAccount, which has the Deployment's name.
  serviceAccount:
    # For example those that tie it to a workload identity of a cloud.
    annotations: {}
  # Its PodDisruptionBudget.
  podDisruptionBudget:
    # Make one.
    enabled: true
    # Pods that may be evicted at a time: a number or a percentage.
    maxUnavailable: 1
  # Scaling by CPU.
  autoscaling:
    # Make a HorizontalPodAutoscaler; `replicas` is ignored then.
    enabled: false
    # Fewest pods.
    minReplicas: 2
    # Most pods.
    maxReplicas: 6
    # How fast it scales. The default sits out the backlog that every start brings.
    behavior:
      scaleUp:
        stabilizationWindowSeconds: 120
    # CPU that a pod should use on average; a process can use one core.
    cpu: 500m

# The controller of databases, warehouses, roles and whatever else belongs to an account. It also verifies
# ProviderConfigs, and sweeps the claims of all domains that bind nobody.
account:
  # Run it.
  enabled: true
  # Number of pods. Where it is null it is left to `kubectl scale`; Kubernetes begins with 1.
  replicas: null
  # Requests and limits of the container.
  resources:
    requests:
      cpu: 100m
      memory: 256Mi
    limits:
      memory: 512Mi
  # Labels of the nodes that the pods may run on.
  nodeSelector: {}
  # Taints that the pods tolerate.
  tolerations: []
  # Affinity of the pods.
  affinity: {}
  # How the pods are spread. A constraint without `labelSelector` counts the component's pods of one revision. Add zones
  # only where all nodes have one: the scheduler doesn't spread over nodes that lack any of the keys.
  topologySpreadConstraints:
  - topologyKey: kubernetes.io/hostname
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
  # PriorityClass of the pods.
  priorityClassName: ''
  # Annotations of the Deployment.
  annotations: {}
  # Further labels of the Deployment.
  labels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Further labels of the pods.
  podLabels: {}
  # Further options of the process; they override the chart's.
  extraArgs: []
  # Further environment; it overrides the `extraEnv` of all processes.
  extraEnv: []
  # Further volumes of the pods.
  extraVolumes: []
  # Where the container mounts them.
  extraVolumeMounts: []
  # Security context of the pods. Where the platform assigns ids, set `runAsUser` and `runAsGroup` to null.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    seccompProfile:
      type: RuntimeDefault
  # Security context of the container. The defaults of both meet the Pod Security Standard `restricted`.
  securityContext:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop:
      - ALL
  # Its ServiceAccount, which has the Deployment's name.
  serviceAccount:
    # For example those that tie it to a workload identity of a cloud.
    annotations: {}
  # Its PodDisruptionBudget.
  podDisruptionBudget:
    # Make one.
    enabled: true
    # Pods that may be evicted at a time: a number or a percentage.
    maxUnavailable: 1
  # Scaling by how long resources wait for a worker.
  autoscaling:
    # Make a HorizontalPodAutoscaler; `replicas` is ignored then.
    enabled: false
    # Fewest pods.
    minReplicas: 2
    # Most pods.
    maxReplicas: 6
    # How fast it scales. The default sits out the backlog that every start brings.
    behavior:
      scaleUp:
        stabilizationWindowSeconds: 120
    # What `freehold_workqueue_oldest_item_age_seconds` should be on average. An adapter has to serve it as a custom metric of pods.
    queueAgeSeconds: 30

# The controller of schemas and whatever they contain. It needs the account controller.
schema:
  # Run it.
  enabled: true
  # Number of pods. Where it is null it is left to `kubectl scale`; Kubernetes begins with 1.
  replicas: null
  # Requests and limits of the container.
  resources:
    requests:
      cpu: 100m
      memory: 256Mi
    limits:
      memory: 512Mi
  # Labels of the nodes that the pods may run on.
  nodeSelector: {}
  # Taints that the pods tolerate.
  tolerations: []
  # Affinity of the pods.
  affinity: {}
  # How the pods are spread. A constraint without `labelSelector` counts the component's pods of one revision. Add zones
  # only where all nodes have one: the scheduler doesn't spread over nodes that lack any of the keys.
  topologySpreadConstraints:
  - topologyKey: kubernetes.io/hostname
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
  # PriorityClass of the pods.
  priorityClassName: ''
  # Annotations of the Deployment.
  annotations: {}
  # Further labels of the Deployment.
  labels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Further labels of the pods.
  podLabels: {}
  # Further options of the process; they override the chart's.
  extraArgs: []
  # Further environment; it overrides the `extraEnv` of all processes.
  extraEnv: []
  # Further volumes of the pods.
  extraVolumes: []
  # Where the container mounts them.
  extraVolumeMounts: []
  # Security context of the pods. Where the platform assigns ids, set `runAsUser` and `runAsGroup` to null.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    seccompProfile:
      type: RuntimeDefault
  # Security context of the container. The defaults of both meet the Pod Security Standard `restricted`.
  securityContext:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop:
      - ALL
  # Its ServiceAccount, which has the Deployment's name.
  serviceAccount:
    # For example those that tie it to a workload identity of a cloud.
    annotations: {}
  # Its PodDisruptionBudget.
  podDisruptionBudget:
    # Make one.
    enabled: true
    # Pods that may be evicted at a time: a number or a percentage.
    maxUnavailable: 1
  # Scaling by how long resources wait for a worker.
  autoscaling:
    # Make a HorizontalPodAutoscaler; `replicas` is ignored then.
    enabled: false
    # Fewest pods.
    minReplicas: 2
    # Most pods.
    maxReplicas: 6
    # How fast it scales. The default sits out the backlog that every start brings.
    behavior:
      scaleUp:
        stabilizationWindowSeconds: 120
    # What `freehold_workqueue_oldest_item_age_seconds` should be on average. An adapter has to serve it as a custom metric of pods.
    queueAgeSeconds: 30

# The controller of PostgreSQL's kinds. It runs clusters by CloudNativePG 1.28 to 1.30, which you install, before or
# after. It reads and writes Secrets and ConfigMaps in the namespaces that it works in.
postgres:
  # Run it.
  enabled: false
  # Number of pods. Where it is null it is left to `kubectl scale`; Kubernetes begins with 1.
  replicas: null
  # Requests and limits of the container.
  resources:
    requests:
      cpu: 100m
      memory: 192Mi
    limits:
      memory: 512Mi
  # Labels of the nodes that the pods may run on.
  nodeSelector: {}
  # Taints that the pods tolerate.
  tolerations: []
  # Affinity of the pods.
  affinity: {}
  # How the pods are spread. A constraint without `labelSelector` counts the component's pods of one revision. Add zones
  # only where all nodes have one: the scheduler doesn't spread over nodes that lack any of the keys.
  topologySpreadConstraints:
  - topologyKey: kubernetes.io/hostname
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
  # PriorityClass of the pods.
  priorityClassName: ''
  # Annotations of the Deployment.
  annotations: {}
  # Further labels of the Deployment.
  labels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Further labels of the pods.
  podLabels: {}
  # Further options of the process; they override the chart's.
  extraArgs: []
  # Further environment; it overrides the `extraEnv` of all processes.
  extraEnv: []
  # Further volumes of the pods.
  extraVolumes: []
  # Where the container mounts them.
  extraVolumeMounts: []
  # Security context of the pods. Where the platform assigns ids, set `runAsUser` and `runAsGroup` to null.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    seccompProfile:
      type: RuntimeDefault
  # Security context of the container. The defaults of both meet the Pod Security Standard `restricted`.
  securityContext:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop:
      - ALL
  # Its ServiceAccount, which has the Deployment's name.
  serviceAccount:
    # For example those that tie it to a workload identity of a cloud.
    annotations: {}
  # Its PodDisruptionBudget.
  podDisruptionBudget:
    # Make one.
    enabled: true
    # Pods that may be evicted at a time: a number or a percentage.
    maxUnavailable: 1
  # Scaling by how long resources wait for a worker.
  autoscaling:
    # Make a HorizontalPodAutoscaler; `replicas` is ignored then.
    enabled: false
    # Fewest pods.
    minReplicas: 2
    # Most pods.
    maxReplicas: 6
    # How fast it scales. The default sits out the backlog that every start brings.
    behavior:
      scaleUp:
        stabilizationWindowSeconds: 120
    # What `freehold_workqueue_oldest_item_age_seconds` should be on average. An adapter has to serve it as a custom metric of pods.
    queueAgeSeconds: 30

# A Snowflake emulator in the cluster, to try Freehold without an account. Not for production.
emulator:
  # Deploy it, and add its host to `allowedHosts`. Not for production: the account is deleted with the pod, and `helm
  # uninstall` deletes the resources that use it.
  enabled: false
  # The ProviderConfig that the emulator creates for its account.
  providerConfig:
    # Its name. An existing ProviderConfig of another account is never changed.
    name: default
    # Its namespace; the release's by default. The chart creates it if it is missing, and treats it as one of
    # `secretNamespaces`.
    namespace: ''
  # Requests and limits of the container. Node selector, tolerations and security contexts are those of `account`.
  resources:
    requests:
      cpu: 50m
      memory: 128Mi
    limits:
      memory: 512Mi
