//go:build php

/* Which settings win: the node's, then those of php.ini. */
#ifdef POGO_STATIC
#include "base.h"

#include "ini.h"

static const char *of_node = "\nmax_input_time=-1"; /* any other value would start PHP's own timer */

static bool is_of_node(const char *name) {
  char line[128];
  snprintf(line, sizeof line, "\n%s=", name);
  return strstr(of_node, line) != NULL;
}

/* Replaces a value that PHP comes with, and none that somebody has chosen. */
static void replace_stock(const char *name, const char *stock, const char *ours) {
  zend_ini_entry *entry = zend_hash_str_find_ptr(EG(ini_directives), name, strlen(name));
  if (is_of_node(name) || strcmp(ZSTR_VAL(entry->value), stock)) {
    return;
  }

  entry->value = zend_string_init(ours, strlen(ours), true);
  GC_MAKE_PERSISTENT_LOCAL(entry->value);
  entry->on_modify(entry, entry->value, entry->mh_arg1, entry->mh_arg2, entry->mh_arg3, ZEND_INI_STAGE_STARTUP);
}

void pogo_ini_started(const char *settings) {
  of_node = settings;
  replace_stock("post_max_size", "8M", "64M");
  replace_stock("upload_max_filesize", "2M", "32M");
}
#endif
