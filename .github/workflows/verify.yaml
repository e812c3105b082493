# Tests Freehold against a real Snowflake account, if the repository has one. See release/README.md.
name: Verify

on:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

# All runs use the same name prefix, so the cleanup of one would drop the objects of another.
concurrency: verify

jobs:
  # The condition of a job cannot read secrets.
  credentials:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    environment: snowflake
    permissions: {}
    outputs:
      configured: ${{ steps.check.outputs.configured }}
    steps:
      - id: check
        run: echo "configured=$CONFIGURED" >> "$GITHUB_OUTPUT"
        env:
          CONFIGURED: ${{ secrets.SNOWFLAKE_ACCOUNT != '' && secrets.SNOWFLAKE_PRIVATE_KEY_RAW != '' }}

  verify:
    needs: credentials
    if: needs.credentials.outputs.configured == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    environment: snowflake
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - run: make verify OPTIONS="--connection verify --prefix FREEHOLD_CI --all-kinds --yes --record recording.jsonl"
        timeout-minutes: 120 # leaves time for the cleanup
        env: &login
          SNOWFLAKE_HOME: .github/snowflake
          SNOWFLAKE_ACCOUNT: ${{ secrets.SNOWFLAKE_ACCOUNT }}
          SNOWFLAKE_USER: ${{ secrets.SNOWFLAKE_USER }}
          SNOWFLAKE_ROLE: ${{ vars.SNOWFLAKE_ROLE }}
          SNOWFLAKE_PRIVATE_KEY_RAW: ${{ secrets.SNOWFLAKE_PRIVATE_KEY_RAW }}
      - run: make verify OPTIONS="--connection verify --prefix FREEHOLD_CI --cleanup --yes"
        if: always()
        env: *login
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with: {name: recording, path: recording.jsonl}
