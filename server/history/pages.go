package history

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"pogod/server/web/traffic"
)

// Pages is what a node has recorded of its own pages. Its methods may be called from many goroutines at once.
//
// The figures since the last reload are kept beside the steps, and go by the generation of PHP hosts, not by time. So
// they have no page of the old code, even if that ends after the reload.
type Pages struct {
	history *History // for cluster time

	mu      sync.Mutex // guards the rest
	rings   [len(ranges)]pageRing
	errors  traffic.Errors
	totals  traffic.Totals // since the node started
	counted bool           // it has ever had a page
	changes uint64         // how many tallies and reloads there were

	reloaded generationPages // of the last reload's generation, and of those that replace a lost parent
	newest   generationPages // its hosts answer a moment before their reload is over
}

// generationPages are the pages of a generation.
type generationPages struct {
	number uint64
	table  traffic.Table
	errors traffic.Errors
}

func (g *generationPages) add(table traffic.Packed, errors traffic.Errors) {
	g.table.Merge(table, "")
	for _, e := range errors {
		g.errors.Add(e)
	}
}

func newPages(h *History) *Pages {
	p := &Pages{history: h, totals: traffic.Totals{}}
	for r := range p.rings {
		p.rings[r].steps = make([]pageStep, ranges[r].steps)
	}
	return p
}

// Add adds an encoded traffic.Tally of a front.
func (p *Pages) Add(encoded []byte) error {
	t, err := traffic.DecodeTally(encoded)
	if err != nil {
		return err
	}
	now := p.history.present()
	ahead := now.Sub(p.history.clock.Now()) // of the front's clock
	for i, e := range t.Errors {
		t.Errors[i].At = e.At.Add(ahead).Round(time.Millisecond).UTC()
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	p.counted = true
	p.changes++
	p.totals.Merge(t.Table)
	p.moveTo(now)
	for r := range p.rings {
		p.rings[r].open.Merge(t.Table, "")
	}

	for _, e := range t.Errors {
		p.errors.Add(e)
	}

	generation := cmp.Or(t.Generation, max(p.newest.number, p.reloaded.number))
	if generation > p.newest.number {
		p.newest = generationPages{number: generation}
	}
	for _, g := range []*generationPages{&p.reloaded, &p.newest} {
		if generation >= g.number {
			g.add(t.Table, t.Errors)
		}
	}
	return nil
}

// Reloaded says that a reload has let a generation of PHP hosts take over.
func (p *Pages) Reloaded(generation uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()

	p.changes++
	p.reloaded = generationPages{number: generation}
	if p.newest.number >= generation {
		p.reloaded.add(p.newest.table.Pack(), p.newest.errors)
	}
}

// Sample notes that the node runs, so that a step without pages is no hole. Call it each second.
func (p *Pages) Sample() {
	now := p.history.present()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.moveTo(now)
}

func (p *Pages) moveTo(now time.Time) {
	for r := range p.rings {
		p.rings[r].moveTo(now.Unix() / ranges[r].step)
	}
}

// Totals returns a copy of the figures for metrics.
func (p *Pages) Totals() traffic.Totals {
	p.mu.Lock()
	defer p.mu.Unlock()
	return maps.Clone(p.totals)
}

// Answer answers a question about this node's pages.
func (p *Pages) Answer(q traffic.Question) *traffic.Answer {
	switch q.Form {
	case traffic.SinceReload:
		table, errors := p.sinceReload(q.Pattern)
		return &traffic.Answer{Since: p.history.LastReload().UnixMilli(), Table: table.Pack(), Errors: errors}

	case traffic.InBrief:
		current, _ := p.sinceReload("")
		return traffic.Brief(merged(p.last(q.Seconds).Steps, ""), current)

	case traffic.ByStep:
		a := p.last(q.Seconds)
		for i, s := range a.Steps {
			if s != "" {
				a.Steps[i] = s.Sum(q.Pattern)
			}
		}
		return a
	}

	steps := p.last(q.Seconds)
	a := &traffic.Answer{Since: steps.Since, Table: merged(steps.Steps, q.Pattern).Pack()}
	p.mu.Lock()
	defer p.mu.Unlock()
	a.Errors = slices.DeleteFunc(errorsOf(p.errors, q.Pattern), func(e traffic.Error) bool {
		return e.At.UnixMilli() < a.Since
	})
	return a
}

// AnswerPeer is Answer for a question and an answer that are encoded. The answer must not be changed.
func (p *Pages) AnswerPeer(question []byte) ([]byte, error) {
	q, err := traffic.DecodeQuestion(question)
	if err != nil {
		return nil, err
	}

	encode := func() []byte { return p.Answer(q).Encode() }
	if q.Form != traffic.InBrief {
		return encode(), nil
	}
	return p.history.answers.find(p.briefKey(q), p.history.clock.Boot(), time.Second, encode).json(), nil
}

// briefKey has all that an answer to InBrief depends on. Every member asks for one every few seconds, and it adds up
// each route of each step. So they share it.
type briefKey struct {
	seconds, now int64
	changes      uint64
}

func (p *Pages) briefKey(q traffic.Question) briefKey {
	now := p.history.present().Unix()
	p.mu.Lock()
	defer p.mu.Unlock()
	return briefKey{q.Seconds, now, p.changes}
}

func (p *Pages) sinceReload(pattern string) (*traffic.Table, traffic.Errors) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return merged([]traffic.Packed{p.reloaded.table.Pack()}, pattern), errorsOf(p.reloaded.errors, pattern)
}

func merged(steps []traffic.Packed, pattern string) *traffic.Table {
	var t traffic.Table
	for _, s := range steps {
		t.Merge(s, pattern)
	}
	return &t
}

// errorsOf returns a copy of the errors of a pattern, or of all if that is "".
func errorsOf(all traffic.Errors, pattern string) traffic.Errors {
	return slices.DeleteFunc(slices.Clone(all), func(e traffic.Error) bool {
		return pattern != "" && e.Pattern != pattern
	})
}

// last returns the whole steps that cover so many seconds, from the finest range that is long enough.
func (p *Pages) last(seconds int64) *traffic.Answer {
	r := Hour
	for r < Week && seconds > r.Seconds() {
		r++
	}
	now, length := p.history.present().Unix(), ranges[r].step
	first := max((now-min(seconds, r.Seconds()))/length, now/length-ranges[r].steps+1)

	p.mu.Lock()
	defer p.mu.Unlock()
	ring := &p.rings[r]
	ring.pack()
	a := &traffic.Answer{Since: first * length * 1000, Step: length}
	for number := first; number <= now/length; number++ {
		a.Steps = append(a.Steps, ring.at(number))
	}
	return a
}

// pageRing holds the steps of a range. As in a ring of jobs, a step's number decides its place.
type pageRing struct {
	steps  []pageStep
	number int64          // of the open step
	open   *traffic.Table // nil: no step is open
}

type pageStep struct {
	number int64
	table  traffic.Packed // "": a hole
}

func (r *pageRing) place(number int64) *pageStep {
	return &r.steps[uint64(number)%uint64(len(r.steps))]
}

func (r *pageRing) at(number int64) traffic.Packed {
	if s := r.place(number); s.number == number {
		return s.table
	}
	return ""
}

// moveTo opens a step, with what it had before.
func (r *pageRing) moveTo(number int64) {
	if r.open != nil && r.number == number {
		return
	}
	r.pack()
	r.number, r.open = number, &traffic.Table{}
	r.open.Merge(r.at(number), "")
}

// pack brings steps up to date.
func (r *pageRing) pack() {
	if r.open != nil {
		*r.place(r.number) = pageStep{r.number, r.open.Pack()}
	}
}
