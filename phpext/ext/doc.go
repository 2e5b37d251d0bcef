// Package ext is the C extension "pogo" as a PHP host uses it: linked into the
// binary. phpize builds the files that config.m4 lists as pogo.so, for the php command line.
//
// The files stand on floors. A file calls, uses the globals of, and includes only files on lower
// floors. Its header has its name, and stands on its floor. TestFloors in package phpext reads this list.
//
//	10  parent.c      PHP is started before Go, and hosts are forked from there
//	10  load.c        which copy of pogo.so PHP loads
//	9   pogo.c        the module
//	8   signatures.h  a row for each function
//	8   host.c        what is different inside a PHP host
//	7   web.c         pages
//	7   turn.c        PHP's thread takes its pages itself
//	7   loop.c        pogo_worker_wait and the other functions for the loop of a framework
//	7   steps.c       the functions for steps, sleeps and signals
//	6   worker.c      frankenphp_handle_request, attempts, the end of a script
//	6   functions.c   the functions of section Queue
//	6   locks.c       the functions of section Locks and values
//	6   reserve.c     pogo_queue_reserve, and the end of what a request holds
//	6   settle.c      pogo_queue_settle_many
//	6   report.c      pogo_queue_report
//	6   outbox.c      pogo_outbox
//	6   pushes.c      lists of pushes, and pogo_queue_push_each
//	5   dispatch.c    the functions of section Dispatch, the results of a pool's processes
//	5   tray.c        short jobs without a call for each
//	5   websocket.c   the functions of section WebSocket
//	5   answer.c      the node's JSON, or the refusal that the extension gives in its place
//	5   origin.c      where a job or a lock comes from
//	4   call.c        one blocking call to the node
//	4   arguments.c   checks arguments, and turns lists into fields
//	4   collect.c     pushes that wait for their step
//	3   link.c        the node's socket: connection, frames, waiting, calling off
//	2   locate.c      which node a PHP talks to
//	2   limit.c       max_execution_time, and the timeout of a page
//	2   status.c      the status of a page's answer
//	2   variables.c   what a page reads of its request and its environment
//	2   outcome.c     a page's route and error, for the figures of pages
//	2   apcu.c        a host that is killed keeps no lock of APCu
//	2   opcache.c     opcache is emptied although scripts run forever
//	1   interrupt.c   how an attempt is interrupted, and never the wrong one; the timer of the time limit
//	1   jit.c         code that the JIT has compiled survives an interrupt
//	1   process.c     what a host's process has: its node, its gate, its parent
//	1   instance.c    which instance of pogod@.service an application has
//	1   reason.c      why a worker script ended
//	1   printed.c     a job that has printed nothing is not flushed
//	1   fatal.c       which errors end a script
//	1   stack.c       the PHP stack of a script, for another thread
//	1   page.c        whether a page runs, and whether more will come
//	1   added.c       the variables that Go adds to $_SERVER
//	1   children.c    what the programs that a script starts inherit
//	1   symfony.c     Symfony's runner terminates no request twice
//	1   ini.c         which settings win
//	1   echo.c        buffers the short pieces of a page
//	0   base.c        the module's globals, and the clock
//
// The C files have the build tag php in their first line, where Go reads it.
package ext
