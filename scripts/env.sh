#!/usr/bin/env bash
# Runs a command with Go on PATH and, after --php, with what it takes to build and test with PHP:
#
#   scripts/env.sh go test ./queue
#   scripts/env.sh --php go test ./phpext/...
#
# The flags and build tags are set here, so that what is compiled for one command serves the others, in any checkout.
# POGOD_TAGS adds build tags, with commas between them. Without --php there is no C, unless CGO_ENABLED=1 is given. Go
# and PHP are found, or installed, by go.sh and php-config.sh.
#
# Data for a debugger takes time to compile, so there is none unless POGOD_DEBUGGER=yes is given.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

# library_folder PHP_CONFIG prints where its embed library is. Debian has it beside the other libraries of the system.
library_folder() {
	local dir
	for dir in "$("$1" --prefix)"/lib{,64,/*}; do
		if [ -e "$dir/libphp.so" ]; then
			printf '%s\n' "$dir"
			return
		fi
	done
	die "$1: this PHP has no embed library, libphp.so (--enable-embed)"
}

# add_php sets the compiler and linker flags from php-config. Where the system does not look for the library by itself,
# its place is written into the binary.
add_php() {
	local config dir
	config=$("$here/php-config.sh")
	dir=$(library_folder "$config")
	CGO_ENABLED=1
	CGO_CFLAGS="${POGOD_DEBUGGER:+-g }-O2 $("$config" --includes)"
	CGO_LDFLAGS="$("$config" --ldflags) -L$dir"
	[ "$dir" = /usr/lib ] || CGO_LDFLAGS+=" -Wl,-rpath,$dir"
	POGOD_PHP_CONFIG=$config
	POGOD_BIN=$(dirname "$here")/bin/pogod
	export CGO_ENABLED CGO_CFLAGS CGO_LDFLAGS POGOD_PHP_CONFIG POGOD_BIN
}

tags=netgo,osusergo # without them package net, and all that needs it, is compiled once with C and once without
if [ "${1:-}" = --php ]; then
	shift
	add_php
	tags+=,php,nowatcher,nobrotli,nomercure
fi
[ $# -gt 0 ] || die "usage: scripts/env.sh [--php] COMMAND..."
PATH=$("$here/go.sh"):$PATH
GOFLAGS="$(go env GOFLAGS) -tags=$tags${POGOD_TAGS:+,$POGOD_TAGS}"
[ -n "${POGOD_DEBUGGER:-}" ] || GOFLAGS+=" -trimpath -gcflags=all=-dwarf=false -ldflags=-w"
GOFLAGS+=$(printf " '%s'" "-toolexec=env GOGC=400") # the compiler is faster with more memory; tests keep their GOGC
CGO_ENABLED=${CGO_ENABLED:-0}
RAPID_SEED=${RAPID_SEED:-1} # the property tests have the same cases in each run; 0 asks for new ones
export PATH GOFLAGS CGO_ENABLED RAPID_SEED
exec "$@"
