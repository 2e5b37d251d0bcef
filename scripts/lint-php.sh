#!/usr/bin/env bash
# Checks new PHP files with PHP_CodeSniffer, by the rules in tools/phpcs, and the types of new PHP source with Mago, by
# tools/mago/mago.toml. The files of the commit last_exempt are exempt, also when they have been moved.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh

last_exempt=187a82e
samples=tools/mago/samples

# new_files PATTERN... prints the files that are not exempt, one on a line. It fails if there is none.
new_files() {
	{
		git -c core.quotePath=false diff --name-only --find-renames -l0 --diff-filter=A "$last_exempt" -- "$@" &&
			git -c core.quotePath=false ls-files --others --exclude-standard -- "$@"
	} | grep . || die "git lists no new file for $*"
}

check_style() {
	command -v phpcs >/dev/null || die "phpcs is not installed. Run scripts/linters.sh"
	new_files '*.php' | xargs -r -d '\n' phpcs -s --standard=tools/phpcs/Pogod
}

# configuration prints Mago's rules, and where the frameworks are. Laravel's directory has Symfony's components too.
# Those that both have are left out: Mago would take either of two classes with one name.
configuration() {
	local laravel symfony
	laravel=$(scripts/framework.sh laravel)/share/php
	symfony=$(scripts/framework.sh symfony)/share/php
	printf 'extends = "%s"\n[source]\nincludes = [\n' "$PWD/tools/mago/mago.toml"
	printf '  "%s",\n' "$laravel"/{Illuminate,Carbon,Dotenv,Laravel,Monolog,Psr,Ramsey/Uuid,Symfony/Component/Uid} \
		"$laravel/PHPUnit/Framework/Assert.php" "$symfony"/{Cron,Doctrine,Psr/Cache,Symfony}
	printf ']\n'
}

# check_types has Mago read the samples along with the source. It must find the faults that the samples mark, and
# no others. So a Mago that crashes, reads no file or knows no framework does not pass.
check_types() {
	local mago files marked found others
	mago=$(scripts/tool.sh mago)
	work=$(mktemp -d)
	trap 'rm -rf "$work"' EXIT
	configuration >"$work/mago.toml"
	files=$(new_files 'php/src/*.php' 'php/laravel/src/*.php' 'php/symfony/src/*.php')
	mapfile -t files <<<"$files"

	# Only a stub that is analysed replaces Mago's own declaration. The samples make its status a failure in any case.
	"$mago" --config "$work/mago.toml" --colors never analyze --reporting-format emacs "${files[@]}" \
		"$samples"/*.php tools/mago/stubs/*.php >"$work/findings" 2>"$work/log" || true

	# Both become lines of FILE:LINE CODE.
	marked=$(grep -Hn '// finds: ' "$samples"/*.php | sed -E 's|^([^:]+:[0-9]+):.*// finds: |\1 |' | sort)
	found=$(sed -nE "s|^($samples/[^:]+:[0-9]+):[^ ]+ - ([a-z-]+):.*|\1 \2|p" "$work/findings" | sort)
	if [ "$found" != "$marked" ]; then
		cat "$work/log" >&2
		diff <(printf '%s\n' "$marked") <(printf '%s\n' "$found") >&2 || true
		die "Mago has not found the faults that $samples marks, so its other findings prove nothing"
	fi

	others=$(sed "\\|^$samples/|d" "$work/findings" | sort -V)
	[ -z "$others" ] || die "Mago has found faults. php/DESIGN.md says how to answer a false one."$'\n'"$others"
}

git cat-file -e "$last_exempt^{commit}" 2>/dev/null ||
	die "the commit $last_exempt says which PHP files are exempt, and git does not have it here." \
		"Use a clone with the whole history: git fetch --unshallow"
check_style &
style=$!
check_types &
types=$!

status=0
wait "$style" || status=1
wait "$types" || status=1
exit "$status"
