# Runs examples/hello at http://localhost:8080:
#
#   docker compose up
#   APP=~/shop docker compose -p shop up      another application, with a volume of its own
#
# To keep this file in your application, set context to pogod's git URL, and mount "." at /app. See docs/container.md.
services:
  app:
    build:
      context: ../..
      args:
        PACKAGES: composer unzip # Debian's packages; add extensions here, such as php-redis
    # On Linux, the owner of the application's files: id -u and id -g.
    user: "${APP_UID:-1000}:${APP_GID:-1000}"
    ports:
      - "127.0.0.1:8080:8080" # pages and WebSockets; "8080:8080" lets other machines in
    volumes:
      - "${APP:-../hello}:/app"
      - data:/var/lib/pogod
    environment:
      POGOD_SHUTDOWN_TIMEOUT: 30s
      COMPOSER_HOME: /tmp/composer # a user other than 1000 has no home
    # shutdown_timeout, and 40 seconds in which the node gives back what has not finished.
    stop_grace_period: 70s
    restart: unless-stopped

volumes:
  data:
