# The demo and the tests on macOS, and the chart on kind. These jobs have not run yet. See release/README.md.
name: Platforms

on:
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: platforms-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # Follows "Platforms" in docs/start/demo.md.
  macos:
    runs-on: macos-15 # Apple silicon
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - run: brew install etcd
      - run: make demo
      - run: make test

  # Follows "On your own cluster" in docs/start/demo.md. The runner has docker, kind, kubectl and helm.
  kind:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      REGISTRY: registry.example.com
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}
      - run: kind create cluster --wait 5m
      - name: Build and load the images
        run: |
          for target in webhook controllers emulator; do
            image=$REGISTRY/freehold/$target:$(make version)
            docker build --target "$target" --tag "$image" .
            kind load docker-image "$image"
          done
      - name: Install the chart with the emulator
        run: >-
          helm install freehold charts/freehold --namespace freehold-system --create-namespace --wait --timeout 10m
          --set image.registry="$REGISTRY" --set certificates.mode=selfManaged
          --set emulator.enabled=true --set emulator.providerConfig.namespace=data
      - run: helm test freehold --namespace freehold-system
      - name: Create a database, and find it in the emulator
        run: |
          kubectl --namespace data apply --filename docs/samples/database.yaml
          kubectl --namespace data wait database.snowflake --all --for=condition=Ready --timeout=5m
          name=$(kubectl --namespace data get database.snowflake --output jsonpath='{.items[0].spec.name}')
          kubectl --namespace freehold-system exec deploy/freehold-emulator -- snowflake-emulator sql "SHOW DATABASES" |
            grep "\"$name\""
      - run: helm uninstall freehold --namespace freehold-system --wait
      - name: Show the pods, events and logs
        if: failure()
        run: |
          kubectl get pods,events --all-namespaces
          kubectl --namespace freehold-system logs --selector app.kubernetes.io/instance=freehold --prefix --tail=200
