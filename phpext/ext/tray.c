//go:build php

/* The script's side of the Go package workers/tray. A script gets a batch only after a job that has made no call, and
 * each call ends the batch (link.c). So a job that pushes, locks or reports goes the same way as without a tray. */
#include "base.h"

#include "call.h"
#include "link.h"
#include "tray.h"

#include <errno.h>
#include <time.h>
#include <unistd.h>

#define FEW_JOBS 4      /* a batch of which fewer begin was not worth its call */
#define LONGEST_REST 63 /* jobs */
#define EMPTY_MS 50     /* how long a queue counts as empty */

/* It goes on while the machine sleeps, as the node's leases do. */
static int64_t boot_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_BOOTTIME, &now);
  return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

/* Whether the note counts. After one that does not, no further one is written. */
static bool note(pogo_tray *t, char kind) {
  char found = 0;
  if (t->at && write(t->notes, &kind, 1) == 1) {
    while (pread(t->notes, &found, 1, t->at) < 0 && errno == EINTR) {
    }
  }
  t->at = found == kind ? t->at + 1 : 0;
  return t->at != 0;
}

static bool take_number(pogo_field *rest, int64_t *number) {
  pogo_field field;
  if (!pogo_take(rest, &field) || field.len != sizeof *number) {
    return false;
  }
  memcpy(number, field.p, sizeof *number);
  return true;
}

/* Asks for a batch, unless the tray rests. */
static bool fill(pogo_link *l, pogo_field queues, enum pogo_wait how, int64_t until) {
  pogo_tray *t = &l->tray;
  if (t->skips || !l->serves[POGO_FILL] || !pogo_link_usable(l)) { /* the next node may be an older one */
    t->skips -= t->skips > 0;
    return false;
  }
  t->skips = t->rest = MIN(2 * t->rest + 1, LONGEST_REST); /* until the batch proves its worth */
  t->begun = 0;

  pogo_answer a;
  int64_t asked_at = boot_ms(), at, within;
  if (pogo_call_until(l, &POGO_REQUEST(POGO_FILL, queues), how, until, &a) != POGO_ANSWERED || t->notes < 0) {
    return false;
  }
  pogo_field rest = pogo_bytes(a.body, a.len), of;
  if (!pogo_take(&rest, &of) || !take_number(&rest, &at) || !take_number(&rest, &within)) {
    return false;
  }

  t->queues = of.p;
  t->queues_len = of.len;
  t->jobs = rest.p;
  t->jobs_len = rest.len;
  t->at = at;
  t->deadline = asked_at + within;
  return true;
}

/* A signal is left to the usual call, which runs its handler while the job can still go back. */
static bool may_begin(const pogo_tray *t, pogo_field queues) {
  bool has_signal = zend_atomic_bool_load_ex(&EG(vm_interrupt)) || POGO_G(worker).signalled;
  return !has_signal && queues.len == t->queues_len && !memcmp(queues.p, t->queues, queues.len) &&
         boot_ms() < t->deadline;
}

bool pogo_tray_take(pogo_link *l, pogo_field queues, enum pogo_wait how, int64_t until, pogo_field *delivery) {
  pogo_tray *t = &l->tray;
  if (t->stage != POGO_TRAY_DONE || l->pid != pogo_pid() || (!t->jobs_len && !fill(l, queues, how, until))) {
    return false;
  }

  pogo_field rest = pogo_bytes(t->jobs, t->jobs_len);
  if (!may_begin(t, queues) || !pogo_take(&rest, delivery) || delivery->len < sizeof(uint64_t) || !note(t, 'B')) {
    return false;
  }
  t->jobs = rest.p;
  t->jobs_len = rest.len;
  t->stage = POGO_TRAY_RUNS;
  if (++t->begun == FEW_JOBS) {
    t->rest = t->skips = 0;
  }
  return true;
}

static bool was_empty(pogo_tray *t, zend_string *queues) {
  if (t->empties && boot_ms() - t->empty_since >= EMPTY_MS) {
    t->empties = 0;
  }
  for (unsigned i = 0; i < t->empties; i++) {
    if (t->empty[i] == zend_string_hash_val(queues)) return true;
  }
  return false;
}

bool pogo_tray_passes_over(pogo_link *l, zend_string *queues) {
  return l->tray.stage == POGO_TRAY_DONE && l->pid == pogo_pid() && was_empty(&l->tray, queues);
}

void pogo_tray_hears(pogo_link *l, zend_string *queues, bool has_job) {
  pogo_tray *t = &l->tray;
  bool is_listed = was_empty(t, queues);
  if (has_job) {
    t->stage = POGO_TRAY_RUNS;
    t->empties = is_listed ? 0 : t->empties;
  } else if (!is_listed && t->empties < POGO_MOST_EMPTY) {
    t->empty_since = t->empties ? t->empty_since : boot_ms();
    t->empty[t->empties++] = zend_string_hash_val(queues);
  }
}

bool pogo_tray_ack(pogo_link *l, uint64_t lease) {
  pogo_tray *t = &l->tray;
  bool was_quiet = t->stage == POGO_TRAY_RUNS;
  if (!(was_quiet && note(t, 'D')) &&
      !pogo_send(l, &POGO_REQUEST(POGO_ACK_ASYNC, pogo_int((int64_t)lease)), POGO_WAIT_PLAIN)) {
    return false;
  }
  t->stage = was_quiet ? POGO_TRAY_DONE : POGO_TRAY_OFF;
  return true;
}
