package cluster

import (
	"crypto/tls"
	"net"
	"testing"
	"time"

	"pogod/server/cluster/identity"
)

// idle opens connections to the node's port that never say a word.
func (n *node) idle(t *testing.T, count int) {
	t.Helper()
	for range count {
		c, err := net.Dial("tcp", n.listens)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close() })
	}
}

// Connections that are opened and left idle keep no member out, and no node that joins.
func TestIdleConnectionsKeepNobodyOut(t *testing.T) {
	t.Parallel()
	a := found(t)
	a.idle(t, 600)
	began := time.Now()
	b := newNode(t).join(a)
	if took := time.Since(began); took >= handshakeFor {
		t.Errorf("a node joined after %s, when the idle ones had ended", took)
	}
	a.idle(t, 600)
	b.Close()
	b.open()
	connected(t, a, b)
}

// Those who said that they join and then nothing keep out nobody who has a token.
func TestSilentJoinsKeepNobodyOut(t *testing.T) {
	t.Parallel()
	a := found(t)
	for range 3 * joins {
		c, err := tls.Dial("tcp", a.listens, &tls.Config{
			InsecureSkipVerify: true, MinVersion: tls.VersionTLS13, NextProtos: []string{identity.ProtoJoin},
		})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close() })
	}
	connected(t, a, newNode(t).join(a))
}
