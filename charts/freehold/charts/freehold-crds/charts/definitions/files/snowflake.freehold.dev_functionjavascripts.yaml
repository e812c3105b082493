# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: functionjavascripts.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: FunctionJavascript
    listKind: FunctionJavascriptList
    plural: functionjavascripts
    singular: functionjavascript
    shortNames:
    - fjs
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
    - name: DATABASE
      jsonPath: .status.showOutput.catalog_name
      type: string
    - name: SCHEMA
      jsonPath: .status.showOutput.schema_name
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
        description: A function whose source is JavaScript.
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
            description: A function whose source is JavaScript.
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
              databaseName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: 'The database''s stored name. A single part: dots and quotes belong to the name. Can''t be changed.'
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'databaseName can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              databaseRef:
                description: The Database that holds the object, in place of its name. Can't be changed.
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
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'databaseRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              schemaName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: The schema's stored name. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'schemaName can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              schemaRef:
                description: The Schema that holds the object, in place of its name. Can't be changed.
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
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'schemaRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              name:
                description: 'The object''s name as it is stored: case kept, never folded. Can''t be changed.'
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'name can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              arguments:
                items:
                  description: An argument.
                  properties:
                    name:
                      description: Its name as it is stored. SQL sources fold bare words to upper case, so that X is easiest
                        to refer to.
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                    type:
                      description: 'Its data type. Length, precision and scale don''t count: Snowflake leaves them out.'
                      maxLength: 1024
                      minLength: 1
                      type: string
                    defaultValue:
                      maxLength: 4096
                      minLength: 1
                      type: string
                      description: 'Makes it optional: the expression that stands in for it. Texts have their own single quotes.'
                  required:
                  - name
                  - type
                  type: object
                maxItems: 500
                minItems: 1
                type: array
                description: 'The arguments, in order; none by default. Their types tell it from others of its name: with
                  other types it is another one, which takes a resource of its own. A change needs the annotation freehold.dev/force-new:
                  the object is dropped and created again.'
              returns:
                description: 'What comes back: a data type, or TABLE (<column> <type>, ...).'
                maxLength: 65536
                minLength: 1
                type: string
              returnsNotNull:
                type: boolean
                description: Whether it promises never to return NULL. Snowflake trusts the promise.
              nullInputBehavior:
                enum:
                - CALLED ON NULL INPUT
                - RETURNS NULL ON NULL INPUT
                - STRICT
                type: string
                description: 'Whether it is called when an argument is NULL, or NULL comes back at once. STRICT means the
                  latter. A change needs the annotation freehold.dev/force-new: the object is dropped and created again.'
              volatility:
                enum:
                - VOLATILE
                - IMMUTABLE
                type: string
                description: 'Whether equal arguments may give different results. A change needs the annotation freehold.dev/force-new:
                  the object is dropped and created again.'
              logLevel:
                enum:
                - TRACE
                - DEBUG
                - INFO
                - WARN
                - ERROR
                - FATAL
                - 'OFF'
                type: string
                description: Severity from which log messages are kept. Takes effect only with an event table.
              logEventLevel:
                enum:
                - TRACE
                - DEBUG
                - INFO
                - WARN
                - ERROR
                - FATAL
                - 'OFF'
                type: string
                description: Severity from which events are logged.
              metricLevel:
                enum:
                - ALL
                - NONE
                type: string
                description: Whether metrics are collected.
              traceLevel:
                enum:
                - ALWAYS
                - ON_EVENT
                - PROPAGATE
                - 'OFF'
                type: string
                description: When spans are traced. Takes effect only with an event table.
              enableConsoleOutput:
                type: boolean
                description: Whether it may write to the console.
              secure:
                type: boolean
                description: Whether only its owner can read what it does.
              comment:
                maxLength: 1000000
                type: string
                description: A note for people.
              body:
                description: 'The source, which sees each argument by its exact name: X of an argument X.'
                maxLength: 1000000
                minLength: 1
                type: string
            required:
            - name
            - returns
            - body
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.databaseRef) ? 1 : 0) + (has(self.databaseName) ? 1 : 0) == 1'
              message: set exactly one of databaseRef and databaseName
            - rule: '(has(self.schemaRef) ? 1 : 0) + (has(self.schemaName) ? 1 : 0) == 1'
              message: set exactly one of schemaRef and schemaName
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
            - rule: has(self.databaseName) == has(oldSelf.databaseName)
              message: 'databaseName can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .databaseName
            - rule: has(self.databaseRef) == has(oldSelf.databaseRef)
              message: 'databaseRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .databaseRef
            - rule: has(self.schemaName) == has(oldSelf.schemaName)
              message: 'schemaName can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .schemaName
            - rule: has(self.schemaRef) == has(oldSelf.schemaRef)
              message: 'schemaRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .schemaRef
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
