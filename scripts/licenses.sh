#!/usr/bin/env bash
# Prints the licences and notices of all that is in pogod and pogod-host: Go, each module with its C code, and the
# libraries of the dashboard. It fails for a module without one. PHP is not among them, since its library is loaded
# from the system.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/.."
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

# packages prints "MODULE@VERSION|its directory|the package's directory" for each package of another project.
packages() {
	local format='{{with .Module}}{{if not .Main}}{{.Path}}@{{.Version}}|{{.Dir}}|{{$.Dir}}{{end}}{{end}}'
	"$here/env.sh" go list -buildvcs=false -deps -f "$format" .
	"$here/env.sh" --php go list -buildvcs=false -deps -f "$format" ./phpext/pogod-host
}

show() { # TITLE FILE
	printf '======== %s\n\n%s\n\n' "$1" "$(<"$2")"
}

# Debian's Go has its licence among the documents of its package.
goroot=$("$here/env.sh" go env GOROOT)
for file in "$goroot/LICENSE" "$goroot"/../../share/doc/golang-"${goroot##*/go-}"-{go,src}/copyright ""; do
	[ ! -f "$file" ] || break
done
[ -n "$file" ] || die "the Go in $goroot has no licence file"
show "Go" "$file"

# A directory between a package and the root of its module may have a licence of its own.
declare -A seen=() licensed=()
list=$(packages | LC_ALL=C sort -u)
shopt -s nullglob nocaseglob
while IFS='|' read -r module root dir; do
	while [[ $dir == "$root"* && -z ${seen[$dir]:-} ]]; do
		seen[$dir]=yes
		for file in "$dir"/{licen[cs]e,copying,notice,patents}*; do
			[[ -f $file && $file != *.go ]] || continue
			show "$module${file#"$root"}" "$file"
			licensed[$module]=yes
		done
		dir=${dir%/*}
	done
	[ -n "${licensed[$module]:-}" ] || die "the module $module has no licence file"
done <<<"$list"

cat server/admin/dashboard/files/licenses.txt
