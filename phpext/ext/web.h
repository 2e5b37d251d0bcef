/* Pages in a PHP host. */
#ifndef POGO_WEB_H
#define POGO_WEB_H

#include "base.h"

void pogo_web_minit(void);
void pogo_web_rinit(void);
void pogo_web_mshutdown(void);
void pogo_web_rshutdown(void);
/* frankenphp_handle_request in a thread of pages, with FrankenPHP's own. */
void pogo_web_handle_request(zif_handler frankenphp, INTERNAL_FUNCTION_PARAMETERS);

#endif
