/* The functions for the loop of a framework. */
#ifndef POGO_LOOP_H
#define POGO_LOOP_H

void pogo_loop_minit(void);

#endif
