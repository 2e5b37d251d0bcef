//go:build php

/* What belongs to the process of a PHP host, and outlasts its scripts: its node, its gate, its parent. */
#ifdef POGO_STATIC
#include "base.h"

#include "process.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

/* ---- the node ---- */

static char socket_path[sizeof((struct sockaddr_un *)0)->sun_path];

const char *pogo_host_socket(void) { return socket_path; }

int pogo_use_socket(const char *path) {
  if (strlen(path) >= sizeof socket_path) {
    return 0;
  }
  strcpy(socket_path, path);
  return 1;
}

/* ---- the first request for work ---- */

static int gate_asks = -1, gate_begins = -1;

void pogo_use_gate(int asks, int begins) {
  gate_asks = asks;
  gate_begins = begins;
}

/* Tells the host that the script is ready, and waits until the node says Begin: in
 * a reload all new hosts take over together, or none does. */
void pogo_pass_gate(void) {
  char word = 0;
  if (gate_asks < 0) {
    return;
  }
  while (write(gate_asks, &word, 1) < 0 && errno == EINTR) {}
  while (read(gate_begins, &word, 1) < 0 && errno == EINTR) {}
  gate_asks = -1;
}

/* ---- why a script has ended ---- */

static char end_reason[1024];

const char *pogo_end_reason(void) { return end_reason; }

void pogo_keep_end_reason(const char *text) { strlcpy(end_reason, text, sizeof end_reason); }

/* ---- the locks of a page ---- */

static int64_t locking_since;

void pogo_locking_begins(void) {
  struct timespec now;
  if (!pogo_locking_since() && clock_gettime(CLOCK_BOOTTIME, &now) == 0) {
    __atomic_store_n(&locking_since, (int64_t)now.tv_sec * 1000000000 + now.tv_nsec, __ATOMIC_RELEASE);
  }
}

void pogo_locking_ends(void) { __atomic_store_n(&locking_since, 0, __ATOMIC_RELEASE); }

int64_t pogo_locking_since(void) { return __atomic_load_n(&locking_since, __ATOMIC_ACQUIRE); }

/* ---- the parent ---- */

static int parent = -1; /* a pidfd of the parent; -1: there is none */

void pogo_note_parent(void) { parent = (int)syscall(SYS_pidfd_open, getpid(), 0); /* available since Linux 5.3 */ }

void pogo_end_parent(const char *why) {
  if (parent >= 0 && syscall(SYS_pidfd_send_signal, parent, SIGKILL, NULL, 0) == 0) {
    fprintf(stderr, "%s\n", why);
  }
}

/* ---- timers ---- */

/* While a thread goes in and out of Go, the runtime's monitor wakes every 20 us. For a short page
 * that is more often than all other threads together. This timer slack, in nanoseconds, lets it
 * sleep longer. Go's timers may then be that late, and its other goroutines may wait twice as long
 * for PHP's thread. Threads inherit it, so PHP's thread resets it. */
#define MONITOR_SLACK 10000000

static int usual_slack; /* 0: it was left alone */

void pogo_calm_monitor(void) {
  usual_slack = prctl(PR_GET_TIMERSLACK);
  prctl(PR_SET_TIMERSLACK, (unsigned long)MONITOR_SLACK);
}

void pogo_usual_timers(void) {
  static __thread bool done;
  if (usual_slack > 0 && !done) {
    done = true;
    prctl(PR_SET_TIMERSLACK, (unsigned long)usual_slack);
  }
}
#endif
