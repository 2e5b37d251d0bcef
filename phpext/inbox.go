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

//go:linkname validate github.com/dunglas/frankenphp.(*frankenPHPContext).validate
func validate(context unsafe.Pointer) error

// inbox is where a thread of FrankenPHP finds its next request.
type inbox struct {
	requests reflect.Value // its channel, which holds one

	// The rest is reused for each request.
	holder       reflect.Value // what the channel carries
	ctx, context reflect.Value // its fields
	writer       []int         // the index of the field responseWriter in a context
	keep         frankenphp.RequestOption
}

// newInbox gives a thread a channel with a buffer. Call it on that thread.
func newInbox(thread int) *inbox {
	context := reflect.TypeFor[frankenphp.RequestOption]().In(0).Elem()
	worker := fieldOf(context, "worker").Type.Elem()
	threadType := fieldOf(worker, "threads").Type.Elem().Elem()

	requests := writable(reflect.NewAt(threadType, phpThreads[thread]).Elem().FieldByName("requestChan"))
	requests.Set(reflect.MakeChan(requests.Type(), 1))

	holder := reflect.New(requests.Type().Elem()).Elem()
	in := &inbox{
		requests: requests, holder: holder, writer: fieldOf(context, "responseWriter").Index,
		ctx: writable(holder.FieldByName("ctx")), context: writable(holder.FieldByName("frankenPHPContext")),
	}
	in.keep = keeper(frankenphp.RequestOption(nil), in.context)
	return in
}

// put leaves a request for the thread, which must have taken the one before. If the error is a
// frankenphp.ErrRejected, w has its answer.
func (in *inbox) put(w http.ResponseWriter, r *http.Request, opts []frankenphp.RequestOption) error {
	r, err := frankenphp.NewRequestWithContext(r, append(opts, in.keep)...)
	if err != nil {
		return err
	}

	*writable(in.context.Elem().FieldByIndex(in.writer)).Addr().Interface().(*http.ResponseWriter) = w
	if err := validate(in.context.UnsafePointer()); err != nil {
		return err
	}

	ctx := r.Context()
	in.ctx.Set(reflect.ValueOf(&ctx).Elem())
	in.requests.Send(in.holder)
	return nil
}

// keeper returns an option that stores FrankenPHP's context of a request. Its first argument only names that type.
func keeper[T any](_ func(*T) error, into reflect.Value) func(*T) error {
	return func(context *T) error {
		into.Set(reflect.ValueOf(context))
		return nil
	}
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
