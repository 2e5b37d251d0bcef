//go:build php

/* PHP's JIT for whole functions keeps the variables of a loop in registers, and loses them when the loop is
 * interrupted. The script then goes on with wrong values. A host interrupts scripts that go on: for a stop, for a
 * time-out that the handler forgives, and for their stack. So that JIT gets no registers here.
 *
 * The tracing JIT stores its registers before it lets an interrupt in, and is left alone. */
#ifdef POGO_STATIC
#include "base.h"

#include "jit.h"

/* As a number, opcache.jit has the digits CRTO: processor features, registers, trigger, optimization. */
#define FUNCTION_JIT 1205
#define TRACING_TRIGGER 5

/* The number for a setting that compiles whole functions with registers. Otherwise 0. */
static long unsafe_number(const zend_string *setting) {
  if (zend_string_equals_literal_ci(setting, "function")) {
    return FUNCTION_JIT;
  }

  char *end;
  long number = strtol(ZSTR_VAL(setting), &end, 10);
  long registers = number / 100 % 10, trigger = number / 10 % 10;
  return !*end && (registers == 1 || registers == 2) && trigger != TRACING_TRIGGER ? number : 0;
}

static ZEND_INI_MH((*opcache_on_jit));

/* opcache gets the setting without registers. ini_get still returns what was set. */
static ZEND_INI_MH(on_jit) {
  long number = new_value ? unsafe_number(new_value) : 0;
  if (!number) {
    return opcache_on_jit(entry, new_value, mh_arg1, mh_arg2, mh_arg3, stage);
  }

  static zend_string *safe; /* opcache keeps a pointer to its text */
  if (!safe) {
    safe = zend_string_alloc(MAX_LENGTH_OF_LONG, true);
  }
  ZSTR_LEN(safe) = (size_t)snprintf(ZSTR_VAL(safe), MAX_LENGTH_OF_LONG, "%ld0%02ld", number / 1000, number % 100);
  return opcache_on_jit(entry, safe, mh_arg1, mh_arg2, mh_arg3, stage);
}

static zend_result (*previous_post_startup)(void);

/* opcache has registered its settings by now, and calls this before it compiles anything, even opcache.preload. */
static zend_result on_post_startup(void) {
  zend_ini_entry *jit = zend_hash_str_find_ptr(EG(ini_directives), ZEND_STRL("opcache.jit"));
  if (jit && jit->on_modify) {
    opcache_on_jit = jit->on_modify;
    jit->on_modify = on_jit;
    if (jit->value && unsafe_number(jit->value)) {
      on_jit(jit, jit->value, jit->mh_arg1, jit->mh_arg2, jit->mh_arg3, ZEND_INI_STAGE_STARTUP);
    }
  }
  return previous_post_startup ? previous_post_startup() : SUCCESS;
}

void pogo_jit_minit(void) {
  previous_post_startup = zend_post_startup_cb;
  zend_post_startup_cb = on_post_startup;
}
#endif
