//go:build php

/* max_execution_time: what a script has set, and which time it limits. A page also has a timeout in real time. */
#include "base.h"

#include "interrupt.h"
#include "limit.h"

void pogo_restore_time_limit(zend_long seconds) {
  if (pogo_time_limit_now() == seconds) {
    return;
  }
  char text[32];
  int n = snprintf(text, sizeof text, ZEND_LONG_FMT, seconds);
  zend_string *name = zend_string_init(ZEND_STRL("max_execution_time"), 0);
  zend_alter_ini_entry_chars(name, text, (size_t)n, ZEND_INI_USER, ZEND_INI_STAGE_RUNTIME);
  zend_string_release(name);
}

void pogo_script_limit(zend_long seconds) {
  pogo_worker *w = &POGO_G(worker);
  if (w->active && !w->pool) {
    pogo_processor_limit(seconds);
  } else {
    pogo_time_limit(seconds);
  }
}

#ifdef POGO_STATIC
/* max_execution_time as it is now. interrupt.c enforces it; PHP's own timer stays off. */
static zend_long time_limit;

zend_long pogo_time_limit_now(void) { return time_limit; }

/* A session of Xdebug lasts as long as the script, and so for many requests of a worker. */
static bool is_debugged(void) {
  zend_function *is_active = zend_hash_str_find_ptr(CG(function_table), ZEND_STRL("xdebug_is_debugger_active"));
  if (!is_active || !EG(current_execute_data)) {
    return false;
  }

  zval answer;
  ZVAL_UNDEF(&answer);
  zend_call_known_function(is_active, NULL, NULL, &answer, 0, NULL, NULL);
  return Z_TYPE(answer) == IS_TRUE;
}

static int64_t page_timeout_ms;
static bool page_timeout_yields;

void pogo_use_page_timeout(int64_t ms, bool yields) {
  page_timeout_ms = ms;
  page_timeout_yields = yields;
}

static void limit_page(bool yields) {
  pogo_page_limit(time_limit, page_timeout_ms, yields);
  if (is_debugged()) {
    pogo_lift_time_limit();
  }
}

void pogo_renew_time_limit(void) { limit_page(page_timeout_yields); }

static ZEND_INI_MH(on_time_limit) {
  time_limit = ZEND_STRTOL(ZSTR_VAL(new_value), NULL, 10);
  if (!(stage & (ZEND_INI_STAGE_ACTIVATE | ZEND_INI_STAGE_RUNTIME))) {
    return SUCCESS;
  }

  if (POGO_G(worker).active) {
    pogo_script_limit(time_limit);
  } else {
    limit_page(true); /* the page itself asks, so it gets at least that long */
  }
  return SUCCESS;
}

void pogo_limit_minit(void) {
  zend_ini_entry *entry = zend_hash_str_find_ptr(EG(ini_directives), ZEND_STRL("max_execution_time"));
  entry->on_modify = on_time_limit;
  time_limit = EG(timeout_seconds);
  EG(timeout_seconds) = 0;
}
#endif
