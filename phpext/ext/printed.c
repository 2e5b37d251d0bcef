//go:build php

/* A job's output is flushed before the job is settled, and again when its attempt ends. In a host
 * each flush is a call into Go, which wakes the threads of Go's runtime. Most jobs print nothing,
 * and so never need to enter Go. */
#ifdef POGO_STATIC
#include "base.h"

#include "printed.h"

static bool flushed;

void pogo_printed_some(void) { __atomic_store_n(&flushed, false, __ATOMIC_RELEASE); }
void pogo_printed_none(void) { __atomic_store_n(&flushed, true, __ATOMIC_RELEASE); }

void pogo_printed_flush(void) {
  if (!__atomic_load_n(&flushed, __ATOMIC_ACQUIRE)) {
    sapi_flush();
  }
}
#endif
