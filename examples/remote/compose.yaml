# A node without PHP, and remote workers under "pogod work" on the official PHP image. See docs/remote-workers.md.
#
#   ./make-token.sh      once
#   docker compose up --detach
#   docker compose exec node pogod queue push default Ada
#   docker compose logs worker
#
# Checked with "docker compose config". The node and the workers were run as plain processes, but not in Docker.
name: pogod-remote

services:
  node:
    build: {context: ../.., dockerfile: examples/remote/Dockerfile, target: node}
    command: [serve, --insecure]
    environment:
      TOKEN_HASH: ${TOKEN_HASH:?run ./make-token.sh}
    ports:
      - "127.0.0.1:8082:8082" # keep 127.0.0.1: the token is not encrypted
    volumes:
      - ./pogod.toml:/etc/pogod/pogod.toml:ro
      - data:/var/lib/pogod
    restart: unless-stopped

  # The image has the supervisor's command, which runs from 1 to 4 workers, and its health check.
  worker:
    build: {context: ../.., dockerfile: examples/remote/Dockerfile, target: worker}
    environment:
      POGOD_URL: http://node:8082
      POGOD_TOKEN: ${TOKEN:?run ./make-token.sh}
    depends_on: [node] # so the node stops last, and takes the acks of the last jobs
    stop_grace_period: 150s # 10 seconds or more above the image's --stop-timeout
    restart: unless-stopped

volumes:
  data:
