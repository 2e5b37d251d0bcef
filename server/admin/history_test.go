package admin

import (
	"io"
	"strings"
	"testing"

	"pogod/internal/clock"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/history"
)

func (c *complete) JobHistory() *history.History {
	h := history.New(clock.System())
	if c.full && h.BeginEntry(1, 1e12, 0) {
		for _, name := range []string{"Send", "Send", ""} {
			h.Started(queue.Observed{Queue: "mail", Name: name}, 1, 0)
			h.Ended(queue.Observed{Queue: "mail", Name: name}, queue.Acked, 1)
		}
		h.EndEntry()
		h.Sample(nil)
		h.SampleProcesses([]history.Usage{{Host: "pages", Processes: 4, Busy: 1}})
		h.Mark(history.Reload)
		countPages(h)
	}
	return h
}

func TestHistoryParameters(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(true, nil), io.Discard)
	for query, want := range map[string]string{
		"":                                  `null,3],"failed"`,
		"?name=Send&range=Week":             `null,2],"failed"`,
		"?queue=mail&unnamed=1":             `null,1],"failed"`,
		"?queue=none":                       `"tracked":false`,
		"?queue=schedule/nightly":           `"tracked":false`,
		"?range=24h&pretty":                 `"step": 600,`,
		"/names?limit=1":                    `"other":{"name":"","queue":"","pushed":0,"done":1,`,
		"/queues?limit=1000":                `"rows":[{"name":"","queue":"mail","pushed":0,"done":3,`,
		"/processes?range=day":              `null,4],"busy"`,
		"?range=month":                      `"detail":"range must be hour, day or week`,
		"?unnamed=1":                        `"detail":"unnamed selects`,
		"?queue=a%00b":                      `"detail":"queue must be`,
		"?name=" + strings.Repeat("n", 257): `"detail":"name must be`,
		"/names?limit=0":                    `"detail":"limit must be`,
	} {
		r, body := send(t, s, request("GET", api.GetHistory.Path+query, headers[api.RoleRead], ""))
		if !strings.Contains(body, want) || (r.StatusCode == 400) != strings.Contains(want, "detail") {
			t.Errorf("%s: %d %.300s", query, r.StatusCode, body)
		}
	}
}
