/* The module. */
#ifndef POGO_POGO_H
#define POGO_POGO_H

extern struct _zend_module_entry pogo_module_entry;

/* Makes the extension part of the PHP that this process starts, unless it already is. */
void pogo_join_php(void);

#endif
