#!/usr/bin/env bash
# Copies the manual's Markdown, and the examples that it links to, into a directory. It needs no compiler.
#
#   scripts/manual.sh DIRECTORY
#
# The files have the same paths as in a checkout, so a message that names docs/moving.md holds there too.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
umask 022

out=$1
address=$(scripts/address.sh)

files() {
	printf '%s\n' README.md SECURITY.md CONTRIBUTING.md
	find docs -type f \( -name '*.md' -o -name '*.png' -o -name '*.svg' -o -name openapi.yaml \)
}

# links PAGE prints the files that a page links to, as it writes them.
links() {
	{ grep -oP '\]\(\K[\w./-]+(?=[#)])' "$1" || true; } | sort -u
}

# copy_example DIRECTORY takes only the kinds of file that examples have: one that has run leaves its secrets there.
copy_example() {
	find "$1" -maxdepth 1 -regextype posix-extended -regex '.*(/Dockerfile|\.(cfg|conf|mjs|php|service|sh|toml|ya?ml))' \
		-exec cp --parents --no-preserve=mode --target-directory "$out" {} +
}

# follow PAGE LINK copies the example that a link names. Any other file is among the sources, so its link is changed to
# lead to the repository.
follow() {
	local target
	target=$(realpath --canonicalize-missing --relative-to . "$(dirname "$1")/$2")
	if [[ $target == examples/* && -f $target ]]; then
		copy_example "${target%/*}"
	else
		sed -i -E "s,\]\(${2//./\\.}([#)]),]($address/blob/main/$target\1,g" "$out/$1"
	fi
}

mkdir -p "$out"
files | xargs cp --parents --no-preserve=mode --target-directory "$out"

for page in $(files | grep '\.md$'); do
	for link in $(links "$page"); do
		[ -e "$out/$(dirname "$page")/$link" ] || follow "$page" "$link"
	done
done
