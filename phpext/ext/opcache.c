//go:build php

/* opcache resets its memory when it is full of outdated scripts, or when a script calls
 * opcache_reset(). But it waits until none of the processes that share it runs a script, and caches
 * nothing new until then. With scripts that run forever that moment never comes. So they check
 * between two requests or jobs, and kill the parent. The node then replaces it and its hosts. */
#ifdef POGO_STATIC
#include "base.h"

#include "opcache.h"
#include "process.h"

#include <time.h>

/* FrankenPHP replaces opcache_reset with a restart of all of PHP, which would stop a running
 * job, and leave the shared opcache as it is. It does so again after each RINIT, so opcache gets its
 * function back when the request's first file is compiled. */
static zend_op_array *(*previous_compile)(zend_file_handle *, int);
static __thread bool reset_is_replaced;

static zend_op_array *on_compile(zend_file_handle *file, int type) {
  if (reset_is_replaced) {
    reset_is_replaced = false;
    zif_handler reset = pogo_declared_handler("zend opcache", "opcache_reset");
    if (reset) pogo_replace("opcache_reset", reset, NULL);
  }
  return previous_compile(file, type);
}

void pogo_opcache_rinit(void) {
  if (!previous_compile) { /* at MINIT, opcache would come before it, and keep cached files from it */
    previous_compile = zend_compile_file;
    zend_compile_file = on_compile;
  }
  reset_is_replaced = true;
}

void pogo_look_at_opcache(void) {
  static time_t looked;
  time_t now = time(NULL);
  if (now == looked) {
    return;
  }
  looked = now;

  const char *restricted = zend_ini_string("opcache.restrict_api", strlen("opcache.restrict_api"), 0);
  zend_function *status = zend_hash_str_find_ptr(CG(function_table), ZEND_STRL("opcache_get_status"));
  if (!status || (restricted && *restricted)) {
    return; /* it would only warn */
  }

  zval scripts, all;
  ZVAL_FALSE(&scripts);
  ZVAL_UNDEF(&all);
  zend_call_known_function(status, NULL, NULL, &all, 1, &scripts, NULL);
  zval *waits = Z_TYPE(all) == IS_ARRAY ? zend_hash_str_find(Z_ARRVAL(all), ZEND_STRL("restart_pending")) : NULL;
  if (waits && Z_TYPE_P(waits) == IS_TRUE) {
    pogo_end_parent("opcache needs a reset: new processes take over, with an empty opcache");
  }
  zval_ptr_dtor(&all);
}
#endif
