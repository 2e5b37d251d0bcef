package search_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/testseed"
	"pogod/queue"
	"pogod/queue/search"
)

// reasons asks until the count is complete. Enough time passes for the tally to work.
func (n *searchNode) reasons(name, job string) search.Reasons {
	n.T.Helper()
	for range 1000 {
		n.clock.Advance(time.Minute)
		r, err := n.Reasons(context.Background(), search.Query{Queue: name, Filter: queue.Filter{Name: job}})
		if n.OK(err); r.Complete {
			return r
		}
	}
	n.T.Fatalf("the count does not end")
	return search.Reasons{}
}

func TestReasonsOfJobsWithoutAName(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	n.add("x", queue.IsFailed, "a", "of a named job", command.Options{Name: "Mail"})
	n.addFailed("x", "b", "of one without")

	all := n.reasons("", "")
	r, err := n.Reasons(t.Context(), search.Query{Unnamed: true})
	if n.OK(err); len(all.Groups) != 2 || len(r.Groups) != 1 || r.Groups[0].Line != "of one without" {
		t.Errorf("all: %+v; without a name: %+v", all, r)
	}
}

// Jobs fail, and are trimmed, deleted and retried, also while a count goes on.
func TestReasonsFollowTheFailedJobs(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{MaxFailed: 9})
	random := testseed.Rand(2)
	pick := func(from ...string) string { return from[random.IntN(len(from))] }

	for round := range 16 {
		for range 8 {
			name := pick("x", "y")
			n.add(name, queue.IsFailed, "job", pick("red", "green", "blue"), command.Options{Name: pick("A", "B")})
			if failed := n.Failed(name, 99); random.IntN(3) == 0 {
				op := []command.Op{command.ForgetFailed, command.RetryFailed}[random.IntN(2)]
				n.Apply(&command.Command{Op: op, Queue: name, Job: failed[random.IntN(len(failed))].ID})
				n.settleReady(command.Command{Op: command.Ack}, name)
			}
			n.Tick(n.Now)
			_, err := n.Reasons(t.Context(), search.Query{})
			n.OK(err)
		}
		if round == 10 {
			n.Apply(&command.Command{Op: command.PurgeFailed, Queue: "x"})
		}

		name, job := pick("", "x", "y"), pick("", "A")
		wanted := map[string]search.Reason{}
		for _, of := range []string{"x", "y"} {
			for _, j := range n.Failed(of, 99) {
				if g := wanted[j.Reason]; (name == "" || name == of) && (job == "" || job == j.Name()) {
					if g.Count == 0 || j.EndedAt < g.Oldest {
						g.Oldest = j.EndedAt
					}
					g.Line, g.Count, g.Newest = j.Reason, g.Count+1, max(g.Newest, j.EndedAt)
					g.Label = j.Reason
					wanted[j.Reason] = g
				}
			}
		}

		got := n.reasons(name, job).Groups
		for _, g := range got {
			if g.Key = ""; g != wanted[g.Line] || len(got) != len(wanted) {
				t.Fatalf("round %d, %q %q: %+v, not %+v", round, name, job, got, wanted)
			}
		}
		if len(got) == 0 && len(wanted) > 0 {
			t.Fatalf("round %d: none of %+v", round, wanted)
		}
	}
}

func TestReasonsAreSharedButShowADeletionAtOnce(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	n.clock.step = 0
	check := func(what string, jobs uint64, views int) {
		t.Helper()
		r, err := n.Reasons(t.Context(), search.Query{})
		if err != nil || r.Groups[0].Count != jobs || n.views != views {
			t.Errorf("%s: %+v after %d views: %v", what, r, n.views, err)
		}
	}

	first := n.addFailed("x", "job", "boom")
	check("the first count", 1, 1)
	n.clock.Advance(time.Hour)
	check("no change", 1, 1)
	n.addFailed("x", "job", "boom")
	check("a failure", 2, 2)
	n.addFailed("x", "job", "boom")
	n.addFailed("x", "job", "boom")
	check("more within a second", 2, 2)
	n.Apply(&command.Command{Op: command.ForgetFailed, Queue: "x", Job: first})
	check("a deletion", 3, 3)
}

func TestReasonsKeepToTheirShareOfTheTime(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	n.reasons("", "")

	// Each slice now takes more than all savings.
	n.clock.step = 3 * time.Second
	for range 5 {
		n.addFailed("x", "job", "boom")
		if r, err := n.Reasons(t.Context(), search.Query{}); err != nil || r.Complete || n.views != 1 {
			t.Fatalf("%+v after %d views: %v", r, n.views, err)
		}
	}

	n.clock.step = 0
	if r := n.reasons("", ""); r.Groups[0].Count != 5 {
		t.Errorf("%+v", r)
	}
}

func TestReasonsBeyondTheLargestAreOther(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	n.clock.step = 0
	for i := range 203 {
		n.addFailed("x", "job", strings.Repeat("x", i+1))
	}
	if r := n.reasons("", ""); len(r.Groups) != 200 || r.Other != 3 {
		t.Error(len(r.Groups), r.Other)
	}
}

// The dashboard asks without dead letters, so that answer must be shared as the one for all jobs is.
func TestReasonsOfAllQueuesAreGroupedOnce(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	n.addFailed("x", "a", "declined")
	n.reasons("", "")

	groups := func(deadLetter search.Trait) []search.Reason {
		r, err := n.Reasons(t.Context(), search.Query{DeadLetter: deadLetter})
		n.OK(err)
		return r.Groups
	}
	if first, again := groups(search.Without), groups(search.Without); &first[0] != &again[0] {
		t.Error("the reasons were grouped again")
	}
	if got := groups(search.With); len(got) > 0 {
		t.Errorf("dead letters have the reasons %+v", got)
	}

	n.addFailed("x", "b", "timed out")
	n.reasons("", "")
	if got := groups(search.Without); len(got) != 2 {
		t.Errorf("after another failure, the reasons are %+v", got)
	}
}
