package queues

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"pogod/internal/wake"
	"pogod/queue"
	"pogod/server/cluster"
	"pogod/server/subjects"
	"pogod/server/survey"
)

// A queue is unserved if it has ready jobs, and no node takes jobs from it. Each node finds that out by itself, beside
// the commit path: it reads the table of queues, and asks the other members only about those that it does not serve.
// Whenever it cannot know, it keeps its last opinion.

const (
	// unservedAfter is longer than the pause between two calls of a script that polls: 3 s for queue:work.
	unservedAfter = 5 * time.Second
	// memberBackWithin is how long a member that cannot be reached may still be the one that takes the jobs.
	memberBackWithin = time.Minute
	// askMembersWithin bounds the questions of one check.
	askMembersWithin = 10 * time.Second
)

// Demand knows from which queues this node takes jobs. *workers.Demand implements it.
type Demand interface {
	Refresh()
	Expect(queues []string)
	Unwanted(queues []string) []string
	Unasked(queues []string) []string
}

// Unserved finds the unserved queues.
type Unserved struct {
	Demand    Demand
	Cluster   survey.Cluster // nil on a single node
	Table     func() *queue.Table
	Queues    *Stats
	InTouch   func() bool // the node is current, and does not shut down
	StartedAt time.Time

	knowsDemand atomic.Bool             // it knows enough to answer other members
	names       subjects.Last[[]string] // sorted
}

// List returns the unserved queues, sorted. The caller must not change them.
func (u *Unserved) List() []string { return u.names.Get() }

// Unwanted implements cluster.Services.Unwanted.
func (u *Unserved) Unwanted(queues []string) (_ []string, known bool) {
	if !u.knowsDemand.Load() {
		return nil, false
	}
	return u.Demand.Unwanted(queues), true
}

// Among returns those of the queues that no member takes, whether they have jobs or not. certain is false if a member
// has not answered.
func (u *Unserved) Among(ctx context.Context, queues []string) (_ []string, certain bool) {
	u.Demand.Refresh()
	return u.unwantedByAll(ctx, u.Demand.Unasked(queues))
}

// Run looks for unserved queues until life ends.
func (u *Unserved) Run(life context.Context) {
	var since suspects
	for wake.OnBeat(life, time.Second) {
		u.Demand.Refresh()
		if !u.InTouch() {
			continue
		}
		if !u.knowsDemand.Load() && u.expectFormerTakers() != nil {
			continue
		}

		waiting := slices.DeleteFunc(slices.Collect(u.Table().Waiting("")), queue.IsBench)
		waiting = slices.DeleteFunc(waiting, u.Queues.IsParked)
		queues, certain := u.unwantedByAll(life, u.Demand.Unwanted(waiting))
		if !certain {
			before := u.List()
			queues = slices.DeleteFunc(queues, func(name string) bool { return !hasSorted(before, name) })
		}
		u.names.Set(since.lasting(queues, time.Now()))
	}
}

// expectFormerTakers gives the scripts that took jobs before the node started time to come back. Only the counters
// remember them.
func (u *Unserved) expectFormerTakers() error {
	all, err := u.Queues.Client.Seen("")
	if err != nil {
		return err
	}

	var delivered []string
	for _, q := range all {
		if q.Counters.ReservedTotal > 0 {
			delivered = append(delivered, q.Name)
		}
	}
	u.Demand.Expect(u.Demand.Unwanted(delivered))
	u.knowsDemand.Store(true)
	return nil
}

// isGone reports whether a member is down and not expected back. A disposable one never is expected: where they come
// and go, one is always down, and nothing would ever be certain.
func isGone(m cluster.Member, started, now time.Time) bool {
	return !m.Up && (m.Credential != "" || min(now.Sub(m.LastHeard), now.Sub(started)) >= memberBackWithin)
}

// unwantedByAll returns those of the queues that no other member wants. certain is false if a member has not answered.
func (u *Unserved) unwantedByAll(life context.Context, queues []string) (_ []string, certain bool) {
	if u.Cluster == nil || len(queues) == 0 {
		return queues, true
	}
	ctx, cancel := context.WithTimeout(life, askMembersWithin)
	defer cancel()

	certain = true
	for _, m := range u.Cluster.Members() {
		if m.Self || isGone(m, u.StartedAt, time.Now()) || len(queues) == 0 {
			continue
		}
		if rest, err := u.Cluster.Unwanted(ctx, m.ID, queues); err == nil {
			queues = rest
		} else {
			certain = false
		}
	}
	return queues, certain
}

// suspects says since when each queue was found unserved at every check.
type suspects map[string]time.Time

// lasting records the queues of one check, and returns those that have been suspects for unservedAfter, sorted.
func (s *suspects) lasting(queues []string, now time.Time) (names []string) {
	before := *s
	*s = make(suspects, len(queues))
	for _, name := range queues {
		since, known := before[name]
		if !known {
			since = now
		}
		(*s)[name] = since
		if now.Sub(since) >= unservedAfter {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func hasSorted(names []string, name string) bool {
	_, found := slices.BinarySearch(names, name)
	return found
}
