//go:build php

/* Whether a page runs in a PHP host. */
#ifdef POGO_STATIC
#include "base.h"

#include "page.h"

static bool page_runs;

void pogo_page_begins(void) { __atomic_store_n(&page_runs, true, __ATOMIC_SEQ_CST); }

void pogo_page_ends(void) { __atomic_store_n(&page_runs, false, __ATOMIC_SEQ_CST); }

static bool are_over;

void pogo_end_pages(void) { __atomic_store_n(&are_over, true, __ATOMIC_SEQ_CST); }

bool pogo_pages_are_over(void) { return __atomic_load_n(&are_over, __ATOMIC_SEQ_CST); }

static bool has_worker;

void pogo_use_page_worker(void) { has_worker = true; }

bool pogo_has_page_worker(void) { return has_worker; }

bool pogo_in_page(void) { return has_worker ? POGO_G(serving) : __atomic_load_n(&page_runs, __ATOMIC_SEQ_CST); }
#endif
