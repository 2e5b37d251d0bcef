#!/usr/bin/env bash
# Runs the main tests of a release's PHP packages against bin/, and has this bundle clear that release's cache:
#
#   scripts/test-packages-across.sh VERSION COMMIT
#
# VERSION is the number of the release, such as 0.7.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh
# shellcheck source=scripts/phpunit.sh
. scripts/phpunit.sh

[ $# -eq 2 ] || die "usage: scripts/test-packages-across.sh VERSION COMMIT"
programs=$(scripts/release.sh --php "$2")
release=$(dirname "$programs")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

laravel='Tests.(Queue|Worker|FailedJobs|Steps|StepsRecipes|Outbox|Together'
laravel+='|CacheLocks|WithoutExtension|KeptConnection)Test::|testOlderLevelLeaves|testLargePayloadsArrive'
laravel+='|testOlderNodeHasTriesButNoChildren'
symfony='Tests.(Transport|Worker|Steps|Outbox|OutboxStamps|Lock)Test::'

# Later releases have children, reports and repeated calls.
if [[ $1 != 0.[45] ]]; then
	laravel+='|Tests.(Workflow|PlainChildren|Reports|RepeatedCalls)Test::'
	symfony+='|Tests.(Children|Reports)Test::'
fi

# PHPUnit takes only one filter, and the scripts of a release know no TEST_ONLY.
if [ -n "${TEST_ONLY:-}" ]; then
	laravel="Tests.($TEST_ONLY)\b" symfony="Tests.($TEST_ONLY)\b"
	unset TEST_ONLY
fi

# run PACKAGES PROGRAMS takes the directories of two checkouts.
run() {
	local dir pid status=0
	dir=$(mktemp -d -p "$work")
	cp -a "$1"/{php,docs,server,composer.json,LICENSE} scripts packaging "$2/bin" "$dir"
	cp "$1"/scripts/test-{laravel,symfony}.sh "$dir/scripts"

	SYMFONY_SUITES=forky WORKERS=local "$dir/scripts/test-symfony.sh" --filter "$symfony" \
		>"$dir/symfony.log" 2>&1 &
	pid=$!
	"$dir/scripts/test-laravel.sh" --filter "$laravel" || status=1
	if [ -f "$dir/php/tests/phpunit.xml" ]; then # up to 0.6, those tests are among Laravel's
		"$dir/scripts/test-laravel.sh" shared --filter "$laravel" || status=1
	fi
	wait "$pid" || status=1
	cat "$dir/symfony.log"
	return "$status"
}

# cross TITLE PACKAGES PROGRAMS names a failure itself, because the scripts of a release write no results.
cross() {
	say "$1:"
	if ! run "$2" "$3" >"$work/log" 2>&1; then
		status=1
		[ -z "${TEST_RESULTS:-}" ] || { echo "$1, have failed:" && quote_causes "$work/log"; } >>"$TEST_RESULTS/faults"
	fi
	cat "$work/log"
}

status=0
cross "The packages of $1, with this node" "$release" .

say "This bundle, with the cache of $1:"
RELEASED_PACKAGES=$release SYMFONY_SUITES=forky WORKERS=local scripts/test-symfony.sh \
	--filter testCacheOfAReleasedPackageIsCleared --fail-on-skipped || status=1
exit "$status"
