//go:build php

/* What is different inside a PHP host: a request may be a worker script, and some
 * functions of pcntl would take the host down. */
#ifdef POGO_STATIC
#include "base.h"

#include "children.h"
#include "echo.h"
#include "host.h"
#include "interrupt.h"
#include "jit.h"
#include "limit.h"
#include "opcache.h"
#include "outcome.h"
#include "page.h"
#include "process.h"
#include "stack.h"
#include "web.h"
#include "worker.h"

#include <Zend/zend_constants.h>
#include <Zend/zend_ini_scanner.h>
#include <php_main.h>
#include <php_network.h>
#include <unistd.h>

/* ---- functions that are different in a host ---- */

/* Go owns the process's signals: a handler that PHP installs crashes at the first
 * signal that arrives on a thread of Go's. It refuses without a warning, which a framework
 * would turn into an exception. */
static ZEND_NAMED_FUNCTION(no_signal_handlers) { RETURN_FALSE; }

/* A forked child has none of Go's threads, and would wait forever at its first echo. */
static ZEND_NAMED_FUNCTION(no_fork) {
  zend_error(E_WARNING, "pcntl_fork() is not available in a PHP host: use the php command line");
  RETURN_LONG(-1);
}

static zif_handler frankenphp_handler; /* FrankenPHP's own frankenphp_handle_request */

/* It takes a job in a worker script, and a page in any other. */
static ZEND_NAMED_FUNCTION(handle_request_in_host) {
  pogo_look_at_opcache();
  if (POGO_G(worker).active) {
    pogo_worker_handle_request(INTERNAL_FUNCTION_PARAM_PASSTHRU);
  } else {
    pogo_locking_ends();
    pogo_web_handle_request(frankenphp_handler, INTERNAL_FUNCTION_PARAM_PASSTHRU);
  }
}

static zif_handler frankenphp_finish; /* FrankenPHP's own fastcgi_finish_request */

/* To FrankenPHP a worker script is one long request, and its process ends with it. So a job must
 * not finish that request. A framework that sends a response inside a job just continues. */
static ZEND_NAMED_FUNCTION(finish_request_in_host) {
  if (!POGO_G(worker).active) {
    pogo_echo_end();
    pogo_outcome_close();
    frankenphp_finish(INTERNAL_FUNCTION_PARAM_PASSTHRU);
    return;
  }
  ZEND_PARSE_PARAMETERS_NONE();
  RETURN_FALSE;
}

/* ---- STDIN, STDOUT, STDERR of a job ---- */

/* What a job writes there goes where its echo goes, bypassing output buffering. If a descriptor is
 * needed (proc_open), the streams return those of the process. */
static ssize_t sink_write(php_stream *stream, const char *buf, size_t count) {
  return (ssize_t)sapi_module.ub_write(buf, count);
}

static ssize_t sink_read(php_stream *stream, char *buf, size_t count) { return -1; }
static int sink_close(php_stream *stream, int close_handle) { return 0; }
static int sink_flush(php_stream *stream) { return 0; }

static int sink_cast(php_stream *stream, int castas, void **ret) {
  if (castas != PHP_STREAM_AS_FD && castas != PHP_STREAM_AS_FD_FOR_SELECT) {
    return FAILURE;
  }
  if (ret) {
    *(php_socket_t *)ret = (int)(intptr_t)stream->abstract;
  }
  return SUCCESS;
}

static const php_stream_ops sink_ops = {
  sink_write, sink_read, sink_close, sink_flush, "pogo", NULL, sink_cast, NULL, NULL,
};

static void define_stream(const char *name, php_stream *stream) {
  if (!stream) {
    return;
  }
  zend_constant c;
  php_stream_to_zval(stream, &c.value);
  ZEND_CONSTANT_SET_FLAGS(&c, CONST_CS, 0);
  c.name = zend_string_init_interned(name, strlen(name), 0);
  zend_register_constant(&c);
}

static void define_streams(void) {
  define_stream("STDIN", php_stream_open_wrapper("/dev/null", "rb", 0, NULL));
  define_stream("STDOUT", php_stream_alloc(&sink_ops, (void *)(intptr_t)STDOUT_FILENO, NULL, "wb"));
  define_stream("STDERR", php_stream_alloc(&sink_ops, (void *)(intptr_t)STDERR_FILENO, NULL, "wb"));
}

/* ---- the request of a worker script ---- */

/* FrankenPHP's: getenv() and $_ENV have a copy of the variable until the script ends. */
void frankenphp_add_to_prepared_env(char *name, size_t name_len, char *value, size_t value_len, size_t expected);

static zend_string *server_string(const char *name) {
  zval *server = &PG(http_globals)[TRACK_VARS_SERVER];
  zval *v = Z_TYPE_P(server) == IS_ARRAY ? zend_hash_str_find(Z_ARRVAL_P(server), name, strlen(name)) : NULL;
  return v && Z_TYPE_P(v) == IS_STRING ? Z_STR_P(v) : NULL;
}

static void drop_server(const char *name) {
  zend_hash_str_del(Z_ARRVAL(PG(http_globals)[TRACK_VARS_SERVER]), name, strlen(name));
}

/* Gives getenv() the request's variables whose names POGO_ENV lists, one per line. It does not use
 * putenv(), which affects the whole process. */
static void take_environment(void) {
  zend_string *list = server_string("POGO_ENV");
  if (!list) {
    return;
  }

  for (const char *p = ZSTR_VAL(list), *end = p + ZSTR_LEN(list); p < end;) {
    const char *stop = memchr(p, '\n', (size_t)(end - p));
    if (!stop) stop = end;
    zval *v = zend_hash_str_find(Z_ARRVAL(PG(http_globals)[TRACK_VARS_SERVER]), p, (size_t)(stop - p));
    if (v && Z_TYPE_P(v) == IS_STRING) {
      frankenphp_add_to_prepared_env((char *)p, (size_t)(stop - p), Z_STRVAL_P(v), Z_STRLEN_P(v), 0);
    }
    p = stop + 1;
  }
}

/* Sets it as the script itself could. ZEND_INI_SYSTEM would forbid set_time_limit(). */
static void set_ini(const char *name, const char *value) {
  zend_string *n = zend_string_init(name, strlen(name), 0);
  zend_alter_ini_entry_chars(n, value, strlen(value), ZEND_INI_USER, ZEND_INI_STAGE_ACTIVATE);
  zend_string_release(n);
}

static void take_setting(zval *name, zval *value, zval *offset, int kind, void *unused) {
  if (!value) {
    return;
  }

  zend_string *text = zval_get_string(value);
  if (kind != ZEND_INI_PARSER_ENTRY ||
      zend_alter_ini_entry(Z_STR_P(name), text, ZEND_INI_USER, ZEND_INI_STAGE_ACTIVATE) != SUCCESS) {
    zend_error(E_WARNING, "the worker's setting %s cannot be %.200s: it does not exist, cannot change while PHP "
                          "runs, or refuses the value", Z_STRVAL_P(name), ZSTR_VAL(text));
  }
  zend_string_release(text);
}

/* Sets what POGO_INI has, in the syntax of php.ini, until the request ends. */
static void take_ini(void) {
  zend_string *list = server_string("POGO_INI");
  if (!list || !ZSTR_LEN(list)) {
    return;
  }

  char *padded = ecalloc(1, ZSTR_LEN(list) + ZEND_MMAP_AHEAD); /* PHP's scanner reads ahead */
  memcpy(padded, ZSTR_VAL(list), ZSTR_LEN(list));
  zend_parse_ini_string(padded, false, ZEND_INI_SCANNER_NORMAL, take_setting, NULL);
  efree(padded);
}

void pogo_host_rinit(void) {
  pogo_usual_timers();
  pogo_children_rinit();
  pogo_opcache_rinit();
  pogo_interrupt_rinit();
  pogo_stack_rinit();
  pogo_renew_time_limit();
  if (SG(request_info).content_length != POGO_JOB_REQUEST) {
    return;
  }

  zend_is_auto_global_str(ZEND_STRL("_SERVER"));
  zend_string *pool = server_string("POGO_POOL"), *name = pool ? pool : server_string("POGO_WORKER");
  if (!name) {
    return;
  }

  pogo_worker_begin(zend_string_copy(name), pool != NULL);
  take_environment();
  drop_server("POGO_ENV");
  drop_server("CONTENT_LENGTH");
  define_streams();

  set_ini("html_errors", "0");
  /* Report each warning once: through the log, or as output if the log is off or goes elsewhere. */
  set_ini("display_errors", PG(log_errors) && !(PG(error_log) && *PG(error_log)) ? "0" : "1");
  take_ini();
  drop_server("POGO_INI");

  set_ini("max_execution_time", "0"); /* the node times an attempt */
  PG(ignore_user_abort) = 1;
  SG(request_info).no_headers = 1;         /* header() does nothing, at any time */
  SG(options) |= SAPI_OPTION_NO_CHDIR;     /* the working directory is the application's */
}

void pogo_host_rshutdown(void) {
  pogo_attempt_end();
  SG(options) &= ~SAPI_OPTION_NO_CHDIR;
}

void pogo_host_minit(void) {
  pogo_replace("frankenphp_handle_request", handle_request_in_host, &frankenphp_handler);
  pogo_replace("frankenphp_finish_request", finish_request_in_host, &frankenphp_finish);
  pogo_replace("fastcgi_finish_request", finish_request_in_host, &frankenphp_finish); /* an alias: the same handler */
  pogo_replace("pcntl_signal", no_signal_handlers, NULL);
  pogo_replace("pcntl_fork", no_fork, NULL);

  pogo_limit_minit();
  pogo_interrupt_minit();
  pogo_jit_minit();
  pogo_stack_minit();
}
#endif
