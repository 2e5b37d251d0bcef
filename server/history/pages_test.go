package history

import (
	"errors"
	"fmt"
	"os"
	"testing"
	"time"

	"pogod/server/web/traffic"
)

// pages hands the node a tally of pages of one route.
func (n *node) pages(t *testing.T, generation uint64, route string, status, count int) {
	t.Helper()
	var c traffic.Counter
	for range count {
		page := traffic.Page{Method: "GET", Named: route, Status: status, Error: "why"}
		c.Count(&page, generation, time.Millisecond)
	}
	if err := n.Pages.Add(c.Take()[0]); err != nil {
		t.Fatal(err)
	}
}

// survey asks as a peer does.
func survey(t *testing.T, h *History, q traffic.Question) traffic.Survey {
	t.Helper()
	encoded, err := h.Pages.AnswerPeer(q.Encode())
	if err != nil {
		t.Fatal(err)
	}
	a, err := traffic.DecodeAnswer(encoded)
	if err != nil {
		t.Fatal(err)
	}
	return traffic.Survey{{Answer: a}}
}

// requireList compares the routes, each with its failed and all pages, and the number of errors.
func requireList(t *testing.T, h *History, q traffic.Question, want string) {
	t.Helper()
	list, got := survey(t, h, q).List(), ""
	for _, r := range list.Routes {
		got += fmt.Sprintf("%s %d/%d, ", r.Pattern, r.Failed, r.Requests)
	}
	if got += fmt.Sprint(len(list.Errors), " errors"); got != want {
		t.Errorf("%+v: %s, want %s", q, got, want)
	}
}

// newPagesNode has the clock of a front, which dates the errors.
func newPagesNode() *node {
	n := newNode()
	n.clock.Advance(time.Since(noon))
	return n
}

func TestSinceReloadGoesByGeneration(t *testing.T) {
	t.Parallel()
	n := newPagesNode()
	sinceReload := traffic.Question{Form: traffic.SinceReload}
	n.pages(t, 0, "/early", 503, 1)
	n.pages(t, 1, "/old", 500, 2)
	requireList(t, n.History, sinceReload, "/old 2/2, /early 1/1, 3 errors")

	// All this happens in one step of the history.
	n.pages(t, 3, "/new", 500, 1)
	n.Pages.Reloaded(3)
	n.pages(t, 1, "/old", 500, 2)
	n.pages(t, 3, "/new", 200, 4)
	requireList(t, n.History, sinceReload, "/new 1/5, 1 errors")

	recent := survey(t, n.History, traffic.Question{Form: traffic.InBrief, Seconds: 300}).Recent(300)
	if recent.Requests != 10 || recent.Failed != 6 || recent.Failing != 1 || recent.Worst.Pattern != "/new" {
		t.Errorf("%+v", recent)
	}

	// A generation that replaces a lost parent is no reload.
	n.pages(t, 4, "/new", 500, 1)
	requireList(t, n.History, sinceReload, "/new 2/6, 2 errors")

	n.clock.Advance(6 * time.Minute)
	recent = survey(t, n.History, traffic.Question{Form: traffic.InBrief, Seconds: 300}).Recent(300)
	if recent.Failed != 0 || recent.Failing != 0 || recent.FailedSinceReload != 2 || recent.Worst != nil {
		t.Errorf("later: %+v", recent)
	}

	n.Pages.Reloaded(5)
	requireList(t, n.History, sinceReload, "0 errors")
}

// The watcher of notices asks every few seconds.
func TestQuestionsDoNotKeepANewRouteOut(t *testing.T) {
	t.Parallel()
	n := newPagesNode()
	for i := range traffic.MaxNamed {
		n.pages(t, 1, fmt.Sprint("/steady/", i), 200, 15)
	}

	var recent traffic.RecentPages
	for range 3 {
		n.pages(t, 1, "/new", 500, 1)
		recent = survey(t, n.History, traffic.Question{Form: traffic.InBrief, Seconds: 300}).Recent(300)
	}
	if recent.Worst == nil || recent.Worst.Pattern != "/new" {
		t.Errorf("%+v", recent)
	}
	requireList(t, n.History, traffic.Question{Form: traffic.SinceReload, Pattern: "/new"}, "/new 3/3, 3 errors")
}

func TestMembersShareABriefAnswerUntilItChanges(t *testing.T) {
	t.Parallel()
	n := newPagesNode()
	q := traffic.Question{Form: traffic.InBrief, Seconds: 300}
	n.pages(t, 1, "/a", 500, 1)

	first, _ := n.Pages.AnswerPeer(q.Encode())
	if second, _ := n.Pages.AnswerPeer(q.Encode()); &first[0] != &second[0] {
		t.Error("the steps were added up twice")
	}

	n.pages(t, 1, "/a", 500, 1)
	if recent := survey(t, n.History, q).Recent(q.Seconds); recent.Failing != 2 {
		t.Errorf("after a tally: %+v", recent)
	}
	n.Pages.Reloaded(2)
	if recent := survey(t, n.History, q).Recent(q.Seconds); recent.Failing != 0 {
		t.Errorf("after a reload: %+v", recent)
	}
}

func TestPagesOverTimeAndARestart(t *testing.T) {
	t.Parallel()
	n, dir := newPagesNode(), openDir(t)
	if size, err := n.Pages.Save(dir); size != 0 || err != nil {
		t.Errorf("without pages: %d bytes, %v", size, err)
	}

	n.pages(t, 1, "/a", 500, 3)
	n.clock.Advance(2 * time.Hour)
	n.pages(t, 1, "/b", 200, 2)
	n.clock.Advance(finestStep * time.Second)
	n.Pages.Sample()
	if _, err := n.Pages.Save(dir); err != nil {
		t.Fatal(err)
	}

	h := New(n.clock)
	if err := h.LoadPages(dir); err != nil {
		t.Fatal(err)
	}
	requireList(t, h, traffic.Question{Seconds: 3600}, "/b 0/2, 0 errors")
	requireList(t, h, traffic.Question{Seconds: 3 * 3600}, "/a 3/3, /b 0/2, 3 errors")
	requireList(t, h, traffic.Question{Seconds: 1 << 60, Pattern: "/b"}, "/b 0/2, 0 errors")
	requireList(t, h, traffic.Question{Form: traffic.SinceReload}, "0 errors")

	steps := survey(t, h, traffic.Question{Form: traffic.ByStep, Seconds: Hour.Seconds()}).Plot().Requests
	if len(steps) != 360 || steps[357] != nil || *steps[358] != 2 || *steps[359] != 0 {
		t.Errorf("%d steps, ending with %v", len(steps), steps[len(steps)-3:])
	}

	n.clock.Advance(8 * 24 * time.Hour)
	requireList(t, h, traffic.Question{Seconds: Week.Seconds()}, "0 errors")

	saved, err := os.ReadFile(dir.File(pagesFile))
	if err := errors.Join(err, os.WriteFile(dir.File(pagesFile), saved[:len(saved)-1], 0o600)); err != nil {
		t.Fatal(err)
	}
	if err := New(n.clock).LoadPages(dir); !errors.Is(err, ErrDamaged) {
		t.Errorf("a file that was cut: %v", err)
	}
}
