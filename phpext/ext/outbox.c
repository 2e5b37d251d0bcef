//go:build php

/* pogo_outbox. Its arguments travel as JSON, and the node checks them. */
#include "base.h"

#include "answer.h"
#include "dispatch.h"
#include "link.h"
#include "origin.h"

ZEND_FUNCTION(pogo_outbox) {
  zend_string *call;
  zval *arguments;
  ZEND_PARSE_PARAMETERS_START(2, 2)
    Z_PARAM_STR(call)
    Z_PARAM_ARRAY(arguments)
  ZEND_PARSE_PARAMETERS_END();

  smart_str json = {0};
  const char *wrong = pogo_json(&json, arguments);
  if (!wrong) {
    pogo_origin from;
    pogo_request r = POGO_REQUEST(POGO_OUTBOX, pogo_text(call), pogo_text(json.s));
    pogo_call_json(return_value, pogo_with_origin(&r, &from));
  } else if (!EG(exception)) {
    zend_argument_value_error(2, "cannot be sent: %s", wrong);
  }
  smart_str_free(&json);
}
