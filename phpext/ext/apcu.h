/* A host that is killed keeps no lock of APCu. */
#ifndef POGO_APCU_H
#define POGO_APCU_H

/* In a parent, before it forks. */
void pogo_guard_apcu(void);

#endif
