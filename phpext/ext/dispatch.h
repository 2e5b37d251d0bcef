/* The tasks that a request has dispatched, and the task that a pool's script runs. */
#ifndef POGO_DISPATCH_H
#define POGO_DISPATCH_H

#include "link.h"

/* Appends v as JSON without loss: floats stay floats, to the last digit. Returns NULL, or an error
 * message. An exception may have been thrown. */
const char *pogo_json(smart_str *to, zval *v);
/* Cancels what was dispatched and not awaited. */
void pogo_tasks_end(void);
/* Keeps what the closure of a pool's worker returned. */
void pogo_task_returned(pogo_worker *w, zval *value);
/* Keeps the reason why the closure returned nothing. Takes ownership of the string. */
void pogo_task_broke(pogo_worker *w, zend_string *why);
void pogo_task_forget(pogo_worker *w);
/* Builds a request that tells how the last task ended: what was kept, or else text. */
pogo_request pogo_task_request(const pogo_worker *w, enum pogo_op op, const zend_string *text);

#endif
