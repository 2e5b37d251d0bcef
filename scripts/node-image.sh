#!/usr/bin/env bash
# Builds the image of the node alone for amd64 and arm64, from the archives of a release. It needs Debian.
#
#   scripts/node-image.sh VERSION DIRECTORY          as localhost/pogod-node:VERSION, in Buildah's store
#   scripts/node-image.sh VERSION DIRECTORY NAME     and pushes it as NAME:VERSION
#
# Beside the node it has BusyBox, for the commands of schedules, tini, and the certificates of the authorities.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"
umask 022

arches=(amd64 arm64)

archive() { printf '%s\n' "$archives/pogod-node-$version-linux-$1.tar.gz"; }

# unpack ARCH puts the node and Debian's packages into $work/ARCH.
unpack() {
	local dir=$work/$1 deb
	mkdir -p "$dir/node"
	tar --extract --file "$(archive "$1")" --directory "$dir/node" --strip-components 1

	(cd "$dir" && apt_of_all download --quiet {busybox-static,tini}:"$1" ca-certificates)
	echo "These are Debian's packages, unchanged. Debian's archive of snapshots has their sources." >"$dir/debian-packages"
	for deb in "$dir"/*.deb; do
		dpkg-deb --extract "$deb" "$dir"
		dpkg-deb --field "$deb" Package Version Source Built-Using >>"$dir/debian-packages"
	done
}

apt_of_all() {
	private_apt "$work/apt" apt-get -o Dir::State::status=/dev/null "${arches[@]/#/-oAPT::Architectures::=}" "$@"
}

# configure writes the file of "pogod init --remote", with the token and the address of a container. An upgrade
# replaces that file, so it turns on no further notices.
# shellcheck disable=SC2016 # the node replaces these variables
configure() {
	mkdir "$work/init"
	"$native/node/pogod" init --remote "$work/init" >/dev/null
	sed -e 's/^listen = .*/listen = "0.0.0.0:8082"/' -e 's/^# For other machines.*/# To encrypt, add a certificate:/' \
		-e 's/^role = .*/role = "${TOKEN_ROLE}"/' -e 's/^hash = .*/hash = "${TOKEN_HASH}"/' \
		-e '/^\[notices]/,/^$/d' "$work/init/pogod.toml" >"$work/pogod.toml"
}

# lay_out DIRECTORY makes DIRECTORY/root of what is unpacked there.
lay_out() (
	cd "$1"
	install -D -t root/usr/local/lib/pogod node/pogod
	install -D -t root/usr/local/bin "$here/../packaging/node-image/pogod"
	install -D -m 644 -t root/etc/pogod "$work/pogod.toml"
	install -D -m 644 -t root/usr/share/doc/pogod node/{LICENSE,third-party-licenses} debian-packages
	cp --parents usr/share/doc/*/copyright root
	cp --parents /usr/share/common-licenses/{GPL-2,LGPL-2.1,MPL-2.0} /usr/share/doc/libc6/copyright root

	install -D usr/bin/tini-static root/bin/tini
	install usr/bin/busybox root/bin
	"$native/usr/bin/busybox" --list | grep -vx busybox | xargs -I {} ln -s busybox root/bin/{}
	mkdir -p root/etc/ssl/certs
	awk 1 usr/share/ca-certificates/mozilla/*.crt >root/etc/ssl/certs/ca-certificates.crt

	printf '%s\n' root:x:0:0::/:/bin/sh pogod:x:1000:1000::/var/lib/pogod:/bin/sh >root/etc/passwd
	printf '%s\n' root:x:0: pogod:x:1000: >root/etc/group
	install -d -m 1777 root/tmp root/var/lib/pogod # any user may create the data directory
)

# build ARCH uses Docker's format, because that of OCI has no health check.
build() {
	buildah build --quiet --isolation chroot --format docker --platform "linux/$1" --manifest "$image" \
		--timestamp "$(stat -c %Y "$work/$1/node/pogod")" --label "org.opencontainers.image.version=$version" \
		--file "$here/../packaging/node-image/Dockerfile" "$work/$1/root"
}

[[ $# -eq 2 || $# -eq 3 ]] || die "usage: scripts/node-image.sh VERSION DIRECTORY [NAME]"
version=${1#v} archives=$2 name=${3:-}
[[ $# -eq 2 || $name =~ ^[A-Za-z0-9-]+[.:][A-Za-z0-9.:-]+(/[A-Za-z0-9._-]+)+$ ]] ||
	die "\"$name\" is no name in a registry. Write it as HOST/OWNER/NAME"
for arch in "${arches[@]}"; do
	[ -f "$(archive "$arch")" ] || die "there is no $(archive "$arch"). Run: make dist ARCHES='${arches[*]}'"
done
[ "$(os_field ID)" = debian ] || die "the image takes BusyBox from Debian's archive, and this machine is no Debian"
need "the image" buildah

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
native=$work/$(dpkg --print-architecture)
tag=${version//[+~]/-}
image=localhost/pogod-node:$tag

private_root "$work/apt" "$(main_archive) trixie" >/dev/null
apt_of_all update --quiet >/dev/null
for arch in "${arches[@]}"; do
	unpack "$arch" >/dev/null
done
configure

! buildah manifest exists "$image" || buildah manifest rm "$image" >/dev/null
for arch in "${arches[@]}"; do
	lay_out "$work/$arch"
	build "$arch" >/dev/null
done
say "Built $image"

if [ -n "$name" ]; then
	buildah manifest push --quiet --all --format v2s2 "$image" "docker://${name,,}:$tag"
	say "Pushed ${name,,}:$tag"
fi
