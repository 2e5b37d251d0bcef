#!/usr/bin/env bash
# What the dashboard needs from npm, as server/dashboard/package-lock.json pins it. Building pogod needs none of it.
#
#   scripts/dashboard.sh install   installs the packages, unless they are there
#   scripts/dashboard.sh libs      copies the libraries into files/lib, where they are committed
#   scripts/dashboard.sh lint      checks that files/lib is that copy, then runs ESLint, Prettier and TypeScript
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/../server/dashboard"
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

install_pinned() {
	command -v npm >/dev/null || need "the dashboard's tools" nodejs npm
	hold_lock "$(cache_dir)/dashboard.lock" "the dashboard's tools"
	if ! cmp -s package-lock.json node_modules/.installed; then
		npm ci --no-audit --no-fund >&2
		cp package-lock.json node_modules/.installed
	fi
	exec 9>&-
}

without_map() { sed '/^\/\/# sourceMappingURL=/d' "node_modules/$1"; }

copy_libraries() { # DIRECTORY
	local name
	without_map preact/dist/preact.module.js >"$1/preact.js"
	# A bare name would need an import map, which the content security policy forbids.
	without_map preact/hooks/dist/hooks.module.js | sed 's|from"preact"|from"./preact.js"|' >"$1/hooks.js"
	without_map htm/dist/htm.module.js >"$1/htm.js"
	# uPlot's module is not minified. Its script is, and declares one variable.
	{ without_map uplot/dist/uPlot.iife.min.js && echo 'export default uPlot;'; } >"$1/uplot.js"
	cp node_modules/uplot/dist/uPlot.min.css "$1/uplot.css"
	cp node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2 "$1/inter.woff2"

	for name in @fontsource-variable/inter htm preact uplot; do
		printf '======== %s@%s\n\n%s\n\n' "$name" "$(node -p "require('./package.json').dependencies['$name']")" \
			"$(<"node_modules/$name/LICENSE")"
	done >"$1/licenses.txt"
}

lint() {
	local status=0
	copy=$(mktemp -d)
	trap 'rm -rf "$copy"' EXIT
	copy_libraries "$copy"
	diff --recursive --brief "$copy" files/lib >&2 ||
		die "server/dashboard/files/lib differs from the pinned packages. Run: make dashboard-libs"

	node_modules/.bin/eslint --max-warnings 0 . || status=$?
	node_modules/.bin/prettier --log-level warn --check . || status=$?
	node_modules/.bin/tsc || status=$?
	return "$status"
}

mkdir -p "$(cache_dir)"
case "${1:-}" in
install) install_pinned ;;
libs)
	install_pinned
	rm -rf files/lib
	mkdir -p files/lib
	copy_libraries files/lib
	;;
lint)
	install_pinned
	lint
	;;
*) die "usage: scripts/dashboard.sh install | libs | lint" ;;
esac
