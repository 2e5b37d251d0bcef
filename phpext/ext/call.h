/* One blocking call to the node, over the link of this thread. */
#ifndef POGO_CALL_H
#define POGO_CALL_H

#include "base.h"

#include "link.h"

/* The link's error after a call that the node does not know. */
#define POGO_NODE_IS_OLDER                                                                                             \
  "the node is older than this pogo extension, and does not know this call or one of its arguments: upgrade pogod, "   \
  "and restart it"

/* Sends r and waits for its answer, over the thread's connection or a new one. */
pogo_outcome pogo_call(pogo_link *l, pogo_request *r, enum pogo_wait how, pogo_answer *a);
/* The same, but it gives up at a time of pogo_now_ms; 0: never. */
pogo_outcome pogo_call_until(pogo_link *l, pogo_request *r, enum pogo_wait how, int64_t until, pogo_answer *a);

/* The same over the connection with that serial, for a request about something that lives with it.
 * Signal handlers run meanwhile. */
pogo_outcome pogo_call_on(pogo_link *l, uint64_t serial, pogo_request *r, int64_t until, pogo_answer *a);
/* Opens the connection if it is not open. False: the link's error says why. */
bool pogo_connect(pogo_link *l, enum pogo_wait how);
/* Sends a request that has no answer over the open connection. False: likewise, and
 * the node ignores what it has got of it. */
bool pogo_send(pogo_link *l, pogo_request *r, enum pogo_wait how);

#endif
