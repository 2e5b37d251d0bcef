#!/usr/bin/env bash
# The life of the package on a bare system with systemd, from apt install to the purge; needs root:
#
#   scripts/test-package.sh SUITE          builds the package of the last commit, in another bare system
#   scripts/test-package.sh SUITE FILE     takes this package
#
# The system boots without a network, so apt downloads what the package depends on before that.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"
# shellcheck source=scripts/bare-system.sh
. "$here/bare-system.sh"

inside() { # SUITE [FILE]
	local top=$root deb=${2:-} start downloads
	need "the test of the package" lintian systemd-container
	mkdir "$top/builder" "$top/machine"
	root=$top/machine
	begin "debootstrap $1" install_system "$1"
	finish

	if [ -z "$deb" ]; then
		cp -a "$root/." "$top/builder"
		root=$top/builder build_package
		deb=$(echo "$top"/builder/root/pogod/dist/*.deb)
	fi
	cp -R "$here/../packaging/testdata" "$root/srv/test"
	cp "$here/../docs/"{several-applications,deployments}.md "$root/srv/test"
	cp "$deb" "$root/srv/test/pogod.deb"
	chmod -R a+rX "$root/srv/test"

	mount --mkdir -t tmpfs tmpfs /run/systemd/nspawn # its notes about the system go with the namespace
	nspawn=(systemd-nspawn --quiet --register=no --keep-unit --directory "$root")
	begin "lintian" lintian --allow-root --fail-on error "$deb"
	begin "the next version" next_version
	begin "a former version" former_version
	begin "systemd" apt_there 'apt-get update && apt-get install --yes --no-install-recommends systemd systemd-sysv'
	finish

	start=$SECONDS
	begin "downloads" apt_there 'apt-get install --yes --download-only /srv/test/pogod.deb'
	finish
	downloads=$((SECONDS - start))
	begin "downloads for php-fpm" apt_there 'apt-get install --yes --download-only php-fpm libfcgi-bin'
	finish
	boot_and_test "$downloads"
}

build_package() {
	prepare_to_build
	git clone --quiet "$here/.." "$root/root/pogod"
	"${enter[@]}" make dist
}

# next_version makes the package to upgrade to: the same files under a higher version.
next_version() {
	dpkg-deb --raw-extract "$root/srv/test/pogod.deb" "$root/srv/next"
	sed -i '/^Version:/s/$/+next/' "$root/srv/next/DEBIAN/control"
	dpkg-deb -Znone --build "$root/srv/next" "$root/srv/test/next.deb"
}

# former_version makes a package as those were that had pogod.toml among their files, without a schedule for backups.
former_version() {
	local former=$root/srv/former
	dpkg-deb --raw-extract "$root/srv/test/pogod.deb" "$former"
	sed '/^# The backups/,/^$/d' "$former/usr/share/pogod/pogod.toml" >"$former/etc/pogod/pogod.toml"
	echo /etc/pogod/pogod.toml >>"$former/DEBIAN/conffiles"
	sed -i '/^Version:/s/$/~former/' "$former/DEBIAN/control"
	dpkg-deb -Znone --build "$former" "$root/srv/test/former.deb"
}

apt_there() {
	"${nspawn[@]}" --as-pid2 --pipe --setenv DEBIAN_FRONTEND=noninteractive sh -c "$1"
}

boot_and_test() { # SECONDS that the downloads took
	local machine first='' limit=$((SECONDS + 120))
	"${nspawn[@]}" --boot --private-network --console read-only >"$root.log" 2>&1 &
	machine=$!
	until [ -n "$first" ] && [ -S "/proc/$first/root/run/systemd/private" ]; do
		[[ -e /proc/$machine && $SECONDS -lt $limit ]] || die "the system does not boot: $(tail "$root.log")"
		sleep 0.1
		first=$(cut -d ' ' -f 1 "/proc/$machine/task/$machine/children")
		# Until it has become systemd, that process sees the root of this machine.
		[ "$(cat "/proc/$first/comm" 2>/dev/null)" = systemd ] || first=''
	done

	local status=0
	nsenter --target "$first" --all env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 \
		bash /srv/test/lifecycle.sh "$1" || status=$?
	kill -TERM "$machine" # it shuts the system down
	wait "$machine" || true
	return "$status"
}

with_system "$@"
