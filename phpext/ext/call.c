//go:build php

/* One blocking call to the node; see call.h. */
#include "base.h"

#include "call.h"
#include "link.h"

#define DEAF_MS 10000

/* When a call without a limit of its own gives up; 0: never. */
static int64_t limit_of(enum pogo_wait how) { return how == POGO_WAIT_DEAF ? pogo_now_ms() + DEAF_MS : 0; }

/* Whether the node would close the connection for this request. It warns then, because many functions return only a
 * code. */
static bool too_new(pogo_link *l, const pogo_request *r) {
  if (r->n < l->serves[r->op]) {
    return false;
  }

  php_error_docref(NULL, E_WARNING, "%s", POGO_NODE_IS_OLDER); /* first, because an error handler may use the link */
  snprintf(l->error, sizeof l->error, "%s", POGO_NODE_IS_OLDER);
  l->stopped = true; /* asking again does not help */
  return true;
}

pogo_outcome pogo_call(pogo_link *l, pogo_request *r, enum pogo_wait how, pogo_answer *a) {
  return pogo_call_until(l, r, how, limit_of(how), a);
}

/* If the connection breaks before the whole request was written, it is reopened once and the call
 * is repeated. That is safe because the node ignores a partial frame. After the last byte was
 * written there is no second try. */
pogo_outcome pogo_call_until(pogo_link *l, pogo_request *r, enum pogo_wait how, int64_t until, pogo_answer *a) {
  if (!pogo_catch_up(l, how, until)) {
    return POGO_UNSENT;
  }

  for (bool fresh = !pogo_link_usable(l);; fresh = true) {
    if ((fresh && !pogo_link_open(l, how, until)) || too_new(l, r)) {
      return POGO_UNSENT;
    }
    if (pogo_request_len(r) > POGO_MAX_FRAME) {
      return POGO_TOO_LONG; /* checked after connecting: without a node the answer is 2 */
    }
    if (pogo_link_write(l, r, how, until)) {
      return pogo_link_hear(l, r, how, until, a);
    }
    if (fresh || l->stopped) {
      return POGO_UNSENT;
    }
  }
}

pogo_outcome pogo_call_on(pogo_link *l, uint64_t serial, pogo_request *r, int64_t until, pogo_answer *a) {
  if (!pogo_catch_up(l, POGO_WAIT_HANDLERS, until)) {
    return POGO_UNSENT;
  }
  if (l->serial != serial || !pogo_link_usable(l)) {
    snprintf(l->error, sizeof l->error, "the link to the node was lost"); /* a newer connection stays open */
    return POGO_UNSENT;
  }

  if (too_new(l, r) || !pogo_link_write(l, r, POGO_WAIT_HANDLERS, until)) {
    return POGO_UNSENT;
  }
  return pogo_link_hear(l, r, POGO_WAIT_HANDLERS, until, a);
}

bool pogo_connect(pogo_link *l, enum pogo_wait how) {
  return pogo_catch_up(l, how, 0) && (pogo_link_usable(l) || pogo_link_open(l, how, 0));
}

bool pogo_send(pogo_link *l, pogo_request *r, enum pogo_wait how) {
  return pogo_catch_up(l, how, limit_of(how)) && !too_new(l, r) && pogo_link_write(l, r, how, limit_of(how));
}
