# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: sqlstatements.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: SQLStatement
    listKind: SQLStatementList
    plural: sqlstatements
    singular: sqlstatement
    shortNames:
    - sqlstmt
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
    - name: RUN
      jsonPath: .status.statementsRun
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
        description: SQL that is run once, with a way to undo it and to see whether its effect is there; for what no kind
          makes.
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
            description: SQL that is run once, with a way to undo it and to see whether its effect is there; for what no kind
              makes.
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
              execute:
                description: The statements, run in their order, each once. Another text is refused once they have run, unless
                  the annotation freehold.dev/force-new orders to run `revert` and then that.
                maxLength: 100000
                minLength: 1
                type: string
              revert:
                maxLength: 100000
                minLength: 1
                type: string
                description: 'Statements that undo it: run when the resource is deleted, or before another text. Without them
                  nothing is undone. They may change at any time.'
              observe:
                maxLength: 100000
                minLength: 1
                type: string
                description: One statement that only reads, and has rows while the effect is there. It decides whether anything
                  is run.
              observeExpect:
                items:
                  description: What a column holds.
                  properties:
                    column:
                      description: Name of the column, in whatever case.
                      maxLength: 255
                      minLength: 1
                      type: string
                    value:
                      description: Its value as text, in whatever case. Empty stands for NULL, too.
                      maxLength: 4096
                      type: string
                  required:
                  - column
                  - value
                  type: object
                maxItems: 100
                type: array
                description: What one of these rows must hold, all of it; by default any row will do.
              update:
                maxLength: 100000
                minLength: 1
                type: string
                description: Statements that are run when `observe` has rows, but none of them holds what is expected. Without
                  them that is only told.
              idempotent:
                description: Whether the statements may be run twice. Only then are they when it isn't known whether they
                  have run, and when their effect has disappeared without vanishedPolicy saying so.
                type: boolean
                default: false
              dangerousAllowDestructive:
                description: 'Needed for statements in `execute` and `update` that may lose something: DROP, TRUNCATE, DELETE,
                  REMOVE, CREATE OR REPLACE, INSERT OVERWRITE, EXECUTE IMMEDIATE.'
                type: boolean
                default: false
              context:
                description: Database, schema and warehouse of the session.
                properties:
                  database:
                    maxLength: 255
                    minLength: 1
                    pattern: ^[^\x00]+$
                    type: string
                    description: Database of the session.
                  schema:
                    maxLength: 255
                    minLength: 1
                    pattern: ^[^\x00]+$
                    type: string
                    description: Schema of the session, in that database.
                  warehouse:
                    maxLength: 255
                    minLength: 1
                    pattern: ^[^\x00]+$
                    type: string
                    description: Warehouse of the session; by default the ProviderConfig's.
                type: object
              timeoutSeconds:
                maximum: 540
                minimum: 1
                type: integer
                description: Time limit of each statement; by default the installation's, 60. What takes longer is a task's
                  work.
                format: int64
              secretParameters:
                items:
                  description: A value from a Secret.
                  properties:
                    name:
                      description: Name of the Secret.
                      maxLength: 253
                      minLength: 1
                      type: string
                    key:
                      description: Key in it.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                  - name
                  - key
                  type: object
                type: array
                description: 'Not supported: Snowflake tells the values of bind variables to all who log in as the same user
                  (BIND_VALUES): leave it out, and send what holds a secret by hand. Values from Secrets for the statements.'
            required:
            - execute
            type: object
            x-kubernetes-validations:
            - rule: '!has(self.observeExpect) || has(self.observe)'
              message: observeExpect needs observe
              fieldPath: .observeExpect
            - rule: '!has(self.update) || has(self.observe)'
              message: update needs observe, to tell when to run it
              fieldPath: .update
            - rule: '!has(self.context) || !has(self.context.schema) || has(self.context.database)'
              message: context.schema needs context.database
              fieldPath: .context
            - rule: '!self.managementPolicies.observeOnly || has(self.observe)'
              message: managementPolicies.observeOnly needs observe
              fieldPath: .observe
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
            - rule: '!has(self.secretParameters)'
              message: 'NotSupported: Snowflake tells the values of bind variables to all who log in as the same user (BIND_VALUES):
                leave it out, and send what holds a secret by hand'
              fieldPath: .secretParameters
          status:
            description: What has been run. The statements themselves, and what they answer, are told nowhere.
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
              account:
                type: string
                description: The account that they run in, as ORGANIZATION.ACCOUNT.
              executeHash:
                type: string
                description: Hash of the text that has run.
              statementsRun:
                type: string
                description: How many of its statements have run, as in `2 of 3`.
              observeResult:
                description: What `observe` showed last.
                properties:
                  rowCount:
                    description: Rows; at most 10000 are counted.
                    type: integer
                    format: int64
                  matched:
                    description: Whether the effect is there.
                    type: boolean
                required:
                - rowCount
                - matched
                type: object
              plan:
                items:
                  type: string
                type: array
                description: What would be run if the controllers didn't run in mode ReadOnly.
            type: object
            default:
              observedGeneration: -1
