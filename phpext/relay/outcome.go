package relay

import (
	"encoding/binary"
	"fmt"

	"pogod/internal/tagged"
)

// Outcome is what a PHP process tells the front about a page, for the figures of pages. No client gets any of it.
type Outcome struct {
	Status  int
	Route   string // that the script has named; "": none
	Error   string // why the page has failed, if it has
	Broken  bool   // a fatal error has ended the script before its answer was complete
	Ignored bool   // the script does not want to be counted
}

// The flags of an outcome.
const (
	isBroken = 1 << iota
	isIgnored
)

func appendOutcome(b []byte, op Op, o *Outcome) []byte {
	var flags byte
	if o.Broken {
		flags |= isBroken
	}
	if o.Ignored {
		flags |= isIgnored
	}

	b, at := begin(b, op)
	b = append(binary.AppendUvarint(b, uint64(o.Status)), flags)
	b = tagged.Item(tagged.Item(b, o.Route), o.Error)
	finish(b, at)
	return b
}

// ParseOutcome reads the bytes of an End or a Free, and keeps none of them. It ignores what follows the fields that it
// knows. It fails with ErrFrame if there is no outcome.
func ParseOutcome(frame []byte) (Outcome, error) {
	f := fields{s: string(frame)}
	status, flags := f.int(), f.byte()
	o := Outcome{
		Status: int(status), Route: f.string(), Error: f.string(),
		Broken: flags&isBroken != 0, Ignored: flags&isIgnored != 0,
	}
	if f.bad {
		return Outcome{}, fmt.Errorf("%w: an outcome", ErrFrame)
	}
	return o, nil
}
