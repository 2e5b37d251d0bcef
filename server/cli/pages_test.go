package cli

import (
	"context"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/server/history"
	"pogod/server/web/traffic"
)

func (r recorded) SurveyPages(_ context.Context, q traffic.Question) traffic.Survey {
	return traffic.Survey{{Node: "ant", Answer: r.history.Pages.Answer(q)}, {Node: "bee", Why: "it is down"}}
}

func TestPages(t *testing.T) {
	t.Parallel()
	var c traffic.Counter
	c.Count(&traffic.Page{Method: "GET", Path: "/old/1", Status: 200}, 1, 200*time.Microsecond)
	failed := traffic.Page{Method: "POST", Named: "/pay\u202e", Status: 500, Error: "no\x1bbank"}
	c.Count(&failed, 2, 12*time.Millisecond)
	h := history.New(clock.System())
	for _, tally := range c.Take() {
		if err := h.Pages.Add(tally); err != nil {
			t.Fatal(err)
		}
	}
	h.Pages.Reloaded(2)
	address := serveOpen(t, recorded{history: h}, nil).Addr().String()

	for _, copied := range []string{"GET /old/* ~", "/old/*"} {
		_, out, errs := run(Deps{}, "pages", "--route", copied, "--admin", address)
		if !strings.Contains(out, "GET /old") {
			t.Errorf("%s: %s%s", copied, out, errs)
		}
	}

	for args, wants := range map[string][]string{
		"pages": {
			"the pages of node bee are missing: it is down", "POST /pay\uFFFD 1 1 12ms 12ms GET /old/* ~ 1 0 <1ms <1ms",
			"ant POST /pay\uFFFD 500 no bank",
		},
		"pages --since reload":        {"12ms 12ms all since"},
		"pages --limit 1":             {"--limit hides 1 route"},
		"pages --route /none":         {"no page since"},
		"pages --json":                {`"total":{"requests":2,"failed":1,`},
		"pages --since soon":          {"--since must be"},
		"pages --route=":              {"must not be empty"},
		"pages --limit 0":             {"at least 1"},
		"history --pages":             {"node bee are missing", "requests 2 ·", "failed 1 ·", "worst p95"},
		"history --route /old/*":      {"requests 1 ·", "failed 0 ·"},
		"history --pages --queue low": {"do not go with"},
	} {
		_, out, errs := run(Deps{}, append(strings.Fields(args), "--admin", address)...)
		for _, want := range wants {
			if !strings.Contains(strings.Join(strings.Fields(out+errs), " "), want) {
				t.Errorf("%s lacks %q:\n%s%s", args, want, out, errs)
			}
		}
	}
}
