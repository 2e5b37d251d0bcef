//go:build php

/* The functions for steps, sleeps, signals and children. The node checks names, results and options. */
#include "base.h"

#include "answer.h"
#include "arguments.h"
#include "link.h"
#include "origin.h"
#include "printed.h"
#include "pushes.h"

ZEND_FUNCTION(pogo_queue_steps) {
  zend_string *queue, *id;
  ZEND_PARSE_PARAMETERS_START(2, 2)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
  ZEND_PARSE_PARAMETERS_END();

  pogo_call_json(return_value, &POGO_REQUEST(POGO_STEPS, pogo_text(queue), pogo_text(id)));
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
  if (!pushes || pogo_take_pushes(&fields, 5, pushes)) {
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

static void wait_for(INTERNAL_FUNCTION_PARAMETERS, int op) {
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

  pogo_request r = POGO_REQUEST(op, pogo_text(queue), pogo_text(id), pogo_text(name), pogo_millis(seconds));
  suspend(return_value, &r);
}

ZEND_FUNCTION(pogo_queue_wait_for) { wait_for(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_WAIT_FOR); }
ZEND_FUNCTION(pogo_queue_join) { wait_for(INTERNAL_FUNCTION_PARAM_PASSTHRU, POGO_AWAIT_CHILDREN); }

ZEND_FUNCTION(pogo_queue_children) {
  zend_string *queue, *id, *name;
  ZEND_PARSE_PARAMETERS_START(3, 3)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
    Z_PARAM_STR(name)
  ZEND_PARSE_PARAMETERS_END();

  pogo_call_json(return_value, &POGO_REQUEST(POGO_OFFSPRING, pogo_text(queue), pogo_text(id), pogo_text(name)));
}

/* Writes a field for each key of an array. */
static void append_keys(smart_str *fields, HashTable *array) {
  zend_ulong number;
  zend_string *key;
  ZEND_HASH_FOREACH_KEY(array, number, key) {
    zend_string *text = key ? zend_string_copy(key) : zend_long_to_str((zend_long)number);
    pogo_append(fields, pogo_text(text));
    zend_string_release(text);
  } ZEND_HASH_FOREACH_END();
}

ZEND_FUNCTION(pogo_queue_push_children) {
  zend_string *queue, *id, *name;
  HashTable *children;
  ZEND_PARSE_PARAMETERS_START(4, 4)
    Z_PARAM_STR(queue)
    Z_PARAM_STR(id)
    Z_PARAM_STR(name)
    Z_PARAM_ARRAY_HT(children)
  ZEND_PARSE_PARAMETERS_END();

  smart_str keys = {0}, pushes = {0};
  append_keys(&keys, children);
  if (pogo_take_pushes(&pushes, 4, children)) {
    pogo_call_json(return_value, &POGO_REQUEST(POGO_PUSH_CHILDREN, pogo_text(queue), pogo_text(id), pogo_text(name),
                                               pogo_text(keys.s), pogo_text(pushes.s)));
  }
  smart_str_free(&keys);
  smart_str_free(&pushes);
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
