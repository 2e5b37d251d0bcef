#!/usr/bin/env bash
# Prints the directory of a go command that builds this project.
#
# That is the go on PATH when it is new enough; one from 1.21 on fetches the toolchain that go.mod asks for by itself.
# Where there is none, Go comes from the distribution's packages, unpacked into the cache: nothing is installed.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

wanted=27 # Go 1.27, as go.mod says

# minor GO prints the minor version of a go command: 27 for go1.27.3, 0 when it cannot be told.
minor() {
	(cd / && GOTOOLCHAIN=local "$1" env GOVERSION 2>/dev/null) |
		sed -nE 's/^go1\.([0-9]+).*/\1/p' | grep . || printf '0\n'
}

# fetching_go GO prints the directory of a go command that may fetch a newer toolchain, for a GO that is too old.
# Where its settings forbid that, the directory holds a small go that allows it, and nothing else changes.
fetching_go() {
	local go=$1 dir
	if [ "$(cd / && "$go" env GOTOOLCHAIN)" != local ]; then
		dirname "$go"
		return
	fi
	dir=$cache/go-that-fetches
	mkdir -p "$dir"
	printf '#!/bin/sh\nGOTOOLCHAIN=auto exec %q "$@"\n' "$go" >"$dir/go.$$"
	chmod +x "$dir/go.$$"
	mv "$dir/go.$$" "$dir/go"
	printf '%s\n' "$dir"
}

# find_go prints the directory of the first go command that will do; it fails where there is none.
find_go() {
	local go version
	for go in "$(command -v go || true)" /usr/local/go/bin/go /usr/lib/go-1.*/bin/go \
		"$cache"/golang/usr/lib/go-1.*/bin/go; do
		[ -x "$go" ] || continue
		version=$(minor "$go")
		if [ "$version" -ge "$wanted" ]; then
			dirname "$go"
			return
		elif [ "$version" -ge 21 ]; then
			fetching_go "$go"
			return
		fi
	done
	return 1
}

# unpack_go fetches the Go that is wanted into the cache, or else the newest that the distribution has.
unpack_go() {
	local id codename repositories packages package file
	id=$(os_field ID)
	codename=$(os_field VERSION_CODENAME)
	repositories=("$(main_archive) $codename" "$(main_archive) $codename-updates")
	[ "$id" != debian ] || repositories=("$(main_archive) trixie-backports")

	rm -rf "$cache"/.go-*
	work=$(mktemp -d "$cache/.go-XXXXXX")
	trap 'rm -rf "$work"' EXIT
	private_root "$work/apt" "${repositories[@]}"
	packages=$(private_apt "$work/apt" apt-cache search --names-only '^golang-1[.][0-9]+-go$' |
		sed 's/-go .*//' | sort -V)
	package=$(grep -x "golang-1.$wanted" <<<"$packages" || tail -n 1 <<<"$packages")
	(cd "$work" && private_apt "$work/apt" apt-get --quiet download "$package-go" "$package-src")
	for file in "$work"/*.deb; do
		dpkg -x "$file" "$work/root"
	done
	rm -rf "$cache/golang"
	mv "$work/root" "$cache/golang"
}

main() {
	cache=$(cache_dir)
	need_certificates
	if ! find_go; then
		command -v apt-get >/dev/null || die "there is no Go here. Install Go 1.21 or newer"
		mkdir -p "$cache"
		hold_lock "$cache/go.lock" "Go"
		if ! find_go; then
			say "There is no Go 1.21 or newer here; taking it from the distribution's packages, once"
			begin "unpack Go" unpack_go
			finish
			find_go
		fi
	fi
}

main
