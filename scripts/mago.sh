#!/usr/bin/env bash
# Prints the path of Mago, PHP's type checker, built once at the version below and kept in the cache.
# `scripts/tool.sh mago` comes here. Only the build needs Rust.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

version=1.29.0 # a newer one needs a newer Rust; see rust.sh
cache=$(cache_dir)
tool=$cache/mago-$version

# build RUST compiles without optimisation. That would cost a new machine many minutes, and save a check only seconds.
build() {
	local work=$tool.new
	rm -rf "$work"
	PATH=$1:$PATH CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_DEBUG=false CARGO_PROFILE_DEV_STRIP=symbols \
		CARGO_PROFILE_DEV_DEBUG_ASSERTIONS=false CARGO_PROFILE_DEV_OVERFLOW_CHECKS=false \
		CARGO_PROFILE_DEV_BUILD_OVERRIDE_DEBUG_ASSERTIONS=false CARGO_PROFILE_DEV_BUILD_OVERRIDE_OVERFLOW_CHECKS=false \
		cargo install mago --version "$version" --locked --debug --root "$work" --target-dir "$work/target"
	mv "$work/bin/mago" "$tool"
	rm -rf "$work"
}

if [ ! -x "$tool" ]; then
	mkdir -p "$cache"
	hold_lock "$cache/tool-mago.lock" "mago"
fi
if [ ! -x "$tool" ]; then
	rust=$("$here/rust.sh")
	say "Building mago $version (5 to 10 minutes on two cores, once; it is kept in $cache)"
	begin "mago" build "$rust"
	finish
fi
printf '%s\n' "$tool"
