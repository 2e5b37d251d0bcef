PHP_ARG_ENABLE([pogo],
  [whether to enable the pogo extension],
  [AS_HELP_STRING([--enable-pogo], [Enable the pogo extension: queue functions over a pogod node's socket])],
  [yes])

if test "$PHP_POGO" != "no"; then
  PHP_NEW_EXTENSION([pogo], [pogo.c base.c limit.c reason.c link.c call.c load.c locate.c instance.c loop.c answer.c origin.c outbox.c pushes.c outcome.c functions.c locks.c report.c reserve.c settle.c steps.c tray.c arguments.c collect.c websocket.c worker.c dispatch.c], [$ext_shared],, [-std=gnu2x -Wall -Wextra -Wno-unused-parameter])
fi
