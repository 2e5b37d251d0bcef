package queues

import (
	"context"
	"slices"
	"testing"
	"time"

	"pogod/server/cluster"
	"pogod/server/survey"
)

func TestAQueueIsUnservedAfterAnUnbrokenWait(t *testing.T) {
	t.Parallel()
	var s suspects
	begin := time.Now()
	for _, check := range []struct {
		at          time.Duration
		found, want []string
	}{
		{0, []string{"c", "b", "a"}, nil},
		{unservedAfter - 1, []string{"c", "a"}, nil},
		{unservedAfter, []string{"c", "b", "a"}, []string{"a", "c"}},
		{2 * unservedAfter, []string{"b"}, []string{"b"}},
	} {
		if got := s.lasting(check.found, begin.Add(check.at)); !slices.Equal(got, check.want) {
			t.Errorf("at %s: %q, want %q", check.at, got, check.want)
		}
	}
}

// asked are members of which "down" does not answer, and "mailer" takes the jobs of the queue mail.
type asked struct {
	survey.Cluster
	members []cluster.Member
}

func (a asked) Members() []cluster.Member { return a.members }

func (asked) Unwanted(_ context.Context, node string, queues []string) ([]string, error) {
	if node == "down" {
		return nil, cluster.ErrDeclined
	}
	return slices.DeleteFunc(slices.Clone(queues), func(name string) bool { return name == "mail" }), nil
}

func TestAMemberThatDoesNotAnswerLeavesTheUnservedQueuesInDoubt(t *testing.T) {
	t.Parallel()
	now := time.Now()
	for other, wantCertain := range map[cluster.Member]bool{
		{ID: "down", Self: true}:                            true,
		{ID: "down", Up: true}:                              false,
		{ID: "down", LastHeard: now.Add(-memberBackWithin)}: true,
	} {
		members := []cluster.Member{other, {ID: "mailer", Up: true}}
		u := &Unserved{Cluster: asked{members: members}, StartedAt: now.Add(-time.Hour)}
		got, certain := u.unwantedByAll(t.Context(), []string{"mail", "sms"})
		if !slices.Equal(got, []string{"sms"}) || certain != wantCertain {
			t.Errorf("%+v: %q, certain: %v", other, got, certain)
		}
	}
}

func TestOnlyLastingMembersAreExpectedBack(t *testing.T) {
	t.Parallel()
	now := time.Now()
	for m, want := range map[cluster.Member]bool{
		{LastHeard: now}:                        false,
		{LastHeard: now.Add(-memberBackWithin)}: true,
		{LastHeard: now, Credential: "w"}:       true,
		{Up: true, Credential: "w"}:             false,
	} {
		if isGone(m, now.Add(-time.Hour), now) != want {
			t.Errorf("%+v: want %v", m, want)
		}
	}
}
