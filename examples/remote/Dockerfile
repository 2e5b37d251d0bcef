# Two images, both built from the top of the checkout:
#
#   docker build -f Dockerfile --target node -t pogod-node ../..
#   docker build -f Dockerfile --target worker -t hello-worker ../..

FROM docker.io/library/golang:1.27 AS build
WORKDIR /src
COPY . .
RUN make node

# The node alone, without PHP. It reads /etc/pogod/pogod.toml.
FROM docker.io/library/debian:13-slim AS node
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /src/bin/node/pogod /usr/local/bin/
RUN install -d -o 1000 -g 1000 /var/lib/pogod
ENV POGOD_DATA_DIR=/var/lib/pogod/data
WORKDIR /etc/pogod
USER 1000:1000
ENTRYPOINT ["pogod"]
CMD ["serve"]

# The official PHP, with "pogod work" as process 1. With pcntl, a worker ends a job at its time-out by itself. Without,
# the supervisor kills it 10 seconds later.
FROM docker.io/library/php:8.4-cli AS worker
RUN docker-php-ext-install pcntl
COPY --from=build /src/bin/node/pogod /usr/local/bin/
# Put your application here. Its command may be "php artisan queue:work", or "php bin/console messenger:consume async".
WORKDIR /app
COPY php/src php/src
COPY examples/remote/worker.php examples/remote/
USER 1000:1000
HEALTHCHECK --timeout=10s CMD ["pogod", "work", "--check"]
# --stop-timeout must be above the longest job, and 10 seconds or more below the container's grace period.
CMD ["pogod", "work", "--max-processes", "4", "--stop-timeout", "135s", "--", "php", "examples/remote/worker.php"]
