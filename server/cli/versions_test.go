package cli

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
)

func TestARefusalNamesVersionsThatDiffer(t *testing.T) {
	t.Parallel()
	for version, want := range map[string]string{
		"0.7.0": "answers 404: no (the node runs pogod 0.7.0, and this command is pogod 0.8.0)\n",
		"0.8.0": "answers 404: no\n",
		"":      "answers 404: no\n", // it refuses the status too
	} {
		n := newScriptedNode(t, func(r *http.Request) (int, string) {
			if r.URL.Path == "/status" && version != "" {
				return http.StatusOK, fmt.Sprintf(`{"build":{"version":%q}}`, version)
			}
			return http.StatusNotFound, `{"detail":"no"}`
		})
		code, _, errs := run(Deps{Version: "0.8.0"}, "queue", "groups", "mail", "--admin", n.address)
		if code != ExitFailed || !strings.HasSuffix(errs, want) {
			t.Errorf("%q: %d %s", version, code, errs)
		}
	}
}
