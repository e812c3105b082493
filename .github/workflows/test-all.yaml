# All tests, which take too long for a pull request. See release/README.md.
name: Test all

on:
  schedule:
    - cron: "43 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency: test-all

jobs:
  test-all:
    runs-on: ubuntu-24.04
    timeout-minutes: 90 # with the builds
    strategy:
      fail-fast: false
      matrix:
        part: [test, test-unit, test-controllers, test-guides, test-integration, test-reliability, test-cluster, test-e2e]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false, fetch-depth: 0} # the upgrade tests run the released commits
      # The runner's Go downloads the toolchain that go.mod requires.
      - run: sudo env "PATH=$PATH" GOTOOLCHAIN=auto make test-all PARTS="$PART"
        env:
          PART: ${{ matrix.part }}

  chaos-postgres:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - run: sudo env "PATH=$PATH" GOTOOLCHAIN=auto make chaos-postgres
