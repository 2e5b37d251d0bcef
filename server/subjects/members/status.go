package members

import (
	"cmp"
	"context"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/call"
)

func (s *subject) status(_ context.Context, st *api.Status) error {
	r := s.Members.Raft
	state := r.State().String()
	_, leaderID := r.LeaderWithID()
	applied, committed := s.Indexes()
	st.Raft = api.Raft{
		State: state, Leader: string(leaderID), Term: r.CurrentTerm(),
		CommitIndex: r.CommitIndex(), AppliedIndex: applied, CommittedIndex: committed,
		FeatureLevel: s.Level(), KnownLevel: command.MaxLevel(), Members: s.Members.List(),
	}

	st.Node.Role, st.Clock, st.Comparison = strings.ToLower(state), s.Clock(), s.Comparison()
	if s.Members.Cluster != nil {
		expires, _ := s.Members.Cluster.Certificate()
		st.Node.CertificateExpiresAt = &expires
	}
	return nil
}

// nodes shares one round of questions among the views.
func (s *subject) nodes(ctx context.Context) ([]api.NodeView, error) {
	return s.reports.Get(ctx, struct{}{}, s.Views.Changes(), func() ([]api.NodeView, time.Duration, error) {
		return s.Nodes(ctx), call.FreshFor, nil
	})
}

func (s *subject) nodeList(c *call.Call) (call.JSON[api.NodeList], error) {
	return call.Show(c, s.Views, call.View{Version: s.Views.Changes()}, func() (api.NodeList, time.Duration, error) {
		all, err := s.nodes(c.Ctx)
		return api.NodeList{Nodes: lists.OrEmpty(all)}, call.FreshFor / 2, err
	})
}

func (s *subject) membership(c *call.Call) (api.Membership, error) {
	var id string
	err := c.ReadText("node", &id)
	return api.Membership{IsMember: s.IsMember(id)}, err
}

func (s *subject) overview(ctx context.Context, o *api.Overview) error {
	all, err := s.nodes(ctx)
	o.Nodes = api.OverviewNodes{Total: len(all), Down: []string{}, Silent: []string{}}
	for _, n := range all {
		name := cmp.Or(n.Name, n.ID)
		if n.Leader {
			o.Nodes.Leader = name
		}

		switch {
		case !n.Up:
			o.Nodes.Down = append(o.Nodes.Down, name)
		case n.Report == nil:
			o.Nodes.Silent = append(o.Nodes.Silent, name)
		default:
			o.Processes.Total += n.Report.Processes.Total
			o.Processes.Running += n.Report.Processes.Running
			o.Uses.Pages = o.Uses.Pages || n.Report.Web.Mode != ""
			o.Uses.WebSockets = o.Uses.WebSockets || n.Report.Hub != nil
		}
	}

	s.asked.Set(answers{time.Now(), all})
	return err
}
