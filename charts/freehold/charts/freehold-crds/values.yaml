# Generated from release/generate/chart_values.py by `make generate`; never edited by hand.

# Install and upgrade them with the chart freehold. Turn it off if you install freehold-crds alone.
enabled: true

# Leave them, and with them all resources and claims, in place on uninstall.
keep: true
