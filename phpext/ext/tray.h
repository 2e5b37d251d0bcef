/* Short jobs without a call for each. */
#ifndef POGO_TRAY_H
#define POGO_TRAY_H

#include "base.h"

#include "link.h"

/* Begins the next job of the tray, and gives its delivery as the answer to Next has it. That is valid until the next
 * call. queues are those of ReserveAhead, or "" in a worker's loop. how and until are for the call that fills the tray.
 * False: the script must ask the node, unless there is an exception. */
bool pogo_tray_take(pogo_link *l, pogo_field queues, enum pogo_wait how, int64_t until, pogo_field *delivery);
/* A loop asks for its more urgent queues first, and each such call would end its batch. So it may pass over queues that
 * were empty a moment ago, unless it has made a call since its last job. pogo_tray_hears takes each answer. */
bool pogo_tray_passes_over(pogo_link *l, zend_string *queues);
void pogo_tray_hears(pogo_link *l, zend_string *queues, bool has_job);
/* Acks the job that the script has got last, without a wait. False: the node has not got that. */
bool pogo_tray_ack(pogo_link *l, uint64_t lease);

#endif
