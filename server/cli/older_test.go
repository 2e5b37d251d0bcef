package cli

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"pogod/server/api"
)

// refusingNode refuses every request, except that it shows its version if it has one.
func refusingNode(version string, status int, detail string) *httptest.Server {
	return httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/status" && version != "" {
			_ = json.NewEncoder(w).Encode(api.Status{Build: api.ReadBuild(version, false)})
			return
		}
		http.Error(w, `{"detail":"`+detail+`"}`, status)
	}))
}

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
		node := refusingNode(c.version, http.StatusNotFound, c.detail)
		code, _, errs := run(Deps{Version: own}, "queue", "groups", "mail", "--admin", node.URL+c.path)
		node.Close()
		if code != ExitFailed || !strings.Contains(errs, c.want) {
			t.Errorf("%+v: %d %s", c, code, errs)
		}
	}
}

func TestARefusedValueCallsANodeOlderOnlyIfThatIsKnown(t *testing.T) {
	t.Parallel()
	const detail = "limit must be at most 10"
	for _, c := range []struct {
		node, own string
		older     bool
	}{
		{"0.9.0", "0.10.0", true},
		{"0.11.0", "0.10.0", false},
		{"dev", "0.10.0", false},
		{"0.9.0", "dev", false},
		{"", "0.10.0", false},
	} {
		node := refusingNode(c.node, http.StatusBadRequest, detail)
		code, _, errs := run(Deps{Version: c.own}, "queue", "groups", "mail", "--admin", node.URL)
		node.Close()
		if code == 0 || !strings.Contains(errs, detail) || strings.Contains(errs, "older") != c.older {
			t.Errorf("%+v: %d %s", c, code, errs)
		}
	}
}
