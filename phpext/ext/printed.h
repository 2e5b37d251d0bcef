/* Passes on what a worker script has printed. */
#ifndef POGO_PRINTED_H
#define POGO_PRINTED_H

#include <stdbool.h>

#ifdef POGO_STATIC
/* sapi_flush, unless the host has nothing to flush. */
void pogo_printed_flush(void);
/* The host says from any thread whether it has something. Until it has said so, it may have. */
void pogo_printed_some(void);
void pogo_printed_none(void);
#else
#include "base.h"

static inline void pogo_printed_flush(void) { sapi_flush(); }
#endif

#endif
