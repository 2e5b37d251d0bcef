/* The PHP stack of a host's script, for another thread. */
#ifndef POGO_STACK_H
#define POGO_STACK_H

#include <stdbool.h>
#include <stdint.h>

#define POGO_STACK_DEPTH 64

typedef struct {
  char function[200]; /* with its class; a longer name loses its beginning, as a longer path does */
  char file[400];     /* "": the function is not written in PHP */
  uint32_t line;
} pogo_frame;

typedef struct {
  int depth;
  bool cut; /* it has more frames, further out */
  pogo_frame frames[POGO_STACK_DEPTH];
} pogo_stack;

/* PHP's thread calls these. */
void pogo_stack_minit(void);
void pogo_stack_rinit(void);

/* Any other thread calls these, one at a time. Both fill `to`, the innermost frame first, or return false. */
bool pogo_stack_read(pogo_stack *to);               /* from outside; the script may change it meanwhile */
bool pogo_stack_ask(pogo_stack *to, int within_ms); /* PHP's thread reads it, between two operations */

#endif
