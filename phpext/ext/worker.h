/* Worker scripts and their attempts. */
#ifndef POGO_WORKER_H
#define POGO_WORKER_H

#include "base.h"

/* Makes a script on the command line the worker that the environment names. False: an exception. */
bool pogo_worker_enter(void);
/* Ends the last attempt, and waits for a delivery, or with take false only for the time. An earlier one
 * is given back. Afterwards there is a delivery, told_to_end, an exception, or none of them. */
void pogo_worker_await(pogo_worker *w, int64_t milliseconds, bool take);
/* Makes a tentative delivery the script's own, or forgets it if the node has taken it back. */
void pogo_worker_accept(pogo_worker *w);
void pogo_worker_minit(void);
void pogo_worker_mshutdown(void);
/* frankenphp_handle_request in a worker script. */
ZEND_NAMED_FUNCTION(pogo_worker_handle_request);
void pogo_worker_rshutdown(void);
/* Begins a worker script; name and pool as in pogo_worker. */
void pogo_worker_begin(zend_string *name, bool pool);

#endif
