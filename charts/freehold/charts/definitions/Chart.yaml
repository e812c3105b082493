# Helm stores the files of the installed chart in the release Secret (at most 1 MiB), but not those of its subcharts.
# The CRDs are therefore in this library, which the charts freehold and freehold-crds share.
apiVersion: v2
name: definitions
description: Freehold's CustomResourceDefinitions, and the templates that select those of the enabled kinds
type: library
version: 0.3.0
