//go:build php

/* opcache empties its memory, when it is full of what has changed or a script calls
 * opcache_reset(), as soon as none of the processes that share it runs a script; until then it
 * takes nothing new. Scripts that run for ever leave it no such moment. So they look between two
 * requests or jobs, and end the parent: the node replaces it and its hosts. */
#ifdef POGO_STATIC
#include "pogo.h"

#include "host.h"

#include <time.h>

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
    pogo_end_parent("opcache is to be emptied: new processes take over, with an empty one");
  }
  zval_ptr_dtor(&all);
}
#endif
