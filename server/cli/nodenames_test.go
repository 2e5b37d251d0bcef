package cli

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestNodesAreShownWithTheirNames(t *testing.T) {
	t.Parallel()
	h := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `{"members":[{"id":"a1","name":"berlin"}], "schedule":"report", "runs":[{"node":"a1"}],
			"id":"1-2", "reserved_by":"a1", "history":[{"node":"a1"},{"node":"gone"}]}`)
	}))
	defer h.Close()

	for command, want := range map[string]int{"queue show mail 1-2": 2, "cron history report": 1} {
		_, out, errs := run(Deps{}, append(strings.Fields(command), "--admin", h.URL)...)
		if strings.Count(out, "berlin a1") != want {
			t.Errorf("%s: %s%s", command, out, errs)
		}
	}
}
