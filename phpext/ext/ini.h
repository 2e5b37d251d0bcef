/* Which settings win: the node's, then those of php.ini. */
#ifndef POGO_INI_H
#define POGO_INI_H

/* PHP has started with the node's settings, each of which follows a newline. They must stay. */
void pogo_ini_started(const char *settings);

#endif
