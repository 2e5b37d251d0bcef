/* What the Go side of a PHP host calls. */
#ifndef POGO_HOST_H
#define POGO_HOST_H

#include <stdbool.h>
#include <stddef.h>

/* A job's request has this Content-Length. No client can send it: net/http lets
 * no negative length but -1 through. */
#define POGO_JOB_REQUEST (-0x706f676fL)

/* Makes the extension part of the PHP that this process starts, unless it already is. */
void pogo_join_php(void);
/* Names the node's socket. False: the path is too long. */
int pogo_use_socket(const char *path);

/* Makes this process's first request for work write a byte to `asks`, and wait for a byte from
 * `begins`. */
void pogo_use_gate(int asks, int begins);
/* Why the last script ended, or "" if it ended normally. */
const char *pogo_end_reason(void);

/* web.c: notes that a page begins; reports whether it runs, and if so, `end` gets a byte at its end. */
void pogo_page_begins(void);
bool pogo_page_runs(int end);

/* parent.c: what this process was given when it was forked; len 0 when it was not. */
const char *pogo_given_spec(size_t *len);
int pogo_given_listener(void);
/* Restores the usual timer slack for the calling thread and all threads and processes that it starts. */
void pogo_usual_timers(void);

/* Makes the node replace this process and all others of its parent, without losing work. Logs why. */
void pogo_end_parent(const char *why);

/* opcache.c: between two requests or jobs of a script. */
void pogo_look_at_opcache(void);

/* apcu.c: in a parent, before it forks: a host that is killed keeps no lock of APCu. */
void pogo_guard_apcu(void);

#endif
