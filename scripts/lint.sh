#!/usr/bin/env bash
# Checks shell scripts, workflows, PHP, JavaScript and Go.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."

"$here/linters.sh"
shellcheck --external-sources --source-path=SCRIPTDIR/.. scripts/*.sh .ci/run packaging/deb/{postinst,prerm,postrm} \
	packaging/testdata/*.sh packaging/container/pogod-health packaging/node-image/pogod examples/remote/*.sh
actionlint=$("$here/tool.sh" actionlint)
"$actionlint" .github/workflows/*.yml
"$here/lint-php.sh"
"$here/dashboard.sh" lint

# The build with PHP and with the tags of all stages has every file of the build without them.
golangci_lint=$("$here/tool.sh" golangci-lint)
tags=$(.ci/run --tags)
POGOD_TAGS=$tags "$here/env.sh" --php "$golangci_lint" run ./...

# The stages build these tests with PHP. The manual also runs some without it.
"$here/env.sh" go list -test -export ./cluster_test/... >/dev/null
