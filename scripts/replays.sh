#!/usr/bin/env bash
# Makes the golden replays of a release, in raftfsm/testdata/replays. This checkout generates logs for the release's
# feature level, and the release's own code says what they answer and store. Replays that exist stay as they are.
#
#   scripts/replays.sh COMMIT
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

[[ $# -eq 1 && $1 != -* ]] || die "usage: scripts/replays.sh COMMIT"
programs=$("$here/release.sh" "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

export POGOD_REPLAY_LOGS=$work/logs
"$here/env.sh" go test ./raftfsm -run '^TestGenerateReplayLogs$' -count=1

# A copy of the release gets one test in place of its own.
mkdir "$work/release"
tar -c -C "$programs/.." --exclude ./bin --exclude '*_test.go' --exclude testdata . | tar -x -C "$work/release"
cp raftfsm/replayformat_test.go "$work/release/raftfsm"
POGOD_REPLAY_RELEASE=$(git rev-parse "$1^{commit}") POGOD_REPLAYS=$PWD/raftfsm/testdata/replays \
	"$here/env.sh" go -C "$work/release" test ./raftfsm -run '^TestRecordEffects$' -count=1 -v

"$here/env.sh" go test ./raftfsm -run '^TestGoldenReplays$' -count=1
