# Helm stores the files of the installed chart in the release Secret (at most 1 MiB), but not those of its subcharts.
# The files are one level down so that they are not stored when freehold-crds is installed alone either.
apiVersion: v2
name: definitions
description: CRD files and metadata for the freehold-crds chart
type: library
version: 0.1.0
