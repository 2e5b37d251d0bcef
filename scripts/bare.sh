#!/usr/bin/env bash
# From git clone to the first page on a bare system, as somebody has it who has only heard of pogod; needs root:
#
#   scripts/bare.sh bookworm           debootstrap with git and make, then git clone and make run, timed
#   scripts/bare.sh trixie test        and make test; further arguments are make's too
#   WHO=user scripts/bare.sh bookworm  as a user with sudo, from an archive without .git
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"
# shellcheck source=scripts/bare-system.sh
. "$here/bare-system.sh"

inside() { # SUITE [ARGUMENT...]
	begin "debootstrap $1" install_system "$1"
	finish
	prepare_to_build
	git clone --quiet "$here/.." "$root/root/pogod"
	[ "${WHO:-}" != user ] || become_user

	local start=$SECONDS
	first_page "$1" "$start"
	[ -z "${TEST_RESULTS:-}" ] || act_as_stage
	[ $# -eq 1 ] || "${enter[@]}" make "${@:2}"
}

# act_as_stage passes on what .ci/run has asked for, and gives it the results.
act_as_stage() {
	mkdir "$root/results"
	mount --bind "$TEST_RESULTS" "$root/results"
	enter+=(TEST_RESULTS=/results "TEST_ONLY=${TEST_ONLY:-}" "TEST_MINUTES=${TEST_MINUTES:-}" "POGOD_SEED=${POGOD_SEED:-}")
}

# become_user gives the sources to a new user, without their history, and lets enter run as that user.
become_user() {
	begin "a user with sudo" "${enter[@]}" DEBIAN_FRONTEND=noninteractive sh -ec '
		apt-get install --yes --no-install-recommends sudo
		apt-get remove --yes git
		useradd --create-home ada
		echo "ada ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/ada
		rm -rf .git
		cp -r . /home/ada/pogod
		chown -R ada: /home/ada'
	finish
	enter+=(setpriv --reuid ada --regid ada --init-groups env -C /home/ada/pogod HOME=/home/ada PATH=/usr/bin:/bin)
}

# first_page SUITE START returns when make run has served a page, and has run a job of it. Its ports are free ones, since
# the network is this machine's.
first_page() {
	local log=$root/run.log run url=''
	"${enter[@]}" POGOD_WEB_LISTEN=127.0.0.1:0 POGOD_ADMIN_LISTEN=127.0.0.1:0 make run > >(tee "$log") 2>&1 &
	run=$!
	while [ -z "$url" ]; do
		kill -0 "$run" 2>/dev/null || die "make run ended without a page"
		sleep 0.1
		url=$(sed -nE 's,^ *pages +http://([^ ]+).*,\1,p' "$log")
	done

	local visit=(curl --silent --show-error --fail --noproxy '*' --max-time 60 --output /dev/null "$url")
	"${visit[@]}" || die "the first page is not there"
	say "$1: a page was served $((SECONDS - $2)) s after the start of make run"

	"${visit[@]}" --header 'X-Requested-With: hello' --data '{"do": "push", "name": "bare system"}'
	local deadline=$((SECONDS + 60))
	until grep -q 'hello, bare system' "$log"; do
		[ "$SECONDS" -lt "$deadline" ] || die "the page's job has not run"
		sleep 0.1
	done

	kill -TERM "$run"
	wait "$run" || true
}

with_system "$@"
