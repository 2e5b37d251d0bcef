/* Which settings win: the node's, then those of .user.ini, then those of php.ini. */
#ifndef POGO_INI_H
#define POGO_INI_H

/* PHP has started with the node's settings, each of which follows a newline. They must stay. */
void pogo_ini_started(const char *settings);

/* Before PHP's thread starts: names the document root, which must stay. */
void pogo_use_root(const char *path);
/* Before the request of that script of pages starts: it is to get the settings of .user.ini. */
void pogo_ini_for(const char *script);

#endif
