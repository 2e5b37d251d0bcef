/* Why a worker script ended. */
#ifndef POGO_REASON_H
#define POGO_REASON_H

#include "base.h"

/* The reason, as a new string of one line; "" if the script ended normally. */
zend_string *pogo_reason(pogo_worker *w);
/* Keeps the text of an exception: the application's handler may consume it before the script ends. */
void pogo_keep_thrown(pogo_worker *w, zend_object *e);
/* The outermost exception in PHP's text for an uncaught one, without traces, as a new string. */
zend_string *pogo_outermost(const char *text);
void pogo_forget_last_error(void);

void pogo_reason_minit(void);
void pogo_reason_mshutdown(void);

#endif
