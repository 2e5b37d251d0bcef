package admin

import (
	"context"
	"io"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/server/api"
	"pogod/server/history"
	"pogod/server/web/traffic"
)

// countPages gives a history a page of an old generation, and one of the present.
func countPages(h *history.History) {
	var c traffic.Counter
	c.Count(&traffic.Page{Method: "GET", Path: "/old/1", Status: 502}, 1, time.Second)
	c.Count(&traffic.Page{Method: "GET", Named: `/"new"\`, Status: 500, Error: "a secret"}, 2, 7*time.Millisecond)
	for _, tally := range c.Take() {
		_ = h.Pages.Add(tally) // it is well-formed
	}
	h.Pages.Reloaded(2)
}

func (*fake) JobHistory() *history.History { return history.New(clock.System()) }

func (c *complete) SurveyPages(_ context.Context, q traffic.Question) traffic.Survey {
	all := traffic.Survey{{Node: "ant", Answer: c.JobHistory().Pages.Answer(q)}}
	if c.full {
		all = append(all, traffic.Reply{Node: "bee", Why: "it cannot be reached"})
	}
	return all
}

func (c *complete) PagesWithin(ctx context.Context, last time.Duration) traffic.RecentPages {
	q := traffic.Question{Form: traffic.InBrief, Seconds: int64(last.Seconds())}
	return c.SurveyPages(ctx, q).Recent(q.Seconds)
}

func TestPagesParameters(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(true, nil), io.Discard)
	for path, want := range map[string]string{
		api.GetPages.Path:                        `"total":{"requests":2,"failed":2,`,
		api.GetPages.Path + "?since=Reload":      `"total":{"requests":1,"failed":1,"p50":0.007,`,
		api.GetPages.Path + "?since=30d":         `"message":"a secret"`,
		api.GetPages.Path + "?route=/old/*":      `"routes":[{"method":"GET","route":"/old/*","guessed":true,"requests":1,`,
		api.GetPages.Path + "?route=/none":       `"routes":[],"other":null,"errors":[],`,
		api.GetPages.Path + "?sinse=1h":          `"detail":"unknown parameter`,
		api.GetPages.Path + "?route=":            `"detail":"route must not be empty`,
		api.GetPageHistory.Path + "?since=1h":    `"detail":"unknown parameter`,
		api.GetPages.Path + "?since=yesterday":   `"detail":"since must be`,
		api.GetPages.Path + "?since=2999-01-01":  `"detail":"since must be`,
		api.GetPageHistory.Path + "?range=day":   `"missing":[{"node":"bee",`,
		api.GetPageHistory.Path + "?range=month": `"detail":"range must be`,
		api.GetOverview.Path:                     `"failing":1,"worst":{"method":"GET","route":"/\"new`,
	} {
		r, body := send(t, s, request("GET", path, headers[api.RoleRead], ""))
		if !strings.Contains(body, want) || (r.StatusCode == 400) != strings.Contains(want, "detail") {
			t.Errorf("%s: %d %.600s", path, r.StatusCode, body)
		}
	}
}

func TestMetricsOfPagesHaveNoMessageAndNoPath(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(true, nil), io.Discard)
	_, body := send(t, s, request("GET", "/metrics", headers[api.RoleRead], ""))
	for _, want := range []string{
		`pogod_page_failures_total{method="GET",route="/\"new\"\\"} 1`,
		`pogod_page_requests_total{method="GET",route="(unnamed)"} 1`,
		`pogod_page_seconds_bucket{method="GET",route="(unnamed)",le="0.5"} 0`,
		`pogod_page_seconds_bucket{method="GET",route="(unnamed)",le="1"} 1`,
	} {
		if !strings.Contains(body, want+"\n") {
			t.Errorf("there is no %s", want)
		}
	}
	if strings.Contains(body, "a secret") || strings.Contains(body, "/old") {
		t.Error(body)
	}
}
