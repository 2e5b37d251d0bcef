//go:build php

/* Worker scripts: frankenphp_handle_request asks the node for the next delivery,
 * and the end of the script tells the node how its last attempt ended.
 *
 * An attempt lasts from the answer to Next until the thread enters
 * frankenphp_handle_request again or its script ends, not until the closure
 * returns: a script may settle afterwards. */
#include "base.h"

#include "call.h"
#include "dispatch.h"
#include "interrupt.h"
#include "limit.h"
#include "link.h"
#include "printed.h"
#include "process.h"
#include "reason.h"
#include "tray.h"
#include "worker.h"

#include <main/php_output.h>

#define RECONNECT_MS 5000  /* how long a script waits for a node that has gone */
#define LEAVE_SECONDS 5    /* how long a host lets a script run after telling it to end */

/* ---- signals that ask a worker on the command line to end ---- */

static void (*pcntl_handler)(int, siginfo_t *, void *);

static void on_stop_signal(int number, siginfo_t *info, void *context) {
  POGO_G(worker).signalled = true;
  pcntl_handler(number, info, context);
}

/* A framework's handler only sets a flag, which its loop cannot see while we wait for a job. So our
 * handler runs before that one. pcntl removes both at the end of the request. */
static void watch_stop_signal(int number) {
  struct sigaction action = {0};
  zend_sigaction(number, NULL, &action);
  bool handled = action.sa_handler != SIG_DFL && action.sa_handler != SIG_IGN && (action.sa_flags & SA_SIGINFO);
  if (handled && action.sa_sigaction != on_stop_signal) {
    pcntl_handler = action.sa_sigaction;
    action.sa_sigaction = on_stop_signal;
    zend_sigaction(number, &action, NULL);
  }
}

/* ---- between attempts ---- */

/* Ends the previous attempt, if any. Its output is flushed first, and none of its state is left for
 * the next. False: an output callback threw. */
static bool end_attempt(pogo_worker *w) {
  php_output_end_all();
  pogo_printed_flush();
  if (EG(exception)) {
    return false;
  }

  if (w->limit < 0) {
    w->limit = pogo_time_limit_now();
  }
  pogo_restore_time_limit(w->limit);
  pogo_time_limit(0);

  pogo_attempt_end();
  pogo_tasks_end();
  w->last.number = w->lease;
  w->lease = 0;
  pogo_forget(&w->unsettled);

  w->exited = w->escaped = false;
  pogo_forget(&w->thrown);
  pogo_forget_last_error();
  PG(connection_status) = PHP_CONNECTION_NORMAL;
  PG(ignore_user_abort) = 1; /* no user is connected to a job */
  if (SG(request_info).no_headers) { /* in a host: discard what header() has collected */
    sapi_header_op(SAPI_HEADER_DELETE_ALL, NULL);
  }
  SG(sapi_headers).http_response_code = 200;
  return true;
}

/* Repeats a request for work until there is an answer; a node that has gone is
 * given some time to come back. */
static bool ask(pogo_worker *w, pogo_request *r, pogo_answer *a) {
  pogo_link *l = &POGO_G(link);
  int waited = 0, delay = 50;
  for (;;) {
    if (pogo_call(l, r, POGO_WAIT_WORK, a) == POGO_ANSWERED) {
      pogo_task_forget(w);
      w->last.number = 0;
      return true;
    }
    if (l->stopped || EG(exception) || waited >= RECONNECT_MS || !pogo_pause(l, delay, POGO_WAIT_WORK)) {
      return false;
    }
    waited += delay;
    delay = MIN(2 * delay, 1000);
  }
}

static void tell_to_end(pogo_worker *w) {
  w->told_to_end = true;
#ifdef POGO_STATIC
  pogo_time_limit(LEAVE_SECONDS);
#endif
}

/* Takes a delivery as the answer to Next has it. */
static void keep_next(pogo_worker *w, pogo_field delivery) {
  memcpy(&w->next.lease, delivery.p, sizeof w->next.lease);
  w->next.message = zend_string_init(delivery.p + sizeof w->next.lease, delivery.len - sizeof w->next.lease, false);
  w->next.since = pogo_now_ms();
  w->next.open = false;
  w->serial = POGO_G(link).serial;
}

/* False: the script must ask the node, unless there is an exception. */
static bool next_from_tray(pogo_worker *w) {
  pogo_field delivery;
  bool has_job = !w->told_to_end && pogo_tray_take(&POGO_G(link), pogo_bytes("", 0), POGO_WAIT_WORK, 0, &delivery);
  if (has_job) {
    keep_next(w, delivery);
  }
  return has_job;
}

/* Sends Next, NextTask or Wait, and keeps what the node answers. */
static void ask_for_next(pogo_worker *w, pogo_request *r) {
  pogo_answer a;
  pogo_pass_gate();
  if (w->told_to_end || w->signalled || !ask(w, r, &a)) {
    if (!EG(exception)) tell_to_end(w);
    return;
  }

  if (a.code == 1 && a.len >= sizeof w->next.lease) {
    keep_next(w, pogo_bytes(a.body, a.len));
    POGO_G(link).tray.stage = POGO_TRAY_RUNS;
  } else if (a.code != 1 || r->op != POGO_WAIT) {
    if (a.code != 0) {
      php_error_docref(NULL, E_WARNING, "the node gave %s \"%s\" no job: code %d %.500s",
                       w->pool ? "pool" : "worker", ZSTR_VAL(w->name), a.code, a.body);
    }
    tell_to_end(w);
  }
}

/* Builds a Wait, which gives back the next delivery if there is one. */
static pogo_request wait_request(pogo_worker *w, int64_t milliseconds, bool take) {
  pogo_field unstarted = pogo_int((int64_t)w->next.lease);
  w->next.lease = 0;
  pogo_forget(&w->next.message);
  return POGO_REQUEST(POGO_WAIT, pogo_text(w->name), pogo_int(milliseconds), pogo_int(take), unstarted);
}

void pogo_worker_await(pogo_worker *w, int64_t milliseconds, bool take) {
  if (!end_attempt(w)) {
    return;
  }
  bool only_looks = take && !milliseconds && !w->next.lease;
  if ((only_looks && next_from_tray(w)) || EG(exception)) {
    return;
  }

  pogo_request r = wait_request(w, milliseconds, take);
  ask_for_next(w, &r);
  w->next.open = w->next.lease && milliseconds > 0;
}

void pogo_worker_accept(pogo_worker *w) {
  if (!w->next.lease || !w->next.open) {
    return;
  }

  pogo_answer a;
  pogo_request r = POGO_REQUEST(POGO_ACCEPT, pogo_int((int64_t)w->next.lease));
  w->next.open = false;
  if (pogo_call(&POGO_G(link), &r, POGO_WAIT_DEAF, &a) != POGO_ANSWERED || a.code != 1) {
    w->next.lease = 0;
    pogo_forget(&w->next.message);
  }
}

/* Starts the next delivery, and waits for one if there is none. False: the script must leave its loop, or an
 * exception. */
static bool next(pogo_worker *w, zval *message) {
  pogo_worker_accept(w);
  if (!w->next.lease && !next_from_tray(w) && !EG(exception)) {
    pogo_request r = w->pool ? pogo_task_request(w, POGO_NEXT_TASK, ZSTR_EMPTY_ALLOC())
                             : POGO_REQUEST(POGO_NEXT, pogo_text(w->name));
    ask_for_next(w, &r);
  }
  if (!w->next.lease) {
    w->leaving = w->told_to_end;
    return false;
  }

  w->lease = w->next.lease;
  w->unsettled = w->pool ? NULL : zend_string_copy(w->next.message);
  ZVAL_STR(message, w->next.message);
  memset(&w->next, 0, sizeof w->next);
  /* Before begin: starting a timer clears the flag that an interrupt sets. */
  if (w->limit > 0) {
    pogo_script_limit(w->limit);
  }
  pogo_attempt_begin(w->lease);
  if (zend_atomic_bool_load_ex(&EG(timed_out))) {
    zend_timeout(); /* the interrupt came before the delivery, and the closure might begin with a sleep */
  }
  return true;
}

/* ---- the worker of a schedule ---- */

/* Such a worker is named after the queue of its runs: command.RunQueues, and the schedule's id. */
static bool runs_schedule(pogo_worker *w) {
  return !w->pool && !strncmp(ZSTR_VAL(w->name), ZEND_STRL("schedule/"));
}

/* Sets a key of the script's $_SERVER, which is not PHP's own once the script has written to it. */
static void set_server(const char *key, const char *value) {
  zval *server = zend_hash_str_find_ind(&EG(symbol_table), ZEND_STRL("_SERVER"));
  if (!server) {
    return;
  }
  ZVAL_DEREF(server);
  if (Z_TYPE_P(server) == IS_ARRAY) {
    SEPARATE_ARRAY(server);
    add_assoc_string(server, key, value);
  }
}

/* Calls the closure without an argument, and acks the run when it returns. The message is the id
 * of the delivery, a space, and the slot. */
static void call_for_run(pogo_worker *w, zend_fcall_info *fci, zend_fcall_info_cache *fcc, const char *message) {
  size_t id = strcspn(message, " ");
  set_server("POGO_SCHEDULED_AT", message[id] ? message + id + 1 : "");
  zend_call_function(fci, fcc);
  if (EG(exception)) {
    return;
  }

  php_output_end_all();
  zend_function *ack = zend_hash_str_find_ptr(CG(function_table), ZEND_STRL("pogo_queue_ack"));
  if (ack && !EG(exception)) { /* disable_functions may have removed it */
    zval args[2];
    ZVAL_STR(&args[0], w->name);
    ZVAL_STRINGL(&args[1], message, id);
    zend_call_known_function(ack, NULL, NULL, NULL, 2, args, NULL);
    zval_ptr_dtor(&args[1]);
  }
}

/* ---- the function ---- */

ZEND_NAMED_FUNCTION(pogo_worker_handle_request) {
  zend_fcall_info fci;
  zend_fcall_info_cache fcc;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_FUNC(fci, fcc)
  ZEND_PARSE_PARAMETERS_END();

  pogo_worker *w = &POGO_G(worker);
  if (w->leaving) { /* its loop ignores false, as that of Symfony's messenger:consume does */
    zend_release_fcall_info_cache(&fcc);
    zend_throw_unwind_exit();
    RETURN_THROWS();
  }

  zval message, result;
  bool between = w->next.lease || end_attempt(w); /* the wait for a delivery has ended the attempt */
  if (!between || !next(w, &message)) {
    zend_release_fcall_info_cache(&fcc);
    if (EG(exception)) {
      RETURN_THROWS();
    }
    RETURN_FALSE;
  }

  ZVAL_UNDEF(&result);
  fci.retval = &result;
  if (runs_schedule(w)) {
    call_for_run(w, &fci, &fcc, Z_STRVAL(message));
  } else {
    fci.params = &message;
    fci.param_count = 1;
    zend_call_function(&fci, &fcc);
  }
  if (w->pool && !EG(exception) && !Z_ISUNDEF(result)) {
    pogo_task_returned(w, &result);
  }
  zval_ptr_dtor(&message);
  zval_ptr_dtor(&result);

  if (EG(exception)) { /* it propagates to the caller, which usually lets the script end */
    w->exited = pogo_script_exits();
    w->escaped = !w->exited;
    if (w->escaped) {
      pogo_keep_thrown(w, EG(exception));
      if (w->pool) pogo_task_broke(w, pogo_reason(w)); /* the script may catch it and ask for the next task */
    }
    RETURN_THROWS();
  }
  RETURN_TRUE;
}

bool pogo_worker_enter(void) {
  bool command_line = !strcmp(sapi_module.name, "cli");
  if (!POGO_G(worker).active) {
    const char *name = getenv("POGO_WORKER");
    bool pool = !name || !*name;
    if (pool) {
      name = getenv("POGO_POOL");
    }
    if (!command_line) {
      zend_throw_exception_ex(spl_ce_RuntimeException, 0, "%s() is for the script of a worker, not for a page",
                              get_active_function_name());
      return false;
    }
    if (!name || !*name) {
      zend_throw_exception_ex(spl_ce_RuntimeException, 0, "%s() needs a worker on the command line: "
                              "set POGO_WORKER to the name of a worker, or POGO_POOL to the name of a pool",
                              get_active_function_name());
      return false;
    }
    pogo_worker_begin(zend_string_init(name, strlen(name), 0), pool);
  }

  if (command_line) {
    watch_stop_signal(SIGTERM);
    watch_stop_signal(SIGINT);
  }
  return true;
}

static ZEND_NAMED_FUNCTION(handle_request_on_command_line) {
  if (!pogo_worker_enter()) {
    RETURN_THROWS();
  }
  pogo_worker_handle_request(INTERNAL_FUNCTION_PARAM_PASSTHRU);
}

ZEND_BEGIN_ARG_WITH_RETURN_TYPE_INFO_EX(arginfo_handle_request, 0, 1, _IS_BOOL, 0)
  ZEND_ARG_TYPE_INFO(0, callback, IS_CALLABLE, 0)
ZEND_END_ARG_INFO()

static const zend_function_entry command_line_functions[] = {
  ZEND_NAMED_FE(frankenphp_handle_request, handle_request_on_command_line, arginfo_handle_request)
  ZEND_FE_END
};
static bool defined_here;

/* ---- a worker script's life ---- */

void pogo_worker_minit(void) {
  bool exists = zend_hash_str_exists(CG(function_table), ZEND_STRL("frankenphp_handle_request"));
  if (!exists && !strcmp(sapi_module.name, "cli")) { /* in a host it exists, and host.c replaces it */
    defined_here = zend_register_functions(NULL, command_line_functions, NULL, MODULE_PERSISTENT) == SUCCESS;
  }

  pogo_reason_minit();
}

void pogo_worker_mshutdown(void) {
  pogo_reason_mshutdown();
#if PHP_VERSION_ID < 80400
  if (defined_here) { /* their argument information ends with this library; 8.4 unloads it after its functions */
    zend_unregister_functions(command_line_functions, -1, NULL);
  }
#endif
  defined_here = false;
}

void pogo_worker_begin(zend_string *name, bool pool) {
  pogo_forget(&POGO_G(worker).unsettled);
  POGO_G(worker) = (pogo_worker){.active = true, .pid = getpid(), .name = name, .pool = pool, .limit = -1};
}

/* Tells the node why the script has ended. */
static void report_end(pogo_worker *w) {
  zend_string *reason = pogo_reason(w);
  pogo_keep_end_reason(ZSTR_VAL(reason));

  pogo_request r;
  pogo_answer a;
  if (w->next.lease) {
    r = wait_request(w, 0, false);
    (void)pogo_call(&POGO_G(link), &r, POGO_WAIT_DEAF, &a); /* as below */
  }

  pogo_field status = pogo_int(EG(exit_status));
  if (w->pool) {
    if (w->lease) w->last.number = w->lease;
    r = pogo_task_request(w, POGO_TASK_ENDED, reason);
    r.field[r.n++] = status;
  } else {
    r = POGO_REQUEST(POGO_ENDED, pogo_text(w->name), pogo_int((int64_t)w->lease), status, pogo_text(reason));
  }

  (void)pogo_call(&POGO_G(link), &r, POGO_WAIT_DEAF, &a); /* if the node is gone, so is the attempt */
  zend_string_release(reason);
}

/* The script has ended. Its shutdown functions and destructors have run and its
 * output is written, all within the attempt. */
void pogo_worker_rshutdown(void) {
  pogo_worker *w = &POGO_G(worker);
  if (!w->active) {
    return;
  }
  if (w->pid == getpid()) {
    pogo_printed_flush();
    pogo_attempt_end();
    report_end(w);
  }

  pogo_link_close(&POGO_G(link)); /* its Hello named this worker */
  pogo_signals_listen(false);
  zval_ptr_dtor(&w->on_signal);
  pogo_forget(&w->next.message);
  pogo_forget(&w->unsettled);
  pogo_forget(&w->thrown);
  pogo_task_forget(w);
  zend_string_release(w->name);
  memset(w, 0, sizeof *w);
}
