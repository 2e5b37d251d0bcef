package status

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/call"
)

// Routes answers for a node that serves.
type Routes struct {
	Source   Source
	Problems *Problems
	Views    *call.Views

	Node       func() api.OverviewNode
	ReloadedAt func() time.Time
	Machine    func() []api.Finding // see doctor.Self
	Notices    func() api.NoticeList
}

// Handlers returns its own and those of the subjects, for one listener.
func (r *Routes) Handlers() []call.Handler {
	all := append(health{r.Source, r.Problems.Subjects, r.Problems.List}.handlers(),
		call.Encoded(api.GetOverview, r.overview),
		call.Encoded(api.ListFindings, r.findings),
		call.Answer(api.ListNotices, func(*call.Call) (api.NoticeList, error) { return r.Notices(), nil }),
	)
	for _, s := range r.Problems.Subjects {
		if s.Handlers != nil {
			all = append(all, s.Handlers()...)
		}
	}
	return lists.Map(all, r.Views.NotingChanges)
}

// overview needs no leader, and waits only a moment for other members.
func (r *Routes) overview(c *call.Call) (call.JSON[api.Overview], error) {
	return call.Show(c, r.Views, call.View{Version: r.Views.Changes()}, func() (api.Overview, time.Duration, error) {
		doc := api.Overview{
			Node: r.Node(), Ready: true, Names: true, Locks: true, Limits: true,
			ReloadedAt: r.ReloadedAt(),
		}
		errs := make([]error, len(r.Problems.Subjects))
		var asking sync.WaitGroup // so that a member that hangs is waited for only once
		for i, s := range r.Problems.Subjects {
			if s.Overview != nil {
				asking.Go(func() { errs[i] = s.Overview(c.Ctx, &doc) })
			}
		}
		r.Problems.AskOthers(c.Ctx)
		asking.Wait()

		problems := r.Problems.List()
		doc.At, doc.Notes = time.Now().UTC(), lists.OrEmpty(notesOf(problems))
		doc.Problems = docsOf(problems, false) // all who share the view have a role
		if why := api.WithOutput(r.Source.Ready()); why != nil {
			doc.Ready, doc.Reason = false, why.Error()
		}
		return doc, call.FreshFor, cmp.Or(errs...)
	})
}

func (r *Routes) findings(c *call.Call) (call.JSON[api.Findings], error) {
	return call.Show(c, r.Views, call.View{Version: r.Views.Changes()}, func() (api.Findings, time.Duration, error) {
		found := r.Machine()
		for _, p := range docsOf(slices.DeleteFunc(r.Problems.List(), isHint), false) {
			if p.Kind != api.OfMachine {
				found = append(found, p.Finding())
			}
		}
		return api.Findings{At: time.Now().UTC(), Findings: lists.OrEmpty(found)}, call.FreshFor, nil
	})
}
