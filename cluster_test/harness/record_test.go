package harness

import "testing"

// TestRecordRoundTrip writes and reads every kind of event.
func TestRecordRoundTrip(t *testing.T) {
	t.Parallel()
	for _, what := range []string{
		evDial, evPush, evPushed, EvGot, evLeft, EvSettle, EvSettled, evLost, evDark, evCut, EvFault, evHeal,
		evAbandoned, EvReserved,
	} {
		e := Event{What: what}
		for i, f := range e.fields() {
			switch f := f.(type) {
			case *int64:
				*f = -int64(i)
			case *int:
				*f = i
			case *uint64:
				*f = 1<<63 + uint64(i)
			case *string:
				*f = "w" + what
			}
		}
		line := string(e.append(nil))
		got, err := parseEvent(line)
		if err != nil || got != e {
			t.Errorf("%q became %+v (%v), want %+v", line, got, err, e)
		}
	}
	for _, line := range []string{"", "cut", "pushed 1 2 3 4 5 6", "lost x 1 push", "nothing 1"} {
		if e, err := parseEvent(line); err == nil {
			t.Errorf("%q became %+v", line, e)
		}
	}
}

// TestPayload reads payloads back, and sees one that was changed.
func TestPayload(t *testing.T) {
	t.Parallel()
	for _, units := range []int{0, 1, 300} {
		s := payload(42, planLeave, units)
		if n, p, ok := ParsePayload(s); n != 42 || p != planLeave || !ok {
			t.Errorf("%d units became %d %s %v", units, n, p, ok)
		}
		if _, _, ok := ParsePayload(s + "x"); ok {
			t.Error("a byte more is not seen")
		}
	}
}
