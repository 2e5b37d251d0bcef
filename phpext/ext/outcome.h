/* What a page says about itself, for the figures of pages. */
#ifndef POGO_OUTCOME_H
#define POGO_OUTCOME_H

#include <stdbool.h>

typedef struct {
  bool broken;  /* a fatal error has ended the script */
  bool ignored; /* the page is not to be counted */
  int route_len, error_len;
  char route[256];
  char error[1024];
} pogo_outcome_of_page;

/* Go reads it once the answer is complete. The script cannot change it from then on. */
extern pogo_outcome_of_page pogo_page_outcome;

/* Before a page begins. */
void pogo_outcome_open(void);
/* Before a script completes its answer, and keeps running. */
void pogo_outcome_close(void);

/* An error ends the script. */
void pogo_outcome_fatal(const char *file, unsigned line, const char *message);

#endif
