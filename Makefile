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
SUITE       ?= bookworm
TEST        ?=
SCREENSHOTS ?=

GO          := scripts/env.sh go
GO_PHP      := scripts/env.sh --php go
# The packages that need no C and start no nodes. compatibility is left out: it only reads the sources.
UNITS        = $$($(GO) list ./... | grep -Ev '^pogod$$|/(compatibility|cluster_test|phpext/ext)(/|$$)')
# The tests that run a released pogod beside this one, and so must build it.
UPGRADES    := ^Test(RollingUpgrade|DataFilesCrossVersions|SingleNodeUpgrade|TheRulesAreThoseOfTheRelease)
UPGRADES    := $(UPGRADES)|^Test(NameAndOriginWaitForTheirLevel|E2EExtensionOfAnotherVersion|E2EReloadCountsRestarts)
UPGRADES    := $(UPGRADES)|^Test(E2EReplacedPrograms|E2EReleasedNodeRunsTheseHosts)
UPGRADES    := $(UPGRADES)|^Test(EachRoleGetsTheAnswerOfTheRelease|CommandsNameAnOlderNode)
# The tests of cluster_test/faults that make test runs, for the guarantees of the README.
GUARANTEES  := ^Test(Crash|PowerCut|ClusterRollingRestart|SchedulesWhileLeadersAreKilled|FixturesOpen)$$
# The long runs under faults, which no other test may slow down. With PHP, TestClusterFaults has all kinds of faults.
LONG_RUNS   := ^Test(ClusterFaults|CrashPHP)$$
# The large tables, whose many clusters need the machine for themselves. Each has a target that runs all its cells.
MEMBERS     := ^TestWaysOfJoining
REPAIRS     := ^TestRepairs$$
TABLES      := $(MEMBERS)|$(REPAIRS)
# Packages whose tests have no deadline, not even goleak's, so they pass however little processor time they get.
UNTIMED     := cron storage vault server/node/migrate server/web/traffic
# Slow packages in which neither the code nor a test starts a goroutine. The race detector sees them only in the tests
# of the packages that use them.
SEQUENTIAL  := docs cron/slots internal/command queue queue/outbox queue/queuejson queue/reason \
	server/config server/web/htaccess server/cli/scaffold server/api/generate workers/polls \
	$(addprefix server/cli/,clustercmd instance queuecmd remote statuscmd)
# The other packages for the race detector.
TIMED        = $$(printf '%s\n' $(UNITS) | grep -Fvx $(addprefix -e pogod/,$(SEQUENTIAL) $(UNTIMED)))
# Slow tests of raftfsm that apply their logs on one goroutine. The race detector does not see them either.
REPLAYS     := ^TestTwins|GeneratedLog|^TestTheStateStopsGrowing|^TestAnEntryDoesNotRewrite
# Packages of which the race detector's run leaves something out: they have other code there, a test that is skipped
# with C, or property tests, which -short gives fewer cases.
RACE_LACKS  := internal/link internal/slack internal/typed raftfsm/leader server/cluster server/web/rules \
	workers/progress
# The packages whose tests all run under the race detector, apart from REPLAYS.
RACED        = $$(printf '%s\n' $(UNITS) | grep -Fvx $(addprefix -e pogod/,$(SEQUENTIAL) $(RACE_LACKS)))

.PHONY: help
help: ## list the targets
	awk -F ':.*## ' '/^##@ / { printf "\n%s\n", substr($$0, 5) } \
		/^[a-z-]+:.*## / { printf "  make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

##@ Use

.PHONY: run
run: build ## install what is needed, build, and serve an example application (APP=examples/chat)
	exec bin/pogod serve --app $(APP) $(if $(wildcard $(APP)/pogod.toml),--config $(APP)/pogod.toml)

.PHONY: demo
demo: build ## a shop under a light load, to see the dashboard (PORT=8080 and the next two; DATA=directory to keep)
	exec scripts/demo.sh "$(PORT)" "$(DATA)"

.PHONY: cluster
cluster: build ## three nodes on loopback, each with the example application; data in .cluster/ (APP=directory)
	exec scripts/cluster.sh $(APP)

.PHONY: build
build: ## bin/pogod, the PHP host beside it, and what the php command line loads
	scripts/build.sh $(VERSION)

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
	scripts/dist.sh "$(VERSION)" dist

.PHONY: site
site: ## the manual as a website with search, in dist/site; it opens without a web server
	scripts/site.sh dist/site

.PHONY: clean
clean: ## remove what was built here (the cache outside the checkout stays)
	rm -rf bin dist

##@ Check

.PHONY: check
check: ## before a commit: lint, and the tests that start no nodes; under three minutes once all is compiled
	scripts/stages.sh lint test-quick

# Go's cache of results is used here, so only the packages that a change touches are tested again. Many tests wait,
# so more packages run at once than there are cores.
.PHONY: test-quick
test-quick:
	$(GO) test -short -p 4 ./compatibility $(UNITS)
	$(GO) test -count=1 ./cluster_test/controls ./cluster_test/harness

.PHONY: test
test: ## install what is needed, build, and test the server; shows the seconds of each stage
	scripts/stages.sh build setup-tests test-go test-php

.PHONY: test-bare
test-bare: ## from git clone to a page on a bare system (SUITE=bookworm, trixie; TEST=yes: make test too; needs root)
	scripts/bare.sh $(SUITE) $(if $(TEST),test)

.PHONY: test-dist
test-dist: build ## a page, a worker and a schedule from the files of make dist and make install (needs root)
	scripts/test-dist.sh "$(VERSION)"

.PHONY: test-package
test-package: ## the package on a bare system with systemd (SUITE=bookworm, trixie; DEB=file: not built; needs root)
	scripts/test-package.sh $(SUITE) $(DEB)

.PHONY: test-image
test-image: ## build the container image with buildah, and run an application in it (needs root)
	scripts/test-image.sh

.PHONY: setup-tests
setup-tests:
	scripts/system.sh

# Tests start programs that Go's cache of results knows nothing of, so nothing is taken from it. Those of nodes mostly
# wait, so they begin first, and several run beside each other. Those under faults measure time, so no other package
# runs then. go vet is left to make lint.

PLAIN = $$($(GO) list ./... | grep -Ev '/cluster_test/(controls|faults|node)$$')

# With POGOD_CI, what test-race runs is left to it.
.PHONY: test-go
test-go: ## the tests without PHP and without C
ifdef POGOD_CI
	$(GO) test -count=1 -vet=off -p 3 -parallel 4 -timeout 20m -skip '$(UPGRADES)' \
		./cluster_test/node $$(printf '%s\n' $(PLAIN) | grep -Fvx -e "$(RACED)")
	$(GO) test -count=1 -vet=off -timeout 20m -run '$(REPLAYS)' ./raftfsm
else
	$(GO) test -count=1 -vet=off -p 3 -parallel 4 -timeout 20m -skip '$(UPGRADES)' ./cluster_test/node $(PLAIN)
endif
	$(GO) test -count=1 -vet=off -parallel 4 -timeout 20m -run '$(GUARANTEES)' ./cluster_test/faults

.PHONY: test-php
test-php: build ## the tests with PHP
	$(GO_PHP) test -count=1 -vet=off -parallel 3 -timeout 30m -skip '$(UPGRADES)' \
		./cluster_test/node ./phpext ./cluster_test/phphost

.PHONY: test-faults
test-faults: build setup-tests ## the other tests under faults, and the deliberate bugs; not a part of make test
	$(GO) test -count=1 -vet=off ./cluster_test/controls
	$(GO) test -count=1 -vet=off -timeout 20m -run '$(LONG_RUNS)' ./cluster_test/faults
	$(GO) test -count=1 -vet=off -parallel 4 -timeout 20m -skip '$(GUARANTEES)|$(LONG_RUNS)|$(UPGRADES)|$(TABLES)' \
		./cluster_test/faults
	$(GO_PHP) test -count=1 -vet=off -parallel 3 -timeout 20m -run '$(LONG_RUNS)' ./cluster_test/faults
	$(GO_PHP) test -count=1 -vet=off -parallel 3 -timeout 20m -skip '$(GUARANTEES)|$(LONG_RUNS)|$(UPGRADES)' \
		./cluster_test/faults

.PHONY: test-members
test-members: setup-tests ## each way of joining meets restart, wipe, clone and more; not a part of make test
	POGOD_CELLS=all $(GO) test -count=1 -vet=off -timeout 20m -run '$(MEMBERS)' ./cluster_test/faults

.PHONY: test-repairs
test-repairs: setup-tests ## each stage of a repair meets a restart, a kill, a full disk, a lagging node and a leave
	POGOD_CELLS=all $(GO) test -count=1 -vet=off -timeout 20m -run '$(REPAIRS)' ./cluster_test/faults

# Without -v, a run that passes would not show its seed and its cells.
.PHONY: test-samples
test-samples: setup-tests ## of each large table, a cell in each row and each column (POGOD_SEED=n repeats the choice)
	$(GO) test -count=1 -vet=off -timeout 20m -v -run '$(TABLES)' ./cluster_test/faults

# A rolling upgrade keeps a core busy, so only two run at once, and only one with PHP.
# With an empty POGOD_CELLS, only a sample of them runs.
.PHONY: test-upgrade
test-upgrade: export POGOD_CELLS ?= all
test-upgrade: build setup-tests ## upgrades from the releases, which it builds; not a part of make test
	$(GO) test -count=1 -vet=off -parallel 2 -timeout 20m -run '$(UPGRADES)' \
		./cluster_test/faults ./cluster_test/node ./server/node/migrate
	$(GO_PHP) test -count=1 -vet=off -parallel 1 -timeout 20m -run '$(UPGRADES)' ./cluster_test/faults
	$(GO_PHP) test -count=1 -vet=off -parallel 3 -timeout 20m -run '$(UPGRADES)' ./cluster_test/node

.PHONY: test-laravel
test-laravel: build ## the Laravel package, with Debian 13's Laravel; not a part of make test (LARAVEL_SUITE=sid)
	scripts/test-laravel.sh

# Debian's sid moves, so this is no part of .ci/run. It tests the last commit.
.PHONY: test-laravel-newest
test-laravel-newest: ## the same with the Laravel of sid, on a bare Debian 13 with its PHP (needs root)
	scripts/bare.sh trixie test-laravel LARAVEL_SUITE=sid

.PHONY: test-symfony
test-symfony: build ## the Symfony bundle, with Debian's Symfony 6.4 and 7.4; not a part of make test
	scripts/test-symfony.sh

.PHONY: test-packages-across
test-packages-across: build ## both packages with the node of release 0.4, and its packages with this node
	scripts/test-packages-across.sh e6627353

.PHONY: test-pages
test-pages: build ## pages beside nginx with php-fpm, with Xdebug, and with Symfony's runner; not a part of make test
	root=$$(scripts/fpm.sh); symfony=$$(scripts/framework.sh symfony forky); \
		$(GO_PHP) test -count=1 -vet=off -timeout 10m ./cluster_test/node -run '^Test(FPM|Xdebug|SymfonyRunner)' \
		-fpm "$$root" -symfony "$$symfony"

.PHONY: test-https
test-https: build setup-tests ## automatic certificates from pebble; not a part of make test (needs root)
	$(GO_PHP) test -count=1 -vet=off -timeout 10m ./cluster_test/node -run '^TestDomains' -pebble

.PHONY: test-dashboard
test-dashboard: build setup-tests ## the dashboard in Chromium; not a part of make test (SCREENSHOTS=directory)
	scripts/dashboard.sh install
	node --test server/admin/dashboard/test/*.test.js
	$(GO_PHP) test -count=1 -vet=off -parallel 3 -timeout 20m ./cluster_test/node -run '^Test(Browser|Demo)' \
		-dashboard -screenshots "$(abspath $(SCREENSHOTS))"

.PHONY: test-site
test-site: site setup-tests ## the links and the search of the manual's website, in Chromium; not a part of make test
	$(GO) test -count=1 -vet=off -timeout 10m ./cluster_test/node -run '^TestSite' -site "$(CURDIR)/dist/site"

# The race detector's reports need no data for a debugger, and Go compiles faster without it.
RACE_BUILD := -race -gcflags=all=-dwarf=false

# The one test of upgrades among these packages has a deadline and starts no goroutine, so it is left to test-upgrade.
RACE := CGO_ENABLED=1 $(GO) test $(RACE_BUILD) -short -vet=off -timeout 30m -skip '$(UPGRADES)|$(REPLAYS)'

.PHONY: test-race test-race-timed test-race-untimed compile-race
test-race: test-race-timed test-race-untimed ## the packages without C under the race detector

# raftfsm takes longest, so it begins first. Many tests wait, so more packages run at once than there are cores.
test-race-timed:
	$(RACE) -p 3 pogod/raftfsm $(TIMED)

test-race-untimed:
	$(RACE) $(addprefix ./,$(UNTIMED))

# This fills Go's cache with the packages and their tests. It links nothing, because Go would not keep that.
compile-race:
	CGO_ENABLED=1 $(GO) list $(RACE_BUILD) -test -export $(TIMED) >/dev/null

# What .ci/run does in the background. Nothing here may have a deadline, install a package or write to bin/.
.PHONY: prebuild untimed
prebuild:
	scripts/prebuild.sh

untimed:
	scripts/stages.sh compile-race lint vet-peers test-race-untimed

.PHONY: test-asan
test-asan: ## the tests of the C extension under AddressSanitizer
	scripts/asan.sh

.PHONY: test-crash
test-crash: build ## the long kill test: 50 rounds of SIGKILL (POGOD_CRASH_ROUNDS=n)
	POGOD_CRASH_ROUNDS=$${POGOD_CRASH_ROUNDS:-50} $(GO_PHP) test ./cluster_test/faults ./cluster_test/node \
		-run Crash -count=1 -timeout 60m -v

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

.PHONY: pin
pin: ## add new names and stored fields to the lists in compatibility/; never removes a line
	UPDATE_GOLDEN=1 $(GO_PHP) test -count=1 -run Pinned $$(find . -name pinned_test.go -printf '%h\n')

.PHONY: docs
docs: ## write the generated pages of docs/reference anew
	UPDATE_GOLDEN=1 $(GO_PHP) test -count=1 -run '^TestReference' \
		$$(grep -rl --include='*_test.go' '^func TestReference' . | xargs -n1 dirname | sort -u)

.PHONY: dashboard
dashboard: ## bundle server/admin/dashboard/src into the files that pogod embeds (needs npm)
	scripts/dashboard.sh files

.PHONY: address
address: ## write the repository's address into the documents and packages (URL=https://github.com/OWNER/pogod)
	scripts/address.sh "$${URL:-}"

.PHONY: fixtures
fixtures: ## save data of a released commit, which every later one must open (RELEASE=commit; needs root)
	test -n "$(RELEASE)" || { echo "Name the commit: make fixtures RELEASE=COMMIT" >&2; exit 2; }
	scripts/release.sh $(RELEASE) >/dev/null
	scripts/release.sh --php $(RELEASE) >/dev/null
	POGOD_FIXTURES=$(RELEASE) $(GO) test ./cluster_test/faults -run '^TestMakeFixtures$$' -count=1 -v
	$(GO) test ./cluster_test/faults -run '^TestFixturesOpen$$' -count=1

.PHONY: fuzz
fuzz: ## every fuzz target for 30 s each (FUZZTIME=30s)
	scripts/fuzz.sh $(FUZZTIME)

.PHONY: setup-lint
setup-lint:
	scripts/linters.sh

.PHONY: lint
lint: ## check Go code, with and without PHP, PHP code, JavaScript, shell scripts and workflows
	scripts/lint.sh

.PHONY: fmt
fmt: ## format Go code
	scripts/env.sh "$$(scripts/tool.sh gofumpt)" -l -w .

.PHONY: vuln
vuln: ## look for known vulnerabilities (asks a database on the network)
	scripts/env.sh --php "$$(scripts/tool.sh govulncheck)" ./...

.PHONY: bench
bench: ## run benchmarks six times and summarize them (BENCH=regexp); keeps bin/bench-VERSION.txt to compare
	mkdir -p bin
	$(GO) test -run '^$$' -bench '$(BENCH)' -benchmem -count 6 ./... | tee bin/bench-$(VERSION).txt
	"$$(scripts/tool.sh benchstat)" bin/bench-$(VERSION).txt

.PHONY: bench-php
bench-php: build ## pushes, job cycles, dispatches and events from PHP, beside the disk, interleaved (ROUNDS=5)
	$(GO_PHP) test -c -o bin/bench.test ./cluster_test/node
	cd cluster_test/node && POGOD_BIN=$(CURDIR)/bin/pogod ../../scripts/rounds.sh $(ROUNDS) ../../bin/bench.test \
		| tee ../../bin/bench-php-$(VERSION).txt
	"$$(scripts/tool.sh benchstat)" bin/bench-php-$(VERSION).txt

.PHONY: bench-laravel
bench-laravel: build ## Laravel's jobs beside redis-server with php-redis, which are to be installed (ROUNDS=5)
	scripts/test-laravel.sh bench $(ROUNDS)

.PHONY: bench-symfony
bench-symfony: build ## Messenger beside redis-server with php-redis, which are to be installed (ROUNDS=5)
	scripts/test-symfony.sh bench $(ROUNDS)

.PHONY: bench-remote
bench-remote: setup-tests ## what idle and busy remote workers cost the leader of three nodes
	POGOD_MEASURE=1 $(GO) test -count=1 -vet=off -v -run '^TestCostOfRemoteWorkers$$' ./cluster_test/faults

# It is a module of its own, which ./... does not reach.
.PHONY: vet-peers
vet-peers: ## see that the comparison with NATS and centrifuge, bench/peers, still compiles
	$(GO) -C bench/peers vet ./...

.PHONY: bench-web
bench-web: build ## pages in both modes beside nginx with php-fpm, interleaved (ROUNDS=5)
	$(GO_PHP) build -o bin/webbench ./bench/web
	root=$$(scripts/fpm.sh); bin/webbench -fpm "$$root" -rounds $(ROUNDS) 2>/dev/null

.PHONY: bench-rules
bench-rules: build ## what twenty rules cost a page, in both modes, interleaved (ROUNDS=5)
	$(GO_PHP) build -o bin/webbench ./bench/web
	bin/webbench -rounds $(ROUNDS) -servers classic,classic+rules 2>/dev/null
	bin/webbench -rounds $(ROUNDS) -servers worker,worker+rules 2>/dev/null
