#!/usr/bin/env bash
# Publishes the Composer package to a local repository. Laravel and Symfony install it from there, and each runs a job
# as a remote worker of bin/pogod.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"
cd "$here/.."
# shellcheck source=packaging/testdata/shop.sh
. packaging/testdata/shop.sh

max_bytes=2000000

publish() { "$here/composer-publish.sh" "$1" "$repository"; }
published() { git --git-dir "$work/pogod-php.git" "$@"; }
history_of() { published log --format=%s "$1" | sed 's/Release //' | paste -sd ' '; }
bytes_in() { find "$@" -type f -exec cat {} + | wc -c; }

refused() { # VERSION REASON
	local said
	! said=$(publish "$1" 2>&1) || fail "$1 was published"
	[[ $said == *"$2"* ]] || fail "$said"
}

check_publishing() {
	local version refs other
	published init --quiet --bare --initial-branch main
	for version in 0.9.0 0.10.0-rc1 v0.10.0 0.9.1 0.8.0; do
		publish "$version"
	done
	[ "$(history_of main)" = "0.10.0 0.10.0-rc1 0.9.0" ] || fail "main has $(history_of main)"
	[ "$(history_of v0.9.1)" = "0.9.1 0.9.0" ] || fail "v0.9.1 has $(history_of v0.9.1)"

	other=$(published -c user.name=test -c user.email=test@example.org commit-tree -m other main:php)
	published tag v0.7.0 "$other"
	refs=$(published show-ref)
	publish 0.10.0
	refused 0.7.0 "with other files"
	refused nightly "is no tag"
	[ "$(published show-ref)" = "$refs" ] || fail "a repeated or refused run has changed the repository"
}

start_node() {
	local said
	mkdir "$work/node"
	said=$(pogod init --remote "$work/node")
	env -C "$work/node" POGOD_ADMIN_LISTEN=127.0.0.1:0 pogod serve &>"$work/log" &
	node=$!
	wait_for "the node" grep -q 'http://127' "$work/log"

	POGOD_URL=$(grep -oP -m 1 'http://127\.0\.0\.1:\d+' "$work/log")
	POGOD_TOKEN=$(sed -n 's/^ *POGOD_TOKEN=//p' <<<"$said")
	export POGOD_URL POGOD_TOKEN POGOD_SOCKET=$work/none.sock # a pogo.so must not find the machine's node
}

# new_application FRAMEWORK makes one with the package, and enters it. From a git host, Composer takes an archive.
# From a local URL it clones, so the package's files have a .git beside them.
new_application() {
	local composer=$here/../php/$1/tests/bin/composer bytes
	"$composer" create-project skeleton "$work/$1"
	cd "$work/$1"
	"$composer" config repositories.pogod vcs "$repository"
	"$composer" require --quiet pogod/pogod
	grep -q '"version": "v0.10.0"' composer.lock || fail "$1 has not got the highest version"

	bytes=$(bytes_in vendor/pogod -name .git -prune -o)
	say "$1: the package has $bytes bytes, and its .git $(bytes_in vendor/pogod/pogod/.git)"
	[ "$bytes" -lt "$max_bytes" ] || fail "the package may have $max_bytes bytes"
}

expect_acked() { # COUNT
	env -C "$work/node" -u POGOD_URL -u POGOD_TOKEN pogod status --json |
		jq -e ".queues[] | select(.queue == \"default\").acked == $1" >/dev/null || fail "the job is not done"
}

check_laravel() {
	new_application laravel
	"$php" artisan pogod:install --remote --quiet
	"$php" artisan shop:push
	"$php" artisan queue:work --once
	expect_acked 1
}

check_symfony() {
	new_application symfony
	cp -R "$here/../packaging/testdata/symfony/." .
	"$php" bin/console greet
	"$php" bin/console messenger:consume async --limit 1 --time-limit 60 --quiet
	[ -e var/greeted ] || fail "Symfony's handler has not run"
	expect_acked 2
}

clean_up() {
	[ -z "$node" ] || kill "$node" || true
	wait
	rm -rf "$work"
}

need "the tests" git jq
DISTRIBUTION=$("$here/framework.sh" laravel)
SYMFONY=$("$here/framework.sh" symfony)
php=$("$("$here/php-config.sh")" --php-binary)
work=$(mktemp -d) node=''
trap clean_up EXIT
repository=file://$work/pogod-php.git
unset "${!POGOD_@}" "${!GIT_@}"
export DISTRIBUTION SYMFONY SCRATCH=$work PATH=$PWD/bin:$PATH

check_publishing
start_node
check_laravel
check_symfony
say "The package has run a job in Laravel and in Symfony, after $SECONDS s"
