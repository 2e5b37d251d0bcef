package pages

import (
	"testing"
	"time"

	"pogod/server/config"
	"pogod/workers/hosts"
)

func TestPagesThatHang(t *testing.T) {
	t.Parallel()
	var pages hosts.PageStatus
	cfg := &config.Config{Web: config.Web{Enabled: true}}
	s := New(Config{
		HasPHP: true, Hosts: func() hosts.PageStatus { return pages }, Current: func() *config.Config { return cfg },
	})

	now := time.Unix(1000, 0)
	for _, step := range []struct {
		why   string
		pages hosts.PageStatus
		hangs bool
	}{
		{"slow pages, for which nobody waits", hosts.PageStatus{Ready: 2, Busy: 2, Requests: 2}, false},
		{"a request waits", hosts.PageStatus{Ready: 2, Busy: 2, Requests: 2, Waiting: 1}, true},
		{"it has given up", hosts.PageStatus{Ready: 2, Busy: 2, Requests: 2}, true},
		{"a process is free", hosts.PageStatus{Ready: 2, Busy: 1, Requests: 2}, false},
	} {
		pages = step.pages
		for range 15 {
			now = now.Add(time.Second)
			s.Check(t.Context(), now)
		}
		if got := s.Problems(); (len(got) > 0) != step.hangs {
			t.Errorf("%s: %+v", step.why, got)
		}
	}

	pages = hosts.PageStatus{Ready: 2, Busy: 2, Waiting: 50}
	for range 15 {
		now, pages.Requests = now.Add(time.Second), pages.Requests+1
		if s.Check(t.Context(), now); len(s.Problems()) > 0 {
			t.Fatal("pages that are only overloaded hang")
		}
	}
}
