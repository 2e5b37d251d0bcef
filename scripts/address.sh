#!/usr/bin/env bash
# Prints the address of pogod's repository, or writes a new one into every file that names it:
#
#   scripts/address.sh
#   scripts/address.sh https://github.com/shop/pogod
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh

address=https://git.example/pogod

if [ $# -eq 0 ]; then
	printf '%s\n' "$address"
	exit
fi

# What a git host offers for cloning becomes the address of its pages.
new=$(sed -E -e 's,^ssh://git@([^:/]+)(:[0-9]+)?/,https://\1/,' -e 's,^git@([^:/]+):,https://\1/,' \
	-e 's,/+$,,' -e 's,\.git$,,' <<<"$1")
[[ $# -eq 1 && $new =~ ^https://[A-Za-z0-9.-]+(:[0-9]+)?(/[A-Za-z0-9._~-]+)+$ ]] ||
	die "\"$*\" is no address of a repository. Write it as https://HOST/OWNER/NAME"

# The end of the address counts, so that one which begins with the old one is left alone. With "-php", it is the
# address of the Composer package's repository.
old="${address//./\\.}((-php)?(\.git)?([^A-Za-z0-9._~/-]|\.?\s|\.?$))"
mapfile -d '' files < <(git grep -lzE "$old")
[ ${#files[@]} -gt 0 ] || die "git finds no file that names $address. Run this in a clone"

sed -i -E -e "\,$old,s, +# a placeholder: [a-z ]*,," -e "s,$old,$new\1,g" "${files[@]}"
say "Wrote $new into: ${files[*]}"
