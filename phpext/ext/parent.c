//go:build php

/* PHP is started before Go, and a host is a fork of a process that has started PHP. So all hosts of
 * one parent share its opcache and its APCu, and start in milliseconds.
 *
 * A constructor runs before Go's runtime, and acts on the value of POGOD_PHP:
 *
 *   parent   PHP is started, and a host forked for each message on descriptor 3. The parent
 *            itself never comes to main.
 *   host     PHP is started, and main comes next: a host without a parent.
 *
 * A message is a host's specification, with descriptors for its output and, for one that
 * serves pages, its listener. The parent answers "ready" when PHP has started, or "plain" and
 * why nothing can be forked from it; then "pid N" to each message, or "error" and what it was.
 * It ends when its node closes the socket.
 *
 * A host is forked twice, so that its real parent is the node, which adopts orphans. Only the node
 * waits for a host, and the parent may exit before its hosts do.
 *
 * This relies on FrankenPHP: on frankenphp_sapi_module being a writable global, and on the
 * order of the steps in its php_main. */
#ifdef POGO_STATIC
#include "base.h"

#include "apcu.h"
#include "ini.h"
#include "parent.h"
#include "pogo.h"
#include "process.h"
#include "variables.h"

#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <php_main.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#if PHP_VERSION_ID >= 80300
#include <Zend/zend_call_stack.h>
#endif

#define CONTROL 3              /* the parent's end of its socket */
#define MAX_SPEC (128 << 10)   /* bytes of a message: it has to fit the socket's buffer */
#define GREEDY "500"           /* oom_score_adj of a host: it is killed before the node */

static struct {
  char spec[MAX_SPEC];
  size_t len;
  int listener;
} given = {.listener = -1};

const char *pogo_given_spec(size_t *len) {
  *len = given.len;
  return given.spec;
}

int pogo_given_listener(void) { return given.listener; }

#if defined(ZTS) || !defined(__GLIBC__)
#ifdef ZTS
#define PLAIN "this PHP is thread-safe"
#else
#define PLAIN "this C library is not glibc"
#endif
static bool start_php(void) { return true; } /* FrankenPHP does it */
#else

/* ---- starting PHP before Go is there ---- */

extern sapi_module_struct frankenphp_sapi_module;

/* What FrankenPHP would hand to Go, which does not run yet. */
static void early_log(const char *message, int level) { fprintf(stderr, "%s\n", message); }
static size_t early_write(const char *s, size_t n) { return fwrite(s, 1, n, stderr); }
static void early_flush(void *context) {}
static int early_headers(sapi_headers_struct *headers) { return SAPI_HEADER_SENT_SUCCESSFULLY; }

/* PHP keeps post_max_size, default_charset, default_mimetype and the readers of forms here. */
static sapi_globals_struct globals_at_start;

/* What FrankenPHP finds in a host where it would start PHP. Its sapi_startup has just cleared the globals. */
static int already_started(sapi_module_struct *module) {
  sapi_globals = globals_at_start;
  return SUCCESS;
}

#ifdef ZEND_CHECK_STACK_LIMIT
/* Scripts run on a different thread from the one that started PHP. */
static int on_activate(void) {
  static __thread bool known;
  if (!known) {
    known = true;
    zend_call_stack_init();
  }
  return SUCCESS;
}
#endif

static bool start_php(void) {
  sapi_module_struct *module = &frankenphp_sapi_module, go = *module;
  module->log_message = early_log;
  module->ub_write = early_write;
  module->flush = early_flush;
  module->send_headers = early_headers;
  module->getenv = NULL;
  module->register_server_variables = NULL; /* opcache.preload runs a script */

  sapi_startup(module);
  const char *settings = getenv("POGOD_PHP_INI");
  char *entries = NULL;
  /* Read in this order; PHP's own timers stay off, see interrupt.c. */
  if (asprintf(&entries, "\n%s\nmax_input_time=-1\n", settings ? settings : "") < 0) {
    return false;
  }
  module->ini_entries = entries;
  pogo_join_php();
  if (module->startup(module) != SUCCESS) {
    return false;
  }
  pogo_ini_started(entries);

  *module = sapi_module; /* with what modules have set in it: the next sapi_startup copies it back */
  module->ini_entries = NULL;
  module->log_message = go.log_message;
  module->ub_write = go.ub_write;
  module->flush = go.flush;
  module->send_headers = go.send_headers;
  module->getenv = go.getenv;
  module->register_server_variables = go.register_server_variables;
  pogo_web_variables(module);
#ifdef ZEND_CHECK_STACK_LIMIT
  module->activate = on_activate;
#endif
  globals_at_start = sapi_globals;
  module->startup = already_started;
  return true;
}

/* ---- forking hosts ---- */

static pid_t node;           /* the parent's own parent, and that of each host */
static volatile pid_t *born; /* memory that is shared with the process between parent and host */

static int threads(void) {
  int n = 0;
  DIR *all = opendir("/proc/self/task");
  for (struct dirent *e; all && (e = readdir(all));) {
    n += e->d_name[0] != '.';
  }
  if (all) closedir(all);
  return n;
}

/* Sets up a host that was just forked like a newly started process. */
static void become_host(pid_t middle, int output) {
  close(CONTROL);
  dup2(output, STDOUT_FILENO);
  dup2(output, STDERR_FILENO);
  close(output);
  for (int s = 1; s < NSIG; s++) {
    signal(s, SIG_DFL);
  }
  setpgid(0, 0); /* Ctrl-C is for the node only */

  int f = open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);
  if (f >= 0) {
    (void)!write(f, GREEDY, sizeof GREEDY - 1);
    close(f);
  }

  while (getppid() == middle) { /* wait for the middle process to exit, or that would trigger PDEATHSIG */
    sched_yield();
  }
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != node) {
    _exit(1); /* the node has gone meanwhile */
  }
}

/* Forks a host. True in the host. _Fork: with fork, FrankenPHP would end each child after its
 * first script. */
static bool fork_host(int output) {
  *born = 0;
  pid_t middle = _Fork();
  if (middle == 0) {
    pid_t me = getpid(), host = _Fork();
    if (host == 0) {
      become_host(me, output);
      return true;
    }
    *born = host > 0 ? host : -errno;
    _exit(0);
  }
  if (middle < 0) {
    *born = -errno;
  }
  while (middle > 0 && waitpid(middle, NULL, 0) < 0 && errno == EINTR) {}

  if (*born > 0) {
    dprintf(CONTROL, "pid %d", *born);
  } else {
    dprintf(CONTROL, "error %s", strerror(*born ? -*born : ENOMEM));
  }
  return false;
}

/* Takes the next message into given. False: the node has closed the socket. */
static bool take_message(int *output) {
  union {
    struct cmsghdr head;
    char room[CMSG_SPACE(2 * sizeof(int))];
  } control;
  struct iovec bytes = {given.spec, sizeof given.spec};
  struct msghdr m = {.msg_iov = &bytes, .msg_iovlen = 1, .msg_control = &control, .msg_controllen = sizeof control};
  ssize_t n;
  do {
    n = recvmsg(CONTROL, &m, MSG_CMSG_CLOEXEC);
  } while (n < 0 && errno == EINTR);
  if (n <= 0) {
    return false;
  }

  int fds[2] = {-1, -1};
  struct cmsghdr *c = CMSG_FIRSTHDR(&m);
  if (c && c->cmsg_type == SCM_RIGHTS) {
    memcpy(fds, CMSG_DATA(c), MIN(c->cmsg_len - CMSG_LEN(0), sizeof fds));
  }
  given.len = m.msg_flags & MSG_TRUNC ? 0 : (size_t)n;
  given.listener = fds[1];
  *output = fds[0];
  return true;
}

/* Serves the node until it closes the socket. It returns in each host. */
static void be_parent(void) {
  const int ignored[] = {SIGTERM, SIGINT, SIGHUP, SIGQUIT, SIGPIPE};
  for (size_t i = 0; i < sizeof ignored / sizeof *ignored; i++) {
    signal(ignored[i], SIG_IGN);
  }

  node = getppid();
  born = mmap(NULL, sizeof *born, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (born == MAP_FAILED) {
    dprintf(CONTROL, "plain %s", strerror(errno));
    _exit(0);
  }
  if (threads() > 1) {
    dprintf(CONTROL, "plain a PHP extension has started a thread");
    _exit(0);
  }

  pogo_note_parent();
  pogo_guard_apcu();
  dprintf(CONTROL, "ready");

  for (int output; take_message(&output);) {
    if (!given.len || output < 0) {
      dprintf(CONTROL, "error a host's specification may have at most %d bytes", MAX_SPEC);
    } else if (fork_host(output)) {
      return;
    }
    if (output >= 0) close(output);
    if (given.listener >= 0) close(given.listener);
  }
  _exit(0);
}
#endif

/* ---- the constructor ---- */

/* Each version of PHP calls its library libphp.so, and lays its structures out in its own way. */
static void refuse_another_php(void) {
  unsigned (*version)(void) = (unsigned (*)(void))dlsym(RTLD_DEFAULT, "php_version_id"); /* since 8.3 */
  unsigned found = version ? version() / 100 : 802;
  if (found != PHP_VERSION_ID / 100) {
    fprintf(stderr, "pogod-host was built for PHP %d.%d and finds PHP %u.%u%s: run make build, and restart pogod\n",
            PHP_MAJOR_VERSION, PHP_MINOR_VERSION, found / 100, found % 100, version ? "" : " or older");
    _exit(1);
  }
}

__attribute__((constructor)) static void before_go(void) {
  const char *role = getenv("POGOD_PHP");
  if (!role) {
    return;
  }
  prctl(PR_SET_NAME, program_invocation_short_name); /* started by a descriptor, it would be named by its number */
  refuse_another_php();

  bool parent = !strcmp(role, "parent");
#ifdef PLAIN
  if (parent) {
    dprintf(CONTROL, "plain " PLAIN);
    _exit(0);
  }
#endif

  if (!start_php()) {
    fprintf(stderr, "PHP did not start\n");
    _exit(1);
  }
#ifndef PLAIN
  if (parent) {
    be_parent();
  }
#endif

  if (given.listener >= 0) {
    pogo_calm_monitor();
  }
  unsetenv("POGOD_PHP");
  unsetenv("POGOD_PHP_INI");
}
#endif
