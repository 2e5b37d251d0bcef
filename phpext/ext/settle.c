//go:build php

/* pogo_queue_settle_many: turns a script's list into one call. A mistake anywhere in it settles nothing. */
#include "base.h"

#include "answer.h"
#include "arguments.h"
#include "link.h"
#include "printed.h"
#include "report.h"

#define MAX_NAME ((size_t)1 << 10)    /* no queue or delivery has a name as long */
#define MAX_REASON ((size_t)12 << 10) /* the node keeps 8 KiB of it, and POGO_MAX_MANY of these fit a frame */

static const struct {
  const char *key;
  enum pogo_op op;
} verbs[] = {{"ack", POGO_ACK}, {"release", POGO_RELEASE}, {"postpone", POGO_POSTPONE}, {"fail", POGO_FAIL}};

/* Writes the fields of one entry, or returns what it lacks. */
static const char *take_entry(smart_str *fields, HashTable *entry) {
  zval *queue = pogo_member(entry, "queue"), *id = pogo_member(entry, "id");
  if (!queue || !id || Z_TYPE_P(queue) != IS_STRING || Z_TYPE_P(id) != IS_STRING) {
    return "the strings \"queue\" and \"id\"";
  }

  enum pogo_op op = POGO_ACK;
  zval *value = NULL;
  int given = 0;
  for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++) {
    zval *v = pogo_member(entry, verbs[i].key);
    if (v) {
      op = verbs[i].op;
      value = v;
      given++;
    }
  }
  if (given != 1) {
    return "exactly one of \"ack\", \"release\", \"postpone\" and \"fail\"";
  }

  double seconds = 0;
  if (op == POGO_ACK && Z_TYPE_P(value) != IS_TRUE) {
    return "true as \"ack\"";
  }
  if (op == POGO_FAIL && Z_TYPE_P(value) != IS_STRING) {
    return "a string, the reason, as \"fail\"";
  }
  if (op == POGO_RELEASE || op == POGO_POSTPONE) {
    seconds = Z_TYPE_P(value) == IS_LONG || Z_TYPE_P(value) == IS_DOUBLE ? zval_get_double(value) : -1;
    if (!(seconds >= 0 && seconds <= POGO_MAX_DELAY)) {
      return "a number of seconds, from 0 to ten years, as \"release\" or \"postpone\"";
    }
  }
  if (pogo_member(entry, "hold") || pogo_member(entry, "delay")) { /* ignored, they would surprise */
    return "no \"hold\" and no \"delay\": the seconds are the value of \"release\" or \"postpone\"";
  }

  bool must_fail = op == POGO_ACK && pogo_result_is_lost(Z_STR_P(id)); /* the node holds nothing under an empty id */
  pogo_append(fields, pogo_int(op));
  pogo_append(fields, pogo_cut(Z_STR_P(queue), MAX_NAME));
  pogo_append(fields, pogo_cut(must_fail ? NULL : Z_STR_P(id), MAX_NAME));
  pogo_append(fields, pogo_millis(seconds));
  pogo_append(fields, pogo_cut(op == POGO_FAIL ? Z_STR_P(value) : NULL, MAX_REASON));
  return NULL;
}

/* False: an exception. */
static bool take_entries(smart_str *fields, HashTable *entries) {
  if (zend_hash_num_elements(entries) > POGO_MAX_MANY) {
    zend_argument_value_error(1, "must have at most %d entries", POGO_MAX_MANY);
    return false;
  }

  zval *v;
  int i = 0;
  ZEND_HASH_FOREACH_VAL(entries, v) {
    ZVAL_DEREF(v);
    if (Z_TYPE_P(v) != IS_ARRAY) {
      zend_argument_type_error(1, "must be an array of arrays, %s given", zend_zval_value_name(v));
      return false;
    }
    const char *lacks = take_entry(fields, Z_ARRVAL_P(v));
    if (lacks) {
      zend_argument_value_error(1, "entry %d must have %s", i, lacks);
      return false;
    }
    i++;
  } ZEND_HASH_FOREACH_END();
  return true;
}

ZEND_FUNCTION(pogo_queue_settle_many) {
  HashTable *entries;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_ARRAY_HT(entries)
  ZEND_PARSE_PARAMETERS_END();

  smart_str fields = {0};
  if (take_entries(&fields, entries)) {
    if (pogo_in_worker()) { /* its attempt may be among them, and keeps its output */
      pogo_printed_flush();
      pogo_forget(&POGO_G(worker).unsettled);
    }
    pogo_call_json(return_value, &POGO_REQUEST(POGO_SETTLE_MANY, pogo_text(fields.s)));
  }
  smart_str_free(&fields);
}
