#!/usr/bin/env bash
# Runs the tests of the extension with its C files under AddressSanitizer, in PHP hosts and in pogo.so. Arguments go to
# go test. PHP itself is the usual one, but takes its memory from malloc, so that the sanitizer sees it.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT

# The sanitizer refuses RTLD_DEEPBIND, with which PHP loads its extensions.
cc -shared -fPIC -D_GNU_SOURCE -x c -o "$tmp/shallow.so" - <<'END'
#include <dlfcn.h>
void *dlopen(const char *file, int flags) {
  return ((void *(*)(const char *, int))dlsym(RTLD_NEXT, "dlopen"))(file, flags & ~RTLD_DEEPBIND);
}
END

sed 's|^// #cgo CFLAGS:|// #cgo LDFLAGS: -fsanitize=address\n& -g -fsanitize=address|' phpext/ext/ext.go >"$tmp/ext.go"
printf '{"Replace":{"phpext/ext/ext.go":"%s"}}' "$tmp/ext.go" >"$tmp/overlay.json"
settings=(
	"LD_PRELOAD=$tmp/shallow.so:$(cc -print-file-name=libasan.so)" POGOD_SO_CFLAGS=-fsanitize=address
	"ASAN_OPTIONS=verify_asan_link_order=0:detect_leaks=0:handle_segv=0:log_path=$tmp/report"
	USE_ZEND_ALLOC=0 USE_TRACKED_ALLOC=1
)

export POGOD_TAGS=extension
status=0
scripts/env.sh --php go test -overlay "$tmp/overlay.json" -exec "env ${settings[*]}" -short ./phpext ./cluster_test/phphost \
	"$@" || status=$?
if cat "$tmp"/report.* 2>/dev/null; then # also of processes whose end no test looks at
	status=1
fi
exit "$status"
