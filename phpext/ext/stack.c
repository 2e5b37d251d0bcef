//go:build php

/* The PHP stack of a host's script. Taking it sends no signal, so no sleep and no system call ends early.
 *
 * A script that waits in a function is read from outside. It may go on at any moment and free what is being read, so
 * every byte is copied through a pipe: for a stale pointer the kernel returns an error. Containers often forbid
 * ptrace and process_vm_readv, but never a pipe.
 *
 * A script that computes keeps its position in a register. It is asked to read its own stack. */
#ifdef POGO_STATIC
#include "base.h"

#include "stack.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define MAX_STEPS (4 * POGO_STACK_DEPTH) /* some frames are not shown, and stale ones may form a circle */

static struct {
  pthread_mutex_t mu; /* guards all of it */

  /* Of the thread that runs scripts. They are NULL before its first request. */
  zend_execute_data **top;
  zend_atomic_bool *vm_interrupt;

  int pipe[2];        /* open while a stack is taken */
  pogo_stack *wanted; /* where PHP's thread is asked to put its stack; NULL: it is not asked, or has done it */
  bool whole;         /* that thread could read it */
} s = {.mu = PTHREAD_MUTEX_INITIALIZER};

/* ---- reading memory that may be gone ---- */

/* size is at most a page. It calls the kernel directly, because AddressSanitizer checks the argument of write(). */
static bool peek(void *to, const void *from, size_t size) {
  long copied = syscall(SYS_write, s.pipe[1], from, size);
  return copied > 0 && read(s.pipe[0], to, (size_t)copied) == (ssize_t)size;
}

/* Copies a string, or as much of its end as fits. The name of an anonymous class ends at its zero byte. */
static bool peek_string(char *to, size_t room, const zend_string *from) {
  zend_string head;
  char text[2048];
  if (!peek(&head, from, offsetof(zend_string, val)) || GC_TYPE(&head) != IS_STRING) {
    return false;
  }

  size_t len = MIN(head.len, sizeof text);
  if (len && !peek(text, ZSTR_VAL(from), len)) {
    return false;
  }
  len = strnlen(text, len);

  size_t kept = MIN(len, room - 1);
  memcpy(to, text + len - kept, kept);
  to[kept] = 0;
  return true;
}

/* ---- frames ---- */

static bool name_function(pogo_frame *to, const zend_function *f) {
  char class[sizeof to->function] = "", name[sizeof to->function], both[sizeof class + sizeof name + 2];
  if (!f->common.function_name) {
    strcpy(to->function, "{main}");
    return true;
  }

  zend_string *class_name;
  if (f->common.scope && !(peek(&class_name, &f->common.scope->name, sizeof class_name) &&
                           peek_string(class, sizeof class, class_name))) {
    return false;
  }
  if (!peek_string(name, sizeof name, f->common.function_name)) {
    return false;
  }

  const char *joint = f->common.fn_flags & ZEND_ACC_STATIC ? "::" : "->";
  size_t len = (size_t)snprintf(both, sizeof both, "%s%s%s", class, *class ? joint : "", name);
  strcpy(to->function, both + len - MIN(len, sizeof to->function - 1));
  return true;
}

static bool is_inside(const zend_op_array *code, const zend_op *at) {
  uintptr_t offset = (uintptr_t)at - (uintptr_t)code->opcodes;
  return offset < code->last * sizeof *at && offset % sizeof *at == 0;
}

/* A frame that has not stored its position yet, or handles an exception, is shown at its function's first line. */
static bool name_place(pogo_frame *to, const zend_op_array *code, const zend_op *at) {
  to->line = code->line_start;
  if (is_inside(code, at) && !peek(&to->line, &at->lineno, sizeof to->line)) {
    return false;
  }
  return peek_string(to->file, sizeof to->file, code->filename);
}

/* Adds the frame of a call, unless it is one of those that PHP makes for generators and fibers. */
static bool add_frame(pogo_stack *to, const zend_execute_data *call) {
  zend_function f;
  if (!call->func) {
    return true;
  }
  if (!peek(&f, call->func, sizeof f.common)) {
    return false;
  }

  bool in_php = f.type == ZEND_USER_FUNCTION || f.type == ZEND_EVAL_CODE;
  if (!in_php && f.type != ZEND_INTERNAL_FUNCTION) {
    return false;
  }
  if (!in_php && !f.common.function_name) {
    return true;
  }
  if (to->depth == POGO_STACK_DEPTH) {
    to->cut = true;
    return true;
  }

  pogo_frame *frame = &to->frames[to->depth++];
  if (in_php && !(peek(&f, call->func, sizeof f.op_array) && name_place(frame, &f.op_array, call->opline))) {
    return false;
  }
  return name_function(frame, &f);
}

/* mu is held, and the pipe is open. */
static bool walk(pogo_stack *to) {
  memset(to, 0, sizeof *to);
  zend_execute_data call, *next;
  if (!peek(&next, s.top, sizeof next)) {
    return false;
  }

  for (int steps = 0; next && !to->cut; steps++) {
    if (steps == MAX_STEPS || !peek(&call, next, sizeof call) || !add_frame(to, &call)) {
      return false;
    }
    next = call.prev_execute_data;
  }
  return true;
}

/* ---- on another thread ---- */

/* Takes mu and opens the pipe, or does neither. */
static bool begin(void) {
  pthread_mutex_lock(&s.mu);
  if (s.top && pipe2(s.pipe, O_CLOEXEC | O_NONBLOCK) == 0) {
    return true;
  }
  pthread_mutex_unlock(&s.mu);
  return false;
}

static void end(void) {
  close(s.pipe[0]);
  close(s.pipe[1]);
  pthread_mutex_unlock(&s.mu);
}

static void let_it_run(void) {
  pthread_mutex_unlock(&s.mu);
  nanosleep(&(struct timespec){.tv_nsec = 1000000}, NULL);
  pthread_mutex_lock(&s.mu);
}

bool pogo_stack_read(pogo_stack *to) {
  if (!begin()) {
    return false;
  }
  bool whole = walk(to);
  end();
  return whole;
}

bool pogo_stack_ask(pogo_stack *to, int within_ms) {
  if (!begin()) {
    return false;
  }

  s.whole = false;
  s.wanted = to;
  zend_atomic_bool_store_ex(s.vm_interrupt, true); /* if it stays set, it does nothing later */
  for (int64_t until = pogo_now_ms() + within_ms; s.wanted && pogo_now_ms() < until;) {
    let_it_run();
  }

  s.wanted = NULL;
  bool whole = s.whole;
  end();
  return whole;
}

/* ---- on PHP's thread ---- */

static void (*previous_interrupt)(zend_execute_data *);

static void on_interrupt(zend_execute_data *frame) {
  int before = errno;
  pthread_mutex_lock(&s.mu);
  if (s.wanted) {
    s.whole = walk(s.wanted);
    s.wanted = NULL;
  }
  pthread_mutex_unlock(&s.mu);
  errno = before;

  if (previous_interrupt) {
    previous_interrupt(frame);
  }
}

void pogo_stack_minit(void) {
  previous_interrupt = zend_interrupt_function;
  zend_interrupt_function = on_interrupt;
}

void pogo_stack_rinit(void) {
  static __thread bool known;
  if (known) {
    return;
  }
  known = true;

  pthread_mutex_lock(&s.mu);
  s.top = &EG(current_execute_data);
  s.vm_interrupt = &EG(vm_interrupt);
  pthread_mutex_unlock(&s.mu);
}
#endif
