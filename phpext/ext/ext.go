//go:build php

package ext

// #cgo CFLAGS: -std=gnu2x -DPOGO_STATIC -D_GNU_SOURCE -Wall -Wextra -Wno-unused-parameter
// #include <stdbool.h>
// #include <stdint.h>
// #include <stdlib.h>
// #include "added.h"
// #include "children.h"
// #include "ini.h"
// #include "interrupt.h"
// #include "limit.h"
// #include "page.h"
// #include "parent.h"
// #include "pogo.h"
// #include "process.h"
import "C"

import (
	"fmt"
	"os"
	"time"
	"unsafe"

	"pogod/internal/link"
)

// JobRequest is the ContentLength of a request that is a worker script. Its environment has
// POGO_WORKER (the worker's name) or POGO_POOL (the pool's), and POGO_ENV: the names, one per line,
// of variables that getenv() shows too. It may have POGO_INI: settings, in the syntax of php.ini,
// for this request.
const JobRequest = C.POGO_JOB_REQUEST

// The kernel gives a signal for the process to its main thread, unless that blocks it. PHP's thread would get it
// otherwise, and wake from a sleep. Only init is sure to run on the main thread.
func init() { C.pogo_unblock_signals() }

// SetVariables sets what is added to $_SERVER in all later requests. No request may be running.
func SetVariables(variables map[string]string) {
	C.pogo_clear_variables()
	for name, value := range variables {
		C.pogo_add_variable(C.CString(name), C.CString(value), C.size_t(len(value)))
	}
}

// UseRoot names the document root, where the search for .user.ini begins. Call it once, before PHP starts.
func UseRoot(path string) { C.pogo_use_root(C.CString(path)) }

// UsePageWorker says that one script answers all pages. Call it before PHP starts.
func UsePageWorker() { C.pogo_use_page_worker() }

// Given returns what this process was given when it was forked from a parent: its
// specification, and the listener of its pages, nil for none. ok is false when it was not.
func Given() (spec []byte, listener *os.File, ok bool) {
	var n C.size_t
	p := C.pogo_given_spec(&n)
	if n == 0 {
		return nil, nil, false
	}
	if fd := C.pogo_given_listener(); fd >= 0 {
		listener = os.NewFile(uintptr(fd), "listener")
	}
	return C.GoBytes(unsafe.Pointer(p), C.int(n)), listener, true
}

// Gate holds a script back when it first asks for work.
type Gate struct{ asked, begin *os.File }

// Install makes the extension part of the PHP that this process starts, connected to the
// node's socket. Only the first script that asks for work meets the gate.
func Install(socket string) (*Gate, error) {
	p := C.CString(socket)
	defer C.free(unsafe.Pointer(p))
	if C.pogo_use_socket(p) == 0 {
		return nil, fmt.Errorf("the socket path %q has more than %d bytes", socket, link.MaxSocketPath)
	}
	C.pogo_join_php()

	asked, asks, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	begins, begin, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	C.pogo_use_gate(C.int(asks.Fd()), C.int(begins.Fd())) // Fd makes them block: PHP's thread waits there
	kept = append(kept, asks, begins)
	return &Gate{asked, begin}, nil
}

// kept holds the pipe ends that C uses, because Go closes a file that nothing refers to.
var kept []*os.File

// Asked returns when a script has asked for work.
func (g *Gate) Asked() {
	_, _ = g.asked.Read(make([]byte, 1)) // both ends are this process's own
}

// Open lets the script continue.
func (g *Gate) Open() {
	_, _ = g.begin.Write([]byte{0})
}

// StopScript interrupts whatever runs.
func StopScript() { C.pogo_script_kill() }

// Debugged reports whether a debugger has turned off the time limit of the script.
func Debugged() bool { return bool(C.pogo_time_limit_is_lifted()) }

// UsePageTimeout sets how long a page may run in real time. Call it before PHP starts.
func UsePageTimeout(t link.PageTime) {
	C.pogo_use_page_timeout(C.int64_t((t.Timeout + time.Millisecond - 1).Milliseconds()), C.bool(t.Yields))
}

// TimedOut reports whether that timeout has interrupted a script since the last call.
func TimedOut() bool { return bool(C.pogo_page_timeout_take()) }

// OverdueFor reports whether the script still runs although that timeout has interrupted it at least d ago.
func OverdueFor(d time.Duration) bool { return int64(C.pogo_page_overdue_ms()) >= d.Milliseconds() }

// EndReason says why the last script ended, or returns "" if it ended normally.
func EndReason() string { return C.GoString(C.pogo_end_reason()) }

// Interrupt stops the attempt with that lease, if it runs or is about to start.
func Interrupt(lease uint64) (ran bool) { return bool(C.pogo_attempt_kill(C.uint64_t(lease))) }

// TimeOut is Interrupt, but the handler of pogo_worker_on_signal runs first, if the script has one.
func TimeOut(lease uint64) (ran bool) { return bool(C.pogo_attempt_time_out(C.uint64_t(lease))) }

// Stopping tells that handler that the script is to end.
func Stopping() { C.pogo_script_stopping() }

// Wake lets a call such as stream_select fail, if the handler has not yet heard of the stop.
func Wake() { C.pogo_script_wake() }

// Lease returns the lease of the attempt that runs, 0 for none.
func Lease() uint64 { return uint64(C.pogo_attempt_lease()) }

// Acked reports whether the attempt that runs was acked by its handler.
func Acked() bool { return bool(C.pogo_attempt_acked()) }
