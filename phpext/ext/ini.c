//go:build php

/* Which settings win: the node's, then those of .user.ini, then those of php.ini. */
#ifdef POGO_STATIC
#include "base.h"

#include "ini.h"

#include <php_ini.h>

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

/* ---- .user.ini ---- */

/* Such a file may name a guard in auto_prepend_file, or set open_basedir. It is read for each script, which costs
 * one stat for a folder that has none. A worker script keeps its settings for all its requests. */
static const char *root, *next_script;
static int (*previous_activate)(void);

static void take_file_in(const char *folder) {
  HashTable settings;
  zend_hash_init(&settings, 0, NULL, config_zval_dtor, true);
  php_parse_user_ini_file(folder, PG(user_ini_filename), &settings);

  zend_string *name;
  zval *value;
  ZEND_HASH_FOREACH_STR_KEY_VAL(&settings, name, value) {
    if (name && Z_TYPE_P(value) == IS_STRING && !is_of_node(ZSTR_VAL(name))) {
      zend_alter_ini_entry_chars(name, Z_STRVAL_P(value), Z_STRLEN_P(value), ZEND_INI_PERDIR, ZEND_INI_STAGE_HTACCESS);
    }
  } ZEND_HASH_FOREACH_END();
  zend_hash_destroy(&settings);
}

/* From the root down to the script's folder, as php-fpm does. A worker script outside of the root gets the root's. */
static void take_files(const char *script) {
  take_file_in(root);

  size_t len = strlen(root);
  if (strncmp(script, root, len) || script[len] != '/') {
    return;
  }
  for (const char *end = script + len; (end = strchr(end + 1, '/'));) {
    char *folder = estrndup(script, (size_t)(end - script));
    take_file_in(folder);
    efree(folder);
  }
}

static int on_activate(void) {
  int result = previous_activate ? previous_activate() : SUCCESS;
  const char *script = next_script;
  next_script = NULL;
  if (script && PG(user_ini_filename) && *PG(user_ini_filename)) {
    take_files(script);
  }
  return result;
}

void pogo_use_root(const char *path) { root = path; }

void pogo_ini_for(const char *script) {
  next_script = script;
  if (sapi_module.activate != on_activate) {
    previous_activate = sapi_module.activate;
    sapi_module.activate = on_activate;
  }
}
#endif
