//go:build php

/* pogo_queue_push_each and pogo_outbox. Their arguments travel as JSON, and the node checks them. */
#include "base.h"

#include "answer.h"
#include "collect.h"
#include "dispatch.h"
#include "link.h"
#include "origin.h"

/* Appends an argument as JSON. False: an exception. */
static bool encode(smart_str *json, uint32_t argument, zval *value) {
  const char *wrong = pogo_json(json, value);
  if (wrong && !EG(exception)) {
    zend_argument_value_error(argument, "cannot be sent: %s", wrong);
  }
  return !wrong;
}

ZEND_FUNCTION(pogo_queue_push_each) {
  zval *pushes;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_ARRAY(pushes)
  ZEND_PARSE_PARAMETERS_END();
  if (!zend_array_is_list(Z_ARRVAL_P(pushes))) {
    zend_argument_value_error(1, "must be a list");
    RETURN_THROWS();
  }
  if (pogo_collecting()) {
    pogo_collect_each(return_value, Z_ARRVAL_P(pushes));
    return;
  }

  smart_str json = {0};
  smart_str_appends(&json, "{\"pushes\":");
  if (encode(&json, 1, pushes)) {
    smart_str_appendc(&json, '}');
    pogo_origin from;
    pogo_request r = POGO_REQUEST(POGO_PUSH_EACH, pogo_text(json.s));
    pogo_call_json(return_value, pogo_with_origin(&r, &from));
  }
  smart_str_free(&json);
}

ZEND_FUNCTION(pogo_outbox) {
  zend_string *call;
  zval *arguments;
  ZEND_PARSE_PARAMETERS_START(2, 2)
    Z_PARAM_STR(call)
    Z_PARAM_ARRAY(arguments)
  ZEND_PARSE_PARAMETERS_END();

  smart_str json = {0};
  if (encode(&json, 2, arguments)) {
    pogo_origin from;
    pogo_request r = POGO_REQUEST(POGO_OUTBOX, pogo_text(call), pogo_text(json.s));
    pogo_call_json(return_value, pogo_with_origin(&r, &from));
  }
  smart_str_free(&json);
}
