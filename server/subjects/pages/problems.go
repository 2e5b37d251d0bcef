package pages

import (
	"context"
	"fmt"
	"slices"
	"time"

	"pogod/server/api"
	"pogod/server/subjects"
	"pogod/server/web/traffic"
)

// allPages is the name of the problems about the pages of the whole cluster.
const allPages = "pages"

var (
	someFail = &subjects.Kind{Name: "pages_failed", About: "failed pages", View: "pages?since=reload", IsShared: true}
	manyFail = &subjects.Kind{
		Name: "page_failures", About: "failed pages", View: "pages", One: "the run of failed pages",
		Hides: someFail, IsShared: true,
	}
	uncounted = &subjects.Kind{Name: "pages_uncounted", View: "pages"}
	hang      = &subjects.Kind{
		Name: "pages_hang", About: "pages", View: "pages", Over: "pages are answered again", One: "the hanging pages",
	}
)

const seeRoutes = `"pogod pages --since reload" shows the routes and their errors`

func (s *subject) problems() []subjects.Problem {
	recent := s.recent.Get()
	all := slices.Concat(s.hangs.Get(), s.run.Get(), ofRecent(&recent))
	if n := uint64(len(recent.Missing)); n > 0 {
		all = append(all, subjects.Problem{
			Kind: uncounted, Level: api.Hint, Detail: recent.Missing[0].Reason,
			Text: "the pages of " + subjects.Counted(n, "node") + " are not counted here",
		})
	}
	return all
}

// ofRecent has only a hint of failures before a reload, which may have mended them.
func ofRecent(recent *traffic.RecentPages) []subjects.Problem {
	p := subjects.Problem{Kind: someFail, Name: allPages, Level: api.Hint}
	lately := fmt.Sprintf("in the last %d minutes", recent.Seconds/60)
	switch {
	case recent.Failing > 0:
		p = subjects.Problem{Kind: someFail, Name: allPages, Detail: worstOf(recent), Advice: seeRoutes}
		p.Text = fmt.Sprintf("%d of %s failed %s, %d of them since the last reload",
			recent.Failed, subjects.Counted(recent.Requests, "page"), lately, recent.Failing)
	case recent.FailedSinceReload > 0:
		p.Text = subjects.Counted(recent.FailedSinceReload, "page") + " failed since the last reload, but none " +
			lately
	case recent.Failed > 0:
		p.Text = subjects.Counted(recent.Failed, "page") + " failed " + lately + ", but none since the last reload"
	default:
		return nil
	}
	return []subjects.Problem{p}
}

// worstOf is a detail, because a visitor may have chosen the words of a route.
func worstOf(recent *traffic.RecentPages) string {
	if recent.Worst == nil {
		return ""
	}
	return fmt.Sprintf("most often %q", recent.Worst.Method+" "+recent.Worst.Pattern)
}

// survey finds a run of failed pages.
func (s *subject) survey(ctx context.Context, r subjects.Round) error {
	recent, limit := s.askRecent(ctx), uint64(r.Rules.PageFailures)
	if limit > 0 && r.Rules.FailuresWithin != api.RecentPagesWithin {
		recent = s.Pages.PagesWithin(ctx, r.Rules.FailuresWithin)
	}
	if limit == 0 || 2*recent.Failed < limit {
		s.run.Set(nil)
		return nil
	}

	p := subjects.Problem{
		Kind: manyFail, Name: allPages, Detail: worstOf(&recent), Advice: seeRoutes,
		Text: fmt.Sprintf("%d of %s failed within %s",
			recent.Failed, subjects.Counted(recent.Requests, "page"), subjects.Lasting(r.Rules.FailuresWithin)),
	}
	if recent.Failed < limit {
		p.Stage = subjects.Fading
	}
	if recent.Failing == 0 {
		p.Level, p.Detail = api.Hint, "none since the last reload"
	}
	s.run.Set([]subjects.Problem{p})
	return nil
}

// hangsAfter is how long all processes may be busy, while none takes a request.
const hangsAfter = 10 * time.Second

// stuck is such a time.
type stuck struct {
	requests uint64    // that had begun
	since    time.Time // when a request first waited; zero: none has. It may have given up since.
}

func (s *subject) checkHang(_ context.Context, now time.Time) {
	w := s.web()
	if w.Busy == 0 || w.Busy < w.Ready || w.Requests != s.stuck.requests {
		s.stuck = stuck{requests: w.Requests}
	} else if w.Waiting > 0 && s.stuck.since.IsZero() {
		s.stuck.since = now
	}

	if s.stuck.since.IsZero() || now.Sub(s.stuck.since) < hangsAfter {
		s.hangs.Set(nil)
		return
	}
	s.hangs.Set([]subjects.Problem{{
		Kind: hang, Level: api.Broken, Since: s.stuck.since,
		Text: fmt.Sprintf("all %d processes for pages are busy, and none has taken a request for %s",
			w.Busy, subjects.Lasting(now.Sub(s.stuck.since))),
		Advice: "see what the pages wait for, such as a database; if they are meant to be slow, " +
			"raise [web] max_processes",
	}})
}
