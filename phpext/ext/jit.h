/* PHP's JIT in a host. */
#ifndef POGO_JIT_H
#define POGO_JIT_H

/* Makes all code that the JIT compiles survive an interrupt. */
void pogo_jit_minit(void);

#endif
