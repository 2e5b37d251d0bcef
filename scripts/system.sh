#!/usr/bin/env bash
# Installs the packages that the tests use, where they are missing: file systems on a loop device for power cuts,
# network tools, two more extensions of PHP, two frameworks, a browser, a certificate authority, valgrind, and what the
# examples of remote workers need. Node.js, for the Pusher clients and the dashboard, must be there already.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

"$here/need-nodejs.sh"
if ! command -v dpkg-query >/dev/null; then
	warn "no apt here: tests expect mount, losetup, mkfs.ext4 and ip; some are skipped without chromium"
	exit
fi
packages=(curl util-linux mount e2fsprogs iproute2 chromium pebble jq openssl python3 valgrind)
[ -n "${PHP_CONFIG:-}" ] || packages+=(php-apcu php-redis php-laravel-framework php-symfony-messenger)
need "the tests" "${packages[@]}"
