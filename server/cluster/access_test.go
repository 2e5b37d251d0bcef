package cluster

import (
	"errors"
	"io"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/command"
	"pogod/server/cluster/identity"
)

// strike takes a node off the list of another, which then has no record of a removal.
func (n *node) strike(other *node) {
	n.raft.mu.Lock()
	defer n.raft.mu.Unlock()
	n.raft.servers = slices.DeleteFunc(n.raft.servers, func(s raft.Server) bool { return string(s.ID) == other.id })
}

// gets returns the bytes that a node gets from another on a connection of that protocol.
func (n *node) gets(from *node, proto string) string {
	k, err := n.port.dial(from.listens, from.id, proto, patience)
	if err != nil {
		n.t.Fatal(err)
	}
	defer k.Close()
	_ = k.SetDeadline(time.Now().Add(patience))
	b, _ := io.ReadAll(k)
	return string(b)
}

// givingData returns a leader that writes something on each protocol that carries data.
func givingData(t *testing.T) *node {
	t.Helper()
	a := newNode(t)
	a.send = func(_ string, w io.Writer) error {
		_, err := io.WriteString(w, "jobs")
		return err
	}
	a.found()
	a.Hubs.ServeHub(sendEvents)
	return a
}

func sendEvents(_ string, hub net.Conn) {
	_, _ = io.WriteString(hub, "events")
	_ = hub.(*conn).CloseWrite()
	_, _ = io.Copy(io.Discard, hub)
	hub.Close()
}

// A certificate opens nothing once its node is off the list, though nobody remembers a removal.
func TestOnlyThePresentListGivesAccess(t *testing.T) {
	t.Parallel()
	for name, token := range map[string]func(*identity.Tokens) string{
		"voter":       func(all *identity.Tokens) string { token, _ := all.Issue(); return token },
		"worker node": func(all *identity.Tokens) string { token, _ := all.IssueWorker(); return token },
		"credential":  func(all *identity.Tokens) string { return all.IssueFor("w", "pool") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := givingData(t)
			a.level.Store(command.Floor)
			third := newNode(t).join(a)
			b := newNode(t).joinWith(a, token(a.cfg.Tokens))
			connected(t, a, b)
			protos := []string{identity.ProtoState, identity.ProtoHub, identity.ProtoRenewal}
			for _, proto := range protos {
				if b.gets(a, proto) == "" {
					t.Error("a member gets nothing on", proto)
				}
			}

			a.lead(third.id) // a leader would turn a stray into a removal
			a.strike(b)
			eventually(t, "its connections are ended", func() bool {
				return a.Roster.connTo(b.id) == nil && a.Roster.connFrom(b.id) == nil
			})
			for _, proto := range protos {
				if got := b.gets(a, proto); got != "" {
					t.Errorf("an outsider gets %q on %s", got, proto)
				}
			}
			if _, err := a.Hubs.DialHub(b.id); err == nil {
				t.Error("the hub dials an outsider")
			}
			if _, err := b.stream.Dial(raft.ServerAddress(a.id), time.Second); err == nil {
				t.Error("an outsider speaks raft to a node that has a leader")
			}
			if others := a.Roster.Others(); len(others) != 1 || others[third.id] == "" {
				t.Error("the other members:", others)
			}
			k := &conn{node: b.id, credential: b.cfg.Identity.Credential, proto: identity.ProtoPeer}
			if slices.ContainsFunc(a.connector.tableFor(k), func(p identity.Peer) bool { return p.ID == third.id }) {
				t.Error("an outsider learns of a third node")
			}
			if a.table.isRemoved(b.id) {
				t.Error("a removal has decided it, not the list")
			}
		})
	}
}

// A node that was away follows a leader that has joined meanwhile, but gives it no data before it leads.
func TestANodeWithAnOldListFindsANewLeader(t *testing.T) {
	t.Parallel()
	a := givingData(t)
	b := newNode(t).join(a)
	connected(t, a, b)
	a.strike(b)
	a.lead("")
	get(t, a.changed, "that nobody leads")

	k, err := b.stream.Dial(raft.ServerAddress(a.id), patience)
	if err != nil {
		t.Fatal(err)
	}
	k.Close()
	if got := b.gets(a, identity.ProtoState); got != "" {
		t.Errorf("it gets %q", got)
	}

	a.lead(b.id)
	get(t, a.changed, "who leads")
	connected(t, a, b)
}

// The id of a member is no use with the certificate of another role.
func TestTheListNamesTheCredential(t *testing.T) {
	t.Parallel()
	a := found(t)
	rules := a.port.access()
	rules.members = memberList{servers: []raft.Server{{ID: "member", Address: "member"}}}
	if err := rules.check(&conn{node: "member", credential: "pool"}); !errors.Is(err, errOutsider) {
		t.Error(err)
	}
}

// A new node has no configuration until its data file has come.
func TestAHelloPutsNobodyOnTheList(t *testing.T) {
	t.Parallel()
	a := found(t)
	a.level.Store(command.Floor)
	outsider := newNode(t).joinWith(a, a.cfg.Tokens.IssueFor("w", "pool"))
	connected(t, a, outsider)
	outsider.Close()
	eventually(t, "its last frames are read", func() bool {
		return a.Roster.connTo(outsider.id) == nil && a.Roster.connFrom(outsider.id) == nil
	})
	a.strike(outsider)
	a.table.learn(identity.Peer{ID: outsider.id, Version: removed, Name: untilPrefix + "0"}) // a forgotten removal

	fresh := newNode(t).join(a)
	fresh.Hubs.ServeHub(sendEvents)
	if fresh.Roster.list().has(outsider.id) {
		t.Fatal("the removal has not happened")
	}

	outsider.seeds = []string{fresh.listens}
	outsider.open()
	fresh.journal.await(t, 1, "a connection from a node ended", outsider.id)
	eventually(t, "the outsider has read the answer to its hello", func() bool {
		return outsider.Roster.list().has(fresh.id)
	})
	if got := outsider.gets(fresh, identity.ProtoHub); got != "" {
		t.Errorf("an outsider gets %q", got)
	}
}
