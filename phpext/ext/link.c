//go:build php

/* One blocking call over the node's unix socket; see link.h. */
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
#define DEAF_MS 10000
#define POLL_MS 1000 /* a signal between checking a flag and poll() is noticed after this long */

/* ---- requests ---- */

size_t pogo_request_len(const pogo_request *r) {
  size_t len = 1;
  for (unsigned i = 0; i < r->n; i++) {
    len += 4 + r->field[i].len;
  }
  return len;
}

bool pogo_take(pogo_field *rest, pogo_field *field) {
  uint32_t len;
  if (rest->len < sizeof len) {
    return false;
  }
  memcpy(&len, rest->p, sizeof len);
  if (rest->len - sizeof len < len) {
    return false;
  }

  *field = pogo_bytes(rest->p + sizeof len, len);
  *rest = pogo_bytes(field->p + len, rest->len - sizeof len - len);
  return true;
}

/* Notes why the call is not answered, and returns false. It closes the connection, because a late
 * answer would be mistaken for the answer to the next call. */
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
 * or returned in a forked child. */
static bool run_handlers(pogo_link *l) {
  if (!zend_atomic_bool_exchange_ex(&EG(vm_interrupt), false) || !zend_interrupt_function) {
    return true;
  }

  pogo_link mine = *l;
  pogo_link_init(l);
  l->borrowed = true;
  zend_try {
    zend_interrupt_function(EG(current_execute_data));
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

/* Sends the frame that calls off the request in progress, if that has one. False: it was not sent. */
static bool send_undo(pogo_link *l) {
  const uint8_t frame[] = {1, 0, 0, 0, l->undo};
  bool ours = l->undo && l->fd >= 0 && l->pid == getpid();
  l->undo = 0;
  return ours && send(l->fd, frame, sizeof frame, MSG_NOSIGNAL) == sizeof frame; /* the socket's buffer is empty */
}

/* Waits until the socket is ready for `events`. until: a time of pogo_now_ms, 0 forever. After false the
 * connection is closed, unless the request was called off. */
static bool await(pogo_link *l, short events, enum pogo_wait how, int64_t until) {
  for (;;) {
    if (stopped(l, how)) {
      return send_undo(l) ? false : fail(l, "the call was interrupted");
    }

    int64_t left = until ? until - pogo_now_ms() : POLL_MS;
    if (left <= 0) {
      return fail(l, "the node did not answer in time");
    }

    struct pollfd p = {.fd = l->fd, .events = events};
    int n = poll(&p, 1, (int)MIN(left, POLL_MS));
    if (n > 0) {
      return true; /* a closed peer too: the read or write says so */
    }
    if (n < 0 && errno != EINTR) {
      return fail(l, "poll: %s", strerror(errno));
    }
  }
}

bool pogo_pause(pogo_link *l, int milliseconds, enum pogo_wait how) {
  int64_t until = pogo_now_ms() + milliseconds;
  for (int64_t left; (left = until - pogo_now_ms()) > 0;) {
    if (stopped(l, how)) {
      return false;
    }
    poll(NULL, 0, (int)left);
  }
  return !stopped(l, how);
}

/* ---- bytes ---- */

static bool send_all(pogo_link *l, pogo_request *r, enum pogo_wait how, int64_t until) {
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

/* Makes room for want bytes; the buffer grows with what has arrived, not with
 * what a length announced. */
static bool reserve(pogo_link *l, size_t want) {
  if (l->cap >= want) {
    return true;
  }
  size_t cap = MAX(l->cap * 2, 4096);
  if (cap < want) cap = want;
  char *bigger = realloc(l->in, cap);
  if (!bigger) {
    return fail(l, "no memory for an answer of %zu bytes", want);
  }
  l->in = bigger;
  l->cap = cap;
  return true;
}

static bool receive(pogo_link *l, enum pogo_wait how, int64_t until, pogo_answer *a) {
  size_t have = 0, need = 8;
  while (have < need) {
    if (!reserve(l, MIN(need, have + KEEP_BUFFER) + 1) || !await(l, POLLIN, how, until)) {
      return false;
    }
    ssize_t k = recv(l->fd, l->in + have, l->cap - have - 1, 0);
    if (k <= 0) {
      if (k < 0 && (errno == EINTR || errno == EAGAIN || errno == EWOULDBLOCK)) continue;
      const char *why = k ? strerror(errno) : "it closed the connection";
      return fail(l, "the link to the node was lost: %s", why);
    }

    have += (size_t)k;
    if (need == 8 && have >= 8) {
      uint32_t n;
      memcpy(&n, l->in, 4);
      if (n < 4 || n > POGO_MAX_FRAME) {
        return fail(l, "the node sent an answer of %u bytes", n);
      }
      need = 4 + (size_t)n;
    }
  }

  if (have > need) { /* one call at a time, so extra bytes are an error */
    return fail(l, "the node sent more than one answer");
  }
  l->in[need] = 0; /* PHP's snprintf looks for it even with %.*s */

  memcpy(&a->code, l->in + 4, 4);
  a->body = l->in + 8;
  a->len = need - 8;
  return true;
}

/* ---- the connection ---- */

void pogo_link_init(pogo_link *l) {
  memset(l, 0, sizeof *l);
  l->fd = -1;
}

/* In a forked child this closes only the child's copy of the descriptor. */
void pogo_link_close(pogo_link *l) {
  (void)send_undo(l); /* the node may have answered already, and cannot know that nobody has read it */
  if (l->fd >= 0) {
    close(l->fd);
    l->fd = -1;
  }
  l->holds = false;
}

void pogo_link_free(pogo_link *l) {
  pogo_link_close(l);
  free(l->in);
  free(l->greeting);
  pogo_link_init(l);
}

void pogo_link_trim(pogo_link *l) {
  if (l->cap > KEEP_BUFFER) {
    free(l->in);
    l->in = NULL;
    l->cap = 0;
  }
}

/* What a node serves whose greeting has no list of calls. Such nodes are released, so never add to this. */
static const uint8_t first_calls[][2] = {
    {POGO_PUSH, 3},      {POGO_ACK, 2},        {POGO_RELEASE, 3},      {POGO_FAIL, 3},
    {POGO_STATUS, 1},    {POGO_FAILED, 2},     {POGO_RETRY_FAILED, 2}, {POGO_FORGET_FAILED, 2},
    {POGO_NEXT, 1},      {POGO_ENDED, 4},      {POGO_PURGE_FAILED, 1}, {POGO_RESERVE, 2},
    {POGO_DISPATCH, 3},  {POGO_AWAIT, 2},      {POGO_ABANDON, 0},      {POGO_NEXT_TASK, 4},
    {POGO_PUBLISH, 4},   {POGO_TASK_ENDED, 5}, {POGO_BROADCAST, 4},    {POGO_PUBLISH_WITH, 5},
    {POGO_PUSH_WITH, 3}, {POGO_PUSH_MANY, 3},  {POGO_TOUCH, 3},        {POGO_LIST, 4},
    {POGO_DELETE, 2},    {POGO_CLEAR, 1},      {POGO_PAUSE, 1},        {POGO_RESUME, 1},
};

/* Notes which calls the node serves: the second field of its greeting. */
static void learn_calls(pogo_link *l, pogo_field greeting) {
  pogo_field pools, calls;
  if (!pogo_take(&greeting, &pools) || !pogo_take(&greeting, &calls)) {
    calls = pogo_bytes((const char *)first_calls, sizeof first_calls);
  }

  memset(l->serves, 0, sizeof l->serves);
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
  if (!send_all(l, &r, how, until) || !receive(l, how, until, &a)) {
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

static bool open_link(pogo_link *l, enum pogo_wait how, int64_t until) {
  struct sockaddr_un to = {.sun_family = AF_UNIX};
  pogo_socket_path(l->path, sizeof l->path);
  l->inherited = false;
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

/* Whether the connection that we have can carry a call: ours, not a parent's, of
 * the right role, not closed by the node while idle, and with nothing unread. */
static bool usable(pogo_link *l) {
  if (l->fd < 0) {
    return false;
  }
  if (l->pid == getpid() && l->role == (pogo_in_worker() ? POGO_ROLE_WORKER : POGO_ROLE_PHP) && same_node(l)) {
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

/* ---- calls ---- */

static void begin_call(pogo_link *l) {
  l->stopped = false;
  l->error[0] = 0;
  pogo_link_trim(l);
}

/* Whether the node would close the connection for this request. It warns then, because many functions return only a
 * code. An optional field that the node does not read is taken out of the request. */
static bool too_new(pogo_link *l, pogo_request *r) {
  static const char why[] = "the node is older than this pogo extension, and does not know this call or one of its "
                            "arguments: upgrade pogod, and restart it";
  if (r->last_optional && r->n == l->serves[r->op]) {
    r->last_optional = false;
    r->n--;
  }
  if (r->n < l->serves[r->op]) {
    return false;
  }

  php_error_docref(NULL, E_WARNING, "%s", why); /* first, because an error handler may use the link */
  snprintf(l->error, sizeof l->error, "%s", why);
  l->stopped = true; /* asking again does not help */
  return true;
}

/* Receives the answer to a request that can be called off. One that was called off is answered too, and
 * reading that keeps the connection in step. */
static pogo_outcome receive_or_undo(pogo_link *l, uint8_t undo, enum pogo_wait how, int64_t until, pogo_answer *a) {
  l->undo = undo;
  bool wanted = await(l, POLLIN, how, until);
  bool read = l->fd >= 0 && receive(l, POGO_WAIT_DEAF, pogo_now_ms() + DEAF_MS, a);
  l->undo = 0;

  if (!read) {
    return POGO_LOST;
  }
  return wanted ? POGO_ANSWERED : POGO_UNDONE;
}

pogo_outcome pogo_call(pogo_link *l, pogo_request *r, enum pogo_wait how, pogo_answer *a) {
  return pogo_call_until(l, r, how, how == POGO_WAIT_DEAF ? pogo_now_ms() + DEAF_MS : 0, a);
}

/* If the connection breaks before the whole request was written, it is reopened once and the call
 * is repeated. That is safe because the node ignores a partial frame. After the last byte was
 * written there is no second try. */
pogo_outcome pogo_call_until(pogo_link *l, pogo_request *r, enum pogo_wait how, int64_t until, pogo_answer *a) {
  begin_call(l);
  for (bool fresh = !usable(l);; fresh = true) {
    if ((fresh && !open_link(l, how, until)) || too_new(l, r)) {
      return POGO_UNSENT;
    }
    if (pogo_request_len(r) > POGO_MAX_FRAME) {
      return POGO_TOO_LONG; /* checked after connecting: without a node the answer is 2 */
    }
    if (send_all(l, r, how, until)) {
      if (r->undo) {
        return receive_or_undo(l, r->undo, how, until, a);
      }
      return receive(l, how, until, a) ? POGO_ANSWERED : POGO_LOST;
    }
    if (fresh || l->stopped) {
      return POGO_UNSENT;
    }
  }
}

pogo_outcome pogo_call_on(pogo_link *l, uint64_t serial, pogo_request *r, int64_t until, pogo_answer *a) {
  begin_call(l);
  if (l->serial != serial || !usable(l)) {
    snprintf(l->error, sizeof l->error, "the link to the node was lost"); /* a newer connection stays open */
    return POGO_UNSENT;
  }

  if (too_new(l, r) || !send_all(l, r, POGO_WAIT_HANDLERS, until)) {
    return POGO_UNSENT;
  }
  return receive(l, POGO_WAIT_HANDLERS, until, a) ? POGO_ANSWERED : POGO_LOST;
}

bool pogo_connect(pogo_link *l, enum pogo_wait how) {
  begin_call(l);
  return usable(l) || open_link(l, how, 0);
}

bool pogo_send(pogo_link *l, pogo_request *r, enum pogo_wait how) {
  begin_call(l);
  return !too_new(l, r) && send_all(l, r, how, how == POGO_WAIT_DEAF ? pogo_now_ms() + DEAF_MS : 0);
}
