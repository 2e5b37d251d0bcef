package web

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestOnlyForDomains(t *testing.T) {
	t.Parallel()
	h := OnlyFor([]string{"shop.test"}, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	ctx := context.WithValue(t.Context(), http.LocalAddrContextKey, &net.TCPAddr{IP: net.ParseIP("192.0.2.1")})

	for status, hosts := range map[int][]string{
		http.StatusOK: {"shop.test", "Shop.Test.:8443", "192.0.2.1", "10.0.0.7:443", "[::1]:443", "localhost", ""},
		http.StatusMisdirectedRequest: {
			"other.test", "www.shop.test", "shop.test:other.test", "192.0.2.2", "[::1%.other.test]",
		},
	} {
		for _, host := range hosts {
			w, r := httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, http.MethodGet, "/", nil)
			r.Host = host
			if h.ServeHTTP(w, r); w.Code != status {
				t.Errorf("%q: %d, want %d", host, w.Code, status)
			}
		}
	}
}
