#!/usr/bin/env bash
# Prints the directory with the programs of a released commit. They are built once, from this checkout's history, and
# kept in the cache. The commit's sources are in the directory above.
#
#   scripts/release.sh COMMIT          pogod, without C
#   scripts/release.sh --php COMMIT    also pogod-host, pogo.so and pogod-php, if the commit has them
#
# The exit status is 3 where the checkout does not have the commit: in a shallow clone, or without git.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

no_history=3

# link PROGRAM PACKAGE [--php] builds a program of the sources in the working directory. Tags and flags are today's, so
# the libraries that were compiled for this checkout are not compiled again.
link() {
	CGO_ENABLED=0 "$here/env.sh" "${@:3}" go build -buildvcs=false -ldflags "$ldflags" -o "bin/$1" "$2"
}

# The releases name a version of Raft that is not approved, so they are built with these.
raft=github.com/hashicorp/raft@v1.7.3
raft_metrics=github.com/hashicorp/go-metrics@v0.5.4

# build DIRECTORY unpacks the commit there, and builds it.
build() {
	rm -rf "$1"
	mkdir -p "$1/bin"
	git archive "$commit" | tar -x -C "$1"
	cat go.sum >>"$1/go.sum"
	cd "$1"
	"$here/env.sh" go mod edit -require "$raft" -require "$raft_metrics"

	begin "pogod of $version" link pogod .
	if [ "$php" = yes ]; then
		begin "pogod-host of $version" link pogod-host ./phpext/pogod-host --php
		begin "pogo.so of $version" scripts/pogo-so.sh
		install scripts/pogod-php.sh bin/pogod-php
	fi
	finish
}

php=no names=()
for argument; do
	if [ "$argument" = --php ]; then php=yes; else names+=("$argument"); fi
done
[[ ${#names[@]} -eq 1 && ${names[0]} != -* ]] || die "usage: scripts/release.sh [--php] COMMIT"

if ! commit=$(git rev-parse --verify --quiet "${names[0]}^{commit}"); then
	say "The history of this checkout does not have the commit ${names[0]}"
	exit "$no_history"
fi
git cat-file -e "$commit:phpext/pogod-host" 2>/dev/null || php=no

version=${commit:0:7}
ldflags="-w -X main.version=$version"
cache=$(cache_dir)
release=$cache/release-$version-$("$here/env.sh" go env GOVERSION)-raft${raft##*@v}
if [ "$php" = yes ]; then
	config=$("$here/php-config.sh")
	ldflags+=" -X main.phpBinary=$("$config" --php-binary)"
	# Two builds of one PHP version differ in where they are.
	release+=-php$("$config" --version)-$("$config" --includes | sha256sum | cut -c 1-8)
fi

work=$cache/release-$version.new
if [ ! -d "$release" ]; then
	mkdir -p "$cache"
	hold_lock "$work.lock" "the release $version"
fi
if [ ! -d "$release" ]; then
	say "Building the release $version (once; it is kept in $cache)"
	build "$work"
	mv "$work" "$release"
fi
printf '%s\n' "$release/bin"
