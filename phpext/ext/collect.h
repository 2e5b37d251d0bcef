/* While pogo_queue_collect runs, the functions that push add their arguments to its list, and send nothing. */
#ifndef POGO_COLLECT_H
#define POGO_COLLECT_H

#include "base.h"

static inline bool pogo_collecting(void) {
  const pogo_collection *c = &POGO_G(collection);
  return c->pushes && !c->bypassed && c->pid == pogo_pid();
}

/* Ends the collection, if there is one. A request begins with that, because the last may have died in a fiber. */
static inline void pogo_collect_end(void) { POGO_G(collection) = (pogo_collection){0}; }

/* Each adds a push, and gives the JSON that its function returns. options may be NULL. */
void pogo_collect_one(zval *return_value, zend_string *queue, zend_string *payload, zval *options);
void pogo_collect_delayed(zval *return_value, zend_string *queue, zend_string *payload, zend_long seconds);
void pogo_collect_many(zval *return_value, zend_string *queue, HashTable *payloads, zval *options);

#endif
