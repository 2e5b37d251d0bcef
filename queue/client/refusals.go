package client

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// refusals counts calls that a node refused before they reached the log.
type refusals struct{ tooLarge, shutdown, backend uint64 }

func (n refusals) plus(more refusals) refusals {
	return refusals{n.tooLarge + more.tooLarge, n.shutdown + more.shutdown, n.backend + more.backend}
}

// maxRefused bounds how many queues' refusals are kept until Report.
const maxRefused = 10_000

// unreported has the refusals that the replicated counters lack, by queue. Its lock is taken last.
type unreported struct {
	mu      sync.Mutex
	waiting map[string]refusals
	// While a report is under way, a reader cannot tell whether the state has it. This is what the counters will have
	// reached with it.
	expected map[string]refusals
}

func newUnreported() *unreported {
	return &unreported{waiting: map[string]refusals{}, expected: map[string]refusals{}}
}

func (u *unreported) add(name string, more refusals) {
	if !queue.ValidName(name) {
		return
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	if n, known := u.waiting[name]; known || len(u.waiting) < maxRefused {
		u.waiting[name] = n.plus(more)
	}
}

// complete adds to replicated statistics what they lack. Under the state machine's lock, each refusal counts once.
func (u *unreported) complete(st *queue.Stats) {
	u.mu.Lock()
	defer u.mu.Unlock()
	c, expected := &st.Counters, u.expected[st.Name]
	c.DroppedPayloadTooLarge = max(c.DroppedPayloadTooLarge, expected.tooLarge)
	c.DroppedShutdown = max(c.DroppedShutdown, expected.shutdown)
	c.BackendErrors = max(c.BackendErrors, expected.backend)

	waiting := u.waiting[st.Name]
	c.DroppedPayloadTooLarge += waiting.tooLarge
	c.DroppedShutdown += waiting.shutdown
	c.BackendErrors += waiting.backend
}

func (u *unreported) queues() []string {
	u.mu.Lock()
	defer u.mu.Unlock()
	return slices.Sorted(maps.Keys(u.waiting))
}

// begin takes the refusals of a queue for a report, given its replicated counters.
func (u *unreported) begin(name string, c *queue.Counters) refusals {
	u.mu.Lock()
	defer u.mu.Unlock()
	n := u.waiting[name]
	delete(u.waiting, name)
	u.expected[name] = n.plus(refusals{c.DroppedPayloadTooLarge, c.DroppedShutdown, c.BackendErrors})
	return n
}

// end ends a report, and takes back what it has not told.
func (u *unreported) end(name string, untold refusals) {
	u.mu.Lock()
	defer u.mu.Unlock()
	delete(u.expected, name)
	if untold != (refusals{}) {
		u.waiting[name] = u.waiting[name].plus(untold)
	}
}

// Report replicates the counters of calls that were refused before they reached the log, if there were any. Call it
// about once a second, and before the node stops.
func (s *Statistics) Report(ctx context.Context) error {
	for _, name := range s.refused.queues() {
		if err := s.report(ctx, name); err != nil {
			return err
		}
	}
	return nil
}

func (s *Statistics) report(ctx context.Context, name string) error {
	var n refusals
	err := s.replica.Inspect(func(state *queue.Reader, _ *storage.Tx) error {
		replicated := state.Counters(name)
		n = s.refused.begin(name, &replicated)
		return nil
	})
	if err != nil {
		return err
	}

	_, err = s.replica.proposer.Propose(ctx, &command.Command{
		Op: command.Count, Queue: name, TooLarge: n.tooLarge, Shutdown: n.shutdown, Backend: n.backend,
	})
	if err == nil || errors.Is(err, command.ErrOutcomeUnknown) {
		n = refusals{} // it is or may be counted, and must not be counted twice
	}
	if err == nil {
		err = s.replica.AwaitOwnWrites(ctx)
	}
	s.refused.end(name, n)
	return err
}
