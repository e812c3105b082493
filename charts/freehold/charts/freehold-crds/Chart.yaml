apiVersion: v2
name: freehold-crds
description: Freehold's CustomResourceDefinitions. Part of the chart freehold, and installable alone
type: application
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.30.0-0"
dependencies:
  - {name: definitions, version: ">=0.0.0-0"}
