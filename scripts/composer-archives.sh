#!/usr/bin/env bash
# Makes the archive of pogod/pogod, for a Composer repository of the type "artifact":
#
#   scripts/composer-archives.sh VERSION DIR
#
# Composer opens every archive in such a directory, so give it one of its own.
set -euo pipefail

if [ $# -ne 2 ] || [[ ! $1 =~ ^[0-9A-Za-z][0-9A-Za-z.+~-]*$ ]]; then
	echo "usage: $0 VERSION DIR, as in: $0 1.2.0 dist/composer" >&2
	exit 2
fi
mkdir -p -- "$2"
out=$(cd -- "$2" && pwd)
cd "$(dirname "${BASH_SOURCE[0]}")/.."

name=${1//[~+]/-}
[[ $name =~ ^v[0-9] ]] && name=${name#v}

# Composer knows releases and their candidates, and ignores what follows a "+". So the time of an untagged build
# becomes one more number: 0.3.0.20270105093000-dev comes after 0.3.0, and before 0.3.1. Any other version has to be
# the name of a branch.
release='^([0-9]+\.[0-9]+)(\.[0-9]+)?(-(alpha|beta|rc)\.?[0-9]*)?'
if [[ $name =~ $release$ ]]; then
	version=$name
elif [[ $name =~ $release-([0-9]{14})(\.|$) ]]; then
	version=${BASH_REMATCH[1]}${BASH_REMATCH[2]:-.0}${BASH_REMATCH[3]}.${BASH_REMATCH[5]}-dev
else
	version=dev-$name
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
date=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || date +%s)}

scripts/composer-tree.sh "$work/pogod"
sed -i "1a\\    \"version\": \"$version\"," "$work/pogod/composer.json"

file=$out/pogod-pogod-$name.tar.gz
tar --create --directory "$work" --format ustar --sort name --mtime "@$date" \
	--owner 0 --group 0 --numeric-owner --mode u=rwX,go=rX pogod | gzip --no-name >"$file"
printf '%s\n' "$file"
