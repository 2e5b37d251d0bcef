/* What belongs to the process of a PHP host. The command line has none of it. */
#ifndef POGO_PROCESS_H
#define POGO_PROCESS_H

#include <stddef.h>
#include <stdint.h>

#ifdef POGO_STATIC
/* Names the node's socket. False: the path is too long. */
int pogo_use_socket(const char *path);
const char *pogo_host_socket(void);

/* Makes this process's first request for work write a byte to `asks`, and wait for a byte from
 * `begins`. */
void pogo_use_gate(int asks, int begins);
void pogo_pass_gate(void);

/* Why the last script ended, or "" if it ended normally. */
const char *pogo_end_reason(void);
void pogo_keep_end_reason(const char *text);

/* When the running request first asked for a lock, in nanoseconds since the boot; 0: it has not. A lock that was
 * asked for earlier belongs to a page that has ended. */
int64_t pogo_locking_since(void);
void pogo_locking_begins(void); /* before each call for a lock */
void pogo_locking_ends(void);   /* when a script ends, or asks for its next page */

/* In a parent, before it forks: makes it the one that pogo_end_parent ends. */
void pogo_note_parent(void);
/* Makes the node replace this process and all others of its parent, without losing work. Logs why. */
void pogo_end_parent(const char *why);

/* Before Go starts: lets its runtime's monitor sleep longer. */
void pogo_calm_monitor(void);
/* Restores the usual timer slack for the calling thread and all threads and processes that it starts. */
void pogo_usual_timers(void);
#else
static inline const char *pogo_host_socket(void) { return NULL; }
static inline void pogo_pass_gate(void) {}
static inline void pogo_locking_begins(void) {}
static inline void pogo_locking_ends(void) {}
static inline void pogo_keep_end_reason(const char *text) { (void)text; }
#endif

#endif
