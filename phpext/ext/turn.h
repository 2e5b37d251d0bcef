/* PHP's thread takes its pages itself. */
#ifndef POGO_TURN_H
#define POGO_TURN_H

/* Before PHP's thread starts: says that this host answers pages. */
void pogo_take_pages(void);

#endif
