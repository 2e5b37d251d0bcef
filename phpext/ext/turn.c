//go:build php

/* PHP's thread reads each request and writes its answer itself, as it does with jobs. To hand a
 * request from Go's thread to PHP's and back would cost more than a short page.
 *
 * FrankenPHP has no hook for that. So the linker sends five of its calls from C into Go
 * through this file (--wrap, in turn.go). */
#ifdef POGO_STATIC
#include "base.h"

#include "ini.h"
#include "interrupt.h"
#include "outcome.h"
#include "page.h"
#include "turn.h"

/* turn.go */
void go_page_take(void);
void go_page_take_first(uintptr_t thread);
size_t go_page_read(char *into, size_t size);
void go_page_answered(void);
void go_page_ended(void);
void go_worker_script_ended(void);

static bool takes_pages;
static bool has_asked; /* for a page that has not ended yet */
static bool has_page;  /* that page has come */
static bool is_warm;   /* FrankenPHP does nothing more before it looks for a page */

void pogo_take_pages(void) { takes_pages = true; }

/* FrankenPHP finishes the start of a thread or a worker script on its way to the first page. So the
 * thread must not wait for that one here. */
static void ask(uintptr_t thread) {
  if (has_asked) {
    return;
  }
  has_asked = true;
  if (is_warm) {
    go_page_take();
  } else {
    go_page_take_first(thread);
  }
}

/* FrankenPHP's own reader gives nothing after fastcgi_finish_request. */
static size_t read_body(char *into, size_t size) { return has_page ? go_page_read(into, size) : 0; }

static void begin(void) {
  sapi_module.read_post = read_body;
  has_page = is_warm = true;
  pogo_page_begins();
  pogo_outcome_open();
}

static void end(void) {
  if (has_page) {
    has_page = has_asked = false;
    go_page_ended();
  }
}

/* ---- a script ---- */

char *__real_go_frankenphp_before_script_execution(uintptr_t thread);
void __real_go_frankenphp_after_script_execution(uintptr_t thread, int status);

char *__wrap_go_frankenphp_before_script_execution(uintptr_t thread) {
  pogo_time_limit(0); /* as after a script: opcache.preload has run one that did not come through here */
  bool is_page = takes_pages && !pogo_has_page_worker();
  if (is_page) ask(thread);

  char *script = __real_go_frankenphp_before_script_execution(thread);
  if (takes_pages) pogo_ini_for(script);
  if (is_page && script) begin();
  return script;
}

/* FrankenPHP opens each script before it runs it, and answers 404 or 403 if it cannot. PHP opens only one that opcache
 * lacks, and its fatal error names the file. So that is left to PHP. It is a shared library, so its own calls do not
 * come here. */
zend_result __wrap_zend_stream_open(zend_file_handle *script) { return SUCCESS; }

void __wrap_go_frankenphp_after_script_execution(uintptr_t thread, int status) {
  pogo_time_limit(0); /* if its seconds stayed, PHP would start its own timer for the next script */
  if (!pogo_pages_are_over()) { /* FrankenPHP would count a restart, and none follows */
    __real_go_frankenphp_after_script_execution(thread, status);
  }
  end();

  if (pogo_has_page_worker()) {
    is_warm = false;
    go_worker_script_ended();
  }
}

/* ---- a request of a worker script ---- */

bool __real_go_frankenphp_worker_handle_request_start(uintptr_t thread, zval *parameters);
void __real_go_frankenphp_finish_worker_request(uintptr_t thread, zval *result);

bool __wrap_go_frankenphp_worker_handle_request_start(uintptr_t thread, zval *parameters) {
  ask(thread);
  bool has_come = __real_go_frankenphp_worker_handle_request_start(thread, parameters);
  if (has_come && pogo_pages_are_over()) { /* that request has only woken the thread */
    __real_go_frankenphp_finish_worker_request(thread, NULL);
    has_come = false;
  }
  if (has_come) begin();
  return has_come;
}

void __wrap_go_frankenphp_finish_worker_request(uintptr_t thread, zval *result) {
  __real_go_frankenphp_finish_worker_request(thread, result);
  end();
}

/* ---- fastcgi_finish_request ---- */

void __real_go_frankenphp_finish_php_request(uintptr_t thread);

void __wrap_go_frankenphp_finish_php_request(uintptr_t thread) {
  __real_go_frankenphp_finish_php_request(thread);
  if (has_page) go_page_answered();
}
#endif
