/* Symfony's runner for worker mode. */
#ifndef POGO_SYMFONY_H
#define POGO_SYMFONY_H

#include "base.h"

/* If this is the callback of that runner, makes it forget the request that it has terminated. */
void pogo_symfony_forget_request(zval *callback);

#endif
