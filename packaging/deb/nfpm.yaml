# The Debian package. scripts/dist.sh sets the variables, and runs nfpm in a directory with usr/ and the scripts.
name: pogod
version: ${DEB_VERSION}
version_schema: none
arch: ${ARCH}
maintainer: ${MAINTAINER}
homepage: https://git.example/pogod
section: httpd
priority: optional
description: |-
  server for PHP applications, with a durable job queue
  pogod serves the pages of a PHP application, keeps its job queue, runs its
  workers and scheduled jobs, and holds the WebSockets of browsers. It runs as
  one node, or as a cluster of three.

depends:
  # Before phpapi, for which apt could otherwise choose Apache's module.
  - libphp${PHP}-embed
  - php${PHP}-cli
  - phpapi-${PHP_API}
  - php-common
  - libc6 (>= ${LIBC})
  - adduser
# What Laravel and Symfony cannot start without, and what Composer needs for a directory of archives.
recommends:
  - php${PHP}-mbstring
  - php${PHP}-xml
  - php${PHP}-zip

contents:
  - { src: usr, dst: /usr, type: tree }
  # pogod.toml is no file of the package, or an upgrade would replace an unedited one. postinst writes it, once.
  - { dst: /etc/pogod, type: dir, file_info: { mode: 0755 } }
  - { src: usr/share/pogod/pogo.ini, dst: "/etc/php/${PHP}/mods-available/pogo.ini", type: config, expand: true }

scripts:
  postinstall: postinst
  preremove: prerm
  postremove: postrm
