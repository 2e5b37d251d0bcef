package supervisors

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"time"

	"pogod/server/api"
)

// tellEvery is how often a node tells the others that it still hears a supervisor.
const tellEvery = 5 * time.Second

// newsBytes is about the size of one message. The answers to pushes wait behind it on the connection.
const newsBytes = 128 << 10

// news is what one node has heard of a supervisor. Nodes send it as JSON, so it only ever gains fields.
type news struct {
	Supervisor string    `json:"supervisor"`
	AgoMS      int64     `json:"ago_ms,omitempty"` // an age, because the nodes' clocks differ
	Beat       *api.Beat `json:"beat,omitempty"`

	Seen map[string][]string `json:"seen,omitempty"` // as in supervisor

	bytes int
}

func (s *supervisor) takeNews(now time.Duration) news {
	s.isUntold, s.toldAt = s.hasStopped(), now // a member that missed its stop would take it for silent
	n := news{Supervisor: s.name, AgoMS: (now - s.heardAt).Milliseconds(), Beat: s.beat, Seen: maps.Clone(s.seen)}

	n.bytes = s.bytes + len(s.name)
	for _, queues := range s.seen {
		for _, q := range queues {
			n.bytes += len(q)
		}
	}
	return n
}

// dueNews returns what the others were not told for a while. mu is held.
func (r *Registry) dueNews(now time.Duration) (due []news) {
	for _, s := range r.byName {
		if s.isUntold && (s.toldAt == 0 || now-s.toldAt >= tellEvery) {
			due = append(due, s.takeNews(now))
		}
	}
	return due
}

// tell returns the answer to its last message.
func (r *Registry) tell(ctx context.Context, all []news) (accepting []string, isPartial bool) {
	for len(all) > 0 {
		n, bytes := 0, 0
		for ; n < len(all) && bytes < newsBytes; n++ {
			bytes += all[n].bytes
		}

		text, _ := json.Marshal(all[:n]) // plain values: it cannot fail
		accepting, isPartial = r.cfg.Tell(ctx, text)
		all = all[n:]
	}
	return accepting, isPartial
}

// Hear takes what Config.Tell of another member has sent. It returns the names of those supervisors' processes that
// are stopping, and have an accept under way here.
func (r *Registry) Hear(text []byte) (accepting []string, err error) {
	var all []news
	if err := json.Unmarshal(text, &all); err != nil {
		return nil, fmt.Errorf("the news of supervisors cannot be read: %w", err)
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	now := r.cfg.Clock.Mono()
	for _, n := range all {
		s := r.admit(n.Supervisor)
		if s == nil {
			continue
		}

		s.heardAt = max(s.heardAt, now-time.Duration(n.AgoMS)*time.Millisecond)
		if n.Beat != nil {
			r.keep(s, n.Beat)
		}
		if s.beat != nil {
			for _, command := range s.beat.Commands {
				s.addSeen(&command, n.Seen[command.Name])
			}
		}
		accepting = append(accepting, r.accepting(s)...)
	}
	return accepting, nil
}
