#!/usr/bin/env bash
# From git clone to the first page on a bare system, as somebody has it who has only heard of pogod; needs root:
#
#   scripts/bare.sh bookworm           debootstrap with git and make, then git clone and make run, timed
#   scripts/bare.sh trixie test        and make test
#
# The system is a temporary folder. It has the network, the package sources, the Go proxy and the certificates of this
# machine. All that runs in it, and all that is mounted, is in namespaces of its own, and ends with this script, however
# that ends.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

outside() { # SUITE [test]
	[ "$(id -u)" -eq 0 ] || die "only root can make a system in a folder"
	need "a bare system" debootstrap util-linux
	root=$(mktemp -d -t "pogod-$1.XXXXXX")
	chmod 755 "$root" # it is / to the users in it
	trap clean_up EXIT
	trap 'exit 130' INT
	trap 'exit 143' TERM HUP
	setpriv --pdeathsig KILL unshare --mount --pid --fork --kill-child --mount-proc \
		"$here/bare.sh" --inside "$root" "$@" &
	namespace=$!
	wait "$namespace"
}

# clean_up ends the first process of the namespace, with which the kernel ends all others and undoes the mounts.
clean_up() {
	local first
	if first=$(cat "/proc/${namespace:-none}/task/$namespace/children" 2>/dev/null); then
		first=${first% }
		kill -KILL "$namespace" "$first" 2>/dev/null || true
		wait "$namespace" 2>/dev/null || true
		for _ in {1..100}; do
			[ -e "/proc/$first" ] || break
			sleep 0.1
		done
	fi
	rm -rf --one-file-system "$root"
}

inside() { # ROOT SUITE [test]
	root=$1
	begin "debootstrap $2" install_system "$2"
	await "debootstrap $2"

	local start=$SECONDS
	git clone --quiet "$here/.." "$root/root/pogod"
	way_in
	first_page "$2" "$start"
	[ "${3:-}" != test ] || "${enter[@]}" make test
}

install_system() { # SUITE
	local main security
	main=$(main_archive)
	security=$(security_archive)
	debootstrap --variant=minbase --include=git,make "$1" "$root" "$main"

	mount -t proc proc "$root/proc"
	mount --rbind /sys "$root/sys"
	mount --rbind /dev "$root/dev"
	cp /etc/resolv.conf /etc/hosts "$root/etc/"
	mkdir -p "$root/usr/local/share/ca-certificates"
	cp -r /usr/local/share/ca-certificates/. "$root/usr/local/share/ca-certificates/"
	apt-config dump | grep '^Acquire::' | grep -v '^Acquire::IndexTargets' >"$root/etc/apt/apt.conf.d/90machine"
	{
		printf 'deb %s %s main\n' "$main" "$1" "$main" "$1-updates"
		[ -z "$security" ] || printf 'deb %s %s main\n' "$security" "$1-security"
	} >"$root/etc/apt/sources.list"
}

# way_in sets enter, the words before a command that is to run in the checkout there. The environment says how this
# machine reaches the network, and nothing else of it.
way_in() {
	local name settings=()
	for name in http_proxy https_proxy no_proxy HTTP_PROXY HTTPS_PROXY NO_PROXY NODE_EXTRA_CA_CERTS; do
		[ -z "${!name:-}" ] || settings+=("$name=${!name}")
	done
	if command -v go >/dev/null; then
		settings+=("GOPROXY=$(go env GOPROXY)" "GOSUMDB=$(go env GOSUMDB)")
	fi
	enter=(chroot "$root" /usr/bin/env -i -C /root/pogod HOME=/root LANG=C.UTF-8 TERM="${TERM:-dumb}"
		PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "${settings[@]}")
}

# first_page SUITE START returns when make run has answered a request. Its ports are free ones, since the network
# is this machine's.
first_page() {
	local log=$root/run.log run url='' answer
	"${enter[@]}" POGOD_WEB_LISTEN=127.0.0.1:0 POGOD_ADMIN_LISTEN=127.0.0.1:0 make run > >(tee "$log") 2>&1 &
	run=$!
	while [ -z "$url" ]; do
		kill -0 "$run" 2>/dev/null || die "make run ended without a page"
		sleep 0.1
		url=$(sed -nE 's,^ *pages +http://([^ ]+).*,\1,p' "$log")
	done
	exec 3<>"/dev/tcp/${url%:*}/${url#*:}"
	printf 'GET / HTTP/1.0\r\n\r\n' >&3
	read -r answer <&3
	exec 3>&-
	[[ $answer == *" 200 "* ]] || die "the first page is not there: $answer"
	say "$1: a page was served $((SECONDS - $2)) s after the start of git clone"
	kill -TERM "$run"
	wait "$run" || true
}

if [ "${1:-}" = --inside ]; then
	shift
	inside "$@"
else
	outside "$@"
fi
