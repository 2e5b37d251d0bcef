#!/usr/bin/env bash
# Runs "go test" for a stage of .ci/run, whose variables scripts/stages.sh explains:
#
#   scripts/go-test.sh [--php] ARGUMENT...
#
# Tests start programs that Go's cache of results knows nothing of, so nothing is taken from it. go vet is left to
# make lint.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

command=("$here/env.sh")
if [ "${1:-}" = --php ]; then
	command+=(--php)
	shift
fi

if [ -n "${TEST_RESULTS:-}" ]; then
	gotestsum=$("$here/tool.sh" gotestsum)
	results=$(mktemp "$TEST_RESULTS/go.XXX.xml")
	command+=("$gotestsum" --format standard-quiet --hide-summary skipped --junitfile "$results" --)
else
	command+=(go test)
fi

# Of two equal flags, the last counts.
command+=(-count=1 -vet=off -timeout "${TEST_MINUTES:-30}m" "$@")
[ -z "${TEST_ONLY:-}" ] || command+=(-run "^($TEST_ONLY)\$")
[ -z "${TEST_EXCEPT:-}" ] || command+=(-skip "^($TEST_EXCEPT)\$")
exec "${command[@]}"
