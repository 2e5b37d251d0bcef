/* What several functions do with their arguments. */
#ifndef POGO_ARGUMENTS_H
#define POGO_ARGUMENTS_H

#include "base.h"

#include "link.h"

/* Throws for a time that is out of bounds, or NAN. */
bool pogo_bad_delay(uint32_t argument, double seconds);

/* The value under a key. Null counts as missing, and gives NULL. */
zval *pogo_member(HashTable *entry, const char *key);

/* Adds a field to a field of fields. It stops once the call is sure to be refused as too long, because the copy counts
 * against PHP's memory limit. */
void pogo_append(smart_str *fields, pogo_field f);

/* Adds each string of a list as a field. It returns the first value that is no string, or NULL. */
zval *pogo_append_strings(smart_str *fields, HashTable *strings);

/* Returns 0 for what is not the id of a delivery. */
uint64_t pogo_lease_of(const zend_string *id);

#endif
