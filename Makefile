# Everything that is done with this checkout. `make` alone lists the targets. The work is in scripts/, whose files say
# what they do; what is dear to make (Go, the linter) is kept outside the checkout, see scripts/progress.sh.

SHELL       := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.SILENT:
.DEFAULT_GOAL := help

VERSION     := $(shell scripts/version.sh)
PREFIX      ?= /usr/local
DESTDIR     ?=
APP         ?= examples/hello
PORT        ?= 8080
DATA        ?=
FUZZTIME    ?= 30s
BENCH       ?= .
ROUNDS      ?= 5
SEED        ?= 1
FOR         ?= 600
KILLS       ?= 20
ROLLS       ?= 20
MINUTES     ?= 90
NODES       ?= 3
RATE        ?= 200
SUITE       ?= bookworm
TEST        ?=
SCREENSHOTS ?=
ARCHES      ?=

GO          := scripts/env.sh go
GO_PHP      := scripts/env.sh --php go

# A test's folder or build tag says which target runs it; see cluster_test/gate.md.
TESTS       := scripts/go-test.sh
TAGGED      := scripts/test-tag.sh --php
# The packages that start no nodes. make test has phpext and the state machines, and test-docs the documents.
UNITS        = $$($(GO) list ./... | grep -v /cluster_test)
MACHINES    := queue cron kv vault
DOCUMENTS   := docs compatibility server/api/generate
UNITS_BUT    = $$(printf '%s\n' $(UNITS) | grep -Fvx $(addprefix -e pogod/,$(1)))
# The first example needs no extension of PHP. Any other application may.
FOR_APP     := $(if $(filter examples/hello,$(APP)),programs,build)
# Not every shell expands the ~ of APP=~/shop.
APP_DIR     := $(patsubst ~/%,$(HOME)/%,$(APP))

.PHONY: help
help: ## list the targets
	awk -F ':.*## ' '/^##@ / { printf "\n%s\n", substr($$0, 5) } \
		/^[a-z-]+:.*## / { printf "  make %-20s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

##@ Use

.PHONY: run
run: find-app $(FOR_APP) ## install what is needed, build, and serve an example application (APP=directory for another)
	[ ! -e "$(APP_DIR)/pogod.toml" ] || config=(--config "$(APP_DIR)/pogod.toml"); \
		POGOD_MODE=$${POGOD_MODE:-development} exec bin/pogod serve --app "$(APP_DIR)" "$${config[@]}"

.PHONY: find-app
find-app:
	test -d "$(APP_DIR)" || { echo "APP names $(APP_DIR), which is no directory" >&2; exit 2; }

.PHONY: demo
demo: build ## a shop under a light load, to see the dashboard (PORT=8080 and the next two; DATA=directory to keep)
	exec scripts/demo.sh "$(PORT)" "$(DATA)"

.PHONY: cluster
cluster: find-app $(FOR_APP) ## three nodes on loopback, each with the example; data in .cluster/ (APP=directory)
	exec scripts/cluster.sh "$(APP_DIR)"

.PHONY: build
build: ## bin/pogod, the PHP host beside it, and what the php command line loads
	scripts/build.sh $(VERSION)

# What a first page needs.
.PHONY: programs
programs:
	scripts/build.sh $(VERSION) --programs

.PHONY: node
node: ## only the node, for remote workers: the static program bin/node/pogod; needs neither PHP nor C
	CGO_ENABLED=0 $(GO) build -buildvcs=false -ldflags '-s -X main.version=$(VERSION)' -o bin/node/pogod .
	echo "Built bin/node/pogod" >&2

.PHONY: install
install: ## build, and install for this machine (PREFIX=/usr/local, DESTDIR=)
	scripts/install.sh install "$(VERSION)" "$(PREFIX)" "$(DESTDIR)"

.PHONY: uninstall
uninstall: ## remove what make install has put there; configuration and data stay
	scripts/install.sh uninstall "$(VERSION)" "$(PREFIX)" "$(DESTDIR)"

.PHONY: dist
dist: build ## a Debian package and a tarball for this distribution, the node alone, Composer's archives, in dist/
	scripts/dist.sh "$(VERSION)" dist $(ARCHES)

.PHONY: composer-tree
composer-tree: ## the Composer package as its own repository has it, in dist/pogod-php
	rm -rf dist/pogod-php
	scripts/composer-tree.sh dist/pogod-php
	echo "Wrote dist/pogod-php" >&2

.PHONY: node-image
node-image: ARCHES = amd64 arm64
node-image: dist ## the node alone for amd64 and arm64, in dist/node and as an image in Buildah's store
	scripts/node-image.sh "$(VERSION)" dist/node

.PHONY: site
site: ## the manual as a website with search, in dist/site; it opens without a web server
	scripts/site.sh dist/site

.PHONY: clean
clean: ## remove what was built here (the cache outside the checkout stays)
	rm -rf bin dist

##@ Check

.PHONY: check
check: lint test-quick ## before a commit: lint, and the tests that start no nodes

# Go's cache of results is used here, so only the packages that a change touches are tested again. Many tests wait,
# so more packages run at once than there are cores.
.PHONY: test-quick
test-quick:
	$(GO) test -short -p 4 $(UNITS)
	$(GO) test -count=1 ./cluster_test ./cluster_test/controls ./cluster_test/harness

.PHONY: test
test: programs ## install what is needed, build, and see that pogod works; .ci/run tests much more
	echo "Testing. This takes a few minutes."
	$(TESTS) --php ./cluster_test/smoke ./phpext $(addprefix ./,$(MACHINES))
	echo "Passed: the state machines, the PHP functions, one node, three nodes and a kill."

.PHONY: test-bare
test-bare: ## make run on a bare system (SUITE=bookworm, trixie; TEST=yes: make test too; WHO=user; needs root)
	scripts/bare.sh $(SUITE) $(if $(TEST),test)

.PHONY: test-dist
test-dist: build ## a page, a worker and a schedule from the files of make dist and make install (needs root)
	scripts/test-dist.sh "$(VERSION)"

.PHONY: test-composer
test-composer: build ## publish the Composer package to a local repository, and run a job in both frameworks
	scripts/test-composer.sh

# This compiles everything for a second architecture, so the release's workflow runs it, and .ci/run does not.
.PHONY: test-release
test-release: ARCHES = amd64 arm64
test-release: dist ## the arm64 node under qemu, and the node's image from a local registry (needs root)
	scripts/test-release.sh "$(VERSION)" dist/node

.PHONY: test-package
test-package: ## the package on a bare system with systemd (SUITE=bookworm, trixie; DEB=file: not built; needs root)
	scripts/test-package.sh $(SUITE) $(DEB)

.PHONY: test-image
test-image: ## build the container image with buildah, and run an application in it (needs root)
	scripts/test-image.sh

.PHONY: setup
setup:
	scripts/setup.sh

.PHONY: setup-tests
setup-tests:
	scripts/system.sh

# Tests of nodes mostly wait, so more run at once than there are cores.
.PHONY: test-node
test-node: build setup-tests ## one node from outside: its commands, pages, workers and sockets
	$(TESTS) --php -parallel 4 $$($(GO_PHP) list ./cluster_test/... | grep -Ev '/(smoke|faults)$$')

.PHONY: test-extension
test-extension: setup-tests ## the C extension under valgrind and thousands of interrupts, and the order of its files
	$(TAGGED) extension

.PHONY: test-faults
test-faults: build setup-tests ## kills, partitions, failing disks and the deliberate bugs (needs root)
	$(TESTS) --php -parallel 4 ./cluster_test/faults

.PHONY: test-members
test-members: setup-tests ## each way of joining meets restart, wipe, clone and more
	POGOD_CELLS=all $(TAGGED) samples -run '^TestWaysOfJoining$$'

.PHONY: test-slow-disks
test-slow-disks: setup-tests ## slow disks meet kills, restarts and transfers, and all are slow for ten minutes
	POGOD_CELLS=all POGOD_SLOW_SECONDS=600 $(GO) test ./cluster_test/faults -count=1 -timeout 60m -parallel 4 -v \
		-run '^(TestSlowDisks|TestALeaderStaysIfAllDisksAreSlow)$$'

.PHONY: test-repairs
test-repairs: setup-tests ## each stage of a repair meets a restart, a kill, a full disk, a lagging node and a leave
	POGOD_CELLS=all $(TAGGED) samples -run '^TestRepairs$$'

.PHONY: test-stops
test-stops: build setup-tests ## each phase of a stop meets each kind of write that fails or hangs
	POGOD_CELLS=all $(TAGGED) samples -timeout 60m -run '^TestStops$$'

# Without -v, a run that passes would not show its seed and its cells.
.PHONY: test-samples
test-samples: build setup-tests ## of each large table, a cell in each row and each column (POGOD_SEED=n makes another choice)
	$(TAGGED) samples -v

# A rolling upgrade keeps a core busy, so only two run at once.
.PHONY: test-upgrade
test-upgrade: build setup-tests ## upgrades from the releases, which it builds
	$(TAGGED) upgrade -parallel 2

.PHONY: test-laravel
test-laravel: build ## the shared PHP code, and the Laravel package with Debian 13's Laravel
	scripts/test-laravel.sh

# Debian's sid moves, so this is no part of the gate.
.PHONY: test-laravel-newest
test-laravel-newest: build ## the same with the Laravel of sid
	LARAVEL_SUITE=sid scripts/test-laravel.sh

.PHONY: test-symfony
test-symfony: build ## the Symfony bundle, with Debian's Symfony 6.4 and 7.4
	scripts/test-symfony.sh

# That Symfony needs a newer PHP. The bare system gets the last commit, not your changes.
.PHONY: test-symfony-newest
test-symfony-newest: ## the same with the Symfony of experimental, on a bare Debian 13 with its PHP (needs root)
	scripts/bare.sh trixie test-symfony SYMFONY_SUITES=experimental

.PHONY: test-packages-across
test-packages-across: build ## the packages of 0.7 with this node, and these with its programs
	scripts/test-packages-across.sh dfb7e030

.PHONY: test-pages
test-pages: build ## pages beside nginx with php-fpm, with Xdebug, and with Symfony's runner
	root=$$(scripts/fpm.sh); $(TAGGED) pages -fpm "$$root"

.PHONY: test-https
test-https: build setup-tests ## automatic certificates from pebble (needs root)
	$(TAGGED) https -parallel 4

.PHONY: test-javascript
test-javascript: ## the dashboard's functions, without a browser
	scripts/dashboard.sh test

.PHONY: test-dashboard
test-dashboard: build setup-tests ## the dashboard in Chromium (SCREENSHOTS=directory)
	scripts/dashboard.sh install
	$(TAGGED) dashboard -parallel 3 -screenshots "$(abspath $(SCREENSHOTS))"

.PHONY: test-site
test-site: site setup-tests ## the links and the search of the manual's website, in Chromium
	$(TAGGED) site -site "$(CURDIR)/dist/site"

.PHONY: test-benchmarks
test-benchmarks: build setup-tests ## each benchmark script in each of its ways, for a moment
	scripts/test-benchmarks.sh

.PHONY: test-docs
test-docs: ## the manual, and the released names
	$(TESTS) $(addprefix ./,$(DOCUMENTS))

# The two longest begin first. Many tests wait, so more packages run at once than there are cores.
.PHONY: test-units
test-units: setup-tests ## the other packages that start no nodes
	$(TESTS) -p 4 pogod/raftfsm pogod/wshub $(call UNITS_BUT,phpext $(MACHINES) $(DOCUMENTS))

# Those that are left out only compute, so the race detector would find nothing.
.PHONY: test-race
test-race: setup-tests ## the packages that start no nodes, under the race detector
	CGO_ENABLED=1 $(TESTS) -race -p 3 pogod/raftfsm pogod/wshub $(call UNITS_BUT,queue queue/queuejson $(DOCUMENTS))

.PHONY: test-asan
test-asan: ## the tests of the C extension under AddressSanitizer
	scripts/asan.sh

.PHONY: test-crash
test-crash: build ## the long kill test: 50 rounds of SIGKILL (POGOD_CRASH_ROUNDS=n)
	POGOD_CRASH_ROUNDS=$${POGOD_CRASH_ROUNDS:-50} $(GO_PHP) test ./cluster_test/faults ./cluster_test/node \
		-run Crash -count=1 -timeout 60m -v

.PHONY: test-power-cuts
test-power-cuts: setup-tests ## 300 power cuts of one, two or all three nodes (SEED=1, POGOD_POWERCUT_ROUNDS=n; needs root)
	POGOD_SEED=$(SEED) POGOD_POWERCUT_ROUNDS=$${POGOD_POWERCUT_ROUNDS:-300} \
		$(GO) test ./cluster_test/faults -run '^TestClusterPowerCuts$$' -count=1 -timeout 120m -v -artifacts

# Ten minutes of faults, then the leader is killed and each node restarted 20 times. FAULTS=all adds faults of disks,
# data and clocks, lost calls, outages and reloads, and a worker node, HTTPS and sockets. Records stay in _artifacts.
.PHONY: test-cluster
test-cluster: build setup-tests ## a cluster under faults (SEED=1 FOR=600 KILLS=20 ROLLS=20, FAULTS=all; needs root)
	POGOD_SEED=$(SEED) POGOD_FAULTS=$(FAULTS) POGOD_CLUSTER_SECONDS=$(FOR) \
		$(GO_PHP) test ./cluster_test/faults -run 'TestClusterFaults' -count=1 -timeout 120m -v -artifacts
	POGOD_SEED=$(SEED) POGOD_CRASH_ROUNDS=$(KILLS) \
		$(GO_PHP) test ./cluster_test/faults -run 'TestClusterKillLeader' -count=1 -timeout 60m -v
	POGOD_SEED=$(SEED) POGOD_ROLLS=$(ROLLS) \
		$(GO) test ./cluster_test/faults -run 'TestClusterRollingRestart' -count=1 -timeout 60m -v

# The curves are drawn in _artifacts, also while it runs.
.PHONY: soak
soak: build ## all features for hours in 256 MiB a node (MINUTES=90, NODES=3 or 1, RATE=200 jobs a second; needs root)
	POGOD_SOAK_MINUTES=$(MINUTES) POGOD_SOAK_NODES=$(NODES) POGOD_SOAK_RATE=$(RATE) POGOD_TAGS=soak \
		$(GO_PHP) test ./cluster_test/soak -run '^TestSoak$$' -count=1 -vet=off -timeout 0 -v -artifacts

.PHONY: test-soak
test-soak: build ## a short soak of one node passes, and fails with a deliberate leak (needs root)
	$(TAGGED) soak -v

##@ Maintain

.PHONY: pin
pin: ## add new names and stored fields to the lists in compatibility/; remove what the release notes name
	UPDATE_GOLDEN=1 $(GO_PHP) test -count=1 -run Pinned $$(find . -name pinned_test.go -printf '%h\n')

.PHONY: docs
docs: ## write the generated pages of docs/reference anew
	UPDATE_GOLDEN=1 $(GO_PHP) test -count=1 -run '^TestReference' \
		$$(grep -rl --include='*_test.go' '^func TestReference' . | xargs -n1 dirname | sort -u)

.PHONY: dashboard
dashboard: ## bundle server/admin/dashboard/src into the files that pogod embeds (needs Node.js)
	scripts/dashboard.sh files

.PHONY: pictures
pictures: build setup-tests ## renew the manual's pictures of the dashboard, from the demo (PORT=8080 and the next two)
	scripts/pictures.sh "$(PORT)"

.PHONY: address
address: ## write the repository's address into the documents and packages (URL=https://github.com/OWNER/pogod)
	scripts/address.sh "$${URL:-}"

.PHONY: fixtures
fixtures: build ## save data of a released commit, which every later one must open (RELEASE=commit; needs root)
	test -n "$(RELEASE)" || { echo "Name the commit: make fixtures RELEASE=COMMIT" >&2; exit 2; }
	scripts/release.sh $(RELEASE) >/dev/null
	scripts/release.sh --php $(RELEASE) >/dev/null
	POGOD_FIXTURES=$(RELEASE) $(GO) test ./cluster_test/faults -run '^TestMakeFixtures$$' -count=1 -v
	$(GO) test ./cluster_test/faults -run '^TestFixturesOpen$$' -count=1
	scripts/package-fixtures.sh $(RELEASE)
	scripts/replays.sh $(RELEASE)

.PHONY: fuzz
fuzz: ## every fuzz target for 30 s each (FUZZTIME=30s)
	scripts/fuzz.sh $(FUZZTIME)

.PHONY: lint
lint: ## check Go code, PHP code, JavaScript, shell scripts and workflows
	scripts/lint.sh

.PHONY: fmt
fmt: ## format Go code
	scripts/env.sh "$$(scripts/tool.sh gofumpt)" -l -w .

.PHONY: vuln
vuln: ## look for known vulnerabilities (asks a database on the network)
	scripts/env.sh --php "$$(scripts/tool.sh govulncheck)" ./...

##@ Measure

.PHONY: bench
bench: ## run benchmarks six times and summarize them (BENCH=regexp); keeps bin/bench-VERSION.txt to compare
	mkdir -p bin
	$(GO) test -run '^$$' -bench '$(BENCH)' -benchmem -count 6 ./... | tee bin/bench-$(VERSION).txt
	"$$(scripts/tool.sh benchstat)" bin/bench-$(VERSION).txt

.PHONY: bench-php
bench-php: build setup-tests ## pushes, job cycles, dispatches and events from PHP, beside the disk (ROUNDS=5)
	$(GO_PHP) test -c -o bin/bench.test ./cluster_test/node
	cd cluster_test/node && POGOD_BIN=$(CURDIR)/bin/pogod ../../scripts/rounds.sh $(ROUNDS) ../../bin/bench.test \
		| tee ../../bin/bench-php-$(VERSION).txt
	"$$(scripts/tool.sh benchstat)" bin/bench-php-$(VERSION).txt

.PHONY: bench-laravel
bench-laravel: build ## Laravel's jobs beside Redis (ROUNDS=5)
	scripts/test-laravel.sh bench $(ROUNDS)

.PHONY: bench-cloud
bench-cloud: ROUNDS = 3
bench-cloud: build ## pushes and Laravel's jobs with the delays of a cloud, beside NATS and Redis (ROUNDS=3; needs root)
	scripts/bench-cloud.sh $(ROUNDS)

.PHONY: bench-symfony
bench-symfony: build ## Messenger beside Redis (ROUNDS=5)
	scripts/test-symfony.sh bench $(ROUNDS)

.PHONY: bench-features
bench-features: build ## all features, small and large, beside their peers; the worst first (ONLY=regexp SCALE=1 SEED=n)
	scripts/bench-features.sh

.PHONY: bench-remote
bench-remote: setup-tests ## what idle and busy remote workers cost a leader, and what a push's number costs
	POGOD_MEASURE=1 $(GO) test -count=1 -vet=off -v -timeout 30m -run '^TestCostOf(RemoteWorkers|NumberedPushes)$$' \
		./cluster_test/faults

.PHONY: bench-web
bench-web: build ## pages in both modes beside nginx with php-fpm, interleaved (ROUNDS=5)
	$(GO_PHP) build -o bin/webbench ./bench/web
	root=$$(scripts/fpm.sh); bin/webbench -fpm "$$root" -rounds $(ROUNDS) 2>/dev/null

.PHONY: bench-rules
bench-rules: build ## what twenty rules cost a page, in both modes, interleaved (ROUNDS=5)
	$(GO_PHP) build -o bin/webbench ./bench/web
	bin/webbench -rounds $(ROUNDS) -servers classic,classic+rules 2>/dev/null
	bin/webbench -rounds $(ROUNDS) -servers worker,worker+rules 2>/dev/null
