#!/usr/bin/env bash
# Runs the benchmarks in each of their ways for a moment, and fails if one fails or measures nothing. They run side by
# side, so their figures mean nothing. It needs make build.
#
#   scripts/test-benchmarks.sh                  all parts
#   scripts/test-benchmarks.sh web peers_one    these parts, with their output
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh
# shellcheck source=scripts/apt.sh
. scripts/apt.sh

# The longest come first. Each often waits, so more run at once than there are cores.
parts=(features peers_three cloud laravel peers_one laravel_cluster symfony php peers_events web laravel_locks
	laravel_outbox laravel_pages symfony_outbox laravel_remote laravel_slow_disk laravel_move laravel_children go)
at_once=4

programs=$PWD/bin/benchmarks
peers=("$programs/peers" -pogod bin/pogod -nats "$programs/nats-server" -rounds 1 -for 20ms)

part_laravel() {
	measure '[0-9] jobs/s' scripts/test-laravel.sh bench 1 1 --seconds 0.05 --ways all --other .
}

part_laravel_remote() {
	measure '[0-9] jobs/s' scripts/test-laravel.sh bench 1 1 --seconds 0.05 --ways remote --queues 3 --job-ms 1
	measure '[0-9] jobs/s' scripts/test-laravel.sh bench 1 1 --seconds 0.05 --ways remote --dispatch 100000
}

# The other ways use a cluster as one of these does, or not at all.
part_laravel_cluster() {
	measure '[0-9] jobs/s' scripts/test-laravel.sh bench 1 2 --seconds 0.05 --nodes 3 --ways script,work,remote
}

can_slow_disk() {
	if [ "$(id -u)" -ne 0 ] || [ ! -e /dev/fuse ]; then
		echo "Skipped: the slow disk needs root and /dev/fuse"
		return 1
	fi
}

part_cloud() {
	can_slow_disk || return 0
	measure 'a round trip [1-9]' scripts/bench-cloud.sh 1 0.02 1
}

# This runs bench/slowdisk.
part_laravel_slow_disk() {
	can_slow_disk || return 0
	measure '[0-9] jobs/s' \
		scripts/test-laravel.sh bench 1 1 --seconds 0.05 --sync 1ms --backlog 1500 --ways script,redis-always
}

part_features() { measure '^[1-9][0-9]* rows were timed' env SCALE=0 ONLY= scripts/bench-features.sh; }
part_laravel_pages() { measure '[0-9] pages/s' scripts/test-laravel.sh bench-pages 1 1 --seconds 0.05; }
part_laravel_locks() { measure '[0-9] locks/s' scripts/test-laravel.sh bench-locks 1 0.02; }
part_laravel_outbox() { measure 'p50 +[1-9]' scripts/test-laravel.sh bench-outbox 1 2; }
part_laravel_move() { measure 'pogod old: 20 of 20 jobs' scripts/test-laravel.sh bench-move 20 30; }
part_laravel_children() { measure '[0-9] ms' scripts/test-laravel.sh bench-children 1 1 10; }
part_symfony() { measure '[0-9] handled/s' scripts/test-symfony.sh bench 1 1 --seconds 0.05 --ways all; }
part_symfony_outbox() { measure 'together\(\) [0.]*[1-9]' scripts/test-symfony.sh bench-outbox 1 2; }
part_peers_one() { measure 'side=redis .* ops=[1-9]' "${peers[@]}" -nodes 1 -payload 2048 -other bin/pogod; }
part_peers_three() { measure 'side=nats .* ops=[1-9]' "${peers[@]}"; }
part_peers_events() { measure 'side=centrifuge .* events_per_s=[1-9]' "${peers[@]}" -events; }

part_web() {
	local web=("$programs/web" -fpm "$fpm" -servers all -rounds 1 -for 10ms -settle 0 -processes 1 -connections 2)
	measure 'bytes=[1-9]' "${web[@]}"
	measure 'bytes=[1-9]' "${web[@]}" -app bench/web/laravel -pages name=x -encoding gzip
}

part_php() {
	export POGOD_BIN=$PWD/bin/pogod
	cd cluster_test/node
	measure '^BenchmarkPHP.* jobs/s' ../../scripts/rounds.sh 1 "$programs/node.test" 1x
}

# Those that docs/benchmarks.md names. Others of make bench write gigabytes before they begin.
part_go() {
	local once=(-test.run '^$' -test.benchtime 1x -test.bench)
	measure 'deliveries/s' "$programs/wshub.test" "${once[@]}" 'FanOut/sockets=1000'
	measure 'rss-B/socket' "$programs/wshub.test" "${once[@]}" Idle
	measure 'jobs/commit' "$programs/queue.test" "${once[@]}" 'Groups/groups=1000$'
}

# measure PATTERN COMMAND... fails unless the command succeeds, and prints a figure that matches. Each benchmark fails
# by itself if one of its ways does no work. The time limit only ends one that hangs.
measure() {
	local output
	output=$(mktemp -p "$work")
	echo "\$ ${*:2}"
	timeout --foreground --verbose 10m "${@:2}" 2>&1 | tee "$output"

	grep -Eq "$1" "$output" || die "it has measured nothing: no line matches '$1'"
	! grep -Eq '^(PHP )?Warning: ' "$output" || die "PHP has printed a warning"
}

# Go links a program again only if its sources have changed.
compile() {
	local flags=(-buildvcs=false -ldflags=-s -o "$programs/")
	mkdir -p "$programs"
	scripts/env.sh go -C bench/peers build "${flags[@]}" . github.com/nats-io/nats-server/v2
	scripts/env.sh go list -export ./bench/slowdisk ./bench/slownet >/dev/null # the parts then only link them
	scripts/env.sh go test -c -vet=off "${flags[@]}" ./queue ./wshub
	scripts/env.sh --php go build "${flags[@]}" ./bench/web
	scripts/env.sh --php go test -c -vet=off "${flags[@]}" ./cluster_test/node
}

# Packages are installed here, so that no two parts call apt at once.
prepare() {
	need "the benchmarks" curl ca-certificates git iproute2 openssl php-redis php-laravel-framework
	fpm=$(scripts/fpm.sh)
	PATH+=:$(scripts/databases.sh)/usr/bin

	begin "compile the benchmarks" compile
	finish
}

# run PART leaves the file PART.passed if it succeeds. Within a condition, a part would go on after an error.
run() {
	local began=$SECONDS verdict=FAILED
	"part_$1" >"$work/$1.log" 2>&1 &
	if wait $!; then
		verdict=$(grep '^Skipped: ' "$work/$1.log" || echo ok)
		touch "$work/$1.passed"
	fi
	say "$(printf '  %-34s %4d s  %s' "$1" $((SECONDS - began)) "$verdict")"
}

for part in "$@"; do
	declare -F "part_$part" >/dev/null || die "there is no part '$part', only: ${parts[*]}"
done
[ $# -eq 0 ] || parts=("$@")
[ -x bin/pogod ] || die "there is no bin/pogod: run make build"

prepare
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

for part in "${parts[@]}"; do
	[ "$(jobs -pr | wc -l)" -lt "$at_once" ] || wait -n
	run "$part" &
done
wait

failed=()
for part in "${parts[@]}"; do
	[ -e "$work/$part.passed" ] || failed+=("$part")
	if [ $# -gt 0 ] || [ ! -e "$work/$part.passed" ]; then
		cat "$work/$part.log"
	fi
done
[ ${#failed[@]} -eq 0 ] || die "these benchmarks have failed: ${failed[*]}"
say "The benchmarks have run, in $SECONDS s"
