/* max_execution_time. */
#ifndef POGO_LIMIT_H
#define POGO_LIMIT_H

#include "base.h"

/* Undoes a set_time_limit() of the last job or request. */
void pogo_restore_time_limit(zend_long seconds);
/* Starts the time limit that the script of a worker or a pool has set. */
void pogo_script_limit(zend_long seconds);

#ifdef POGO_STATIC
void pogo_limit_minit(void);
/* Before PHP's thread starts: sets the timeout of pages; 0: none. If it yields, a longer max_execution_time wins. */
void pogo_use_page_timeout(int64_t ms, bool yields);
/* Starts the time limit and the timeout of a page anew, unless a debugger is connected. */
void pogo_renew_time_limit(void);
/* max_execution_time as it is now. */
zend_long pogo_time_limit_now(void);
#else
static inline zend_long pogo_time_limit_now(void) { return EG(timeout_seconds); }
#endif

#endif
