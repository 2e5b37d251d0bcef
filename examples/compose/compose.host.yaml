# Lets PHP outside the container push, at http://127.0.0.1:8082 with a token. See docs/container.md.
#
#   docker compose -f compose.yaml -f compose.host.yaml up
services:
  app:
    # A published port cannot reach the container's loopback. --insecure allows the other address without TLS.
    command: [pogod, serve, --insecure]
    environment:
      POGOD_ADMIN_LISTEN: 0.0.0.0:8082
    ports:
      - "127.0.0.1:8082:8082" # keep 127.0.0.1: the token is not encrypted
