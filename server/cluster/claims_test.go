package cluster

import (
	"errors"
	"os"
	"testing"
	"time"

	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/server/cluster/identity"
)

// clone returns a node on a copy of this one's disk, which is not started yet. Its opening is ahead by so much, and it
// knows the addresses of these nodes.
func (n *node) clone(ahead int, knows ...*node) *node {
	t := n.t
	t.Helper()
	c, path := newNode(t), t.TempDir()
	id, err := os.ReadFile(n.dir.File("node.json"))
	err = errors.Join(err, os.WriteFile(path+"/node.json", id, 0o600), os.Mkdir(path+"/cluster", 0o700))
	for _, name := range []string{"ca.pem", "ca-key.pem", "node.pem", "node-key.pem", "cluster.json"} {
		b, unread := os.ReadFile(n.dir.File("cluster/" + name))
		err = errors.Join(err, unread, os.WriteFile(path+"/cluster/"+name, b, 0o600))
	}
	if err == nil {
		c.dir, err = datadir.Open(path)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.dir.Close() })

	var peers []identity.Peer
	for _, o := range knows {
		peers = append(peers, o.table.get(o.id))
	}
	err = errors.Join(c.dir.Accept(), WritePeers(c.dir, peers)) // the file system of a clone is the same
	for range ahead {
		_, failed := c.dir.AnnounceNext()
		err = errors.Join(err, failed)
	}
	if err != nil {
		t.Fatal(err)
	}
	c.id = n.id
	return c
}

// risen waits until each node has taken the opening that follows its start, and the others know it.
func risen(t *testing.T, all ...*node) {
	t.Helper()
	for _, n := range all {
		for _, o := range all {
			eventually(t, "the first rise is known", func() bool { return n.table.version(o.id) > 1 })
		}
	}
}

func wantClone(t *testing.T, clone *node) {
	t.Helper()
	if err := get(t, clone.Outdated(), "that it is a clone"); !errors.Is(err, datadir.ErrCloned) {
		t.Error(err)
	}
	if err := clone.dir.Refused(); !errors.Is(err, datadir.ErrCloned) {
		t.Error("its next start goes on:", err)
	}
}

func TestASecondHolderIsRefusedWhateverItsOpening(t *testing.T) {
	t.Parallel()
	for name, ahead := range map[string]int{"the same": 0, "a later one": 5} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a, b, c := three(t)
			risen(t, a, b, c)
			before := a.table.get(b.id)

			wantClone(t, b.clone(ahead, a, c).open())
			connected(t, a, b, c)
			if b.table.isOutdated() || a.table.get(b.id) != before || c.table.get(b.id) != before {
				t.Error("the clone was believed:", a.table.get(b.id), c.table.get(b.id))
			}
		})
	}
}

// No member need be up, and the other clones are no witnesses.
func TestACloneFindsItsOriginal(t *testing.T) {
	t.Parallel()
	a := found(t)
	wantClone(t, a.clone(0, a).open())
	if a.table.isOutdated() {
		t.Error("the original stops")
	}
}

// After a power cut, its old connections are not closed: they fall silent.
func TestANodeThatIsBackBeforeItsConnectionsEndIsNoClone(t *testing.T) {
	t.Parallel()
	a := found(t)
	b := newNode(t).join(a)
	connected(t, a, b)
	risen(t, a, b)
	a.way.stall(true)
	b.way.stall(true)

	back := b.clone(0)
	back.seeds = []string{a.listens}
	connected(t, a, back.open())
	eventually(t, "it holds the id", func() bool {
		pc := a.Roster.connTo(b.id)
		return pc != nil && pc.k.process.nonce == back.port.own.nonce
	})
	if back.table.isOutdated() {
		t.Error("it takes itself for a clone")
	}

	// Had it been a clone after all, the original now learns that its place is taken.
	a.way.stall(false)
	b.way.stall(false)
	if err := get(t, b.Outdated(), "that it is outdated"); !errors.Is(err, datadir.ErrOlder) {
		t.Error(err)
	}
	if back.table.isOutdated() {
		t.Error("both stop")
	}
}

func TestWhoHoldsAnID(t *testing.T) {
	t.Parallel()
	cs := idClaims{byNode: map[string]*idClaim{}}
	first, younger := nodeProcess{nonce: 1, since: 10 * time.Second}, nodeProcess{nonce: 2, since: 20 * time.Second}
	want := func(p nodeProcess, wanted error, decided bool) <-chan struct{} {
		t.Helper()
		undecided, err := cs.claim(other, p)
		if !errors.Is(err, wanted) || (undecided == nil) != decided {
			t.Fatalf("%+v: %v, decided: %t", p, err, undecided == nil)
		}
		return undecided
	}

	want(first, nil, true)
	want(first, nil, true)
	want(nodeProcess{}, nil, true) // of a release
	again := want(younger, errHeld, false)
	cs.answered(other, first, 19*time.Second)
	if !wake.Closed(again) {
		t.Error("the newcomer is not asked again")
	}
	want(younger, errHeld, false)
	cs.answered(other, younger, 21*time.Second)
	want(younger, errHeld, false)
	cs.answered(other, first, 21*time.Second)
	want(younger, errClone, true)
	want(nodeProcess{nonce: 3, since: time.Second}, errHeld, true)

	cs.release(other, first)
	want(younger, errClone, true)
	cs.release(other, first)
	want(younger, nil, true)
}

func TestOfTwoHoldersThatMeetAtMostOneIsTheClone(t *testing.T) {
	t.Parallel()
	older := nodeProcess{nonce: 1, since: 1, opening: 5}
	for p, want := range map[nodeProcess]bool{
		{nonce: 2, since: 2, opening: 5}: true,
		{nonce: 2, since: 2, opening: 4}: true,
		{nonce: 2, since: 2, opening: 6}: false, // the older one runs on an old copy
		{nonce: 1, since: 2, opening: 5}: false, // itself, a handshake later
	} {
		if p.isCloneOf(older) != want || older.isCloneOf(p) {
			t.Errorf("%+v", p)
		}
	}
	if older.isCloneOf(nodeProcess{}) {
		t.Error("a clone of a release's process")
	}
}

func TestTheWordOfAWorkerNodeMakesNoClone(t *testing.T) {
	t.Parallel()
	a := found(t)
	a.connector.heed(&conn{node: other, credential: "pool", address: "worker:1"}, objection{clone: true, opening: 99})
	if a.table.isOutdated() {
		t.Error("a voter stops")
	}
}

// The network of a cloned machine often comes up after its programs.
func TestACloneFindsItsOriginalLater(t *testing.T) {
	t.Parallel()
	a := found(t)
	a.way.cut("")
	clone := a.clone(0, a).open()
	clone.pause(objectionsWithin, nil)
	a.way.lead(a.listens)
	wantClone(t, clone)
}

// Clones that run together in another network raise their openings too. The original is restarted meanwhile.
func TestAnOlderCloneDoesNotStopAConnectedMember(t *testing.T) {
	t.Parallel()
	a, b, c := three(t)
	risen(t, a, b, c)
	clone := b.clone(5).open()

	b.Close()
	connected(t, a, b.open(), c)
	if k, err := b.Seeds.dialUnknown(clone.listens); err == nil { // an address of [cluster] join now leads there
		k.Close()
	}
	if b.table.isOutdated() {
		t.Error("the connected member stops:", get(t, b.Outdated(), "why"))
	}
}

// The same holds if that address leads to the clone of another member, which takes this node for the second holder.
func TestAnObjectionFromAnotherAddressStopsNobody(t *testing.T) {
	t.Parallel()
	a, b, _ := three(t)
	b.connector.heed(&conn{node: a.id, address: "elsewhere:1"}, objection{clone: true, opening: 99})
	if b.table.isOutdated() {
		t.Error("the member stops")
	}
}
