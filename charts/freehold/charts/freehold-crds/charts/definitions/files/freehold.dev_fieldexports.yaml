# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: fieldexports.freehold.dev
spec:
  group: freehold.dev
  scope: Namespaced
  names:
    kind: FieldExport
    listKind: FieldExportList
    plural: fieldexports
    singular: fieldexport
    shortNames:
    - fexp
    categories:
    - freehold
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: READY
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      type: string
    - name: KIND
      jsonPath: .spec.from.resource.kind
      type: string
    - name: RESOURCE
      jsonPath: .spec.from.resource.name
      type: string
    - name: PATH
      jsonPath: .spec.from.path
      type: string
      priority: 1
    - name: TARGET
      jsonPath: .status.target
      type: string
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
        description: One value of a resource's status, kept up to date in a key of a ConfigMap or Secret for those who need
          it.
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
            description: One value of a resource's status, kept up to date in a key of a ConfigMap or Secret for those who
              need it.
            properties:
              from:
                description: The value.
                properties:
                  resource:
                    description: The resource.
                    properties:
                      kind:
                        description: Kind of the resource. Can't be changed.
                        enum:
                        - AccountRole
                        - AccountRoleAssignment
                        - Alert
                        - Database
                        - DatabaseRole
                        - DatabaseRoleAssignment
                        - ExternalStage
                        - FileFormat
                        - FunctionJavascript
                        - FunctionPython
                        - FunctionSQL
                        - GrantOwnership
                        - GrantPrivilegesToAccountRole
                        - GrantPrivilegesToDatabaseRole
                        - GrantPrivilegesToShare
                        - InternalStage
                        - MaskingPolicy
                        - MaskingPolicyApplication
                        - NetworkPolicy
                        - NetworkPolicyAttachment
                        - NetworkRule
                        - ProcedureSQL
                        - ResourceMonitor
                        - RowAccessPolicy
                        - Schema
                        - SecondaryDatabase
                        - Sequence
                        - Share
                        - SharedDatabase
                        - StorageIntegrationAWS
                        - StreamOnTable
                        - Streamlit
                        - Table
                        - TableConstraint
                        - Tag
                        - TagAssociation
                        - Task
                        - User
                        - View
                        - Warehouse
                        type: string
                        x-kubernetes-validations:
                        - rule: self == oldSelf
                          message: 'kind can''t be changed: it is part of what the object is; make another resource, and delete
                            this one when it isn''t needed'
                      name:
                        description: Name of the resource. Can't be changed.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: self == oldSelf
                          message: 'name can''t be changed: it is part of what the object is; make another resource, and delete
                            this one when it isn''t needed'
                    required:
                    - kind
                    - name
                    type: object
                  path:
                    description: 'Field of its status, names with dots between them: `.status.showOutput.name`. What is no
                      text is exported as JSON; an item of a list can''t be named.'
                    maxLength: 255
                    pattern: ^\.status\.[^.\[]+(\.[^.\[]+)*$
                    type: string
                required:
                - resource
                - path
                type: object
              to:
                description: The place.
                properties:
                  kind:
                    description: ConfigMap or Secret. Sensitive fields go to Secrets alone. Can't be changed.
                    enum:
                    - ConfigMap
                    - Secret
                    type: string
                    x-kubernetes-validations:
                    - rule: self == oldSelf
                      message: 'kind can''t be changed: it is part of what the object is; make another resource, and delete
                        this one when it isn''t needed'
                  name:
                    description: Its name. It is made if there is none, and goes with the last key if it was made so. Can't
                      be changed.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: self == oldSelf
                      message: 'name can''t be changed: it is part of what the object is; make another resource, and delete
                        this one when it isn''t needed'
                  key:
                    description: Key in its data. One that is there already is left alone. Can't be changed.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[-._a-zA-Z0-9]+$
                    type: string
                    x-kubernetes-validations:
                    - rule: self == oldSelf
                      message: 'key can''t be changed: it is part of what the object is; make another resource, and delete
                        this one when it isn''t needed'
                required:
                - kind
                - name
                - key
                type: object
              refreshInterval:
                description: Time between looks at the place; the value itself is followed at once. 10s to 24h.
                maxLength: 7
                pattern: ^[0-9]+(s|m|h)$
                type: string
                default: 2m
            required:
            - from
            - to
            type: object
            x-kubernetes-validations:
            - rule: '!has(self.refreshInterval) || duration(self.refreshInterval) >= duration(''10s'') && duration(self.refreshInterval)
                <= duration(''24h'')'
              message: refreshInterval must be from 10s to 24h
              fieldPath: .refreshInterval
          status:
            description: What was exported last.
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
              lastExportedValueHash:
                type: string
                description: sha256 of the value, in hex.
              target:
                type: string
                description: 'The place, once something is to be written there: kind, name and key.'
            type: object
            default:
              observedGeneration: -1
