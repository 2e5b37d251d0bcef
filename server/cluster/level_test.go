package cluster

import (
	"errors"
	"io"
	"testing"

	"pogod/internal/command"
	"pogod/server/cluster/identity"
)

func TestALevelHoldsBackFrames(t *testing.T) {
	t.Parallel()
	older := *command.At(1)
	older.PeerFrames &^= 1<<opReload | 1<<opOffer
	pc := idle(found(t))
	pc.features = func() *command.Features { return &older }

	pc.post(newFrame(opOffer, 0), 0)
	if _, err := pc.requestOf(newFrame(opReload, 0)).wait(t.Context()); !errors.Is(err, command.ErrHeldBack) {
		t.Error(err)
	}
	if b := pc.next(); b != nil {
		t.Errorf("a newer frame is sent: %x", b)
	}

	pc.post(newFrame(opPing, 0), 0)
	if pc.next() == nil {
		t.Error("a frame of the level is not sent")
	}
}

func TestTheLogSaysOnceWhyAMemberThatWasDownIsRefused(t *testing.T) {
	t.Parallel()
	n, p := found(t), &peer{id: "old"}
	refusal := n.connector.services.checkLevel(command.Floor - 1)
	for _, err := range []error{io.EOF, refusal, io.EOF, refusal} {
		n.connector.logDown(p, err)
	}

	n.journal.await(t, 1, "level=INFO", "node=old", "run the newer pogod there")
	n.journal.await(t, 2, "level=DEBUG", "node=old")
}

func TestAHeldLevel(t *testing.T) {
	t.Parallel()
	most := command.MaxLevel()
	for _, c := range []struct{ hold, reached, want uint64 }{{0, 1, most}, {1, 1, 1}, {1, 2, 2}, {most + 1, 1, most}} {
		n := Services{Level: func() uint64 { return c.reached }}
		if got := n.ownLevel(c.hold); got != c.want {
			t.Errorf("%+v: %d", c, got)
		}
	}
}

func TestAProcessThatStaplesNoLevelGetsRaftOnlyAfterItsHello(t *testing.T) {
	t.Parallel()
	pt := &port{}
	from := func(nonce uint64, proto string) *conn {
		return &conn{node: "a", proto: proto, process: nodeProcess{nonce: nonce}}
	}
	for _, proto := range []string{identity.ProtoRaft, identity.ProtoHub} {
		pt.noteGreeted(from(1, identity.ProtoPeer))
		if err := pt.checkFloor(from(1, proto)); err != nil {
			t.Errorf("%s after the hello: %v", proto, err)
		}
		for _, other := range []uint64{0, 2} {
			if err := pt.checkFloor(from(other, proto)); !errors.Is(err, errUngreeted) {
				t.Errorf("%s of another process with that id: %v", proto, err)
			}
		}
	}

	if err := pt.checkFloor(from(2, identity.ProtoState)); err != nil {
		t.Error("a node that has no data yet cannot greet:", err)
	}
}
