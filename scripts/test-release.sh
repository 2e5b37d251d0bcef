#!/usr/bin/env bash
# Tests the nodes of a release. That for arm64 runs a job under qemu. The image goes through a registry on loopback, and
# Buildah runs it for this machine's architecture. It needs root:
#
#   scripts/test-release.sh VERSION DIRECTORY      which has the nodes' archives
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"
# shellcheck source=packaging/testdata/shop.sh
. packaging/testdata/shop.sh
# shellcheck source=packaging/testdata/remote.sh
. packaging/testdata/remote.sh

registry=127.0.0.1:${REGISTRY_PORT:-22200}
url=http://127.0.0.2:8082 # a node that listens only on 127.0.0.1 does not answer here

main() {
	[ $# -eq 2 ] || die "usage: scripts/test-release.sh VERSION DIRECTORY"
	[ "$(id -u)" -eq 0 ] || die "this test needs root, for its namespaces"
	need "the test of a release" buildah procps openssl curl jq iproute2 mount util-linux
	work=$(mktemp -d -p /var/tmp)
	trap 'rm -rf --one-file-system "$work"' EXIT
	chmod 755 "$work"
	export work version=${1#v} archives=$2 qemu=$work/usr/bin/qemu-aarch64
	export image=$registry/shop/pogod-node:${version//[+~]/-}
	unpack_tools
	configure_buildah

	tar --extract --file "$archives/pogod-node-$version-linux-arm64.tar.gz" --directory "$work" --strip-components 1
	"$here/test-dist.sh" --call isolated serve_alone "$work/pogod" "$qemu" >/dev/null
	say "The arm64 node has run a job under qemu"

	local apart=(setpriv --pdeathsig KILL unshare --mount --pid --fork --kill-child --mount-proc)
	"${apart[@]}" "$here/test-release.sh" --call check_registry
	"${apart[@]}" --net "$here/test-release.sh" --call check_container
	say "The image has passed, after $SECONDS s"
}

# If it were installed, the registry would start as a service.
unpack_tools() {
	offered docker-registry || die "the test needs the distribution's docker-registry"
	env -C "$work" apt-get download -qq -o APT::Sandbox::User=root docker-registry

	# The qemu of Debian 12 asks for real memory when the node maps its data file into 64 GiB of address space.
	private_root "$work/apt" "$(main_archive) trixie" >/dev/null
	(cd "$work" && private_apt "$work/apt" apt-get download -qq qemu-user/trixie)

	find "$work" -maxdepth 1 -name '*.deb' -exec dpkg-deb --extract {} "$work" ';'
}

# Buildah gets a store of its own, and needs no container engine.
configure_buildah() {
	export BUILDAH_ISOLATION=chroot CONTAINERS_STORAGE_CONF=$work/storage.conf
	printf '[storage]\ndriver = "vfs"\ngraphroot = "%s"\nrunroot = "%s"\n' "$work"/{store,run} >"$work/storage.conf"
}

start_registry() {
	export SSL_CERT_DIR=$work/tls
	mkdir "$work/tls"
	openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=registry -addext subjectAltName=IP:127.0.0.1 \
		-keyout "$work/tls/key" -out "$work/tls/cert" 2>/dev/null
	cat >"$work/registry.yaml" <<-YAML
		version: 0.1
		storage: {filesystem: {rootdirectory: "$work/registry"}}
		http: {addr: "$registry", tls: {certificate: "$work/tls/cert", key: "$work/tls/key"}}
	YAML

	"$work/usr/bin/docker-registry" serve "$work/registry.yaml" &>"$work/registry.log" &
	wait_for "the registry" grep -q 'listening on' "$work/registry.log"
}

check_registry() {
	local root
	start_registry
	"$here/node-image.sh" "$version" "$archives" "$registry/Shop/pogod-node"
	buildah manifest rm "localhost/${image##*/}" >/dev/null

	root=$(buildah mount "$(buildah from --quiet --pull-always --arch arm64 "$image")")
	cmp "$work/pogod" "$root/usr/local/lib/pogod/pogod" || fail "the image for arm64 has another node"
	"$qemu" "$root/bin/sh" -c true || fail "the image for arm64 has no shell"
	"$qemu" "$root/bin/tini" --version >/dev/null || fail "the image for arm64 has no tini"
	buildah from --quiet --pull-always --name node --arch "$(dpkg --print-architecture)" "$image" >/dev/null
}

# inside COMMAND... runs as the image's user, like docker exec.
inside() {
	buildah run --env "TOKEN=$token" --volume "$work/volume:$volume" node -- "$@" </dev/null
}

start() {
	inside "${serve[@]}" &>"$work/log" &
	running=$!
	wait_for "the health check" inside "${health[@]}"
}

stop() {
	kill -TERM "$(pgrep --exact tini)" # this namespace has no other
	wait "$running" || fail "the node has not stopped cleanly: $(<"$work/log")"
}

# As with an engine, the volume begins as a copy of the image's directory. Buildah would mount its own over it.
prepare_container() {
	local config
	config=$(buildah inspect node | jq .Docker.config)
	mapfile -t serve < <(jq -r '.Entrypoint[], .Cmd[]' <<<"$config")
	mapfile -t health < <(jq -r '.Healthcheck.Test[1:][]' <<<"$config")
	volume=$(jq -r '.Volumes | keys[]' <<<"$config")

	cp -a "$(buildah mount node)$volume" "$work/volume"
	buildah config --volume "$volume-" node
	ip link set lo up
}

check_container() {
	local said token=''
	prepare_container
	! said=$(inside timeout 60 "${serve[@]}" 2>&1) || fail "the node starts without a token"
	[[ $said == *"set TOKEN"* ]] || fail "without a token: $said"

	token=first-secret
	! inside "${health[@]}" &>/dev/null || fail "a container without a node is healthy"
	start
	[ "$(stat -c %u "$work/volume/data")" -eq 1000 ] || fail "the node has another user"
	post queues/default/jobs '{"payload":"kept"}' >/dev/null
	inside pogod cron run backup >/dev/null
	wait_for "the backup" compgen -G "$work/volume/data-backups/*"
	stop

	token=second-secret
	buildah config --env TOKEN_ROLE=operate node
	start
	said=$(token=first-secret post queues/default/jobs '{"payload":"refused"}' 2>&1) || true
	[[ $said == *"error: 401"* ]] || fail "with the former token: $said"
	run_job kept >/dev/null
	said=$(inside pogod dashboard --url localhost:8082 --token "$token" --admin http://127.0.0.1:8082 --role operate)
	[[ $said == *http://localhost:8082/* ]] || fail "no link to the dashboard: $said"
	stop
}

if [ "${1:-}" = --call ]; then
	"${@:2}"
else
	main "$@"
fi
