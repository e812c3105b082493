# Written by `python -m release.compatibility --refresh`; never edited by hand.
spec:
  group: snowflake.freehold.dev
  names:
    categories: [freehold, snowflake]
    kind: GrantPrivilegesToShare
    listKind: GrantPrivilegesToShareList
    plural: grantprivilegestoshares
    shortNames: [gps]
    singular: grantprivilegestoshare
  scope: Namespaced
  versions:
  - name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          metadata: {type: object}
          spec:
            properties:
              deletionPolicy:
                enum: [Delete, Orphan]
                type: string
              managementPolicies:
                default: {adoptionPolicy: fail-if-exists, driftPolicy: correct, observeOnly: false}
                properties:
                  adoptionPolicy:
                    default: fail-if-exists
                    enum: [adopt, fail-if-exists]
                    type: string
                  createOrAlter: {type: boolean}
                  driftPolicy:
                    default: correct
                    enum: [correct, detect-only]
                    type: string
                  missingPolicy:
                    enum: [Stop, Recreate]
                    type: string
                  observeOnly: {default: false, type: boolean}
                type: object
              onAllTablesInSchema:
                maxLength: 1024
                minLength: 1
                type: string
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              onDatabase:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              onDatabaseRef:
                properties:
                  name: {maxLength: 253, minLength: 1, type: string}
                  namespace: {maxLength: 253, minLength: 1, type: string}
                required: [name]
                type: object
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              onFunction:
                type: string
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              onSchema:
                maxLength: 1024
                minLength: 1
                type: string
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              onSchemaRef:
                properties:
                  name: {maxLength: 253, minLength: 1, type: string}
                  namespace: {maxLength: 253, minLength: 1, type: string}
                required: [name]
                type: object
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              onTable:
                maxLength: 1024
                minLength: 1
                type: string
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              onTableRef:
                properties:
                  name: {maxLength: 253, minLength: 1, type: string}
                  namespace: {maxLength: 253, minLength: 1, type: string}
                required: [name]
                type: object
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              onTag:
                maxLength: 1024
                minLength: 1
                type: string
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              onTagRef:
                properties:
                  name: {maxLength: 253, minLength: 1, type: string}
                  namespace: {maxLength: 253, minLength: 1, type: string}
                required: [name]
                type: object
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              onView:
                maxLength: 1024
                minLength: 1
                type: string
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              onViewRef:
                properties:
                  name: {maxLength: 253, minLength: 1, type: string}
                  namespace: {maxLength: 253, minLength: 1, type: string}
                required: [name]
                type: object
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              paused: {default: false, type: boolean}
              privileges:
                items: {maxLength: 255, minLength: 1, pattern: '^[A-Z][A-Z0-9 ._]*$', type: string}
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              providerRef:
                default: {name: default}
                properties:
                  name: {default: default, maxLength: 253, minLength: 1, type: string}
                  namespace: {maxLength: 253, minLength: 1, type: string}
                type: object
              share:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              shareRef:
                properties:
                  name: {maxLength: 253, minLength: 1, type: string}
                  namespace: {maxLength: 253, minLength: 1, type: string}
                required: [name]
                type: object
                x-kubernetes-validations:
                - {rule: self == oldSelf}
              useRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                x-kubernetes-validations:
                - {rule: self == oldSelf}
            required: [privileges]
            type: object
            x-kubernetes-validations:
            - {rule: '(has(self.share) ? 1 : 0) + (has(self.shareRef) ? 1 : 0) == 1'}
            - {rule: '(has(self.onDatabase) ? 1 : 0) + (has(self.onDatabaseRef) ? 1 : 0) + (has(self.onSchema) ? 1 : 0) + (has(self.onSchemaRef) ? 1 : 0) + (has(self.onTable) ? 1 : 0) + (has(self.onTableRef) ? 1 : 0) + (has(self.onView) ? 1 : 0) + (has(self.onViewRef) ? 1 : 0) + (has(self.onTag) ? 1 : 0) + (has(self.onTagRef) ? 1 : 0) + (has(self.onFunction) ? 1 : 0) + (has(self.onAllTablesInSchema) ? 1 : 0) == 1'}
            - {rule: has(self.useRole) == has(oldSelf.useRole)}
            - {rule: has(self.share) == has(oldSelf.share)}
            - {rule: has(self.shareRef) == has(oldSelf.shareRef)}
            - {rule: has(self.onDatabase) == has(oldSelf.onDatabase)}
            - {rule: has(self.onDatabaseRef) == has(oldSelf.onDatabaseRef)}
            - {rule: has(self.onSchema) == has(oldSelf.onSchema)}
            - {rule: has(self.onSchemaRef) == has(oldSelf.onSchemaRef)}
            - {rule: has(self.onTable) == has(oldSelf.onTable)}
            - {rule: has(self.onTableRef) == has(oldSelf.onTableRef)}
            - {rule: has(self.onView) == has(oldSelf.onView)}
            - {rule: has(self.onViewRef) == has(oldSelf.onViewRef)}
            - {rule: has(self.onTag) == has(oldSelf.onTag)}
            - {rule: has(self.onTagRef) == has(oldSelf.onTagRef)}
            - {rule: has(self.onFunction) == has(oldSelf.onFunction)}
            - {rule: has(self.onAllTablesInSchema) == has(oldSelf.onAllTablesInSchema)}
          status:
            default: {observedGeneration: -1}
            properties:
              account: {type: string}
              conditions:
                items:
                  properties:
                    lastTransitionTime: {format: date-time, type: string}
                    message: {maxLength: 32768, type: string}
                    observedGeneration: {format: int64, type: integer}
                    reason: {maxLength: 1024, type: string}
                    status:
                      enum: ['True', 'False', Unknown]
                      type: string
                    type: {maxLength: 316, type: string}
                  required: [type, status, reason, message, lastTransitionTime]
                  type: object
                type: array
                x-kubernetes-list-map-keys: [type]
                x-kubernetes-list-type: map
              fullyQualifiedName: {type: string}
              lastAppliedSpecHash: {type: string}
              lastHandledReconcileNow: {type: string}
              observedGeneration: {format: int64, type: integer}
              outputs:
                additionalProperties: {type: string}
                type: object
                x-kubernetes-map-type: atomic
              parameters:
                additionalProperties: {type: string}
                type: object
                x-kubernetes-map-type: atomic
              plan:
                items: {type: string}
                type: array
              showOutput:
                additionalProperties: {type: string}
                type: object
                x-kubernetes-map-type: atomic
              trackedParameters:
                additionalProperties: {type: string}
                type: object
                x-kubernetes-map-type: atomic
            type: object
        required: [spec]
        type: object
    served: true
    storage: true
    subresources:
      status: {}
