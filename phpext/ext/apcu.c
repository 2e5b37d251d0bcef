//go:build php

/* APCu keeps its locks in memory that all hosts of a parent share. A process that is killed while
 * it holds one would block all others forever, because they wait in C, where no time limit applies.
 * So the parent makes APCu use our locks instead, which the kernel releases when their owner exits.
 *
 * A dead reader has changed nothing. A dead writer may have left the data half changed, so nobody
 * gets its lock again. To the hosts, APCu then looks empty and stores nothing. The host that
 * notices this kills the parent, and the node replaces the parent and its hosts.
 *
 * This relies on APCu 5.1 treating a failed lock as a cache miss. */
#ifdef POGO_STATIC
#include "base.h"

#include "apcu.h"
#include "process.h"

#include <errno.h>
#include <../include/link.h> /* the C library's; "link.h" is ours */
#include <pthread.h>
#include <sys/mman.h>
#include <unistd.h>

#define MOST_LOCKS 64 /* APCu has one, plus one per segment; any further ones share the last */

/* In memory that the hosts share, like the data that the locks guard. */
static struct lock {
  void *of; /* APCu's own lock, which is no longer used; NULL: free */
  pthread_mutex_t mutex;
  int depth;    /* how many times its owner holds it */
  bool changes; /* the owner may write */
} *locks;

static struct lock *lock_of(void *of) {
  struct lock *l = locks;
  for (; l < locks + MOST_LOCKS - 1; l++) {
    void *is = NULL;
    if (__atomic_compare_exchange_n(&l->of, &is, of, false, __ATOMIC_ACQ_REL, __ATOMIC_ACQUIRE) || is == of) {
      break;
    }
  }
  return l;
}

static int take(void *of, bool changes) {
  struct lock *l = lock_of(of);
  int err = pthread_mutex_lock(&l->mutex);
  if (err == EOWNERDEAD && l->changes) {
    pthread_mutex_unlock(&l->mutex); /* from now on it is ENOTRECOVERABLE */
    pogo_end_parent("a process exited while it was writing to APCu: new processes take over, with an empty APCu");
    return err;
  }

  if (err == EOWNERDEAD) {
    l->depth = 0;
    err = pthread_mutex_consistent(&l->mutex);
  }
  if (!err) {
    l->depth++;
    l->changes |= changes;
  }
  return err;
}

static int take_to_read(void *of) { return take(of, false); }
static int take_to_write(void *of) { return take(of, true); }

static int give_back(void *of) {
  struct lock *l = lock_of(of);
  if (--l->depth == 0) {
    l->changes = false;
  }
  return pthread_mutex_unlock(&l->mutex);
}

/* Drops the warning about a failed lock, which a framework would turn into an exception. */
static void warn(const char *format, ...) {
  if (!strncmp(format, ZEND_STRL("Failed to acquire"))) {
    return;
  }
  va_list args;
  va_start(args, format);
  php_verror(NULL, "", E_WARNING, format, args);
  va_end(args);
}

static const struct {
  const char *name;
  void *ours;
} replaced[] = {
  {"pthread_rwlock_rdlock", take_to_read}, {"pthread_rwlock_wrlock", take_to_write},
  {"pthread_rwlock_unlock", give_back},    {"pthread_mutex_lock", take_to_write},
  {"pthread_mutex_unlock", give_back},     {"apc_warning", warn},
};

/* Redirects a library's calls of those functions to ours. PHP loads its extensions so that they
 * prefer the C library's functions to those of the program. */
static void replace_calls(ElfW(Addr) base, const ElfW(Dyn) *dynamic) {
  const ElfW(Rela) *calls = NULL;
  const ElfW(Sym) *symbols = NULL;
  const char *names = NULL;
  size_t size = 0;
  for (const ElfW(Dyn) *d = dynamic; d->d_tag != DT_NULL; d++) {
    switch (d->d_tag) {
    case DT_JMPREL: calls = (void *)d->d_un.d_ptr; break;
    case DT_PLTRELSZ: size = d->d_un.d_val; break;
    case DT_SYMTAB: symbols = (void *)d->d_un.d_ptr; break;
    case DT_STRTAB: names = (void *)d->d_un.d_ptr; break;
    }
  }

  uintptr_t page = (uintptr_t)sysconf(_SC_PAGESIZE);
  for (const ElfW(Rela) *c = calls; c && c < calls + size / sizeof *c; c++) {
    const char *name = names + symbols[c->r_info >> 32].st_name;
    void **target = (void **)(base + c->r_offset);
    for (size_t i = 0; i < sizeof replaced / sizeof *replaced; i++) {
      void *its_page = (void *)((uintptr_t)target & -page);
      if (!strcmp(name, replaced[i].name) && !mprotect(its_page, page, PROT_READ | PROT_WRITE)) {
        *target = replaced[i].ours;
      }
    }
  }
}

static int look_for_apcu(struct dl_phdr_info *library, size_t size, void *unused) {
  const char *file = strrchr(library->dlpi_name, '/');
  if (!file || strcmp(file, "/apcu.so")) {
    return 0;
  }
  for (int i = 0; i < library->dlpi_phnum; i++) {
    if (library->dlpi_phdr[i].p_type == PT_DYNAMIC) {
      replace_calls(library->dlpi_addr, (void *)(library->dlpi_addr + library->dlpi_phdr[i].p_vaddr));
    }
  }
  return 1;
}

void pogo_guard_apcu(void) {
  locks = mmap(NULL, MOST_LOCKS * sizeof *locks, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (locks == MAP_FAILED) {
    return;
  }

  pthread_mutexattr_t kind;
  pthread_mutexattr_init(&kind);
  pthread_mutexattr_setpshared(&kind, PTHREAD_PROCESS_SHARED);
  pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
  pthread_mutexattr_settype(&kind, PTHREAD_MUTEX_RECURSIVE); /* read locks may nest */
  for (int i = 0; i < MOST_LOCKS; i++) {
    pthread_mutex_init(&locks[i].mutex, &kind);
  }
  pthread_mutexattr_destroy(&kind);

  dl_iterate_phdr(look_for_apcu, NULL);
}
#endif
