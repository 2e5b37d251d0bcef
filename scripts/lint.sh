#!/usr/bin/env bash
# Checks shell scripts, workflows, PHP, JavaScript and Go. Go is checked as it is built without PHP, and with it.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."

"$here/linters.sh"
shellcheck --external-sources --source-path=SCRIPTDIR/.. scripts/*.sh .ci/run packaging/deb/{postinst,prerm,postrm} \
	packaging/testdata/*.sh packaging/container/pogod-health examples/remote/*.sh
actionlint=$("$here/tool.sh" actionlint)
"$actionlint" .github/workflows/*.yml
"$here/lint-php.sh"
"$here/dashboard.sh" lint

# The tests of all stages are checked together.
POGOD_TAGS=$(.ci/run --list | grep -oP '"test-\K\w+' | grep -vx race | paste -sd ,)
export POGOD_TAGS
golangci_lint=$("$here/tool.sh" golangci-lint)
status=0
"$here/env.sh" "$golangci_lint" run ./... || status=$?
"$here/env.sh" --php "$golangci_lint" run ./... || status=$?
exit "$status"
