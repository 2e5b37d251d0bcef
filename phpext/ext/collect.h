/* While pogo_queue_collect runs, the functions that push add their arguments to its list, and send nothing. */
#ifndef POGO_COLLECT_H
#define POGO_COLLECT_H

#include "base.h"

bool pogo_collecting(void);

/* Calls a function whose pushes go to the node, whatever it interrupts. It copies what that returns to result. */
void pogo_call_uncollected(zend_fcall_info *fci, zend_fcall_info_cache *fcc, zval *result);

/* The last request may have died while a fiber was collecting. */
static inline void pogo_collect_rinit(void) { POGO_G(collections) = NULL; }

/* Each adds a push, and gives the JSON that its function returns. options may be NULL. */
void pogo_collect_one(zval *return_value, zend_string *queue, zend_string *payload, zval *options);
void pogo_collect_delayed(zval *return_value, zend_string *queue, zend_string *payload, zend_long seconds);
void pogo_collect_many(zval *return_value, zend_string *queue, HashTable *payloads, zval *options);
void pogo_collect_each(zval *return_value, HashTable *pushes);

#endif
