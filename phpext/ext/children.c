//go:build php

/* The programs that a script starts inherit two things from FrankenPHP, which means them for
 * pcntl_signal and pcntl_fork. A host has neither function, and undoes both:
 *
 * - SIGALRM, SIGUSR1 and SIGUSR2 are blocked. No alarm would ring in a child. So is SIGURG, which a host ignores.
 * - Whatever fork makes, as in proc_open, is killed when PHP's thread ends. A host may be replaced
 *   at any time, and it is the node that decides which children end with an attempt. */
#ifdef POGO_STATIC
#include "children.h"

#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <sys/prctl.h>

void pogo_unblock_signals(void) {
  sigset_t blocked;
  sigemptyset(&blocked);
  sigaddset(&blocked, SIGALRM);
  sigaddset(&blocked, SIGUSR1);
  sigaddset(&blocked, SIGUSR2);
  sigaddset(&blocked, SIGURG);
  pthread_sigmask(SIG_UNBLOCK, &blocked, NULL);
}

static void outlive_host(void) { prctl(PR_SET_PDEATHSIG, 0UL); }

/* Handlers run in the order of their registration, and FrankenPHP registers its own when PHP starts. */
static void watch_forks(void) { pthread_atfork(NULL, NULL, outlive_host); }

void pogo_children_rinit(void) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  pthread_once(&once, watch_forks);

  static __thread bool unblocked;
  if (!unblocked) {
    unblocked = true;
    pogo_unblock_signals();
  }
}
#endif
