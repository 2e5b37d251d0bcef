package cluster

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/server/cluster/identity"
)

// withDisposable makes a leader, another voter, and a node that has joined there with the credential "pool".
func withDisposable(t *testing.T) (a, b, w *node) {
	t.Helper()
	a = found(t)
	a.level.Store(command.Floor)
	b = newNode(t).join(a)
	b.level.Store(command.Floor)
	b.lead(a.id)
	w = newNode(t).joinWith(b, b.cfg.Tokens.IssueFor("w", "pool"))
	connected(t, a, b, w)
	w.level.Store(command.Floor)
	w.lead(a.id)
	get(t, w.changed, "who leads")
	return a, b, w
}

func (n *node) hasMember(id string) bool {
	return slices.ContainsFunc(n.Roster.Members(), func(m Member) bool { return m.ID == id })
}

func TestDisposableNodeCannotChangeTheCluster(t *testing.T) {
	t.Parallel()
	a, b, w := withDisposable(t)
	if _, err := os.Stat(w.dir.File("cluster/ca-key.pem")); err == nil || w.cfg.Identity.Credential != "pool" {
		t.Errorf("it has the key, or the credential %q", w.cfg.Identity.Credential)
	}
	if _, err := w.stream.dial(a.id, time.Minute); err == nil {
		t.Error("it may send votes and appends")
	}
	if _, err := a.stream.Dial(raftAddress(identity.Peer{ID: w.id}), time.Minute); !errors.Is(err, errDisposable) {
		t.Errorf("it passes for a voter: %v", err)
	}

	for _, n := range []*node{a, w} {
		n.level.Store(command.MaxLevel()) // with every request
	}

	// The requests follow this word on the same connection.
	pc, newcomer := w.Roster.connTo(a.id), identity.Peer{ID: datadir.NewID(), Address: "127.0.0.1:1"}
	pc.post(appendPeers(newFrame(opPeers, 0), []identity.Peer{
		{ID: a.id, Address: "127.0.0.1:1", Version: 1 << 40}, {ID: b.id, Address: "127.0.0.1:1", Version: removed},
	}), 0)
	for name, frame := range map[string][]byte{
		"admit":            appendPeer(newFrame(opAdmit, 0), newcomer),
		"admit worker":     appendPeer(newFrame(opAdmitWorker, 0), newcomer),
		"admit disposable": appendBytes(appendPeer(newFrame(opAdmitDisposable, 0), newcomer), "other"),
		"remove":           appendRemoval(newFrame(opRemove, 0), Removal{Node: b.id, Force: true}),
		"trust":            appendBytes(appendUint(newFrame(opCompare, 0), 1), b.id),
		"transfer":         appendBytes(newFrame(opTransfer, 0), b.id),
	} {
		if _, err := pc.request(frame).wait(t.Context()); err == nil || !strings.Contains(err.Error(), "may not do") {
			t.Errorf("%s: %v", name, err)
		}
	}
	if a.table.isOutdated() || a.table.isRemoved(b.id) {
		t.Error("its word about other nodes counts")
	}

	asVoter := identity.Peer{ID: b.id, Address: "127.0.0.1:1", Worker: true, Credential: "pool"}
	if err := a.admission.admitHere(asVoter); !errors.Is(err, errBarred) {
		t.Errorf("a credential gets the id of a voter: %v", err)
	}
	if err := w.Membership.Remove(t.Context(), Removal{}); err != nil || a.hasMember(w.id) {
		t.Errorf("it cannot leave: %v", err)
	}
}

func TestOnlyDisposableNodesAreRemovedWhenDead(t *testing.T) {
	t.Parallel()
	a, b, w := withDisposable(t)
	token, _ := a.cfg.Tokens.IssueWorker()
	earlier := newNode(t).joinWith(a, token)
	for _, n := range []*node{earlier, b, w} {
		n.Close()
		eventually(t, "it is down", func() bool { return a.Roster.connTo(n.id) == nil })
	}

	// b may have got its vote by now, and a new name would wait for it.
	a.raft.DemoteVoter(raft.ServerID(b.id), 0, 0)

	// Nor does a node that joins by itself replace the one whose address it has got.
	for _, p := range []identity.Peer{{Name: "new"}, {Name: "name-of-" + b.id, Worker: true, Credential: "pool"}} {
		p.ID, p.Address = datadir.NewID(), b.way.address()
		if err := a.admission.admitHere(p); err != nil {
			t.Fatal(err)
		}
	}
	a.rules.Store(&Disposal{After: time.Millisecond})
	a.journal.await(t, 2, "node removed")
	if a.hasMember(w.id) || !a.hasMember(b.id) || !a.hasMember(earlier.id) {
		t.Errorf("%+v", a.Roster.Members())
	}
}

func TestVoterRenewsTheCertificateOfADisposableNode(t *testing.T) {
	t.Parallel()
	a, _, w := withDisposable(t)
	ca, err := tls.LoadX509KeyPair(a.dir.File("cluster/ca.pem"), a.dir.File("cluster/ca-key.pem"))
	if err != nil {
		t.Fatal(err)
	}
	leaf := *w.cfg.Identity.ClientTLS("", "").Certificates[0].Leaf
	leaf.NotAfter = time.Now().Add(time.Hour)
	der, err := x509.CreateCertificate(rand.Reader, &leaf, ca.Leaf, leaf.PublicKey, ca.PrivateKey)
	if err == nil {
		text := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
		err = datadir.WriteFile(w.dir.File("cluster/node.pem"), text)
	}
	if err != nil {
		t.Fatal(err)
	}

	w.Close()
	w.open()
	eventually(t, "it is renewed", func() bool { return time.Until(w.cfg.Identity.Expires()) > 2*time.Hour })
	if id, err := identity.Load(w.dir); err != nil || id.Credential != "pool" || id.NeedsVoter() {
		t.Errorf("%+v, %v", id, err)
	}
}

func TestRemovalsOfDisposableNodesAreForgotten(t *testing.T) {
	t.Parallel()
	now := time.Now()
	table := func() *peerTable {
		all := newPeerTable(identity.Peer{ID: "self"})
		all.now = func() time.Time { return now }
		all.learn(identity.Peer{ID: "voter", Address: "v:1"}, identity.Peer{ID: "worker", Address: "w:1"})
		return all
	}
	here, late := table(), table()
	here.remove("voter")
	here.removeForNow("worker")
	said := here.all()
	if here.learn(late.all()...); !here.isRemoved("worker") {
		t.Error("an older entry has undone the removal")
	}

	now = now.Add(keepRemoval + 2*time.Second)
	for _, all := range []*peerTable{here, late} {
		if all.learn(said...); len(all.all()) != 2 || !all.isRemoved("voter") {
			t.Errorf("%+v", all.all())
		}
	}
}
