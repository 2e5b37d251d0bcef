//go:build php

/* The functions of section Queue. They carry arguments to the node and its answer back. The node
 * implements them. This file has only what must work without a node. */
#include "base.h"

#include "answer.h"
#include "arguments.h"
#include "call.h"
#include "collect.h"
#include "dispatch.h"
#include "interrupt.h"
#include "link.h"
#include "origin.h"
#include "printed.h"
#include "report.h"
#include "tray.h"

#define MAX_REASON ((size_t)64 << 10) /* the node keeps 8 KiB of it */

/* Makes a call whose first fields are a queue and an id, and returns the node's code. One that does
 * not fit a frame names a delivery that cannot exist. */
static zend_long call_settle(pogo_request *r) {
  if (!r->field[0].len || !r->field[1].len) {
    return POGO_CODE_BACKEND; /* checked before "no node", because no node would accept it */
  }

  /* The node keeps an attempt's output with the job, so it must have it before the job is settled.
   * Output buffers stay as they are. */
  if (r->op != POGO_DELETE && pogo_in_worker()) {
    pogo_printed_flush();
  }
  if (r->op != POGO_DELETE && r->op != POGO_TOUCH) {
    pogo_forget(&POGO_G(worker).unsettled);
  }

  pogo_answer a;
  pogo_outcome o = pogo_call(&POGO_G(link), r, POGO_WAIT_PLAIN, &a);
  bool has_payload = r->op == POGO_RELEASE_AS || r->op == POGO_FAIL_AS;
  return o == POGO_ANSWERED ? a.code : o == POGO_TOO_LONG && !has_payload ? POGO_CODE_BACKEND : pogo_code_of(o);
}

/* Whether a delivery is the one that this thread's handler got. */
static bool is_attempt(const zend_string *id) { return pogo_in_worker() && pogo_lease_of(id) == POGO_G(worker).lease; }

/* ---- the functions ---- */

ZEND_FUNCTION(pogo_queue_push) {
  zend_string *queue, *payload;
  zend_long delay = 0;
  ZEND_PARSE_PARAMETERS_START(2, 3)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(payload)
    Z_PARAM_OPTIONAL
    Z_PARAM_LONG(delay)
  ZEND_PARSE_PARAMETERS_END();
  if (pogo_bad_delay(3, (double)delay)) {
    RETURN_THROWS();
  }
  if (pogo_collecting()) {
    pogo_collect_delayed(return_value, queue, payload, delay);
    return;
  }

  pogo_origin from;
  pogo_request r = POGO_REQUEST(POGO_PUSH, pogo_text(queue), pogo_text(payload), pogo_int(delay));
  pogo_call_json(return_value, pogo_with_origin(&r, &from));
}

static zend_long ack(const zend_string *queue, const zend_string *id) {
  if (pogo_result_is_lost(id)) {
    return POGO_CODE_BACKEND;
  }

  zend_long code = call_settle(&POGO_REQUEST(POGO_ACK, pogo_text(queue), pogo_text(id)));
  if (code == 1 && is_attempt(id)) {
    pogo_attempt_ack();
  }
  return code;
}

ZEND_FUNCTION(pogo_queue_ack) {
  zend_string *queue, *id;
  ZEND_PARSE_PARAMETERS_START(2, 2)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
  ZEND_PARSE_PARAMETERS_END();

  RETURN_LONG(ack(queue, id));
}

/* Whether this is the running attempt, and its message allows an ack without an answer. In every other case the
 * script must get the node's code. */
static bool may_ack_async(const zend_string *queue, const zend_string *id) {
  static const char end[] = ",\"ahead\":true}";
  const pogo_worker *w = &POGO_G(worker);
  const zend_string *message = w->unsettled;
  const pogo_link *l = &POGO_G(link);
  if (!message || ZSTR_LEN(message) < sizeof end || strcmp(ZSTR_VAL(message) + ZSTR_LEN(message) - strlen(end), end)) {
    return false;
  }

  smart_str begin = {0};
  smart_str_appends(&begin, "{\"id\":\"");
  smart_str_append(&begin, id);
  smart_str_appends(&begin, "\",\"queue\":\"");
  smart_str_append(&begin, queue);
  smart_str_appends(&begin, "\",\"payload\"");
  bool same = zend_string_starts_with(message, begin.s);
  smart_str_free(&begin);
  bool is_in_time = !w->lags_until || pogo_now_ms() < w->lags_until;
  return same && is_in_time && l->fd >= 0 && l->serial == w->serial && l->pid == pogo_pid();
}

ZEND_FUNCTION(pogo_queue_ack_async) {
  zend_string *queue, *id;
  ZEND_PARSE_PARAMETERS_START(2, 2)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
  ZEND_PARSE_PARAMETERS_END();

  pogo_worker *w = &POGO_G(worker);
  if (may_ack_async(queue, id)) {
    pogo_forget(&w->unsettled);
    if (pogo_in_worker()) {
      pogo_printed_flush(); /* as in call_settle */
    }
    if (pogo_tray_ack(&POGO_G(link), pogo_lease_of(id))) {
      pogo_attempt_ack();
      RETURN_LONG(1);
    }
  }
  RETURN_LONG(ack(queue, id));
}

/* A call that names a delivery and a number of seconds. A release may have a reason too. */
static void on_delivery(INTERNAL_FUNCTION_PARAMETERS, enum pogo_op op) {
  zend_string *queue, *id, *reason = ZSTR_EMPTY_ALLOC();
  zend_long delay = 0;
  ZEND_PARSE_PARAMETERS_START(2, op == POGO_RELEASE ? 4 : 3)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
    Z_PARAM_OPTIONAL
    Z_PARAM_LONG(delay)
    Z_PARAM_STR(reason)
  ZEND_PARSE_PARAMETERS_END();
  if (pogo_bad_delay(3, (double)delay)) {
    RETURN_THROWS();
  }

  pogo_request r = POGO_REQUEST(op, pogo_text(queue), pogo_text(id), pogo_int(delay), pogo_cut(reason, MAX_REASON));
  if (!ZSTR_LEN(reason)) { /* an older node refuses the field */
    r.n--;
  }
  RETURN_LONG(call_settle(&r));
}

ZEND_FUNCTION(pogo_queue_release) { on_delivery(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_RELEASE); }

ZEND_FUNCTION(pogo_queue_touch) { on_delivery(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_TOUCH); }

ZEND_FUNCTION(pogo_queue_postpone) {
  zend_string *queue, *id, *hold = ZSTR_EMPTY_ALLOC();
  double seconds = 0;
  ZEND_PARSE_PARAMETERS_START(2, 4)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
    Z_PARAM_OPTIONAL
    Z_PARAM_DOUBLE(seconds)
    Z_PARAM_STR(hold)
  ZEND_PARSE_PARAMETERS_END();
  if (pogo_bad_delay(3, seconds)) {
    RETURN_THROWS();
  }
  if (ZSTR_LEN(hold) && !zend_string_equals_literal(hold, "group") && !zend_string_equals_literal(hold, "queue")) {
    zend_argument_value_error(4, "must be \"\", \"group\" or \"queue\"");
    RETURN_THROWS();
  }

  pogo_request r = POGO_REQUEST(POGO_POSTPONE, pogo_text(queue), pogo_text(id), pogo_millis(seconds), pogo_text(hold));
  RETURN_LONG(call_settle(&r));
}

ZEND_FUNCTION(pogo_queue_fail) {
  zend_string *queue, *id, *reason = NULL;
  ZEND_PARSE_PARAMETERS_START(2, 3)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
    Z_PARAM_OPTIONAL
    Z_PARAM_STR(reason)
  ZEND_PARSE_PARAMETERS_END();

  RETURN_LONG(call_settle(&POGO_REQUEST(POGO_FAIL, pogo_text(queue), pogo_text(id), pogo_cut(reason, MAX_REASON))));
}

/* Throws for an empty payload, which the log could not tell from none. */
static bool bad_new_payload(zend_string *payload) {
  if (!ZSTR_LEN(payload)) {
    zend_argument_value_error(3, "must not be empty");
  }
  return !ZSTR_LEN(payload);
}

ZEND_FUNCTION(pogo_queue_release_as) {
  zend_string *queue, *id, *payload, *reason = NULL;
  double seconds = 0;
  ZEND_PARSE_PARAMETERS_START(3, 5)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
    Z_PARAM_STR(payload)
    Z_PARAM_OPTIONAL
    Z_PARAM_DOUBLE(seconds)
    Z_PARAM_STR(reason)
  ZEND_PARSE_PARAMETERS_END();
  if (bad_new_payload(payload) || pogo_bad_delay(4, seconds)) {
    RETURN_THROWS();
  }

  pogo_request r = POGO_REQUEST(POGO_RELEASE_AS, pogo_text(queue), pogo_text(id), pogo_text(payload),
                                pogo_cut(reason, MAX_REASON), pogo_millis(seconds));
  RETURN_LONG(call_settle(&r));
}

ZEND_FUNCTION(pogo_queue_fail_as) {
  zend_string *queue, *id, *payload, *reason = NULL;
  ZEND_PARSE_PARAMETERS_START(3, 4)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
    Z_PARAM_STR(payload)
    Z_PARAM_OPTIONAL
    Z_PARAM_STR(reason)
  ZEND_PARSE_PARAMETERS_END();
  if (bad_new_payload(payload)) {
    RETURN_THROWS();
  }

  pogo_request r =
      POGO_REQUEST(POGO_FAIL_AS, pogo_text(queue), pogo_text(id), pogo_text(payload), pogo_cut(reason, MAX_REASON));
  RETURN_LONG(call_settle(&r));
}

ZEND_FUNCTION(pogo_queue_status) {
  zend_string *queue = NULL;
  ZEND_PARSE_PARAMETERS_START(0, 1)
    Z_PARAM_OPTIONAL
    Z_PARAM_STR_OR_NULL(queue)
  ZEND_PARSE_PARAMETERS_END();

  pogo_answer a;
  pogo_request r = POGO_REQUEST(POGO_STATUS, pogo_text(queue));
  if (pogo_call(&POGO_G(link), &r, POGO_WAIT_PLAIN, &a) != POGO_ANSWERED) {
    RETURN_STRING("{\"ready\":false,\"queues\":[]}");
  }
  RETURN_STRINGL(a.body, a.len);
}

ZEND_FUNCTION(pogo_queue) {
  zend_string *data;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_STR(data)
  ZEND_PARSE_PARAMETERS_END();
  if (pogo_collecting()) {
    zend_string *queue = zend_string_init(ZEND_STRL("default"), false);
    pogo_collect_one(return_value, queue, data, NULL);
    zend_string_release(queue);
    zval_ptr_dtor(return_value);
    RETURN_LONG(1);
  }

  pogo_answer a;
  pogo_origin from;
  pogo_request r = POGO_REQUEST(POGO_PUSH, pogo_bytes(ZEND_STRL("default")), pogo_text(data), pogo_int(0));
  pogo_outcome o = pogo_call(&POGO_G(link), pogo_with_origin(&r, &from), POGO_WAIT_PLAIN, &a);
  RETURN_LONG(o == POGO_ANSWERED ? a.code : pogo_code_of(o));
}

ZEND_FUNCTION(pogo_queue_failed) {
  zend_string *queue;
  zend_long limit = 100;
  ZEND_PARSE_PARAMETERS_START(1, 2)
    Z_PARAM_STR(queue)
    Z_PARAM_OPTIONAL
    Z_PARAM_LONG(limit)
  ZEND_PARSE_PARAMETERS_END();

  pogo_call_json(return_value, &POGO_REQUEST(POGO_FAILED, pogo_text(queue), pogo_int(limit)));
}

static void on_failed(INTERNAL_FUNCTION_PARAMETERS, enum pogo_op op) {
  zend_string *queue, *id;
  ZEND_PARSE_PARAMETERS_START(2, 2)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
  ZEND_PARSE_PARAMETERS_END();

  pogo_call_json(return_value, &POGO_REQUEST(op, pogo_text(queue), pogo_text(id)));
}

ZEND_FUNCTION(pogo_queue_retry_failed) { on_failed(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_RETRY_FAILED); }
ZEND_FUNCTION(pogo_queue_restart_failed) { on_failed(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_RESTART_FAILED); }
ZEND_FUNCTION(pogo_queue_forget_failed) { on_failed(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_FORGET_FAILED); }

static void on_queue(INTERNAL_FUNCTION_PARAMETERS, enum pogo_op op) {
  zend_string *queue;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_STR(queue)
  ZEND_PARSE_PARAMETERS_END();
  pogo_call_json(return_value, &POGO_REQUEST(op, pogo_text(queue)));
}

ZEND_FUNCTION(pogo_queue_purge_failed) { on_queue(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_PURGE_FAILED); }
ZEND_FUNCTION(pogo_queue_clear) { on_queue(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_CLEAR); }

/* Makes a pause or a resume. An empty name is sent too, so that the node refuses it. */
static void call_for_name(zval *return_value, pogo_request *r, const zend_string *name) {
  if (name) {
    r->field[r->n++] = pogo_text(name);
  }
  pogo_call_json(return_value, r);
}

ZEND_FUNCTION(pogo_queue_resume) {
  zend_string *queue, *name = NULL;
  ZEND_PARSE_PARAMETERS_START(1, 2)
    Z_PARAM_STR(queue)
    Z_PARAM_OPTIONAL
    Z_PARAM_STR_OR_NULL(name)
  ZEND_PARSE_PARAMETERS_END();

  call_for_name(return_value, &POGO_REQUEST(POGO_RESUME, pogo_text(queue)), name);
}

ZEND_FUNCTION(pogo_queue_pause) {
  zend_string *queue, *name = NULL;
  double seconds = 0;
  ZEND_PARSE_PARAMETERS_START(1, 3)
    Z_PARAM_STR(queue)
    Z_PARAM_OPTIONAL
    Z_PARAM_DOUBLE(seconds)
    Z_PARAM_STR_OR_NULL(name)
  ZEND_PARSE_PARAMETERS_END();
  if (pogo_bad_delay(2, seconds)) {
    RETURN_THROWS();
  }

  call_for_name(return_value, &POGO_REQUEST(POGO_PAUSE, pogo_text(queue), pogo_millis(seconds)), name);
}

/* Makes a push with $options. The node checks the options. */
static void call_with(zval *return_value, enum pogo_op op, zend_string *queue, zend_string *payload, zval *options) {
  smart_str json = {0};
  const char *wrong = options && zend_hash_num_elements(Z_ARRVAL_P(options)) ? pogo_json(&json, options) : NULL;
  if (!wrong) {
    pogo_origin from;
    pogo_request r = POGO_REQUEST(op, pogo_text(queue), pogo_text(payload), pogo_text(json.s));
    pogo_call_json(return_value, pogo_with_origin(&r, &from));
  } else if (!EG(exception)) {
    zend_argument_value_error(3, "cannot be sent: %s", wrong);
  }
  smart_str_free(&json);
}

ZEND_FUNCTION(pogo_queue_push_with) {
  zend_string *queue, *payload;
  zval *options;
  ZEND_PARSE_PARAMETERS_START(3, 3)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(payload)
    Z_PARAM_ARRAY(options)
  ZEND_PARSE_PARAMETERS_END();

  if (pogo_collecting()) {
    pogo_collect_one(return_value, queue, payload, options);
  } else {
    call_with(return_value, POGO_PUSH_WITH, queue, payload, options);
  }
}

ZEND_FUNCTION(pogo_queue_push_many) {
  zend_string *queue;
  HashTable *payloads;
  zval *options = NULL;
  ZEND_PARSE_PARAMETERS_START(2, 3)
    Z_PARAM_STR(queue)
    Z_PARAM_ARRAY_HT(payloads)
    Z_PARAM_OPTIONAL
    Z_PARAM_ARRAY(options)
  ZEND_PARSE_PARAMETERS_END();

  smart_str fields = {0};
  zval *wrong = pogo_append_strings(&fields, payloads);
  if (wrong) {
    zend_argument_type_error(2, "must be an array of strings, %s given", zend_zval_value_name(wrong));
  } else if (pogo_collecting()) {
    pogo_collect_many(return_value, queue, payloads, options);
  } else {
    call_with(return_value, POGO_PUSH_MANY, queue, fields.s, options);
  }
  smart_str_free(&fields);
}

ZEND_FUNCTION(pogo_queue_list) {
  zend_string *queue, *state, *cursor = ZSTR_EMPTY_ALLOC();
  zend_long limit = 100;
  ZEND_PARSE_PARAMETERS_START(2, 4)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(state)
    Z_PARAM_OPTIONAL
    Z_PARAM_LONG(limit)
    Z_PARAM_STR(cursor)
  ZEND_PARSE_PARAMETERS_END();

  pogo_request r = POGO_REQUEST(POGO_LIST, pogo_text(queue), pogo_text(state), pogo_int(limit), pogo_text(cursor));
  pogo_call_json(return_value, &r);
}

ZEND_FUNCTION(pogo_queue_delete) {
  zend_string *queue, *id;
  ZEND_PARSE_PARAMETERS_START(2, 2)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
  ZEND_PARSE_PARAMETERS_END();

  RETURN_LONG(call_settle(&POGO_REQUEST(POGO_DELETE, pogo_text(queue), pogo_text(id))));
}
