site_name: Freehold
site_description: Snowflake and PostgreSQL as Kubernetes resources, each object with exactly one owner
strict: true
validation: {omitted_files: warn, absolute_links: warn, unrecognized_links: warn, anchors: warn}

theme:
  name: material
  font: false # the site loads nothing from other hosts
  logo: assets/logo.svg
  favicon: assets/logo.svg
  features: [content.code.copy, navigation.footer, navigation.tabs, search.highlight, toc.integrate]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: custom
      accent: teal
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: custom
      accent: teal
      toggle: {icon: material/weather-sunny, name: Switch to light mode}
extra_css: [assets/site.css]

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: {permalink: true}

# Their index lists them, so a new kind needs no entry here.
not_in_nav: /reference/kinds/*.md

nav:
  - Get started:
      - Overview: index.md
      - install.md
      - quickstart.md
      - demo.md
      - emulator.md
  - Concepts:
      - concepts/ownership.md
      - concepts/drift.md
      - concepts/adoption.md
      - concepts/deletion.md
      - concepts/architecture.md
  - Guides:
      - guides/authentication.md
      - guides/access.md
      - guides/dbt.md
      - guides/tables.md
      - guides/postgresql.md
      - guides/gitops.md
      - guides/renaming.md
      - guides/plan.md
      - guides/cli.md
      - guides/field-exports.md
      - guides/sql-statements.md
  - Scenarios:
      - scenarios/README.md
      - scenarios/account-security/README.md
      - scenarios/analytics-platform/README.md
  - Operations:
      - operations/troubleshooting.md
      - operations/doctor.md
      - operations/upgrade.md
      - operations/backup.md
      - operations/disaster-recovery.md
      - operations/scaling.md
      - operations/capacity.md
      - operations/monitoring.md
      - operations/logs.md
      - operations/rate-limits.md
      - operations/read-only.md
      - operations/webhook.md
      - operations/images.md
  - Security:
      - security/model.md
      - security/multi-tenancy.md
  - Migration:
      - migration/terraform.md
      - migration/snowplane.md
  - Reference:
      - reference/kinds/README.md
      - reference/values.md
      - reference/cli.md
      - reference/conditions.md
      - reference/reasons.md
      - reference/postgresql-reasons.md
      - reference/errors.md
      - reference/metrics.md
      - reference/decisions.md
