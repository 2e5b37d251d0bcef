package cluster

import (
	"fmt"
	"reflect"
	"testing"

	"pogod/raftfsm/leader"
)

func TestCreditsAheadCrossTheWire(t *testing.T) {
	t.Parallel()
	sent := leader.Credits{Workers: []leader.Worker{{Name: "a", Free: 9, Batches: true}, {Name: "b", Ahead: 256}}}
	f := fields{b: appendCredits(nil, sent)}
	if got := f.credits(); f.done() != nil || !reflect.DeepEqual(got, sent) {
		t.Errorf("%+v, %v", got, f.done())
	}
}

// A new leader waits for credits of a later entry, even if nothing else in them changes.
func TestUnchangedCreditsArriveInTheEnd(t *testing.T) {
	t.Parallel()
	a, b, _ := three(t)
	for applied := range uint64(2) {
		credits := leader.Credits{Session: 3, Applied: applied}
		b.Forwarder.SetCredits(credits)
		a.wants(fmt.Sprintf("offer %+v", credits))
	}
}
