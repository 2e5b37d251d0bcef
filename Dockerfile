# pogod with the PHP of the base image, for an application in /app. See docs/container.md.

# Debian 12 or 13, or an image that is made from one. pogod is compiled for the PHP of that distribution.
ARG BASE=docker.io/library/debian:13-slim

FROM ${BASE} AS build
RUN apt-get update && apt-get install --yes --no-install-recommends make ca-certificates
WORKDIR /src

# The compiler and PHP's headers have a layer of their own, which a change of the sources leaves alone.
COPY scripts/php-config.sh scripts/apt.sh scripts/progress.sh scripts/
RUN scripts/php-config.sh --frameworks

COPY . .
ARG VERSION=""
RUN make install DESTDIR=/out PREFIX=/usr/local ${VERSION:+"VERSION=$VERSION"}

FROM ${BASE}
LABEL org.opencontainers.image.title="pogod" \
      org.opencontainers.image.description="One server for the pages, queues, schedules and WebSockets of a PHP application"

# More Debian packages, such as "composer php-redis".
ARG PACKAGES=""
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
      ca-certificates curl tini php-cli libphp-embed \
      php-bcmath php-curl php-gd php-intl php-mbstring php-mysql php-pgsql php-sqlite3 php-xml php-zip ${PACKAGES} \
 && apt-get clean && rm -rf /var/lib/apt/lists/*

COPY --from=build /out/usr/local/ /usr/local/
COPY packaging/container/pogod-health /usr/local/bin/

# Only the command line loads pogo.so: the hosts have the extension built in.
# Debian leaves old sessions to cron, which does not run here. So PHP deletes them itself.
# Any user may create the data directory in the volume, so a container can run as the owner of a bind mount.
RUN ln -s /usr/local/share/pogod/pogo.ini "$(php -r 'echo PHP_CONFIG_FILE_SCAN_DIR;')/30-pogo.ini" \
 && echo 'session.gc_probability = 1' >"$(echo /etc/php/*/embed/conf.d)/30-sessions.ini" \
 && chmod 1777 /var/lib/php/sessions \
 && groupadd --non-unique --gid 1000 pogod \
 && useradd --non-unique --uid 1000 --gid pogod --create-home pogod \
 && install -d -o pogod -g pogod /app \
 && install -d -m 1777 /var/lib/pogod /run/pogod

# The first three override the application's pogod.toml. The last leads every php to the node.
# The container's grace period must be 40 seconds longer than POGOD_SHUTDOWN_TIMEOUT.
ENV POGOD_DATA_DIR=/var/lib/pogod/data \
    POGOD_WEB_LISTEN=0.0.0.0:8080 \
    POGOD_SHUTDOWN_TIMEOUT=30s \
    POGOD_SOCKET=/var/lib/pogod/data/pogod.sock

# By number, so that Kubernetes can see that it is not root.
USER 1000:1000
WORKDIR /app
VOLUME /var/lib/pogod
# With [web] domains, 80 and 443 take the place of 8080.
EXPOSE 8080 80 443

# A large log takes a while to apply, so failures in the first minutes do not count.
HEALTHCHECK --interval=10s --timeout=5s --start-period=5m CMD ["pogod-health"]

# tini reaps orphans, and passes signals to the node alone, which lets its PHP processes finish.
# With -s it also reaps where it is not process 1, as under "docker run --init".
ENTRYPOINT ["tini", "-s", "--"]
CMD ["pogod", "serve"]
