# Written by `python -m release.compatibility --refresh`; never edited by hand.
spec:
  group: snowflake.freehold.dev
  names:
    categories: [freehold, snowflake]
    kind: SQLStatement
    listKind: SQLStatementList
    plural: sqlstatements
    shortNames: [sqlstmt]
    singular: sqlstatement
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
              context:
                properties:
                  database: {maxLength: 255, minLength: 1, pattern: '^[^\x00]+$', type: string}
                  schema: {maxLength: 255, minLength: 1, pattern: '^[^\x00]+$', type: string}
                  warehouse: {maxLength: 255, minLength: 1, pattern: '^[^\x00]+$', type: string}
                type: object
              dangerousAllowDestructive: {default: false, type: boolean}
              deletionPolicy:
                enum: [Delete, Orphan]
                type: string
              execute: {maxLength: 100000, minLength: 1, type: string}
              idempotent: {default: false, type: boolean}
              managementPolicies:
                default: {driftPolicy: keep-lockouts, observeOnly: false}
                properties:
                  adoptionPolicy:
                    enum: [adopt, fail-if-exists]
                    type: string
                  createOrAlter: {type: boolean}
                  driftPolicy:
                    default: keep-lockouts
                    enum: [keep-lockouts, correct, detect-only]
                    type: string
                  missingPolicy:
                    enum: [Stop, Recreate]
                    type: string
                  observeOnly: {default: false, type: boolean}
                type: object
              observe: {maxLength: 100000, minLength: 1, type: string}
              observeExpect:
                items:
                  properties:
                    column: {maxLength: 255, minLength: 1, type: string}
                    value: {maxLength: 4096, type: string}
                  required: [column, value]
                  type: object
                maxItems: 100
                type: array
              paused: {default: false, type: boolean}
              providerRef:
                properties:
                  name: {default: default, maxLength: 253, minLength: 1, type: string}
                  namespace: {maxLength: 253, minLength: 1, type: string}
                type: object
              revert: {maxLength: 100000, minLength: 1, type: string}
              timeoutSeconds: {format: int64, maximum: 540, minimum: 1, type: integer}
              update: {maxLength: 100000, minLength: 1, type: string}
              useRole: {maxLength: 255, minLength: 1, pattern: '^[^\x00]+$', type: string}
            required: [execute]
            type: object
            x-kubernetes-validations:
            - {rule: '!has(self.observeExpect) || has(self.observe)'}
            - {rule: '!has(self.update) || has(self.observe)'}
            - {rule: '!has(self.context) || !has(self.context.schema) || has(self.context.database)'}
            - {rule: '!self.managementPolicies.observeOnly || has(self.observe)'}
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
              convergedGeneration: {format: int64, type: integer}
              executeHash: {type: string}
              lastHandledReconcileNow: {type: string}
              observeResult:
                properties:
                  matched: {type: boolean}
                  rowCount: {format: int64, type: integer}
                required: [rowCount, matched]
                type: object
              observedGeneration: {format: int64, type: integer}
              offeredTokens:
                items: {type: string}
                type: array
              pausedSince: {format: date-time, type: string}
              providerConfig: {type: string}
              remedy: {type: string}
              statementsRun: {type: string}
              waitingFor:
                properties:
                  kind: {type: string}
                  name: {type: string}
                  namespace: {type: string}
                  objectName: {type: string}
                  reason: {type: string}
                required: [kind]
                type: object
                x-kubernetes-map-type: atomic
            type: object
        required: [spec]
        type: object
    served: true
    storage: true
    subresources:
      status: {}
