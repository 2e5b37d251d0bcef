#!/bin/sh
# Writes a new token and its hash to .env, which Compose and Kustomize read. It replaces no file.
set -euC
cd "$(dirname "$0")"
umask 077

token=pogod_$(openssl rand -hex 32)
digest=$(printf %s "$token" | openssl dgst -sha256 -r)
printf 'TOKEN=%s\nTOKEN_HASH=sha256:%s\n' "$token" "${digest%% *}" >.env
