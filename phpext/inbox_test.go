//go:build php

package phpext

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
	"unsafe"

	"github.com/dunglas/frankenphp"
)

// PHP does not run in this process, so the thread is only memory. The tests with hosts show that PHP gets its pages.
func TestInboxRefusesWhatFrankenPHPRefuses(t *testing.T) {
	phpThreads = []unsafe.Pointer{unsafe.Pointer(new([256]unsafe.Pointer))}
	defer func() { phpThreads = nil }()
	in := newInbox(0, new(frankenphp.Server))

	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, "/index.php", nil)
	r.Header.Set("Content-Length", "-1")
	err := in.put(w, r)
	if !errors.As(err, new(frankenphp.ErrRejected)) || w.Code != http.StatusBadRequest || in.requests.Len() != 0 {
		t.Errorf("%v, status %d, %d requests for PHP", err, w.Code, in.requests.Len())
	}

	r.Header.Del("Content-Length")
	if err := in.put(httptest.NewRecorder(), r); err != nil || in.requests.Len() != 1 {
		t.Errorf("%v, %d requests for PHP", err, in.requests.Len())
	}
}
