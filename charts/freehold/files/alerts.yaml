# The chart replaces namespace="freehold-system" with the release namespace. Metrics that all replicas report
# identically, such as resource counts, are aggregated with max. Per-replica metrics are aggregated with sum.
# One cause fires one alert, so a rule is silent while the alert for its likely cause is pending or firing.
groups:
- name: freehold
  rules:
  - alert: FreeholdResourcesNotReady
    # The second list has alerts of its own. A missing dependency usually follows from another failure in the namespace.
    expr: >-
      max by (namespace, resource_namespace, reason)
      (freehold_blocked_resources{namespace="freehold-system",
      reason!~"ClusterHibernated|GracePeriod|InProgress|ObserveOnly|ReconcilePaused|TransferPending",
      reason!~"ChangedExternally|CredentialsError|LockoutKept|ProtectionUnverified"}
      unless (freehold_blocked_resources{namespace="freehold-system", reason="DependencyNotReady"}
      and on (namespace, resource_namespace) freehold_blocked_resources{namespace="freehold-system", reason!="DependencyNotReady",
      reason!~"ClusterHibernated|GracePeriod|InProgress|ObserveOnly|ReconcilePaused|TransferPending"}))
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: Resources in namespace {{ $labels.resource_namespace }} are not ready ({{ $labels.reason }})
      description: >-
        Resources that are blocked by this cause, in all namespaces: {{ $value }}. Run `freehold status -n {{
        $labels.resource_namespace }}` for the remedy.
  - alert: FreeholdProtectionUnverified
    expr: >-
      max by (namespace, resource_namespace)
      (freehold_blocked_resources{namespace="freehold-system", reason=~"ProtectionUnverified|ChangedExternally"}
      or freehold_resources_changed_externally{namespace="freehold-system"})
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: Resources in namespace {{ $labels.resource_namespace }} may protect less than they declare
      description: >-
        A key, attached policy or other protection was changed outside Freehold and cannot be put back safely, or cannot
        be confirmed. Run `freehold status -n {{ $labels.resource_namespace }}`, and check whether the objects are exposed.
  - alert: FreeholdOrphanedClaims
    expr: >-
      max by (namespace, resource_namespace) (freehold_orphaned_claims{namespace="freehold-system"})
    for: 1h
    labels: {severity: info}
    annotations:
      summary: Claims of namespace {{ $labels.resource_namespace }} are orphaned
      description: >-
        The resources of created or adopted objects no longer exist. List the claims with `kubectl get claims`, then
        recreate the resources or release the claims.
  - alert: FreeholdPostgresBackupFailing
    expr: >-
      min by (namespace, resource_namespace, postgres_cluster)
      (freehold_postgres_backup_ready{namespace="freehold-system", reason!="FirstBackupPending"}) == 0
    for: 15m
    labels: {severity: critical}
    annotations:
      summary: Backups of PostgresCluster {{ $labels.resource_namespace }}/{{ $labels.postgres_cluster }} are failing
      description: >-
        A backup has failed or is overdue, or WAL is not archived. Check the cluster's BackupReady condition.
  - alert: FreeholdPostgresBackupMissing
    expr: >-
      min by (namespace, resource_namespace, postgres_cluster)
      (freehold_postgres_backup_ready{namespace="freehold-system", reason="FirstBackupPending"}) == 0
    for: 2h
    labels: {severity: warning}
    annotations:
      summary: PostgresCluster {{ $labels.resource_namespace }}/{{ $labels.postgres_cluster }} has no backup
      description: >-
        The first backup of a new, restored or upgraded cluster has not finished for 2 hours. Check its Backups.
  - alert: FreeholdCertificateExpires
    expr: >-
      min by (namespace)
      (freehold_webhook_certificate_expiry_timestamp_seconds{namespace="freehold-system"}) - time() < 14 * 86400
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: The webhook certificate expires in {{ $value | humanizeDuration }}
      description: >-
        Renewal is overdue; by default it happens 30 days before expiry. Check the issuer. After expiry, requests are
        admitted without checks, or denied if strictAdmission is set.
  - alert: FreeholdCertificateNotTrusted
    expr: max by (namespace) (freehold_webhook_certificate_trusted{namespace="freehold-system"}) == 0
    for: 10m
    labels: {severity: critical}
    annotations:
      summary: The API server cannot call the webhook
      description: >-
        The caBundle verifies the certificate of no replica, or the webhook configuration is missing. Requests are
        admitted without checks, or denied if strictAdmission is set. Run `freehold doctor` for the cause.
  - alert: FreeholdCertificateNotLoaded
    expr: sum by (namespace) (increase(freehold_webhook_certificate_failures_total{namespace="freehold-system"}[1h])) > 0
    labels: {severity: warning}
    annotations:
      summary: The webhook cannot load its new certificate
      description: The previous certificate is still served. Check the webhook logs.
  - alert: FreeholdAdmissionUndecided
    # A resource may be applied before its dependencies. The controller checks it later.
    expr: >-
      sum by (namespace)
      (rate(freehold_admission_requests_total{namespace="freehold-system", verdict="undecided",
      reason!="DependencyNotReady"}[10m])) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The webhook cannot check admission requests
      description: >-
        Requests were admitted with a warning, or denied if strictAdmission is set. Check the webhook logs.
  - alert: FreeholdLoginRejected
    expr: >-
      max by (namespace, resource_namespace) (freehold_blocked_resources{namespace="freehold-system", reason="CredentialsError"})
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: A credential in namespace {{ $labels.resource_namespace }} is unusable or was rejected
      description: >-
        To avoid locking the user, login is retried after 30 minutes or when the Secret or ProviderConfig changes. Run
        `freehold status -n {{ $labels.resource_namespace }}`.
  - alert: FreeholdRateLimitSaturated
    expr: max by (namespace, account) (freehold_snowflake_rate_limit_demand{namespace="freehold-system"}) >= 1
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: The rate limit of account {{ $labels.account }} is saturated
      description: >-
        Increase rateLimit.perAccount or the resync intervals in its ProviderConfigs. More replicas do not help.
  - alert: FreeholdLockoutKept
    expr: >-
      max by (namespace, resource_namespace) (freehold_resources_with_lockouts{namespace="freehold-system"}
      or freehold_blocked_resources{namespace="freehold-system", reason="LockoutKept"})
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: Resources in namespace {{ $labels.resource_namespace }} keep a lock-out
      description: >-
        Access was taken away outside Freehold, and is not restored. Run `freehold status -n {{
        $labels.resource_namespace }}`, and find out why before you change the manifest or undo the change.
  - alert: FreeholdUndeclaredAccess
    # The undeclared privileges of a role have no alert, because dbt and other tools grant them.
    expr: >-
      max by (namespace, resource_namespace) (freehold_undeclared_members{namespace="freehold-system"}
      or freehold_undeclared_roles{namespace="freehold-system"}
      or freehold_undeclared_privileges{namespace="freehold-system", kind=~"Share|User"}
      or freehold_resources_with_undeclared_owner{namespace="freehold-system"}
      or freehold_resources_with_undeclared_logins{namespace="freehold-system"}
      or freehold_resources_with_undeclared_credentials{namespace="freehold-system"}
      or freehold_resources_with_undeclared_settings{namespace="freehold-system"})
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: Objects of namespace {{ $labels.resource_namespace }} have undeclared access or settings
      description: >-
        A role was granted, an object shared or transferred, a credential added or a setting weakened outside Freehold.
        Run `freehold status -n {{ $labels.resource_namespace }}`, and declare or remove each one. In a repository with
        a platform file, `freehold import --role NAME` declares the members of a role.
  - alert: FreeholdPausedTooLong
    expr: >-
      time() - min by (namespace, resource_namespace)
      (freehold_oldest_pause_timestamp_seconds{namespace="freehold-system"}) > 86400
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: A resource in namespace {{ $labels.resource_namespace }} has been paused for {{ $value | humanizeDuration }}
      description: >-
        Nothing is revoked or disabled during a pause. Find it with `freehold status -n {{ $labels.resource_namespace
        }}`, and end it with `freehold resume`.
  - alert: FreeholdDrift
    expr: >-
      max by (namespace, resource_namespace) (freehold_drifted_resources{namespace="freehold-system"}
      unless on (namespace, resource_namespace, kind)
      (freehold_resources_with_lockouts{namespace="freehold-system"} or freehold_resources_changed_externally{namespace="freehold-system"}))
      unless on (namespace, resource_namespace) ALERTS{namespace="freehold-system", alertname="FreeholdResourcesNotReady"}
    for: 1h
    labels: {severity: info}
    annotations:
      summary: Objects of namespace {{ $labels.resource_namespace }} differ from their spec
      description: >-
        External changes were not corrected. Run `freehold status -n {{ $labels.resource_namespace }}` for the fields.
  - alert: FreeholdDriftRecurs
    expr: >-
      sum by (namespace, resource_namespace) (increase(freehold_drift_corrections_total{namespace="freehold-system"}[30m])) > 0
    for: 2h
    labels: {severity: warning}
    annotations:
      summary: Objects of namespace {{ $labels.resource_namespace }} drift repeatedly
      description: >-
        Another tool may manage them too. DriftCorrected Events list the objects and fields.
  - alert: FreeholdDeepObservationOverdue
    expr: >-
      sum by (namespace, resource_namespace) (freehold_deep_observations_overdue{namespace="freehold-system"})
      unless on (namespace) ALERTS{namespace="freehold-system", alertname=~"FreeholdRateLimitSaturated|FreeholdQueueBacklog"}
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: Deep observation in namespace {{ $labels.resource_namespace }} is overdue
      description: >-
        Objects not checked for drift in parameters, columns and policies: {{ $value }}. The rate limit may be too low
        for deepResyncInterval.
  - alert: FreeholdAdmissionDenials
    expr: >-
      sum by (namespace, resource_namespace, reason)
      (rate(freehold_admission_denials_total{namespace="freehold-system"}[15m])) > 0
      unless on (namespace, resource_namespace, reason) ALERTS{namespace="freehold-system", alertname="FreeholdResourcesNotReady"}
    for: 1h
    labels: {severity: info}
    annotations:
      summary: Resources in namespace {{ $labels.resource_namespace }} are repeatedly denied ({{ $labels.reason }})
      description: >-
        A GitOps tool is probably retrying the same manifest. Check that tool for the denial message.
  - alert: FreeholdQueueBacklog
    expr: >-
      max by (namespace, container) (freehold_workqueue_oldest_item_age_seconds{namespace="freehold-system"}) > 300
      unless on (namespace) ALERTS{namespace="freehold-system", alertname="FreeholdRateLimitSaturated"}
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Resources wait {{ $value | humanizeDuration }} for the {{ $labels.container }} controller
      description: >-
        Add controller replicas.
  - alert: FreeholdShardsUnassigned
    expr: sum by (namespace, controller) (freehold_shards_owned{namespace="freehold-system"}) < 64
    for: 10m
    labels: {severity: critical}
    annotations:
      summary: The controller {{ $labels.controller }} owns only {{ $value }} of its 64 shards
      description: >-
        Resources in the other shards are not reconciled. Run `freehold doctor` to check the Leases.
  - alert: FreeholdDown
    # A component counts as installed for a day after its last scrape. The chart knows the components, and replaces this.
    expr: >-
      max by (namespace, container)
      (last_over_time(up{namespace="freehold-system", container=~"webhook|account|schema|postgres"}[1d]))
      unless on (namespace, container) up{namespace="freehold-system"} == 1
    for: 10m
    labels: {severity: critical}
    annotations:
      summary: The Freehold {{ $labels.container }} component is down
      description: No pod is running, or Prometheus cannot scrape any. Run `freehold doctor` to check the installation.
