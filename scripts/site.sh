#!/usr/bin/env bash
# Builds the manual as a website with search, which needs neither a network nor a web server:
#
#   scripts/site.sh DIRECTORY      an earlier site there is replaced
#   scripts/site.sh --install      only installs what that needs
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

lay_out() {
	cp -R docs/site/. "$work"
	cp server/admin/dashboard/src/icon.svg "$work/theme"
	"$here/manual.sh" "$work/pages"

	# Behind its language, a block of code may name its file, or say how a test runs it. MkDocs knows neither.
	find "$work/pages" -name '*.md' -exec sed -i -E -e 's/^(```\w+) (\S+\.\w+)$/\1 title="\2"/' \
		-e 's/^(```\w+) \w+$/\1/' {} +

	# The site opens at the manual's index, so the repository's README needs another name.
	mv "$work/pages"/{README,about}.md
	sed -i 's,](\.\./README\.md,](../about.md,' "$work/pages"/docs/*.md
}

# tune_search makes a typed question find the heading that asks it. The API's documents are left out, because a name
# such as RunDetail would win for "run". The headings of the PHP references, such as Steps, would win too, so they count
# only as text. From its version 9 on, the theme also lets words such as "my" and "not" count, and lets a heading weigh
# as much as a page's title.
tune_search() {
	local index=$work/site/search/search_index.json
	jq --compact-output '
		del(.docs[] | select(.location | contains("/api.html#")) | select(.title | test("^\\w+$")))
		| (.docs[] | select(.location | test("/reference/(php|laravel|symfony)[.]html#(?!the-(laravel|symfony)-|php-|pogo_)")))
			|= . + {title: "Reference", text: "\(.title): \(.text)"}
		| .config.pipeline = []
		| (.docs[] | select(.location | contains("#")) | .boost) = 2' "$index" >"$work/index"
	mv "$work/index" "$index"
}

# offline_search prints the script that docs/site/theme/search.js loads.
offline_search() {
	printf 'var __index = %s;\n' "$(<"$work/site/search/search_index.json")"
	printf 'var __worker = %s;\n' "$(jq --raw-input --slurp . "$work"/site/assets/javascripts/workers/search.*.js)"
}

[ $# -eq 1 ] || die "usage: scripts/site.sh DIRECTORY | --install"
need "the site" mkdocs mkdocs-material jq
[ "$1" != --install ] || exit 0

out=$1
[[ ! -e $out || -e $out/search/search_index.js || -z $(ls -A "$out") ]] || die "$out has other files than a site"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

lay_out
/usr/bin/mkdocs build --strict --config-file "$work/mkdocs.yml"

printf '<!doctype html><meta http-equiv="refresh" content="0; url=%s"><a href="%s">The manual</a>\n' \
	docs/index.html docs/index.html >"$work/site/index.html"
tune_search
offline_search >"$work/site/search/search_index.js"

rm -rf "$out"
mkdir -p "$(dirname "$out")"
mv "$work/site" "$out"
say "Built the manual. Open $out/index.html"
