#!/usr/bin/env bash
# Runs the tests of php/symfony against bin/pogod, with Symfony 6.4 and 7.4 side by side. With the last of them, the
# tests of jobs also run against remote workers, which have no pogo.so.
#
#   scripts/test-symfony.sh --filter Transport      arguments are PHPUnit's
#   SYMFONY_SUITES=forky scripts/test-symfony.sh    with the Symfony of these Debian suites, see framework.sh
#   WORKERS=remote scripts/test-symfony.sh          only with remote workers, or only with "local" ones
#   REMOTE_PHP=/opt/bin/php scripts/test-symfony.sh the remote workers run on that PHP
#   scripts/test-symfony.sh bench 5                 five rounds with the last suite, beside Redis
#   scripts/test-symfony.sh bench-outbox 5          the same for the outbox and together()
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh
# shellcheck source=scripts/apt.sh
. scripts/apt.sh
# shellcheck source=scripts/quick-php.sh
. scripts/quick-php.sh
# shellcheck source=scripts/phpunit.sh
. scripts/phpunit.sh

need "the tests" curl ca-certificates git
DISTRIBUTION=$(scripts/framework.sh laravel) # it has PHPUnit and Composer
DATABASES=$(scripts/databases.sh)
DBAL3=$(scripts/framework.sh dbal bookworm)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export DISTRIBUTION DATABASES DBAL3 PATH=$PWD/php/symfony/tests/bin:$PWD/bin:$PATH
unset POGOD_URL POGOD_TOKEN POGOD_TOKEN_FILE POGOD_ADMIN_CA APP_ENV APP_DEBUG

# php_with SUITE WORKERS ARGUMENT... runs PHP, whose applications get the Symfony of that suite.
php_with() {
	local symfony scratch status=0
	symfony=$(scripts/framework.sh symfony "$1")
	scratch=$(mktemp -d "$work/s.XXX")
	SYMFONY=$symfony WORKERS=$2 SCRATCH=$scratch POGOD_SOCKET=$scratch/pogod.sock \
		PACKAGE=$work/package.${scratch##*.} \
		in_time pogod php -d "include_path=$DISTRIBUTION/share/php" "${@:3}" || status=$?

	rm -rf "$scratch" "$work/package.${scratch##*.}" || true # this is slow, and the others still run
	return "$status"
}

# start SUITE WORKERS ARGUMENT... runs PHPUnit in the background.
start() {
	local options
	phpunit_options "symfony-$1-$2"
	php_with "$1" "$2" "$DISTRIBUTION/bin/phpunit" --configuration php/symfony/phpunit.xml "${@:3}" "${options[@]}" \
		>"$work/${#pids[@]}.log" 2>&1 &
	pids+=($!)
	titles+=("Symfony of $1, with $2 workers")
}

# start_local SUITE [ARGUMENT...] runs all tests in two halves, because each often waits. Only one needs databases.
start_local() {
	local half='/(Fallback|Move|Outbox\w*|Scheduler|Sweeper|Transactions)Test\.php$' files
	if [ $# -gt 1 ]; then
		start "$1" local --exclude-group remote-only "${@:2}"
	else
		mapfile -t files < <(test_files | grep -E "$half")
		start "$1" local --exclude-group remote-only "${files[@]}"
		mapfile -t files < <(test_files | grep -Ev "$half")
		start "$1" local --exclude-group remote-only "${files[@]}"
	fi
}

test_files() {
	find php/symfony/tests -name '*Test.php' | LC_ALL=C sort
}

read -ra suites <<<"${SYMFONY_SUITES:-trixie forky}"
if [[ ${1:-} =~ ^bench(-outbox)?$ ]]; then
	[ -n "${PHP_CONFIG:-}" ] || need "the benchmarks" php-redis
	PATH+=:$DATABASES/usr/bin # for redis-server
	php_with "${suites[-1]}" local "php/symfony/tests/$1.php" "${@:2}"
	exit
fi

# Each is fetched once, before several processes ask for it.
printf '%s\n' "${suites[@]}" | xargs -n 1 -P 0 scripts/framework.sh symfony >/dev/null
quick_php "$work/php" "$work/s." apcu bcmath curl igbinary redis sockets
export REMOTE_PHP=${REMOTE_PHP:+env -u PHPRC -u PHP_INI_SCAN_DIR $REMOTE_PHP}

pids=() titles=()
workers=${WORKERS:-both}
[[ $workers =~ ^(local|remote|both)$ ]] || die "WORKERS must be local, remote or both"
if [ "$workers" != remote ]; then
	for suite in "${suites[@]}"; do
		start_local "$suite" "$@"
	done
fi
if [ "$workers" != local ]; then
	start "${suites[-1]}" remote --group jobs --group remote-only --exclude-group local-only "$@"
	for suite in "${suites[@]::${#suites[@]}-1}"; do
		start "$suite" remote --group each-symfony "$@"
	done
fi

await_parts "$work"
