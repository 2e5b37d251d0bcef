package members

import (
	"context"
	"fmt"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/server/api"
	"pogod/server/subjects"
)

const (
	// awayFor is longer than a restart, and than an election after it.
	awayFor = time.Minute
	// behindChecks is how many seconds of the log a member may lack.
	behindChecks = 30
	// answersHoldFor is how long it counts that a member gave no report. Only an overview asks for one.
	answersHoldFor = 5 * time.Second
	// maxName limits, in bytes, what a notice takes of a member's name. With more, a ledger could outgrow its job.
	maxName = 64
)

var (
	down = &subjects.Kind{
		Name: "member_down", View: "cluster", Patience: awayFor, IsShared: true, HasID: true,
		One: "the absence of member {}", More: "more members that cannot be reached",
	}
	behind = &subjects.Kind{
		Name: "member_behind", View: "cluster", Patience: awayFor / 2, IsShared: true, HasID: true,
		One: "the lag of member {}", More: "more members that are far behind",
	}
	mute = &subjects.Kind{Name: "member_silent", View: "cluster", Patience: awayFor, IsShared: true}

	split          = &subjects.Kind{Name: "cluster_split"}
	levelHeld      = &subjects.Kind{Name: "feature_level", Patience: awayFor}
	ownCertificate = &subjects.Kind{Name: "member_certificate"}
)

// answers are the reports that the members gave at a time.
type answers struct {
	at    time.Time
	nodes []api.NodeView
}

func (a answers) lacks(id string) bool {
	isMute := func(n api.NodeView) bool { return n.ID == id && n.Up && n.Report == nil }
	return time.Since(a.at) < answersHoldFor && slices.ContainsFunc(a.nodes, isMute)
}

func (s *subject) problems() []subjects.Problem {
	return slices.Concat(s.ofMembers(s.Members.List()), s.ofCluster(), s.ofLevel(), s.ofComparison(),
		ofClocks(s.Clock()))
}

// noteHead measures a lag in time. A number of entries would mean minutes in one cluster, and a moment in another.
func (s *subject) noteHead(context.Context, time.Time) {
	var head uint64
	for _, m := range s.Members.List() {
		head = max(head, m.AppliedIndex)
	}
	s.heads = append(s.heads, head)
	if len(s.heads) > behindChecks {
		s.due.Set(min(s.heads[0], head))
		s.heads = s.heads[1:]
	}
}

func (s *subject) ofMembers(members []api.Member) (all []subjects.Problem) {
	due, asked := s.due.Get(), s.asked.Get()
	var voters, sound int
	for _, m := range members {
		if m.Voter {
			voters++
		}
		if m.Voter && m.Up && m.AppliedIndex >= due {
			sound++
		}
	}

	for _, m := range members {
		// Worker nodes with a credential come and go, so one is often down or still catching up.
		p := subjects.Problem{Name: subjects.WithID(cut.First(m.Name, maxName), m.ID), IsQuiet: m.Credential != ""}
		switch {
		case !m.Up:
			p.Kind, p.Text = down, fmt.Sprintf("member %s at %s cannot be reached", m.Title(), m.Address)
			p.Advice = `start it, or look at the network between them; if it is lost, see "pogod cluster leave --help"`
		case m.AppliedIndex < due:
			p.Kind = behind
			p.Text = fmt.Sprintf("member %s is over %d seconds behind, by %d entries", m.Title(), behindChecks, m.Lag)
			p.Advice = `"pogod doctor" on it shows whether its disk is slow or has failed; look at its load too`
		case asked.lacks(m.ID):
			p.Kind, p.Text = mute, fmt.Sprintf("member %s does not answer", m.Title())
			p.Advice = "it may be starting, hang, or be overloaded"
		default:
			continue
		}

		if m.Voter && p.Kind != mute && sound == voters/2+1 {
			p.Text += ", and one more failure would stop the cluster"
		}
		all = append(all, p)
	}
	return all
}

func (s *subject) ofCluster() (all []subjects.Problem) {
	cluster := s.Members.Cluster
	if cluster == nil {
		return nil
	}

	if err := cluster.Split(); err != nil {
		all = append(all, subjects.Problem{Kind: split, Text: err.Error()})
	}
	if expires, err := cluster.Certificate(); err != nil {
		text := fmt.Sprintf("the certificate of this node, which expires at %s, "+
			"cannot be loaded from its files or renewed: %v", expires.UTC().Format(time.RFC3339), err)
		all = append(all,
			subjects.Problem{Kind: ownCertificate, Text: text, Advice: "mend that cause before it expires"})
	}
	return all
}

func (s *subject) ofLevel() []subjects.Problem {
	// A node that has not settled in may see an old level, and is not ready yet.
	level := s.Level()
	if level == command.MaxLevel() || s.SettledIn() != nil {
		return nil
	}

	until := "all members are up, know it, and have no lower [node] feature_level"
	if level >= s.AgreedLevel {
		until = "this node is restarted without [node] feature_level"
	}
	return []subjects.Problem{{Kind: levelHeld, Text: fmt.Sprintf(
		"this node's pogod knows feature level %d, but the cluster stays at %d until %s: newer features stay off",
		command.MaxLevel(), level, until)}}
}
