apiVersion: v2
name: freehold
description: Kubernetes control plane for Snowflake and PostgreSQL in which every external object has exactly one owner
type: application
version: 0.3.0
appVersion: 0.3.0
kubeVersion: ">=1.30.0-0"
keywords: [snowflake, postgresql, cloudnative-pg, database, operator, admission]
dependencies:
  # In charts/, so `helm dependency` is not needed.
  - {name: definitions, version: ">=0.0.0-0"}
