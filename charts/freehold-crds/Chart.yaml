apiVersion: v2
name: freehold-crds
description: Freehold's CustomResourceDefinitions, as a release of their own. Accepts the values of the freehold chart
type: application
version: 0.3.0
appVersion: 0.3.0
kubeVersion: ">=1.30.0-0"
dependencies:
  - {name: definitions, version: ">=0.0.0-0"}
