package history

import (
	"bytes"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"pogod/internal/parse"
	"pogod/internal/tagged"
)

// Range is how far an answer looks back.
type Range uint8

// The ranges. Numbers are append-only.
const (
	Hour Range = iota
	Day
	Week
)

const finestStep = 10 // seconds

var ranges = [...]struct {
	name        string
	step, steps int64 // the length of a step in seconds, and how many there are
}{
	Hour: {"hour", finestStep, 360},
	Day:  {"day", 600, 144},
	Week: {"week", 3600, 168},
}

// String returns the name used in a query.
func (r Range) String() string { return ranges[r].name }

// Seconds returns the length of a range.
func (r Range) Seconds() int64 { return ranges[r].step * ranges[r].steps }

// ParseRange reads what String returned, in any case. It also takes a range's length, such as "24h".
func ParseRange(text string) (Range, error) {
	length, _ := parse.Duration(text) // 0 for a name
	for i, r := range ranges {
		if strings.EqualFold(text, r.name) || length == time.Duration(r.step*r.steps)*time.Second {
			return Range(i), nil
		}
	}
	return 0, errors.New("must be hour, day or week")
}

// step is the figures of all series in one step of a range. It never changes, so it is read without a lock.
type step struct {
	in      Range
	number  int64  // its beginning in unix seconds, divided by its length
	seconds uint64 // that were recorded
	sampled bool   // it is known how many jobs waited
	cells   []byte // a list: each item is an id and packed figures, in the order of the ids

	starts []uint32 // where each item begins in cells
}

// index fills starts. It fails if cells is no list.
func (s *step) index() error {
	n, ok := tagged.Count(s.cells)
	if !ok {
		return tagged.ErrMalformed
	}

	s.starts = make([]uint32, 0, n)
	for r := numbers(s.cells); len(r) > 0; r.bytes(int(r.next())) {
		s.starts = append(s.starts, uint32(len(s.cells)-len(r)))
	}
	return nil
}

func (s *step) cellAt(start uint32) (id uint64, packed numbers) {
	r := numbers(s.cells[start:])
	packed = r.bytes(int(r.next()))
	id = packed.next()
	return id, packed
}

// find returns the packed figures of a series, or nil if nothing happened to it.
func (s *step) find(id uint64) numbers {
	i, found := slices.BinarySearchFunc(s.starts, id, func(start uint32, id uint64) int {
		has, _ := s.cellAt(start)
		return int(has - id)
	})
	if !found {
		return nil
	}
	_, packed := s.cellAt(s.starts[i])
	return packed
}

// sums are figures by id.
type sums map[uint64]*figures

func (s sums) of(id uint64) *figures {
	f := s[id]
	if f == nil {
		f = &figures{}
		s[id] = f
	}
	return f
}

// with returns a copy of the step that has these figures.
func (s *step) with(all sums) *step {
	var cells, item []byte
	for _, id := range slices.Sorted(maps.Keys(all)) {
		item = all[id].pack(appendNumbers(item[:0], id))
		cells = tagged.Item(cells, item)
	}

	packed := *s
	packed.cells = bytes.Clone(cells) // without the room that append has left
	_ = packed.index()                // it is a list
	return &packed
}

// ring holds the steps of a range. A step's number decides its place, where it replaces whatever is there.
type ring struct {
	in    Range
	steps []*step // nil: a hole

	mostBytes int // of a step; 0: it is bounded only by the places

	// The step that is being filled is kept unpacked, and is packed when somebody reads it.
	open     step
	sums     sums // nil: no step is open
	unpacked bool // steps lacks the latest of open and sums
}

func (r *ring) place(number int64) **step {
	return &r.steps[uint64(number)%uint64(len(r.steps))]
}

// at returns a packed step, or nil for a hole.
func (r *ring) at(number int64) *step {
	if s := *r.place(number); s != nil && s.number == number {
		return s
	}
	return nil
}

// moveTo opens the step that has a second, with what it had before.
func (r *ring) moveTo(second int64, who *roster) {
	number := second / ranges[r.in].step
	if r.sums == nil || r.open.number != number {
		r.close()
		r.open, r.sums = step{in: r.in, number: number}, sums{}

		if old := r.at(number); old != nil {
			r.open.seconds, r.open.sampled = old.seconds, old.sampled
			r.sums = old.unpack(who.heir)
		}
	}
	r.unpacked = true
}

func (r *ring) add(t *tally, who *roster) {
	r.moveTo(t.at, who)
	r.open.seconds += t.seconds
	for _, c := range t.cells {
		r.sums.of(who.heir(c.of.id)).merge(&c.figures)
		if kindOf(c.of.id) == ofQueue && c.from == fromApplication {
			r.sums.of(totalID).merge(&c.figures)
		}
	}
}

// sample notes how many jobs wait, by id.
func (r *ring) sample(second int64, waiting map[uint64]uint64, who *roster) {
	r.moveTo(second, who)
	r.open.sampled = true
	for id, n := range waiting {
		f := r.sums.of(id)
		f.waiting = max(f.waiting, n)
	}
}

// pack brings steps up to date.
func (r *ring) pack() {
	if !r.unpacked {
		return
	}

	s := r.open.with(r.sums)
	if r.mostBytes > 0 && s.size() > r.mostBytes {
		s = r.open.with(r.sums.folded(r.mostBytes))
	}
	*r.place(s.number), r.unpacked = s, false
}

func (r *ring) close() {
	r.pack()
	r.sums = nil
}

// last returns the steps that end with the one that has a second, and the number of the first.
func (r *ring) last(second int64) (steps []*step, first int64) {
	r.pack()
	steps = make([]*step, len(r.steps))
	first = second/ranges[r.in].step - int64(len(steps)) + 1
	for i := range steps {
		steps[i] = r.at(first + int64(i))
	}
	return steps, first
}
