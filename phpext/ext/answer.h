/* The result of a function that calls the node. */
#ifndef POGO_ANSWER_H
#define POGO_ANSWER_H

#include "base.h"

#include "link.h"

/* The result code of a call that was not answered. */
int pogo_code_of(pogo_outcome o);

/* Makes the call and returns the node's JSON. */
void pogo_call_json(zval *return_value, pogo_request *r);
/* The same for a call that may wait in another way. */
void pogo_await_json(zval *return_value, pogo_request *r, enum pogo_wait how);
/* The same, but it gives up at a time of pogo_now_ms. */
void pogo_call_json_until(zval *return_value, pogo_request *r, int64_t until);

#endif
