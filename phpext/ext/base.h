/* The ground floor: PHP's headers, and the state that the files of the extension share. It is built two
 * ways: linked into the PHP host of pogod (POGO_STATIC) and by phpize as pogo.so. */
#ifndef POGO_BASE_H
#define POGO_BASE_H

#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <php.h>
#include <SAPI.h>
#include <Zend/zend_exceptions.h>
#include <Zend/zend_smart_str.h>
#include <ext/json/php_json.h>
#include <ext/spl/spl_exceptions.h>

#define POGO_VERSION "0.1.0"

/* How names and messages are written as JSON. */
#define POGO_JSON_TEXT (PHP_JSON_UNESCAPED_SLASHES | PHP_JSON_UNESCAPED_UNICODE | PHP_JSON_INVALID_UTF8_SUBSTITUTE)

/* A delay may be this many seconds at most: ten years. */
#define POGO_MAX_DELAY ((zend_long)10 * 365 * 86400)

/* Takes the body of an answer with code 1 that has come after its call was given up. */
typedef void (*pogo_late)(const char *body, size_t len);

#define POGO_MOST_EMPTY 16

/* The jobs that a connection takes without a call; see tray.c. */
typedef struct {
  enum {
    POGO_TRAY_OFF,  /* the script has made a call since it got its last job */
    POGO_TRAY_RUNS, /* it has made none */
    POGO_TRAY_DONE, /* and it has acked that job without a wait */
  } stage;
  int notes; /* -1: none */

  /* The batch. Its bytes are in the link's buffer, so it ends with the next call. */
  const char *queues, *jobs;
  size_t queues_len, jobs_len;
  int64_t at;       /* where its next note must land; 0: there is no batch */
  int64_t deadline; /* a time of the boot clock, in milliseconds */
  unsigned begun;

  /* The queues that ReserveAhead has found empty since a time of the boot clock: their hashes. */
  zend_ulong empty[POGO_MOST_EMPTY];
  unsigned empties;
  int64_t empty_since;

  unsigned rest, skips; /* jobs without a tray after a batch that was not worth its call, and those that are left */
} pogo_tray;

/* The connection of one PHP thread. */
typedef struct {
  int fd;          /* -1: none */
  pid_t pid;       /* the process that opened fd; in a forked child fd is the parent's */
  int64_t role;    /* as sent in Hello */
  uint64_t serial; /* of the connection; unique in this process */
  char path[128];  /* of the socket; longer than a valid one, so that a cut path is invalid */
  bool inherited;  /* from an earlier request, and not used by this one yet */
  bool borrowed;   /* used by a signal handler, while a call waits on the thread's own link */
  char *greeting;  /* the node's answer to Hello: see the Go package internal/link */
  size_t greeting_len;
  uint8_t serves[256]; /* by op: 1 + the most fields that the node reads; 0: it does not know the op */
  char *in;        /* answers; grows, and is freed once it is over 1 MiB */
  size_t cap;
  size_t have;     /* bytes of an answer that no call has taken yet */
  bool holds;      /* the node has given it deliveries by pogo_queue_reserve */
  uint8_t awaited; /* the operation whose answer has not been read yet; 0: none, or Hello */
  bool given_up;   /* its call has ended without that answer, so the next call reads it first */
  pogo_late late;  /* of that request */
  bool stopped;    /* the last call was ended by a time-out or a signal handler, or is too new for the node */
  pogo_tray tray;
  char error[480]; /* why the last call was not answered */
} pogo_link;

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
  /* These three also serve pogo_queue_reserve_ahead, in a script that is no worker's. */
  zend_string *unsettled; /* the message of that attempt, until its script settles, or sets a result; NULL: none */
  uint64_t serial;   /* of the connection that has brought the attempt, or the next delivery */
  int64_t lags_until; /* a time of pogo_now_ms, after which the script waits for its ack; 0: none */
  struct {           /* see report.h */
    HashTable *serials; /* by delivery, that of the connection whose node has the result; NULL: none */
    pid_t pid;          /* the process that has reported them */
  } results;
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
  } next;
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
  HashTable *collections; /* by fiber, see collect.c; request memory; NULL: none */
  bool serving; /* a page worker is inside a request, including its start-up */
  char project_socket[MAXPATHLEN + 16]; /* of the last instance or .pogod that this request found; "": none */
ZEND_END_MODULE_GLOBALS(pogo)

ZEND_EXTERN_MODULE_GLOBALS(pogo)
#define POGO_G(v) ZEND_MODULE_GLOBALS_ACCESSOR(pogo, v)

/* getpid without a system call, of which each job would make four. A fork renews it, and so must each
 * request: hosts are made with _Fork, which runs no handlers. */
pid_t pogo_pid(void);
void pogo_pid_rinit(void);

/* Whether this thread, in this process, runs a worker script. */
static inline bool pogo_in_worker(void) {
  return POGO_G(worker).active && POGO_G(worker).pid == pogo_pid();
}

/* Releases a string, if there is one. */
static inline void pogo_forget(zend_string **s) {
  if (*s) zend_string_release(*s);
  *s = NULL;
}

/* Whether the script is on its way to its end, by an exit or for a lack of memory. From 8.2.37 on, PHP only notes such a
 * lack, and makes an exit of it at its next look at vm_interrupt. This does that now. */
bool pogo_script_exits(void);

/* The monotonic clock, in milliseconds. */
int64_t pogo_now_ms(void);

/* Gives a function another handler, and keeps the old one in previous unless that is NULL. */
void pogo_replace(const char *name, zif_handler handler, zif_handler *previous);

/* The handler that a module has declared for a function, whatever has replaced it. NULL: there is none. */
zif_handler pogo_declared_handler(const char *module, const char *name);

#if PHP_VERSION_ID < 80300
#define zend_zval_value_name zend_zval_type_name
#endif

#endif
