/* Whether a page runs in a PHP host. */
#ifndef POGO_PAGE_H
#define POGO_PAGE_H

#include <stdbool.h>

/* A job's request has this Content-Length. No client can send it: net/http lets
 * no negative length but -1 through. */
#define POGO_JOB_REQUEST (-0x706f676fL)

/* Notes that a page begins, and that it ends. */
void pogo_page_begins(void);
void pogo_page_ends(void);
/* Notes that this host gets no more pages. */
void pogo_end_pages(void);
bool pogo_pages_are_over(void);
/* Before PHP's thread starts: says that one script answers all pages. */
void pogo_use_page_worker(void);
bool pogo_has_page_worker(void);
/* Whether this thread is inside the request of a page. */
bool pogo_in_page(void);

#endif
