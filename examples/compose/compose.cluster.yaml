# Runs examples/hello on a cluster of three nodes, at http://localhost:8091, 8092 and 8093:
#
#   (umask 077; echo "POGOD_CLUSTER_SECRET=$(openssl rand -hex 32)" >> .env)      once
#   export COMPOSE_FILE=compose.cluster.yaml
#   docker compose up --wait
#   docker compose exec node1 pogod cluster members
#
# A node that lost its volume joins again by itself. If two did, read docs/recovery.md, and recover the third:
#
#   docker compose stop node3
#   docker compose run --rm node3 pogod cluster recover --yes
#   docker compose start node3
#
# Checked with "docker compose config", but not run in Docker. Only imitated, with cluster.toml, by processes in
# network namespaces: the first start, a restart with swapped addresses, and one and two lost volumes.
name: pogod-cluster

# No depends_on between the nodes: at the first start, none is healthy until all three run.
x-node: &node
  build: ../..
  environment:
    POGOD_CLUSTER_SECRET: ${POGOD_CLUSTER_SECRET:?put it into .env, as the top of compose.cluster.yaml shows}
    POGOD_SHUTDOWN_TIMEOUT: 30s
  configs:
    - {source: pogod, target: /app/pogod.toml}
  # shutdown_timeout, and 40 seconds in which the node gives back what has not finished.
  stop_grace_period: 70s
  restart: unless-stopped

# The host name is the node's name. It must stay, because a wiped node replaces the voter of its name.
services:
  node1:
    <<: *node
    hostname: node1
    ports: ["127.0.0.1:8091:8080"]
    volumes: ["../hello:/app", "node1:/var/lib/pogod"]
  node2:
    <<: *node
    hostname: node2
    ports: ["127.0.0.1:8092:8080"]
    volumes: ["../hello:/app", "node2:/var/lib/pogod"]
  node3:
    <<: *node
    hostname: node3
    ports: ["127.0.0.1:8093:8080"]
    volumes: ["../hello:/app", "node3:/var/lib/pogod"]

configs:
  pogod:
    file: cluster.toml

volumes:
  node1:
  node2:
  node3:
