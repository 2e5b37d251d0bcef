//go:build php

/* Symfony's runner calls kernel.terminate each time that frankenphp_handle_request has returned, for the last request
 * that it has seen. When the function returns false, that request was terminated already, and its mails would be sent
 * again at each reload. The runner skips the call if its variable is null.
 *
 * This can go when symfony/runtime's FrankenPhpWorkerRunner clears the variable itself in all supported versions, and
 * runtime/frankenphp-symfony, which has the same loop for Symfony 6.4, is out of use. */
#ifdef POGO_STATIC
#include "base.h"

#include "symfony.h"

#include <Zend/zend_closures.h>

/* The variable of that name, if the closure uses it by reference. Otherwise NULL. */
static zval *used_by_reference(HashTable *variables, const char *name, size_t len) {
  zval *variable = zend_hash_str_find(variables, name, len);
  return variable && Z_ISREF_P(variable) ? Z_REFVAL_P(variable) : NULL;
}

void pogo_symfony_forget_request(zval *callback) {
  if (Z_TYPE_P(callback) != IS_OBJECT || Z_OBJCE_P(callback) != zend_ce_closure) {
    return;
  }
  const zend_function *f = zend_get_closure_method_def(Z_OBJ_P(callback));
  if (f->type != ZEND_USER_FUNCTION || !f->op_array.static_variables) {
    return;
  }

  HashTable *variables = ZEND_MAP_PTR_GET(f->op_array.static_variables_ptr);
  zval *response = variables ? used_by_reference(variables, ZEND_STRL("sfResponse")) : NULL;
  if (!response || !used_by_reference(variables, ZEND_STRL("sfRequest"))) {
    return;
  }

  zval forgotten;
  ZVAL_COPY_VALUE(&forgotten, response);
  ZVAL_NULL(response);
  zval_ptr_dtor(&forgotten);
}
#endif
