/* The status of a page's answer. */
#ifndef POGO_STATUS_H
#define POGO_STATUS_H

void pogo_status_minit(void);
void pogo_status_rinit(void);

#endif
