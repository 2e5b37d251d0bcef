//go:build php

package ext

// #cgo LDFLAGS: -Wl,--wrap=go_frankenphp_before_script_execution
// #cgo LDFLAGS: -Wl,--wrap=go_frankenphp_after_script_execution
// #cgo LDFLAGS: -Wl,--wrap=go_frankenphp_worker_handle_request_start
// #cgo LDFLAGS: -Wl,--wrap=go_frankenphp_finish_worker_request
// #cgo LDFLAGS: -Wl,--wrap=go_frankenphp_finish_php_request
// #cgo LDFLAGS: -Wl,--wrap=zend_stream_open
// #include <stddef.h>
// #include <stdint.h>
// #include "page.h"
// #include "turn.h"
import "C"

import "unsafe"

// Pages gives PHP its pages, one at a time. All methods are called on PHP's thread.
type Pages interface {
	// Take waits for a request, and leaves it where FrankenPHP looks for one.
	Take()
	// TakeFirst lets another goroutine do that, for a thread of FrankenPHP or a worker script that is still starting.
	TakeFirst(thread int)
	// ReadBody fills into from the body of the request, and returns less only at its end.
	ReadBody(into []byte) int
	// Answered says that the answer is complete, and its script keeps running.
	Answered()
	// Ended says that the page has ended.
	Ended()
	// WorkerEnded says that the worker script has ended. It starts again when this returns.
	WorkerEnded()
}

var pages Pages

// TakePages makes PHP get its pages from p. Call it before PHP starts.
func TakePages(p Pages) {
	pages = p
	C.pogo_take_pages()
}

// EndPages makes frankenphp_handle_request return false. It does so when the next request comes, which does not run.
func EndPages() { C.pogo_end_pages() }

//export go_page_take
func go_page_take() { pages.Take() }

//export go_page_take_first
func go_page_take_first(thread C.uintptr_t) { pages.TakeFirst(int(thread)) }

//export go_page_read
func go_page_read(into *C.char, size C.size_t) C.size_t {
	return C.size_t(pages.ReadBody(unsafe.Slice((*byte)(unsafe.Pointer(into)), size)))
}

//export go_page_answered
func go_page_answered() { pages.Answered() }

//export go_page_ended
func go_page_ended() { pages.Ended() }

//export go_worker_script_ended
func go_worker_script_ended() { pages.WorkerEnded() }
