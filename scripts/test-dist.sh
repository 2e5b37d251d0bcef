#!/usr/bin/env bash
# Makes the package, and runs an application from its files and from those of make install. Nothing is installed:
#
#   scripts/test-dist.sh VERSION
#
# The node alone serves a remote worker, from a root directory that has no other program and no library.
# Each node runs as nobody, in namespaces with an empty checkout, an empty /run and a network of their own.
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

as_nobody=(setpriv --reuid nobody --regid nogroup --clear-groups env -i PATH=/usr/bin:/bin)

# serve WORK PREFIX is the first process of the namespaces, so all in them ends with it.
serve() {
	local work=$1 prefix=$2 node answer
	local config=/run/pogod/pogod.toml
	cd /
	mount -t tmpfs tmpfs "${here%/*}"
	mount -t tmpfs -o mode=755 tmpfs /run
	ip link set lo up
	install -d -o nobody -g nogroup /run/pogod /run/marks

	sed -e 's,/var/lib/pogod,/run/pogod/data,' -e 's/^group = .*/group = "nogroup"/' \
		"$prefix/share/pogod/pogod.toml" >"$config"
	configure_shop "$config" "$work/shop" /run/marks
	"${as_nobody[@]}" "$prefix/bin/pogod" serve --config "$config" &
	node=$!
	wait_for "the node" "${as_nobody[@]}" "$prefix/bin/pogod" queue push --config "$config" default first
	wait_for "the pages" get '/?job=second'
	main_job

	answer=$("${as_nobody[@]}" php -n -d "extension=$prefix/lib/pogod/pogo.so" \
		-r 'echo pogo_queue_push("default", "plain");')
	[[ $answer == *'"ok":true'* ]] || fail "plain php has not pushed: $answer"
	wait_for "the job of plain php" acked plain

	kill -TERM "$node"
	wait "$node" || fail "the node has not stopped cleanly"
}

# serve_alone PROGRAM [EMULATOR] is a first process too.
serve_alone() {
	local pogod=(chroot --userspec 65534:65534 /run ${2:+"/${2##*/}"} /pogod) node said url token
	unset "${!POGOD_@}"
	mount -t tmpfs -o mode=755,uid=65534 tmpfs /run
	mount --mkdir -t proc proc /run/proc
	ip link set lo up
	cp "$@" /run

	said=$("${pogod[@]}" init --remote)
	url=$(sed -n 's/^ *POGOD_URL=//p' <<<"$said")
	token=$(sed -n 's/^ *POGOD_TOKEN=//p' <<<"$said")
	"${pogod[@]}" serve &>/run/log &
	node=$!
	wait_for "the push" post queues/default/jobs '{"payload":"alone"}'

	run_job alone
	"${pogod[@]}" status --json | jq -e '.queues[] | select(.queue == "default").acked == 1' ||
		fail "the job of the remote worker is not done"

	said=$("${pogod[@]}" doctor && "${pogod[@]}" status && cat /run/log) || fail "$said"
	! grep -E '(warning|note|WARN|ERROR).*PHP|make build|pogod-host|\[\[worker' <<<"$said" ||
		fail "the node asks for PHP"

	kill -TERM "$node"
	wait "$node" || fail "the node has not stopped cleanly"
}

# isolated FUNCTION ARGUMENT... runs a function of this file in new namespaces.
isolated() {
	as_root unshare --mount --net --pid --fork --kill-child --mount-proc "$here/test-dist.sh" --call "$@"
}

files() { (cd "$1" && find . ! -type d | sed s/vendor-completions/site-functions/ | sort); }

check_files() {
	local usr=$work/deb/usr file
	(cd "$work/dist" && sha256sum --check --quiet SHA256SUMS)
	for file in man/man1/pogod-queue-push.1.gz bash-completion/completions/pogod zsh/vendor-completions/_pogod \
		fish/vendor_completions.d/pogod.fish doc/pogod/{copyright,docs/{README,moving,reference/commands}.md} \
		doc/pogod/examples/monitoring/pogod.rules.yml; do
		[ -s "$usr/share/$file" ] || fail "the package lacks $file"
	done
	tar --list --file "$usr"/share/pogod/composer/pogod-pogod-*.tar.gz pogod/php/{laravel/src,symfony/{src,config}} \
		>/dev/null || fail "Composer's archive lacks the part of a framework"
	zgrep -q '^======== github.com/dunglas/frankenphp@' "$usr/share/doc/pogod/third-party-licenses.gz" ||
		fail "the package lacks the licence of FrankenPHP"
	grep -q '^ExecStart=/usr/bin/pogod ' "$usr/lib/systemd/system/pogod.service" ||
		fail "the unit starts another program"
	check_template "$usr/lib/systemd/system"
	[[ ! -e $work/deb/etc/pogod/pogod.toml ]] || fail "an upgrade would replace an unedited configuration"

	diff <(files "$usr" | grep -v -e lintian -e changelog) <(files "$work/tar") || fail "the tarball has other files"
	diff <(files "$work/tar") <(files "$work/prefix") || fail "make install has other files"
}

# check_template DIRECTORY: an instance has every setting of the machine's node, and none of its names.
check_template() {
	local shared
	diff <(grep -o '^\w*=' "$1/pogod.service") <(grep -o '^\w*=' "$1/pogod@.service") ||
		fail "the template has other settings than the unit"

	shared=$(sed -E -e '/^(#|Description=|Documentation=)/d' -e 's,^ExecStart=/usr/bin/pogod ,,' \
		-e 's,pogod(-|/instances/)%i,,g' "$1/pogod@.service")
	[[ $shared != *pogod* ]] || fail "all instances would share this: $(grep pogod <<<"$shared")"
}

check_node() {
	local headers
	grep -q ' node/pogod-node-' "$work/dist/SHA256SUMS" || fail "the node alone has no checksum"
	[ -s "$work/node/third-party-licenses" ] || fail "the node alone lacks the licences"
	[ -s "$work/node/docs/upgrading.md" ] || fail "the node alone lacks the manual"

	headers=$(readelf --program-headers "$work/node/pogod")
	[[ ! $headers =~ INTERP|DYNAMIC ]] || fail "the node is not static"
}

# check_versions follows a repository from its first commit to a release, and beyond. All that comes after release 0.7,
# also where the repository has only the tag of an older one.
# shellcheck disable=SC2317 # eval calls the functions
check_versions() {
	local repo=$work/repo last=0.7.0 step next time=1800000000
	install -D -t "$repo/scripts" scripts/version.sh
	touch -d "@$time" "$repo/go.mod"
	cd "$repo"
	unset "${!GIT_@}"
	export GIT_CONFIG_GLOBAL=/dev/null
	git() { command git -c user.name=test -c user.email=test@example.org "$@"; }
	commit() { git add . && GIT_COMMITTER_DATE="$((time += 60)) +0000" git commit --quiet --allow-empty -m change; }

	for step in true "git init --quiet && commit" commit "git tag v0.2 && commit" \
		"git tag v0.9.0 && git tag nightly" commit "git tag v0.10.0-rc1" commit "git tag -a -m release v0.10.0" \
		"echo >>go.mod" commit; do
		eval "$step"
		next=$(scripts/version.sh)
		dpkg --compare-versions "${next//-/\~}" gt "${last//-/\~}" || fail "after $step, $next follows $last"
		[[ $step != *" v0.10.0" || $next == 0.10.0 ]] || fail "the tag v0.10.0 gives $next"
		last=$next
	done
}

if [ "$1" = --call ]; then
	"${@:2}"
	exit
fi

need "the test of the package" util-linux mount iproute2 curl jq
ask_for_root || die "this test needs root, for its namespaces"
work=$(mktemp -d -p /var/tmp)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
cp -R packaging/testdata/shop "$work"
chmod -R a+rX "$work/shop"

"$here/dist.sh" "$1" "$work/dist"
"$here/install.sh" install "$1" "$work/prefix"
dpkg-deb --extract "$work"/dist/*.deb "$work/deb"
mkdir "$work"/{tar,node}
tar --extract --file "$work"/dist/*.tar.gz --directory "$work/tar" --strip-components 1
tar --extract --file "$work"/dist/node/*.tar.gz --directory "$work/node" --strip-components 1
check_files
check_node

( # steps have a trap of their own
	begin "versions" check_versions
	begin "the main job from the package" isolated serve "$work" "$work/deb/usr"
	begin "the main job from make install" isolated serve "$work" "$work/prefix"
	begin "a remote worker of the node alone" isolated serve_alone "$work/node/pogod"
	finish
)

"$here/install.sh" uninstall "$1" "$work/prefix"
[ -z "$(files "$work/prefix")" ] || fail "make uninstall has left $(files "$work/prefix")"
