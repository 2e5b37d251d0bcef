package leader

import (
	"fmt"

	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/raftfsm/proposer"
)

// A single node that was killed may know what has become of the jobs that it had reserved. They are settled before it
// leads: a Tick would free those whose leases have ended meanwhile, and the node's next session would free all.

// Leftovers returns the commands that settle the jobs of a session that an earlier process of this node has left.
type Leftovers func(session uint64, reserved []queue.Delivery) []*command.Command

// One entry settles at most so many jobs, and stops after so many bytes of payloads that it moves.
const (
	leftoverJobs  = 512
	leftoverBytes = 4 << 20
)

// errLeftovers is returned for a session that is opened too early.
var errLeftovers = fmt.Errorf("%w: the node first settles the jobs of its last process", proposer.ErrNotSent)

// mayHaveLeftovers is false once this process has led: the node's session is then its own.
func (l *Leader) mayHaveLeftovers() bool { return l.cfg.Leftovers != nil && !wake.Closed(l.ready) }

// settleLeftovers can be repeated after an error, because each command names its lease.
func (l *Leader) settleLeftovers() error {
	if !l.mayHaveLeftovers() {
		return nil
	}

	for session, node := range l.cfg.State.Sessions() {
		reserved, _ := l.cfg.State.Reserved(nil, session)
		if node != l.cfg.Node || len(reserved) == 0 {
			continue
		}
		if err := l.commandAll(l.cfg.Leftovers(session, reserved)); err != nil {
			return fmt.Errorf("settle the jobs of the node's last process: %w", err)
		}
	}
	return nil
}

// commandAll proposes commands in as few entries as it may, and waits for each.
func (l *Leader) commandAll(all []*command.Command) (err error) {
	for len(all) > 0 {
		var entry []byte
		for jobs, moved := 0, 0; len(all) > 0 && jobs < leftoverJobs && moved < leftoverBytes; jobs++ {
			if entry, err = all[0].Append(entry); err != nil {
				return err
			}
			moved += all[0].Moves
			all = all[1:]
		}

		l.mu.Lock()
		wait := l.giveToRaft(nil, extra{commands: entry})
		l.mu.Unlock()
		if _, err := wait(); err != nil {
			return err
		}
	}
	return nil
}
