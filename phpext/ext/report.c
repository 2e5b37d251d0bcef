//go:build php

/* pogo_queue_report. The report travels as JSON, and the node checks it. */
#include "base.h"

#include "answer.h"
#include "arguments.h"
#include "dispatch.h"
#include "link.h"
#include "printed.h"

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
      POGO_G(worker).result.lease = pogo_lease_of(id);
      POGO_G(worker).result.serial = POGO_G(link).serial;
    }
  } else if (!EG(exception)) {
    zend_argument_value_error(3, "cannot be sent: %s", wrong);
  }
  smart_str_free(&json);
}
