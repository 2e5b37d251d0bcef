/* The instances of pogod@.service. A name that is returned has at most NAME_MAX bytes. */
#ifndef POGO_INSTANCE_H
#define POGO_INSTANCE_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>

/* Finds the instance whose application has this file or directory. */
bool pogo_instance_at(const char *path, char name[NAME_MAX + 1]);
/* Finds the instance whose user runs this process. */
bool pogo_instance_of_user(char name[NAME_MAX + 1]);
/* Finds the instance whose socket this is. */
bool pogo_instance_of_socket(const char *socket, char name[NAME_MAX + 1]);
/* Writes the path of an instance's socket, cut to cap. */
void pogo_instance_socket(const char *name, char *path, size_t cap);

#endif
