#!/usr/bin/env bash
# Builds what runs, into bin/, and installs what that takes:
#
#   pogod        the node, without C
#   pogod-host   the program beside it that has PHP in it
#   pogo.so      the extension for the php command line, and pogod-php, which has it loaded
#   share/       the man pages, and the licences of what is linked
#
#   scripts/build.sh VERSION
#   scripts/build.sh VERSION --programs    without share/, and without the extensions of PHP that frameworks need
#
# Packages come from the network while Go compiles.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

version=$1
is_whole=yes
php_config=("$here/php-config.sh" --frameworks)
if [ "${2:-}" = --programs ]; then
	is_whole=no
	php_config=("$here/php-config.sh")
fi

# link OUTPUT PACKAGE [--php] builds a program. Its flags replace those that env.sh gives the linker.
link() {
	local no_dwarf=-w
	[ -z "${POGOD_DEBUGGER:-}" ] || no_dwarf=''
	"$here/env.sh" "${@:3}" go build -buildvcs=false \
		-ldflags "$no_dwarf -X main.version=$version -X main.phpBinary=$php" -o "$1" "$2"
}

# documents makes what an installation needs Go for, so that root can install without it.
documents() {
	rm -rf bin/share
	mkdir -p bin/share/man
	"$here/env.sh" go run -buildvcs=false ./packaging/manual bin/share/man
	"$here/licenses.sh" >bin/share/third-party-licenses
}

missing=$("${php_config[@]}" --missing)
missing=${missing//$'\n'/ }
if lacks_certificates; then
	root_to_install "the build" "ca-certificates $missing"
	need_certificates
fi
if [ -n "$missing" ]; then
	root_to_install "the build" "$missing"
	say "Installing $missing"
	begin "packages for PHP" "${php_config[@]}"
fi
if [ ! -e bin/pogod ]; then # later there is little to compile
	begin "Go" "$here/go.sh"
	await "Go"
	begin "compile" "$here/env.sh" go build ./server/...
fi
finish

php=$("$("$here/php-config.sh")" --php-binary)
begin "bin/pogod" link bin/pogod .
begin "bin/pogod-host" link bin/pogod-host ./phpext/pogod-host --php
begin "bin/pogo.so" "$here/pogo-so.sh"
[ "$is_whole" = no ] || begin "bin/share" documents
finish
install scripts/pogod-php.sh bin/pogod-php
[ "$is_whole" = no ] || touch bin/share/built
say "Built in $SECONDS s"
