{{- $fullname := include "freehold.fullname" . }}
{{- $labels := include "freehold.labels" (dict "root" .) }}
{{- /* Each release restricts its own service accounts. Their usernames are this prefix and the component. */}}
{{- $user := printf "system:serviceaccount:%s:%s-" .Release.Namespace $fullname }}
{{- $controllers := printf "['%[1]saccount', '%[1]sschema', '%[1]spostgres']" $user }}
{{- $kinds := (.Files.Get "files/permissions.yaml" | fromYaml).kinds }}
{{- /* With controllers.combined, the account controller can also do what the schema controller can. */}}
{{- $combined := .Values.controllers.combined }}
{{- $exporter := "schema" }}
{{- /* Selects the account controller's updates of Secrets that can change only finalizers. */}}
{{- $protecting := printf "request.userInfo.username == '%saccount'" $user }}
{{- if $combined }}
{{- $_ := set $kinds "account" (concat $kinds.account $kinds.schema) }}
{{- $exporter = "account" }}
{{- $protecting = printf "%s && object.metadata.?finalizers != oldObject.metadata.?finalizers" $protecting }}
{{- end }}
{{- /* `freehold claims restore`. No role of the chart has the verb. The field manager prevents accidents with kubectl. */}}
{{- $restoring := "request.?options.?fieldManager.orValue('') == 'freehold-restore' && authorizer.group('freehold.dev').resource('claims').check('restore').allowed()" }}
# Claims decide what is created, altered or dropped, so no ordinary RBAC rule lets users write them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-claims
  labels:
    {{- $labels | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [freehold.dev], apiVersions: ["*"], resources: [claims], operations: [CREATE, UPDATE, DELETE]}
  variables:
    - name: controller
      expression: request.userInfo.username in {{ include "freehold.controllers" . }}
    - name: webhook
      expression: request.userInfo.username in {{ include "freehold.users" (dict "root" . "components" (list "webhook")) }}
    # Velero follows each creation with a patch of managedFields, and fails the restore if that is denied.
    - name: restorer
      expression: >-
        request.userInfo.username in {{ .Values.claimRestorers | default list | toJson }}
        && (request.operation != 'UPDATE' || (object.spec == oldObject.spec
          && ['labels', 'annotations', 'finalizers', 'ownerReferences'].all(
            field, dyn(object.metadata)[?field] == dyn(oldObject.metadata)[?field])))
    # Kubernetes controllers complete foreground deletions and migrate storage versions.
    - name: housekeeping
      expression: >-
        request.operation == 'UPDATE' && request.userInfo.username.startsWith('system:serviceaccount:kube-system:')
        && object.spec == oldObject.spec
    - name: newHolder
      expression: >-
        request.operation == 'CREATE'
        || object.spec.holder.group != oldObject.spec.holder.group
        || object.spec.holder.kind != oldObject.spec.holder.kind
        || object.spec.holder.namespace != oldObject.spec.holder.namespace
        || object.spec.holder.name != oldObject.spec.holder.name
    - name: claim
      expression: "request.operation == 'DELETE' ? oldObject : object"
    # Only controllers write any other field. Of those, retention and suspended outlast a change of holder.
    - name: blank
      expression: >-
        dyn(variables.claim.spec).all(field, field in ['identity', 'holder', 'reservation']
          || (field in ['object', 'attachment', 'postgres']
            && dyn(variables.claim.spec)[field].map(part, part) in [['retention'], ['suspended']]))
    - name: kept
      expression: >-
        dyn(object.spec).all(field, field == 'holder' || dyn(object.spec)[?field] == dyn(oldObject.spec)[?field])
        && dyn(oldObject.spec).all(field, field in dyn(object.spec))
    - name: carriedOver
      expression: >-
        [['postgres', 'retention'], ['object', 'suspended'], ['attachment', 'suspended']].all(path,
          request.operation == 'CREATE' ? !(path[0] in dyn(object.spec))
          : dyn(object.spec)[?path[0]][?path[1]] == dyn(oldObject.spec)[?path[0]][?path[1]])
    - name: released
      expression: request.operation == 'UPDATE' && has(oldObject.spec.released)
    # `freehold claims transfer`. A user who may delete the claim can already let another namespace adopt the object.
    - name: transfer
      expression: >-
        variables.released && has(object.spec.released)
        && [[object.spec, oldObject.spec], [oldObject.spec, object.spec]].all(pair,
          dyn(pair[0]).all(field, field == 'released' || dyn(pair[0])[?field] == dyn(pair[1])[?field])
          && dyn(pair[0].released).all(
            field, field == 'transferTo' || dyn(pair[0].released)[?field] == dyn(pair[1].released)[?field]))
        && ['labels', 'annotations', 'finalizers', 'ownerReferences'].all(
          field, dyn(object.metadata)[?field] == dyn(oldObject.metadata)[?field])
        && authorizer.requestResource.check('delete').allowed()
    # The kinds that the requesting controller reconciles. Empty for any other user.
    - name: kinds
      expression: >-
        {{- range $domain, $names := $kinds }}
        request.userInfo.username == '{{ $user }}{{ $domain }}' ? {{ toJson $names }} :
        {{- end }}
        []
    - name: account
      expression: request.userInfo.username == '{{ $user }}account'
    - name: mayOwnObject
      expression: >-
        ['script', 'rename', 'pointer'].exists(field, field in dyn(oldObject.spec))
        || ['object', 'attachment', 'grant', 'postgres'].exists(field, field in dyn(oldObject.spec) && (
          ['proof', 'intent', 'pending', 'creatingSince', 'dropping'].exists(part, part in dyn(oldObject.spec)[field])
          || dyn(oldObject.spec)[field].?createAttempt.?pendingSince.hasValue()))
    # The account controller garbage-collects unused claims, and the Released claims of Snowflake objects that are gone.
    - name: collected
      expression: >-
        variables.account && request.operation == 'DELETE' && (!variables.mayOwnObject
          || (has(oldObject.spec.released) && oldObject.spec.holder.group == 'snowflake.freehold.dev'))
    # The only object that two domains claim: a new Database holds its schema PUBLIC while it drops it.
    - name: publicSchema
      expression: >-
        oldObject.spec.identity.namespaceClass == 'SCHEMA' && oldObject.spec.identity.fqn.endsWith('."PUBLIC"')
        && (variables.account
          ? request.operation == 'UPDATE' && variables.blank && !variables.released
          : 'Schema' in variables.kinds && !variables.mayOwnObject)
  validations:
    - expression: >-
        variables.controller || variables.webhook || request.operation == 'DELETE'
        || variables.restorer || variables.housekeeping || variables.transfer
        || ({{ $restoring }})
      message: only Freehold can write claims; to take over a claimed object, ask its owner to delete the resource that holds the claim
      reason: Forbidden
    - expression: "!variables.webhook || request.operation == 'DELETE' || variables.carriedOver"
      message: the webhook cannot write retention or suspended
      reason: Forbidden
    - expression: >-
        !variables.webhook || request.operation == 'DELETE' || variables.released
        || (variables.newHolder ? variables.blank : variables.kept)
      message: the webhook can write only the holder; it must clear ownership and the other records when, and only when, it changes the holder
      reason: Forbidden
    - expression: >-
        !variables.webhook || !variables.released
        || (variables.kept && ['group', 'kind', 'namespace'].all(
          field, dyn(object.spec.holder)[field] == dyn(oldObject.spec.holder)[field]))
      message: the webhook can only reserve a Released claim for a resource of the same kind and namespace
      reason: Forbidden
    # A claim that was cleared or transferred has a generation above 1.
    - expression: >-
        !variables.webhook || request.operation != 'DELETE'
        || (variables.blank && oldObject.metadata.generation == 1)
      message: the webhook can delete only an unmodified claim that records nothing but its holder
      reason: Forbidden
    # The garbage collector would delete a claim whose owner is missing. A finalizer would keep a deleted claim.
    - expression: >-
        !variables.webhook || request.operation == 'DELETE'
        || !(has(object.metadata.ownerReferences) || has(object.metadata.finalizers))
      message: the webhook cannot set ownerReferences or finalizers on a claim
      reason: Forbidden
    # A rename needs no exception, because each domain moves its own claims.
    - expression: >-
        size(variables.kinds) == 0
        || ((request.operation == 'DELETE' || object.spec.holder.kind in variables.kinds)
          && (request.operation == 'CREATE' || oldObject.spec.holder.kind in variables.kinds
            || variables.collected || variables.publicSchema))
      message: a controller can write only the claims of the kinds that it reconciles
      reason: Forbidden
    # The account key of a PostgreSQL database or role is the namespace/name/UID of its PostgresCluster.
    - expression: >-
        size(variables.kinds) == 0 || request.operation == 'DELETE'
        || (request.userInfo.username == '{{ $user }}postgres') == (object.spec.identity.account.key.contains('/')
          || object.spec.identity.namespaceClass == 'POSTGRESCLUSTER')
      message: only the postgres controller can claim PostgreSQL objects, and it cannot claim other objects
      reason: Forbidden
---
# Identities are computed from status.account. A user who could write it could claim names in any account.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-accounts
  labels:
    {{- $labels | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [snowflake.freehold.dev]
        apiVersions: ["*"]
        resources: [providerconfigs/status]
        operations: [UPDATE]
  validations:
    - expression: >-
        request.userInfo.username in {{ include "freehold.users" (dict "root" . "components" (list "account")) }}
        || object.?status.?account == oldObject.?status.?account
        || ({{ $restoring }})
      message: only Freehold's account controller can write status.account, which it verifies by logging in
      reason: Forbidden
    - expression: >-
        !(request.userInfo.username in {{ include "freehold.controllers" . }})
        || request.userInfo.username in {{ include "freehold.users" (dict "root" . "components" (list "account")) }}
        || (object.?status.orValue({}).all(field, field in ['recentDrops', 'initialValues']
              || object.status[?field] == oldObject.?status[?field])
            && oldObject.?status.orValue({}).all(field, field in ['recentDrops', 'initialValues']
              || field in object.?status.orValue({})))
      message: >-
        controllers other than the account controller can write only status.recentDrops and status.initialValues
        of a ProviderConfig
      reason: Forbidden
    - expression: >-
        request.userInfo.username in {{ include "freehold.users" (dict "root" . "components" (list "account")) }}
        || (object.?status.?role == oldObject.?status.?role
            && object.?status.?privilegedRoles == oldObject.?status.?privilegedRoles)
      message: only Freehold's account controller can write status.role and status.privilegedRoles
      reason: Forbidden
---
# A Lease with one of these names makes the controllers wait for another release. Any namespace editor can write Leases,
# so require a permission that every release has and tenants lack.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-leases
  labels:
    {{- $labels | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [{{ .Release.Namespace | quote }}]}
    resourceRules:
      - apiGroups: [coordination.k8s.io]
        apiVersions: ["*"]
        resources: [leases]
        resourceNames: [freehold-account, freehold-schema, freehold-postgres]
        operations: [CREATE, UPDATE]
  validations:
    - expression: authorizer.group('freehold.dev').resource('claims').check('update').allowed()
      message: this Lease name is reserved, because it would stop Freehold's controllers cluster-wide; use another name
      reason: Forbidden
---
# A controller that could write the Leases of another one could stop it, or make two replicas reconcile one resource.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-shards
  labels:
    {{- $labels | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ .Release.Namespace | quote }}}
    resourceRules:
      - {apiGroups: [coordination.k8s.io], apiVersions: ["*"], resources: [leases], operations: [CREATE, UPDATE, DELETE]}
  matchConditions:
    - name: controller
      expression: request.userInfo.username in {{ $controllers }}
  variables:
    - name: metadata
      expression: "request.operation == 'DELETE' ? oldObject.metadata : object.metadata"
    # The controller as which the user writes this Lease.
    - name: own
      expression: >-
        {{- if $combined }}
        request.userInfo.username == '{{ $user }}account' && variables.metadata.name.startsWith('freehold-schema')
        ? 'freehold-schema' :
        {{- end }}
        'freehold-' + request.userInfo.username.substring({{ len $user }})
  validations:
    # The two Snowflake controllers share the Leases that serve as locks.
    - expression: >-
        variables.metadata.?labels[?'freehold.dev/controller'].orValue(variables.own) == variables.own
        && (variables.metadata.name.startsWith(variables.own) || (variables.own != 'freehold-postgres'
          && !['freehold-account', 'freehold-schema', 'freehold-postgres'].exists(
            name, variables.metadata.name.startsWith(name))))
      message: a controller cannot write the Leases of another controller
      reason: Forbidden
    - expression: >-
        variables.own != 'freehold-postgres' || request.operation == 'DELETE'
        || !object.metadata.?annotations[?'freehold.dev/rate-shares'].hasValue()
      message: the postgres controller cannot take a share of a Snowflake rate limit
      reason: Forbidden
---
# RBAC cannot limit a patch to finalizers. The webhook does not check the requests of controllers.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-finalizers
  labels:
    {{- $labels | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [snowflake.freehold.dev, postgres.freehold.dev], apiVersions: ["*"], resources: ["*"], operations: [UPDATE]}
      - {apiGroups: [freehold.dev], apiVersions: ["*"], resources: [fieldexports], operations: [UPDATE]}
      - {apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: [UPDATE]}
      - apiGroups: [rbac.authorization.k8s.io]
        apiVersions: [v1]
        resources: [rolebindings]
        resourceNames: [freehold-secrets]
        operations: [UPDATE]
  matchConditions:
    # The next policy covers the other writes of Secrets.
    - name: controller
      expression: >-
        request.resource.group == ''
        ? {{ $protecting }}
        : request.userInfo.username in {{ $controllers }}
  validations:
    # The generation of a custom resource changes with its spec.
    - expression: >-
        object.metadata.?generation == oldObject.metadata.?generation
        && dyn(object).?data == dyn(oldObject).?data
        && dyn(object).?immutable == dyn(oldObject).?immutable
        && dyn(object).?subjects == dyn(oldObject).?subjects
        && object.metadata.?labels == oldObject.metadata.?labels
        && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
        && object.metadata.?finalizers.orValue([]).filter(name, !name.startsWith('freehold.dev/'))
          == oldObject.metadata.?finalizers.orValue([]).filter(name, !name.startsWith('freehold.dev/'))
        && (object.metadata.?annotations == oldObject.metadata.?annotations
          || [object, oldObject].all(each, each.metadata.?annotations.orValue({}).all(key,
            key in ['freehold.dev/shard', 'freehold.dev/executed']
            || object.metadata.?annotations[?key] == oldObject.metadata.?annotations[?key])))
      message: a controller can change only Freehold's finalizers and the annotations freehold.dev/shard and freehold.dev/executed of this object
      reason: Forbidden
---
# Limits the objects that controllers create: the targets of FieldExports and the children of the PostgreSQL kinds.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-children
  labels:
    {{- $labels | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [secrets, configmaps], operations: [CREATE, UPDATE, DELETE]}
      - {apiGroups: [postgresql.cnpg.io, barmancloud.cnpg.io], apiVersions: ["*"], resources: ["*"], operations: [CREATE, UPDATE]}
  matchConditions:
    # The previous policy covers the finalizers that the account controller sets on Secrets.
    - name: controller
      expression: >-
        request.userInfo.username in {{ $controllers }}
        && !(request.operation == 'UPDATE' && request.resource.resource == 'secrets'
          && {{ $protecting }})
  variables:
    - name: postgres
      expression: request.userInfo.username == '{{ $user }}postgres'
    - name: target
      expression: "request.operation == 'CREATE' ? dyn(object) : dyn(oldObject)"
    - name: manager
      expression: variables.target.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('')
    # The label may have been removed from a child, and the controller then restores it.
    - name: child
      expression: >-
        variables.manager == 'freehold-postgres'
        || variables.target.metadata.?ownerReferences.orValue([]).exists(owner,
          owner.apiVersion.startsWith('postgres.freehold.dev/') || owner.apiVersion.startsWith('freehold.dev/'))
        || variables.target.metadata.?labels[?'freehold.dev/owner-uid'].hasValue()
        || variables.target.metadata.?annotations[?'freehold.dev/retained-from'].hasValue()
    # freehold-secrets also grants patch. Only freehold-exports grants create.
    - name: export
      expression: >-
        request.operation != 'UPDATE' ? variables.manager in ['freehold-fieldexport', 'freehold-credential'] :
        dyn(object).?immutable == dyn(oldObject).?immutable
        && dyn(object).?binaryData == dyn(oldObject).?binaryData
        && object.metadata.?labels == oldObject.metadata.?labels
        && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
        && object.metadata.?finalizers == oldObject.metadata.?finalizers
        && [object, oldObject].all(each, each.metadata.?annotations.orValue({}).all(key,
          key.startsWith('export.freehold.dev/') || key.startsWith('generated.export.freehold.dev/')
          || object.metadata.?annotations[?key] == oldObject.metadata.?annotations[?key]))
        && authorizer.group('').resource(request.resource.resource).namespace(request.namespace).check('create').allowed()
  validations:
    # Kubernetes fills such a Secret with the token of the service account that it names, or accepts it as a login.
    - expression: >-
        !(variables.target.?type.orValue('') in ['kubernetes.io/service-account-token', 'bootstrap.kubernetes.io/token'])
      message: a controller cannot write a Secret that holds a Kubernetes token
      reason: Invalid
    - expression: >-
        variables.postgres
        ? request.resource.group != '' || variables.child
        : request.userInfo.username == '{{ $user }}{{ $exporter }}' && variables.export
      message: a controller can write only the Secrets and ConfigMaps of PostgreSQL resources, and the keys of FieldExports
      reason: Forbidden
    # CloudNativePG runs pods for these objects, and a pod can use any service account of its namespace.
    - expression: >-
        !variables.postgres
        || !(request.namespace.startsWith('kube-') || request.namespace in {{ include "freehold.releaseNamespaces" . }})
      message: the postgres controller cannot write objects in the namespaces of Freehold and Kubernetes; use another namespace
      reason: Forbidden
---
# In selfManaged mode the webhook updates its configuration. With other rules it would receive any object, such as Secrets.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-ca-bundle
  labels:
    {{- $labels | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [admissionregistration.k8s.io]
        apiVersions: [v1]
        resources: [validatingwebhookconfigurations]
        operations: [UPDATE]
  matchConditions:
    - name: webhook
      expression: request.userInfo.username == '{{ $user }}webhook'
  validations:
    - expression: >-
        object.metadata.?labels == oldObject.metadata.?labels
        && object.metadata.?annotations == oldObject.metadata.?annotations
        && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
        && object.metadata.?finalizers == oldObject.metadata.?finalizers
        && size(object.?webhooks.orValue([])) == size(oldObject.?webhooks.orValue([]))
        && object.?webhooks.orValue([]).all(after, oldObject.webhooks.exists(before,
          after.clientConfig.?service == before.clientConfig.?service
          && after.clientConfig.?url == before.clientConfig.?url
          && [dyn(after), dyn(before)].all(each, each.all(field,
            field == 'clientConfig' || dyn(after)[?field] == dyn(before)[?field]))))
      message: the webhook can change only the caBundle of its configuration
      reason: Forbidden
{{- range list "claims" "accounts" "leases" "shards" "finalizers" "children" "ca-bundle" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $fullname }}-{{ . }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  policyName: {{ $fullname }}-{{ . }}
  validationActions: [Deny]
{{- end }}
