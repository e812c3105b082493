{{- /* Values that are valid each, but not together. It renders nothing. */}}
{{- with .Values }}
{{- if not (or .account.enabled .schema.enabled .postgres.enabled) }}
{{- fail "no controller would run: set account.enabled or postgres.enabled, or stop a controller for a while by its replicas=0" }}
{{- end }}
{{- if and .schema.enabled (not .account.enabled) }}
{{- fail "schema.enabled needs account.enabled: the account controller verifies ProviderConfigs" }}
{{- end }}
{{- if and (or .fieldExports.enabled .sqlStatements.enabled) (not .schema.enabled) }}
{{- fail "fieldExports.enabled and sqlStatements.enabled need schema.enabled: the schema controller runs both kinds" }}
{{- end }}
{{- if and .postgres.enabled (eq .mode "ReadOnly") }}
{{- fail "mode=ReadOnly holds for Snowflake alone: set postgres.enabled=false, so that nothing is written for PostgreSQL's kinds either" }}
{{- end }}
{{- if and .emulator.enabled (or (not .account.enabled) (eq (toString .account.replicas) "0")) }}
{{- fail "emulator.enabled needs account.enabled and account.replicas above 0: the emulator is ready only after the account controller has verified its ProviderConfig" }}
{{- end }}
{{- $emulated := .emulator.providerConfig.namespace | default $.Release.Namespace }}
{{- if and .emulator.enabled .watchNamespaces (not (has $emulated .watchNamespaces)) }}
{{- fail (printf "the emulator's ProviderConfig would be in namespace %s, which is not watched: set emulator.providerConfig.namespace to one of watchNamespaces" $emulated) }}
{{- end }}
{{- if and .strictAdmission (not .webhook.enabled) }}
{{- fail "strictAdmission needs webhook.enabled" }}
{{- end }}
{{- if and .certificates.issuerRef.name (ne .certificates.mode "certManager") }}
{{- fail "certificates.issuerRef needs certificates.mode=certManager" }}
{{- end }}
{{- if and .certificates.caBundle (ne .certificates.mode "provided") (not .certificates.issuerRef.name) }}
{{- fail "certificates.caBundle needs certificates.mode=provided or certificates.issuerRef" }}
{{- end }}
{{- if has (int .metrics.port) (list 8080 9443) }}
{{- fail (printf "metrics.port=%v is taken: probes have 8080, admission has 9443" .metrics.port) }}
{{- end }}
{{- if and .metrics.tls.enabled (not .metrics.tls.secretName) (ne .certificates.mode "certManager") }}
{{- fail "metrics.tls.enabled needs metrics.tls.secretName or certificates.mode=certManager" }}
{{- end }}
{{- if and .metrics.authentication (not .metrics.tls.enabled) }}
{{- fail "metrics.authentication needs metrics.tls.enabled: tokens would cross the network in the clear" }}
{{- end }}
{{- end }}
