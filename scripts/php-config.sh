#!/usr/bin/env bash
# Prints the path of the php-config of the PHP that pogod is built for, and installs that PHP where it is missing:
#
#   scripts/php-config.sh
#   scripts/php-config.sh --frameworks   also installs the extensions that Laravel and Symfony need
#   scripts/php-config.sh --missing      installs nothing, and prints the packages that it would install
#
# It is the one that PHP_CONFIG names; else the distribution's, by packages; else, on a system without apt, the one on
# PATH. Everything but the answer goes to standard error.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

least=80200 # FrankenPHP's

extensions=() lists_missing=no
for option; do
	case $option in
	--frameworks) extensions=(bcmath curl gd intl mbstring mysql pgsql sqlite3 xml zip) ;;
	--missing) lists_missing=yes ;;
	*) die "usage: scripts/php-config.sh [--frameworks] [--missing]" ;;
	esac
done

# packages_of VERSION names the distribution's packages. php-common has iconv, fileinfo, sockets, posix, exif and
# the like. Without a version, the names stand for the distribution's default PHP.
packages_of() {
	printf "php$1-%s\n" cli dev "${extensions[@]}"
	printf 'libphp%s-embed\n' "$1"
	# It is a part of PHP itself from 8.5 on.
	[ -z "$1" ] || [ "${1#8.}" -ge 5 ] || printf 'php%s-opcache\n' "$1"
}

# default_version prints the PHP that php-cli stands for in the distribution, 8.2 for example.
default_version() {
	apt-cache depends php-cli 2>/dev/null | sed -nE 's/.*Depends: php([0-9]+\.[0-9]+)-cli$/\1/p' || true
}

# packaged_version prints the PHP whose embed library is installed, since the linker takes that; else the default one.
# It prints nothing where apt has no lists yet, and this user cannot fetch them.
packaged_version() {
	local version
	version=$(readlink /usr/lib/libphp.so | sed -nE 's/^libphp([0-9]+\.[0-9]+)\.so$/\1/p' || true)
	[ -n "$version" ] || version=$(default_version)
	if [ -z "$version" ]; then
		ask_for_root || return 0
		begin "lists of packages" update_lists
		finish
		version=$(default_version)
	fi
	[ -n "$version" ] ||
		die "apt knows no php-cli here. Set PHP_CONFIG to the php-config of a PHP with the embed library"
	printf '%s\n' "$version"
}

main() {
	local config=${PHP_CONFIG:-} version vernum packages=()
	command -v "${CC:-cc}" >/dev/null || packages+=(gcc libc6-dev)
	if [ -z "$config" ] && command -v dpkg-query >/dev/null; then
		version=$(packaged_version)
		mapfile -t -O ${#packages[@]} packages < <(packages_of "$version")
		config=/usr/bin/php-config$version
	fi
	if [ "$lists_missing" = yes ]; then
		[ ${#packages[@]} -eq 0 ] || missing "${packages[@]}"
		return
	fi
	need "PHP" "${packages[@]}"
	config=${config:-php-config}

	vernum=$("$config" --vernum 2>/dev/null) || die "$config cannot be run: set PHP_CONFIG to a PHP's php-config"
	[ "$vernum" -ge "$least" ] || die "$config is of PHP $("$config" --version), which is too old: pogod needs 8.2"
	command -v "$config"
}

main
