#!/usr/bin/env bash
# Times all features through each interface, small and large, beside their peers. docs/benchmarks.md has the method,
# and php/tests/Features/scenes the rows. It needs make build.
#
#   scripts/bench-features.sh                       all rows, with a new seed
#   SEED=7 scripts/bench-features.sh                the sizes of that seed
#   ONLY='HTTP: Cache' scripts/bench-features.sh    the rows whose titles match
#   SCALE=10 scripts/bench-features.sh              200,000 failed jobs, and 1,000 queues
#   SCALE=0 scripts/bench-features.sh               each row for a moment; the figures mean nothing
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/progress.sh
. scripts/progress.sh
# shellcheck source=scripts/apt.sh
. scripts/apt.sh
# shellcheck source=scripts/quick-php.sh
. scripts/quick-php.sh

[ -n "${PHP_CONFIG:-}" ] || need "the benchmarks" php-redis
DISTRIBUTION=$(scripts/framework.sh laravel)
SYMFONY=$(scripts/framework.sh symfony)
FPM_BIN=${FPM_BIN:-$(echo "$(scripts/fpm.sh)"/usr/sbin/php-fpm*)}
PATH=$PWD/bin:$PATH:$(scripts/databases.sh)/usr/bin
SCRATCH=$(mktemp -d)
trap 'rm -rf "$SCRATCH"' EXIT
export DISTRIBUTION SYMFONY FPM_BIN SCRATCH POGOD_SOCKET=$SCRATCH/pogod.sock
unset POGOD_URL POGOD_TOKEN POGOD_TOKEN_FILE POGOD_ADMIN_CA APP_ENV APP_DEBUG

quick_php "$SCRATCH/php" "$SCRATCH/changing" apcu bcmath curl pdo_mysql pdo_pgsql zip
sed -i '/^extension *=.*pogo/d' "$SCRATCH/php/conf.d/all.ini" # `pogod php` loads it by itself
echo 'opcache.file_update_protection = 0' >>"$SCRATCH/php/conf.d/all.ini" # Symfony's container is new
SEED=${SEED:-$((SRANDOM % 99999 + 1))} pogod php php/tests/Features/run.php
