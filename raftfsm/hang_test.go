package raftfsm

import (
	"errors"
	"strings"
	"testing"
	"time"
)

// The disk of the node that leads answers nothing any more: another one leads, and the node
// comes back when its disk does.
func TestADiskThatHangs(t *testing.T) {
	t.Parallel()
	for what, hang := range map[string]func(h *host, over <-chan struct{}){
		"log": func(h *host, over <-chan struct{}) {
			h.disk.Syncs(func() error { <-over; return nil })
			_ = h.group.Raft.Apply(entryOf(0), time.Second) // nobody waits for it
		},
		"other": func(h *host, over <-chan struct{}) {
			go h.group.cfg.OtherWrites["other"].Do(func() error { <-over; return nil }) //nolint:errcheck // never fails
		},
		"state.db": func(h *host, over <-chan struct{}) { // as a commit does
			begun := make(chan struct{})
			go func() { // ended by over
				h.group.FSM.mu.Lock()
				defer h.group.FSM.mu.Unlock()
				_ = h.group.FSM.disk.Do(func() error { close(begun); <-over; return nil }) // never fails
			}()
			<-begun
		},
	} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			n := newLAN(t, 0, 50*time.Millisecond)
			old := n.commit(0)
			over := make(chan struct{})
			hang(old, over)
			select {
			case <-old.group.Failed():
			case <-time.After(patience):
				t.Error("nobody notices")
			}
			if err := old.group.Err(); !errors.Is(err, ErrDisk) || !strings.Contains(err.Error(), what) {
				t.Error(err)
			}
			old.halt()
			if err := old.group.Repair(); !errors.Is(err, errHangs) {
				t.Error("it is repaired while it hangs:", err)
			}
			now := n.commit(0, old)
			close(over)
			n.until("it can be repaired", func() bool { return old.group.Repair() == nil })
			old.anew()
			n.until("it has applied all", func() bool { return old.group.FSM.Applied() >= now.group.FSM.Applied() })
		})
	}
}
