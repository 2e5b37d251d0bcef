//go:build php

/* The connection to the node's unix socket; see link.h. */
#include "base.h"

#include "interrupt.h"
#include "link.h"
#include "locate.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

#if !defined(__BYTE_ORDER__) || __BYTE_ORDER__ != __ORDER_LITTLE_ENDIAN__
#error "the link writes integers in the machine's byte order, which must be little-endian"
#endif

#define KEEP_BUFFER ((size_t)1 << 20) /* a larger buffer is freed */
#define GREETING_MS 10000             /* how long the node may take to greet */
#define CALLED_OFF_MS 1000 /* how long the node may be silent about a call that was cancelled */
#define MAX_LOOKS 8 /* for signals after an answer; bounded, because an extension may always ask for an interrupt */
#define POLL_MS 1000 /* a signal between checking a flag and poll() is noticed after this long */

static const char interrupted[] = "the call was interrupted";

/* Notes why the call is not answered, closes the connection, and returns false. */
ZEND_ATTRIBUTE_FORMAT(printf, 2, 3) static bool fail(pogo_link *l, const char *format, ...) {
  va_list args;
  va_start(args, format);
  vsnprintf(l->error, sizeof l->error, format, args);
  va_end(args);
  pogo_link_close(l);
  return false;
}

/* ---- waiting ---- */

#ifndef POGO_STATIC
/* Runs the handlers of signals that came (pcntl_async_signals). The connection has a request in
 * progress, so calls that a handler makes get their own connection. False: a handler threw, exited,
 * or returned in a forked child, or the interrupt was for a lack of memory. */
static bool run_handlers(pogo_link *l) {
  if (!zend_atomic_bool_exchange_ex(&EG(vm_interrupt), false)) {
    return true;
  }

  pogo_link mine = *l;
  pogo_link_init(l);
  l->borrowed = true;
  zend_try {
    if (!pogo_script_exits() && zend_interrupt_function) {
      zend_interrupt_function(EG(current_execute_data));
    }
  } zend_catch {
    pogo_link_free(l);
    *l = mine;
    pogo_link_close(l);
    zend_bailout();
  } zend_end_try();

  pogo_link_free(l);
  *l = mine;
  return EG(exception) == NULL && (l->fd < 0 || l->pid == getpid());
}
#endif

/* Whether PHP wants to stop this thread. Only timed_out says so. Profilers also set vm_interrupt,
 * and they must not turn a push into "outcome unknown". */
static bool stopped(pogo_link *l, enum pogo_wait how) {
  if (how == POGO_WAIT_DEAF) {
    return false;
  }
  if (zend_atomic_bool_load_ex(&EG(timed_out)) ||
      (zend_atomic_bool_load_ex(&EG(vm_interrupt)) && pogo_timeout_waits())) {
    l->stopped = true;
    return true;
  }
#ifndef POGO_STATIC
  if ((how != POGO_WAIT_PLAIN && !run_handlers(l)) || (how == POGO_WAIT_WORK && POGO_G(worker).signalled)) {
    l->stopped = true;
    return true;
  }
#endif
  return false;
}

/* The same, for the last look before a function returns. Another signal may come while a handler runs. */
static bool stopped_at_last(pogo_link *l, enum pogo_wait how) {
  for (int looks = 0; looks < MAX_LOOKS; looks++) {
    if (stopped(l, how)) {
      return true;
    }
    if (!zend_atomic_bool_load_ex(&EG(vm_interrupt))) {
      break;
    }
  }
  return false;
}

/* Lets the connection go on without the answer that it waits for, and tells the node if that has something
 * to undo. False: the connection cannot go on. */
static bool call_off(pogo_link *l) {
  if (!l->awaited || l->awaited == POGO_NEXT_TASK || l->fd < 0 || l->pid != getpid()) {
    return false;
  }

  uint8_t undo = pogo_undo_of(l->awaited);
  const uint8_t frame[] = {1, 0, 0, 0, undo}; /* if the socket is full, the connection is closed */
  if (!l->given_up) {
    l->given_up = !undo || send(l->fd, frame, sizeof frame, MSG_NOSIGNAL) == sizeof frame;
  }
  return l->given_up;
}

/* Ends a call before its answer, and returns false. The script's jobs, tied locks and tasks live with the
 * connection, so that stays if it can. */
static bool give_up(pogo_link *l, const char *why) {
  if (!call_off(l)) {
    return fail(l, "%s", why);
  }
  snprintf(l->error, sizeof l->error, "%s", why);
  return false;
}

/* Whether a signal has ended a sleep. result is that of poll(). */
static bool woken(pogo_link *l, enum pogo_wait how, int result) {
  if (how != POGO_WAIT_SLEEP || result >= 0 || errno != EINTR) {
    return false;
  }
  l->stopped = true;
  return true;
}

/* Waits until the socket is ready for `events`. until: a time of pogo_now_ms, 0 forever. */
static bool await(pogo_link *l, short events, enum pogo_wait how, int64_t until) {
  static const char late[] = "the node did not answer in time";
  for (;;) {
    if (stopped(l, how)) {
      return give_up(l, interrupted);
    }

    int64_t left = until ? until - pogo_now_ms() : POLL_MS;
    if (left <= 0) {
      return how == POGO_WAIT_DEAF ? fail(l, "%s", late) : give_up(l, late);
    }

    struct pollfd p = {.fd = l->fd, .events = events};
    int n = poll(&p, 1, (int)MIN(left, POLL_MS));
    if (n > 0) {
      return true; /* a closed peer too: the read or write says so */
    }
    if (woken(l, how, n)) {
      return give_up(l, interrupted);
    }
    if (n < 0 && errno != EINTR) {
      return fail(l, "poll: %s", strerror(errno));
    }
  }
}

bool pogo_pause(pogo_link *l, int milliseconds, enum pogo_wait how) {
  int64_t until = pogo_now_ms() + milliseconds;
  for (int64_t left; (left = until - pogo_now_ms()) > 0;) {
    if (stopped(l, how) || woken(l, how, poll(NULL, 0, (int)left))) {
      return false;
    }
  }
  return !stopped(l, how);
}

/* ---- bytes ---- */

bool pogo_link_write(pogo_link *l, pogo_request *r, enum pogo_wait how, int64_t until) {
  /* Only the four low bytes of a length are sent. They come first in memory. */
  size_t len = pogo_request_len(r);
  struct iovec v[2 + 2 * POGO_MAX_FIELDS] = {{&len, 4}, {&r->op, 1}}, *end = v + 2;
  for (pogo_field *f = r->field; f < r->field + r->n; f++) {
    *end++ = (struct iovec){&f->len, 4};
    *end++ = (struct iovec){f->p ? (void *)f->p : &f->number, f->len};
  }

  for (struct iovec *at = v;;) {
    struct msghdr m = {.msg_iov = at, .msg_iovlen = (size_t)(end - at)};
    ssize_t k = sendmsg(l->fd, &m, MSG_NOSIGNAL);
    if (k < 0) {
      if (errno == EINTR) continue;
      if (errno == EAGAIN || errno == EWOULDBLOCK) {
        if (!await(l, POLLOUT, how, until)) return false;
        continue;
      }
      return fail(l, "no node is reachable: %s", strerror(errno));
    }

    size_t sent = (size_t)k;
    for (; at < end && sent >= at->iov_len; at++) {
      sent -= at->iov_len;
    }
    if (at == end) {
      return true;
    }
    *at = (struct iovec){(char *)at->iov_base + sent, at->iov_len - sent};
  }
}

static void expect_nothing(pogo_link *l) {
  l->have = 0;
  l->awaited = 0;
  l->given_up = false;
  l->late = NULL;
}

/* Makes room for want bytes; the buffer grows with what has arrived, not with
 * what a length announced. */
static bool reserve(pogo_link *l, size_t want) {
  if (l->cap >= want) {
    return true;
  }
  size_t cap = MAX(MAX(l->cap * 2, 4096), want);
  char *bigger = realloc(l->in, cap);
  if (!bigger) {
    return fail(l, "no memory for an answer of %zu bytes", want);
  }
  l->in = bigger;
  l->cap = cap;
  return true;
}

/* The bytes of the answer that is being read, as far as that is known. */
static size_t answer_len(const pogo_link *l) {
  uint32_t n = 4;
  if (l->have >= 8) {
    memcpy(&n, l->in, 4);
  }
  return 4 + (size_t)n;
}

static bool answer_is_whole(const pogo_link *l) { return l->have >= answer_len(l); }

static void close_notes(pogo_link *l) {
  if (l->tray.notes >= 0) {
    close(l->tray.notes);
    l->tray.notes = -1;
  }
}

/* recv() into the buffer. The only descriptor that a node sends is that of the tray's notes. */
static ssize_t receive_now(pogo_link *l) {
  union {
    struct cmsghdr aligned;
    char bytes[CMSG_SPACE(sizeof(int))];
  } control;
  struct iovec into = {l->in + l->have, l->cap - l->have - 1};
  struct msghdr m = {.msg_iov = &into, .msg_iovlen = 1, .msg_control = &control, .msg_controllen = sizeof control};

  ssize_t k = recvmsg(l->fd, &m, MSG_CMSG_CLOEXEC);
  const struct cmsghdr *rights = k > 0 ? CMSG_FIRSTHDR(&m) : NULL;
  if (rights && rights->cmsg_type == SCM_RIGHTS && rights->cmsg_len == CMSG_LEN(sizeof(int))) {
    close_notes(l);
    memcpy(&l->tray.notes, CMSG_DATA(rights), sizeof(int));
  }
  return k;
}

/* Adds what has arrived of an answer to the buffer. It does not wait. */
static bool read_some(pogo_link *l) {
  if (!reserve(l, MIN(answer_len(l), l->have + KEEP_BUFFER) + 1)) {
    return false;
  }
  ssize_t k = receive_now(l);
  if (k < 0 && (errno == EINTR || errno == EAGAIN || errno == EWOULDBLOCK)) {
    return true;
  }
  if (k <= 0) {
    const char *why = k ? strerror(errno) : "it closed the connection";
    return fail(l, "the link to the node was lost: %s", why);
  }

  l->have += (size_t)k;
  size_t need = answer_len(l);
  if (need < 8 || need - 4 > POGO_MAX_FRAME) {
    return fail(l, "the node sent an answer of %zu bytes", need - 4);
  }
  if (l->have > need) { /* one call at a time, so extra bytes are an error */
    return fail(l, "the node sent more than one answer");
  }
  return true;
}

/* Reads an answer into the buffer, or goes on with one that was given up. */
static bool read_answer(pogo_link *l, enum pogo_wait how, int64_t until) {
  while (!answer_is_whole(l)) {
    if (!await(l, POLLIN, how, until) || !read_some(l)) {
      return false;
    }
  }
  return true;
}

/* Hands out the whole answer that is in the buffer. */
static void take_answer(pogo_link *l, pogo_answer *a) {
  l->in[l->have] = 0; /* PHP's snprintf looks for it even with %.*s */
  memcpy(&a->code, l->in + 4, 4);
  a->body = l->in + 8;
  a->len = l->have - 8;
  expect_nothing(l);
}

static bool receive(pogo_link *l, enum pogo_wait how, int64_t until, pogo_answer *a) {
  if (!read_answer(l, how, until)) {
    return false;
  }
  take_answer(l, a);
  return true;
}

#ifndef POGO_STATIC /* a host is never a guest */
/* Reads the answer to a call that was cancelled into the buffer, where the next call finds it. The node closes the
 * connection of a guest that leaves a large answer unread. If the node is silent, the next call reads the rest. */
static void drain(pogo_link *l) {
  int64_t until = pogo_now_ms() + CALLED_OFF_MS;
  while (!answer_is_whole(l)) {
    int64_t left = until - pogo_now_ms();
    struct pollfd p = {.fd = l->fd, .events = POLLIN};
    if (poll(&p, 1, (int)MAX(left, 0)) > 0) {
      if (!read_some(l)) return;
      until = pogo_now_ms() + CALLED_OFF_MS;
    } else if (left <= 0) {
      return;
    }
  }
}
#endif

/* ---- the connection ---- */

void pogo_link_init(pogo_link *l) { *l = (pogo_link){.fd = -1, .tray.notes = -1}; }

static void forget_batch(pogo_link *l) {
  l->tray.stage = POGO_TRAY_OFF;
  l->tray.jobs_len = 0;
  l->tray.at = 0;
}

/* In a forked child this closes only the child's copy of the descriptor. */
void pogo_link_close(pogo_link *l) {
  (void)call_off(l); /* the node may have answered already, and cannot know that nobody has read it */
  if (l->fd >= 0) {
    close(l->fd);
    l->fd = -1;
  }
  l->holds = false;
  close_notes(l);
  forget_batch(l);
  expect_nothing(l);
}

void pogo_link_free(pogo_link *l) {
  pogo_link_close(l);
  free(l->in);
  free(l->greeting);
  pogo_link_init(l);
}

void pogo_link_trim(pogo_link *l) {
  if (l->cap > KEEP_BUFFER && !l->have) {
    free(l->in);
    l->in = NULL;
    l->cap = 0;
  }
}

/* Notes which calls the node serves: the second field of its greeting. */
static void learn_calls(pogo_link *l, pogo_field greeting) {
  memset(l->serves, 0, sizeof l->serves);
  pogo_field pools, calls;
  if (!pogo_take(&greeting, &pools) || !pogo_take(&greeting, &calls)) {
    return;
  }
  for (size_t i = 0; i + 1 < calls.len; i += 2) {
    l->serves[(uint8_t)calls.p[i]] = (uint8_t)(calls.p[i + 1] + 1);
  }
}

static bool greet(pogo_link *l, enum pogo_wait how, int64_t until) {
  const zend_string *name = l->role == POGO_ROLE_WORKER ? POGO_G(worker).name : NULL;
  pogo_request r = POGO_REQUEST(POGO_HELLO, pogo_int(POGO_PROTOCOL), pogo_int(l->role), pogo_text(name));
  pogo_answer a;
  int64_t latest = pogo_now_ms() + GREETING_MS;
  until = until ? MIN(until, latest) : latest;
  if (!pogo_link_write(l, &r, how, until) || !receive(l, how, until, &a)) {
    return false;
  }
  if (a.code != 1) {
    return fail(l, "the node refused: %.*s", (int)MIN(a.len, 250), a.body);
  }

  learn_calls(l, pogo_bytes(a.body, a.len));
  free(l->greeting);
  l->greeting_len = 0;
  if ((l->greeting = malloc(a.len))) {
    memcpy(l->greeting, a.body, a.len);
    l->greeting_len = a.len;
  }
  return true;
}

bool pogo_link_open(pogo_link *l, enum pogo_wait how, int64_t until) {
  struct sockaddr_un to = {.sun_family = AF_UNIX};
  pogo_socket_path(l->path, sizeof l->path);
  l->inherited = false;
  if (!*l->path) {
    char why[400];
    pogo_socket_conflict(why, sizeof why);
    return fail(l, "no node is reachable: %s", why);
  }
  if (strlcpy(to.sun_path, l->path, sizeof to.sun_path) >= sizeof to.sun_path) {
    return fail(l, "no node is reachable: the path of its socket has more than %zu bytes", sizeof to.sun_path - 1);
  }

  l->fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (l->fd < 0) {
    return fail(l, "no node is reachable: socket: %s", strerror(errno));
  }
  static uint64_t last_serial;
  l->serial = __atomic_add_fetch(&last_serial, 1, __ATOMIC_RELAXED);
  l->pid = getpid();
  l->role = pogo_in_worker() ? POGO_ROLE_WORKER : POGO_ROLE_PHP;

  /* A full backlog is the only thing that a connect to a unix socket waits for. */
  struct timeval wait = {.tv_sec = 1};
  setsockopt(l->fd, SOL_SOCKET, SO_SNDTIMEO, &wait, sizeof wait);
  int failed;
  do {
    failed = connect(l->fd, (struct sockaddr *)&to, sizeof to);
  } while (failed && errno == EINTR && !stopped(l, how));
  if (failed || fcntl(l->fd, F_SETFL, O_NONBLOCK) < 0) {
    int error = errno;
    char advice[256];
    pogo_socket_advice(l->path, error, advice, sizeof advice);
    return fail(l, "no node is reachable at %s: %s%s", l->path, strerror(error), advice);
  }
  return greet(l, how, until);
}

/* Whether the connection leads to this request's node. One process of php-fpm may serve several projects. */
static bool same_node(pogo_link *l) {
  if (!l->inherited) {
    return true;
  }
  char path[sizeof l->path];
  pogo_socket_path(path, sizeof path);
  l->inherited = false;
  return !strcmp(path, l->path);
}

bool pogo_link_usable(pogo_link *l) {
  if (l->fd < 0) {
    return false;
  }
  if (l->pid == pogo_pid() && l->role == (pogo_in_worker() ? POGO_ROLE_WORKER : POGO_ROLE_PHP) && same_node(l)) {
    char c;
    ssize_t n;
    do {
      n = recv(l->fd, &c, 1, MSG_PEEK | MSG_DONTWAIT);
    } while (n < 0 && errno == EINTR);
    if (n < 0 && (errno == EAGAIN || errno == EWOULDBLOCK)) {
      return true;
    }
  }
  pogo_link_close(l);
  return false;
}

/* ---- answers ---- */

bool pogo_catch_up(pogo_link *l, enum pogo_wait how, int64_t until) {
  forget_batch(l); /* the node takes it back at the next frame */
  l->stopped = false;
  if (l->given_up && l->pid == getpid()) {
    pogo_late late = l->late;
    pogo_answer a;
    bool read = receive(l, how, until, &a);
    if (l->given_up || l->stopped) {
      return false;
    }
    if (read && late && a.code == 1) {
      late(a.body, a.len);
    }
  }

  l->error[0] = 0;
  pogo_link_trim(l);
  return true;
}

void pogo_catch_up_last(pogo_link *l) {
  if (l->given_up) {
    (void)pogo_catch_up(l, POGO_WAIT_DEAF, pogo_now_ms() + (pogo_undo_of(l->awaited) ? CALLED_OFF_MS : 0));
  }
}

pogo_outcome pogo_link_hear(pogo_link *l, const pogo_request *r, enum pogo_wait how, int64_t until, pogo_answer *a) {
  uint8_t undo = pogo_undo_of(r->op);
  l->awaited = r->op;
  l->late = r->late;

  if (read_answer(l, how, until)) {
    /* A signal may have come with the answer. If its handler threw after the function has returned, the script
     * would never see the job or the lock that it holds. So the handler runs while the call can be cancelled. */
    if (!undo || !stopped_at_last(l, how)) {
      take_answer(l, a);
      return POGO_ANSWERED;
    }
    (void)give_up(l, interrupted);
  }

#ifndef POGO_STATIC
  if (l->given_up && l->stopped && undo == POGO_CALL_OFF) { /* the answer about a lock is small */
    drain(l);
  }
#endif
  return l->given_up && undo ? POGO_UNDONE : POGO_LOST;
}
