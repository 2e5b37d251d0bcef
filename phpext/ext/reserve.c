//go:build php

/* pogo_queue_reserve: a delivery for a script with its own loop. The node holds the job for this
 * connection, and releases it when the connection closes. So the end of a request closes it
 * (pogo.c). */
#include "base.h"

#include "call.h"
#include "dispatch.h"
#include "link.h"
#include "process.h"
#include "report.h"
#include "reserve.h"
#include "tray.h"

#define MAX_WAIT 86400.0 /* seconds */
#define SLACK_MS 3000    /* how late the node may answer: even without a wait it may take a second */
#define REFUSED_MS 50    /* the pause of a refused call that has a wait, so that its loop does not spin */
#define LAGS_MS 1000     /* a longer job waits for its ack, and so hears if its lease has ended */

/* Writes the names one per line. False: an exception. */
static bool take_names(smart_str *names, HashTable *queues) {
  zval *v;
  if (!zend_hash_num_elements(queues)) {
    zend_argument_value_error(1, "must name at least one queue");
    return false;
  }
  ZEND_HASH_FOREACH_VAL(queues, v) {
    ZVAL_DEREF(v);
    if (Z_TYPE_P(v) != IS_STRING) {
      zend_argument_type_error(1, "must be an array of queue names, %s given", zend_zval_value_name(v));
      return false;
    }
    if (!Z_STRLEN_P(v) || memchr(Z_STRVAL_P(v), '\n', Z_STRLEN_P(v))) {
      zend_argument_value_error(1, "must contain queue names, not \"%s\"", Z_STRVAL_P(v));
      return false;
    }
    if (names->s) {
      smart_str_appendc(names, '\n');
    }
    smart_str_append(names, Z_STR_P(v));
  } ZEND_HASH_FOREACH_END();
  return true;
}

/* The script holds too many jobs. The node sends a warning only now and then. */
static void refused(zval *return_value, pogo_link *l, const pogo_answer *a, int64_t wait) {
  if (a->len) {
    php_error_docref(NULL, E_WARNING, "%.*s", (int)MIN(a->len, 500), a->body);
  }
  if (wait > 0 && !EG(exception)) {
    (void)pogo_pause(l, (int)MIN(wait, REFUSED_MS), POGO_WAIT_HANDLERS);
  }
  if (EG(exception)) {
    RETURN_THROWS();
  }
  RETURN_STRING("null");
}

/* Lets pogo_queue_ack_async know the message that pogo_queue_reserve_ahead returns. */
static void keep_unsettled(const zval *message) {
  pogo_worker *w = &POGO_G(worker);
  pogo_forget(&w->unsettled);
  w->unsettled = zend_string_copy(Z_STR_P(message));
  w->serial = POGO_G(link).serial;
  w->lags_until = pogo_now_ms() + LAGS_MS;
}

/* False: the script must ask the node, unless there is an exception. */
static bool from_tray(zval *return_value, zend_string *names, int64_t until) {
  if (pogo_tray_passes_over(&POGO_G(link), names)) {
    RETVAL_STRING("false");
    return true;
  }

  pogo_field delivery;
  if (!pogo_tray_take(&POGO_G(link), pogo_text(names), POGO_WAIT_HANDLERS, until, &delivery)) {
    return false;
  }
  RETVAL_STRINGL(delivery.p + sizeof(uint64_t), delivery.len - sizeof(uint64_t));
  keep_unsettled(return_value);
  return true;
}

static pogo_request request_of(uint8_t op, const zend_string *names, int64_t wait, zend_long more) {
  switch (op) {
    case POGO_RESERVE_MANY: return POGO_REQUEST(op, pogo_text(names), pogo_int(wait), pogo_int(more));
    case POGO_RESERVE_AHEAD: return POGO_REQUEST(op, pogo_text(names), pogo_int(more));
    default: return POGO_REQUEST(op, pogo_text(names), pogo_int(wait));
  }
}

/* Asks until there is an answer or the time is over, because a node that is down or shutting down
 * may come back in time. A host does not wait for a node that is shutting down. more is the last field of
 * ReserveMany and ReserveAhead. */
static void reserve(zval *return_value, uint8_t op, zend_string *names, int64_t wait, zend_long more) {
  pogo_link *l = &POGO_G(link);
  enum pogo_wait how = op == POGO_WATCH ? POGO_WAIT_SLEEP : POGO_WAIT_HANDLERS;
  int64_t until = pogo_now_ms() + wait + (wait > 0); /* the clock is cut to whole milliseconds */
  if (op == POGO_RESERVE_AHEAD && (from_tray(return_value, names, until + SLACK_MS) || EG(exception))) {
    return;
  }
  if (op == POGO_RESERVE_AHEAD && (l->fd < 0 || !l->serves[op])) { /* only a greeting says if the node knows it */
    op = POGO_RESERVE;
  }

  for (int delay = 50;; delay = MIN(2 * delay, 1000)) {
    int64_t left = MIN(MAX(until - pogo_now_ms(), 0), wait);
    pogo_answer a;
    pogo_request r = request_of(op, names, left, more);
    pogo_outcome o = pogo_call_until(l, &r, how, until + SLACK_MS, &a);

    if (EG(exception)) { /* thrown by a signal handler */
      RETURN_THROWS();
    }
    if (o == POGO_ANSWERED && a.code == 1) {
      l->holds = l->holds || a.body[0] == '{' || a.body[0] == '[';
      RETVAL_STRINGL(a.body, a.len);
      if (op == POGO_RESERVE_AHEAD) {
        pogo_tray_hears(l, names, a.body[0] == '{');
        keep_unsettled(return_value);
      }
      return;
    }
    if (o == POGO_ANSWERED && a.code == POGO_CODE_UNKNOWN) {
      zend_argument_value_error(1, "%.*s", (int)MIN(a.len, 500), a.body);
      RETURN_THROWS();
    }
    if (o == POGO_ANSWERED && a.code == POGO_CODE_BACKEND) {
      refused(return_value, l, &a, left);
      return;
    }

#ifdef POGO_STATIC
    bool over = o == POGO_ANSWERED && op != POGO_WATCH;
#else
    bool over = false;
#endif
    if (op == POGO_WATCH && !strcmp(l->error, POGO_NODE_IS_OLDER)) { /* or the caller's loop would spin */
      l->stopped = false;
      delay = (int)wait;
    }
    left = until - pogo_now_ms();
    over = over || l->stopped || o == POGO_TOO_LONG || left <= 0;
    if (over || !pogo_pause(l, (int)MIN(delay, left), how)) {
      if (EG(exception)) {
        RETURN_THROWS();
      }
      RETURN_STRING("null");
    }
  }
}

static void reserve_from(zval *return_value, uint8_t op, HashTable *queues, double wait, zend_long more) {
  if (!(wait >= 0 && wait <= MAX_WAIT)) {
    uint32_t argument = op == POGO_RESERVE_MANY ? 3 : 2;
    zend_argument_value_error(argument, "must be between 0 and %d seconds (a day)", (int)MAX_WAIT);
    RETURN_THROWS();
  }

  if (pogo_in_worker()) {
    pogo_pass_gate();
  }
  smart_str names = {0};
  if (take_names(&names, queues)) {
    smart_str_0(&names);
    /* A wait too short for the wire is still a wait. */
    reserve(return_value, op, names.s, wait > 0 ? (int64_t)MAX(wait * 1000, 1) : 0, more);
  }
  smart_str_free(&names);
}

ZEND_FUNCTION(pogo_queue_reserve) {
  HashTable *queues;
  double wait = 0;
  ZEND_PARSE_PARAMETERS_START(1, 2)
    Z_PARAM_ARRAY_HT(queues)
    Z_PARAM_OPTIONAL
    Z_PARAM_DOUBLE(wait)
  ZEND_PARSE_PARAMETERS_END();

  reserve_from(return_value, POGO_RESERVE, queues, wait, 0);
}

ZEND_FUNCTION(pogo_queue_reserve_many) {
  HashTable *queues;
  zend_long most;
  double wait = 0;
  ZEND_PARSE_PARAMETERS_START(2, 3)
    Z_PARAM_ARRAY_HT(queues)
    Z_PARAM_LONG(most)
    Z_PARAM_OPTIONAL
    Z_PARAM_DOUBLE(wait)
  ZEND_PARSE_PARAMETERS_END();
  if (most < 1 || most > POGO_MAX_MANY) {
    zend_argument_value_error(2, "must be between 1 and %d", POGO_MAX_MANY);
    RETURN_THROWS();
  }

  reserve_from(return_value, POGO_RESERVE_MANY, queues, wait, most);
  if (Z_TYPE_P(return_value) == IS_STRING && zend_string_equals_literal(Z_STR_P(return_value), "null")) {
    zval_ptr_dtor(return_value);
    RETURN_STRING("[]");
  }
}

ZEND_FUNCTION(pogo_queue_reserve_ahead) {
  HashTable *queues;
  bool in_cluster = false;
  ZEND_PARSE_PARAMETERS_START(1, 2)
    Z_PARAM_ARRAY_HT(queues)
    Z_PARAM_OPTIONAL
    Z_PARAM_BOOL(in_cluster)
  ZEND_PARSE_PARAMETERS_END();

  reserve_from(return_value, POGO_G(worker).active ? POGO_RESERVE : POGO_RESERVE_AHEAD, queues, 0, in_cluster);
}

ZEND_FUNCTION(pogo_queue_watch) {
  HashTable *queues;
  double wait;
  ZEND_PARSE_PARAMETERS_START(2, 2)
    Z_PARAM_ARRAY_HT(queues)
    Z_PARAM_DOUBLE(wait)
  ZEND_PARSE_PARAMETERS_END();

  reserve_from(return_value, POGO_WATCH, queues, wait, 0);
  if (Z_TYPE_P(return_value) == IS_STRING) {
    bool is_ready = zend_string_equals_literal(Z_STR_P(return_value), "true");
    zval_ptr_dtor(return_value);
    RETURN_BOOL(is_ready);
  }
}

void pogo_request_end(void) {
  pogo_catch_up_last(&POGO_G(link));
  pogo_tasks_end();
  pogo_results_end();
  pogo_forget(&POGO_G(worker).unsettled);
  if (POGO_G(link).holds) { /* release the jobs that this request reserved and did not settle */
    pogo_link_close(&POGO_G(link));
  }
  pogo_link_trim(&POGO_G(link));
  if (!POGO_G(serving)) { /* a page worker may go on with its page until it asks for the next */
    pogo_locking_ends();
  }
}
