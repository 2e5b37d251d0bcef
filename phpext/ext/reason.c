//go:build php

/* Why a worker script ended, in words for the node. */
#include "base.h"

#include "reason.h"

#include <ext/standard/html.h>

#define MAX_MESSAGE 8192 /* bytes of Ended's message */
#define FATAL (E_ERROR | E_CORE_ERROR | E_COMPILE_ERROR | E_USER_ERROR | E_RECOVERABLE_ERROR | E_PARSE)

static const char *string_property(zend_object *e, zend_known_string_id id) {
  zval rv, *v = zend_read_property_ex(zend_get_exception_base(e), e, ZSTR_KNOWN(id), 1, &rv);
  return Z_TYPE_P(v) == IS_STRING ? Z_STRVAL_P(v) : "";
}

void pogo_keep_thrown(pogo_worker *w, zend_object *e) {
  zval rv, *line = zend_read_property_ex(zend_get_exception_base(e), e, ZSTR_KNOWN(ZEND_STR_LINE), 1, &rv);
  pogo_forget(&w->thrown);
  w->thrown = strpprintf(2 * MAX_MESSAGE, "%s: %s in %s:" ZEND_LONG_FMT, ZSTR_VAL(e->ce->name),
                         string_property(e, ZEND_STR_MESSAGE), string_property(e, ZEND_STR_FILE), zval_get_long(line));
}

/* Whether the script is over, and PHP runs its exception handler, a shutdown function or a destructor. */
static bool cleaning_up(void) {
  zend_execute_data *frame = EG(current_execute_data);
  while (frame && frame->prev_execute_data) {
    frame = frame->prev_execute_data;
  }
  return frame && frame->func && frame->func->common.function_name;
}

static void (*previous_throw_hook)(zend_object *);

/* Any exception may be the one that ends the script, except those thrown while that one is handled. */
static void on_throw(zend_object *e) {
  if (previous_throw_hook) {
    previous_throw_hook(e);
  }

  pogo_worker *w = &POGO_G(worker);
  if (w->active && e && instanceof_function(e->ce, zend_ce_throwable) && !w->escaped && !cleaning_up()) {
    pogo_keep_thrown(w, e);
  }
}

/* Makes a new string one line of valid UTF-8, of at most MAX_MESSAGE bytes. */
static zend_string *one_line(zend_string *text) {
  unsigned char *s = (unsigned char *)ZSTR_VAL(text);
  for (size_t at = 0; at < ZSTR_LEN(text);) {
    size_t from = at;
    int status = SUCCESS;
    php_next_utf8_char(s, ZSTR_LEN(text), &at, &status);

    if (at > MAX_MESSAGE) {
      ZSTR_LEN(text) = from;
      s[from] = 0;
    } else if (status != SUCCESS) {
      memset(s + from, '?', at - from);
    } else if (s[from] < ' ') {
      s[from] = ' ';
    }
  }
  return text;
}

/* Extracts the outermost exception from PHP's text for an uncaught one. That text lists the causes first,
 * each with its trace. */
zend_string *pogo_outermost(const char *text) {
  static const char next[] = "{main}\n\nNext ";
  for (const char *at; (at = strstr(text, next));) {
    text = at + strlen(next);
  }
  const char *trace = strstr(text, "\nStack trace:");
  return zend_string_init(text, trace ? (size_t)(trace - text) : strlen(text), false);
}

/* Why the script ended, as a new string; "" if it ended normally. */
static zend_string *why(pogo_worker *w) {
  const char *error = PG(last_error_message) && (PG(last_error_type) & FATAL) ? ZSTR_VAL(PG(last_error_message)) : NULL;
  bool handled = !error && EG(exit_status) == 255 && !w->exited; /* by the application's exception handler */
  if (w->thrown && (w->escaped || handled)) {
    return zend_string_dup(w->thrown, false);
  }

  if (error && !strncmp(error, ZEND_STRL("Uncaught "))) {
    return pogo_outermost(error + strlen("Uncaught "));
  }
  if (error) {
    const char *file = PG(last_error_file) ? ZSTR_VAL(PG(last_error_file)) : "?";
    return strpprintf(2 * MAX_MESSAGE, "%s in %s:%d", error, file, PG(last_error_lineno));
  }
  return EG(exit_status) || w->exited ? strpprintf(0, "exit(%d)", EG(exit_status)) : ZSTR_EMPTY_ALLOC();
}

zend_string *pogo_reason(pogo_worker *w) { return one_line(why(w)); }

void pogo_forget_last_error(void) {
  PG(last_error_type) = 0;
  PG(last_error_lineno) = 0;
  pogo_forget(&PG(last_error_message));
  pogo_forget(&PG(last_error_file));
}

void pogo_reason_minit(void) {
  previous_throw_hook = zend_throw_exception_hook;
  zend_throw_exception_hook = on_throw;
}

void pogo_reason_mshutdown(void) {
  if (zend_throw_exception_hook == on_throw) {
    zend_throw_exception_hook = previous_throw_hook;
  }
}
