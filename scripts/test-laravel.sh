#!/usr/bin/env bash
# Runs the tests of php/laravel against bin/pogod, or a benchmark:
#
#   scripts/test-laravel.sh --filter FailedJobs     arguments are PHPUnit's
#   LARAVEL_SUITE=sid scripts/test-laravel.sh       with the Laravel of another Debian suite, see framework.sh
#   scripts/test-laravel.sh bench 5                 five rounds; needs redis-server and php-redis
#   scripts/test-laravel.sh bench 5 --nodes 3       --help lists the options
#   scripts/test-laravel.sh bench-locks 5           needs mariadb-server and php-mysql too
#   scripts/test-laravel.sh bench-outbox 5          the outbox and together(); needs Redis too
#
# PUSHER_SDK may name the src/ directory of pusher/pusher-php-server, which Debian does not have.
# OCTANE may name the directory of laravel/octane, which it does not have either.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh
# shellcheck source=scripts/apt.sh
. scripts/apt.sh

need "the tests" curl ca-certificates git openssl chromium
DISTRIBUTION=$(scripts/framework.sh laravel "${LARAVEL_SUITE:-trixie}")
DATABASES=$(scripts/databases.sh)
SCRATCH=$(mktemp -d)
trap 'rm -rf "$SCRATCH"' EXIT
export DISTRIBUTION DATABASES SCRATCH POGOD_SOCKET=$SCRATCH/pogod.sock PATH=$PWD/php/laravel/tests/bin:$PWD/bin:$PATH
unset POGOD_URL POGOD_TOKEN POGOD_TOKEN_FILE POGOD_ADMIN_CA

php=(pogod php -d "include_path=$DISTRIBUTION/share/php")
if [[ ${1:-} =~ ^bench(-locks|-outbox)?$ ]]; then
	"${php[@]}" "php/laravel/tests/$1.php" "${@:2}"
else
	"${php[@]}" "$DISTRIBUTION/bin/phpunit" --configuration php/laravel/phpunit.xml "$@"
fi
