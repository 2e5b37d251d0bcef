/* What a request holds on the node. */
#ifndef POGO_RESERVE_H
#define POGO_RESERVE_H

/* Releases the tasks and jobs that a request holds on the node. It may be called again. */
void pogo_request_end(void);

#endif
