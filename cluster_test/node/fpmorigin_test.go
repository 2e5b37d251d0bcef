//go:build php && pages

package node_test

import (
	"net/http"
	"path/filepath"
	"slices"
	"testing"
)

// php-fpm knows only the script as the request's URI, and has the one that was asked for in a variable.
func TestFPMOrigins(t *testing.T) {
	needFPM(t)
	s, app := originSite(t, "")
	t.Setenv("POGOD_SOCKET", s.Socket())
	t.Setenv("E2E_PACKAGE", filepath.Join(app, "../../../php/src"))

	for name, settings := range map[string][][2]string{
		"extension": {{"extension", filepath.Join(filepath.Dir(s.Bin), "pogo.so")}},
		"http":      nil,
	} {
		usual := pageSettings
		pageSettings = slices.Concat(usual, settings)
		nginx := startNginx(t, *fpmRoot, app, "nginx.conf")
		pageSettings = usual

		res, err := s.client.Post("http://"+nginx.address+"/orders/12?payload="+name, "text/plain", http.NoBody)
		if err != nil {
			t.Fatal(err)
		}
		res.Body.Close()
		s.wantOrigin(t, name, "page POST /orders/12")
	}
}
