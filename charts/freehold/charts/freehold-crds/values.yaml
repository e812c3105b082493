# Generated from release/generate/chart_values.py by `make generate`. Do not edit.

# Install and upgrade the CRDs with the freehold chart. Set to false if you install freehold-crds separately.
enabled: true

# Keep the CRDs on uninstall, and with them all resources and claims.
keep: true
