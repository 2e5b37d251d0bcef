package status

import (
	"errors"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/survey"
)

// member is a sound one. A test spoils it through the fields.
type member struct {
	survey.Cluster // its other methods are not called
	survey.Raft

	leaving, current, voter, certified bool
	failure, notReady                  error
	leader                             raft.ServerID
	session                            uint64
}

func (m *member) LeaderWithID() (raft.ServerAddress, raft.ServerID) { return "", m.leader }
func (*member) MajorityLost() error                                 { return nil }

func (m *member) Members() []cluster.Member {
	return []cluster.Member{{ID: "a", Self: true, Up: true, Voter: m.voter}}
}

// Each step adds a reason that comes before the earlier ones.
func TestReadinessGivesItsFirstReason(t *testing.T) {
	t.Parallel()
	m := &member{leader: "a", session: 1, current: true, voter: true, certified: true}
	r := &Readiness{
		Members: &survey.Members{ID: "a", Cluster: m, Raft: m, Leading: func() bool { return m.leader == "a" }},
		Session: func() uint64 { return m.session }, NotReady: func() error { return m.notReady },
		Failure: func() error { return m.failure }, IsCurrent: func() bool { return m.current },
		Leaving: func() bool { return m.leaving }, HasCertificates: func() bool { return m.certified },
	}
	if err := r.Ready(); err != nil {
		t.Fatal(err)
	}

	for _, step := range []struct {
		spoil func()
		want  string
	}{
		{func() { m.notReady = errors.New("PHP starts") }, "PHP starts"},
		{func() { m.certified = false }, "has not copied the certificates"},
		{func() { m.voter = false }, "has no vote yet"},
		{func() { m.current = false }, "has not caught up"},
		{func() { m.session = 0 }, "has no session yet"},
		{func() { m.leader = "" }, "no leader is known"},
		{func() { r.Members.Cluster = nil }, "is not the leader of its group"},
		{func() { m.failure = errors.New("the disk has failed") }, "the disk has failed"},
		{func() { m.leaving = true }, "is shutting down"},
	} {
		step.spoil()
		if err := r.Ready(); err == nil || !strings.Contains(err.Error(), step.want) {
			t.Errorf("%v, want %q", err, step.want)
		}
	}
}

func TestWhyNobodyLeads(t *testing.T) {
	t.Parallel()
	members := []api.Member{
		{ID: "a", Voter: true, Up: true},
		{ID: "b", Name: "node2", Voter: true, Address: "n2:8083"},
		{ID: "c", Voter: true, Address: "n3:8083"},
		{ID: "w", Worker: true, Up: true},
	}
	got := leaderless(members)
	for _, want := range []string{
		"1 of 3 voters can be reached, but 2 are needed", "Start node2 b at n2:8083 and c at n3:8083", "[cluster] join",
		"pogod cluster recover",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %s in %s", want, got)
		}
	}
	members[1].Up = true
	if got := leaderless(members); got != "no leader is known: an election is running" {
		t.Error(got)
	}
}
