/* Lists of pushes, as a step and pogo_queue_push_each take them. */
#ifndef POGO_PUSHES_H
#define POGO_PUSHES_H

#include "base.h"

/* Writes three fields for each push: its queue, its payloads and its options. False: an exception. */
bool pogo_take_pushes(smart_str *fields, uint32_t argument, HashTable *pushes);

#endif
