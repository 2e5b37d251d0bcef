//go:build php

/* The instances of pogod@.service. Each has a link NAME.app to the directory of its application.
 *
 * The links are kept outside the applications, so a deployment cannot delete one, and a copy of an
 * application does not inherit its node. server/cli/local and php/src/Http have the same rule. */
#include "base.h"

#include "instance.h"

#include <dirent.h>
#include <pwd.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#ifndef POGO_INSTANCES
#define POGO_INSTANCES "/etc/pogod/instances"
#endif
#ifndef POGO_RUN
#define POGO_RUN "/run"
#endif

#define USER_PREFIX "pogod-"
#define LINK_SUFFIX ".app"

/* Writes the name of the instance that a file in POGO_INSTANCES is the link of. */
static bool name_of_link(const char *file, char name[NAME_MAX + 1]) {
  const char *suffix = strrchr(file, '.');
  if (!suffix || *file == '.' || strcmp(suffix, LINK_SUFFIX)) return false;

  snprintf(name, NAME_MAX + 1, "%.*s", (int)(suffix - file), file);
  return true;
}

/* Returns the length of the directory that an instance's link leads to, if path is in it, or else 0. */
static size_t depth_in(const char *name, const char *path) {
  char link[MAXPATHLEN], app[MAXPATHLEN];
  snprintf(link, sizeof link, POGO_INSTANCES "/%s" LINK_SUFFIX, name);
  if (!realpath(link, app)) return 0;

  size_t length = strlen(app);
  bool is_inside = !strncmp(path, app, length) && (path[length] == '/' || !path[length]);
  return is_inside ? length : 0;
}

bool pogo_instance_at(const char *path, char name[NAME_MAX + 1]) {
  DIR *links = opendir(POGO_INSTANCES);
  if (!links) return false;

  char real[MAXPATHLEN], other[NAME_MAX + 1];
  if (realpath(path, real)) path = real;

  /* Where one application lies inside another, the inner one counts. */
  size_t deepest = 0;
  for (struct dirent *entry; (entry = readdir(links));) {
    size_t depth = name_of_link(entry->d_name, other) ? depth_in(other, path) : 0;
    if (depth > deepest) {
      deepest = depth;
      strlcpy(name, other, NAME_MAX + 1);
    }
  }
  closedir(links);
  return deepest > 0;
}

bool pogo_instance_of_user(char name[NAME_MAX + 1]) {
  if (access(POGO_INSTANCES, F_OK)) return false; /* most machines need not look up the user */

  char room[4096], link[MAXPATHLEN];
  struct passwd entry, *user = NULL;
  getpwuid_r(geteuid(), &entry, room, sizeof room, &user);
  if (!user || strncmp(user->pw_name, ZEND_STRL(USER_PREFIX))) return false;

  struct stat st;
  strlcpy(name, user->pw_name + strlen(USER_PREFIX), NAME_MAX + 1);
  snprintf(link, sizeof link, POGO_INSTANCES "/%s" LINK_SUFFIX, name);
  return !lstat(link, &st);
}

bool pogo_instance_of_socket(const char *socket, char name[NAME_MAX + 1]) {
  const char start[] = POGO_RUN "/" USER_PREFIX;
  if (strncmp(socket, ZEND_STRL(start))) return false;

  const char *rest = socket + strlen(start);
  snprintf(name, NAME_MAX + 1, "%.*s", (int)strcspn(rest, "/"), rest);
  return true;
}

void pogo_instance_socket(const char *name, char *path, size_t cap) {
  snprintf(path, cap, POGO_RUN "/" USER_PREFIX "%s/pogod.sock", name);
}
