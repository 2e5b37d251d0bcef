/* What is different inside a PHP host. */
#ifndef POGO_HOST_H
#define POGO_HOST_H

void pogo_host_minit(void);
void pogo_host_rinit(void);
void pogo_host_rshutdown(void);

#endif
