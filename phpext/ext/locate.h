/* Which node a PHP talks to. */
#ifndef POGO_LOCATE_H
#define POGO_LOCATE_H

#include <stddef.h>

/* Writes the path of the node's socket, cut to cap. "": the application has an instance, and a
 * setting names another node. */
void pogo_socket_path(char *path, size_t cap);
/* Writes why that path has just been "". */
void pogo_socket_conflict(char *why, size_t cap);
/* Writes what to do about an errno of connect(): "", or a text that begins with ": ". */
void pogo_socket_advice(const char *socket, int error, char *advice, size_t cap);

#endif
