#!/usr/bin/env bash
# Runs the main tests of the previous release's PHP packages against bin/, and the tests in which today's packages meet
# that release's node, pogo.so and cache:
#
#   scripts/test-packages-across.sh COMMIT
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh
# shellcheck source=scripts/phpunit.sh
. scripts/phpunit.sh

[ $# -eq 1 ] || die "usage: scripts/test-packages-across.sh COMMIT"
programs=$(scripts/release.sh --php "$1")
release=$(dirname "$programs")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

laravel='Queue|Worker|FailedJobs|Steps|StepsRecipes|Outbox|Together|CacheLocks|WithoutExtension|KeptConnection'
laravel="Tests.($laravel|Workflow|PlainChildren|Reports|RepeatedCalls)Test::|testLargePayloadsArrive"
symfony='Tests.(Transport|Worker|Steps|Outbox|OutboxStamps|Lock|Children|Reports)Test::'

# PHPUnit takes only one filter.
if [ -n "${TEST_ONLY:-}" ]; then
	laravel="Tests.($TEST_ONLY)\b" symfony="Tests.($TEST_ONLY)\b"
	unset TEST_ONLY
fi

# These hold their node below level 6, which it refuses.
too_low='testBelow\w*Level|testOlder(Node|Level)|WhileTheLevelIsTooLow|testNoFailedJobStaysBesideACopy'
# This waits until a single node that stops is no longer ready. The release notes say that it stays so.
left_out="$too_low|testStopFinishesTheMessageAndTheBatch"

run_released() {
	local dir=$work/checkout pid status=0
	mkdir "$dir"
	cp -a "$release"/{php,docs,server,composer.json,LICENSE} scripts packaging bin "$dir"
	cp "$release"/scripts/test-{laravel,symfony}.sh "$dir/scripts"
	# That is the step of the release notes.
	grep -rl 'pogod restore ' "$dir"/php/{,*/}tests | xargs sed -i 's/pogod restore /&--paused=false /'

	SYMFONY_SUITES=forky WORKERS=local "$dir/scripts/test-symfony.sh" --filter "/^(?!.*($left_out)).*($symfony)/" \
		>"$dir/symfony.log" 2>&1 &
	pid=$!
	"$dir/scripts/test-laravel.sh" --filter "/^(?!.*($left_out)).*($laravel)/" || status=1
	"$dir/scripts/test-laravel.sh" shared --filter "/^(?!.*($left_out)).*($laravel)/" || status=1
	wait "$pid" || status=1
	cat "$dir/symfony.log"
	return "$status"
}

status=0
say "The released packages, with this node:"
if ! run_released >"$work/log" 2>&1; then # the scripts of a release write no results
	status=1
	[ -z "${TEST_RESULTS:-}" ] ||
		{ echo "The released packages have failed:" && quote_causes "$work/log"; } >>"$TEST_RESULTS/faults"
fi
cat "$work/log"

say "These packages, with the release's node, pogo.so and cache:"
export RELEASED_PACKAGES=$release
for workers in local remote; do
	WORKERS=$workers scripts/test-laravel.sh --filter PreviousReleaseTest --fail-on-skipped || status=1
done
SYMFONY_SUITES=forky WORKERS=local scripts/test-symfony.sh \
	--filter testCacheOfAReleasedPackageIsCleared --fail-on-skipped || status=1
exit "$status"
