//go:build php

/* The module: its settings, its life, its section of phpinfo(). */
#include "base.h"

#include "collect.h"
#include "dispatch.h"
#include "host.h"
#include "link.h"
#include "locate.h"
#include "loop.h"
#include "pogo.h"
#include "reserve.h"
#include "web.h"
#include "worker.h"

#include <Zend/zend_constants.h>
#include <ext/standard/info.h>
#include <php_main.h>

/* Each signature declares a function and describes its arguments, and then enters it in the table. */
#define FUNCTION(name, result, required, arguments) \
  ZEND_FUNCTION(name);                              \
  ZEND_BEGIN_ARG_WITH_RETURN_TYPE_INFO_EX(arginfo_##name, 0, required, result, 0) arguments ZEND_END_ARG_INFO()
#include "signatures.h"

static const zend_function_entry pogo_functions[] = {
#define FUNCTION(name, ...) ZEND_FE(name, arginfo_##name)
#include "signatures.h"
  ZEND_FE_END
};

PHP_INI_BEGIN()
  /* Path of the node's socket; empty: see locate.c. */
  PHP_INI_ENTRY("pogo.socket", "", PHP_INI_SYSTEM, NULL)
PHP_INI_END()

static PHP_GINIT_FUNCTION(pogo) {
  memset(pogo_globals, 0, sizeof *pogo_globals);
  pogo_link_init(&pogo_globals->link);
}

/* The end of a thread, FrankenPHP's replacement of an unhealthy one too. */
static PHP_GSHUTDOWN_FUNCTION(pogo) {
  pogo_link_free(&pogo_globals->link);
}

#ifdef POGO_STATIC
/* A host is no php command, so PHP leaves the constant PHP_BINARY empty. The node names one in the variable. */
static void name_php_binary(void) {
  const char *path = getenv("PHP_BINARY");
  zend_constant *c = zend_hash_str_find_ptr(EG(zend_constants), ZEND_STRL("PHP_BINARY"));
  if (path && c) {
    ZVAL_INTERNED_STR(&c->value, zend_string_init_interned(path, strlen(path), 1));
  }
}
#endif

static PHP_MINIT_FUNCTION(pogo) {
  REGISTER_INI_ENTRIES();
  pogo_worker_minit();
  pogo_loop_minit();
#ifdef POGO_STATIC
  name_php_binary();
  pogo_host_minit();
  pogo_web_minit();
#endif
  return SUCCESS;
}

static PHP_MSHUTDOWN_FUNCTION(pogo) {
#ifdef POGO_STATIC
  pogo_web_mshutdown();
#endif
  pogo_worker_mshutdown();
  UNREGISTER_INI_ENTRIES();
  return SUCCESS;
}

static PHP_RINIT_FUNCTION(pogo) {
  pogo_pid_rinit();
  pogo_collect_rinit();
  POGO_G(worker) = (pogo_worker){0};
  POGO_G(tasks) = (pogo_tasks){0};
  POGO_G(project_socket)[0] = 0;
  POGO_G(link).inherited = true;
#ifdef POGO_STATIC
  pogo_web_rinit();
  pogo_host_rinit();
#endif
  return SUCCESS;
}

static PHP_RSHUTDOWN_FUNCTION(pogo) {
  pogo_catch_up_last(&POGO_G(link));
  pogo_tasks_end();
  pogo_worker_rshutdown();
#ifdef POGO_STATIC
  pogo_host_rshutdown();
  pogo_web_rshutdown();
#endif
  pogo_request_end();
  return SUCCESS;
}

static PHP_MINFO_FUNCTION(pogo) {
  char path[MAXPATHLEN];
  const pogo_link *l = &POGO_G(link);
  const pogo_worker *w = &POGO_G(worker);
  pogo_socket_path(path, sizeof path);

  php_info_print_table_start();
  php_info_print_table_row(2, "pogo", "enabled");
  php_info_print_table_row(2, "version", POGO_VERSION);
  php_info_print_table_row(2, "socket", path);
  bool is_open = l->fd >= 0 && l->pid == getpid();
  php_info_print_table_row(2, "link", is_open ? "open" : *l->error ? l->error : "not opened yet");
  if (w->active) {
    php_info_print_table_row(2, w->pool ? "pool" : "worker", ZSTR_VAL(w->name));
  }
  php_info_print_table_end();
  DISPLAY_INI_ENTRIES();
}

zend_module_entry pogo_module_entry = {
  STANDARD_MODULE_HEADER,
  "pogo",
  pogo_functions,
  PHP_MINIT(pogo),
  PHP_MSHUTDOWN(pogo),
  PHP_RINIT(pogo),
  PHP_RSHUTDOWN(pogo),
  PHP_MINFO(pogo),
  POGO_VERSION,
  PHP_MODULE_GLOBALS(pogo),
  PHP_GINIT(pogo),
  PHP_GSHUTDOWN(pogo),
  NULL,
  STANDARD_MODULE_PROPERTIES_EX,
};

#ifdef POGO_STATIC
/* ---- becoming part of PHP ---- */

static int (*previous_register)(void);

/* Runs when PHP starts. A php.ini that also names pogo.so comes later, and that copy
 * steps aside: see load.c. */
static int register_pogo(void) {
  if (previous_register && previous_register() != SUCCESS) {
    return FAILURE;
  }
  return zend_register_internal_module(&pogo_module_entry) ? SUCCESS : FAILURE;
}

void pogo_join_php(void) {
  if (php_register_internal_extensions_func != register_pogo) {
    previous_register = php_register_internal_extensions_func;
    php_register_internal_extensions_func = register_pogo;
  }
}
#endif
