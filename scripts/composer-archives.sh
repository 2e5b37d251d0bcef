#!/usr/bin/env bash
# Makes the archives pogod/pogod and pogod/laravel, for a Composer repository of the type "artifact":
#
#   scripts/composer-archives.sh VERSION DIR
#
# Composer opens every archive in such a directory, so give them one of their own. Each of the two works alone:
# pogod/pogod has all the PHP, as from git.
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

# pack PACKAGE SOURCE archives $work/PACKAGE, with the composer.json of the directory SOURCE.
pack() {
	local file=$out/pogod-$1-$name.tar.gz
	cp LICENSE "$work/$1/"
	sed "1a\\    \"version\": \"$version\"," "$2/composer.json" >"$work/$1/composer.json"

	tar --create --directory "$work" --format ustar --sort name --mtime "@$date" \
		--owner 0 --group 0 --numeric-owner --mode u=rwX,go=rX "$1" | gzip --no-name >"$file"
	printf '%s\n' "$file"
}

scripts/composer-tree.sh "$work/pogod"
pack pogod .

mkdir "$work/laravel"
cp -r php/laravel/{src,stubs} "$work/laravel/"
cp -r php/src "$work/laravel/client" # where Pogod\Laravel\SharedCode looks for it
pack laravel php/laravel
