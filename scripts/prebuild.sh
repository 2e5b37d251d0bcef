#!/usr/bin/env bash
# Fills the cache with what later stages of .ci/run would each build or fetch first, while nothing else runs.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")

no_history=3 # see release.sh; the tests that need such a commit are skipped

mapfile -t releases < <(sed -n 's/^\t[A-Za-z]*Release *= "\([0-9a-f]*\)"$/\1/p' "$here/../cluster_test/harness/released.go")
for commit in "${releases[@]}"; do
	"$here/release.sh" "$commit" || [ $? -eq "$no_history" ]
	"$here/release.sh" --php "$commit" || [ $? -eq "$no_history" ]
done

"$here/framework.sh" laravel
"$here/framework.sh" symfony
"$here/framework.sh" symfony forky
"$here/framework.sh" dbal bookworm
"$here/tool.sh" nfpm
"$here/tool.sh" golangci-lint
"$here/test-benchmarks.sh" --compile
