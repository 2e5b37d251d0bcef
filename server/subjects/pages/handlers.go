package pages

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/history"
	"pogod/server/web/traffic"
)

// Pages is what the handlers need of survey.Pages.
type Pages interface {
	SurveyPages(ctx context.Context, q traffic.Question) traffic.Survey
	PagesWithin(ctx context.Context, last time.Duration) traffic.RecentPages
}

func (s *subject) handlers() []call.Handler {
	return []call.Handler{
		call.Encoded(api.GetPages, s.list),
		call.Encoded(api.GetPageHistory, s.plot),
	}
}

func (s *subject) list(c *call.Call) (call.JSON[traffic.PageList], error) {
	q := traffic.Question{Form: traffic.ByRoute, Seconds: history.Hour.Seconds()}
	err := cmp.Or(call.CheckParameters(c.Parameters(), []string{"since", "route"}),
		call.ReadOnce(c, "since", call.APastTime, &q, s.questionSince), readPattern(c, &q))
	if err != nil {
		return nil, err
	}
	return showSurvey(c, s, q, func(all traffic.Survey) traffic.PageList { return *all.List() })
}

// questionSince reads the parameter since. A reload is no time here, because each node has its own.
func (s *subject) questionSince(text string) (q traffic.Question, ok bool) {
	if api.ReloadWord(text) == api.SinceReload {
		return traffic.Question{Form: traffic.SinceReload}, true
	}

	at, err := call.ReadPast(s.History, text)
	ago := time.Since(at).Round(time.Second)
	return traffic.Question{Form: traffic.ByRoute, Seconds: int64(ago.Seconds())}, err == nil && ago >= 0
}

func (s *subject) plot(c *call.Call) (call.JSON[api.PageHistory], error) {
	var r history.Range
	q := traffic.Question{Form: traffic.ByStep}
	err := cmp.Or(call.CheckParameters(c.Parameters(), []string{"range", "route"}), call.ReadRange(c, &r),
		readPattern(c, &q))
	if err != nil {
		return nil, err
	}

	q.Seconds = r.Seconds()
	return showSurvey(c, s, q, func(all traffic.Survey) api.PageHistory {
		return api.PageHistory{PagePlot: all.Plot(), Marks: s.History.Marks(r)}
	})
}

func readPattern(c *call.Call, q *traffic.Question) error {
	aRoute := func(text string) (string, bool) { return text, len(text) <= traffic.MaxRoute }
	return call.ReadOnce(c, "route", fmt.Sprintf("a route of at most %d bytes", traffic.MaxRoute), &q.Pattern, aRoute)
}

// showSurvey shares the members' answers among all who ask the same. Nothing from before a reload is shown after it.
func showSurvey[A any](
	c *call.Call, s *subject, q traffic.Question, sum func(traffic.Survey) A,
) (call.JSON[A], error) {
	reloaded := uint64(max(s.History.LastReload().UnixMilli(), 0))
	return call.Show(c, s.Views, call.View{Search: fmt.Sprint(q), Version: reloaded}, func() (A, time.Duration, error) {
		return sum(s.Pages.SurveyPages(c.Ctx, q)), call.FreshFor, nil
	})
}
