# shellcheck shell=bash
# A bare Debian for a script to work in. Sourced after progress.sh and apt.sh, not run.
#
# The system is a temporary folder. It has the network, the package sources, the Go proxy and the certificates of this
# machine. All that runs in it, and all that is mounted, is in namespaces of its own, and ends with this script, however
# that ends.

# with_system SUITE [ARGUMENT...] calls the script's function inside with these arguments, in the namespaces. There,
# root is an empty folder.
with_system() {
	if [ "${1:-}" = --inside ]; then
		root=$2
		inside "${@:3}"
	else
		outside "$@"
	fi
}

outside() { # SUITE [ARGUMENT...]
	[ "$(id -u)" -eq 0 ] || die "only root can make a system in a folder"
	need "a bare system" debootstrap util-linux curl
	root=$(mktemp -d -t "pogod-$1.XXXXXX")
	chmod 755 "$root" # it is / to the users in it
	trap clean_up EXIT
	trap 'exit 130' INT
	trap 'exit 143' TERM HUP
	setpriv --pdeathsig KILL unshare --mount --pid --fork --kill-child --mount-proc \
		"$0" --inside "$root" "$@" &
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

# install_system SUITE fills root. BASE may name a folder that debootstrap has made already.
install_system() {
	local main security
	main=$(main_archive)
	security=$(security_archive)
	if [ -n "${BASE:-}" ]; then
		cp -a "$BASE/." "$root"
	else
		debootstrap --variant=minbase "$1" "$root" "$main"
	fi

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

# prepare_to_build gives the system git and make, and sets enter.
prepare_to_build() {
	mount -t proc proc "$root/proc"
	mount --rbind /sys "$root/sys"
	mount --rbind /dev "$root/dev"
	mkdir "$root/root/pogod"
	way_in
	begin "git and make" "${enter[@]}" DEBIAN_FRONTEND=noninteractive \
		sh -c 'apt-get update && apt-get install --yes --no-install-recommends git make'
	finish
}
