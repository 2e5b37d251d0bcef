package cli

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// One node is reloaded after the other, and none behind the first that fails.
func TestReloadOfAllNodes(t *testing.T) {
	t.Parallel()
	var asked []string
	broken := ""
	h := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			fmt.Fprint(w, `{"members":[{"id":"a","address":"n1:1","self":true,"up":true},{"id":"b",`+
				`"address":"n2:1"},{"id":"c","address":"n3:1","up":true},{"id":"d","address":"n4:1","up":true}]}`)
			return
		}
		node := r.URL.Query().Get("node")
		asked = append(asked, node)
		if node == broken {
			w.WriteHeader(http.StatusServiceUnavailable)
			fmt.Fprint(w, `{"detail":"PHP Parse error"}`)
			return
		}
		fmt.Fprint(w, `{"reloaded":true}`)
	}))
	defer h.Close()
	reload := func(more ...string) (code int, out, errs string) {
		asked = nil
		return run(Deps{}, append([]string{"php", "reload", "--all", "--admin", h.URL}, more...)...)
	}
	broken = "none"
	code, out, errs := reload()
	if code != 0 ||
		out != "node a at n1:1 reloaded in 0s\nnode c at n3:1 reloaded in 0s\nnode d at n4:1 reloaded in 0s\n" ||
		errs != "pogod: node b is down, and was skipped\n" || strings.Join(asked, ",") != ",c,d" {
		t.Errorf("%d %q %q, asked: %q", code, out, errs, asked)
	}
	broken = "c"
	code, out, errs = reload()
	if code != ExitFailed || out != "node a at n1:1 reloaded in 0s\n" ||
		!strings.Contains(errs, "node c was not reloaded, and the 1 after it were not tried: ") ||
		!strings.Contains(errs, "PHP Parse error") || len(asked) != 2 {
		t.Errorf("%d %q %q, asked: %q", code, out, errs, asked)
	}
	code, out, _ = reload("--json")
	if code != ExitFailed || !strings.HasPrefix(out, `{"nodes":[{"node":"a","reloaded":true},{"node":"b",`+
		`"reloaded":false,"error":"it is down"},{"node":"c","reloaded":false,"error":"`) {
		t.Errorf("%d %q", code, out)
	}
}
