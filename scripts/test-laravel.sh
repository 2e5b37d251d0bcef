#!/usr/bin/env bash
# Runs the tests of php/laravel against bin/pogod, or a benchmark:
#
#   scripts/test-laravel.sh                         all tests, in two processes side by side
#   scripts/test-laravel.sh --filter FailedJobs     arguments are PHPUnit's; then there is one process
#   LARAVEL_SUITE=sid scripts/test-laravel.sh       with the Laravel of another Debian suite, see framework.sh
#   scripts/test-laravel.sh bench 5                 five rounds; needs redis-server and php-redis
#   scripts/test-laravel.sh bench 5 --nodes 3       --help lists the options
#   scripts/test-laravel.sh bench-locks 5           needs mariadb-server and php-mysql too
#   scripts/test-laravel.sh bench-outbox 5          the outbox and together(); needs Redis too
#   scripts/test-laravel.sh bench-move 100000       pogod:move with so many jobs
#
# PUSHER_SDK may name the src/ directory of pusher/pusher-php-server, which Debian does not have.
# OCTANE may name the directory of laravel/octane, which it does not have either.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh
# shellcheck source=scripts/apt.sh
. scripts/apt.sh

need "the tests" curl ca-certificates git openssl chromium e2fsprogs mount
[ -n "${PHP_CONFIG:-}" ] || need "the tests" php-redis
DISTRIBUTION=$(scripts/framework.sh laravel "${LARAVEL_SUITE:-trixie}")
DATABASES=$(scripts/databases.sh)
export DISTRIBUTION DATABASES PATH=$PWD/php/laravel/tests/bin:$PWD/bin:$PATH
unset POGOD_URL POGOD_TOKEN POGOD_TOKEN_FILE POGOD_ADMIN_CA

# run_php ARGUMENT... runs PHP with a directory and a socket of its own. Ctrl-C ends it also in the background.
run_php() (
	SCRATCH=$(mktemp -d)
	trap 'rm -rf "$SCRATCH"' EXIT
	export SCRATCH POGOD_SOCKET=$SCRATCH/pogod.sock
	env --default-signal=INT,QUIT pogod php -d "include_path=$DISTRIBUTION/share/php" "$@"
)

run_phpunit() { run_php "$DISTRIBUTION/bin/phpunit" --configuration php/laravel/phpunit.xml "$@"; }

# One process keeps only about one core busy. The output of the second half comes after that of the first.
run_halves() {
	local first second pid status=0
	mapfile -t first < <(test_files | sed -n '1~2p')
	mapfile -t second < <(test_files | sed -n '2~2p')
	log=$(mktemp)
	trap 'rm -f "$log"' EXIT

	run_phpunit "${second[@]}" >"$log" 2>&1 &
	pid=$!
	run_phpunit "${first[@]}" || status=1
	wait "$pid" || status=1
	cat "$log"
	return "$status"
}

test_files() { find php/laravel/tests -name '*Test.php' | LC_ALL=C sort; }

if [[ ${1:-} =~ ^bench(-locks|-outbox|-move)?$ ]]; then
	run_php "php/laravel/tests/$1.php" "${@:2}"
elif [ $# -gt 0 ]; then
	run_phpunit "$@"
else
	run_halves
fi
