package cluster

import (
	"errors"
	"os"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/server/cluster/identity"
)

// putBack returns the directory of a node that is closed to an earlier node.json, as a snapshot
// of the disk does.
func (n *node) putBack(earlier []byte) {
	n.t.Helper()
	err := errors.Join(n.dir.Close(), os.WriteFile(n.dir.File("node.json"), earlier, 0o600))
	if err == nil {
		n.dir, err = datadir.Open(n.dir.Path)
	}
	if err == nil {
		n.t.Cleanup(func() { n.dir.Close() })
		err = n.dir.Accept() // the file system of a snapshot is the same
	}
	if err != nil {
		n.t.Fatal(err)
	}
}

// A node whose disk was put back learns it from the first member that it meets, whoever dials,
// and raft has no connection in between.
func TestAMemberThatIsOlderHasNoConnectionOfRaft(t *testing.T) {
	t.Parallel()
	for name, dial := range map[string]func(member, older *node) error{
		"it dials": func(member, older *node) error {
			_, err := older.stream.Dial(raft.ServerAddress(member.id), time.Second)
			return err
		},
		"it is dialed": func(member, older *node) error {
			_, err := member.stream.Dial(raft.ServerAddress(older.id), time.Second)
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := found(t)
			b := newNode(t).join(a)
			connected(t, a, b)
			b.Close()
			earlier, err := os.ReadFile(b.dir.File("node.json"))
			if err != nil {
				t.Fatal(err)
			}

			// Started once more, it is seen later than that.
			b.listen()
			first := b.table.version(b.id)
			b.serve()
			eventually(t, "a later opening is known", func() bool { return a.table.version(b.id) > first })
			if err := dial(a, b); err != nil {
				t.Fatal(err)
			}
			b.Close()
			b.putBack(earlier)

			b.listen() // without connections: raft may be first
			if err := dial(a, b); err == nil {
				t.Error("raft has a connection")
			}
			if err := get(t, b.Outdated(), "that it is older"); !errors.Is(err, datadir.ErrOlder) {
				t.Error(err)
			}
			b.Close()
			if err := b.dir.Refused(); !errors.Is(err, datadir.ErrOlder) {
				t.Error("the next start goes on with it:", err)
			}
		})
	}
}

// By way of a connection, and of a third node, it learns it too.
func TestAMemberThatIsOlderIsToldOverLinks(t *testing.T) {
	t.Parallel()
	a := found(t)
	b := newNode(t).join(a)
	connected(t, a, b)
	b.Close()
	a.table.learn(peerAt(b.id, "1", 1000))
	b.open()
	if err := get(t, b.Outdated(), "that it is older"); !errors.Is(err, datadir.ErrOlder) {
		t.Error(err)
	}
	eventually(t, "the connection is down", func() bool {
		return a.Roster.connTo(b.id) == nil && b.Roster.connTo(a.id) == nil
	})
	if n, err := b.dir.Announce(); n < 1000 || err != nil {
		t.Error("accepted, it would be older again:", n, err)
	}
}

// However often a copy starts without reaching a member, and whatever sessions it tries to open,
// its number stays below the one that the members know.
func TestStartsThatReachNobodyDoNotHideAnOlderCopy(t *testing.T) {
	t.Parallel()
	a := found(t)
	b := newNode(t).join(a)
	b.Close()
	earlier, err := os.ReadFile(b.dir.File("node.json"))
	if err != nil {
		t.Fatal(err)
	}
	b.listen()
	first := b.table.version(b.id)
	b.serve()
	eventually(t, "a later opening is known", func() bool { return a.table.version(b.id) > first })
	b.Close()
	a.Close()

	b.putBack(earlier)
	if err := WritePeers(b.dir, []identity.Peer{{ID: b.id, Address: b.way.address(), Version: first}}); err != nil {
		t.Fatal(err)
	}
	a.way.cut("")
	for range 5 {
		b.open()
		if _, err := b.dir.NextOpening(); err != nil {
			t.Fatal(err)
		}
		b.Close()
	}

	later := a.table.get(b.id)
	a.listen()
	a.table.learn(later) // Close does not wait until the table is stored
	a.serve()
	b.open()
	if err := get(t, b.Outdated(), "that it is older"); !errors.Is(err, datadir.ErrOlder) {
		t.Error(err)
	}
}

// Only a peer that repeats the present number has accepted it, and none counts after a peer has
// named a later one.
func TestWhichWordOfAPeerAcceptsAnOpening(t *testing.T) {
	t.Parallel()
	b := newPeerTable(peerAt(self, "1", 5))
	accepted := func(want bool, when string) {
		t.Helper()
		if got := wake.Closed(b.accepted); got != want { // it takes the signal
			t.Errorf("%s: accepted is %t", when, got)
		}
	}

	b.learn(peerAt(self, "1", 5))
	accepted(false, "from its own file")
	b.hear(peerAt(self, "1", 4), peerAt(other, "2", 5))
	accepted(false, "an earlier number")
	b.hear(peerAt(self, "9", 5))
	accepted(true, "the present number, with the address before a move")

	b.hear(peerAt(self, "1", 5))
	b.reopened(6)
	accepted(false, "the number before the present one")

	b.hear(peerAt(self, "1", 7))
	b.hear(peerAt(self, "1", 6))
	accepted(false, "after a later number")
	if b.reopened(7); b.version(self) != 6 {
		t.Error("an older copy announces", b.version(self))
	}
}
