//go:build php

/* For a worker script that has work of its own between jobs, as a framework's loop has: it waits
 * for a limited time, sees a job before it starts it, and hears of its end and of a time-out. */
#include "base.h"

#include "arguments.h"
#include "call.h"
#include "collect.h"
#include "interrupt.h"
#include "link.h"
#include "loop.h"
#include "opcache.h"
#include "process.h"
#include "worker.h"

#include <Zend/zend_fibers.h>
#include <ext/standard/html.h>
#include <sys/resource.h>

#define MAX_WAIT 86400.0   /* seconds */
#define MAX_REVISION 256   /* bytes */
#define MAX_FORWARDS 1000  /* entries */
#define MAX_QUEUE_NAME 128 /* bytes */
#define STALE_MS 250       /* an older delivery is exchanged, because its time-out runs already */

/* The worker of this script. NULL: an exception. */
static pogo_worker *queue_worker(void) {
  if (!pogo_worker_enter()) {
    return NULL;
  }
  if (POGO_G(worker).pool) {
    zend_throw_exception_ex(spl_ce_RuntimeException, 0, "%s() is for the script of a worker, not of a pool",
                            get_active_function_name());
    return NULL;
  }
  return &POGO_G(worker);
}

/* ---- waiting ---- */

/* The worker, for a function whose argument is a wait. NULL: an exception. */
static pogo_worker *waiting_worker(double seconds) {
  if (!(seconds >= 0 && seconds <= MAX_WAIT)) {
    zend_argument_value_error(1, "must be between 0 and %d seconds (a day)", (int)MAX_WAIT);
    return NULL;
  }
  pogo_worker *w = queue_worker();
#ifdef POGO_STATIC
  if (w) pogo_look_at_opcache();
#endif
  return w;
}

/* A wait too short for the wire is still a wait. */
static int64_t milliseconds(double seconds) { return seconds > 0 ? (int64_t)MAX(seconds * 1000, 1) : 0; }

ZEND_FUNCTION(pogo_worker_wait) {
  double seconds;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_DOUBLE(seconds)
  ZEND_PARSE_PARAMETERS_END();

  pogo_worker *w = waiting_worker(seconds);
  bool stale = w && pogo_now_ms() - w->next.since > STALE_MS;
  if (w && !stale) {
    pogo_worker_accept(w);
  }
  if (w && (!w->next.lease || stale)) {
    pogo_worker_await(w, milliseconds(seconds), true);
  }
  if (EG(exception)) {
    RETURN_THROWS();
  }

  if (w->next.lease) {
    RETURN_STR_COPY(w->next.message);
  }
  RETURN_STRING(w->told_to_end ? "false" : "null");
}

ZEND_FUNCTION(pogo_worker_sleep) {
  double seconds;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_DOUBLE(seconds)
  ZEND_PARSE_PARAMETERS_END();

  pogo_worker *w = waiting_worker(seconds);
  if (w) {
    pogo_worker_await(w, milliseconds(seconds), false);
  }
  if (EG(exception)) {
    RETURN_THROWS();
  }
  RETURN_BOOL(!w->told_to_end);
}

ZEND_FUNCTION(pogo_worker_keep) {
  ZEND_PARSE_PARAMETERS_NONE();

  pogo_worker *w = queue_worker();
  if (!w) {
    RETURN_THROWS();
  }

  pogo_answer a;
  pogo_request r = POGO_REQUEST(POGO_KEEP, pogo_int((int64_t)w->lease));
  RETURN_BOOL(w->lease && pogo_call(&POGO_G(link), &r, POGO_WAIT_PLAIN, &a) == POGO_ANSWERED && a.code == 1);
}

/* ---- new code ---- */

ZEND_FUNCTION(pogo_worker_revision) {
  zend_string *revision;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_STR(revision)
  ZEND_PARSE_PARAMETERS_END();

  if (ZSTR_LEN(revision) > MAX_REVISION) {
    zend_argument_value_error(1, "must have at most %d bytes", MAX_REVISION);
    RETURN_THROWS();
  }
  if (!queue_worker()) {
    RETURN_THROWS();
  }

  pogo_answer a;
  pogo_pass_gate(); /* by then the node knows this process, and its generation serves */
  pogo_request r = POGO_REQUEST(POGO_REVISION, pogo_text(revision));
  RETURN_BOOL(pogo_call(&POGO_G(link), &r, POGO_WAIT_PLAIN, &a) != POGO_ANSWERED || a.code == 1);
}

/* ---- forwarded queues ---- */

static bool is_space_or_control(unsigned c) {
  return c <= 0x20 || (c >= 0x7f && c <= 0xa0) || c == 0x1680 || (c >= 0x2000 && c <= 0x200a) || c == 0x2028 ||
         c == 0x2029 || c == 0x202f || c == 0x205f || c == 0x3000;
}

/* As queue.ValidName. */
static bool is_queue_name(const zend_string *name) {
  size_t len = ZSTR_LEN(name);
  if (!len || len > MAX_QUEUE_NAME) {
    return false;
  }

  for (size_t at = 0; at < len;) {
    zend_result status;
    unsigned c = php_next_utf8_char((const unsigned char *)ZSTR_VAL(name), len, &at, &status);
    if (status != SUCCESS || c == '/' || is_space_or_control(c)) {
      return false;
    }
  }
  return true;
}

/* Writes two fields for each forward. A key that is no name is left out, because no worker has such a queue.
 * False: an exception. */
static bool take_forwards(smart_str *fields, HashTable *forwards) {
  if (zend_hash_num_elements(forwards) > MAX_FORWARDS) {
    zend_argument_value_error(1, "must have at most %d entries", MAX_FORWARDS);
    return false;
  }

  zend_ulong number;
  zend_string *key;
  zval *to;
  ZEND_HASH_FOREACH_KEY_VAL(forwards, number, key, to) {
    ZVAL_DEREF(to);
    if (Z_TYPE_P(to) != IS_STRING) {
      zend_argument_value_error(1, "must contain queue names, %s given", zend_zval_value_name(to));
      return false;
    }
    if (!is_queue_name(Z_STR_P(to))) {
      zend_argument_value_error(1, "must contain queue names, not \"%.200s\"", Z_STRVAL_P(to));
      return false;
    }

    zend_string *from = key ? zend_string_copy(key) : zend_long_to_str((zend_long)number);
    if (is_queue_name(from)) {
      pogo_append(fields, pogo_text(from));
      pogo_append(fields, pogo_text(Z_STR_P(to)));
    }
    zend_string_release(from);
  } ZEND_HASH_FOREACH_END();
  return true;
}

/* fields is NULL without forwards. */
static void follow(pogo_worker *w, const zend_string *fields) {
  pogo_link *l = &POGO_G(link);
  pogo_pass_gate(); /* a generation that stands by may never serve */

  pogo_answer a;
  pogo_request r = POGO_REQUEST(POGO_FOLLOW, pogo_text(w->name), pogo_text(fields));
  (void)pogo_call(l, &r, POGO_WAIT_PLAIN, &a); /* the script learns of a missing node when it asks for a job */
}

ZEND_FUNCTION(pogo_worker_follow) {
  HashTable *forwards;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_ARRAY_HT(forwards)
  ZEND_PARSE_PARAMETERS_END();

  smart_str fields = {0};
  pogo_worker *w = take_forwards(&fields, forwards) ? queue_worker() : NULL;
  if (w) {
    follow(w, fields.s);
  }
  smart_str_free(&fields);
}

/* ---- signals ---- */

ZEND_FUNCTION(pogo_worker_on_signal) {
  zend_fcall_info fci;
  zend_fcall_info_cache fcc;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_FUNC(fci, fcc)
  ZEND_PARSE_PARAMETERS_END();
  zend_release_fcall_info_cache(&fcc);

  pogo_worker *w = queue_worker();
  if (!w) {
    RETURN_THROWS();
  }

  zval previous;
  ZVAL_COPY_VALUE(&previous, &w->on_signal);
  ZVAL_COPY(&w->on_signal, &fci.function_name);
  zval_ptr_dtor(&previous);
  pogo_signals_listen(true);
}

#ifdef POGO_STATIC
/* Calls the handler, and reports whether it returned true. */
static bool tell(pogo_worker *w, const char *signal) {
  zval handler, argument, result;
  ZVAL_COPY(&handler, &w->on_signal); /* it may replace itself */
  ZVAL_STRING(&argument, signal);
  ZVAL_UNDEF(&result);

  zend_fiber_switch_block();
  zend_fcall_info fci = {.size = sizeof fci, .function_name = handler, .params = &argument, .param_count = 1};
  pogo_call_uncollected(&fci, NULL, &result); /* its pushes are not those of the step that it interrupts */
  zend_fiber_switch_unblock();

  bool yes = Z_TYPE(result) == IS_TRUE;
  zval_ptr_dtor(&result);
  zval_ptr_dtor(&argument);
  zval_ptr_dtor(&handler);
  return yes;
}

/* Ends the script after its handler, as an interrupt does: no catch, finally or destructor runs. */
static void time_out(pogo_worker *w) {
  /* The host is killing the attempt's child processes. Those of the handler get another mark. */
  setrlimit(RLIMIT_LOCKS, &(struct rlimit){(uint64_t)getpid() << 32, RLIM_INFINITY});
  if (tell(w, "timeout")) {
    return;
  }

  if (EG(exception)) {
    zend_exception_error(EG(exception), E_WARNING);
  }
  EG(exit_status) = 1;
  zend_objects_store_mark_destructed(&EG(objects_store));
  zend_bailout();
}

static void (*previous_interrupt)(zend_execute_data *);

/* PHP calls it between two operations. */
static void on_interrupt(zend_execute_data *frame) {
  if (previous_interrupt) {
    previous_interrupt(frame);
  }

  pogo_worker *w = &POGO_G(worker);
  if (Z_ISUNDEF(w->on_signal)) {
    return;
  }
  if (EG(exception)) { /* no function can be called now */
    zend_atomic_bool_store_ex(&EG(vm_interrupt), true);
    return;
  }

  unsigned signals = pogo_signals_take();
  if (signals & POGO_SIGNAL_TIMEOUT) {
    time_out(w);
  }
  if (signals & POGO_SIGNAL_STOP) {
    (void)tell(w, "stop");
  }
}

void pogo_loop_minit(void) {
  previous_interrupt = zend_interrupt_function;
  zend_interrupt_function = on_interrupt;
}
#else /* on the command line a script has pcntl */
void pogo_loop_minit(void) {}
#endif
