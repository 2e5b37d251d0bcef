#!/usr/bin/env bash
# Checks PHP with PHP_CodeSniffer, by the rules in tools/phpcs. Files that are older than this check are exempt.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh
# shellcheck source=scripts/apt.sh
. scripts/apt.sh

last_exempt=53ef83c

command -v phpcs >/dev/null || need "lint" php-codesniffer
{
	git diff -z --name-only --find-renames --diff-filter=A "$last_exempt" -- '*.php'
	git ls-files -z --others --exclude-standard -- '*.php'
} | xargs -0 phpcs -s --standard=tools/phpcs/Pogod
