//go:build php

/* pogo_queue_report. The report travels as JSON, and the node checks it. */
#include "base.h"

#include "answer.h"
#include "arguments.h"
#include "call.h"
#include "dispatch.h"
#include "link.h"
#include "printed.h"
#include "report.h"

#define MAX_RESULTS 5000 /* as many jobs as a connection may hold */

void pogo_results_end(void) {
  pogo_worker *w = &POGO_G(worker);
  if (w->results.serials) {
    zend_array_destroy(w->results.serials);
    w->results.serials = NULL;
  }
}

/* A result that was refused does not count: its script has heard of that. */
static void note_result(const zend_string *id, const zval *answer) {
  pogo_worker *w = &POGO_G(worker);
  if (Z_TYPE_P(answer) != IS_STRING || !zend_string_starts_with_literal(Z_STR_P(answer), "{\"ok\":true")) {
    return;
  }
  if (w->results.pid != pogo_pid() || !w->results.serials) {
    pogo_results_end();
    w->results.serials = zend_new_array(0);
    w->results.pid = pogo_pid();
  }

  HashTable *serials = w->results.serials;
  zend_string *oldest;
  if (zend_hash_num_elements(serials) >= MAX_RESULTS) {
    ZEND_HASH_FOREACH_STR_KEY(serials, oldest) {
      zend_hash_del(serials, oldest);
      break;
    } ZEND_HASH_FOREACH_END();
  }

  zval serial; /* under the whole id, because a lease may come again after a restore */
  ZVAL_LONG(&serial, (zend_long)POGO_G(link).serial);
  zend_hash_str_update(serials, ZSTR_VAL(id), ZSTR_LEN(id), &serial);
}

bool pogo_result_is_lost(const zend_string *id) {
  const pogo_worker *w = &POGO_G(worker);
  if (!w->results.serials || w->results.pid != pogo_pid()) {
    return false;
  }

  const zval *noted = zend_hash_str_find(w->results.serials, ZSTR_VAL(id), ZSTR_LEN(id));
  if (!noted) {
    return false;
  }
  uint64_t serial = (uint64_t)Z_LVAL_P(noted);
  return pogo_connect(&POGO_G(link), POGO_WAIT_PLAIN) && POGO_G(link).serial != serial;
}

ZEND_FUNCTION(pogo_queue_report) {
  zend_string *queue, *id;
  zval *report;
  ZEND_PARSE_PARAMETERS_START(3, 3)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
    Z_PARAM_ARRAY(report)
  ZEND_PARSE_PARAMETERS_END();

  if (pogo_in_worker()) { /* what it has printed before comes first in the output */
    pogo_printed_flush();
  }
  bool has_result = pogo_member(Z_ARRVAL_P(report), "result");
  if (has_result) { /* its ack must wait: after a kill, nobody could make up for it */
    pogo_forget(&POGO_G(worker).unsettled);
  }

  smart_str json = {0};
  const char *wrong = pogo_json(&json, report);
  if (!wrong) {
    pogo_call_json(return_value, &POGO_REQUEST(POGO_REPORT, pogo_text(queue), pogo_text(id), pogo_text(json.s)));
    if (has_result) {
      note_result(id, return_value);
    }
  } else if (!EG(exception)) {
    zend_argument_value_error(3, "cannot be sent: %s", wrong);
  }
  smart_str_free(&json);
}
