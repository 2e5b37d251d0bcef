#!/usr/bin/env bash
# Installs the linters that come from the system's packages, where they are missing.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

command -v shellcheck >/dev/null || need "lint" shellcheck
if ! command -v phpcs >/dev/null && offered php-codesniffer; then
	need "lint" php-codesniffer
fi
