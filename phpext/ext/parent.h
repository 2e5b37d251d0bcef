/* A host that was forked from a parent. */
#ifndef POGO_PARENT_H
#define POGO_PARENT_H

#include <stddef.h>

/* What this process was given when it was forked; len 0 when it was not. */
const char *pogo_given_spec(size_t *len);
int pogo_given_listener(void);

#endif
