#!/usr/bin/env bash
# Checks new PHP files with PHP_CodeSniffer, by the rules in tools/phpcs, and new PHP source with PHPStan, by
# tools/phpstan.neon. The files of the commit last_exempt are exempt, also when they have been moved.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh

last_exempt=187a82e

# new_files PATTERN... prints the files that are not exempt, one on a line.
new_files() {
	git -c core.quotePath=false diff --name-only --find-renames -l0 --diff-filter=A "$last_exempt" -- "$@" &&
		git -c core.quotePath=false ls-files --others --exclude-standard -- "$@"
}

if command -v phpcs >/dev/null; then
	new_files '*.php' | xargs -r -d '\n' phpcs -s --standard=tools/phpcs/Pogod
else
	say "PHP_CodeSniffer is skipped: phpcs is not installed, and this system has no package of it."
fi

if command -v phpstan >/dev/null; then
	POGOD_LARAVEL=$(scripts/framework.sh laravel)
	POGOD_SYMFONY=$(scripts/framework.sh symfony forky)
	export POGOD_LARAVEL POGOD_SYMFONY
	new_files 'php/src/*.php' 'php/laravel/src/*.php' 'php/symfony/src/*.php' |
		xargs -r -d '\n' phpstan analyse --no-progress --memory-limit=1G --configuration=tools/phpstan.neon
else
	say "PHPStan is skipped: phpstan is not installed, and Debian has no package of it."
fi
