/* The status of a page's answer. */
#ifndef POGO_STATUS_H
#define POGO_STATUS_H

void pogo_status_fatal(void); /* an error ends the script */
void pogo_status_rinit(void);

#endif
