package admin

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"pogod/server/watch/history"
	"pogod/server/web/traffic"
)

// The paths of the cluster's pages.
const (
	PagesPath        = "/api/v1/pages"
	HistoryPagesPath = HistoryPath + "/pages"
)

// RecentPagesWithin is how far the overview and doctor look back for pages.
const RecentPagesWithin = 5 * time.Minute

// Pages is the part of Service that asks all members about their pages. It needs no leader, and waits for a second at
// most.
type Pages interface {
	SurveyPages(ctx context.Context, q traffic.Question) traffic.Survey
	PagesWithin(ctx context.Context, last time.Duration) traffic.RecentPages
}

// PageHistory is the answer of HistoryPagesPath.
type PageHistory struct {
	traffic.PagePlot
	Marks []history.Mark `json:"marks"` // of the node that answers
}

// pageViews answers the routes of pages.
type pageViews struct{ *Server }

func (s pageViews) routes() []route {
	return []route{
		{"GET", PagesPath, readers, statusTimeout, s.list},
		{"GET", HistoryPagesPath, readers, statusTimeout, s.plot},
	}
}

func (s pageViews) list(c *call) (any, error) {
	q := traffic.Question{Form: traffic.ByRoute, Seconds: history.Hour.Seconds()}
	err := cmp.Or(checkParameters(c.parameters(), []string{"since", "route"}),
		readOnce(c, "since", aPastTime, &q, s.questionSince), readPattern(c, &q))
	if err != nil {
		return nil, err
	}
	return s.survey(c, q, func(all traffic.Survey) any { return all.List() })
}

// questionSince reads the parameter since. A reload is no time here, because each node has its own.
func (s pageViews) questionSince(text string) (q traffic.Question, ok bool) {
	if ReloadWord(text) == SinceReload {
		return traffic.Question{Form: traffic.SinceReload}, true
	}

	at, err := s.readPast(text)
	ago := time.Since(at).Round(time.Second)
	return traffic.Question{Form: traffic.ByRoute, Seconds: int64(ago.Seconds())}, err == nil && ago >= 0
}

func (s pageViews) plot(c *call) (any, error) {
	var r history.Range
	q := traffic.Question{Form: traffic.ByStep}
	err := cmp.Or(checkParameters(c.parameters(), []string{"range", "route"}), c.readRange(&r), readPattern(c, &q))
	if err != nil {
		return nil, err
	}

	q.Seconds = r.Seconds()
	return s.survey(c, q, func(all traffic.Survey) any {
		return PageHistory{all.Plot(), s.service.JobHistory().Marks(r)}
	})
}

func readPattern(c *call, q *traffic.Question) error {
	aRoute := func(text string) (string, bool) { return text, len(text) <= traffic.MaxRoute }
	return readOnce(c, "route", fmt.Sprintf("a route of at most %d bytes", traffic.MaxRoute), &q.Pattern, aRoute)
}

// survey shares the members' answers among all who ask the same. Nothing from before a reload is shown after it.
func (s pageViews) survey(c *call, q traffic.Question, document func(traffic.Survey) any) (any, error) {
	reloaded := uint64(max(s.service.JobHistory().LastReload().UnixMilli(), 0))
	return s.show(c, view{search: fmt.Sprint(q), version: reloaded, build: func() (any, time.Duration, error) {
		return document(s.service.SurveyPages(c.ctx, q)), freshFor, nil
	}})
}
