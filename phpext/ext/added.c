//go:build php

/* The variables that Go adds to $_SERVER. FrankenPHP has an option for that, but it keeps
 * them until the script ends, so that a worker's request would get those of earlier visitors. It also
 * puts them into getenv() and $_ENV, from where frameworks pass them to child processes.
 *
 * A host runs one request at a time, and Go writes the list before it, so there is no lock. */
#ifdef POGO_STATIC
#include "added.h"

#include <stdlib.h>

static pogo_added *first;

pogo_added *pogo_added_variables(void) { return first; }

void pogo_clear_variables(void) {
  while (first) {
    pogo_added *v = first;
    first = v->next;
    free(v->name);
    free(v->value);
    free(v);
  }
}

void pogo_add_variable(char *name, char *value, size_t len) {
  pogo_added *v = malloc(sizeof *v);
  if (!v) {
    abort(); /* as Go does without memory */
  }
  *v = (pogo_added){.next = first, .name = name, .value = value, .len = len};
  first = v;
}
#endif
