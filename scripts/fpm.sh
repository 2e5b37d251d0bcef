#!/usr/bin/env bash
# Prints a directory that has the distribution's nginx, php-fpm and Xdebug, and unpacks them there at the first call.
# Only their libraries are installed: the packages themselves would start services, one of them on port 80, and Xdebug
# would slow every PHP down.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

[ -z "${PHP_CONFIG:-}" ] || die "the comparison needs the distribution's PHP, and PHP_CONFIG names another"
version=$("$("$here/php-config.sh")" --version)
wanted=(nginx nginx-common "php${version%.*}-fpm" "php${version%.*}-xdebug")
list=$(cksum <<<"${wanted[*]}") # another list gets another directory
dir=$(cache_dir)/fpm-$(os_field VERSION_CODENAME)-$version-${list%% *}

unpack() {
	local work=$dir.new deb download=(apt-get download --quiet -o APT::Sandbox::User=root "${wanted[@]}")
	rm -rf "$work"
	mkdir "$work"
	(cd "$work" && { "${download[@]}" || { update_lists && "${download[@]}"; }; })

	for deb in "$work"/*.deb; do
		dpkg-deb --extract "$deb" "$work/root"
	done
	mv "$work/root" "$dir"
	rm -rf "$work"
}

# The command line of PHP has brought the other libraries.
need "php-fpm" libacl1 libapparmor1 libsystemd0

mkdir -p "$(cache_dir)"
hold_lock "$dir.lock" "nginx and php-fpm"
if [ ! -d "$dir" ]; then
	begin "nginx and php-fpm" unpack
	finish
fi
printf '%s\n' "$dir"
