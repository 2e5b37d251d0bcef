//go:build php

/* Lists of pushes, and pogo_queue_push_each. The node checks names, payloads and options. */
#include "base.h"

#include "answer.h"
#include "arguments.h"
#include "collect.h"
#include "dispatch.h"
#include "link.h"
#include "origin.h"
#include "pushes.h"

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

bool pogo_take_pushes(smart_str *fields, uint32_t argument, HashTable *pushes) {
  zval *v;
  int i = 0;
  ZEND_HASH_FOREACH_VAL(pushes, v) {
    zval push;
    ZVAL_COPY_DEREF(&push, v);
    const char *lacks = take_push(fields, &push);
    zval_ptr_dtor(&push);

    if (lacks && !EG(exception)) {
      zend_argument_value_error(argument, "entry %d must have %s", i, lacks);
    }
    if (EG(exception)) {
      return false;
    }
    i++;
  } ZEND_HASH_FOREACH_END();
  return true;
}

ZEND_FUNCTION(pogo_queue_push_each) {
  HashTable *pushes;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_ARRAY_HT(pushes)
  ZEND_PARSE_PARAMETERS_END();
  if (!zend_array_is_list(pushes)) {
    zend_argument_value_error(1, "must be a list");
    RETURN_THROWS();
  }
  if (pogo_collecting()) {
    pogo_collect_each(return_value, pushes);
    return;
  }

  smart_str fields = {0};
  if (pogo_take_pushes(&fields, 1, pushes)) {
    pogo_origin from;
    pogo_request r = POGO_REQUEST(POGO_PUSH_EACH, pogo_text(fields.s));
    pogo_call_json(return_value, pogo_with_origin(&r, &from));
  }
  smart_str_free(&fields);
}
