#!/usr/bin/env bash
# Builds the container image with buildah, on a base from debootstrap, and runs examples/hello in it. It needs root,
# but no container engine and no registry:
#
#   scripts/test-image.sh [OPTION...]      the options are for buildah build, such as --volume for Go's caches
#
#   SUITE=bookworm      the base; trixie by default
#   SYSTEM=DIR          a system that debootstrap has made, in place of a new one; it is not changed
#   KEEP=DIR            keeps images and layers there for the next run
#
# The containers run in namespaces of their own, also for the network, and end with this script.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

suite=${SUITE:-trixie}
export BUILDAH_ISOLATION=chroot BUILDAH_FORMAT=docker # the format of OCI has no health check

# A server that listens only on 127.0.0.1, which no published port reaches, does not answer here.
outside=127.0.0.2

buildah() { command buildah --root "${KEEP:-$work}/images" --runroot "$work/run" "$@"; }

main() {
	[ "$(id -u)" -eq 0 ] || die "only root can make a system in a folder"
	need "the image" buildah debootstrap curl jq iproute2 procps util-linux
	work=$(mktemp -d /var/tmp/pogod-image.XXXXXX)
	trap 'rm -rf --one-file-system "$work"' EXIT
	export work

	local apart=(setpriv --pdeathsig KILL unshare --mount --pid --fork --kill-child --mount-proc)
	"${apart[@]}" "$here/test-image.sh" --build "$@"
	"${apart[@]}" --net "$here/test-image.sh" --check
	say "The image has passed, after $SECONDS s"
}

build() {
	buildah inspect --type image "base:$suite" >/dev/null 2>&1 || make_base
	buildah build --layers --pull-never --tag pogod --build-arg "BASE=localhost/base:$suite" \
		--build-arg VERSION=0.0.1 --build-arg "PACKAGES=composer php-apcu" "$@" .
}

# make_base makes an image of a bare system that reaches the network as this machine does.
make_base() {
	local base root
	base=$(buildah from scratch)
	root=$(buildah mount "$base")
	if [ -n "${SYSTEM:-}" ]; then
		cp -a "$SYSTEM/." "$root"
	else
		debootstrap --variant=minbase "$suite" "$root" "$(main_archive)"
	fi
	mkdir -p "$root/usr/local/share/ca-certificates"
	cp -r /usr/local/share/ca-certificates/. "$root/usr/local/share/ca-certificates/"
	buildah config --env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$base"
	buildah commit --quiet --rm "$base" "base:$suite"
}

check() {
	ip link set lo up
	config=$(buildah inspect --type image pogod | jq .Docker.config)
	mapfile -t entrypoint < <(jq -r '.Entrypoint[]' <<<"$config")
	mapfile -t health < <(jq -r '.Healthcheck.Test[1:][]' <<<"$config")
	volume=$(jq -r '.Volumes | keys[]' <<<"$config")

	new_container "$(jq -r .User <<<"$config")"
	check_contents
	check_work
	check_first_process
	check_health
	check_stop

	new_container 4321:4321
	check_other_user
	check_push_from_outside
	buildah rm --all >/dev/null
}

check_contents() {
	expect "there is no compiler" inside sh -c '! command -v cc && ! command -v gcc && ! command -v go'
	expect "PACKAGES adds an extension" inside php -r 'exit(extension_loaded("apcu") ? 0 : 1);'
	expect "PACKAGES adds Composer" inside composer --version
	expect "pogod php loads the extension once" test "$(inside pogod php -r 'echo "quiet";' 2>&1)" = quiet
}

check_work() {
	expect "without a node, the health check fails" unhealthy "no node"
	start
	expect "a page pushes" push_by_page now
	expect "a worker acks" eventually queue_has '.acked == 1'
	expect "plain php pushes" push_by_php 0
	expect "a worker acks that too" eventually queue_has '.acked == 2'
	expect "the schedule of the application's pogod.toml fires" eventually schedule_has_run
	expect "the node has logged no warning" test -z "$(grep WARN "$work/log")"
	expect "the data is in the volume" test -s "$work/volume/data/node.json"
}

check_first_process() {
	expect "tini is process 1" test "$(in_processes cat /proc/1/comm)" = tini
	expect "the user is not root" test "$(ps -o uid= -p "$first" --ppid "$first" | sort -u | xargs)" = 1000

	local orphan
	orphan=$(in_processes sh -c 'sleep 600 >/dev/null 2>&1 & echo $!')
	in_processes sh -c "kill $orphan"
	expect "an orphan is reaped" eventually in_processes test ! -e "/proc/$orphan"
}

check_health() {
	echo 'mistake' >>"$work/app/pogod.toml"
	expect "a mistake in pogod.toml leaves a running node healthy" inside "${health[@]}"
	sed -i '$d' "$work/app/pogod.toml"
	expect "the health check finds a socket that pogod.toml names" inside env POGOD_SOCKET=/none "${health[@]}"
}

check_stop() {
	push_by_php 3600
	push_by_page slow
	eventually queue_has '.reserved == 1'
	expect "SIGTERM ends the container with 0" stop

	# Without the scripts no job runs, so the figures are those that the stop has left.
	replace_container
	mv "$work"/app/{queue-worker,worker}.php "$work/"
	launch env POGOD_WEB_WORKER=worker.php pogod serve
	expect "while pages cannot be served, the health check fails" eventually unhealthy '"ready":false'
	expect "the running job has finished, and the waiting one is kept" queue_has '.acked == 3 and .delayed == 1'
	mv "$work"/{queue-worker,worker}.php "$work/app/"
	expect "the health check passes once they can" eventually inside "${health[@]}"
	stop
}

check_other_user() {
	start
	expect "as the owner of a private bind mount, a page pushes" push_by_page now
	expect "and plain php" push_by_php 0
	expect "and a worker acks" eventually queue_has '.acked == 2'
	stop
}

# check_push_from_outside runs the node as examples/compose/compose.host.yaml does.
check_push_from_outside() {
	local token
	token=$(inside pogod admin token host --role app --json)
	jq -r '"[[admin.tokens]]\nname = \"host\"\nrole = \"app\"\nhash = \"\(.hash)\""' <<<"$token" >>"$work/app/pogod.toml"

	start env POGOD_ADMIN_LISTEN=0.0.0.0:8082 pogod serve --insecure
	expect "a push from outside needs a token" test "$(push_by_http wrong)" = 401
	expect "a token with the role app pushes" test "$(push_by_http "$(jq -r .token <<<"$token")")" = 200
	expect "and a worker acks" eventually queue_has '.acked == 3'
	stop
}

# new_container UID:GID prepares a container, an application that only this user can read, and a volume. As with an
# engine, a new volume is a copy of the image's directory.
new_container() {
	user=$1
	replace_container
	rm -rf "$work/app" "$work/volume"
	cp -a "$(buildah mount "$container")$volume" "$work/volume"
	cp -r examples/hello "$work/app"
	chown -R "$user" "$work/app"
	chmod 700 "$work/app"
	mounts=(--volume "$work/app:/app" --volume "$work/volume:$volume")
}

# replace_container makes a new container, and leaves the volume as it is. Buildah would mount a volume of its own over
# ours, so the container's is removed.
replace_container() {
	buildah rm --all >/dev/null
	container=$(buildah from --pull-never pogod)
	buildah config --volume "$volume-" "$container"
}

# inside runs a command in the container, like docker exec.
inside() { buildah run --user "$user" "${mounts[@]}" "$container" -- "$@" </dev/null; }

# in_processes runs a command among the processes of the container.
in_processes() { nsenter --target "$first" --pid --mount --root --wd "$@"; }

# launch [COMMAND...] starts the image's entry point, and sets first to its process id. Buildah's chroot makes no
# namespace for process ids, so unshare does, and then becomes the user.
launch() {
	local command=("$@")
	[ $# -gt 0 ] || mapfile -t command < <(jq -r '.Cmd[]' <<<"$config")
	buildah run --user 0 --cap-add CAP_SYS_ADMIN "${mounts[@]}" "$container" -- \
		unshare --pid --fork --mount-proc --setuid "${user%:*}" --setgid "${user#*:}" \
		"${entrypoint[@]}" "${command[@]}" </dev/null >>"$work/log" 2>&1 &
	running=$!
	first=$(eventually pgrep --uid "${user%:*}" --exact tini) || fail "the container starts"
}

start() {
	launch "$@"
	expect "the health check passes" eventually inside "${health[@]}"
}

stop() {
	kill -TERM "$first"
	wait "$running"
}

unhealthy() { # REASON
	local said status=0
	said=$(inside "${health[@]}" 2>&1) || status=$?
	echo "$said"
	[[ $status -eq 1 && $said == *"$1"* ]]
}

request() { curl --silent --show-error --noproxy '*' --max-time 30 "$@"; }

push_by_page() { # KIND
	request -H 'X-Requested-With: hello' -d "{\"do\":\"push\",\"kind\":\"$1\"}" "http://$outside:8080/" |
		jq -e .ok >/dev/null
}

push_by_php() { # DELAY
	inside php -r "echo pogo_queue_push('default', '{\"name\":\"php\"}', $1);" | jq -e .ok >/dev/null
}

push_by_http() { # TOKEN; prints the status
	request -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $1" -H 'Content-Type: application/json' \
		-d '{"payload":"{\"name\":\"host\"}"}' "http://$outside:8082/api/v1/queues/default/jobs"
}

status() { request --unix-socket "$work/volume/data/pogod-admin.sock" http://localhost/status; }

queue_has() { status | jq -e ".queues[] | select(.queue == \"default\") | $1" >/dev/null; }

schedule_has_run() { inside pogod cron history count | grep 'jobs were done'; }

# eventually repeats a command until it succeeds, for 90 seconds at most.
eventually() {
	local end=$((SECONDS + 90))
	until "$@"; do
		[ "$SECONDS" -lt "$end" ] || return 1
		sleep 0.2
	done
}

expect() { # WHAT COMMAND...
	if ! "${@:2}" >"$work/said" 2>&1; then
		tail -n 5 "$work/said" >&2
		fail "$1: ${*:2}"
	fi
	say "ok  $1"
}

fail() {
	[ ! -e "$work/log" ] || tail -n 15 "$work/log" >&2
	die "not true: $1"
}

case ${1:-} in
--build) build "${@:2}" ;;
--check) check ;;
*) main "$@" ;;
esac
