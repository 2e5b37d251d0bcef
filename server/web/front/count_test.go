package front

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/link"
	"pogod/phpext/relay"
	"pogod/server/web/traffic"
)

// failLate is a script that fails once its client has gone.
func failLate(w http.ResponseWriter, r *http.Request) {
	mark(r.URL.Query().Get("mark"), "runs")
	w.WriteHeader(http.StatusInternalServerError)
	for marks(r.URL.Query().Get("mark")) < 2 {
		time.Sleep(time.Millisecond)
	}
	_ = http.NewResponseController(w).Flush()
	awaitGone(r, within)
	w.(*described).outcome = relay.Outcome{Route: "/late/{id}", Error: "too late"}
}

// counted waits until the node has so many pages, and returns the routes and the errors, sorted.
func (r *running) counted(pages uint64) (lines []string) {
	r.t.Helper()
	var survey traffic.Survey
	for survey.List().Total.Requests < pages {
		select {
		case t := <-r.node.tallies:
			survey = append(survey, traffic.Reply{Answer: &traffic.Answer{Table: t.Table, Errors: t.Errors}})
		case <-time.After(within):
			r.t.Fatalf("the node has %+v", survey.List())
		}
	}

	list := survey.List()
	for _, route := range list.Routes {
		lines = append(lines, fmt.Sprintf("%s %d/%d", route.Pattern, route.Failed, route.Requests))
	}
	for _, e := range list.Errors {
		lines = append(lines, fmt.Sprintf("%s: %d %.24s", e.Pattern, e.Status, e.Message))
	}
	slices.Sort(lines)
	return lines
}

func withTallies(spec *link.WebSpec) { spec.Tallies = true }

func TestEachPageIsCountedOnce(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 1), withTallies)
	c := newClient(t, false)
	for _, path := range []string{"/hello?token=1", "/hello", "/nothing/here"} {
		get(t, c, r.url+path)
	}

	runs := filepath.Join(t.TempDir(), "runs")
	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	answered := make(chan bool, 1)
	go func() { // ended by leave
		late, _ := http.NewRequestWithContext(ctx, "GET", r.url+"/late?mark="+runs, nil)
		answer, err := c.Do(late)
		if err == nil {
			_ = answer.Body.Close()
		}
		answered <- err == nil
	}()
	waitFor(t, "the script runs", func() bool { return marks(runs) > 0 })
	leave()
	if <-answered {
		t.Fatal("the client was to leave, but got an answer")
	}
	mark(runs, "gone")
	get(t, c, r.url+"/crash")

	want := []string{
		"(not found) 0/1", "/crash 1/1", "/crash: 502 The PHP process has cras", "/hello 0/2",
		"/late/{id} 1/1", "/late/{id}: 500 too late",
	}
	if got := r.counted(5); !slices.Equal(got, want) {
		t.Error(strings.Join(got, "\n"))
	}
}

func TestAFrontThatLeavesSendsItsLastTally(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 0), withTallies)
	_ = r.control.Send(link.Request(nil, link.Down).String("why"))
	get(t, newClient(t, false), r.url+"/cart/7")

	_ = r.control.Send(link.Request(nil, link.Retire))
	_ = r.control.Send(link.Request(nil, link.Hurry))
	r.gone()
	if got := r.counted(1); !slices.Equal(got, []string{"/cart/* 1/1", "/cart/*: 503 No PHP process can start"}) {
		t.Error(got)
	}
}
