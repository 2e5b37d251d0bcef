//go:build php

/* pogo_queue_collect; see collect.h. It is in the extension, so that it also gets the pushes of code that knows nothing
 * of steps. */
#include "base.h"

#include "collect.h"

#include <Zend/zend_fibers.h>

/* The answer to one push that was collected. */
#define COLLECTED "{\"ok\":true,\"id\":\"\",\"collected\":true,\"code\":1}"

/* A collection belongs to the fiber that began it, and covers the fibers that this one resumes. While its fiber is
 * suspended, other code runs, and its step may never be kept. So it must not take the pushes of that code. */
typedef struct {
  HashTable *pushes; /* NULL: they go to the node */
  pid_t pid;         /* the process that collects; nobody would keep the pushes of one that it forks */
  bool after_fatal;  /* a fatal error ends no call in a suspended fiber, and a new fiber may get that one's address */
} collection;

/* The latest collection that a fiber has begun, or NULL. */
static collection *collection_of(zend_fiber_context *fiber) {
  collection *c = POGO_G(collections) ? zend_hash_index_find_ptr(POGO_G(collections), (zend_ulong)fiber) : NULL;
  return c && c->pid == pogo_pid() && c->after_fatal == CG(unclean_shutdown) ? c : NULL;
}

/* Gives the running fiber a collection, or none. */
static void set_collection(collection *c) {
  zend_ulong fiber = (zend_ulong)EG(current_fiber_context);
  if (!POGO_G(collections)) {
    POGO_G(collections) = zend_new_array(0);
  }
  if (c) {
    zend_hash_index_update_ptr(POGO_G(collections), fiber, c);
    return;
  }

  zend_hash_index_del(POGO_G(collections), fiber);
  if (!zend_hash_num_elements(POGO_G(collections))) {
    zend_array_destroy(POGO_G(collections));
    POGO_G(collections) = NULL;
  }
}

/* The list that takes a push now, or NULL. */
static HashTable *current_pushes(void) {
  zend_fiber_context *fiber = POGO_G(collections) ? EG(current_fiber_context) : NULL;
  while (fiber) {
    collection *c = collection_of(fiber);
    if (c) {
      return c->pushes;
    }
    fiber = fiber->kind == zend_ce_fiber ? zend_fiber_from_context(fiber)->caller : NULL;
  }
  return NULL;
}

bool pogo_collecting(void) { return current_pushes() != NULL; }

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
  zend_hash_next_index_insert_new(current_pushes(), &push);
}

void pogo_collect_one(zval *return_value, zend_string *queue, zend_string *payload, zval *options) {
  zval own;
  ZVAL_STR_COPY(&own, payload);
  add(queue, "payload", &own, options);
  RETURN_STRING(COLLECTED);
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

void pogo_collect_each(zval *return_value, HashTable *pushes) {
  zval *push;
  smart_str answer = {0};
  const char *separator = "";
  smart_str_appends(&answer, "{\"ok\":true,\"code\":1,\"results\":[");
  ZEND_HASH_FOREACH_VAL(pushes, push) {
    smart_str_append_printf(&answer, "%s%s", separator, COLLECTED);
    separator = ",";
    ZVAL_DEREF(push);
    Z_TRY_ADDREF_P(push);
    zend_hash_next_index_insert_new(current_pushes(), push);
  } ZEND_HASH_FOREACH_END();

  smart_str_appends(&answer, "],\"collected\":true}");
  RETURN_STR(smart_str_extract(&answer));
}

/* Calls a function whose pushes go to a list, or to the node if that is NULL. It copies what the function returns
 * unless result is NULL. After a fatal error nothing is collected any more, so shutdown functions push as usual. */
static void call(zend_fcall_info *fci, zend_fcall_info_cache *fcc, HashTable *pushes, zval *result) {
  collection *outer = collection_of(EG(current_fiber_context));
  collection *own = emalloc(sizeof *own); /* a fatal error may free the stack of a suspended fiber */
  *own = (collection){pushes, pogo_pid(), CG(unclean_shutdown)};
  set_collection(own);

  zval returned;
  ZVAL_UNDEF(&returned);
  fci->retval = &returned;
  zend_try {
    zend_call_function(fci, fcc);
    if (result && !Z_ISUNDEF(returned)) ZVAL_COPY_DEREF(result, &returned);
    zval_ptr_dtor(&returned); /* its destructor may push too */
  } zend_catch {
    set_collection(outer);
    zend_bailout();
  } zend_end_try();

  set_collection(outer);
  efree(own);
}

void pogo_call_uncollected(zend_fcall_info *fci, zend_fcall_info_cache *fcc, zval *result) {
  call(fci, fcc, NULL, result);
}

ZEND_FUNCTION(pogo_queue_collect) {
  zend_fcall_info fci;
  zend_fcall_info_cache fcc;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_FUNC(fci, fcc)
  ZEND_PARSE_PARAMETERS_END();
  collection *outer = collection_of(EG(current_fiber_context));
  if (outer && outer->pushes) {
    zend_throw_error(NULL, "pogo_queue_collect() runs already");
    RETURN_THROWS();
  }

  HashTable *pushes = zend_new_array(0);
  call(&fci, &fcc, pushes, NULL);
  RETURN_ARR(pushes);
}

ZEND_FUNCTION(pogo_queue_collecting) {
  ZEND_PARSE_PARAMETERS_NONE();
  RETURN_BOOL(pogo_collecting());
}

ZEND_FUNCTION(pogo_queue_uncollected) {
  zend_fcall_info fci;
  zend_fcall_info_cache fcc;
  ZEND_PARSE_PARAMETERS_START(1, 1)
    Z_PARAM_FUNC(fci, fcc)
  ZEND_PARSE_PARAMETERS_END();

  pogo_call_uncollected(&fci, &fcc, return_value);
}
