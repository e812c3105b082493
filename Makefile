# `make demo` and `make test` work on a fresh machine. Each installs its dependencies.
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:
.NOTPARALLEL:

BIN := .venv/bin
READY := .venv/.ready
DEMO_READY := .venv/.demo-ready
PROJECTS := pyproject.toml devstack/pyproject.toml

# Tests start hundreds of processes, and each would otherwise recompile the sources.
unexport PYTHONDONTWRITEBYTECODE

ifneq ($(shell $(BIN)/python -c 'print("runs")' 2>/dev/null || true),runs)
.PHONY: $(READY) $(DEMO_READY) # recreate the environment if its interpreter no longer exists
endif
$(READY) $(DEMO_READY): requirements.lock $(PROJECTS) cli/deno.lock devstack/bootstrap.sh
$(READY):
	@sh devstack/bootstrap.sh
	@touch $(READY) $(DEMO_READY)
$(DEMO_READY):
	@sh devstack/bootstrap.sh --no-tools
	@touch $(DEMO_READY)

.PHONY: help
help: ## List the targets
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / {printf "  make %-16s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: install
install: $(READY) ## Install Freehold and the development tools into .venv; the other targets do this when needed

.PHONY: demo
demo: $(DEMO_READY) ## Start Kubernetes and a Snowflake emulator, install Freehold and run a tour (KEEP=1 leaves it running)
	@$(BIN)/python -m freehold_devstack.demo

.PHONY: demo-cluster
demo-cluster: $(DEMO_READY) ## Run the demo with real nodes, images and cert-manager; needs root and Go
	@$(BIN)/python -m freehold_devstack.demo --tier cluster

.PHONY: demo-postgres
demo-postgres: $(DEMO_READY) ## Run a tour of PostgreSQL on CloudNativePG, with a failover and a restore; needs root and Go
	@$(BIN)/python -m freehold_devstack.demo.postgres

.PHONY: recording
recording: $(READY) ## Run the demo, and write its output and its recording to docs/start/demo.md; needs termtosvg
	@FORCE_COLOR=1 NO_COLOR= TERM=xterm KEEP= $(MAKE) demo >.venv/demo.txt || { cat .venv/demo.txt; exit 1; }
	@$(BIN)/python -m release.recording .venv/demo.txt

.PHONY: screenshot
screenshot: $(READY) demo ## Run the demo, and write the manual's screenshot of its access review; needs Chromium
	@$(BIN)/python -m release.screenshot

.PHONY: demo-down
demo-down: $(DEMO_READY) ## Stop a demo that KEEP=1 left running, and clean up after killed runs
	@$(BIN)/devstack down --name demo

# tests/README.md explains the markers and the targets.
PYTEST = $(BIN)/pytest -q --ignore tests/reliability/chaos_postgres $(FILE_TIMES:%=--file-times=%)
CLUSTER = root or go or crash

.PHONY: test
test: $(READY) ## Run the fast tests, and every kind on a real API server (KIND=Pipe runs all tests of one kind)
ifdef KIND
	$(PYTEST) tests --kind '$(KIND)' -m 'not ($(CLUSTER) or client)' -n auto --maxprocesses 8
else
	@$(BIN)/python -m freehold_devstack.build.conda install kubernetes
	$(PYTEST) tests -m 'not slow' -n auto --maxprocesses 8 --timeout 300
endif

# The slow tests often wait for servers, so use more workers than the two cores that the documented times assume.
WORKERS = 4
# Beside two other clusters, an API server that upgrades all CRDs can miss the webhook's deadline.
CLUSTERS = 2

.PHONY: test-core
test-core: programs ## Run the slow tests that a merge requires, which tests/core.txt lists
	$(PYTEST) $$(grep -v '^#' tests/core.txt) -m 'slow and not (root or go or exhaustive or client)' -n $(WORKERS)

.PHONY: test-nodes
test-nodes: node-programs ## Install the chart on a real node with cert-manager, and test the demo there; needs root and Go
	$(PYTEST) tests/e2e/test_demo.py

PARTS = test test-unit test-controllers test-guides test-integration test-reliability test-cluster test-e2e
SLOW_WITHOUT_CLUSTER = -m 'slow and not ($(CLUSTER))' -n $(WORKERS)

.PHONY: test-all
test-all: $(PARTS) ## Run `make test` and the following parts, which have all but the long tests; needs root and Go

.PHONY: test-unit
test-unit: programs ## Run the slow tests of the units and the devstack
	$(PYTEST) tests $(addprefix --ignore tests/,e2e integration reliability) $(SLOW_WITHOUT_CLUSTER)

CONTROLLER_TESTS = $(addprefix tests/integration/,controllers gitops recovery)

.PHONY: test-controllers
test-controllers: programs ## Run the integration tests of the Snowflake controllers, GitOps and recovery
	@$(BIN)/python -m freehold_devstack.build.conda install argocd
	DRILL_TEAMS=8 $(PYTEST) $(CONTROLLER_TESTS) $(SLOW_WITHOUT_CLUSTER)

GUIDE_TESTS = $(addprefix tests/integration/,clients demo guides importing teams upgrade)

.PHONY: test-guides
test-guides: programs ## Run the integration tests that follow the guides, with the demo, real clients and upgrades
	$(PYTEST) $(GUIDE_TESTS) $(SLOW_WITHOUT_CLUSTER)

.PHONY: test-integration
test-integration: programs ## Run the other integration tests
	$(PYTEST) tests/integration $(addprefix --ignore ,$(CONTROLLER_TESTS) $(GUIDE_TESTS)) $(SLOW_WITHOUT_CLUSTER)

.PHONY: test-reliability
test-reliability: programs ## Run the property and model tests
	MODEL_RUNS=130 $(PYTEST) tests/reliability $(SLOW_WITHOUT_CLUSTER)

.PHONY: test-cluster
test-cluster: cluster-programs ## Run the cert-manager, CloudNativePG, Flux, alert, browser and crash tests; needs root and Go
	$(PYTEST) tests $(addprefix --ignore tests/,devstack/snowflake e2e unit) -m '$(CLUSTER)' -n $(CLUSTERS)

.PHONY: test-e2e
test-e2e: cluster-programs ## Run the end-to-end tests on real nodes; needs root and Go
	$(PYTEST) tests/e2e -n $(CLUSTERS)

.PHONY: programs
programs: $(READY)
	@$(BIN)/python -m freehold_devstack.build.conda install

.PHONY: node-programs
node-programs: $(READY)
	@$(BIN)/python -m tests.e2e.prepare --demo

.PHONY: cluster-programs
cluster-programs: $(READY) ## Build the programs and images for the tests that need root and Go
	@$(BIN)/python -m tests.e2e.prepare

COVERED = tests -m 'not slow'

.PHONY: coverage
coverage: programs ## Report the branch coverage of `make test`, or of the tests in COVERED; no figure fails it
	$(PYTEST) $(COVERED) -n auto --maxprocesses 8 --cov --cov-report term --cov-report html

SHARD = 1/1

.PHONY: chaos
chaos: $(READY) ## Crash test: kill controllers at each request, and check that they recover (SHARD=i/n runs a part)
	@$(BIN)/python -m tests.reliability.chaos --shard $(SHARD)

.PHONY: chaos-postgres
chaos-postgres: $(READY) ## Test real PostgreSQL servers under changes, restores, outages and controller crashes; needs root and Go
	$(BIN)/pytest tests/reliability/chaos_postgres -v --durations=0 --timeout 3600

SEED := $(shell date +%s)
MINUTES = 30
RESOURCES = 5000
REPLICAS = 3
DELETED = $(RESOURCES)
CASES = 1000000

.PHONY: soak
soak: $(READY) ## Soak test: RESOURCES for MINUTES under edits, drift, faults and network outages (SEED=n repeats a run)
	@$(BIN)/python -m tests.reliability.soak --minutes $(MINUTES) --resources $(RESOURCES) --replicas $(REPLICAS) --deleted $(DELETED) --seed $(SEED)

.PHONY: fuzz
fuzz: $(READY) ## Fuzz the webhook, CASES statements and the lifecycle of every kind, or of those in KIND (SEED=n repeats a run)
	FUZZ_CASES=100000 FUZZ_SEED=$(SEED) $(BIN)/pytest tests/unit/webhook/test_fuzz.py -q --show-capture=no --timeout 3600
	$(BIN)/pytest tests/unit tests/devstack/snowflake -m hypothesis -q --hypothesis-profile random --hypothesis-seed $(SEED)
	$(BIN)/python -m tests.reliability.properties --cases $(CASES) --seed $(SEED) $(KIND:%=--kind %)

MODEL = tests/reliability/model

COMMITS = $(MODEL)/estate/test_model.py::test_commits_lose_no_data_and_leave_no_access

.PHONY: model
model: $(READY) ## Model test: 5,000 random sequences of edits, drift and faults (SEED=n repeats a run)
	@echo SEED=$(SEED)
	@export MODEL_RUNS=5000 MODEL_SEED=$(SEED) PYTEST_TIMEOUT=7200; \
	$(BIN)/pytest $(MODEL) --ignore $(MODEL)/estate --ignore $(MODEL)/spellings --ignore $(MODEL)/apply -q & objects=$$!; \
	$(BIN)/pytest $(MODEL)/spellings $(MODEL)/apply $(MODEL)/estate --deselect $(COMMITS) -q & spellings=$$!; \
	$(BIN)/pytest $(COMMITS) -q -s; failed=$$?; \
	wait $$objects || failed=1; wait $$spellings || failed=1; exit $$failed

.PHONY: verify
verify: $(READY) ## Test Freehold against a real Snowflake account: run `freehold verify` with OPTIONS
	@$(BIN)/freehold verify $(OPTIONS)

DENO = DENO_NO_UPDATE_CHECK=1 $(BIN)/deno
SCRIPTS = cli/src/freehold_cli/commands/report/page/scripts

.PHONY: lint-javascript
lint-javascript: $(READY) ## Check the format of the report's scripts, and lint them as the one script that they become
	$(DENO) fmt --no-config --line-width 120 --check $(SCRIPTS)
	cat $(SCRIPTS)/*.js | $(DENO) lint --no-config --ext js -

.PHONY: lint
lint: $(READY) lint-javascript ## Check style, complexity, types, import rules, generated files and compatibility with the last release
	$(BIN)/ruff check
	$(BIN)/ruff format --check
	$(BIN)/complexipy
	$(BIN)/mypy
	$(BIN)/lint-imports
	$(BIN)/python -m release.generate --check
	$(BIN)/python -m release.version --check
	$(BIN)/python -m release.compatibility

.PHONY: generate
generate: $(READY) ## Generate the CRDs, reference pages, RBAC rules, chart values and dashboards
	@$(BIN)/python -m release.generate
	@$(BIN)/python -m release.version

.PHONY: freeze
freeze: $(READY) ## List the current commit as released, and write its frozen installation (NEW_FORMAT=1 counts a new stored format)
	@$(BIN)/python -m tests.frozen $(if $(NEW_FORMAT),--new-format)

.PHONY: version
version: ## Print the version, which is also the image tag
	@sed -n 's/^version = "\([^"]*\)".*/\1/p' pyproject.toml

REGISTRY = registry.example.com

.PHONY: dist
dist: $(READY) ## Write the wheel, the charts and a manifest for `kubectl apply -f` (with images in REGISTRY) to dist/
	@rm -rf dist
	@$(BIN)/python -m release.dist dist --registry $(REGISTRY)

.PHONY: check-tag
check-tag: $(READY) ## Check that the Git tag TAG names the version
	@$(BIN)/python -m release.version --check --tag "$$TAG"

ARCHITECTURES = amd64 arm64
DIST = dist

.PHONY: images
images: $(READY) ## Build the images of a release for ARCHITECTURES into the cache; needs root
	@$(BIN)/python -m release.publish build $(ARCHITECTURES)

.PHONY: publish
publish: $(READY) ## Push images and charts to REGISTRY, sign them with KEY, and write the release's files to DIST; needs root
	@$(BIN)/python -m release.publish push $(ARCHITECTURES) --registry "$(REGISTRY)" --folder "$(DIST)" \
	    $(if $(KEY),--key "$(KEY)") $(if $(PLAIN_HTTP),--plain-http)

.PHONY: reproducible
reproducible: $(READY) ## Rebuild the images from a copy of the source without a cache, and check that they are identical
	@$(BIN)/python -m release.reproducible

.PHONY: docs
docs: $(READY) ## Build the documentation into site/; any warning fails (.venv/bin/mkdocs serve previews it)
	NO_MKDOCS_2_WARNING=1 $(BIN)/mkdocs build --strict

.PHONY: bench
bench: $(READY) ## Run the benchmarks; needs Go
	@for name in $$(ls benchmarks/*.py | grep -v __init__ | xargs -n1 basename -s .py) account peers; do $(BIN)/python -m benchmarks.$$name || exit 1; done

LOCK := requirements.lock
UPGRADE := --upgrade
COMPILE = $(BIN)/uv pip compile --quiet $(UPGRADE) --universal --generate-hashes --no-header --no-annotate --python-version 3.11

.PHONY: lock-programs
lock-programs: $(READY) ## Resolve the programs from conda-forge into devstack/conda.lock (PLATFORMS=osx-arm64 for only one)
	$(BIN)/python -m freehold_devstack.build.conda lock $(PLATFORMS)

.PHONY: lock-clients
lock-clients: $(READY) ## Resolve the real clients, such as dbt and Django, into tests/harness/clients/requirements
	for file in tests/harness/clients/requirements/*.in; do $(COMPILE) --output-file $${file%.in}.lock $$file || exit 1; done
	@$(BIN)/python -m freehold_devstack.build.conda install nodejs
	$(BIN)/python -m tests.harness.clients.installation

.PHONY: lock-javascript
lock-javascript: $(READY) ## Resolve the report's layout library from cli/package.json into cli/deno.lock
	cd cli && DENO_NO_UPDATE_CHECK=1 DENO_TLS_CA_STORE=system,mozilla ../$(BIN)/deno install --lockfile-only

# Renovate runs the command in the header of the lock file. It requires `=` in options, and rejects --no-annotate.
LOCK_ARGUMENTS = --universal --generate-hashes --python-version=3.11 --all-extras $(sort $(PROJECTS))

.PHONY: lock
lock: $(READY) ## Resolve the dependencies into requirements.lock
	$(BIN)/uv pip compile --quiet $(UPGRADE) $(LOCK_ARGUMENTS) --output-file=$(LOCK) \
	    --custom-compile-command='uv pip compile $(LOCK_ARGUMENTS) --output-file=requirements.lock'
