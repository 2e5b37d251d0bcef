#!/usr/bin/env bash
# Measures pushes and Laravel's jobs on three nodes with the delays of a cloud; see bench/peers/README.md. It needs
# make build, root and FUSE.
#
#   scripts/bench-cloud.sh [ROUNDS [SECONDS [WORKERS]]]    3 rounds of 1 s, and 4 workers, by default
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh
# shellcheck source=scripts/apt.sh
. scripts/apt.sh

rounds=${1:-3}
seconds=${2:-1}
workers=${3:-4}
sync=2ms
round_trip=500us
programs=$PWD/bin/benchmarks

# The flags are those of test-benchmarks.sh, so that neither links the other's programs again.
compile() {
	local flags=(-buildvcs=false -ldflags=-s -o "$programs/")
	mkdir -p "$programs"
	scripts/env.sh go -C bench/peers build "${flags[@]}" . github.com/nats-io/nats-server/v2
	scripts/env.sh go build "${flags[@]}" ./bench/slowdisk
}

measure_pushes() (
	work=$(mktemp -d)
	mkdir "$work/behind" "$work/slow"
	coproc { exec "$programs/slowdisk" "$sync" "$work/behind" "$work/slow"; }
	disk=$!
	trap 'kill "$disk" 2>/dev/null || true; wait; rm -rf "$work"' EXIT
	read -r -u "${COPROC[0]}" || die "the slow disk was not mounted"

	"$programs/peers" -pogod bin/pogod -nats "$programs/nats-server" -dir "$work/slow" -round-trip "$round_trip" \
		-sides pogod,nats,redis -only '^push, c = (1|64)\b' -rounds "$rounds" -for "${seconds}s"
)

[ -x bin/pogod ] || die "there is no bin/pogod: run make build"
need "the benchmark" iproute2
PATH+=:$(scripts/databases.sh)/usr/bin
begin "compile the benchmarks" compile
finish

measure_pushes
echo
scripts/test-laravel.sh bench "$rounds" "$workers" --seconds "$seconds" --nodes 3 --sync "$sync" \
	--round-trip "$round_trip" --ways installed,script,redis-always
