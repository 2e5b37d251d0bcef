/* The one attempt that a PHP host runs, its time limit, and how either stops a script. */
#ifndef POGO_INTERRUPT_H
#define POGO_INTERRUPT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* What the handler of pogo_worker_on_signal hears of; they are bits. */
enum pogo_signal { POGO_SIGNAL_STOP = 1, POGO_SIGNAL_TIMEOUT = 2 };

#ifdef POGO_STATIC
/* PHP's thread calls these. */
void pogo_interrupt_minit(void);
void pogo_interrupt_rinit(void);           /* a request begins: this is the thread to interrupt */
void pogo_attempt_begin(uint64_t lease);   /* an attempt starts */
void pogo_attempt_end(void);               /* it has ended: no interrupt from here on */
void pogo_attempt_ack(void);               /* its handler has acked it */
void pogo_time_limit(int64_t seconds);     /* from now on; 0: none */
void pogo_processor_limit(int64_t seconds); /* the same, but only this thread's processor time counts */
/* That, and a timeout in real time; 0: none. One that yields grows to those seconds, and goes if they are 0. */
void pogo_page_limit(int64_t seconds, int64_t timeout_ms, bool yields);
void pogo_lift_time_limit(void);           /* as a debugger does */
void pogo_signals_listen(bool yes);        /* whether the script has a handler */
unsigned pogo_signals_take(void);          /* those that have come since the last call */
bool pogo_timeout_waits(void);             /* a time-out has come, and the handler has not run yet */

/* The host calls these from any thread. */
bool pogo_attempt_kill(uint64_t lease);    /* false: that attempt does not run */
bool pogo_attempt_time_out(uint64_t lease); /* the same, but the handler runs first */
void pogo_script_stopping(void);           /* only tells the handler */
void pogo_script_wake(void);               /* if the handler has not heard that yet */
void pogo_script_kill(void);               /* whatever runs */
bool pogo_time_limit_is_lifted(void);      /* whether a debugger holds the script */
int64_t pogo_page_overdue_ms(void);        /* since its timeout has interrupted the script; -1: it has not */
bool pogo_page_timeout_take(void);         /* whether a timeout has interrupted a script since the last call */
bool pogo_attempt_acked(void);             /* whether the running attempt was acked */
uint64_t pogo_attempt_lease(void);         /* of the attempt that runs, or 0 */
uint64_t pogo_attempt_age(int64_t *milliseconds); /* the same, and how long it has run */
#else /* on the command line nobody interrupts: the process is the attempt, and PHP keeps its time */
#include "base.h"

static inline void pogo_attempt_begin(uint64_t lease) { (void)lease; }
static inline void pogo_attempt_end(void) {}
static inline void pogo_attempt_ack(void) {}
static inline void pogo_time_limit(int64_t seconds) {
  if (seconds > 0) {
    zend_set_timeout((zend_long)seconds, 0);
  } else {
    zend_unset_timeout();
  }
}
static inline void pogo_processor_limit(int64_t seconds) { pogo_time_limit(seconds); }
static inline void pogo_signals_listen(bool yes) { (void)yes; }
static inline bool pogo_timeout_waits(void) { return false; }
#endif

#endif
