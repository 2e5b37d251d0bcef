#!/usr/bin/env bash
# Prints the directory of a cargo and a rustc that build Mago. Nothing else of this project needs Rust.
#
# Those on PATH are taken when they are new enough. Otherwise Rust comes from Debian's archive, which apt checks by its
# signatures, and is unpacked into the cache. Only a C compiler is installed, where there is none.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

oldest=95 # Rust 1.95, the rust-version of the Mago that tool.sh pins

codename=$(os_field VERSION_CODENAME)
case $codename in
bookworm) pinned=1.96.0 packages=(rustc-web cargo-web) suite=bookworm-security archive=security_archive ;;
trixie) pinned=1.99.1 packages=(rustc cargo) suite=trixie-backports archive=main_archive ;;
*) pinned='' ;;
esac
dir=$(cache_dir)/rust-$pinned-$codename

# will_do DIR succeeds if DIR has a cargo and a rustc that run, and are new enough.
will_do() {
	local program minor
	for program in cargo rustc; do
		minor=$("$1/$program" --version 2>/dev/null | sed -nE 's/^[a-z]+ 1\.([0-9]+)\..*/\1/p')
		[ "${minor:-0}" -ge "$oldest" ] || return 1
	done
}

# download WORK fetches Rust into WORK, with those of its libraries that this machine lacks.
download() {
	local work=$1 uri lacking
	uri=$("$archive")
	[ -n "$uri" ] || die "Rust is in $suite, and apt's sources do not name that archive"
	private_root "$work/apt" "$(main_archive) $codename" "$uri $suite"

	# Debian keeps only one Rust in a suite. Once the pinned one is gone, its successor has to do.
	cat >"$work/preferences" <<-END
		Package: ${packages[*]} libstd-rust-*
		Pin: version $pinned+*
		Pin-Priority: 700

		Package: *
		Pin: release n=$suite
		Pin-Priority: 500
	END
	local apt=(private_apt "$work/apt" apt-get -o "Dir::Etc::preferences=$work/preferences")

	mapfile -t lacking < <(
		"${apt[@]}" install --simulate --no-install-recommends "${packages[@]}" | awk '$1 == "Inst" { print $2 }'
	)
	[ ${#lacking[@]} -gt 0 ] || die "apt finds nothing to fetch for ${packages[*]}"
	(cd "$work" && "${apt[@]}" download --quiet "${lacking[@]}")
}

# unpack fills $dir. Its bin/ has scripts that show the programs their libraries, and keep cargo's downloads there too.
unpack() {
	local work=$dir.new deb program
	rm -rf "$work"
	download "$work"
	for deb in "$work"/*.deb; do
		dpkg-deb --extract "$deb" "$work/root"
	done

	mkdir -p "$work/root/bin"
	for program in cargo rustc; do
		cat >"$work/root/bin/$program" <<-'END'
			#!/bin/sh
			root=${0%/*}/..
			export CARGO_HOME="${CARGO_HOME:-$root/cargo}"
			export LD_LIBRARY_PATH="$root/usr/lib/$(uname -m)-linux-gnu:$root/usr/lib"
			exec "$root/usr/bin/${0##*/}" "$@"
		END
		chmod +x "$work/root/bin/$program"
	done

	rm -rf "$dir"
	mv "$work/root" "$dir"
	rm -rf "$work"
}

main() {
	local cargo version
	need_certificates
	command -v cc >/dev/null || need "Rust" gcc libc6-dev

	if cargo=$(command -v cargo) && will_do "${cargo%/*}"; then
		dirname "$cargo"
		return
	fi

	[ -n "$pinned" ] || die "there is no Rust 1.$oldest or newer here, and this is no Debian 12 or 13. Install Rust"
	mkdir -p "$(cache_dir)"
	hold_lock "$dir.lock" "Rust"
	if ! will_do "$dir/bin"; then
		say "There is no Rust 1.$oldest or newer here; taking it from Debian's packages, once"
		begin "unpack Rust" unpack
		finish
		will_do "$dir/bin" || die "the Rust in $dir does not run, or is older than 1.$oldest"
	fi

	read -r _ version _ < <("$dir/bin/rustc" --version)
	[ "$version" = "$pinned" ] ||
		warn "Debian no longer has Rust $pinned, so this is $version. Raise the pin in scripts/rust.sh"
	printf '%s\n' "$dir/bin"
}

main
