/* The protocol between one PHP thread and its node: one connection, one call at a time. The bytes
 * are those of the Go package internal/link, whose doc.go is the authority. Operations, roles and
 * limits here repeat frame.go. */
#ifndef POGO_LINK_H
#define POGO_LINK_H

#include "base.h"

#define POGO_PROTOCOL 2
#define POGO_MAX_FRAME (17u << 20)
#define POGO_MAX_FIELDS 6
#define POGO_MAX_MANY 1000 /* deliveries of one call */

enum pogo_op {
  POGO_HELLO = 0,
  POGO_PUSH = 1,
  POGO_ACK = 2,
  POGO_RELEASE = 3,
  POGO_FAIL = 4,
  POGO_STATUS = 5,
  POGO_FAILED = 6,
  POGO_RETRY_FAILED = 7,
  POGO_FORGET_FAILED = 8,
  POGO_PURGE_FAILED = 9,
  POGO_NEXT = 16,
  POGO_ENDED = 17,
  POGO_WAIT = 18,
  POGO_REVISION = 19,
  POGO_ACCEPT = 20,
  POGO_ACK_ASYNC = 21,
  POGO_CALL_OFF = 22,
  POGO_FOLLOW = 23,
  POGO_FILL = 24,
  POGO_DISPATCH = 64,
  POGO_AWAIT = 65,
  POGO_ABANDON = 66,
  POGO_NEXT_TASK = 67,
  POGO_TASK_ENDED = 68,
  POGO_RESERVE = 80,
  POGO_PUBLISH = 96,
  POGO_BROADCAST = 97,
  POGO_PUBLISH_WITH = 98,
  POGO_PUSH_WITH = 112,
  POGO_PUSH_MANY = 113,
  POGO_TOUCH = 114,
  POGO_LIST = 115,
  POGO_DELETE = 116,
  POGO_CLEAR = 117,
  POGO_PAUSE = 118,
  POGO_RESUME = 119,
  POGO_POSTPONE = 120,
  POGO_RESERVE_MANY = 121,
  POGO_SETTLE_MANY = 122,
  POGO_RELEASE_AS = 123,
  POGO_FAIL_AS = 124,
  POGO_KEEP = 125,
  POGO_WATCH = 126,
  POGO_RESERVE_AHEAD = 127,
  POGO_LOCK_ACQUIRE = 128,
  POGO_LOCK_ABANDON = 129,
  POGO_LOCK_RELEASE = 130,
  POGO_LOCK_FORCE_RELEASE = 131,
  POGO_LOCK_REFRESH = 132,
  POGO_LOCK_GET = 133,
  POGO_LOCK_LOOK = 134,
  POGO_KV_GET = 144,
  POGO_KV_SET = 145,
  POGO_KV_ADD = 146,
  POGO_KV_INCREMENT = 147,
  POGO_KV_DELETE = 148,
  POGO_KV_EXTEND = 149,
  POGO_KV_CLEAR = 150,
  POGO_KV_GET_MANY = 151,
  POGO_KV_SET_MANY = 152,
  POGO_STEPS = 160,
  POGO_KEEP_STEP = 161,
  POGO_SLEEP = 162,
  POGO_WAIT_FOR = 163,
  POGO_SIGNAL = 164,
  POGO_RESTART_FAILED = 165,
  POGO_PUSH_EACH = 166,
  POGO_OUTBOX = 167,
  POGO_REPORT = 168,
  POGO_PUSH_CHILDREN = 169,
  POGO_OFFSPRING = 170,
  POGO_AWAIT_CHILDREN = 171,
};

enum pogo_role { POGO_ROLE_PHP = 1, POGO_ROLE_WORKER = 2 };

/* The result codes that the extension itself gives (docs/reference/php.md). */
enum pogo_code {
  POGO_CODE_BAD_ARGUMENT = -1, /* the node's: it becomes a ValueError */
  POGO_CODE_UNAVAILABLE = 2,
  POGO_CODE_TOO_LARGE = 3,
  POGO_CODE_BACKEND = 5,
  POGO_CODE_UNKNOWN = 6,
};

/* The outcome of a call. The node executes a frame only when all of it has arrived, so UNSENT and
 * TOO_LONG mean that nothing happened. After LOST the outcome is unknown. After UNDONE the node takes
 * back what it did. */
typedef enum {
  POGO_ANSWERED,
  POGO_UNSENT,
  POGO_LOST,
  POGO_TOO_LONG,
  POGO_UNDONE,
} pogo_outcome;

/* How a call waits. A PHP time-out ends every wait except POGO_WAIT_DEAF. */
enum pogo_wait {
  POGO_WAIT_PLAIN = 0,
  POGO_WAIT_HANDLERS = 1, /* on the command line: run asynchronous signal handlers meanwhile */
  POGO_WAIT_DEAF = 2,     /* not ended by a PHP time-out, but by 10 s */
  POGO_WAIT_WORK = 3,     /* as HANDLERS, and ended by a signal that asks the worker to stop */
  POGO_WAIT_SLEEP = 4,    /* as HANDLERS, and ended by any signal, as sleep() is */
};

/* A field of a frame. It points at the caller's bytes: nothing is copied before it is written to
 * the socket. */
typedef struct {
  const char *p; /* NULL: the field is number */
  size_t len;
  int64_t number; /* on the wire little-endian, as is the machine (checked in link.c) */
} pogo_field;

static inline pogo_field pogo_int(int64_t v) { return (pogo_field){.number = v, .len = sizeof v}; }
static inline pogo_field pogo_bytes(const char *p, size_t n) { return (pogo_field){.p = p, .len = n}; }

/* A time too short for the wire is still a time: 0 would mean for ever, or no wait. */
static inline pogo_field pogo_millis(double seconds) {
  return pogo_int(seconds > 0 ? (int64_t)MAX(seconds * 1000 + 0.5, 1) : 0);
}

/* The field of a string, cut to at most that many bytes. NULL stands for "". */
static inline pogo_field pogo_cut(const zend_string *s, size_t most) {
  return s ? pogo_bytes(ZSTR_VAL(s), MIN(ZSTR_LEN(s), most)) : pogo_bytes("", 0);
}
static inline pogo_field pogo_text(const zend_string *s) { return pogo_cut(s, SIZE_MAX); }

typedef struct {
  uint8_t op;
  unsigned n;
  pogo_field field[POGO_MAX_FIELDS];
  pogo_late late; /* NULL: such an answer is ignored */
} pogo_request;

/* A request with these fields. Its address is valid until the end of the block. */
#define POGO_REQUEST(op, ...) \
  ((pogo_request){op, sizeof((pogo_field[]){__VA_ARGS__}) / sizeof(pogo_field), {__VA_ARGS__}, NULL})

typedef struct {
  int32_t code;
  const char *body; /* in the link's buffer: valid until the next call; a NUL follows it */
  size_t len;
} pogo_answer;

/* Takes the first of the fields in rest. False: there is none. */
static inline bool pogo_take(pogo_field *rest, pogo_field *field) {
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

/* The bytes of its frame after the length: the op and all fields. */
static inline size_t pogo_request_len(const pogo_request *r) {
  size_t len = 1;
  for (unsigned i = 0; i < r->n; i++) {
    len += 4 + r->field[i].len;
  }
  return len;
}

/* The operation that cancels a request when PHP stops waiting; 0: the node goes on with it. */
static inline uint8_t pogo_undo_of(uint8_t op) {
  switch (op) {
    case POGO_LOCK_ACQUIRE: return POGO_LOCK_ABANDON;
    case POGO_RESERVE:
    case POGO_RESERVE_MANY:
    case POGO_RESERVE_AHEAD:
    case POGO_WATCH:
    case POGO_NEXT:
    case POGO_WAIT:
    case POGO_AWAIT: return POGO_CALL_OFF;
    default: return 0;
  }
}

/* The steps of a call. until is a time of pogo_now_ms; 0: never. After a failure, the link's error says why. */

/* Whether the connection that we have can carry a call: ours, not a parent's, of the right role, not closed by
 * the node while idle, and with nothing unread. If not, it is closed. */
bool pogo_link_usable(pogo_link *l);
/* Connects, and reads the node's greeting. */
bool pogo_link_open(pogo_link *l, enum pogo_wait how, int64_t until);
/* Sends a request whole. */
bool pogo_link_write(pogo_link *l, pogo_request *r, enum pogo_wait how, int64_t until);
/* Waits for the answer to the request that was just sent. */
pogo_outcome pogo_link_hear(pogo_link *l, const pogo_request *r, enum pogo_wait how, int64_t until, pogo_answer *a);

/* Reads the answer to a call that was given up, if there is one. Each call begins with this. False: it
 * was given up again, and the link's error says why. */
bool pogo_catch_up(pogo_link *l, enum pogo_wait how, int64_t until);
/* The same for the end of a request, which closes the connection rather than wait long. */
void pogo_catch_up_last(pogo_link *l);

void pogo_link_init(pogo_link *l);
void pogo_link_close(pogo_link *l);
/* Closes the connection and frees all memory. */
void pogo_link_free(pogo_link *l);
/* Frees a buffer that one large answer made large. */
void pogo_link_trim(pogo_link *l);

/* Sleeps, unless a PHP time-out comes; runs signal handlers as POGO_WAIT_HANDLERS
 * does. False: stop waiting. */
bool pogo_pause(pogo_link *l, int milliseconds, enum pogo_wait how);

#endif
