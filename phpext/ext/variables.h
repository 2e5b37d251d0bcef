/* What a page reads of its request and its environment. */
#ifndef POGO_VARIABLES_H
#define POGO_VARIABLES_H

#include "base.h"

void pogo_variables_minit(void);
void pogo_variables_rinit(void);
/* At the end of each request, also of a worker's. */
void pogo_variables_end(void);
void pogo_variables_mshutdown(void);
/* Makes module fill $_SERVER as web servers do. It does nothing if module does not fill $_SERVER yet. */
void pogo_web_variables(sapi_module_struct *module);

#endif
