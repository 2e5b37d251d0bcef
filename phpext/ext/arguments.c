//go:build php

/* What several functions do with their arguments; see arguments.h. */
#include "base.h"

#include "arguments.h"
#include "link.h"

bool pogo_bad_delay(uint32_t argument, double seconds) {
  if (seconds >= 0 && seconds <= POGO_MAX_DELAY) {
    return false;
  }
  zend_argument_value_error(argument, "must be between 0 and " ZEND_LONG_FMT " seconds (ten years)", POGO_MAX_DELAY);
  return true;
}

zval *pogo_member(HashTable *entry, const char *key) {
  zval *v = zend_hash_str_find_deref(entry, key, strlen(key));
  return v && Z_TYPE_P(v) != IS_NULL ? v : NULL;
}

void pogo_append(smart_str *fields, pogo_field f) {
  if (smart_str_get_len(fields) >= POGO_MAX_FRAME) {
    return;
  }
  uint32_t len = (uint32_t)MIN(f.len, POGO_MAX_FRAME - smart_str_get_len(fields));
  smart_str_appendl(fields, (const char *)&len, sizeof len);
  smart_str_appendl(fields, f.p ? f.p : (const char *)&f.number, len);
}

zval *pogo_append_strings(smart_str *fields, HashTable *strings) {
  zval *v;
  ZEND_HASH_FOREACH_VAL(strings, v) {
    ZVAL_DEREF(v);
    if (Z_TYPE_P(v) != IS_STRING) {
      return v;
    }
    pogo_append(fields, pogo_text(Z_STR_P(v)));
  } ZEND_HASH_FOREACH_END();
  return NULL;
}

uint64_t pogo_lease_of(const zend_string *id) {
  const char *colon = memrchr(ZSTR_VAL(id), ':', ZSTR_LEN(id));
  return colon ? ZEND_STRTOUL(colon + 1, NULL, 10) : 0;
}
