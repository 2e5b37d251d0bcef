#!/usr/bin/env bash
# Renews docs/dashboard*.png from the demo's shop, which it runs at PORT and the next two.
#
#   scripts/pictures.sh PORT
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
port=${1:?usage: scripts/pictures.sh PORT}
scripts/dashboard.sh install

exec 3< <(exec scripts/demo.sh "$port")
demo=$!
trap 'kill "$demo" 2>/dev/null && wait "$demo"' EXIT
read -r _ <&3 # the demo prints its first line when it is ready

echo "Waiting for the shop's jobs. This takes a few minutes."
TZ=UTC node server/admin/dashboard/browser/run.js pictures --url "http://127.0.0.1:$((port + 2))/" --screenshots docs
echo "Wrote docs/dashboard*.png. Look at them before you commit them."
