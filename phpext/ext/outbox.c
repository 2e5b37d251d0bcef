//go:build php

/* pogo_outbox. Its arguments travel as JSON, and the node checks them. */
#include "base.h"

#include "answer.h"
#include "arguments.h"
#include "dispatch.h"
#include "link.h"
#include "origin.h"

ZEND_FUNCTION(pogo_outbox) {
  zend_string *call;
  zval *arguments;
  double timeout = 10;
  ZEND_PARSE_PARAMETERS_START(2, 3)
    Z_PARAM_STR(call)
    Z_PARAM_ARRAY(arguments)
    Z_PARAM_OPTIONAL
    Z_PARAM_DOUBLE(timeout)
  ZEND_PARSE_PARAMETERS_END();
  if (pogo_bad_delay(3, timeout)) {
    RETURN_THROWS();
  }

  smart_str json = {0};
  const char *wrong = pogo_json(&json, arguments);
  if (!wrong) {
    pogo_origin from;
    pogo_request r = POGO_REQUEST(POGO_OUTBOX, pogo_text(call), pogo_text(json.s));
    pogo_call_json_until(return_value, pogo_with_origin(&r, &from), pogo_now_ms() + (int64_t)(timeout * 1000));
  } else if (!EG(exception)) {
    zend_argument_value_error(2, "cannot be sent: %s", wrong);
  }
  smart_str_free(&json);
}
