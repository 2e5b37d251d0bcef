#!/usr/bin/env bash
# Runs the shop of examples/demo with its visitors, until Ctrl-C. Its pages are at PORT, its sockets at PORT + 1, and
# the dashboard at PORT + 2. The data is removed at the end, unless DIRECTORY is given.
#
#   scripts/demo.sh PORT [DIRECTORY]
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

port=${1:-}
if [[ ! $port =~ ^[1-9][0-9]{0,4}$ ]] || [ "$port" -gt 65533 ]; then
	die "the port must be a number from 1 to 65533, not \"$port\""
fi
pogod=$here/../bin/pogod
scratch=$(mktemp -d)
pids=()

# The visitors go first, or they would complain of a shop that has closed.
# shellcheck disable=SC2317 # the trap calls it
stop() {
	local pid
	trap '' INT TERM HUP
	for pid in "${pids[@]}"; do
		kill -TERM "$pid" 2>/dev/null || true
		wait "$pid" 2>/dev/null || true
	done
	rm -rf "$scratch"
}
trap stop EXIT
trap 'exit 0' INT TERM HUP

POGOD_DATA_DIR=$(realpath -m "${2:-$scratch/data}")
export POGOD_DATA_DIR POGOD_WEB_LISTEN=127.0.0.1:$port POGOD_WEBSOCKET_LISTEN=127.0.0.1:$((port + 1)) \
	POGOD_ADMIN_LISTEN=127.0.0.1:$((port + 2))
cd "$here/../examples/demo"

# Ctrl-C goes to this script alone.
start() { # ARGUMENT...
	setsid "$pogod" "$@" >>"$scratch/log" 2>&1 &
	pids=($! "${pids[@]}")
}

give_up() { # WHY
	tail -n 10 "$scratch/log" >&2
	die "$1"
}

start serve
until "$pogod" queue pause exports >/dev/null 2>&1; do
	kill -0 "${pids[0]}" 2>/dev/null || give_up "the node did not start. If a port is taken: make demo PORT=9080"
	sleep 0.2
done
for schedule in import-catalogue exchange-rates sales-report reconcile lookbook; do
	"$pogod" cron run "$schedule" >/dev/null
done
start php visitors.php "$POGOD_WEB_LISTEN"

printf 'The dashboard is at http://%s/\n' "$POGOD_ADMIN_LISTEN"
printf 'Export the orders, with a live bar, at http://%s/\n' "$POGOD_WEB_LISTEN"
printf 'The plots fill as the shop works. The log is %s. End it with Ctrl-C.\n' "$scratch/log"
wait -n || true
give_up "the shop has stopped"
