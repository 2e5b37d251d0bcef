package cli

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/queue"
	"pogod/server/history"
)

// recorded is a fake node with a real history.
type recorded struct {
	source
	history *history.History
}

func (r recorded) JobHistory() *history.History { return r.history }

func TestHistoryAndNames(t *testing.T) {
	t.Parallel()
	c := clock.NewFake(time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC))
	h := history.New(c)
	for i, jobs := range []int{7, 0, 2} {
		c.Advance(time.Minute)
		h.BeginEntry(uint64(i+1), c.Now().UnixMilli(), 0)
		for range jobs {
			h.Started(queue.Observed{Queue: "mail", Name: "Send\x1b"}, 12, 0)
			h.Ended(queue.Observed{Queue: "mail", Name: "Send\x1b"}, queue.Acked, 2540)
		}
		h.Failed(queue.Observed{Queue: "video"})
		h.EndEntry()
		h.Sample([]queue.Backlog{{Queue: "mail", Ready: uint64(jobs)}})
	}
	address := serveOpen(t, recorded{history: h}, nil).Addr().String()

	for args, wants := range map[string][]string{
		"history": {
			"since 2026-03-02T11:03:10Z, 1m a character", "completed 9 " + strings.Repeat("·", 57) + "█▁▃",
			"most ready 7", "worst run p95 2.5s",
		},
		"history --queue video --range 7d": {"3h a character", "completed 0", "failed 3"},
		"history --name Nothing":           {"no history"},
		"history --json":                   {`"step":10,`},
		"history --queue a --name b":       {"not both"},
		"history --range month":            {"hour, day or week"},
		"names":                            {" 0 9 0 0 12ms 12ms 2.5s 2.5s", "(no name, in video) 0 0 3 0 - - - -"},
		"names --queues --limit 1":         {"QUEUE PUSHED", "mail 0 9", "(other) 0 0 3", "(total) 0 9 3"},
		"names --limit 0":                  {"at least 1"},
	} {
		_, out, errs := run(Deps{}, append(strings.Fields(args), "--admin", address)...)
		for _, want := range wants {
			if said := strings.Join(strings.Fields(out+errs), " "); !strings.Contains(said, want) ||
				strings.Contains(said, "\x1b") {
				t.Errorf("%s lacks %q:\n%s%s", args, want, out, errs)
			}
		}
	}
}
