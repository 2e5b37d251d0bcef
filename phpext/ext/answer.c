//go:build php

/* The result of a function: the node's JSON, or the refusal that the extension gives in its place. */
#include "base.h"

#include "answer.h"
#include "call.h"
#include "link.h"

static void fail_json(zval *return_value, enum pogo_op op, int code, const char *message) {
  smart_str s = {0};
  zval text;
  smart_str_append_printf(&s, "{\"ok\":false,\"code\":%d,\"message\":", code);
  ZVAL_STRING(&text, message);
  php_json_encode(&s, &text, POGO_JSON_TEXT);
  zval_ptr_dtor(&text);
  if (!strcmp(message, POGO_NODE_IS_OLDER)) {
    smart_str_appends(&s, ",\"node_older\":true");
  }
  smart_str_appends(&s, op == POGO_FAILED ? ",\"failed\":[]}" : "}");
  RETVAL_STR(smart_str_extract(&s));
}

int pogo_code_of(pogo_outcome o) {
  switch (o) {
    case POGO_UNSENT: return POGO_CODE_UNAVAILABLE;
    case POGO_TOO_LONG: return POGO_CODE_TOO_LARGE;
    default: return POGO_CODE_BACKEND;
  }
}

static void return_json(zval *return_value, const pogo_request *r, pogo_outcome o, const pogo_answer *a) {
  const pogo_link *l = &POGO_G(link);
  char message[sizeof l->error + 64];
  switch (o) {
    case POGO_ANSWERED:
      if (a->code == POGO_CODE_BAD_ARGUMENT) {
        zend_value_error("%s(): %s", get_active_function_name(), a->body);
        RETURN_THROWS();
      }
      RETURN_STRINGL(a->body, a->len);
    case POGO_LOST:
      snprintf(message, sizeof message, "%s: the outcome is unknown", l->error);
      break;
    case POGO_UNDONE:
      snprintf(message, sizeof message, "the call was interrupted, and has no effect");
      break;
    case POGO_TOO_LONG:
      snprintf(message, sizeof message, "the request has %zu bytes and the limit is %u: the payload is too large",
               pogo_request_len(r), POGO_MAX_FRAME);
      break;
    default:
      snprintf(message, sizeof message, "%s", l->error);
  }
  fail_json(return_value, r->op, pogo_code_of(o), message);
}

void pogo_call_json(zval *return_value, pogo_request *r) { pogo_await_json(return_value, r, POGO_WAIT_PLAIN); }

void pogo_await_json(zval *return_value, pogo_request *r, enum pogo_wait how) {
  pogo_answer a;
  return_json(return_value, r, pogo_call(&POGO_G(link), r, how, &a), &a);
}

void pogo_call_json_until(zval *return_value, pogo_request *r, int64_t until) {
  pogo_answer a;
  return_json(return_value, r, pogo_call_until(&POGO_G(link), r, POGO_WAIT_PLAIN, until, &a), &a);
}
