#!/usr/bin/env bash
# Installs, fetches and builds the tools of .ci/run, so that the seconds of its other stages are their own. Each stage
# also does that for itself. The downloads come while the compilers work.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

no_history=3 # see release.sh; the tests that need such a commit are skipped

packages() {
	"$here/system.sh"
	"$here/linters.sh"
	"$here/site.sh" --install
	"$here/dashboard.sh" install
	"$here/databases.sh"
	"$here/fpm.sh"
	"$here/framework.sh" laravel
	"$here/framework.sh" symfony
	"$here/framework.sh" dbal bookworm
}

tools() {
	local tool
	for tool in golangci-lint actionlint nfpm mago; do
		"$here/tool.sh" "$tool"
	done
}

releases() {
	local commits commit
	mapfile -t commits < <(sed -n 's/^\t[A-Za-z]*Release *= "\([0-9a-f]*\)"$/\1/p' "$here/../cluster_test/harness/released.go")
	for commit in "${commits[@]}"; do
		"$here/release.sh" "$commit" || [ $? -eq "$no_history" ]
	done
	"$here/release.sh" --php "${commits[-1]}" || [ $? -eq "$no_history" ] # no stage runs the PHP of an earlier one
}

"$here/php-config.sh" --frameworks >/dev/null
begin "packages and frameworks" packages
begin "tools" tools
begin "releases" releases
finish
