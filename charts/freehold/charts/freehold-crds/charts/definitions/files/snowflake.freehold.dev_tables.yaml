# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tables.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: Table
    listKind: TableList
    plural: tables
    singular: table
    shortNames:
    - tbl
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
      jsonPath: .status.showOutput.database_name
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
        description: 'A table, which is only ever added to: columns and data go when the manifest says so by name.'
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
            description: 'A table, which is only ever added to: columns and data go when the manifest says so by name.'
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
              transient:
                type: boolean
                description: 'Without Fail-safe, and with at most one day of Time Travel. A change needs the annotation freehold.dev/force-new:
                  the object is dropped and created again.'
              columns:
                description: The columns, in the order of their creation; further ones come last. They are added, widened,
                  renamed by previousName and noted on, but a column is dropped only when droppedColumns lists it as well.
                items:
                  description: A column.
                  properties:
                    name:
                      description: 'The column''s name as it is stored: case kept, never folded.'
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                    type:
                      description: 'Its data type, in any spelling that Snowflake takes. It can be widened: a longer text,
                        more digits.'
                      maxLength: 16384
                      minLength: 1
                      type: string
                    nullable:
                      type: boolean
                      description: Whether it takes NULL, which it does by itself unless it belongs to the primary key.
                    default:
                      maxLength: 65536
                      type: string
                      description: 'Value of new rows that give none: an expression. It belongs to the creation of the column.'
                    sequence:
                      maxLength: 1024
                      type: string
                      description: Sequence that gives new rows their value, by its fully-qualified name; another sequence
                        may take its place.
                    sequenceRef:
                      description: The Sequence, in place of its name.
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
                    identity:
                      description: 'Count new rows. Only for whole numbers. A change needs the annotation freehold.dev/force-new:
                        the object is dropped and created again.'
                      properties:
                        start:
                          description: First number.
                          type: integer
                          format: int64
                          default: 1
                        increment:
                          description: Step to the next one; may be negative.
                          type: integer
                          format: int64
                          default: 1
                        order:
                          type: boolean
                          description: Whether numbers grow in the order of insertion. By default as the account's NOORDER_SEQUENCE_AS_DEFAULT
                            says.
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .increment
                        message: increment can't be 0
                        rule: '!has(self.increment) || self.increment != 0'
                    expression:
                      maxLength: 65536
                      type: string
                      description: 'Makes it a virtual column: what it is computed by. A change needs the annotation freehold.dev/force-new:
                        the object is dropped and created again.'
                    collate:
                      maxLength: 256
                      type: string
                      description: 'Collation of a text, such as en-ci. By default that of the table, schema, database or
                        account. A change needs the annotation freehold.dev/force-new: the object is dropped and created again.'
                    comment:
                      maxLength: 1000000
                      type: string
                      description: A note for people.
                    maskingPolicy:
                      description: The masking policy that hides its values.
                      properties:
                        policy:
                          maxLength: 1024
                          minLength: 1
                          type: string
                          description: 'Its fully-qualified name as SQL reads it: DATABASE.SCHEMA.NAME, with parts quoted
                            where they must be.'
                        policyRef:
                          description: The MaskingPolicy, in place of its name.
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
                        using:
                          items:
                            maxLength: 255
                            minLength: 1
                            pattern: ^[^\x00]+$
                            type: string
                          maxItems: 100
                          minItems: 1
                          type: array
                          description: Columns that it is given, the masked one first. By default the masked one alone.
                      type: object
                      x-kubernetes-validations:
                      - message: set exactly one of policy and policyRef
                        rule: '(has(self.policy) ? 1 : 0) + (has(self.policyRef) ? 1 : 0) == 1'
                    projectionPolicy:
                      description: The projection policy that says who may select it.
                      properties:
                        policy:
                          description: 'Its fully-qualified name as SQL reads it: DATABASE.SCHEMA.NAME, with parts quoted
                            where they must be.'
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - policy
                      type: object
                    tags:
                      type: object
                      description: 'Not supported: declare a TagAssociation for each tag value, so that each has one owner.
                        Tag values by tag name.'
                      additionalProperties:
                        type: string
                    previousName:
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                      description: 'Name that it had before: a column of that name is renamed, with its data. Harmless afterwards.'
                  required:
                  - name
                  - type
                  type: object
                  x-kubernetes-validations:
                  - message: set at most one of default, sequence, sequenceRef, identity and expression
                    rule: '(has(self.default) ? 1 : 0) + (has(self.sequence) ? 1 : 0) + (has(self.sequenceRef) ? 1 : 0) +
                      (has(self.identity) ? 1 : 0) + (has(self.expression) ? 1 : 0) <= 1'
                  - fieldPath: .nullable
                    message: 'a virtual column takes NULL: leave nullable out'
                    rule: '!has(self.expression) || !has(self.nullable) || self.nullable'
                  - rule: '!has(self.tags)'
                    message: 'NotSupported: declare a TagAssociation for each tag value, so that each has one owner'
                    fieldPath: .tags
                maxItems: 2000
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              constraints:
                items:
                  description: A constraint. Snowflake enforces NOT NULL and CHECK; keys tell people and the optimizer.
                  properties:
                    name:
                      description: Its name as it is stored.
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                    type:
                      description: What it is.
                      enum:
                      - PrimaryKey
                      - Unique
                      - ForeignKey
                      - Check
                      type: string
                    columns:
                      items:
                        maxLength: 255
                        minLength: 1
                        pattern: ^[^\x00]+$
                        type: string
                      maxItems: 100
                      minItems: 1
                      type: array
                      description: Columns of a key, in its order.
                    foreignKey:
                      description: What a foreign key refers to.
                      properties:
                        table:
                          maxLength: 1024
                          minLength: 1
                          type: string
                          description: 'The table by its fully-qualified name as SQL reads it: DATABASE.SCHEMA.NAME.'
                        tableRef:
                          description: The Table, in place of its name.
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
                        columns:
                          description: Its columns, in the order of those that refer to them.
                          items:
                            maxLength: 255
                            minLength: 1
                            pattern: ^[^\x00]+$
                            type: string
                          maxItems: 100
                          minItems: 1
                          type: array
                      required:
                      - columns
                      type: object
                      x-kubernetes-validations:
                      - message: set exactly one of table and tableRef
                        rule: '(has(self.table) ? 1 : 0) + (has(self.tableRef) ? 1 : 0) == 1'
                    check:
                      maxLength: 65536
                      type: string
                      description: Condition that every row fulfils.
                  required:
                  - name
                  - type
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .check
                    message: check goes with type Check
                    rule: has(self.check) == (self.type == 'Check')
                  - fieldPath: .columns
                    message: keys need columns, type Check has none
                    rule: has(self.columns) == (self.type != 'Check')
                  - fieldPath: .foreignKey
                    message: foreignKey goes with type ForeignKey
                    rule: has(self.foreignKey) == (self.type == 'ForeignKey')
                  - fieldPath: .foreignKey
                    message: a foreign key has as many columns as the key that it refers to
                    rule: '!has(self.foreignKey) || !has(self.columns) || size(self.foreignKey.columns) == size(self.columns)'
                maxItems: 100
                minItems: 1
                type: array
                description: 'Keys and conditions, which are made with the table. A change needs the annotation freehold.dev/force-new:
                  the object is dropped and created again.'
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              clusterBy:
                items:
                  maxLength: 4096
                  minLength: 1
                  type: string
                maxItems: 50
                minItems: 1
                type: array
                description: 'The clustering key: columns or expressions.'
              enableSchemaEvolution:
                type: boolean
                description: Whether loads may add columns and take NOT NULL away. Columns that they added are left alone.
              dataRetentionTimeInDays:
                maximum: 90
                minimum: 0
                type: integer
                description: 'Days that Time Travel reaches back: up to 90; up to 1 on Standard edition and for transient
                  tables.'
                format: int64
              maxDataExtensionTimeInDays:
                maximum: 90
                minimum: 0
                type: integer
                description: Days by which retention may be extended so that streams don't become stale.
                format: int64
              changeTracking:
                type: boolean
                description: Whether changes are kept for streams, which turn it on by themselves.
              defaultDDLCollation:
                maxLength: 256
                type: string
                description: Collation of columns to come. An empty text pins "no collation" against an inherited one.
              rowAccessPolicy:
                description: The row access policy that says who sees which rows.
                properties:
                  policy:
                    maxLength: 1024
                    minLength: 1
                    type: string
                    description: 'Its fully-qualified name as SQL reads it: DATABASE.SCHEMA.NAME, with parts quoted where
                      they must be.'
                  policyRef:
                    description: The RowAccessPolicy, in place of its name.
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
                  columns:
                    description: Columns that it is given, in the order of its arguments.
                    items:
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                    maxItems: 100
                    minItems: 1
                    type: array
                required:
                - columns
                type: object
                x-kubernetes-validations:
                - message: set exactly one of policy and policyRef
                  rule: '(has(self.policy) ? 1 : 0) + (has(self.policyRef) ? 1 : 0) == 1'
              aggregationPolicy:
                description: The aggregation policy that says how rows must be grouped.
                properties:
                  policy:
                    description: 'Its fully-qualified name as SQL reads it: DATABASE.SCHEMA.NAME, with parts quoted where
                      they must be.'
                    maxLength: 1024
                    minLength: 1
                    type: string
                  entityKey:
                    items:
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                    maxItems: 100
                    minItems: 1
                    type: array
                    description: Columns that tell one entity from another.
                required:
                - policy
                type: object
              joinPolicy:
                description: The join policy that says when the table must be joined.
                properties:
                  policy:
                    description: 'Its fully-qualified name as SQL reads it: DATABASE.SCHEMA.NAME, with parts quoted where
                      they must be.'
                    maxLength: 1024
                    minLength: 1
                    type: string
                required:
                - policy
                type: object
              storageLifecyclePolicy:
                description: The storage lifecycle policy that archives or expires rows.
                properties:
                  policy:
                    description: 'Its fully-qualified name as SQL reads it: DATABASE.SCHEMA.NAME, with parts quoted where
                      they must be.'
                    maxLength: 1024
                    minLength: 1
                    type: string
                  columns:
                    description: Columns that it is given, in the order of its arguments.
                    items:
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                    maxItems: 100
                    minItems: 1
                    type: array
                required:
                - policy
                - columns
                type: object
              searchOptimization:
                items:
                  maxLength: 1024
                  minLength: 1
                  type: string
                maxItems: 1000
                type: array
                description: Searches to speed up, each as EQUALITY, SUBSTRING, GEO or FULL_TEXT of a column. Empty means
                  the whole table.
              copyGrants:
                type: boolean
                description: 'Not supported: a table is never replaced, so that its grants stay: leave it out. Keep privileges
                  when the table is replaced.'
              comment:
                maxLength: 1000000
                type: string
                description: A note for people.
              tags:
                type: object
                description: 'Not supported: declare a TagAssociation for each tag value, so that each has one owner. Tag
                  values by tag name.'
                additionalProperties:
                  type: string
              droppedColumns:
                items:
                  maxLength: 255
                  minLength: 1
                  pattern: ^[^\x00]+$
                  type: string
                maxItems: 2000
                minItems: 1
                type: array
                description: Columns that may be dropped, with all data in them, once columns doesn't list them any more.
                x-kubernetes-list-type: set
            required:
            - name
            - columns
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.databaseRef) ? 1 : 0) + (has(self.databaseName) ? 1 : 0) == 1'
              message: set exactly one of databaseRef and databaseName
            - rule: '(has(self.schemaRef) ? 1 : 0) + (has(self.schemaName) ? 1 : 0) == 1'
              message: set exactly one of schemaRef and schemaName
            - rule: '!(has(self.transient) && self.transient) || !has(self.dataRetentionTimeInDays) || self.dataRetentionTimeInDays
                <= 1'
              message: 'a transient object keeps at most 1 day of history: set dataRetentionTimeInDays to 0 or 1'
              fieldPath: .dataRetentionTimeInDays
            - rule: '!has(self.constraints) || self.constraints.filter(c, c.type == ''PrimaryKey'').size() <= 1'
              message: a table has at most one primary key
              fieldPath: .constraints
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
            - rule: '!has(self.copyGrants)'
              message: 'NotSupported: a table is never replaced, so that its grants stay: leave it out'
              fieldPath: .copyGrants
            - rule: '!has(self.tags)'
              message: 'NotSupported: declare a TagAssociation for each tag value, so that each has one owner'
              fieldPath: .tags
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
