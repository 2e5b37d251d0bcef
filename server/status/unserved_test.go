package status

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/server/cluster"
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
	Cluster
	members []cluster.Member
}

func (a asked) Members() []cluster.Member { return a.members }

func (asked) Unwanted(_ context.Context, node string, queues []string) ([]string, error) {
	if node == "down" {
		return nil, cluster.ErrDeclined
	}
	return withoutSorted(queues, []string{"mail"}), nil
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

func TestManyUnservedQueuesAreOneLineOfTheLog(t *testing.T) {
	t.Parallel()
	var log bytes.Buffer
	u := &Unserved{Log: slog.New(slog.NewTextHandler(&log, nil))}
	var names []string
	for i := range 20_000 {
		names = append(names, fmt.Sprintf("q%05d", i))
	}

	for _, now := range [][]string{names[1:], names[1:], names, names[:1], names[:1]} {
		u.tellUnserved(now)
	}
	lines := strings.Split(strings.TrimSpace(log.String()), "\n")
	want := []string{
		"q00005 and 19994 more. In", "of queue q00000. In", `no longer wait without a worker" queues="q00001,`,
	}
	if !slices.EqualFunc(lines, want, strings.Contains) {
		t.Error(log.String())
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
