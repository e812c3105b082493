# Expected exported values for FieldExport.
- case: output can be exported to a Secret
  spec: {from: {resource: {kind: StorageIntegrationAWS, name: x}, path: '.status.outputs.storageAWSExternalID'}, to: {kind: Secret, name: settings, key: value}}
  status: {outputs: {storageAWSExternalID: e1}}
  writes: e1
- case: output cannot be exported to a ConfigMap
  spec: {from: {resource: {kind: StorageIntegrationAWS, name: x}, path: '.status.outputs.storageAWSExternalID'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
- case: map is exported as JSON with sorted keys
  spec: {from: {resource: {kind: Warehouse, name: x}, path: '.status.showOutput'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {showOutput: {size: Small, name: WH}}
  writes: '{"name":"WH","size":"Small"}'
- case: parent of a sensitive field is sensitive
  spec: {from: {resource: {kind: User, name: x}, path: '.status.showOutput'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: which is sensitive
- case: sibling of a sensitive field is not sensitive
  spec: {from: {resource: {kind: User, name: x}, path: '.status.showOutput.name'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {showOutput: {name: U, email: u@example.com}}
  writes: U
- case: login name is sensitive
  spec: {from: {resource: {kind: User, name: x}, path: '.status.showOutput.login_name'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
- case: hash that covers a password is sensitive
  spec: {from: {resource: {kind: User, name: x}, path: '.status.lastAppliedSpecHash'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
- case: task definition is sensitive
  spec: {from: {resource: {kind: Task, name: x}, path: '.status.showOutput.definition'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
- case: stage URL is sensitive
  spec: {from: {resource: {kind: ExternalStage, name: x}, path: '.status.showOutput.url'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
- case: string is exported unchanged
  spec: {from: {resource: {kind: Schema, name: x}, path: '.status.fullyQualifiedName'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {fullyQualifiedName: '"DB"."é"'}
  writes: '"DB"."é"'
- case: number is exported as JSON
  spec: {from: {resource: {kind: Schema, name: x}, path: '.status.observedGeneration'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {observedGeneration: 0}
  writes: '0'
- case: list is exported as JSON
  spec: {from: {resource: {kind: Schema, name: x}, path: '.status.conditions'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {conditions: [{type: Ready}]}
  writes: '[{"type":"Ready"}]'
- case: missing field has no value
  spec: {from: {resource: {kind: Schema, name: x}, path: '.status.showOutput.comment'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {showOutput: {name: S}}
  writes: null
- case: path below a string has no value
  spec: {from: {resource: {kind: Schema, name: x}, path: '.status.account.name'}, to: {kind: ConfigMap, name: settings, key: value}}
  status: {account: ACME.PROD}
  writes: null
- case: network policy of a user is sensitive
  spec: {from: {resource: {kind: User, name: x}, path: '.status.parameters.networkPolicy'}, to: {kind: ConfigMap, name: settings, key: value}}
  refused: is sensitive
