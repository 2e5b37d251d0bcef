// Package ext is the C extension "pogo" as a PHP host uses it: linked into the
// binary. phpize builds the same C files as pogo.so for the php command line.
//
//	link.c       one blocking call over the node's socket: connection, frames, waiting
//	functions.c  the functions of section Queue
//	dispatch.c   the functions of section Dispatch, the results of a pool's processes
//	websocket.c  the functions of section WebSocket
//	loop.c       pogo_worker_wait and the other functions for the loop of a framework
//	reserve.c    pogo_queue_reserve
//	worker.c     frankenphp_handle_request, attempts, the end of a script
//	interrupt.c  how an attempt is interrupted, and never the wrong one; the time limit
//	host.c       what is different inside a PHP host
//	parent.c     PHP is started before Go, and hosts are forked from there
//	web.c        pages
//	variables.c  what a page reads of its request and its environment
//	status.c     the status of a page's answer
//	echo.c       buffers the short pieces of a page
//	apcu.c       a host that is killed keeps no lock of APCu
//	opcache.c    opcache is emptied although scripts run forever
//	pogo.c       the module; signatures.h has a row for each function
//
// The C files have the build tag php in their first line, where Go reads it.
package ext
