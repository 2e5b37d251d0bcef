#!/usr/bin/env bash
# Prints a directory that has the distribution's MariaDB, PostgreSQL and Redis, and unpacks them there at the first call.
# Only their libraries are installed: the packages themselves would start services.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

dir=$(cache_dir)/servers-$(os_field VERSION_CODENAME)

# depends PATTERN PKG... prints the packages that they depend on, and whose names match.
depends() {
	LC_ALL=C apt-cache depends "${@:2}" | awk -v pattern="$1" '$1 == "Depends:" && $2 ~ pattern { print $2 }' | sort -u
}

unpack() {
	local work=$dir.new deb download=(apt-get download --quiet -o APT::Sandbox::User=root "${servers[@]}")
	rm -rf "$work"
	mkdir "$work"
	(cd "$work" && { "${download[@]}" || { update_lists && "${download[@]}"; }; })

	for deb in "$work"/*.deb; do
		dpkg-deb --extract "$deb" "$work/root"
	done
	rm -rf "$work"/root/usr/lib/postgresql/*/lib/bitcode # only for the JIT, and the tests copy this tree
	depends '^lib' "${servers[@]}" | grep -v '^libllvm' >"$work/root/libraries"

	mv "$work/root" "$dir"
	rm -rf "$work"
}

mkdir -p "$(cache_dir)"
hold_lock "$dir.lock" "the databases"
if [ ! -d "$dir" ]; then
	offered postgresql || die "the tests need the distribution's MariaDB and PostgreSQL"
	mapfile -t servers < <(printf '%s\n' mariadb-server-core redis-server redis-tools && depends '^postgresql-[0-9]+$' postgresql)
	begin "the databases" unpack
	finish
fi

mapfile -t libraries <"$dir/libraries"
need "the databases" tzdata "${libraries[@]}"
printf '%s\n' "$dir"
