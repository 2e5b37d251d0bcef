//go:build php

/* Two things stop a script early in a PHP host: an interrupt from the node, which names an attempt,
 * and the time limit. The limit is enforced here, because PHP's own timer may send its signal to any
 * of Go's threads. There are two limits: one in processor time, and one in real time.
 *
 * An interrupt must stop the attempt that it names, and never another one, nor the wait for the
 * next job. Three things ensure that:
 *
 * 1. Begin, end and kill exclude each other, and kill looks at the lease. Leases are never
 *    used twice, so a late kill finds another lease or none. The flags are set inside the
 *    lock, so they are set for a running attempt only; end takes them back if they were not
 *    acted upon.
 * 2. The signal is queued inside the lock too. The kernel delivers it at the latest when the
 *    thread returns from its next system call, and between the end of an attempt and the next
 *    one the thread makes several (it sends its request and waits for the answer, and both
 *    repeat on EINTR). So no signal is left for a sleep() of the next job.
 * 3. A kill that overtakes the delivery (it comes by another socket) is kept as `early` and
 *    takes effect in begin; leases grow, so a kill that is late does not push out one that is
 *    early.
 *
 * A signal is lost if it arrives after PHP's last check of the flags and before PHP begins to
 * sleep. So our own thread, the watcher, repeats the signal while a flag is still set. It does not
 * set the flags again, so shutdown functions, which run after an interrupt, are not disturbed. */
#ifdef POGO_STATIC
#include "base.h"

#include "interrupt.h"

#include <ext/standard/basic_functions.h>
#include <pthread.h>
#include <signal.h>
#include <sys/resource.h>
#include <time.h>

/* FrankenPHP's own kill signal; it installs a handler that does nothing. */
#define KILL_SIGNAL (SIGRTMIN + 3)

/* Wakes a script for its handler. stream_select and other calls fail by it, and the job goes on. So it is sent only
 * during a sleep, or when the job is about to be killed. */
#define STOP_SIGNAL (SIGRTMIN + 4)

#define FIRST_NUDGE_MS 5
#define LAST_NUDGE_MS 60000 /* each signal restarts PHP's wait for a socket, which must be able to end */

static struct {
  pthread_mutex_t mu; /* guards all of it */
  pthread_cond_t sooner;
  bool watched;       /* the watcher runs */
  int64_t wakes;      /* its next check, a time of pogo_now_ms; 0: when it is signalled */

  /* The thread that runs scripts, and what it looks at. */
  pthread_t thread;
  zend_atomic_bool *vm_interrupt, *timed_out;
  zend_long *limit_shown; /* the seconds that PHP names in its error; a debugger sets them to 0 */

  uint64_t lease;     /* of the running attempt; 0: none */
  int64_t began;      /* when it began, a time of pogo_now_ms */
  uint64_t early;     /* the newest lease whose kill arrived while it was not running */
  bool acked;         /* the running attempt was acked */
  bool by_limit;      /* the last interrupt came from the time limit */

  bool listens;       /* the script has a handler */
  unsigned signals;   /* that it has not heard of yet */
  bool sleeps;        /* it is in one of the functions for that */

  int64_t budget;     /* the thread's processor time at which the limit is reached; 0: it is real time */
  int64_t deadline;   /* of the time limit; 0: none */
  int64_t page_ends;  /* of a page's timeout, which runs beside that limit; 0: none */
  int64_t page_ms;    /* that timeout */
  int64_t overdue;    /* when it has interrupted the script; 0: it has not */
  bool unreported;    /* the host has not taken the news of that */
  zend_long seconds;  /* what limit_shown was set to */
  int64_t nudge;      /* when an interrupt that was not noticed is repeated; 0: there is none */
  int64_t pause;      /* before the next one after that */
} s = {.mu = PTHREAD_MUTEX_INITIALIZER};

/* Without FrankenPHP's handler the signal would kill the process. The flags are enough to stop a
 * script that is not sleeping. */
static void wake(void) {
  struct sigaction now;
  if (sigaction(KILL_SIGNAL, NULL, &now) == 0 && now.sa_handler != SIG_DFL) {
    pthread_kill(s.thread, KILL_SIGNAL);
  }
}

/* ---- the watcher ---- */

static int64_t sooner(int64_t a, int64_t b) { return !a || (b && b < a) ? b : a; }

static void interrupt(int64_t now);

/* How long the thread that runs scripts has computed, in milliseconds. */
static int64_t processor_ms(void) {
  clockid_t clock;
  struct timespec t;
  if (pthread_getcpuclockid(s.thread, &clock) || clock_gettime(clock, &t)) {
    return 0;
  }
  return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

/* Xdebug turns PHP's own timer off when it connects, and that shows in these seconds. mu is held. */
static bool is_lifted(void) { return s.seconds > 0 && !__atomic_load_n(s.limit_shown, __ATOMIC_RELAXED); }

/* mu is held. */
static void show(zend_long seconds) {
  s.seconds = seconds;
  __atomic_store_n(s.limit_shown, seconds, __ATOMIC_RELAXED);
}

static zend_long whole_seconds(int64_t ms) { return (ms + 999) / 1000; }

static void *watch(void *unused) {
  pthread_mutex_lock(&s.mu);
  for (;;) {
    int64_t now = pogo_now_ms();
    if (is_lifted()) {
      s.deadline = s.page_ends = 0;
    }
    if (s.deadline && now >= s.deadline && s.budget) {
      int64_t left = s.budget - processor_ms();
      if (left > 0) s.deadline = now + MAX(left, 10);
    }

    if (s.page_ends && now >= s.page_ends) {
      s.deadline = s.page_ends = 0;
      s.overdue = now;
      s.unreported = true;
      show(whole_seconds(s.page_ms));
      interrupt(now);
      s.by_limit = true;
    } else if (s.deadline && now >= s.deadline) {
      s.deadline = 0;
      interrupt(now);
      s.by_limit = true;
    } else if (s.nudge && now >= s.nudge) {
      bool noticed = !zend_atomic_bool_load_ex(s.timed_out) && !zend_atomic_bool_load_ex(s.vm_interrupt);
      s.pause = MIN(2 * s.pause, LAST_NUDGE_MS);
      s.nudge = noticed ? 0 : now + s.pause;
      if (!noticed) wake();
    }

    s.wakes = sooner(sooner(s.deadline, s.page_ends), s.nudge);
    if (s.wakes) {
      struct timespec until = {.tv_sec = s.wakes / 1000, .tv_nsec = s.wakes % 1000 * 1000000};
      pthread_cond_timedwait(&s.sooner, &s.mu, &until);
    } else {
      pthread_cond_wait(&s.sooner, &s.mu);
    }
  }
  return NULL;
}

/* Makes the watcher check no later than `at`. It is started on first use, because a parent that
 * forks hosts must have only one thread. mu is held. */
static void look_at(int64_t at) {
  if (s.watched) {
    if (!s.wakes || at < s.wakes) pthread_cond_signal(&s.sooner);
    return;
  }

  pthread_condattr_t monotonic;
  pthread_condattr_init(&monotonic);
  pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
  pthread_cond_init(&s.sooner, &monotonic);
  pthread_condattr_destroy(&monotonic);

  sigset_t all, before; /* Go's handlers are for Go's threads */
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  pthread_t watcher;
  if (pthread_create(&watcher, NULL, watch, NULL) == 0) {
    pthread_detach(watcher);
    s.watched = true;
  }
  pthread_sigmask(SIG_SETMASK, &before, NULL);
}

/* Makes PHP look at its flags, and wakes it until it has. mu is held. */
static void insist(int64_t now) {
  zend_atomic_bool_store_ex(s.vm_interrupt, true);
  wake();
  s.pause = FIRST_NUDGE_MS;
  s.nudge = now + s.pause;
  look_at(s.nudge);
}

/* Interrupts the script. The order of the stores is FrankenPHP's: a thread that sees vm_interrupt
 * also sees timed_out. mu is held. */
static void interrupt(int64_t now) {
  s.by_limit = false;
  zend_atomic_bool_store_ex(s.timed_out, true);
  insist(now);
}

static void (*previous_error)(int, zend_string *, const uint32_t, zend_string *);
static zend_string *stopped_message;

/* To PHP each interrupt is its time limit: "Maximum execution time of 0 seconds exceeded". */
static void on_error(int type, zend_string *file, const uint32_t line, zend_string *message) {
  if (type == E_ERROR && zend_string_starts_with_literal(message, "Maximum execution time")) {
    pthread_mutex_lock(&s.mu);
    if (s.by_limit) {
      PG(connection_status) |= PHP_CONNECTION_TIMEOUT;
    } else {
      message = stopped_message;
    }
    pthread_mutex_unlock(&s.mu);
  }
  previous_error(type, file, line, message);
}

static void note_sleep(bool yes) {
  pthread_mutex_lock(&s.mu);
  s.sleeps = yes;
  pthread_mutex_unlock(&s.mu);
}

/* Defines the replacement of one of PHP's functions that sleep. */
#define NOTED_SLEEP(name)                                \
  static zif_handler own_##name;                         \
  static ZEND_NAMED_FUNCTION(noted_##name) {             \
    note_sleep(true);                                    \
    own_##name(INTERNAL_FUNCTION_PARAM_PASSTHRU);        \
    note_sleep(false);                                   \
  }

NOTED_SLEEP(sleep)
NOTED_SLEEP(usleep)
NOTED_SLEEP(time_nanosleep)

void pogo_interrupt_minit(void) {
  pogo_replace("sleep", noted_sleep, &own_sleep);
  pogo_replace("usleep", noted_usleep, &own_usleep);
  pogo_replace("time_nanosleep", noted_time_nanosleep, &own_time_nanosleep);

  stopped_message = zend_string_init(ZEND_STRL("Stopped by pogod"), true);
  previous_error = zend_error_cb;
  zend_error_cb = on_error;
}

void pogo_interrupt_rinit(void) {
  pthread_mutex_lock(&s.mu);
  s.thread = pthread_self();
  s.vm_interrupt = &EG(vm_interrupt);
  s.timed_out = &EG(timed_out);
  pthread_mutex_unlock(&s.mu);
}

/* ---- the time limit ---- */

/* PHP takes a longer limit for none. Scripts do ask for PHP_INT_MAX. */
#define MAX_SECONDS 999999999

static int64_t limit_ms(int64_t seconds) { return seconds > 0 && seconds <= MAX_SECONDS ? seconds * 1000 : 0; }

/* Each argument is in milliseconds, and 0 for none. */
static void limit(int64_t ms, int64_t budget, int64_t page_ms) {
  int64_t now = ms || page_ms ? pogo_now_ms() : 0;

  pthread_mutex_lock(&s.mu);
  s.limit_shown = &EG(timeout_seconds);
  show(whole_seconds(ms ? ms : page_ms));
  s.budget = budget;
  s.deadline = ms ? now + ms : 0;
  s.page_ms = page_ms;
  s.page_ends = page_ms ? now + page_ms : 0;
  s.overdue = 0;
  if (ms || page_ms) {
    look_at(sooner(s.deadline, s.page_ends));
  }
  pthread_mutex_unlock(&s.mu);
}

void pogo_time_limit(int64_t seconds) { limit(limit_ms(seconds), 0, 0); }

void pogo_processor_limit(int64_t seconds) { pogo_page_limit(seconds, 0, false); }

void pogo_page_limit(int64_t seconds, int64_t timeout_ms, bool yields) {
  int64_t ms = limit_ms(seconds);
  if (yields && timeout_ms) {
    timeout_ms = ms ? MAX(ms, timeout_ms) : 0;
  }
  limit(ms, ms ? processor_ms() + ms : 0, timeout_ms);
}

void pogo_lift_time_limit(void) { __atomic_store_n(&EG(timeout_seconds), 0, __ATOMIC_RELAXED); }

bool pogo_time_limit_is_lifted(void) {
  pthread_mutex_lock(&s.mu);
  bool yes = is_lifted();
  pthread_mutex_unlock(&s.mu);
  return yes;
}

int64_t pogo_page_overdue_ms(void) {
  pthread_mutex_lock(&s.mu);
  int64_t ms = s.overdue && !is_lifted() ? pogo_now_ms() - s.overdue : -1;
  pthread_mutex_unlock(&s.mu);
  return ms;
}

bool pogo_page_timeout_take(void) {
  pthread_mutex_lock(&s.mu);
  bool yes = s.unreported;
  s.unreported = false;
  pthread_mutex_unlock(&s.mu);
  return yes;
}

/* ---- signals for the script's handler ---- */

static void only_wake(int number) {}

void pogo_signals_listen(bool yes) {
  if (yes) {
    sigaction(STOP_SIGNAL, &(struct sigaction){.sa_handler = only_wake, .sa_flags = SA_RESTART | SA_ONSTACK}, NULL);
  }
  pthread_mutex_lock(&s.mu);
  s.listens = yes;
  pthread_mutex_unlock(&s.mu);
}

unsigned pogo_signals_take(void) {
  pthread_mutex_lock(&s.mu);
  unsigned signals = s.signals;
  s.signals = 0;
  pthread_mutex_unlock(&s.mu);
  return signals;
}

bool pogo_timeout_waits(void) {
  pthread_mutex_lock(&s.mu);
  bool yes = s.signals & POGO_SIGNAL_TIMEOUT;
  pthread_mutex_unlock(&s.mu);
  return yes;
}

void pogo_script_stopping(void) {
  pthread_mutex_lock(&s.mu);
  if (s.listens) {
    s.signals |= POGO_SIGNAL_STOP;
    zend_atomic_bool_store_ex(s.vm_interrupt, true);
    if (s.sleeps) pthread_kill(s.thread, STOP_SIGNAL);
  }
  pthread_mutex_unlock(&s.mu);
}

void pogo_script_wake(void) {
  pthread_mutex_lock(&s.mu);
  if (s.listens && (s.signals & POGO_SIGNAL_STOP)) pthread_kill(s.thread, STOP_SIGNAL);
  pthread_mutex_unlock(&s.mu);
}

bool pogo_attempt_time_out(uint64_t lease) {
  pthread_mutex_lock(&s.mu);
  bool handled = s.listens && lease && s.lease == lease;
  if (handled) {
    s.signals |= POGO_SIGNAL_TIMEOUT;
    insist(pogo_now_ms());
  }
  pthread_mutex_unlock(&s.mu);
  return handled || pogo_attempt_kill(lease);
}

/* ---- attempts ---- */

void pogo_attempt_begin(uint64_t lease) {
  /* The mark that its child processes inherit: see the Go package internal/proctree. */
  setrlimit(RLIMIT_LOCKS, &(struct rlimit){(uint64_t)pogo_pid() << 32 | (uint32_t)lease, RLIM_INFINITY});

  pthread_mutex_lock(&s.mu);
  s.lease = lease;
  s.began = pogo_now_ms();
  s.acked = false;
  if (s.early == lease) {
    interrupt(pogo_now_ms());
  }
  pthread_mutex_unlock(&s.mu);
}

void pogo_attempt_end(void) {
  pthread_mutex_lock(&s.mu);
  s.lease = 0;
  s.deadline = 0;

  /* Takes back an interrupt that was not acted upon. vm_interrupt stays, because other code may
   * have set it, and by itself it does nothing. */
  s.nudge = 0;
  s.signals &= ~(unsigned)POGO_SIGNAL_TIMEOUT;
  zend_atomic_bool_store_ex(s.timed_out, false);
  pthread_mutex_unlock(&s.mu);
}

void pogo_attempt_ack(void) {
  pthread_mutex_lock(&s.mu);
  s.acked = s.lease != 0;
  pthread_mutex_unlock(&s.mu);
}

bool pogo_attempt_acked(void) {
  pthread_mutex_lock(&s.mu);
  bool yes = s.lease && s.acked;
  pthread_mutex_unlock(&s.mu);
  return yes;
}

uint64_t pogo_attempt_lease(void) {
  pthread_mutex_lock(&s.mu);
  uint64_t lease = s.lease;
  pthread_mutex_unlock(&s.mu);
  return lease;
}

uint64_t pogo_attempt_age(int64_t *milliseconds) {
  pthread_mutex_lock(&s.mu);
  uint64_t lease = s.lease;
  *milliseconds = pogo_now_ms() - s.began;
  pthread_mutex_unlock(&s.mu);
  return lease;
}

void pogo_script_kill(void) {
  pthread_mutex_lock(&s.mu);
  if (s.timed_out) interrupt(pogo_now_ms());
  pthread_mutex_unlock(&s.mu);
}

bool pogo_attempt_kill(uint64_t lease) {
  pthread_mutex_lock(&s.mu);
  bool runs = lease && s.lease == lease;
  if (runs) {
    interrupt(pogo_now_ms());
  } else if (lease > s.early) {
    s.early = lease;
  }
  pthread_mutex_unlock(&s.mu);
  return runs;
}
#endif
