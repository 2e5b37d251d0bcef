# The node alone, for remote workers. See docs/container.md. scripts/node-image.sh lays out its files.
# No step runs a program, so any machine builds it for any architecture.
FROM scratch
LABEL org.opencontainers.image.title="pogod-node" \
      org.opencontainers.image.description="A durable job queue for PHP: the node alone, for remote workers" \
      org.opencontainers.image.source="https://git.example/pogod"

COPY . /
ENV PATH=/usr/local/bin:/bin \
    POGOD_DATA_DIR=/var/lib/pogod/data \
    POGOD_SHUTDOWN_TIMEOUT=30s \
    TOKEN_ROLE=app

# By number, so that Kubernetes can see that it is not root.
USER 1000:1000
WORKDIR /etc/pogod
VOLUME /var/lib/pogod
EXPOSE 8082

# This asks at the admin socket, which needs neither a token nor TLS. A large log takes a while to apply.
HEALTHCHECK --interval=10s --timeout=5s --start-period=5m \
    CMD ["sh", "-c", "env -u POGOD_TOKEN pogod status --consistent >/dev/null || exit 1"]

# tini reaps what the commands of schedules leave behind. With --insecure the API needs no TLS, but still the token.
ENTRYPOINT ["tini", "-s", "--", "pogod"]
CMD ["serve", "--insecure"]
