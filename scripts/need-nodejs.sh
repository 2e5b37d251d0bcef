#!/usr/bin/env bash
# Fails unless PATH has a Node.js that is new enough, and npm. It installs neither, because Debian's are too old.
set -euo pipefail
# shellcheck source=scripts/progress.sh
. "$(dirname "${BASH_SOURCE[0]}")/progress.sh"

wanted=26 # as "engines" says in each package.json

found=$(node --version 2>/dev/null) || found="no Node.js"
if [[ $found =~ ^v([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -ge "$wanted" ]; then
	! command -v npm >/dev/null || exit 0
	found="no npm"
fi
die "this needs Node.js $wanted or later with npm, and PATH has $found. Install it from https://nodejs.org/en/download"
