package cluster

import (
	"errors"
	"testing"

	"pogod/internal/command"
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
