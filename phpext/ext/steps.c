//go:build php

/* The functions for steps, sleeps and signals. The node checks names, results and options. */
#include "base.h"

#include "answer.h"
#include "arguments.h"
#include "dispatch.h"
#include "link.h"
#include "origin.h"
#include "printed.h"

ZEND_FUNCTION(pogo_queue_steps) {
  zend_string *queue, *id;
  ZEND_PARSE_PARAMETERS_START(2, 2)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
  ZEND_PARSE_PARAMETERS_END();

  pogo_call_json(return_value, &POGO_REQUEST(POGO_STEPS, pogo_text(queue), pogo_text(id)));
}

/* Writes the payload or the payloads of a push. False: it has neither, or both, or one is no string. */
static bool take_payloads(smart_str *list, HashTable *push) {
  zval *one = pogo_member(push, "payload"), *many = pogo_member(push, "payloads");
  if (one && !many && Z_TYPE_P(one) == IS_STRING) {
    pogo_append(list, pogo_text(Z_STR_P(one)));
    return true;
  }
  return many && !one && Z_TYPE_P(many) == IS_ARRAY && !pogo_append_strings(list, Z_ARRVAL_P(many));
}

/* Whether a push has a key that nobody would read, such as an option beside "options". */
static bool has_other_keys(HashTable *push) {
  static const char *const known[] = {"queue", "payload", "payloads", "options"};
  uint32_t found = 0;
  for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
    found += zend_hash_str_exists(push, known[i], strlen(known[i]));
  }
  return found < zend_hash_num_elements(push);
}

/* Writes the fields of one push, or returns what it lacks. An exception may have been thrown. */
static const char *take_push(smart_str *fields, zval *push) {
  if (Z_TYPE_P(push) != IS_ARRAY || has_other_keys(Z_ARRVAL_P(push))) {
    return "no keys but \"queue\", \"payload\" or \"payloads\", and \"options\"";
  }
  zval *queue = pogo_member(Z_ARRVAL_P(push), "queue"), *options = pogo_member(Z_ARRVAL_P(push), "options");
  if (!queue || Z_TYPE_P(queue) != IS_STRING) {
    return "the string \"queue\"";
  }
  if (options && Z_TYPE_P(options) != IS_ARRAY) {
    return "an array as \"options\"";
  }
  pogo_append(fields, pogo_text(Z_STR_P(queue))); /* now, because encoding the options may run the script's code */

  const char *lacks = NULL;
  smart_str payloads = {0}, json = {0};
  if (!take_payloads(&payloads, Z_ARRVAL_P(push))) {
    lacks = "either the string \"payload\" or the array of strings \"payloads\"";
  } else if (options && zend_hash_num_elements(Z_ARRVAL_P(options)) && pogo_json(&json, options)) {
    lacks = "\"options\" that can be sent as JSON";
  }

  pogo_append(fields, pogo_text(payloads.s));
  pogo_append(fields, pogo_text(json.s));
  smart_str_free(&payloads);
  smart_str_free(&json);
  return lacks;
}

/* False: an exception. */
static bool take_pushes(smart_str *fields, HashTable *pushes) {
  zval *v;
  int i = 0;
  ZEND_HASH_FOREACH_VAL(pushes, v) {
    zval push;
    ZVAL_COPY_DEREF(&push, v);
    const char *lacks = take_push(fields, &push);
    zval_ptr_dtor(&push);

    if (lacks && !EG(exception)) {
      zend_argument_value_error(5, "entry %d must have %s", i, lacks);
    }
    if (EG(exception)) {
      return false;
    }
    i++;
  } ZEND_HASH_FOREACH_END();
  return true;
}

ZEND_FUNCTION(pogo_queue_step) {
  zend_string *queue, *id, *name, *result = ZSTR_KNOWN(ZEND_STR_NULL_LOWERCASE);
  HashTable *pushes = NULL;
  ZEND_PARSE_PARAMETERS_START(3, 5)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
    Z_PARAM_STR(name)
    Z_PARAM_OPTIONAL
    Z_PARAM_STR(result)
    Z_PARAM_ARRAY_HT(pushes)
  ZEND_PARSE_PARAMETERS_END();

  smart_str fields = {0};
  if (!pushes || take_pushes(&fields, pushes)) {
    pogo_call_json(return_value, &POGO_REQUEST(POGO_KEEP_STEP, pogo_text(queue), pogo_text(id), pogo_text(name),
                                               pogo_text(result), pogo_text(fields.s)));
  }
  smart_str_free(&fields);
}

/* Makes a call that may settle a delivery, so the node must have the attempt's output first. */
static void suspend(zval *return_value, pogo_request *r) {
  if (pogo_in_worker()) {
    pogo_printed_flush();
  }
  pogo_forget(&POGO_G(worker).unsettled);
  pogo_call_json(return_value, r);
}

ZEND_FUNCTION(pogo_queue_sleep) {
  zend_string *queue, *id, *name;
  double seconds;
  ZEND_PARSE_PARAMETERS_START(4, 4)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
    Z_PARAM_STR(name)
    Z_PARAM_DOUBLE(seconds)
  ZEND_PARSE_PARAMETERS_END();
  if (pogo_bad_delay(4, seconds)) {
    RETURN_THROWS();
  }

  pogo_request r = POGO_REQUEST(POGO_SLEEP, pogo_text(queue), pogo_text(id), pogo_text(name), pogo_millis(seconds));
  suspend(return_value, &r);
}

ZEND_FUNCTION(pogo_queue_wait_for) {
  zend_string *queue, *id, *name;
  double seconds = 0;
  bool forever = true;
  ZEND_PARSE_PARAMETERS_START(3, 4)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
    Z_PARAM_STR(name)
    Z_PARAM_OPTIONAL
    Z_PARAM_DOUBLE_OR_NULL(seconds, forever)
  ZEND_PARSE_PARAMETERS_END();
  if (forever) {
    seconds = POGO_MAX_DELAY;
  }
  if (pogo_bad_delay(4, seconds)) {
    RETURN_THROWS();
  }

  pogo_request r = POGO_REQUEST(POGO_WAIT_FOR, pogo_text(queue), pogo_text(id), pogo_text(name), pogo_millis(seconds));
  suspend(return_value, &r);
}

/* The fields of a signal that may name its job. */
enum receiver { BY_ID = 1, BY_KEY = 2 };

static void send_signal(INTERNAL_FUNCTION_PARAMETERS, enum receiver field) {
  zend_string *queue, *receiver, *name, *value = NULL;
  ZEND_PARSE_PARAMETERS_START(3, 4)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(receiver)
    Z_PARAM_STR(name)
    Z_PARAM_OPTIONAL
    Z_PARAM_STR(value)
  ZEND_PARSE_PARAMETERS_END();

  pogo_origin from;
  pogo_request r = POGO_REQUEST(POGO_SIGNAL, pogo_text(queue), pogo_text(NULL), pogo_text(NULL), pogo_text(name),
                                pogo_text(value));
  r.field[field] = pogo_text(receiver);
  pogo_call_json(return_value, pogo_with_origin(&r, &from));
}

ZEND_FUNCTION(pogo_queue_signal) { send_signal(INTERNAL_FUNCTION_PARAM_PASSTHRU, BY_ID); }
ZEND_FUNCTION(pogo_queue_signal_key) { send_signal(INTERNAL_FUNCTION_PARAM_PASSTHRU, BY_KEY); }
