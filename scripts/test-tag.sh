#!/usr/bin/env bash
# Runs the Go tests that a build tag adds, wherever they are, and no others. Further arguments are those of "go test".
#
#   scripts/test-tag.sh --php upgrade -v
#
# Where the tag adds code that is no test, all tests of that package run.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

php=()
if [ "${1:-}" = --php ]; then
	php=(--php)
	shift
fi
[ $# -gt 0 ] || die "usage: scripts/test-tag.sh [--php] TAG [ARGUMENT...]"

tag=$1
shift

# files TAGS prints the Go files of that build, relative to the checkout.
files() {
	local each='{{$.ImportPath}}/{{println .}}{{end}}'
	POGOD_TAGS=$1 "$here/env.sh" "${php[@]}" go list -find -buildvcs=false \
		-f "{{range .GoFiles}}$each{{range .TestGoFiles}}$each{{range .XTestGoFiles}}$each" ./... |
		sed 's/^pogod/./' | sort
}

all=$(files "$tag")
usual=$(files '')
tests=()
while read -r file; do
	if [[ $file == *_test.go ]]; then
		tests+=("$file")
	else
		tests+=("${file%/*}"/*_test.go)
	fi
done < <(comm -23 <(echo "$all") <(echo "$usual"))
[ ${#tests[@]} -gt 0 ] || die "no test has the build tag $tag"

names=$(grep -hoP '^func \K(Test|Fuzz|Example)\w*' "${tests[@]}" | paste -sd '|')
mapfile -t packages < <(dirname "${tests[@]}" | sort -u)
POGOD_TAGS=$tag exec "$here/go-test.sh" "${php[@]}" "${packages[@]}" -run "^($names)\$" "$@"
