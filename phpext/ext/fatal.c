//go:build php

/* The errors that end a script. The type of an error does not tell that: an error handler may take E_USER_ERROR, and
 * SoapClient turns E_ERROR into an exception. PHP's observers hear of those too. So this listens behind both, where PHP
 * reports an error. */
#ifdef POGO_STATIC
#include "base.h"

#include "fatal.h"

#include <Zend/zend_observer.h>

#define NOT_FOR_HANDLERS (E_ERROR | E_PARSE | E_CORE_ERROR | E_COMPILE_ERROR)

static pogo_fatal_listener listener;
static __typeof__(zend_error_cb) report;

static void on_report(int type, zend_string *file, const uint32_t line, zend_string *message) {
  if (type & E_FATAL_ERRORS) {
    listener(file, line, message);
  }
  report(type, file, line, message);
}

/* Xdebug reports errors by itself, and does not pass them on. */
static void on_observed(int type, zend_string *file, uint32_t line, zend_string *message) {
  if ((type & NOT_FOR_HANDLERS) && zend_hash_str_exists(&module_registry, ZEND_STRL("xdebug"))) {
    listener(file, line, message);
  }
}

void pogo_fatal_minit(pogo_fatal_listener to) {
  listener = to;
  report = zend_error_cb;
  zend_error_cb = on_report;
  zend_observer_error_register(on_observed);
}
#endif
