#!/usr/bin/env bash
# Makes the files of a release from what is built in bin/, for the distribution that it runs on:
#
#   scripts/dist.sh VERSION DIRECTORY [ARCH...]
#
#   pogod_VERSION-1~debian12_amd64.deb     the package
#   pogod-VERSION-debian12-amd64.tar.gz    the same files, for /usr/local
#   node/                                  the node alone: one static program, for any Linux; for each ARCH, or this machine
#   composer/                              the PHP package
#   SHA256SUMS
#
# Those of an earlier run are removed. DEBFULLNAME and DEBEMAIL name the package's maintainer.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"
umask 022

# describe sets what packaging/deb/nfpm.yaml asks for.
describe() {
	local config upstream
	config=$("$here/php-config.sh")
	dpkg-query -S "$config" >/dev/null 2>&1 ||
		die "a package depends on the distribution's PHP, and $config is another: unset PHP_CONFIG"

	system=$(os_field VERSION_ID)
	system=$(os_field ID)${system:-$(os_field VERSION_CODENAME)}
	upstream=${version//-/\~} # to dpkg, 1.2.0~rc1 comes before 1.2.0
	export DEB_VERSION=$upstream-1~$system
	export MAINTAINER="${DEBFULLNAME:-The pogod authors} <${DEBEMAIL:-pogod@example.org}>"

	ARCH=$(dpkg --print-architecture)
	PHP=$("$config" --version | cut -d . -f 1,2)
	PHP_API=$("$config" --phpapi)
	LIBC=$(objdump -p bin/pogod-host bin/pogo.so | grep -oP 'GLIBC_\K[0-9.]+' | sort -V | tail -n 1)
	SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --no-show-signature --format=%ct 2>/dev/null || date +%s)}
	export ARCH PHP PHP_API LIBC SOURCE_DATE_EPOCH
}

# lay_out DIRECTORY PREFIX has the programs without their symbols. Go's stack traces do not need those.
lay_out() {
	"$here/layout.sh" "$1" "$2"
	strip --strip-unneeded --remove-section=.comment "$1"/lib/pogod/{pogod,pogod-host,pogo.so}
}

make_package() {
	local script
	mkdir "$work/deb"
	lay_out "$work/deb/usr" /usr
	install -D -m 644 packaging/deb/lintian-overrides "$work/deb/usr/share/lintian/overrides/pogod"
	printf 'pogod (%s) %s; urgency=medium\n\n  * Package pogod %s.\n\n -- %s  %s\n' "$DEB_VERSION" \
		"$(os_field VERSION_CODENAME)" "$version" "$MAINTAINER" "$(date -u -R -d "@$SOURCE_DATE_EPOCH")" |
		gzip -9 --no-name >"$work/deb/usr/share/doc/pogod/changelog.Debian.gz"
	for script in postinst prerm postrm; do
		sed "s/@PHP@/$PHP/" "packaging/deb/$script" >"$work/deb/$script"
	done

	env -C "$work/deb" "$nfpm" package --config "$PWD/packaging/deb/nfpm.yaml" \
		--target "$work/out/pogod_${DEB_VERSION}_$ARCH.deb"
}

# pack NAME DIRECTORY writes $work/NAME to DIRECTORY/NAME.tar.gz.
pack() {
	tar --create --directory "$work" --sort name --mtime "@$SOURCE_DATE_EPOCH" --owner 0 --group 0 --numeric-owner \
		"$1" | gzip --no-name >"$2/$1.tar.gz"
}

make_tarball() {
	local name=pogod-$version-$system-$ARCH
	lay_out "$work/$name" /usr/local
	pack "$name" "$work/out"
}

# make_node ARCH: the node has a directory of its own, so that the pattern pogod-*.tar.gz finds one file.
make_node() {
	local name=pogod-node-$version-linux-$1
	if [ "$1" = "$ARCH" ]; then
		install -D --strip -t "$work/$name" bin/pogod
	else
		"$here/env.sh" env CGO_ENABLED=0 GOARCH="$1" \
			go build -buildvcs=false -ldflags "-s -X main.version=$version" -o "$work/$name/pogod" .
	fi
	install -m 644 -t "$work/$name" LICENSE bin/share/third-party-licenses
	"$here/manual.sh" "$work/$name"
	mkdir -p "$work/out/node"
	pack "$name" "$work/out/node"
}

[ $# -ge 2 ] || die "usage: scripts/dist.sh VERSION DIRECTORY [ARCH...]"
version=${1#v} out=$2
shift 2
for arch; do
	[[ $arch =~ ^(amd64|arm64)$ ]] || die "the node is made for amd64 and arm64, not for \"$arch\""
done
[[ $version =~ ^[0-9][0-9A-Za-z.+~-]*$ ]] || die "\"$version\" is no version: write it as 1.2.0 or 1.2.0-rc1"
command -v dpkg >/dev/null || die "a package is made on Debian or Ubuntu. Here, use make install"
describe
nfpm=$("$here/tool.sh" nfpm)

work=$(mktemp -d)
mkdir "$work/out"
trap 'rm -rf "$work"' EXIT
( # steps have a trap of their own
	begin "package" make_package
	begin "tarball" make_tarball
	for arch in "${@:-$ARCH}"; do
		begin "the node alone for $arch" make_node "$arch"
	done
	finish
)
cp -R "$work/deb/usr/share/pogod/composer" "$work/out"
(cd "$work/out" && sha256sum -- *.deb *.tar.gz node/* composer/* >SHA256SUMS)

mkdir -p "$out"
rm -f "$out"/{pogod_*.deb,pogod-*.tar.gz,{node,composer}/pogod-*.tar.gz}
cp -R "$work/out/." "$out"
say "In $out:"
awk '{ print "  " $2 } END { print "  SHA256SUMS" }' "$out/SHA256SUMS" >&2
