#!/usr/bin/env bash
# Prints a directory that has Laravel, PHPUnit and Composer of a Debian suite, and unpacks them there at the first call:
#
#   scripts/laravel.sh          Debian 13: Laravel 10
#   scripts/laravel.sh sid      the newest, which wants a newer PHP than Debian 12 has
#
# They are plain PHP, so they run with the PHP of another suite. Nothing is installed on the machine.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

suite=${1:-trixie}
wanted=(php-laravel-framework php-guzzlehttp-guzzle phpunit composer)
dir=$(cache_dir)/laravel-$suite

unpack() {
	local work=$dir.new packages deb bare=(-o Dir::State::status=/dev/null)
	rm -rf "$work"
	private_root "$work" "$(main_archive) $suite"

	# Of all that a bare system would install, the libraries in PHP.
	mapfile -t packages < <(
		private_apt "$work" apt-get "${bare[@]}" install --simulate --no-install-recommends "${wanted[@]}" |
			awk '$1 == "Inst" && $2 ~ /^(php|composer|jsonlint)/ && /\[all\]/ { print $2 }'
	)
	(cd "$work" && private_apt "$work" apt-get "${bare[@]}" download --quiet "${packages[@]}")

	for deb in "$work"/*.deb; do
		dpkg-deb --extract "$deb" "$work/root"
	done

	# Debian's autoloaders name each other by the path at which they would be installed.
	grep -rlZF /usr/share/php "$work"/root/usr/{bin,share/php} | xargs -0 sed -i "s|/usr/share/php|$dir/share/php|g"
	# From version 11 on Laravel has default settings, and looks for them where Debian has not put them.
	ln -s php/Illuminate/config "$work/root/usr/share/config"

	mv "$work/root/usr" "$dir"
	rm -rf "$work"
}

mkdir -p "$(cache_dir)"
hold_lock "$dir.lock" "Laravel"
if [ ! -d "$dir" ]; then
	[ "$(os_field ID)" = debian ] || die "the tests take Laravel from Debian's archive, and this machine is no Debian"
	begin "Laravel of $suite" unpack
	finish
fi
printf '%s\n' "$dir"
