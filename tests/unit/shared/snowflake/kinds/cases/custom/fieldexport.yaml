# What Freehold writes for a FieldExport.
- case: what another cloud has to trust goes to a Secret
  spec: {from: {resource: {kind: StorageIntegrationAWS, name: x}, path: '.status.outputs.storageAWSExternalID'}, to: {kind: Secret, name: settings, key: value}}
  status: {outputs: {storageAWSExternalID: e1}}
  writes: e1
- case: and to no ConfigMap
  spec: {from: {resource: {kind: StorageIntegrationAWS, name: x}, path: '.status.outputs.storageAWSExternalID'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
- case: a map is JSON with sorted keys
  spec: {from: {resource: {kind: Warehouse, name: x}, path: '.status.showOutput'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {showOutput: {size: Small, name: WH}}
  writes: '{"name":"WH","size":"Small"}'
- case: what holds something sensitive is sensitive
  spec: {from: {resource: {kind: User, name: x}, path: '.status.showOutput'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: which is sensitive
- case: what stands beside it is not
  spec: {from: {resource: {kind: User, name: x}, path: '.status.showOutput.name'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {showOutput: {name: U, email: u@example.com}}
  writes: U
- case: what a person is known by
  spec: {from: {resource: {kind: User, name: x}, path: '.status.showOutput.login_name'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
- case: a hash that a password went into
  spec: {from: {resource: {kind: User, name: x}, path: '.status.lastAppliedSpecHash'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
- case: the statement of a task
  spec: {from: {resource: {kind: Task, name: x}, path: '.status.showOutput.definition'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
- case: where the files of a stage lie
  spec: {from: {resource: {kind: ExternalStage, name: x}, path: '.status.showOutput.url'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
- case: a text stays as it is
  spec: {from: {resource: {kind: Schema, name: x}, path: '.status.fullyQualifiedName'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {fullyQualifiedName: '"DB"."é"'}
  writes: '"DB"."é"'
- case: a number
  spec: {from: {resource: {kind: Schema, name: x}, path: '.status.observedGeneration'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {observedGeneration: 0}
  writes: '0'
- case: a list is JSON
  spec: {from: {resource: {kind: Schema, name: x}, path: '.status.conditions'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {conditions: [{type: Ready}]}
  writes: '[{"type":"Ready"}]'
- case: a field that isn't there yet is no empty text
  spec: {from: {resource: {kind: Schema, name: x}, path: '.status.showOutput.comment'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {showOutput: {name: S}}
  writes: null
- case: nothing lies below a text
  spec: {from: {resource: {kind: Schema, name: x}, path: '.status.account.name'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {account: ACME.PROD}
  writes: null
- case: from where a user may log in
  spec: {from: {resource: {kind: User, name: x}, path: '.status.parameters.networkPolicy'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
