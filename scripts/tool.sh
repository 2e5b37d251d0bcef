#!/usr/bin/env bash
# Prints the path of a development tool, built once at a pinned version and kept in the cache:
#
#   scripts/tool.sh golangci-lint | gofumpt | benchstat | govulncheck | nfpm | actionlint | gotestsum | mago
#
# A go.mod in tools/ pins each of the tools that are written in Go.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"

# Some have a go.mod of their own, so that their libraries do not change those of the linter.
pins=tools
case ${1:-} in
golangci-lint) module=github.com/golangci/golangci-lint/v2 command=/cmd/golangci-lint expected="2 to 4 minutes" ;;
gofumpt) module=mvdan.cc/gofumpt command="" expected="a few seconds" ;;
benchstat) module=golang.org/x/perf command=/cmd/benchstat expected="a few seconds" ;;
govulncheck) module=golang.org/x/vuln command=/cmd/govulncheck expected="about 20 s" ;;
nfpm) module=github.com/goreleaser/nfpm/v2 command=/cmd/nfpm expected="about 30 s" pins=tools/nfpm ;;
actionlint) module=github.com/rhysd/actionlint command=/cmd/actionlint expected="about 10 s" pins=tools/actionlint ;;
gotestsum) module=gotest.tools/gotestsum command="" expected="a few seconds" pins=tools/gotestsum ;;
mago) exec "$here/mago.sh" ;;
*) die "usage: scripts/tool.sh golangci-lint | gofumpt | benchstat | govulncheck | nfpm | actionlint | gotestsum | mago" ;;
esac

cd "$(dirname "$here")/$pins"
PATH=$("$here/go.sh"):$PATH
cache=$(cache_dir)
version=$(go list -m -f '{{.Version}}' "$module")
tool=$cache/$1-$version-$(go env GOVERSION)
if [ ! -x "$tool" ]; then
	mkdir -p "$cache"
	hold_lock "$cache/tool-$1.lock" "$1"
fi
if [ ! -x "$tool" ]; then
	say "Building $1 $version ($expected on two cores, once; it is kept in $cache)"
	begin "$1" env CGO_ENABLED=0 go build -o "$tool.new" "$module$command"
	finish
	mv "$tool.new" "$tool"
fi
printf '%s\n' "$tool"
