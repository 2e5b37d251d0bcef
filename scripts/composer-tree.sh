#!/usr/bin/env bash
# Writes the files of the Composer package pogod/pogod, as its own repository and its archive have them:
#
#   scripts/composer-tree.sh DIRECTORY      which must be new or empty
#
# The files have the same paths as in a checkout, because applications name some of them.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

[ $# -eq 1 ] || die "usage: scripts/composer-tree.sh DIRECTORY"
out=$(realpath --canonicalize-missing -- "$1")
[[ ! -e $out || -z $(ls -A "$out") ]] || die "$1 is not empty"

mkdir -p "$out"
cd "$here/.."
cp -R --parents composer.json LICENSE php/{src,stubs} php/laravel/{src,stubs} php/symfony/{src,config} "$out"
cp packaging/composer/README.md "$out"
