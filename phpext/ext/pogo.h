/* What the files of the extension share. It is built two ways: linked into the
 * PHP host of pogod (POGO_STATIC) and by phpize as pogo.so. */
#ifndef POGO_H
#define POGO_H

#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <php.h>
#include <SAPI.h>
#include <Zend/zend_exceptions.h>
#include <Zend/zend_smart_str.h>
#include <ext/json/php_json.h>
#include <ext/spl/spl_exceptions.h>

#include "link.h"
#include "interrupt.h"

#define POGO_VERSION "0.1.0"

/* How names and messages are written as JSON. */
#define POGO_JSON_TEXT (PHP_JSON_UNESCAPED_SLASHES | PHP_JSON_UNESCAPED_UNICODE | PHP_JSON_INVALID_UTF8_SUBSTITUTE)

/* A delay may be this many seconds at most: ten years. */
#define POGO_MAX_DELAY ((zend_long)10 * 365 * 86400)

/* The script of this request, when it is a worker script. All of it is request
 * memory and ends with the request. */
typedef struct {
  bool active;       /* in a host from the start of the request, on the command line from the first entry */
  bool leaving;      /* frankenphp_handle_request has answered false */
  bool exited;       /* exit was called inside the closure */
  bool escaped;      /* an exception left the closure */
  pid_t pid;         /* the process that runs the script; a forked child has no attempt */
  zend_string *name; /* of the worker */
  bool pool;         /* it serves the pool of that name, and no queue */
  uint64_t lease;    /* of the attempt that runs, or the number of the task; 0 between attempts */
  struct {           /* for a pool: the last task and its outcome, until the node has them */
    uint64_t number;
    int64_t outcome;
    zend_string *result;
  } last;
  struct {           /* the delivery that the node has given and that is not started yet */
    uint64_t lease;  /* 0: none */
    zend_string *message;
    int64_t since;   /* a time of pogo_now_ms */
    bool open;       /* the node may take it back, until it is accepted */
  } offer;
  bool told_to_end;  /* by the node; there is no more work */
  zval on_signal;    /* the handler of pogo_worker_on_signal; undefined: none */
  zend_long limit;   /* max_execution_time as it was at the first entry; -1 before it */

  zend_string *thrown;             /* the exception that escaped, or else the last one thrown; NULL: none */
  volatile sig_atomic_t signalled; /* SIGTERM or SIGINT has come, and the script has a handler for it */
} pogo_worker;

/* What this request has dispatched and not awaited; request memory. */
typedef struct {
  HashTable *handles; /* NULL: nothing yet */
  pid_t pid;          /* the process that owns them */
} pogo_tasks;

ZEND_BEGIN_MODULE_GLOBALS(pogo)
  pogo_link link;
  pogo_worker worker;
  pogo_tasks tasks;
  bool serving; /* a page worker is inside a request, including its start-up */
  char project_socket[MAXPATHLEN + 16]; /* in the last directory .pogod that this request found; "": none */
ZEND_END_MODULE_GLOBALS(pogo)

ZEND_EXTERN_MODULE_GLOBALS(pogo)
#define POGO_G(v) ZEND_MODULE_GLOBALS_ACCESSOR(pogo, v)

extern zend_module_entry pogo_module_entry;

/* pogo.c: releases the tasks and jobs that a request holds on the node. It may be called again. */
void pogo_request_end(void);

/* locate.c */
/* Writes the path of the node's socket, cut to cap. */
void pogo_socket_path(char *path, size_t cap);
/* Writes what to do about an errno of connect(): "", or a text that begins with ": ". */
void pogo_socket_advice(const char *socket, int error, char *advice, size_t cap);

/* worker.c */
/* Undoes a set_time_limit() of the last job or request. */
void pogo_restore_time_limit(zend_long seconds);
/* Starts the time limit that a script has set. */
void pogo_script_limit(zend_long seconds);
void pogo_forget_last_error(void);
/* Makes a script on the command line the worker that the environment names. False: an exception. */
bool pogo_worker_enter(void);
/* Ends the last attempt, and waits for an offer, or with take false only for the time. An earlier offer
 * is given back. Afterwards there is an offer, told_to_end, an exception, or none of them. */
void pogo_worker_await(pogo_worker *w, int64_t milliseconds, bool take);
/* Makes an open offer the script's own, or forgets it if the node has taken it back. */
void pogo_worker_accept(pogo_worker *w);
void pogo_worker_minit(void);
void pogo_worker_mshutdown(void);
/* frankenphp_handle_request in a worker script. */
ZEND_NAMED_FUNCTION(pogo_worker_handle_request);
void pogo_worker_rshutdown(void);
/* Begins a worker script; name and pool as in pogo_worker. */
void pogo_worker_begin(zend_string *name, bool pool);
/* Whether this thread, in this process, runs a worker script. */
static inline bool pogo_in_worker(void) {
  return POGO_G(worker).active && POGO_G(worker).pid == getpid();
}

/* loop.c */
void pogo_loop_minit(void);

/* dispatch.c */
/* Appends v as JSON without loss: floats stay floats, to the last digit. Returns NULL, or an error
 * message. An exception may have been thrown. */
const char *pogo_json(smart_str *to, zval *v);
/* Cancels what was dispatched and not awaited. */
void pogo_tasks_end(void);
/* Keeps what the closure of a pool's worker returned. */
void pogo_task_returned(pogo_worker *w, zval *value);
/* Keeps the reason why the closure returned nothing. Takes ownership of the string. */
void pogo_task_broke(pogo_worker *w, zend_string *why);
void pogo_task_forget(pogo_worker *w);
/* Builds a request that tells how the last task ended: what was kept, or else text. */
pogo_request pogo_task_request(const pogo_worker *w, enum pogo_op op, const zend_string *text);

#ifdef POGO_STATIC
/* host.c: what is different inside a PHP host */
const char *pogo_host_socket(void);
void pogo_host_minit(void);
void pogo_host_rinit(void);
void pogo_host_rshutdown(void);
/* Gives a function another handler, and keeps the old one in previous unless that is NULL. */
void pogo_replace(const char *name, zif_handler handler, zif_handler *previous);
void pogo_pass_gate(void);
void pogo_keep_end_reason(const char *text);

/* web.c: pages */
void pogo_web_minit(void);
void pogo_web_rinit(void);
/* Whether this thread is inside the request of a page. */
bool pogo_in_page(void);
void pogo_web_mshutdown(void);
void pogo_web_rshutdown(void);
/* frankenphp_handle_request in a thread of pages, with FrankenPHP's own. */
void pogo_web_handle_request(zif_handler frankenphp, INTERNAL_FUNCTION_PARAMETERS);

/* variables.c: what a page reads of its request and its environment */
void pogo_variables_minit(void);
void pogo_variables_rinit(void);
/* At the end of each request, also of a worker's. */
void pogo_variables_end(void);
void pogo_variables_mshutdown(void);
/* Makes module fill $_SERVER as web servers do. It does nothing if module does not fill $_SERVER yet. */
void pogo_web_variables(sapi_module_struct *module);

/* status.c: the status of a page's answer */
void pogo_status_minit(void);
void pogo_status_rinit(void);

/* echo.c: the answer of a page begins, and ends. */
void pogo_echo_begin(void);
void pogo_echo_end(void);
#else
static inline const char *pogo_host_socket(void) { return NULL; }
static inline void pogo_pass_gate(void) {}
static inline void pogo_keep_end_reason(const char *text) { (void)text; }
#endif

#if PHP_VERSION_ID < 80300
#define zend_zval_value_name zend_zval_type_name
#endif

#endif
