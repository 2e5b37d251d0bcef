//go:build php

/* The functions of section Dispatch, and the results of the processes that serve a pool. Handles
 * are created here, so a dispatch is one write and no wait. pogo_await reports any error. The node
 * passes arguments and results on unchanged: PHP encodes and decodes the JSON at both ends. */
#include "base.h"

#include "call.h"
#include "dispatch.h"
#include "link.h"

#include <ext/json/php_json_parser.h>
#include <math.h>

#define DEPTH 2048          /* of arguments and results; PHP's own default is 512 */
#define MAX_HANDLES 65536   /* per script, not yet awaited */
#define AWAIT_SLACK_MS 10000 /* how long after the time-out the node may still answer */
#define ENVELOPE "['ok' => true, 'result' => ...] or ['ok' => false, 'error' => 'message']"

/* As in the Go package internal/link. */
enum outcome { NO_OUTCOME = 0, RETURNED = 1, REFUSED = 2, BROKE = 3 };

/* What a handle stands for. */
typedef struct {
  uint64_t serial;     /* of the connection that it was dispatched on */
  int64_t outcome;     /* NO_OUTCOME: the node has it */
  zend_string *result;
} pending;

/* Throws RuntimeException; an exception that was thrown already becomes its previous one. */
#define fail(...) zend_throw_exception_ex(spl_ce_RuntimeException, 0, __VA_ARGS__)

/* ---- handles ---- */

/* Unique in the process, so that a handle of another request is not mistaken for one of this request. */
static int64_t last_handle;

static void free_pending(zval *v) {
  pending *p = Z_PTR_P(v);
  if (p->result) zend_string_release(p->result);
  efree(p);
}

/* The handles of this request. A forked child does not inherit them. */
static HashTable *handles(void) {
  pogo_tasks *t = &POGO_G(tasks);
  if (t->handles && t->pid != getpid()) {
    pogo_tasks_end(); /* in a child this sends nothing to the node */
  }
  if (!t->handles) {
    ALLOC_HASHTABLE(t->handles);
    zend_hash_init(t->handles, 8, NULL, free_pending, false);
    t->pid = getpid();
  }
  return t->handles;
}

/* The end of a request, or of an attempt: what was not awaited is cancelled. */
void pogo_tasks_end(void) {
  pogo_tasks *t = &POGO_G(tasks);
  pogo_link *l = &POGO_G(link);
  if (!t->handles) {
    return;
  }

  bool tell = false;
  pending *p;
  ZEND_HASH_FOREACH_PTR(t->handles, p) {
    tell = tell || (!p->outcome && p->serial == l->serial);
  } ZEND_HASH_FOREACH_END();
  zend_hash_destroy(t->handles);
  FREE_HASHTABLE(t->handles);
  t->handles = NULL;

  if (tell && t->pid == getpid() && l->pid == getpid() && l->fd >= 0) {
    pogo_request r = {.op = POGO_ABANDON};
    (void)pogo_send(l, &r, POGO_WAIT_DEAF); /* a lost connection cancels them too */
  }
}

/* ---- JSON ---- */

static const char *json_error(php_json_error_code code) {
  switch (code) {
    case PHP_JSON_ERROR_DEPTH: return "it is nested too deeply";
    case PHP_JSON_ERROR_UTF8: return "a string in it is not UTF-8";
    case PHP_JSON_ERROR_RECURSION: return "it contains itself";
    case PHP_JSON_ERROR_INF_OR_NAN: return "INF and NAN cannot be written as JSON";
    case PHP_JSON_ERROR_UNSUPPORTED_TYPE: return "a resource or a closure cannot be written as JSON";
    case PHP_JSON_ERROR_NON_BACKED_ENUM: return "an enum without values cannot be written as JSON";
    default: return "it is malformed";
  }
}

/* Encodes floats to the last digit, whatever the script has set. */
static zend_result encode_exactly(smart_str *to, zval *v) {
  const int flags = PHP_JSON_UNESCAPED_SLASHES | PHP_JSON_UNESCAPED_UNICODE | PHP_JSON_PRESERVE_ZERO_FRACTION;
  zend_long precision = PG(serialize_precision);
  zend_result done;

  PG(serialize_precision) = -1;
  zend_try {
    done = php_json_encode_ex(to, v, flags, DEPTH);
  } zend_catch { /* a fatal error: PHP itself would not restore it for the next request */
    PG(serialize_precision) = precision;
    zend_bailout();
  } zend_end_try();
  PG(serialize_precision) = precision;
  return done;
}

const char *pogo_json(smart_str *to, zval *v) {
  php_json_error_code before = JSON_G(error_code); /* json_last_error() belongs to the script */
  zend_result done = encode_exactly(to, v);
  php_json_error_code code = JSON_G(error_code);
  JSON_G(error_code) = before;
  if (EG(exception)) {
    return "an exception was thrown";
  }
  return done == SUCCESS && code == PHP_JSON_ERROR_NONE ? NULL : json_error(code); /* INF only sets the code */
}

/* Reads JSON, objects as associative arrays. Returns NULL, or what is wrong. */
static const char *decode(zval *to, const char *s, size_t n) {
  php_json_parser parser;
  php_json_parser_init(&parser, to, s, n, PHP_JSON_OBJECT_AS_ARRAY, DEPTH + 2);
  if (php_json_parse(&parser)) {
    ZVAL_NULL(to);
    return json_error(php_json_parser_error_code(&parser));
  }
  return NULL;
}

/* What an envelope says; BROKE if it is not an envelope. */
static enum outcome judge(zval *envelope) {
  zval *ok = Z_TYPE_P(envelope) == IS_ARRAY ? zend_hash_str_find_deref(Z_ARRVAL_P(envelope), ZEND_STRL("ok")) : NULL;
  if (!ok || (Z_TYPE_P(ok) != IS_TRUE && Z_TYPE_P(ok) != IS_FALSE)) {
    return BROKE;
  }
  return Z_TYPE_P(ok) == IS_TRUE ? RETURNED : REFUSED;
}

/* ---- the fields of an answer ---- */

static bool take_int(pogo_field *rest, int64_t *number) {
  pogo_field field;
  if (!pogo_take(rest, &field) || field.len != sizeof *number) {
    return false;
  }
  memcpy(number, field.p, sizeof *number);
  return true;
}

/* ---- pools ---- */

/* Connects, and finds the size of a pool in the node's greeting. Throws and returns -1 when there is none. */
static int64_t find_pool(pogo_field wanted) {
  pogo_link *l = &POGO_G(link);
  if (!pogo_connect(l, POGO_WAIT_PLAIN)) {
    fail("%s", l->error);
    return -1;
  }

  pogo_field greeting = pogo_bytes(l->greeting, l->greeting_len), pools = {0}, name;
  pogo_take(&greeting, &pools); /* an empty greeting has none */
  for (int64_t size; pogo_take(&pools, &name) && take_int(&pools, &size);) {
    if (name.len == wanted.len && !memcmp(name.p, wanted.p, name.len)) {
      return size;
    }
  }
  fail("unknown Pogo pool \"%s\": name it with [[pool]] in pogod.toml", wanted.p);
  return -1;
}

static pogo_field or_default(const zend_string *pool) {
  return pool && ZSTR_LEN(pool) ? pogo_text(pool) : pogo_bytes(ZEND_STRL("default"));
}

ZEND_FUNCTION(pogo_pool_size) {
  zend_string *name = NULL;
  ZEND_PARSE_PARAMETERS_START(0, 1)
    Z_PARAM_OPTIONAL
    Z_PARAM_STR(name)
  ZEND_PARSE_PARAMETERS_END();

  int64_t size = find_pool(or_default(name));
  if (size < 0) {
    RETURN_THROWS();
  }
  RETURN_LONG(size);
}

/* ---- dispatch ---- */

/* Makes the message that the worker's closure gets. False: an exception. */
static bool make_message(smart_str *s, zend_string *class, zval *args) {
  zval name, none;
  ZVAL_STR(&name, class);
  ZVAL_EMPTY_ARRAY(&none);
  smart_str_appends(s, "{\"class\":");
  const char *wrong = pogo_json(s, &name);
  if (wrong) {
    fail("the name of the class cannot be encoded: %s", wrong);
    return false;
  }

  smart_str_appends(s, ",\"args\":");
  if ((wrong = pogo_json(s, args ? args : &none))) {
    fail("the arguments cannot be encoded: %s", wrong);
    return false;
  }

  smart_str_appendc(s, '}');
  smart_str_0(s);
  return true;
}

/* Sends the message; the handle, or 0 and an exception. */
static int64_t send_task(pogo_field pool, zend_string *message) {
  pogo_link *l = &POGO_G(link);
  HashTable *all = handles();
  if (l->borrowed) {
    fail("a signal handler cannot dispatch while it interrupts a wait for the node");
    return 0;
  }
  if (zend_hash_num_elements(all) >= MAX_HANDLES) {
    fail("%d tasks of this script were dispatched and not awaited: await some first", MAX_HANDLES);
    return 0;
  }
  if (find_pool(pool) < 0) {
    return 0;
  }

  int64_t handle = __atomic_add_fetch(&last_handle, 1, __ATOMIC_RELAXED);
  pogo_request r = POGO_REQUEST(POGO_DISPATCH, pogo_int(handle), pool, pogo_text(message));
  if (pogo_request_len(&r) > POGO_MAX_FRAME) {
    fail("the arguments are too large: the request has %zu bytes, over %u", pogo_request_len(&r), POGO_MAX_FRAME);
    return 0;
  }

  if (!pogo_send(l, &r, POGO_WAIT_PLAIN)) {
    fail("%s", l->error);
    return 0;
  }

  pending *p = ecalloc(1, sizeof *p);
  p->serial = l->serial;
  zend_hash_index_add_new_ptr(all, (zend_ulong)handle, p);
  return handle;
}

ZEND_FUNCTION(pogo_dispatch) {
  zend_string *class, *pool = NULL;
  zval *args = NULL;
  ZEND_PARSE_PARAMETERS_START(1, 3)
    Z_PARAM_STR(class)
    Z_PARAM_OPTIONAL
    Z_PARAM_ARRAY(args)
    Z_PARAM_STR(pool)
  ZEND_PARSE_PARAMETERS_END();
  if (!ZSTR_LEN(class)) {
    fail("the name of the class is empty");
    RETURN_THROWS();
  }

  smart_str message = {0};
  int64_t handle = make_message(&message, class, args) ? send_task(or_default(pool), message.s) : 0;
  smart_str_free(&message);

  if (!handle) {
    RETURN_THROWS();
  }
  RETURN_LONG(handle);
}

ZEND_FUNCTION(pogo_spawn) { ZEND_FN(pogo_dispatch)(INTERNAL_FUNCTION_PARAM_PASSTHRU); }

/* ---- await ---- */

/* Keeps the results of an answer, each with its handle. */
static void keep_results(const char *body, size_t len) {
  pogo_field rest = pogo_bytes(body, len), result;
  int64_t handle, outcome;
  while (take_int(&rest, &handle) && take_int(&rest, &outcome) && pogo_take(&rest, &result)) {
    pending *p = zend_hash_index_find_ptr(handles(), (zend_ulong)handle);
    if (p && !p->outcome) {
      p->outcome = outcome;
      p->result = zend_string_init(result.p, result.len, 0);
    }
  }
}

/* Throws for a call without an answer, unless a signal handler has thrown. */
static void throw_unanswered(const pogo_link *l, const char *what) {
  if (EG(exception)) {
    return;
  }
  if (l->stopped && zend_atomic_bool_load_ex(&EG(timed_out))) {
    zend_timeout();
  }
  fail("%s: %s", what, l->error);
}

/* Waits for the result of a handle, and returns its entry. On NULL an exception was thrown, and the
 * handle is consumed unless the node could not be asked at all. */
static pending *fetch(zend_long handle, double timeout) {
  pogo_link *l = &POGO_G(link);
  int64_t micros = (int64_t)ceil(MIN(timeout, 1e8) * 1e6); /* at most three years */
  int64_t until = pogo_now_ms() + micros / 1000 + AWAIT_SLACK_MS;
  if (l->late && !pogo_catch_up(l, POGO_WAIT_HANDLERS, until)) { /* an earlier Await may bring this result */
    throw_unanswered(l, "the node was not asked");
    return NULL;
  }

  pending *p = zend_hash_index_find_ptr(handles(), (zend_ulong)handle);
  if (!p) {
    fail("handle " ZEND_LONG_FMT " is unknown, or was awaited already", handle);
    return NULL;
  }
  if (p->outcome) {
    return p;
  }
  if (l->borrowed) {
    fail("a signal handler cannot await while it interrupts a wait for the node");
    return NULL;
  }

  pogo_answer a;
  pogo_request r = POGO_REQUEST(POGO_AWAIT, pogo_int(handle), pogo_int(micros));
  r.late = keep_results; /* the node sends each only once */
  pogo_outcome o = pogo_call_on(l, p->serial, &r, until, &a);
  if (o == POGO_UNSENT && l->given_up) { /* the task goes on: with its handle, the end of the request cancels it */
    throw_unanswered(l, "the node was not asked");
    return NULL;
  }

  if (o == POGO_ANSWERED && a.code == 1) {
    keep_results(a.body, a.len);
    p = zend_hash_index_find_ptr(handles(), (zend_ulong)handle);
    if (p && p->outcome) {
      return p;
    }
    snprintf(l->error, sizeof l->error, "the node sent another result");
    pogo_link_close(l);
  }

  zend_hash_index_del(handles(), (zend_ulong)handle);
  if (o == POGO_ANSWERED && a.code != 1) {
    fail("%.*s", (int)MIN(a.len, 500), a.body);
  } else {
    throw_unanswered(l, "the task is lost");
  }
  return NULL;
}

/* Returns what an envelope holds, or throws what it says. */
static void open_envelope(zval *return_value, zend_string *text) {
  zval envelope;
  const char *wrong = decode(&envelope, ZSTR_VAL(text), ZSTR_LEN(text));
  if (wrong) {
    fail("the worker returned an invalid envelope: %s", wrong);
    return;
  }

  enum outcome outcome = judge(&envelope);
  if (outcome == RETURNED) {
    zval *result = zend_hash_str_find(Z_ARRVAL(envelope), ZEND_STRL("result"));
    if (result) {
      ZVAL_COPY(return_value, result);
    }
  } else if (outcome == REFUSED) {
    zval *error = zend_hash_str_find(Z_ARRVAL(envelope), ZEND_STRL("error"));
    bool is_text = error && Z_TYPE_P(error) == IS_STRING;
    fail("%s", is_text ? Z_STRVAL_P(error) : "the task failed, and its envelope has no \"error\"");
  } else {
    fail("the worker returned an invalid envelope: it has no \"ok\"; return " ENVELOPE);
  }
  zval_ptr_dtor(&envelope);
}

ZEND_FUNCTION(pogo_await) {
  zend_long handle;
  double timeout = 5.0;
  ZEND_PARSE_PARAMETERS_START(1, 2)
    Z_PARAM_LONG(handle)
    Z_PARAM_OPTIONAL
    Z_PARAM_DOUBLE(timeout)
  ZEND_PARSE_PARAMETERS_END();

  if (!(timeout >= 0)) {
    fail("timeout must be greater than or equal to zero");
    RETURN_THROWS();
  }

  pending *p = fetch(handle, timeout);
  if (!p) {
    RETURN_THROWS();
  }
  int64_t outcome = p->outcome;
  zend_string *result = zend_string_copy(p->result);
  zend_hash_index_del(handles(), (zend_ulong)handle);

  if (outcome == RETURNED || outcome == REFUSED) {
    open_envelope(return_value, result);
  } else {
    fail("%s", ZSTR_VAL(result));
  }
  zend_string_release(result);
}

/* ---- the processes of a pool ---- */

static void keep(pogo_worker *w, enum outcome outcome, zend_string *result) {
  if (w->last.result) zend_string_release(w->last.result);
  w->last.outcome = outcome;
  w->last.result = result;
}

void pogo_task_forget(pogo_worker *w) { keep(w, NO_OUTCOME, NULL); }
void pogo_task_broke(pogo_worker *w, zend_string *why) { keep(w, BROKE, why); }

/* The outcome in an envelope that is a string. One from json_encode() need not be parsed. */
static enum outcome judge_text(zend_string *s) {
  if (zend_string_starts_with_literal(s, "{\"ok\":true")) return RETURNED;
  if (zend_string_starts_with_literal(s, "{\"ok\":false")) return REFUSED;
  zval envelope;
  if (decode(&envelope, ZSTR_VAL(s), ZSTR_LEN(s))) {
    return BROKE;
  }
  enum outcome o = judge(&envelope);
  zval_ptr_dtor(&envelope);
  return o;
}

void pogo_task_returned(pogo_worker *w, zval *value) {
  zend_string *text = NULL;
  enum outcome o = BROKE;
  ZVAL_DEREF(value);
  if (Z_TYPE_P(value) == IS_STRING) {
    text = zend_string_copy(Z_STR_P(value));
    o = judge_text(text);
  } else if (Z_TYPE_P(value) == IS_ARRAY) {
    smart_str s = {0};
    const char *wrong = pogo_json(&s, value);
    if (wrong) {
      smart_str_free(&s);
      if (pogo_script_exits()) {
        return; /* its end is reported */
      }
      if (EG(exception)) {
        zend_clear_exception(); /* from jsonSerialize(): the task is over, and its worker can continue */
        wrong = "its jsonSerialize() threw an exception";
      }
      keep(w, BROKE, strpprintf(0, "the result cannot be encoded: %s", wrong));
      return;
    }
    text = smart_str_extract(&s);
    o = judge(value);
  }

  if (o == BROKE) {
    const char *type = zend_zval_type_name(value);
    keep(w, BROKE, strpprintf(0, "the worker returned an invalid envelope, of type %s: return " ENVELOPE, type));
  } else if (ZSTR_LEN(text) + ZSTR_LEN(w->name) + 64 > POGO_MAX_FRAME) {
    keep(w, BROKE, strpprintf(0, "the result is too large: its envelope has %zu bytes and the limit is about %u",
                              ZSTR_LEN(text), POGO_MAX_FRAME));
  } else {
    keep(w, o, zend_string_copy(text));
  }
  if (text) zend_string_release(text);
}

pogo_request pogo_task_request(const pogo_worker *w, enum pogo_op op, const zend_string *text) {
  bool kept = w->last.outcome != NO_OUTCOME;
  int64_t outcome = kept ? w->last.outcome : ZSTR_LEN(text) ? BROKE : NO_OUTCOME;
  pogo_field result = pogo_text(kept ? w->last.result : text);
  return POGO_REQUEST(op, pogo_text(w->name), pogo_int((int64_t)w->last.number), pogo_int(outcome), result);
}
