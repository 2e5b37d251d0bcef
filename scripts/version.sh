#!/usr/bin/env bash
# Prints the version of these sources. A later commit has a higher one, as dpkg compares them.
#
#   1.2.0                              at the tag v1.2.0
#   1.2.0+20270105093000.g1a2b3c4      after it: the time of the commit in UTC, and the commit; ".dirty" with changes
#   0.7.0+20270105093000.g1a2b3c4      without a tag: it continues from the last release
#   0.7.0+20270105093000               without git: the time of the newest source file
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
export GIT_OPTIONAL_LOCKS=0 # under sudo, git would leave an index that belongs to root

# A copy of the repository may have no tags, so the sources name their last release. Raise this after each release.
last_release=0.7.0

stamp() { date -u -d "@$1" +%Y%m%d%H%M%S; }

# A repository further up is that of another project.
if [ ! -e .git ] || ! commit=$(git rev-parse --short=7 HEAD 2>/dev/null); then
	newest=$(find . -type f \( -name '*.go' -o -name '*.[ch]' -o -name go.mod \) -printf '%Ts\n' | sort -n | tail -n 1)
	printf '%s+%s\n' "$last_release" "$(stamp "$newest")"
	exit
fi

# The highest of the last release and the tags that look like a version: v1.2.0-rc1 comes before v1.2.0.
tags=$(git tag --merged HEAD)
highest=$(printf '%s\n' "$last_release" "$tags" |
	grep -E '^v?[0-9]+\.[0-9]+(\.[0-9]+)?(-[0-9A-Za-z.]+)?$' |
	awk '{ key = $0; sub(/^v/, "", key); sub(/-/, "~", key); print key, $0 }' | sort -V | tail -n 1 | cut -d ' ' -f 2)
version=${highest#v}
tagged=$(git rev-parse --verify --quiet "refs/tags/$highest^{commit}" || true)
dirty=$(git status --porcelain --untracked-files=no)

if [[ -n $dirty || $tagged != $(git rev-parse HEAD) ]]; then
	version+=+$(stamp "$(git log -1 --no-show-signature --format=%ct)").g$commit${dirty:+.dirty}
fi
printf '%s\n' "$version"
