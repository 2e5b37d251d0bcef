# Two images, both built from the top of the checkout:
#
#   docker build -f Dockerfile --target node -t pogod-node ../..
#   docker build -f Dockerfile --target worker -t hello-worker ../..

FROM docker.io/library/golang:1.26 AS build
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

# The official PHP. Without pcntl, a worker could neither end a job at its time-out, nor stop between two jobs.
FROM docker.io/library/php:8.4-cli AS worker
RUN docker-php-ext-install pcntl
# Put your application here. Its command may be "php artisan queue:work", or "php bin/console messenger:consume async".
WORKDIR /app
COPY php/src php/src
COPY examples/remote/worker.php examples/remote/
USER 1000:1000
CMD ["php", "examples/remote/worker.php"]
