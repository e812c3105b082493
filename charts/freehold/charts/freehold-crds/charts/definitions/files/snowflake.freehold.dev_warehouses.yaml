# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: warehouses.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: Warehouse
    listKind: WarehouseList
    plural: warehouses
    singular: warehouse
    shortNames:
    - wh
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
        description: A cluster of compute that runs queries.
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
            description: A cluster of compute that runs queries.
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
                description: 'The warehouse''s name as it is stored: case kept, never folded. Can''t be changed.'
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'name can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              warehouseType:
                enum:
                - STANDARD
                - SNOWPARK-OPTIMIZED
                - ADAPTIVE
                - INTERACTIVE
                type: string
                description: 'What the warehouse is made for. A change suspends it for a moment; no change leads to or from
                  INTERACTIVE. Some changes need the annotation freehold.dev/force-new: the object is dropped and created
                  again.'
              warehouseSize:
                enum:
                - XSMALL
                - SMALL
                - MEDIUM
                - LARGE
                - XLARGE
                - XXLARGE
                - X-Small
                - Small
                - Medium
                - Large
                - X-Large
                - 2X-Large
                - X-SMALL
                - X-LARGE
                - 2X-LARGE
                - X2LARGE
                - 2XLARGE
                - XXXLARGE
                - X4LARGE
                - X5LARGE
                - X6LARGE
                - 3X-Large
                - 4X-Large
                - 5X-Large
                - 6X-Large
                - 3X-LARGE
                - 4X-LARGE
                - 5X-LARGE
                - 6X-LARGE
                - X3LARGE
                - 3XLARGE
                - 4XLARGE
                - 5XLARGE
                - 6XLARGE
                type: string
                description: Compute power that a query gets. All spellings of Snowflake are understood. Removed, the live
                  size stays.
              maxClusterCount:
                maximum: 300
                minimum: 1
                type: integer
                description: Most clusters that run at once; larger sizes have fewer. Needs Enterprise edition.
                format: int64
              minClusterCount:
                maximum: 300
                minimum: 1
                type: integer
                description: Fewest clusters that run while the warehouse does. Needs Enterprise edition.
                format: int64
              scalingPolicy:
                enum:
                - STANDARD
                - ECONOMY
                type: string
                description: Whether clusters start to avoid queues (STANDARD) or to be fully used (ECONOMY).
              autoSuspend:
                minimum: 0
                type: integer
                description: Idle seconds before the warehouse stops. 0 means never; an interactive one takes a day or more.
                format: int64
              autoResume:
                type: boolean
                description: Whether a query starts a suspended warehouse.
              initiallySuspended:
                type: boolean
                description: Create the warehouse suspended. Acts at creation only.
              resourceMonitor:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Resource monitor that watches the credits; setting it needs ACCOUNTADMIN.
              resourceMonitorRef:
                description: ResourceMonitor to assign, in place of its name.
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
              comment:
                maxLength: 1000000
                type: string
                description: A note for people.
              enableQueryAcceleration:
                type: boolean
                description: Whether parts of queries may run on shared compute.
              queryAccelerationMaxScaleFactor:
                maximum: 100
                minimum: 0
                type: integer
                description: Most acceleration as a multiple of the warehouse's size. 0 means no limit.
                format: int64
              resourceConstraint:
                enum:
                - MEMORY_1X
                - MEMORY_1X_x86
                - MEMORY_16X
                - MEMORY_16X_x86
                - MEMORY_64X
                - MEMORY_64X_x86
                type: string
                description: Memory and processor of a Snowpark-optimized warehouse. Each is for certain sizes.
              generation:
                enum:
                - '1'
                - '2'
                type: string
                description: Hardware generation of a standard warehouse.
              maxConcurrencyLevel:
                minimum: 1
                type: integer
                description: Statements that run at once on a cluster before others queue.
                format: int64
              statementQueuedTimeoutInSeconds:
                minimum: 0
                type: integer
                description: Seconds that a statement may queue. 0 means without limit.
                format: int64
              statementTimeoutInSeconds:
                maximum: 604800
                minimum: 0
                type: integer
                description: Seconds that a statement may run. In an interactive warehouse at most 5.
                format: int64
              maxQueryPerformanceLevel:
                enum:
                - XSMALL
                - SMALL
                - MEDIUM
                - LARGE
                - XLARGE
                - XXLARGE
                - XXXLARGE
                - X4LARGE
                type: string
                description: Most compute that a query gets in an adaptive warehouse.
              queryThroughputMultiplier:
                minimum: 0
                type: integer
                description: Throughput of an adaptive warehouse as a multiple, 2 or more. 0 means without limit.
                format: int64
              tables:
                items:
                  maxLength: 1024
                  type: string
                maxItems: 1000
                type: array
                description: Fully-qualified names of the tables that an interactive warehouse serves.
              fallbackWarehouse:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Warehouse that takes the queries which an interactive one can't serve.
              fallbackWarehouseRef:
                description: Warehouse to fall back to, in place of its name.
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
              tags:
                type: object
                description: 'Not supported: declare a TagAssociation for each tag value, so that each has one owner. Tag
                  values by tag name.'
                additionalProperties:
                  type: string
            required:
            - name
            type: object
            x-kubernetes-validations:
            - rule: '!has(self.minClusterCount) || !has(self.maxClusterCount) || self.minClusterCount <= self.maxClusterCount'
              message: minClusterCount must not be greater than maxClusterCount
              fieldPath: .minClusterCount
            - rule: '!has(self.minClusterCount) || self.minClusterCount == 1 || has(self.maxClusterCount)'
              message: minClusterCount above 1 needs maxClusterCount, which is 1 by itself
              fieldPath: .minClusterCount
            - rule: '(has(self.generation) ? 1 : 0) + (has(self.resourceConstraint) ? 1 : 0) <= 1'
              message: set at most one of generation and resourceConstraint
            - rule: '(has(self.resourceMonitor) ? 1 : 0) + (has(self.resourceMonitorRef) ? 1 : 0) <= 1'
              message: set at most one of resourceMonitor and resourceMonitorRef
            - rule: '(has(self.fallbackWarehouse) ? 1 : 0) + (has(self.fallbackWarehouseRef) ? 1 : 0) <= 1'
              message: set at most one of fallbackWarehouse and fallbackWarehouseRef
            - rule: (!has(self.generation)) || (!has(self.warehouseType) || (has(self.warehouseType) && self.warehouseType
                == 'STANDARD'))
              message: generation needs warehouseType STANDARD
              fieldPath: .generation
            - rule: (!has(self.resourceConstraint)) || ((has(self.warehouseType) && self.warehouseType == 'SNOWPARK-OPTIMIZED'))
              message: resourceConstraint needs warehouseType SNOWPARK-OPTIMIZED
              fieldPath: .resourceConstraint
            - rule: (!has(self.maxQueryPerformanceLevel) && !has(self.queryThroughputMultiplier)) || ((has(self.warehouseType)
                && self.warehouseType == 'ADAPTIVE'))
              message: maxQueryPerformanceLevel and queryThroughputMultiplier need warehouseType ADAPTIVE
            - rule: (!has(self.tables) && !has(self.fallbackWarehouse) && !has(self.fallbackWarehouseRef)) || ((has(self.warehouseType)
                && self.warehouseType == 'INTERACTIVE'))
              message: tables and fallbackWarehouse need warehouseType INTERACTIVE
            - rule: (!has(self.warehouseSize) && !has(self.maxClusterCount) && !has(self.minClusterCount) && !has(self.scalingPolicy)
                && !has(self.autoSuspend) && !has(self.autoResume) && !has(self.initiallySuspended) && !has(self.enableQueryAcceleration)
                && !has(self.queryAccelerationMaxScaleFactor) && !has(self.resourceConstraint) && !has(self.generation) &&
                !has(self.maxConcurrencyLevel)) || (!((has(self.warehouseType) && self.warehouseType == 'ADAPTIVE')))
              message: warehouseType ADAPTIVE takes none of warehouseSize, maxClusterCount, minClusterCount, scalingPolicy,
                autoSuspend, autoResume, initiallySuspended, enableQueryAcceleration, queryAccelerationMaxScaleFactor, resourceConstraint,
                generation, maxConcurrencyLevel
            - rule: (!has(self.scalingPolicy) && !has(self.enableQueryAcceleration) && !has(self.queryAccelerationMaxScaleFactor)
                && !has(self.resourceConstraint) && !has(self.generation)) || (!((has(self.warehouseType) && self.warehouseType
                == 'INTERACTIVE')))
              message: warehouseType INTERACTIVE takes none of scalingPolicy, enableQueryAcceleration, queryAccelerationMaxScaleFactor,
                resourceConstraint, generation
            - rule: (!has(self.enableQueryAcceleration)) || (!((has(self.warehouseType) && self.warehouseType == 'SNOWPARK-OPTIMIZED')))
              message: warehouseType SNOWPARK-OPTIMIZED takes none of enableQueryAcceleration
              fieldPath: .enableQueryAcceleration
            - rule: '!has(self.maxClusterCount) || self.maxClusterCount <= 160 || !has(self.warehouseSize) || !(self.warehouseSize
                in [''LARGE'', ''Large''])'
              message: a warehouse of size LARGE has at most 160 clusters
              fieldPath: .maxClusterCount
            - rule: '!has(self.maxClusterCount) || self.maxClusterCount <= 80 || !has(self.warehouseSize) || !(self.warehouseSize
                in [''XLARGE'', ''X-Large'', ''X-LARGE''])'
              message: a warehouse of size XLARGE has at most 80 clusters
              fieldPath: .maxClusterCount
            - rule: '!has(self.maxClusterCount) || self.maxClusterCount <= 40 || !has(self.warehouseSize) || !(self.warehouseSize
                in [''XXLARGE'', ''2X-Large'', ''2X-LARGE'', ''X2LARGE'', ''2XLARGE''])'
              message: a warehouse of size XXLARGE has at most 40 clusters
              fieldPath: .maxClusterCount
            - rule: '!has(self.maxClusterCount) || self.maxClusterCount <= 20 || !has(self.warehouseSize) || !(self.warehouseSize
                in [''XXXLARGE'', ''3X-Large'', ''3X-LARGE'', ''X3LARGE'', ''3XLARGE''])'
              message: a warehouse of size XXXLARGE has at most 20 clusters
              fieldPath: .maxClusterCount
            - rule: '!has(self.maxClusterCount) || self.maxClusterCount <= 10 || !has(self.warehouseSize) || !(self.warehouseSize
                in [''X4LARGE'', ''4X-Large'', ''4X-LARGE'', ''4XLARGE''])'
              message: a warehouse of size X4LARGE has at most 10 clusters
              fieldPath: .maxClusterCount
            - rule: '!has(self.maxClusterCount) || self.maxClusterCount <= 10 || !has(self.warehouseSize) || !(self.warehouseSize
                in [''X5LARGE'', ''5X-Large'', ''5X-LARGE'', ''5XLARGE''])'
              message: a warehouse of size X5LARGE has at most 10 clusters
              fieldPath: .maxClusterCount
            - rule: '!has(self.maxClusterCount) || self.maxClusterCount <= 10 || !has(self.warehouseSize) || !(self.warehouseSize
                in [''X6LARGE'', ''6X-Large'', ''6X-LARGE'', ''6XLARGE''])'
              message: a warehouse of size X6LARGE has at most 10 clusters
              fieldPath: .maxClusterCount
            - rule: '!has(self.resourceConstraint) || self.resourceConstraint != ''MEMORY_1X'' || !has(self.warehouseSize)
                || self.warehouseSize in [''XSMALL'', ''SMALL'', ''MEDIUM'', ''LARGE'', ''XLARGE'', ''XXLARGE'', ''X-Small'',
                ''Small'', ''Medium'', ''Large'', ''X-Large'', ''2X-Large'', ''X-SMALL'', ''X-LARGE'', ''2X-LARGE'', ''X2LARGE'',
                ''2XLARGE'', ''XXXLARGE'', ''X4LARGE'', ''3X-Large'', ''4X-Large'', ''3X-LARGE'', ''4X-LARGE'', ''X3LARGE'',
                ''3XLARGE'', ''4XLARGE'']'
              message: resourceConstraint MEMORY_1X is for sizes from XSMALL to X4LARGE
              fieldPath: .warehouseSize
            - rule: '!has(self.resourceConstraint) || self.resourceConstraint != ''MEMORY_1X_x86'' || !has(self.warehouseSize)
                || self.warehouseSize in [''XSMALL'', ''SMALL'', ''MEDIUM'', ''LARGE'', ''XLARGE'', ''XXLARGE'', ''X-Small'',
                ''Small'', ''Medium'', ''Large'', ''X-Large'', ''2X-Large'', ''X-SMALL'', ''X-LARGE'', ''2X-LARGE'', ''X2LARGE'',
                ''2XLARGE'', ''XXXLARGE'', ''X4LARGE'', ''3X-Large'', ''4X-Large'', ''3X-LARGE'', ''4X-LARGE'', ''X3LARGE'',
                ''3XLARGE'', ''4XLARGE'']'
              message: resourceConstraint MEMORY_1X_x86 is for sizes from XSMALL to X4LARGE
              fieldPath: .warehouseSize
            - rule: '!has(self.resourceConstraint) || self.resourceConstraint != ''MEMORY_16X'' || !has(self.warehouseSize)
                || self.warehouseSize in [''MEDIUM'', ''LARGE'', ''XLARGE'', ''XXLARGE'', ''Medium'', ''Large'', ''X-Large'',
                ''2X-Large'', ''X-LARGE'', ''2X-LARGE'', ''X2LARGE'', ''2XLARGE'', ''XXXLARGE'', ''X4LARGE'', ''X5LARGE'',
                ''X6LARGE'', ''3X-Large'', ''4X-Large'', ''5X-Large'', ''6X-Large'', ''3X-LARGE'', ''4X-LARGE'', ''5X-LARGE'',
                ''6X-LARGE'', ''X3LARGE'', ''3XLARGE'', ''4XLARGE'', ''5XLARGE'', ''6XLARGE'']'
              message: resourceConstraint MEMORY_16X is for sizes from MEDIUM to X6LARGE
              fieldPath: .warehouseSize
            - rule: '!has(self.resourceConstraint) || self.resourceConstraint != ''MEMORY_16X_x86'' || !has(self.warehouseSize)
                || self.warehouseSize in [''MEDIUM'', ''LARGE'', ''XLARGE'', ''XXLARGE'', ''Medium'', ''Large'', ''X-Large'',
                ''2X-Large'', ''X-LARGE'', ''2X-LARGE'', ''X2LARGE'', ''2XLARGE'', ''XXXLARGE'', ''X4LARGE'', ''3X-Large'',
                ''4X-Large'', ''3X-LARGE'', ''4X-LARGE'', ''X3LARGE'', ''3XLARGE'', ''4XLARGE'']'
              message: resourceConstraint MEMORY_16X_x86 is for sizes from MEDIUM to X4LARGE
              fieldPath: .warehouseSize
            - rule: '!has(self.resourceConstraint) || self.resourceConstraint != ''MEMORY_64X'' || !has(self.warehouseSize)
                || self.warehouseSize in [''LARGE'', ''XLARGE'', ''XXLARGE'', ''Large'', ''X-Large'', ''2X-Large'', ''X-LARGE'',
                ''2X-LARGE'', ''X2LARGE'', ''2XLARGE'', ''XXXLARGE'', ''X4LARGE'', ''3X-Large'', ''4X-Large'', ''3X-LARGE'',
                ''4X-LARGE'', ''X3LARGE'', ''3XLARGE'', ''4XLARGE'']'
              message: resourceConstraint MEMORY_64X is for sizes from LARGE to X4LARGE
              fieldPath: .warehouseSize
            - rule: '!has(self.resourceConstraint) || self.resourceConstraint != ''MEMORY_64X_x86'' || !has(self.warehouseSize)
                || self.warehouseSize in [''LARGE'', ''XLARGE'', ''XXLARGE'', ''Large'', ''X-Large'', ''2X-Large'', ''X-LARGE'',
                ''2X-LARGE'', ''X2LARGE'', ''2XLARGE'', ''XXXLARGE'', ''X4LARGE'', ''3X-Large'', ''4X-Large'', ''3X-LARGE'',
                ''4X-LARGE'', ''X3LARGE'', ''3XLARGE'', ''4XLARGE'']'
              message: resourceConstraint MEMORY_64X_x86 is for sizes from LARGE to X4LARGE
              fieldPath: .warehouseSize
            - rule: '!has(self.warehouseSize) || !(self.warehouseSize in [''X5LARGE'', ''X6LARGE'', ''5X-Large'', ''6X-Large'',
                ''5X-LARGE'', ''6X-LARGE'', ''5XLARGE'', ''6XLARGE'']) || !(has(self.generation) && self.generation == ''2'')
                && !((has(self.warehouseType) && self.warehouseType == ''INTERACTIVE''))'
              message: X5LARGE and X6LARGE go neither with generation 2 nor with warehouseType INTERACTIVE
              fieldPath: .warehouseSize
            - rule: '!has(self.queryThroughputMultiplier) || self.queryThroughputMultiplier != 1'
              message: queryThroughputMultiplier is 2 or more, or 0 for no limit
              fieldPath: .queryThroughputMultiplier
            - rule: '!((has(self.warehouseType) && self.warehouseType == ''INTERACTIVE'')) || !has(self.autoSuspend) || self.autoSuspend
                == 0 || self.autoSuspend >= 86400'
              message: 'an interactive warehouse stops after 86400 idle seconds at the soonest: set autoSuspend to that, or
                to 0'
              fieldPath: .autoSuspend
            - rule: '!((has(self.warehouseType) && self.warehouseType == ''INTERACTIVE'')) || !has(self.statementTimeoutInSeconds)
                || (self.statementTimeoutInSeconds >= 1 && self.statementTimeoutInSeconds <= 5)'
              message: 'statements run for at most 5 seconds in an interactive warehouse: set that, or less'
              fieldPath: .statementTimeoutInSeconds
            - rule: '!((has(self.warehouseType) && self.warehouseType == ''INTERACTIVE'')) || !has(self.maxClusterCount) ||
                self.maxClusterCount <= 10'
              message: an interactive warehouse has at most 10 clusters
              fieldPath: .maxClusterCount
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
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
