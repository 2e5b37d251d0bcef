//go:build php

/* Each echo is a call into Go, which costs more than most of what a template does between two
 * echoes. So the short pieces of a page are buffered here. Clients cannot notice this: Go itself
 * sends only at a flush, at the end, and when it has much more than this buffer holds. */
#ifdef POGO_STATIC
#include "base.h"

#include "echo.h"

#include <time.h>

static size_t (*go_write)(const char *, size_t);
static void (*go_flush)(void *);

static struct {
  bool gathers;
  struct timespec asked; /* when Go was last called, by a clock that ticks every few milliseconds */
  size_t len;
  char bytes[8 << 10];
} out;

/* It does not return when the client has gone, unless the script ignores that. */
static void pass_on(void) {
  size_t len = out.len;
  out.len = 0;
  if (len) go_write(out.bytes, len);
}

/* A script learns from Go that its client has gone, so the first piece of each tick goes there. */
static size_t on_write(const char *piece, size_t len) {
  if (!out.gathers) {
    return go_write(piece, len);
  }

  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC_COARSE, &now);
  if (now.tv_sec == out.asked.tv_sec && now.tv_nsec == out.asked.tv_nsec && len <= sizeof out.bytes - out.len) {
    memcpy(out.bytes + out.len, piece, len);
    out.len += len;
    return len;
  }

  out.asked = now;
  pass_on();
  return go_write(piece, len);
}

static void on_flush(void *context) {
  if (!out.gathers && SG(headers_sent)) {
    return; /* the answer is complete; FrankenPHP would end the script if its client had gone before that */
  }
#if PHP_VERSION_ID < 80400 /* until then php-fpm sends no head without output, so a later header() still works */
  if (out.gathers && !SG(headers_sent)) {
    return;
  }
#endif

  pass_on();
  go_flush(context);
}

void pogo_echo_begin(void) {
  if (!go_write) {
    go_write = sapi_module.ub_write;
    go_flush = sapi_module.flush;
    sapi_module.ub_write = on_write;
    sapi_module.flush = on_flush;
  }
  out.gathers = true;
  out.asked = (struct timespec){0};
}

void pogo_echo_end(void) {
  bool ignores = PG(ignore_user_abort);
  PG(ignore_user_abort) = true; /* the caller has more to do, so this must return */
  pass_on();
  PG(ignore_user_abort) = ignores;
  out.gathers = false;
}
#endif
