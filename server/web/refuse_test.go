package web

import (
	"net/http/httptest"
	"testing"
)

func TestRepeatedHeaders(t *testing.T) {
	t.Parallel()
	h := site(t)
	for name, want := range map[string]int{"Authorization": 400, "If-Range": 400, "Accept": 200} {
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", "/", nil)
		r.Header[name] = []string{"a", "b"}
		if h.ServeHTTP(w, r); w.Code != want {
			t.Errorf("%s: %d", name, w.Code)
		}
	}
}
