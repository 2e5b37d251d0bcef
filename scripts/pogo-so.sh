#!/usr/bin/env bash
# Builds bin/pogo.so, the extension for the php command line, from phpext/ext/. It is made anew only when the sources or
# the PHP have changed.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/../phpext/ext"

bin=$here/../bin
config=$("$here/php-config.sh")
# config.m4 is for phpize; its list of files is the one that counts.
read -ra sources < <(sed -nE 's/^ *PHP_NEW_EXTENSION\(\[pogo\], \[([^]]+)\].*/\1/p' config.m4)
read -ra includes < <("$config" --includes)
# gnu2x is C23, by the name that the compiler of Debian 12 knows too.
flags=(${POGOD_DEBUGGER:+-g} -std=gnu2x -O2 -Wall -Wextra -Wno-unused-parameter "${includes[@]}")
stamp=$({ printf '%s\n' "$("$config" --version)" "${flags[@]}" && sha256sum -- *.[ch] config.m4; } | sha256sum)
if [ -e "$bin/pogo.so" ] && [ "$(cat "$bin/pogo.so.stamp" 2>/dev/null)" = "$stamp" ]; then
	exit
fi

mkdir -p "$bin"
"${CC:-cc}" -shared -fPIC "${flags[@]}" -o "$bin/pogo.so.new" "${sources[@]}"
mv "$bin/pogo.so.new" "$bin/pogo.so"
printf '%s\n' "$stamp" >"$bin/pogo.so.stamp"
