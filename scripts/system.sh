#!/usr/bin/env bash
# Installs the packages that the tests use, where they are missing: file systems on a loop device for power cuts,
# network tools, two more extensions of PHP, two frameworks, node for the Pusher client, a browser, a certificate
# authority, valgrind, and what the examples of remote workers need.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

if ! command -v dpkg-query >/dev/null; then
	warn "no apt here: tests expect mount, losetup, mkfs.ext4 and ip; some are skipped without node, npm or chromium"
	exit
fi
packages=(curl util-linux mount e2fsprogs iproute2 chromium pebble jq openssl python3 valgrind)
[ -n "${PHP_CONFIG:-}" ] || packages+=(php-apcu php-redis php-laravel-framework php-symfony-messenger)
command -v npm >/dev/null || packages+=(nodejs npm) # a node from elsewhere may have it built in
need "the tests" "${packages[@]}"
