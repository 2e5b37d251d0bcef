//go:build php

/* The functions of section Locks and values. The node implements them, and checks names, keys and
 * values. This file checks times and options, so that a mistake throws with or without a node. */
#include "base.h"

#include "answer.h"
#include "arguments.h"
#include "link.h"
#include "origin.h"
#include "process.h"

#define MAX_WAIT 86400 /* seconds */

/* ---- arguments ---- */

/* Throws for a time to live that is out of bounds, or NAN. */
static bool bad_seconds(uint32_t argument, double seconds) {
  if (seconds >= 0 && seconds <= POGO_MAX_DELAY) {
    return false;
  }
  zend_argument_value_error(argument, "must be between 0 (for ever) and " ZEND_LONG_FMT " seconds (ten years)",
                            POGO_MAX_DELAY);
  return true;
}

typedef struct {
  double wait;
  bool tied;
} lock_options;

/* Reads one option of pogo_lock_acquire. Returns NULL, or what is wrong. */
static const char *take_option(lock_options *to, const zend_string *name, zval *v) {
  if (name && zend_string_equals_literal(name, "wait")) {
    to->wait = Z_TYPE_P(v) == IS_LONG || Z_TYPE_P(v) == IS_DOUBLE ? zval_get_double(v) : -1;
    return to->wait >= 0 && to->wait <= MAX_WAIT ? NULL : "must have a number from 0 to 86400 (a day) as \"wait\"";
  }
  if (name && zend_string_equals_literal(name, "tied")) {
    to->tied = Z_TYPE_P(v) == IS_TRUE;
    return to->tied || Z_TYPE_P(v) == IS_FALSE ? NULL : "must have true or false as \"tied\"";
  }
  return "may have only the options \"wait\" and \"tied\"";
}

/* A null option counts as unset, as for a push. False: an exception. */
static bool take_options(lock_options *to, HashTable *options) {
  zend_string *name;
  zval *v;
  ZEND_HASH_FOREACH_STR_KEY_VAL(options, name, v) {
    ZVAL_DEREF(v);
    const char *wrong = Z_TYPE_P(v) == IS_NULL ? NULL : take_option(to, name, v);
    if (wrong) {
      zend_argument_value_error(4, "%s", wrong);
      return false;
    }
  } ZEND_HASH_FOREACH_END();
  return true;
}

/* Adds the value that a key must have, unless any will do. Returns r. */
static pogo_request *expecting(pogo_request *r, const zend_string *expected) {
  if (expected) {
    r->field[r->n++] = pogo_text(expected);
  }
  return r;
}

/* Writes an array of strings as a field of fields. False: an exception. */
static bool take_strings(smart_str *fields, uint32_t argument, HashTable *strings) {
  if (pogo_append_strings(fields, strings)) {
    zend_argument_value_error(argument, "must have only strings");
    return false;
  }
  return true;
}

/* A call that takes nothing but a name or a key. */
static void on_name(INTERNAL_FUNCTION_PARAMETERS, enum pogo_op op) {
  zend_string *name;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_STR(name)
  ZEND_PARSE_PARAMETERS_END();

  pogo_call_json(return_value, &POGO_REQUEST(op, pogo_text(name)));
}

/* A call that takes two strings and a time to live. */
static void with_seconds(INTERNAL_FUNCTION_PARAMETERS, enum pogo_op op, uint32_t required) {
  zend_string *name, *text;
  double seconds = 0;
  ZEND_PARSE_PARAMETERS_START(required, 3)
    Z_PARAM_STR(name)
    Z_PARAM_STR(text)
    Z_PARAM_OPTIONAL
    Z_PARAM_DOUBLE(seconds)
  ZEND_PARSE_PARAMETERS_END();
  if (bad_seconds(3, seconds)) {
    RETURN_THROWS();
  }

  pogo_call_json(return_value, &POGO_REQUEST(op, pogo_text(name), pogo_text(text), pogo_millis(seconds)));
}

/* ---- locks ---- */

/* The node ends the wait, so the call has no time-out of its own. */
ZEND_FUNCTION(pogo_lock_acquire) {
  zend_string *name, *owner;
  double seconds = 0;
  HashTable *given = NULL;
  ZEND_PARSE_PARAMETERS_START(2, 4)
    Z_PARAM_STR(name)
    Z_PARAM_STR(owner)
    Z_PARAM_OPTIONAL
    Z_PARAM_DOUBLE(seconds)
    Z_PARAM_ARRAY_HT(given)
  ZEND_PARSE_PARAMETERS_END();

  lock_options options = {0};
  if (bad_seconds(3, seconds) || (given && !take_options(&options, given))) {
    RETURN_THROWS();
  }

  pogo_locking_begins();
  pogo_origin from;
  pogo_request r = POGO_REQUEST(POGO_LOCK_ACQUIRE, pogo_text(name), pogo_text(owner), pogo_millis(seconds),
                                pogo_millis(options.wait), pogo_int(options.tied));
  pogo_await_json(return_value, pogo_with_origin(&r, &from), options.wait > 0 ? POGO_WAIT_HANDLERS : POGO_WAIT_PLAIN);
}

ZEND_FUNCTION(pogo_lock_release) {
  zend_string *name, *owner;
  ZEND_PARSE_PARAMETERS_START(2, 2)
    Z_PARAM_STR(name)
    Z_PARAM_STR(owner)
  ZEND_PARSE_PARAMETERS_END();

  pogo_call_json(return_value, &POGO_REQUEST(POGO_LOCK_RELEASE, pogo_text(name), pogo_text(owner)));
}

ZEND_FUNCTION(pogo_lock_force_release) { on_name(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_LOCK_FORCE_RELEASE); }
ZEND_FUNCTION(pogo_lock_refresh) { with_seconds(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_LOCK_REFRESH, 3); }
ZEND_FUNCTION(pogo_lock_get) { on_name(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_LOCK_GET); }

ZEND_FUNCTION(pogo_lock_look) {
  zend_string *name, *marks = NULL;
  ZEND_PARSE_PARAMETERS_START(1, 2)
    Z_PARAM_STR(name)
    Z_PARAM_OPTIONAL
    Z_PARAM_STR(marks)
  ZEND_PARSE_PARAMETERS_END();

  pogo_call_json(return_value, &POGO_REQUEST(POGO_LOCK_LOOK, pogo_text(name), pogo_text(marks)));
}

/* ---- values ---- */

ZEND_FUNCTION(pogo_kv_get) { on_name(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_KV_GET); }
ZEND_FUNCTION(pogo_kv_set) { with_seconds(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_KV_SET, 2); }
ZEND_FUNCTION(pogo_kv_add) { with_seconds(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_KV_ADD, 2); }

ZEND_FUNCTION(pogo_kv_increment) {
  zend_string *key;
  zend_long by = 1, limit = 0;
  bool unlimited = true;
  double seconds = 0;
  ZEND_PARSE_PARAMETERS_START(1, 4)
    Z_PARAM_STR(key)
    Z_PARAM_OPTIONAL
    Z_PARAM_LONG(by)
    Z_PARAM_DOUBLE(seconds)
    Z_PARAM_LONG_OR_NULL(limit, unlimited)
  ZEND_PARSE_PARAMETERS_END();
  if (bad_seconds(3, seconds)) {
    RETURN_THROWS();
  }

  pogo_request r = POGO_REQUEST(POGO_KV_INCREMENT, pogo_text(key), pogo_int(by), pogo_millis(seconds));
  if (!unlimited) {
    r.field[r.n++] = pogo_int(limit);
  }
  pogo_call_json(return_value, &r);
}

ZEND_FUNCTION(pogo_kv_delete) {
  zend_string *key, *expected = NULL;
  ZEND_PARSE_PARAMETERS_START(1, 2)
    Z_PARAM_STR(key)
    Z_PARAM_OPTIONAL
    Z_PARAM_STR_OR_NULL(expected)
  ZEND_PARSE_PARAMETERS_END();

  pogo_call_json(return_value, expecting(&POGO_REQUEST(POGO_KV_DELETE, pogo_text(key)), expected));
}

ZEND_FUNCTION(pogo_kv_extend) {
  zend_string *key, *expected = NULL;
  double seconds;
  ZEND_PARSE_PARAMETERS_START(2, 3)
    Z_PARAM_STR(key)
    Z_PARAM_DOUBLE(seconds)
    Z_PARAM_OPTIONAL
    Z_PARAM_STR_OR_NULL(expected)
  ZEND_PARSE_PARAMETERS_END();
  if (bad_seconds(2, seconds)) {
    RETURN_THROWS();
  }

  pogo_request r = POGO_REQUEST(POGO_KV_EXTEND, pogo_text(key), pogo_millis(seconds));
  pogo_call_json(return_value, expecting(&r, expected));
}

ZEND_FUNCTION(pogo_kv_clear) {
  zend_string *prefix = NULL;
  ZEND_PARSE_PARAMETERS_START(0, 1)
    Z_PARAM_OPTIONAL
    Z_PARAM_STR(prefix)
  ZEND_PARSE_PARAMETERS_END();

  pogo_call_json(return_value, &POGO_REQUEST(POGO_KV_CLEAR, pogo_text(prefix)));
}

ZEND_FUNCTION(pogo_kv_get_many) {
  HashTable *keys;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_ARRAY_HT(keys)
  ZEND_PARSE_PARAMETERS_END();

  smart_str k = {0};
  if (take_strings(&k, 1, keys)) {
    pogo_call_json(return_value, &POGO_REQUEST(POGO_KV_GET_MANY, pogo_text(k.s)));
  }
  smart_str_free(&k);
}

ZEND_FUNCTION(pogo_kv_set_many) {
  HashTable *keys, *values;
  double seconds = 0;
  ZEND_PARSE_PARAMETERS_START(2, 3)
    Z_PARAM_ARRAY_HT(keys)
    Z_PARAM_ARRAY_HT(values)
    Z_PARAM_OPTIONAL
    Z_PARAM_DOUBLE(seconds)
  ZEND_PARSE_PARAMETERS_END();

  smart_str k = {0}, v = {0};
  if (!bad_seconds(3, seconds) && take_strings(&k, 1, keys) && take_strings(&v, 2, values)) {
    pogo_call_json(return_value, &POGO_REQUEST(POGO_KV_SET_MANY, pogo_text(k.s), pogo_text(v.s), pogo_millis(seconds)));
  }
  smart_str_free(&k);
  smart_str_free(&v);
}
