#!/usr/bin/env bash
# Builds pogod and installs it, or removes it again:
#
#   scripts/install.sh install | uninstall VERSION PREFIX [DESTDIR]
#
# Nothing outside DESTDIR/PREFIX is written. Root is needed only where this user cannot write there.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

# is_built succeeds if no source has changed since the last whole build.
is_built() {
	[ -e bin/share/built ] && [ -z "$(find . -name '.?*' -prune -o -type f -newer bin/share/built \
		\( -name '*.go' -o -name '*.[ch]' -o -name go.mod -o -path './server/*' \) -print -quit)" ]
}

# build leaves no file of root in the checkout of another user, as after "sudo make install".
build() {
	local owner
	owner=$(stat -c %U .)
	if [ "$(id -u)" -ne 0 ] || [ "$owner" = root ] || [ "$owner" = UNKNOWN ]; then
		"$here/build.sh" "$version"
	elif ! is_built; then
		need_certificates
		"$here/php-config.sh" --frameworks >/dev/null
		runuser -u "$owner" -- env -u XDG_CACHE_HOME "$here/build.sh" "$version"
	fi
}

# writer runs a command that changes the target: as root, if this user cannot write there.
writer() {
	local dir=$target/lib
	until [ -e "$dir" ]; do dir=$(dirname "$dir"); done
	if [ -w "$dir" ]; then
		"$@"
	else
		ask_for_root || die "only root can write to $dir. Run this as root, or with PREFIX=\$HOME/.local"
		as_root "$@"
	fi
}

# remove_own removes what has a name of pogod's, but for the programs.
remove_own() {
	writer rm -rf "$target"/share/{pogod,doc/pogod} "$target"/share/man/man1/pogod{,-*}.1.gz
}

install_all() {
	build
	stage=$(mktemp -d)
	trap 'rm -rf "$stage"' EXIT
	"$here/layout.sh" "$stage" "$prefix"

	# Each file is a new one, since a running node holds the old. Directories that exist keep their owner and mode.
	umask 022
	remove_own
	writer mkdir -p "$target"
	writer cp -R --remove-destination --no-dereference "$stage/." "$target"

	say "Installed pogod $("$stage/bin/pogod" version | awk 'NR == 1 { print $2 }') in $target"
	[ -n "$destdir" ] || say "Next, in your application: pogod init, or with Laravel: php artisan pogod:install"
	[[ -n $destdir || :$PATH: == *":$prefix/bin:"* ]] || warn "$prefix/bin is not in PATH"
}

uninstall_all() {
	remove_own
	writer rm -rf "$target"/{bin/pogod,lib/pogod,lib/systemd/system/pogod{,@}.service} \
		"$target"/share/{bash-completion/completions/pogod,fish/vendor_completions.d/pogod.fish} \
		"$target"/share/zsh/{site-functions,vendor-completions}/_pogod
	say "Removed pogod from $target"
}

[[ $# -ge 3 && $1 =~ ^(un)?install$ ]] || die "usage: scripts/install.sh install | uninstall VERSION PREFIX [DESTDIR]"
version=$2 prefix=${3/#\~\//${HOME:-}/} destdir=${4:-}
destdir=${destdir/#\~\//${HOME:-}/}
[[ $prefix == /* ]] || die "PREFIX must be an absolute path, such as /usr/local, not \"$prefix\""
prefix=${prefix%/}
target=${destdir%/}$prefix
"$1_all"
