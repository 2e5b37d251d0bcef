package cli

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"pogod/server/api"
)

func TestOnlyAnOlderNodeIsCalledSo(t *testing.T) {
	t.Parallel()
	const own, noRoute = "0.10.0+2027.gabc", "there is nothing at this path"
	for _, c := range []struct {
		version      string // "": the node shows no status
		path         string // of --admin
		detail, want string
	}{
		{"0.9.0", "", noRoute, "(pogod 0.9.0) is older than this command (pogod " + own + ")"},
		{"0.10.0", "", noRoute, "is older"},
		{"", "", noRoute, "seems older"},
		{own, "", noRoute, "answers 404"},
		{"0.10.0+2028.gabc", "", noRoute, "answers 404"},
		{"0.9.0", "", "no such queue", "answers 404"},
		{own, "/mistyped", noRoute, "answers 404"},
	} {
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/status" && c.version != "" {
				_ = json.NewEncoder(w).Encode(api.Status{Build: api.ReadBuild(c.version, false)})
				return
			}
			http.Error(w, `{"detail":"`+c.detail+`"}`, http.StatusNotFound)
		}))
		code, _, errs := run(Deps{Version: own}, "queue", "groups", "mail", "--admin", node.URL+c.path)
		node.Close()
		if code != ExitFailed || !strings.Contains(errs, c.want) {
			t.Errorf("%+v: %d %s", c, code, errs)
		}
	}
}
