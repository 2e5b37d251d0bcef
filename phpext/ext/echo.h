/* The answer of a page begins, and ends. */
#ifndef POGO_ECHO_H
#define POGO_ECHO_H

void pogo_echo_begin(void);
void pogo_echo_end(void);

#endif
