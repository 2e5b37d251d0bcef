#!/usr/bin/env bash
# Commits the Composer package to its own repository, and tags it there:
#
#   scripts/composer-publish.sh 1.2.0 https://git.example/pogod-php
#
# The highest version goes onto the branch main. A lower one gets only its tag, on top of the version before it.
# A second run changes nothing, and a tag is never moved.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

# versions prints the repository's tags and the new one, in order: v1.2.0-rc1 comes before v1.2.0.
versions() {
	{ git tag --list 'v[0-9]*' && echo "$tag"; } | tr - '~' | sort -V | tr '~' -
}

# resolve NAME prints the id of a git object, or nothing.
resolve() { git rev-parse --verify --quiet "$1" || true; }

[ $# -eq 2 ] || die "usage: scripts/composer-publish.sh VERSION URL"
tag=v${1#v} url=$2
[[ $tag =~ ^v[0-9]+\.[0-9]+(\.[0-9]+)?(-(alpha|beta|rc)\.?[0-9]*)?$ ]] ||
	die "$tag is no tag for Composer's package. Write the version as 1.2.0 or 1.2.0-rc1"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
"$here/composer-tree.sh" "$work/tree"
git clone --quiet --bare -- "$url" "$work/git" || die "cannot read $url. Create that repository, and give git access"
export GIT_DIR=$work/git
[ -z "$(resolve main:go.mod)" ] || die "$url has the server. The package needs a repository of its own"

git -C "$work/tree" --work-tree . add --all --force
tree=$(git write-tree)
published=$(resolve "refs/tags/$tag^{tree}")
if [ -n "$published" ]; then
	[ "$published" = "$tree" ] || die "$url already has $tag, with other files. Release a new version"
	say "$url already has $tag"
	exit
fi

refs=("refs/tags/$tag")
if [ "$(versions | tail -n 1)" = "$tag" ]; then
	parent=$(resolve refs/heads/main)
	refs+=(refs/heads/main)
else
	before=$(versions | grep -Fx -B 1 "$tag" | sed '$d')
	parent=$(resolve "refs/tags/$before^{commit}")
fi

commit=$(git -c "user.name=${DEBFULLNAME:-The pogod authors}" -c "user.email=${DEBEMAIL:-pogod@example.org}" \
	commit-tree ${parent:+-p "$parent"} -m "Release ${tag#v}" "$tree")
git push --quiet --atomic origin "${refs[@]/#/$commit:}"
say "Published $tag at $url"
