#!/usr/bin/env bash
# Runs the tests of php/symfony against bin/pogod, with Symfony 6.4 and 7.4 side by side:
#
#   scripts/test-symfony.sh --filter Transport      arguments are PHPUnit's
#   SYMFONY_SUITES=forky scripts/test-symfony.sh    with the Symfony of these Debian suites, see framework.sh
#   scripts/test-symfony.sh bench 5                 five rounds with the last suite; needs redis-server and php-redis
#   scripts/test-symfony.sh bench-outbox 5          the same for the outbox and together()
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh
# shellcheck source=scripts/apt.sh
. scripts/apt.sh

need "the tests" curl ca-certificates git
DISTRIBUTION=$(scripts/framework.sh laravel) # it has PHPUnit and Composer
DATABASES=$(scripts/databases.sh)
DBAL3=$(scripts/framework.sh dbal bookworm)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export DISTRIBUTION DATABASES DBAL3 PATH=$PWD/php/symfony/tests/bin:$PWD/bin:$PATH
unset POGOD_URL POGOD_TOKEN POGOD_TOKEN_FILE POGOD_ADMIN_CA APP_ENV APP_DEBUG

# php_with SUITE ARGUMENT... runs PHP, whose applications get the Symfony of that suite.
php_with() {
	local symfony scratch=$work/$1
	symfony=$(scripts/framework.sh symfony "$1")
	mkdir "$scratch"
	SYMFONY=$symfony SCRATCH=$scratch POGOD_SOCKET=$scratch/pogod.sock \
		pogod php -d "include_path=$DISTRIBUTION/share/php" "${@:2}"
}

read -ra suites <<<"${SYMFONY_SUITES:-trixie forky}"
if [[ ${1:-} =~ ^bench(-outbox)?$ ]]; then
	php_with "${suites[-1]}" "php/symfony/tests/$1.php" "${@:2}"
	exit
fi

pids=() status=0
for suite in "${suites[@]}"; do
	php_with "$suite" "$DISTRIBUTION/bin/phpunit" --configuration php/symfony/phpunit.xml "$@" >"$work/$suite.log" 2>&1 &
	pids+=($!)
done
for i in "${!suites[@]}"; do
	wait "${pids[i]}" || status=1
	say "Symfony of ${suites[i]}:"
	cat "$work/${suites[i]}.log"
done
exit "$status"
