#!/usr/bin/env bash
# What the dashboard needs from npm, as its package-lock.json pins it. Building pogod needs none of it.
#
#   scripts/dashboard.sh install   installs the packages, unless they are there
#   scripts/dashboard.sh files     bundles src/ and its libraries into files/, which is committed
#   scripts/dashboard.sh lint      checks that files/ is that bundle, then runs ESLint, Prettier and TypeScript
#   scripts/dashboard.sh test      runs the tests in test/
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/../server/admin/dashboard"
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

install_pinned() {
	"$here/need-nodejs.sh"
	hold_lock "$(cache_dir)/dashboard.lock" "the dashboard's tools"
	if ! cmp -s package-lock.json node_modules/.installed; then
		npm ci --no-audit --no-fund >&2
		cp package-lock.json node_modules/.installed
	fi
	exec 9>&-
}

# One script and one style sheet, because each request through an application costs a run of PHP.
bundle() { # DIRECTORY
	local name
	node_modules/.bin/esbuild src/app.js src/app.css --bundle --minify --format=esm --target=es2022 \
		--external:inter.woff2 --line-limit=200 --log-level=warning --outdir="$1"
	cp src/index.html src/icon.svg "$1"
	cp node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2 "$1/inter.woff2"

	for name in @fontsource-variable/inter htm preact uplot; do
		printf '======== %s@%s\n\n%s\n\n' "$name" "$(node -p "require('./package.json').dependencies['$name']")" \
			"$(<"node_modules/$name/LICENSE")"
	done >"$1/licenses.txt"
}

lint() {
	local status=0 site_script=$here/../docs/site/theme/search.js
	copy=$(mktemp -d)
	trap 'rm -rf "$copy"' EXIT
	bundle "$copy"
	diff --recursive --brief "$copy" files >&2 ||
		die "server/admin/dashboard/files is not made from src/. Run: make dashboard"

	node_modules/.bin/eslint --max-warnings 0 . || status=$?
	node_modules/.bin/prettier --log-level warn --check . || status=$?
	# The manual's website has one script, which follows the same rules. tsconfig.json names it too.
	node_modules/.bin/eslint --max-warnings 0 --stdin --stdin-filename src/search.js <"$site_script" || status=$?
	node_modules/.bin/prettier --check --stdin-filepath src/search.js <"$site_script" || status=$?
	node_modules/.bin/tsc || status=$?
	return "$status"
}

run_tests() {
	local reporters=(--test-reporter spec --test-reporter-destination stdout)
	[ -z "${TEST_RESULTS:-}" ] || reporters+=(--test-reporter junit --test-reporter-destination "$TEST_RESULTS/node.xml")
	node --test "${reporters[@]}" test/*.test.js
}

mkdir -p "$(cache_dir)"
case "${1:-}" in
install) install_pinned ;;
files)
	install_pinned
	rm -rf files
	mkdir -p files
	bundle files
	;;
lint)
	install_pinned
	lint
	;;
test)
	install_pinned
	run_tests
	;;
*) die "usage: scripts/dashboard.sh install | files | lint | test" ;;
esac
