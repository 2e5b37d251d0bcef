#!/usr/bin/env bash
# Checks shell scripts, workflows, PHP, JavaScript and Go. It goes on after a failure.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

lint_shell() {
	shellcheck --external-sources --source-path=SCRIPTDIR/.. scripts/*.sh .ci/run packaging/deb/{postinst,prerm,postrm} \
		packaging/testdata/*.sh packaging/container/pogod-health packaging/node-image/pogod examples/remote/*.sh
}

lint_workflows() {
	local actionlint
	actionlint=$("$here/tool.sh" actionlint)
	"$actionlint" .github/workflows/*.yml
}

lint_php() { "$here/lint-php.sh"; }
lint_javascript() { "$here/dashboard.sh" lint; }

# The build with PHP and with the tags of all stages has every file of the build without them.
lint_go() {
	local golangci_lint tags flags
	golangci_lint=$("$here/tool.sh" golangci-lint)
	tags=$(.ci/run --tags)

	# What cgo generates names the checkout that has compiled it, and the linter reads the files there. A flag without
	# effect keeps Go's cache from giving it those of another checkout, which may be gone.
	flags=$(POGOD_TAGS=$tags "$here/env.sh" --php go env GOFLAGS)
	flags+=" -gcflags=pogod/phpext/ext=-D=/$(sha256sum <<<"$PWD" | cut -c 1-16)"
	"$here/env.sh" --php env "GOFLAGS=$flags" "$golangci_lint" run ./...

	# The stages build these tests with PHP. The manual also runs some without it.
	"$here/env.sh" go list -test -export ./cluster_test/... >/dev/null
}

"$here/linters.sh"
"$here/dashboard.sh" install
logs=$(mktemp -d)
trap 'jobs -p | xargs -r kill; rm -rf "$logs"' EXIT

# Most of them use one core, so they run side by side.
languages=(go shell workflows javascript php)
declare -A pids
for language in "${languages[@]}"; do
	"lint_$language" >"$logs/$language" 2>&1 &
	pids[$language]=$!
done

failed=()
for language in "${languages[@]}"; do
	wait "${pids[$language]}" || failed+=("$language")
	cat "$logs/$language"
done
[ ${#failed[@]} -eq 0 ] || die "lint has failed for: ${failed[*]}"
