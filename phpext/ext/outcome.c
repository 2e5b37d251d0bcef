//go:build php

/* What a page says about itself: its route, and why it has failed. That goes to the front with the end of the answer,
 * and never into a header. Outside a page of a PHP host, these functions do nothing.
 *
 * A host runs one page at a time, and Go reads only when the script no longer writes. So there is no lock. */
#include "base.h"

#include "outcome.h"
#include "page.h"
#include "reason.h"

pogo_outcome_of_page pogo_page_outcome;
static bool is_open;

void pogo_outcome_open(void) {
  pogo_page_outcome.broken = pogo_page_outcome.ignored = false;
  pogo_page_outcome.route_len = pogo_page_outcome.error_len = 0;
  is_open = true;
}

void pogo_outcome_close(void) { is_open = false; }

static bool may_write(void) {
#ifdef POGO_STATIC
  return pogo_in_page() && is_open;
#else
  return false;
#endif
}

/* Copies as much of a text as fits, and returns that length. */
static int keep(char *to, size_t room, const zend_string *text) {
  size_t len = MIN(ZSTR_LEN(text), room);
  memcpy(to, ZSTR_VAL(text), len);
  return (int)len;
}

static void keep_error(const zend_string *text) {
  pogo_page_outcome.error_len = keep(pogo_page_outcome.error, sizeof pogo_page_outcome.error, text);
}

void pogo_outcome_fatal(const char *file, unsigned line, const char *message) {
  if (!may_write() || pogo_page_outcome.broken) {
    return; /* the first fatal error is the cause of those that follow */
  }
  pogo_page_outcome.broken = true;

  /* The trace is left out, because it shows arguments. */
  if (!strncmp(message, ZEND_STRL("Uncaught "))) {
    zend_string *thrown = pogo_outermost(message + strlen("Uncaught "));
    keep_error(thrown);
    zend_string_release(thrown);
    return;
  }

  /* This allocates nothing, because the error may be that no memory is left. */
  char *text = pogo_page_outcome.error;
  snprintf(text, sizeof pogo_page_outcome.error, "%s in %s:%u", message, file, line);
  pogo_page_outcome.error_len = (int)strlen(text);
}

/* ---- the functions ---- */

ZEND_FUNCTION(pogo_page_route) {
  zend_string *route;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_STR(route)
  ZEND_PARSE_PARAMETERS_END();

  if (may_write()) {
    pogo_page_outcome.route_len = keep(pogo_page_outcome.route, sizeof pogo_page_outcome.route, route);
  }
}

ZEND_FUNCTION(pogo_page_error) {
  zend_string *message;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_STR(message)
  ZEND_PARSE_PARAMETERS_END();

  if (may_write() && !pogo_page_outcome.broken) {
    keep_error(message);
  }
}

ZEND_FUNCTION(pogo_page_ignore) {
  ZEND_PARSE_PARAMETERS_NONE();

  if (may_write()) {
    pogo_page_outcome.ignored = true;
  }
}
