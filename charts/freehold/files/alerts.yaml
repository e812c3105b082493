# For a release in the namespace freehold; the chart puts in its own. What every replica counts alike, such as resources,
# is put together by max; what each has a part of, by sum.
groups:
- name: freehold
  rules:
  - alert: FreeholdResourcesNotReady
    expr: >-
      max by (namespace, kind, reason)
      (freehold_resources{namespace="freehold", ready="False",
      reason!~"TransferPending|ClusterHibernated|ObserveOnly|ReadOnly|ReconcilePaused"}) > 0
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: Resources of kind {{ $labels.kind }} aren't ready ({{ $labels.reason }})
      description: >-
        {{ $value }} resources of kind {{ $labels.kind }} have been in this state for half an hour. Their condition Ready
        says what is the matter: `kubectl get freehold --all-namespaces` lists them.
  - alert: FreeholdUnclaimedResources
    expr: max by (namespace, kind) (freehold_unclaimed_resources{namespace="freehold"}) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Resources of kind {{ $labels.kind }} hold no claim
      description: >-
        {{ $value }} resources of kind {{ $labels.kind }} own nothing: they lost a conflict, or nobody could check them.
        Their condition Ready says which.
  - alert: FreeholdOrphanedClaims
    expr: max by (namespace, kind) (freehold_orphaned_claims{namespace="freehold"}) > 0
    for: 1h
    labels: {severity: info}
    annotations:
      summary: Claims of kind {{ $labels.kind }} have lost their resource
      description: >-
        {{ $value }} objects were made or adopted for resources of kind {{ $labels.kind }} that are there no more. Apply
        a resource for them again, or release their claims: `kubectl get claims` shows them.
  - alert: FreeholdCertificateExpires
    expr: >-
      min by (namespace)
      (freehold_webhook_certificate_expiry_timestamp_seconds{namespace="freehold"}) - time() < 14 * 86400
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: The webhook's certificate expires in {{ $value | humanizeDuration }}
      description: >-
        It is renewed 30 days before its end, so whoever issues it has failed for a while. Once it has expired, nothing
        is checked at admission any more, or nothing is admitted where admission is strict.
  - alert: FreeholdCertificateNotLoaded
    expr: increase(freehold_webhook_certificate_failures_total{namespace="freehold"}[1h]) > 0
    labels: {severity: warning}
    annotations:
      summary: A new certificate of the webhook can't be used
      description: The old one is still served. The log of pod {{ $labels.pod }} says what is wrong with the new one.
  - alert: FreeholdAdmissionUndecided
    expr: >-
      sum by (namespace)
      (rate(freehold_admission_requests_total{namespace="freehold", verdict="undecided"}[10m])) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Requests could not be checked at admission
      description: >-
        They were admitted with a warning, or denied where admission is strict. The logs of the webhook say why.
  - alert: FreeholdLoginRejected
    # The first refusal begins the series, which so has no increase.
    expr: >-
      sum by (namespace) (increase(freehold_snowflake_logins_total{namespace="freehold", result="CredentialsError"}[1h]) > 0
      or freehold_snowflake_logins_total{namespace="freehold", result="CredentialsError"}
      unless freehold_snowflake_logins_total{namespace="freehold", result="CredentialsError"} offset 1h) > 0
    labels: {severity: warning}
    annotations:
      summary: Snowflake refuses a credential
      description: >-
        It isn't tried again before its Secret or ProviderConfig changes, or half an hour later, lest the user be locked.
        `kubectl get providerconfigs --all-namespaces` shows which, with the reason CredentialsError.
  - alert: FreeholdCircuitOpen
    expr: max by (namespace, provider) (freehold_snowflake_breaker_state{namespace="freehold"}) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Nothing is sent to Snowflake for ProviderConfig {{ $labels.provider }}
      description: >-
        Log-ins or statements have failed again and again without an answer. A condition of the ProviderConfig says how.
  - alert: FreeholdRateLimitSaturated
    expr: max by (namespace, account) (freehold_snowflake_rate_limit_demand{namespace="freehold"}) >= 1
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: Resources wait for the budget of account {{ $labels.account }}
      description: >-
        Raise rateLimit.perAccount of its ProviderConfigs, or lengthen their resyncInterval. More replicas don't help.
  - alert: FreeholdDrift
    expr: max by (namespace, kind) (freehold_drifted_resources{namespace="freehold"}) > 0
    for: 1h
    labels: {severity: info}
    annotations:
      summary: Objects of kind {{ $labels.kind }} differ from what is declared
      description: >-
        They were changed from outside and stay so. The condition DriftDetected of their resources names the fields.
  - alert: FreeholdDriftRecurs
    expr: sum by (namespace, kind) (increase(freehold_drift_corrections_total{namespace="freehold"}[30m])) > 0
    for: 2h
    labels: {severity: warning}
    annotations:
      summary: Something keeps changing objects of kind {{ $labels.kind }}
      description: >-
        Another tool may manage them too. Events of the reason DriftCorrected say which objects and fields.
  - alert: FreeholdNoRecentSuccess
    expr: max by (namespace, kind) (freehold_last_success_age_seconds{namespace="freehold"}) > 2 * 3600
    for: 15m
    labels: {severity: info}
    annotations:
      summary: A resource of kind {{ $labels.kind }} has had no success for {{ $value | humanizeDuration }}
      description: >-
        Its status may be out of date. Look for resources whose condition Synced is False, then at the queue's age.
  - alert: FreeholdDeepObservationOverdue
    expr: sum by (namespace, kind) (freehold_deep_observations_overdue{namespace="freehold"}) > 0
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: Objects of kind {{ $labels.kind }} aren't observed deeply in time
      description: >-
        Drift in parameters, columns and policies of {{ $value }} objects goes unnoticed. Either their reconciles fail,
        or the budget doesn't suffice for deepResyncInterval.
  - alert: FreeholdAdmissionDenials
    expr: >-
      sum by (namespace, kind, reason)
      (rate(freehold_admission_requests_total{namespace="freehold", verdict="denied"}[15m])) > 0
    for: 1h
    labels: {severity: info}
    annotations:
      summary: Resources of kind {{ $labels.kind }} keep being refused ({{ $labels.reason }})
      description: >-
        Most likely a GitOps tool applies the same manifest again and again; it shows the refusal.
  - alert: FreeholdQueueBacklog
    expr: max by (namespace, container) (freehold_workqueue_oldest_item_age_seconds{namespace="freehold"}) > 300
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Resources wait {{ $value | humanizeDuration }} for the {{ $labels.container }} controller
      description: >-
        Unless an account's budget is exhausted, give the controller more replicas.
  - alert: FreeholdShardsUnassigned
    expr: sum by (namespace, container) (freehold_shards_owned{namespace="freehold"}) < 64
    for: 10m
    labels: {severity: critical}
    annotations:
      summary: The {{ $labels.container }} controller holds only {{ $value }} of its 64 shards
      description: >-
        Nobody works on the resources of the others. `freehold doctor` checks the Leases.
- name: freehold-components
  # The chart leaves out those of components that it doesn't run.
  rules:
  - alert: FreeholdDown
    expr: absent(freehold_kubernetes_requests_total{namespace="freehold", container="webhook"})
    for: 10m
    labels: {severity: critical, container: webhook}
    annotations: &down
      summary: No {{ $labels.container }} pod of Freehold answers
      description: None runs, or Prometheus can't scrape any. `freehold doctor` checks the installation.
  - alert: FreeholdDown
    expr: absent(freehold_kubernetes_requests_total{namespace="freehold", container="account"})
    for: 10m
    labels: {severity: critical, container: account}
    annotations: *down
  - alert: FreeholdDown
    expr: absent(freehold_kubernetes_requests_total{namespace="freehold", container="schema"})
    for: 10m
    labels: {severity: critical, container: schema}
    annotations: *down
  - alert: FreeholdDown
    expr: absent(freehold_kubernetes_requests_total{namespace="freehold", container="postgres"})
    for: 10m
    labels: {severity: critical, container: postgres}
    annotations: *down
