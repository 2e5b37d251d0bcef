//go:build php

/* Pages in a PHP host. In worker mode a script answers many requests, and FrankenPHP's own
 * frankenphp_handle_request begins and ends each of them. This file cleans up what the end of the
 * script would clean up in classic mode. */
#ifdef POGO_STATIC
#include "base.h"

#include "echo.h"
#include "fatal.h"
#include "interrupt.h"
#include "limit.h"
#include "outcome.h"
#include "page.h"
#include "reason.h"
#include "reserve.h"
#include "status.h"
#include "symfony.h"
#include "variables.h"
#include "web.h"

/* ---- warnings about a request's input ---- */

/* PHP warns of a form that is too large, or has too many fields or files, while it reads the request.
 * In classic mode no script runs by then, and display_startup_errors applies. FrankenPHP sets a
 * worker's error handler aside for that time. */
static bool reads_input;

static void input_begins(void) { reads_input = PG(during_request_startup) = true; }

static void input_ends(void) {
  if (reads_input) {
    reads_input = PG(during_request_startup) = false;
  }
}

/* ---- the beginning and the end of a request ---- */

static bool has_filter; /* this PHP has the filter module */
static int (*previous_deactivate)(void);
static zend_result (*previous_filter_startup)(INIT_FUNC_ARGS);

static zend_module_entry *module(const char *name) {
  return zend_hash_str_find_ptr(&module_registry, name, strlen(name));
}

/* FrankenPHP restarts only a few modules for each request of a worker, and zlib is not among them.
 * So one client's encoding would apply to the next client too, and zlib.output_compression would
 * compress nothing. The filter module is the last that FrankenPHP starts, and by then the
 * superglobals belong to the request. */
static zend_result on_filter_startup(INIT_FUNC_ARGS) {
  zend_result result = previous_filter_startup ? previous_filter_startup(INIT_FUNC_ARGS_PASSTHRU) : SUCCESS;
  if (reads_input && pogo_script_exits()) {
    /* The input has exhausted the memory. The script ends before it sees this request, so the error must not be
     * blamed on the one before; see pogo_web_handle_request. */
    pogo_forget_last_error();
  }
  input_ends();
  if (pogo_in_page()) {
    pogo_echo_begin();
  }
  if (POGO_G(serving)) {
    pogo_renew_time_limit();
  }
  zend_module_entry *zlib = POGO_G(serving) ? module("zlib") : NULL;
  if (zlib && zlib->request_startup_func) {
    zlib->request_startup_func(zlib->type, zlib->module_number);
  }
  return result;
}

/* Comes at the end of each request, before its client has the end of the answer. When the
 * script ends with it, RSHUTDOWN has done this already. */
static int on_deactivate(void) {
  pogo_echo_end();
  zend_module_entry *zlib = POGO_G(serving) ? module("zlib") : NULL;
  if (zlib && zlib->request_shutdown_func) {
    zlib->request_shutdown_func(zlib->type, zlib->module_number);
  }
  pogo_variables_end();
  pogo_request_end();
  int result = previous_deactivate ? previous_deactivate() : SUCCESS;
  pogo_page_ends();
  return result;
}

/* ---- flushing without a buffer ---- */

/* A page usually begins with a buffer, so streams call these before flush(). Where php.ini sets none, a framework
 * would make an exception of PHP's notice. */
static zif_handler php_ob_flush, php_ob_end_flush;

static bool has_nothing_to_flush(zend_execute_data *call) {
  return !ZEND_CALL_NUM_ARGS(call) && pogo_in_page() && !php_output_get_level();
}

static ZEND_NAMED_FUNCTION(ob_flush_in_host) {
  if (has_nothing_to_flush(execute_data)) RETURN_TRUE;
  php_ob_flush(INTERNAL_FUNCTION_PARAM_PASSTHRU);
}

static ZEND_NAMED_FUNCTION(ob_end_flush_in_host) {
  if (has_nothing_to_flush(execute_data)) RETURN_FALSE; /* scripts call it until it fails */
  php_ob_end_flush(INTERNAL_FUNCTION_PARAM_PASSTHRU);
}

/* ---- one request of a worker ---- */

static bool has_returned_false;

/* Calls FrankenPHP's function. A fatal error while PHP reads the request makes it return false. */
static void take_request(zif_handler frankenphp, INTERNAL_FUNCTION_PARAMETERS) {
  if (has_filter) input_begins(); /* on_filter_startup ends it */
  zend_try {
    frankenphp(INTERNAL_FUNCTION_PARAM_PASSTHRU);
  } zend_catch {
    if (!reads_input) zend_bailout();
    RETVAL_FALSE;
  } zend_end_try();
  input_ends();
}

/* A request that exits, or ends by a fatal error, ends the script and does not come back. */
void pogo_web_handle_request(zif_handler frankenphp, INTERNAL_FUNCTION_PARAMETERS) {
  if (has_returned_false) { /* its loop ignores that */
    zend_throw_unwind_exit();
    RETURN_THROWS();
  }
  if (ZEND_NUM_ARGS()) {
    pogo_symfony_forget_request(ZEND_CALL_ARG(execute_data, 1));
  }

  zend_long limit = pogo_time_limit_now();
  bool ignore_user_abort = PG(ignore_user_abort);

  pogo_time_limit(0); /* on_filter_startup begins it */
  POGO_G(serving) = true;
  take_request(frankenphp, INTERNAL_FUNCTION_PARAM_PASSTHRU);

  pogo_restore_time_limit(limit);
  pogo_renew_time_limit(); /* what the script does between two requests is bounded, too */

  has_returned_false = Z_TYPE_P(return_value) == IS_FALSE;
  if (has_returned_false && !pogo_pages_are_over()) {
    /* There was a fatal error while PHP read the request, such as a lack of memory. The application has not seen that
     * request, so its shutdown function would blame the one before, and Symfony would terminate that again. */
    pogo_forget_last_error();
    zend_bailout();
  }

  if (has_returned_false) {
    pogo_time_limit(0); /* the rest of the script has finish_timeout */
  }

  POGO_G(serving) = false;
  PG(ignore_user_abort) = ignore_user_abort;
  pogo_forget_last_error();
  EG(exit_status) = 0; /* an uncaught exception affects only that request */
}

/* ---- becoming part of PHP ---- */

static void on_fatal(zend_string *file, uint32_t line, zend_string *message) {
  pogo_outcome_fatal(file ? ZSTR_VAL(file) : "?", line, ZSTR_VAL(message));
  pogo_status_fatal();
}

void pogo_web_minit(void) {
  zend_module_entry *filter = module("filter");
  has_filter = filter != NULL;
  if (filter && filter->request_startup_func != on_filter_startup) {
    previous_filter_startup = filter->request_startup_func;
    filter->request_startup_func = on_filter_startup;
  }
  previous_deactivate = sapi_module.deactivate;
  sapi_module.deactivate = on_deactivate;
  pogo_replace("ob_flush", ob_flush_in_host, &php_ob_flush);
  pogo_replace("ob_end_flush", ob_end_flush_in_host, &php_ob_end_flush);
  pogo_variables_minit();
  pogo_fatal_minit(on_fatal);
}

void pogo_web_rinit(void) {
  has_returned_false = false;
  pogo_variables_rinit();
  pogo_status_rinit();
}

void pogo_web_rshutdown(void) {
  input_ends();
  POGO_G(serving) = false;
}

void pogo_web_mshutdown(void) {
  if (sapi_module.deactivate == on_deactivate) {
    sapi_module.deactivate = previous_deactivate;
  }
  pogo_variables_mshutdown();
}
#endif
