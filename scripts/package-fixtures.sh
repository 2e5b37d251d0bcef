#!/usr/bin/env bash
# Saves the work that the PHP packages of a release begin, and lets today's finish it. It needs root.
#
#   scripts/package-fixtures.sh COMMIT [plain|laravel|symfony]...
#
# The release's number comes from its row in docs/details/upgrades.md. See php/tests/released/README.md.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh

[ $# -gt 0 ] || die "usage: scripts/package-fixtures.sh COMMIT [plain|laravel|symfony]..."
commit=$(git rev-parse --short=7 --verify "$1^{commit}")
SAVE_RELEASE=$(awk -v commit="$commit" 'index($4, commit) == 1 { print $2 }' docs/details/upgrades.md)
[ -n "$SAVE_RELEASE" ] || die "docs/details/upgrades.md has no row for $commit"
programs=$(scripts/release.sh --php "$commit")
frameworks=("$(scripts/framework.sh laravel)" "$(scripts/framework.sh symfony trixie)")

# A failed job has a stack trace and the name of its machine. So the tests get another name, and a cache of their own.
cache=$(cache_dir)
POGOD_CACHE=$(mktemp -d)
trap 'rm -rf "$POGOD_CACHE"' EXIT
SAVE_FROM=$POGOD_CACHE/release
export POGOD_CACHE SAVE_RELEASE SAVE_FROM SYMFONY_SUITES=trixie WORKERS=local

cp -a "${programs%/*}" "$SAVE_FROM"
cp -a "${frameworks[@]}" "$POGOD_CACHE"
grep -rlZF "$cache" "$POGOD_CACHE"/*/share | xargs -0 sed -i "s|$cache|$POGOD_CACHE|g"
for kept in "$cache"/*; do
	[ -e "$POGOD_CACHE/${kept##*/}" ] || ln -s "$kept" "$POGOD_CACHE"
done

save() {
	unshare --uts sh -c 'hostname shop && exec "$@"' sh "$@" --filter '/\\ReleasedTest::/'
}

packages=("${@:2}")
[ $# -gt 1 ] || packages=(plain laravel symfony)
for package in "${packages[@]}"; do
	case $package in
	plain) save scripts/test-laravel.sh shared ;;
	laravel | symfony) save "scripts/test-$package.sh" ;;
	*) die "there is no package $package" ;;
	esac
done
