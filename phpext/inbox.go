//go:build php

package phpext

import (
	"net/http"
	"reflect"
	"unsafe"

	"github.com/dunglas/frankenphp"
)

// frankenphp.ServeHTTP blocks until PHP's thread has answered, so that thread cannot call it. This file does what it
// does before it blocks, and is the only Go code that uses private names of FrankenPHP. assumptions_test.go checks
// them.

//go:linkname phpThreads github.com/dunglas/frankenphp.phpThreads
var phpThreads []unsafe.Pointer

//go:linkname newContext github.com/dunglas/frankenphp.newContextFromRequest
func newContext(
	r *http.Request, w http.ResponseWriter, site *frankenphp.Server, opts ...frankenphp.RequestOption,
) (unsafe.Pointer, error)

//go:linkname validate github.com/dunglas/frankenphp.(*frankenPHPContext).validate
func validate(context unsafe.Pointer) error

// inbox is where a thread of FrankenPHP finds its next request.
type inbox struct {
	requests reflect.Value      // its channel, which holds one
	context  reflect.Type       // the channel carries pointers to this
	site     *frankenphp.Server // what all requests have in common
}

// newInbox gives a thread a channel with a buffer. Call it on that thread.
func newInbox(thread int, site *frankenphp.Server) *inbox {
	context := reflect.TypeFor[frankenphp.RequestOption]().In(0).Elem()
	worker := fieldOf(context, "worker").Type.Elem()
	threadType := fieldOf(worker, "threads").Type.Elem().Elem()

	requests := writable(reflect.NewAt(threadType, phpThreads[thread]).Elem().FieldByName("requestChan"))
	requests.Set(reflect.MakeChan(requests.Type(), 1))
	return &inbox{requests: requests, context: context, site: site}
}

// put leaves a request for the thread, which must have taken the one before. If the error is a
// frankenphp.ErrRejected, w has its answer.
func (in *inbox) put(w http.ResponseWriter, r *http.Request, opts ...frankenphp.RequestOption) error {
	context, err := newContext(r, w, in.site, opts...)
	if err != nil {
		return err
	}
	if err := validate(context); err != nil {
		return err
	}

	in.requests.Send(reflect.NewAt(in.context, context))
	return nil
}

func fieldOf(t reflect.Type, name string) reflect.StructField {
	field, ok := t.FieldByName(name)
	if !ok {
		panic("FrankenPHP's " + t.Name() + " has no field " + name)
	}
	return field
}

// writable returns a private field as if it were exported.
func writable(field reflect.Value) reflect.Value {
	return reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
}
