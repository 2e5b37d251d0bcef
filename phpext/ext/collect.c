//go:build php

/* pogo_queue_collect; see collect.h. It is in the extension, so that it also gets the pushes of code that knows nothing
 * of steps. */
#include "base.h"

#include "collect.h"

/* Adds an entry as pogo_queue_step reads it. It takes over payload. */
static void add(zend_string *queue, const char *key, zval *payload, zval *options) {
  zval push;
  array_init(&push);
  add_assoc_str(&push, "queue", zend_string_copy(queue));
  add_assoc_zval(&push, key, payload);
  if (options) {
    Z_TRY_ADDREF_P(options);
    add_assoc_zval(&push, "options", options);
  }
  zend_hash_next_index_insert_new(POGO_G(collection).pushes, &push);
}

void pogo_collect_one(zval *return_value, zend_string *queue, zend_string *payload, zval *options) {
  zval own;
  ZVAL_STR_COPY(&own, payload);
  add(queue, "payload", &own, options);
  RETURN_STRING("{\"ok\":true,\"id\":\"\",\"collected\":true,\"code\":1}");
}

void pogo_collect_delayed(zval *return_value, zend_string *queue, zend_string *payload, zend_long seconds) {
  zval options;
  array_init(&options);
  add_assoc_long(&options, "delay", seconds);
  pogo_collect_one(return_value, queue, payload, seconds ? &options : NULL);
  zval_ptr_dtor(&options);
}

void pogo_collect_many(zval *return_value, zend_string *queue, HashTable *payloads, zval *options) {
  zval own, *payload;
  smart_str answer = {0};
  array_init(&own);
  smart_str_appends(&answer, "{\"ok\":true,\"ids\":[");
  ZEND_HASH_FOREACH_VAL(payloads, payload) {
    smart_str_appends(&answer, zend_hash_num_elements(Z_ARRVAL(own)) ? ",\"\"" : "\"\"");
    ZVAL_DEREF(payload); /* the script may change what a reference holds */
    Z_TRY_ADDREF_P(payload);
    add_next_index_zval(&own, payload);
  } ZEND_HASH_FOREACH_END();

  add(queue, "payloads", &own, options);
  smart_str_appends(&answer, "],\"collected\":true,\"code\":1}");
  RETURN_STR(smart_str_extract(&answer));
}

/* Calls a function, and copies what it returns unless result is NULL. After a fatal error nothing is collected any
 * more, so shutdown functions push as usual. */
static void call(zend_fcall_info *fci, zend_fcall_info_cache *fcc, zval *result) {
  zval returned;
  ZVAL_UNDEF(&returned);
  fci->retval = &returned;
  zend_try {
    zend_call_function(fci, fcc);
    if (result && !Z_ISUNDEF(returned)) ZVAL_COPY_DEREF(result, &returned);
    zval_ptr_dtor(&returned); /* its destructor may push too */
  } zend_catch {
    pogo_collect_end();
    zend_bailout();
  } zend_end_try();
}

ZEND_FUNCTION(pogo_queue_collect) {
  zend_fcall_info fci;
  zend_fcall_info_cache fcc;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_FUNC(fci, fcc)
  ZEND_PARSE_PARAMETERS_END();
  if (POGO_G(collection).pushes) {
    zend_throw_error(NULL, "pogo_queue_collect() runs already");
    RETURN_THROWS();
  }

  HashTable *pushes = zend_new_array(0);
  POGO_G(collection) = (pogo_collection){.pushes = pushes, .pid = pogo_pid()};
  call(&fci, &fcc, NULL);
  pogo_collect_end();
  RETURN_ARR(pushes);
}

ZEND_FUNCTION(pogo_queue_uncollected) {
  zend_fcall_info fci;
  zend_fcall_info_cache fcc;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_FUNC(fci, fcc)
  ZEND_PARSE_PARAMETERS_END();

  bool bypassed = POGO_G(collection).bypassed;
  POGO_G(collection).bypassed = true;
  call(&fci, &fcc, return_value);
  POGO_G(collection).bypassed = bypassed;
}
