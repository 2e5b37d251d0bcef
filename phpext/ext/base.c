//go:build php

/* The ground floor: the module's globals, and what files of any floor call. */
#include "base.h"

#include <dlfcn.h>
#include <pthread.h>
#include <time.h>

ZEND_DECLARE_MODULE_GLOBALS(pogo)

int64_t pogo_now_ms(void) {
  struct timespec t;
  clock_gettime(CLOCK_MONOTONIC, &t);
  return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

static pid_t pid;

static void note_pid(void) { __atomic_store_n(&pid, getpid(), __ATOMIC_RELAXED); }
static void watch_forks_for_pid(void) { pthread_atfork(NULL, NULL, note_pid); }

void pogo_pid_rinit(void) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  pthread_once(&once, watch_forks_for_pid);
  note_pid();
}

pid_t pogo_pid(void) { return __atomic_load_n(&pid, __ATOMIC_RELAXED); }

/* The PHP that runs may be older or newer than the one whose headers were compiled. */
static void(ZEND_FASTCALL *handle_delayed_oom)(void);

static void find_oom_handler(void) { handle_delayed_oom = dlsym(RTLD_DEFAULT, "zend_handle_delayed_oom"); }

bool pogo_script_exits(void) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  pthread_once(&once, find_oom_handler);
  if (handle_delayed_oom) {
    handle_delayed_oom();
  }
  return EG(exception) && (zend_is_unwind_exit(EG(exception)) || zend_is_graceful_exit(EG(exception)));
}

void pogo_replace(const char *name, zif_handler handler, zif_handler *previous) {
  zend_internal_function *f = zend_hash_str_find_ptr(CG(function_table), name, strlen(name));
  if (f && f->type == ZEND_INTERNAL_FUNCTION && f->handler != handler) {
    if (previous) *previous = f->handler;
    f->handler = handler;
  }
}

zif_handler pogo_declared_handler(const char *module, const char *name) {
  const zend_module_entry *entry = zend_hash_str_find_ptr(&module_registry, module, strlen(module));
  for (const zend_function_entry *f = entry ? entry->functions : NULL; f && f->fname; f++) {
    if (!strcmp(f->fname, name)) return f->handler;
  }
  return NULL;
}
