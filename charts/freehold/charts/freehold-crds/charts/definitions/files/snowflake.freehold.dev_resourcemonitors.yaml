# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: resourcemonitors.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: ResourceMonitor
    listKind: ResourceMonitorList
    plural: resourcemonitors
    singular: resourcemonitor
    categories:
    - freehold
    - snowflake
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: READY
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      type: string
    - name: SYNCED
      jsonPath: .status.conditions[?(@.type=="Synced")].status
      type: string
    - name: SNOWFLAKE-NAME
      jsonPath: .spec.name
      type: string
    - name: PROVIDER
      jsonPath: .spec.providerRef.name
      type: string
      priority: 1
    - name: REASON
      jsonPath: .status.conditions[?(@.type=="Synced")].reason
      type: string
    - name: MESSAGE
      jsonPath: .status.conditions[?(@.type=="Synced")].message
      type: string
      priority: 1
    - name: AGE
      jsonPath: .metadata.creationTimestamp
      type: date
    subresources:
      status: {}
    schema:
      openAPIV3Schema:
        type: object
        description: A limit of the credits that warehouses or the account use, and what is done when it is reached.
        required:
        - spec
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            description: A limit of the credits that warehouses or the account use, and what is done when it is reached.
            properties:
              providerRef:
                description: The account and credentials to work with.
                properties:
                  name:
                    description: Name of the ProviderConfig.
                    maxLength: 253
                    minLength: 1
                    type: string
                    default: default
                  namespace:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Its namespace, which must allow this one; by default that of the resource.
                type: object
                default:
                  name: default
              useRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Role that owns and changes the object; the ProviderConfig must allow it. By default the ProviderConfig's
                  role. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'useRole can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              deletionPolicy:
                enum:
                - Delete
                - Orphan
                type: string
                description: What happens to the object when the resource is deleted. By default Delete, but an adopted object
                  that holds data is dropped only when Delete is written out.
              vanishedPolicy:
                enum:
                - Stop
                - Recreate
                type: string
                description: What to do when the object has disappeared. By default Stop where it holds data, else Recreate.
              paused:
                description: Send nothing to Snowflake, not even a DROP, until this is false again.
                type: boolean
                default: false
              managementPolicies:
                description: Adoption, drift, observation and how updates are sent.
                properties:
                  adoptionPolicy:
                    description: 'What to do when the object exists already and isn''t ours: take it over, or leave it alone
                      and say so.'
                    enum:
                    - adopt
                    - fail-if-exists
                    type: string
                    default: fail-if-exists
                  driftPolicy:
                    description: 'What to do when the object was changed from outside: change it back, or only report it.'
                    enum:
                    - correct
                    - detect-only
                    type: string
                    default: correct
                  observeOnly:
                    description: 'Only watch the object: nothing is claimed, created, altered or dropped.'
                    type: boolean
                    default: false
                  createOrAlter:
                    type: boolean
                    description: Update the object by one CREATE OR ALTER instead of ALTER, where the account has that and
                      nothing that the spec doesn't set would be lost by it. By default false.
                type: object
                default:
                  adoptionPolicy: fail-if-exists
                  driftPolicy: correct
                  observeOnly: false
              name:
                description: 'The monitor''s name as it is stored: case kept, never folded. Can''t be changed.'
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'name can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              creditQuota:
                minimum: 1
                type: integer
                description: Credits of an interval. Without it there is no limit.
                format: int64
              frequency:
                enum:
                - MONTHLY
                - DAILY
                - WEEKLY
                - YEARLY
                - NEVER
                type: string
                description: How often the used credits go back to 0, which is at 00:00 UTC; by itself at the start of each
                  month. Removed, the live schedule stays.
              startTimestamp:
                maxLength: 16
                pattern: ^(IMMEDIATELY|[0-9]{4}-[0-9]{2}-[0-9]{2} [0-9]{2}:[0-9]{2})$
                type: string
                description: 'When the first interval begins: YYYY-MM-DD HH:MI in UTC, a time to come, or IMMEDIATELY. It
                  is sent when it or frequency changes, and then the used credits may go back to 0.'
              endTimestamp:
                maxLength: 16
                pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2} [0-9]{2}:[0-9]{2}$
                type: string
                description: 'When the warehouses are suspended, whatever they have used: YYYY-MM-DD HH:MI in UTC.'
              notifyUsers:
                items:
                  maxLength: 255
                  minLength: 1
                  pattern: ^[^\x00]+$
                  type: string
                maxItems: 100
                type: array
                description: 'Users that are told by e-mail, at an address that they have verified; at most 5 that are no
                  administrators. For warehouses only: a monitor of the account tells administrators alone.'
              notifyUserRefs:
                items:
                  description: Another resource of Freehold.
                  properties:
                    name:
                      description: Name of the resource.
                      maxLength: 253
                      minLength: 1
                      type: string
                    namespace:
                      maxLength: 253
                      minLength: 1
                      type: string
                      description: Its namespace; by default that of the referring resource.
                  required:
                  - name
                  type: object
                maxItems: 100
                type: array
                description: The Users to tell, in place of their names.
              triggers:
                items:
                  description: What is done once a part of the quota is used.
                  properties:
                    threshold:
                      description: Percent of creditQuota; more than 100 is possible.
                      maximum: 1000000
                      minimum: 1
                      type: integer
                      format: int64
                    action:
                      description: Send a notification; also suspend the warehouses once their statements are done; or at
                        once.
                      enum:
                      - NOTIFY
                      - SUSPEND
                      - SUSPEND_IMMEDIATE
                      type: string
                  required:
                  - threshold
                  - action
                  type: object
                maxItems: 7
                minItems: 1
                type: array
                description: 'What is done at which part of creditQuota: at most 5 times NOTIFY, once SUSPEND and once SUSPEND_IMMEDIATE.
                  Some changes need the annotation freehold.dev/force-new: the object is dropped and created again.'
            required:
            - name
            type: object
            x-kubernetes-validations:
            - rule: has(self.frequency) == has(self.startTimestamp)
              message: set frequency and startTimestamp together, or neither
            - rule: '!has(self.startTimestamp) || !has(self.endTimestamp) || self.startTimestamp == ''IMMEDIATELY'' || self.startTimestamp
                < self.endTimestamp'
              message: endTimestamp must be later than startTimestamp
              fieldPath: .endTimestamp
            - rule: '(has(self.notifyUsers) ? 1 : 0) + (has(self.notifyUserRefs) ? 1 : 0) <= 1'
              message: set at most one of notifyUsers and notifyUserRefs
            - rule: (!has(self.triggers)) || (has(self.creditQuota))
              message: 'triggers are percentages of creditQuota: set it, too'
              fieldPath: .triggers
            - rule: '!has(self.triggers) || self.triggers.filter(each, each.action == ''NOTIFY'').size() <= 5'
              message: triggers holds NOTIFY at most 5 times
              fieldPath: .triggers
            - rule: '!has(self.triggers) || self.triggers.filter(each, each.action == ''SUSPEND'').size() <= 1'
              message: triggers holds SUSPEND at most once
              fieldPath: .triggers
            - rule: '!has(self.triggers) || self.triggers.filter(each, each.action == ''SUSPEND_IMMEDIATE'').size() <= 1'
              message: triggers holds SUSPEND_IMMEDIATE at most once
              fieldPath: .triggers
            - rule: '!has(self.triggers) || self.triggers.all(each, self.triggers.exists_one(other, other == each))'
              message: triggers names one threshold for an action twice
              fieldPath: .triggers
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
          status:
            description: What was last seen and done.
            properties:
              observedGeneration:
                type: integer
                description: Generation of the spec that the conditions speak of.
                format: int64
              conditions:
                items:
                  description: One aspect of the state, in the form of all Kubernetes conditions.
                  properties:
                    type:
                      description: The aspect, such as Ready.
                      maxLength: 316
                      type: string
                    status:
                      description: Whether it holds.
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      type: string
                    reason:
                      description: Why, in one word for programs.
                      maxLength: 1024
                      type: string
                    message:
                      description: Why, and what to do next, for people.
                      maxLength: 32768
                      type: string
                    lastTransitionTime:
                      description: When status was last another one.
                      format: date-time
                      type: string
                    observedGeneration:
                      type: integer
                      description: The generation of the manifest that it speaks of.
                      format: int64
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                  type: object
                type: array
                description: 'Ready: the object is as declared. Synced: the last reconcile did what it had to.'
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              fullyQualifiedName:
                type: string
                description: The object in SQL.
              account:
                type: string
                description: The account that it lives in, as ORGANIZATION.ACCOUNT.
              lastAppliedSpecHash:
                type: string
                description: Hash of all fields whose values were applied last.
              trackedParameters:
                type: object
                description: Fields that were sent to Snowflake, which are reset when they leave the spec. Each has a short
                  hash of the value that was applied last, which tells drift from a change of the spec; it is empty before
                  that value was seen.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              plan:
                items:
                  type: string
                type: array
                description: Statements that would be sent if the controllers didn't run in mode ReadOnly.
              showOutput:
                type: object
                description: Stable columns of the object's row in SHOW.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              parameters:
                type: object
                description: Effective values of fields that the spec leaves alone, as the last look at all of the object
                  found them.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              outputs:
                type: object
                description: What Snowflake has made for the object and others need to know, such as whom a cloud has to trust.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              lastHandledReconcileNow:
                type: string
                description: Value of the annotation freehold.dev/reconcile-now that was answered last.
            type: object
            default:
              observedGeneration: -1
