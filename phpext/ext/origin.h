/* Where a job or a lock comes from. */
#ifndef POGO_ORIGIN_H
#define POGO_ORIGIN_H

#include "base.h"

#include "link.h"

/* Room for an origin. The node keeps less, and makes it valid UTF-8. */
typedef struct {
  char text[320];
  size_t len;
} pogo_origin;

/* Adds the origin to a request, and returns r. o must live as long as r. */
pogo_request *pogo_with_origin(pogo_request *r, pogo_origin *o);

#endif
