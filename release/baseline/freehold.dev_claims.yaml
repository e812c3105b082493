# Written by `python -m release.compatibility --refresh`; never edited by hand.
spec:
  group: freehold.dev
  names:
    kind: Claim
    listKind: ClaimList
    plural: claims
    shortNames: [cl]
    singular: claim
  scope: Cluster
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
              access:
                items:
                  properties:
                    namespaceSelector:
                      properties:
                        matchExpressions:
                          items:
                            properties:
                              key: {maxLength: 317, type: string}
                              operator:
                                enum: [In, NotIn, Exists, DoesNotExist]
                                type: string
                              values:
                                items: {maxLength: 63, type: string}
                                maxItems: 100
                                type: array
                            required: [key, operator]
                            type: object
                          maxItems: 10
                          type: array
                        matchLabels:
                          additionalProperties: {maxLength: 63, type: string}
                          maxProperties: 10
                          type: object
                      type: object
                    namespaces:
                      items: {maxLength: 63, pattern: '^[a-z0-9*][-a-z0-9*]*$', type: string}
                      maxItems: 100
                      minItems: 1
                      type: array
                    verbs:
                      items:
                        enum: [createIn, grantOn, grantTo, attachTo, use, observe]
                        type: string
                      maxItems: 6
                      minItems: 1
                      type: array
                  required: [verbs]
                  type: object
                  x-kubernetes-validations:
                  - {rule: has(self.namespaces) || has(self.namespaceSelector)}
                maxItems: 20
                type: array
              attachment:
                properties:
                  applied:
                    additionalProperties: {type: string}
                    type: object
                  confirmedAt: {format: date-time, type: string}
                  createAttempt:
                    properties:
                      attempt: {format: int64, type: integer}
                      clone: {type: boolean}
                      deadline: {format: date-time, type: string}
                      outcome:
                        enum: [unknown, rejected, succeeded]
                        type: string
                      pendingSince: {format: date-time, type: string}
                      runningUntil: {format: date-time, type: string}
                      valueHashes:
                        items: {type: string}
                        type: array
                    required: [attempt, outcome]
                    type: object
                  createdFields:
                    properties:
                      appliedHash: {type: string}
                      holderUID: {type: string}
                      names:
                        items: {type: string}
                        type: array
                    required: [names, holderUID, appliedHash]
                    type: object
                  disabledExternally: {type: boolean}
                  intent:
                    enum: [DROP, RECREATE, DISABLE]
                    type: string
                  knownValues:
                    properties:
                      createdOn: {format: date-time, type: string}
                      ended:
                        items: {type: string}
                        type: array
                      hashes:
                        additionalProperties: {type: string}
                        type: object
                    required: [hashes]
                    type: object
                  owned:
                    additionalProperties: {type: string}
                    type: object
                  pendingValue:
                    properties:
                      previousExpiry: {format: date-time, type: string}
                    type: object
                  proof:
                    properties:
                      cloned:
                        properties:
                          since: {format: date-time, type: string}
                          until: {format: date-time, type: string}
                        required: [since, until]
                        type: object
                      createdOn: {format: date-time, type: string}
                      origin:
                        enum: [created, adopted]
                        type: string
                      provider: {type: string}
                      role: {type: string}
                      time: {format: date-time, type: string}
                      unverified: {type: boolean}
                      valueHashes:
                        items: {type: string}
                        type: array
                    required: [origin, role, time]
                    type: object
                  secretName: {type: string}
                  storedExpiry: {format: date-time, type: string}
                  suspended:
                    items: {type: string}
                    type: array
                  userCreatedOn: {format: int64, type: integer}
                type: object
              consents:
                items:
                  properties:
                    depth: {format: int64, type: integer}
                    namespace: {type: string}
                    object: {type: string}
                    refusedAt: {format: date-time, type: string}
                    verb:
                      enum: [createIn, grantOn, grantTo, attachTo, use, observe]
                      type: string
                  required: [object, verb, namespace, depth]
                  type: object
                type: array
              grant:
                properties:
                  applied: {type: boolean}
                  awaitedSchemas:
                    items: {type: string}
                    type: array
                  clones:
                    additionalProperties: {format: date-time, type: string}
                    type: object
                  createdOn:
                    additionalProperties: {type: string}
                    type: object
                  futureSince: {format: date-time, type: string}
                  grantOption: {type: boolean}
                  ineffective:
                    properties:
                      cause:
                        enum: [unsupported, unlisted]
                        type: string
                      count: {format: int64, type: integer}
                      request: {type: string}
                      time: {format: date-time, type: string}
                    required: [cause, count, time]
                    type: object
                  membership:
                    properties:
                      createdOn:
                        items: {format: int64, type: integer}
                        type: array
                      grantedOn: {format: int64, type: integer}
                      until: {format: date-time, type: string}
                    required: [grantedOn, createdOn]
                    type: object
                  movedFrom: {type: string}
                  newest: {format: date-time, type: string}
                  pending:
                    items:
                      enum: [GRANT, REVOKE]
                      type: string
                    type: array
                  proof:
                    properties:
                      origin:
                        enum: [created, adopted]
                        type: string
                      provider: {type: string}
                      role: {type: string}
                      time: {format: date-time, type: string}
                    required: [origin, role, time]
                    type: object
                  revoked: {type: boolean}
                  until: {format: date-time, type: string}
                type: object
              holder:
                properties:
                  group: {type: string}
                  kind: {type: string}
                  name: {type: string}
                  namespace: {type: string}
                  since: {format: date-time, type: string}
                  uid: {type: string}
                required: [group, kind, namespace, name, uid]
                type: object
              identity:
                properties:
                  account:
                    properties:
                      key: {type: string}
                      name: {type: string}
                    required: [key, name]
                    type: object
                  fqn: {type: string}
                  namespaceClass: {type: string}
                required: [account, namespaceClass, fqn]
                type: object
              object:
                properties:
                  applied:
                    additionalProperties: {type: string}
                    type: object
                  confirmedAt: {format: date-time, type: string}
                  createAttempt:
                    properties:
                      attempt: {format: int64, type: integer}
                      clone: {type: boolean}
                      deadline: {format: date-time, type: string}
                      outcome:
                        enum: [unknown, rejected, succeeded]
                        type: string
                      pendingSince: {format: date-time, type: string}
                      runningUntil: {format: date-time, type: string}
                      valueHashes:
                        items: {type: string}
                        type: array
                    required: [attempt, outcome]
                    type: object
                  createdFields:
                    properties:
                      appliedHash: {type: string}
                      holderUID: {type: string}
                      names:
                        items: {type: string}
                        type: array
                    required: [names, holderUID, appliedHash]
                    type: object
                  disabled: {type: boolean}
                  intent:
                    enum: [DROP, RECREATE, DISABLE]
                    type: string
                  knownValues:
                    properties:
                      createdOn: {format: date-time, type: string}
                      ended:
                        items: {type: string}
                        type: array
                      hashes:
                        additionalProperties: {type: string}
                        type: object
                    required: [hashes]
                    type: object
                  proof:
                    properties:
                      cloned:
                        properties:
                          since: {format: date-time, type: string}
                          until: {format: date-time, type: string}
                        required: [since, until]
                        type: object
                      createdOn: {format: date-time, type: string}
                      origin:
                        enum: [created, adopted]
                        type: string
                      provider: {type: string}
                      redefinition:
                        properties:
                          deadline: {format: date-time, type: string}
                          definitionHash: {type: string}
                          owner: {type: string}
                          since: {format: date-time, type: string}
                        required: [since, deadline, owner, definitionHash]
                        type: object
                      role: {type: string}
                      time: {format: date-time, type: string}
                      unverified: {type: boolean}
                    required: [origin, role, time, createdOn]
                    type: object
                  suspended:
                    items: {type: string}
                    type: array
                  undeclaredSince:
                    additionalProperties: {format: date-time, type: string}
                    type: object
                  usedEntries:
                    items: {type: string}
                    type: array
                type: object
              pointer:
                properties:
                  newContainer:
                    items: {type: string}
                    type: array
                  newName: {type: string}
                required: [newName]
                type: object
              postgres:
                properties:
                  creatingSince: {format: date-time, type: string}
                  dropping: {type: boolean}
                  failure:
                    properties:
                      message: {type: string}
                      time: {format: date-time, type: string}
                    required: [time, message]
                    type: object
                  proof:
                    properties:
                      origin:
                        enum: [created, adopted]
                        type: string
                      provider: {type: string}
                      role: {type: string}
                      time: {format: date-time, type: string}
                      uid: {type: string}
                    required: [origin, role, time, uid]
                    type: object
                  retention:
                    properties:
                      deletionPolicy:
                        enum: [Delete, Retain]
                        type: string
                      generation: {format: int64, type: integer}
                      uid: {type: string}
                    required: [uid]
                    type: object
                type: object
              previousContainer:
                items: {type: string}
                type: array
              previousName: {type: string}
              released:
                properties:
                  holderName: {type: string}
                  holderUID: {type: string}
                  namespaceUID: {type: string}
                  time: {format: date-time, type: string}
                  transferTo: {type: string}
                required: [namespaceUID, holderUID, time]
                type: object
              removedAt: {format: date-time, type: string}
              rename:
                properties:
                  newContainer:
                    items: {type: string}
                    type: array
                  newName: {type: string}
                  oldContainer:
                    items: {type: string}
                    type: array
                  oldName: {type: string}
                required: [oldName, newName]
                type: object
              reservation: {type: object}
              restoredAt: {format: date-time, type: string}
              script:
                properties:
                  confirmedAt: {format: date-time, type: string}
                  progress:
                    properties:
                      completed:
                        default: []
                        items: {type: string}
                        type: array
                      inFlight: {type: string}
                      purpose:
                        enum: [execute, update, revert]
                        type: string
                      since: {format: date-time, type: string}
                      verifiable: {default: false, type: boolean}
                    required: [purpose]
                    type: object
                  proof:
                    properties:
                      origin:
                        enum: [created, adopted]
                        type: string
                      provider: {type: string}
                      role: {type: string}
                      statements:
                        items: {type: string}
                        type: array
                      time: {format: date-time, type: string}
                    required: [origin, role, time]
                    type: object
                  rerun: {type: boolean}
                type: object
            required: [identity, holder]
            type: object
            x-kubernetes-validations:
            - {rule: self.identity.account.key == oldSelf.identity.account.key && self.identity.namespaceClass == oldSelf.identity.namespaceClass && self.identity.fqn == oldSelf.identity.fqn}
            - {rule: '(has(self.object) ? 1 : 0) + (has(self.attachment) ? 1 : 0) + (has(self.grant) ? 1 : 0) + (has(self.script) ? 1 : 0) + (has(self.postgres) ? 1 : 0) + (has(self.pointer) ? 1 : 0) + (has(self.reservation) ? 1 : 0) <= 1'}
        required: [spec]
        type: object
    served: true
    storage: true
