//go:build php

/* Which node a PHP talks to. The first of these counts:
 *
 *   1. in a PHP host, its node
 *   2. the instance whose application has the script, or else the working directory
 *   3. the setting pogo.socket
 *   4. the variable POGOD_SOCKET
 *   5. the nearest storage/.pogod or .pogod, from the working directory upwards, then from the script upwards
 *   6. the instance whose user runs PHP
 *   7. the machine's node
 *
 * If 3 or 4 names another node than 2, PHP talks to neither: the setting may be meant for another
 * application, or be meant to keep a test's jobs away from this one's node.
 *
 * A directory .pogod counts even if its node is stopped, so that the jobs of a project in
 * development never go to the machine's node. */
#include "base.h"

#include "instance.h"
#include "locate.h"
#include "process.h"

#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#ifndef POGO_MACHINE_SOCKET
#define POGO_MACHINE_SOCKET "/run/pogod/pogod.sock"
#endif

/* Removes the last part of an absolute path; the root is "". False: it was the root. */
static bool go_up(char *path) {
  char *slash = strrchr(path, '/');
  if (slash) *slash = 0;
  return slash != NULL;
}

/* Looks for a data directory in dir, and keeps the path of its socket for this request. */
static bool data_in(const char *dir, const char *name) {
  char data[MAXPATHLEN];
  struct stat st;
  if (snprintf(data, sizeof data, "%s/%s", dir, name) >= (int)sizeof data || stat(data, &st) || !S_ISDIR(st.st_mode)) {
    return false;
  }
  snprintf(POGO_G(project_socket), sizeof POGO_G(project_socket), "%s/pogod.sock", data);
  return true;
}

static bool project_in(const char *dir) { return data_in(dir, "storage/.pogod") || data_in(dir, ".pogod"); }

/* Looks in the directories above path, which it overwrites. It skips those that users share, which
 * are sticky and writable by all: any user could collect the jobs of others with a /tmp/.pogod.
 * Mode 777 alone is common for projects, and whoever can write there can replace the scripts too. */
static bool project_above(char *path) {
  const mode_t shared = S_ISVTX | S_IWOTH;
  struct stat st;
  while (go_up(path)) {
    if (!stat(*path ? path : "/", &st) && (st.st_mode & shared) != shared && project_in(path)) {
      return true;
    }
  }
  return false;
}

/* Returns the socket of the project, or "". A script that leaves its project by chdir() keeps it. */
static const char *project_socket(void) {
  char path[MAXPATHLEN];
  const char *script = SG(request_info).path_translated;
  bool found = VCWD_GETCWD(path, sizeof path) && (project_in(path) || project_above(path));
  if (!found && script && *script == '/' && strlcpy(path, script, sizeof path) < sizeof path) {
    project_above(path);
  }
  return POGO_G(project_socket);
}

/* Writes the socket that a setting or a variable names, or "". */
static void named_socket(char *path, size_t cap) {
  char *of_request = NULL; /* a fastcgi_param */
  const char *p = INI_STR("pogo.socket");
  if (!p || !*p) p = of_request = sapi_getenv(ZEND_STRL("POGOD_SOCKET"));
  if (!p || !*p) p = getenv("POGOD_SOCKET");

  strlcpy(path, p ? p : "", cap);
  if (of_request) efree(of_request);
}

/* Finds the instance of the application. The script comes first, since a user who works on two
 * applications may start the script of one in the directory of the other. */
static bool own_instance(char name[NAME_MAX + 1]) {
  char here[MAXPATHLEN];
  const char *script = SG(request_info).path_translated;
  return (script && *script == '/' && pogo_instance_at(script, name)) ||
         (VCWD_GETCWD(here, sizeof here) && pogo_instance_at(here, name));
}

static bool same_file(const char *a, const char *b) {
  struct stat of_a, of_b;
  if (!strcmp(a, b)) return true;
  return !stat(a, &of_a) && !stat(b, &of_b) && of_a.st_dev == of_b.st_dev && of_a.st_ino == of_b.st_ino;
}

void pogo_socket_path(char *path, size_t cap) {
  const char *of_host = pogo_host_socket();
  if (of_host && *of_host) {
    strlcpy(path, of_host, cap);
    return;
  }

  char instance[NAME_MAX + 1];
  named_socket(path, cap);
  if (own_instance(instance)) {
    char *own = POGO_G(project_socket); /* so a script that leaves its application keeps the node */
    pogo_instance_socket(instance, own, sizeof POGO_G(project_socket));
    strlcpy(path, !*path || same_file(path, own) ? own : "", cap);
    return;
  }

  if (!*path) strlcpy(path, project_socket(), cap);
  if (!*path && pogo_instance_of_user(instance)) pogo_instance_socket(instance, path, cap);
  if (!*path) strlcpy(path, POGO_MACHINE_SOCKET, cap);
}

void pogo_socket_conflict(char *why, size_t cap) {
  char named[128];
  named_socket(named, sizeof named);
  snprintf(why, cap, "this application has its own node at %.128s, but pogo.socket or POGOD_SOCKET names %s: "
                     "remove that setting", POGO_G(project_socket), named);
}

/* Says how this user gets access to a socket. The group is that of the socket, or of the directory
 * that hides it. */
static void advise_access(const char *socket, char *advice, size_t cap) {
  char path[MAXPATHLEN], user_room[4096], group_room[16384];
  struct stat st = {0};
  strlcpy(path, socket, sizeof path);
  while (stat(path, &st) && go_up(path)) {}

  struct passwd user_entry, *user = NULL;
  struct group group_entry, *group = NULL;
  getpwuid_r(geteuid(), &user_entry, user_room, sizeof user_room, &user);
  getgrgid_r(st.st_gid, &group_entry, group_room, sizeof group_room, &group);
  if (!user || !group || !(st.st_mode & (S_ISDIR(st.st_mode) ? S_IXGRP : S_IWGRP))) {
    snprintf(advice, cap, ": run PHP as the node's user, or set [node] group and join that group; "
                          "if you have set [node] socket, set POGOD_SOCKET too");
    return;
  }
  snprintf(advice, cap, ": add %s to the group %s (\"sudo usermod -aG %s %s\"), then log in again or restart php-fpm",
           user->pw_name, group->gr_name, group->gr_name, user->pw_name);
}

void pogo_socket_advice(const char *socket, int error, char *advice, size_t cap) {
  char instance[NAME_MAX + 1];
  *advice = 0;
  if (error == EACCES) {
    advise_access(socket, advice, cap);
  } else if (pogo_instance_of_socket(socket, instance)) {
    snprintf(advice, cap, ": start this application's node with \"sudo systemctl start pogod@%.64s\"", instance);
  } else if (!strcmp(socket, POGO_G(project_socket))) {
    snprintf(advice, cap, ": start this project's node with \"pogod serve\", or name another in POGOD_SOCKET");
  } else if (!strcmp(socket, POGO_MACHINE_SOCKET)) {
    snprintf(advice, cap, ": start the machine's node, or name another in pogo.socket or POGOD_SOCKET");
  }
}
