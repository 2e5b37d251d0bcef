#!/usr/bin/env bash
# From git clone to the first page on a bare system, as somebody has it who has only heard of pogod; needs root:
#
#   scripts/bare.sh bookworm           debootstrap with git and make, then git clone and make run, timed
#   scripts/bare.sh trixie test        and make test; further arguments are make's too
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

	local start=$SECONDS
	git clone --quiet "$here/.." "$root/root/pogod"
	first_page "$1" "$start"
	[ $# -eq 1 ] || "${enter[@]}" make "${@:2}"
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

with_system "$@"
