/* The errors that end a script. */
#ifndef POGO_FATAL_H
#define POGO_FATAL_H

#include "base.h"

/* It runs before PHP reports the error, and may run twice for one. */
typedef void (*pogo_fatal_listener)(zend_string *file, uint32_t line, zend_string *message);

void pogo_fatal_minit(pogo_fatal_listener listener);

#endif
