//go:build php

/* How PHP loads pogo.so. The machine's php.ini may name a copy, perhaps of another version, while
 * the process has its own: a PHP host has the extension built in, and "pogod php" names a file with
 * -d. The process's own copy wins, and the other steps aside without a warning. */
#ifndef POGO_STATIC
#include "base.h"

#include "pogo.h"

#include <dlfcn.h>
#include <sys/stat.h>
#include <unistd.h>

/* PHP has no way for a library to decline. But it unloads one whose module is already loaded, after
 * one warning. So this entry has the name of a module that every PHP has, and that warning is dropped. */
static zend_module_entry declined = {
  STANDARD_MODULE_HEADER, "standard", NULL, NULL, NULL, NULL, NULL, NULL, POGO_VERSION, STANDARD_MODULE_PROPERTIES,
};

static __typeof__(zend_error_cb) report_error;

static void drop_one_error(int type, zend_string *file, const uint32_t line, zend_string *message) {
  zend_error_cb = report_error;
}

/* Whether path leads to a file named pogo.so. A node names its copy by a link in /proc, whose target
 * may end in " (deleted)". */
static bool is_a_copy(const char *path) {
  char target[MAXPATHLEN] = "";
  const char *name = strrchr(readlink(path, target, sizeof target - 1) > 0 ? target : path, '/');
  return name && !strncmp(name, ZEND_STRL("/pogo.so"));
}

/* Finds the first copy that the command line names. PHP keeps a line for each -d, mostly with quotes. */
static bool named_copy(struct stat *file) {
  static const char key[] = "extension=";
  char path[MAXPATHLEN];
  for (const char *p = sapi_module.ini_entries; p && (p = strstr(p, key));) {
    p += sizeof key - 1;
    p += *p == '"';
    strlcpy(path, p, MIN(strcspn(p, "\"\n") + 1, sizeof path));
    if (is_a_copy(path) && !stat(path, file)) {
      return true;
    }
  }
  return false;
}

static bool is_wanted(void) {
  /* If an unknown copy came first, PHP's warning is right, and stays. */
  const zend_module_entry *loaded = zend_hash_str_find_ptr(&module_registry, ZEND_STRL("pogo"));
  if (loaded && (!loaded->handle || loaded->functions == pogo_module_entry.functions)) {
    return false; /* built in, or this very file */
  }

  Dl_info self;
  struct stat mine, named;
  if (!named_copy(&named) || !dladdr(&declined, &self) || stat(self.dli_fname, &mine)) {
    return true;
  }
  return mine.st_dev == named.st_dev && mine.st_ino == named.st_ino;
}

ZEND_DLEXPORT zend_module_entry *get_module(void) {
  if (is_wanted()) {
    return &pogo_module_entry;
  }
  report_error = zend_error_cb;
  zend_error_cb = drop_one_error;
  return &declined;
}
#endif
