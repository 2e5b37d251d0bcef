package history

import (
	"cmp"
	"slices"
	"strings"
)

// Query selects a Plot. Without Queue and Name it is for all jobs of the application.
type Query struct {
	Range   Range
	Queue   string
	Name    string // in all queues: Queue is then ignored
	Unnamed bool   // only the jobs of Queue that have no name
}

// Plot is the history of a range. A time is null for a step without an attempt.
//
// Each list has a value for each step, or null if the node has none. The last step is not over yet.
type Plot struct {
	From      int64      `json:"from"`      // the beginning of the first step in unix seconds
	Step      int64      `json:"step"`      // seconds
	Pushed    []*uint64  `json:"pushed"`    // new jobs and retries of failed ones
	Done      []*uint64  `json:"done"`      // acked jobs
	Failed    []*uint64  `json:"failed"`    // jobs that failed or expired
	Released  []*uint64  `json:"released"`  // attempts that ended without ack or fail
	Postponed []*uint64  `json:"postponed"` // postponements, sleeps and waits: they spend no attempt
	Waiting   []*uint64  `json:"waiting"`   // the most ready jobs in a sample; null for a name
	WaitP50   []*float64 `json:"wait_p50"`  // the median of the seconds from ready to started
	WaitP95   []*float64 `json:"wait_p95"`  // their 95th percentile
	RunP50    []*float64 `json:"run_p50"`   // the median of the seconds that an attempt ran
	RunP95    []*float64 `json:"run_p95"`   // their 95th percentile
	Marks     []Mark     `json:"marks"`     // of this node
	Tracked   bool       `json:"tracked"`   // false if the queue or name has had no job or is not among the busiest
}

// Table has the sums of a range, by queue or by name.
type Table struct {
	Seconds uint64 `json:"seconds"` // of the range that the node has recorded
	Total   Row    `json:"total"`   // without dead letters, notices and webhooks
	Other   *Row   `json:"other"`   // all that has no row; null: there is nothing
	Rows    []Row  `json:"rows"`    // the busiest first

	Slower []Slowdown `json:"slower,omitempty"` // the worst first, also those beyond the limit
}

// Row is a line of a Table. A row for jobs without a name has their queue instead.
type Row struct {
	Name      string   `json:"name"`
	Queue     string   `json:"queue"`     // empty for a name
	Pushed    uint64   `json:"pushed"`    // new jobs and retries of failed ones
	Done      uint64   `json:"done"`      // acked jobs
	Failed    uint64   `json:"failed"`    // jobs that failed or expired
	Released  uint64   `json:"released"`  // attempts that ended without ack or fail
	Postponed uint64   `json:"postponed"` // postponements, sleeps and waits: they spend no attempt
	WaitP50   *float64 `json:"wait_p50"`  // the median of the seconds from ready to started; null: there was no attempt
	WaitP95   *float64 `json:"wait_p95"`  // their 95th percentile
	RunP50    *float64 `json:"run_p50"`   // the median of the seconds that an attempt ran
	RunP95    *float64 `json:"run_p95"`   // their 95th percentile
}

// view is what an answer is made from. Nothing in it changes.
type view struct {
	steps  []*step
	first  int64 // the number of the first step
	now    int64 // cluster time, unix milliseconds
	roster *roster
	marks  []Mark
}

func (h *History) view(r Range) view {
	h.kept.Lock()
	defer h.kept.Unlock()

	v := view{now: h.clusterTime(), roster: h.roster, marks: []Mark{}}
	v.steps, v.first = h.rings[r].last(v.now / 1000)
	for _, m := range h.marks.all {
		if i := m.At/ranges[r].step - v.first; i >= 0 && i < ranges[r].steps {
			v.marks = append(v.marks, m)
		}
	}
	return v
}

// subject returns whose figures a query asks for. It is empty for all jobs.
func (q Query) subject() (kind, Subject) {
	if q.Name != "" || q.Unnamed {
		return ofName, nameOf(q.Queue, q.Name)
	}
	return ofQueue, Subject{Queue: q.Queue}
}

func (h *History) plot(q Query) *Plot {
	v, length := h.view(q.Range), ranges[q.Range].step
	k, subject := q.subject()
	of := v.roster.bySubject[k][subject]
	if subject == (Subject{}) {
		of = &series{id: totalID}
	}

	p := newPlot(len(v.steps))
	p.From, p.Step, p.Marks, p.Tracked = v.first*length, length, v.marks, of != nil
	for i, s := range v.steps {
		if s == nil {
			continue
		}

		var packed numbers
		if of != nil {
			packed = s.find(of.id)
		}
		unplaced := of == nil || s.number*length*1000 <= of.since || s.isFolded()
		if packed == nil && unplaced && v.hasOthers(s, k) { // its jobs may be among them
			continue
		}

		var f figures
		f.mergePacked(packed)
		p.set(i, &f)
		if s.sampled && k == ofQueue && (packed != nil || !unplaced) {
			p.Waiting[i] = new(f.waiting)
		}
	}
	return p
}

// hasOthers reports whether a step has figures that no series has a place for.
func (v *view) hasOthers(s *step, k kind) bool {
	return s.find(uint64(k)) != nil || slices.ContainsFunc(s.starts, func(start uint32) bool {
		id, _ := s.cellAt(start)
		return v.roster.heir(id) == uint64(k)
	})
}

func newPlot(steps int) *Plot {
	counts := func() []*uint64 { return make([]*uint64, steps) }
	times := func() []*float64 { return make([]*float64, steps) }
	return &Plot{
		Pushed: counts(), Done: counts(), Failed: counts(), Released: counts(), Postponed: counts(), Waiting: counts(),
		WaitP50: times(), WaitP95: times(), RunP50: times(), RunP95: times(),
	}
}

func (p *Plot) set(i int, f *figures) {
	r := rowOf(Subject{}, f)
	p.Pushed[i], p.Done[i], p.Failed[i], p.Released[i] = &r.Pushed, &r.Done, &r.Failed, &r.Released
	p.Postponed[i] = &r.Postponed
	p.WaitP50[i], p.WaitP95[i], p.RunP50[i], p.RunP95[i] = r.WaitP50, r.WaitP95, r.RunP50, r.RunP95
}

func rowOf(s Subject, f *figures) Row {
	return Row{
		Name: s.Name, Queue: s.Queue, Pushed: f.pushed, Done: f.done, Failed: f.failed, Released: f.released,
		Postponed: f.postponed, WaitP50: f.wait.quantile(0.5), WaitP95: f.wait.quantile(0.95),
		RunP50: f.run.quantile(0.5), RunP95: f.run.quantile(0.95),
	}
}

// table has at most limit rows. The rest is added to "other".
func (h *History) table(k kind, r Range, limit int) *Table {
	v := h.view(r)
	t, all := &Table{Rows: []Row{}}, sums{}
	for _, s := range v.steps {
		if s == nil {
			continue
		}
		t.Seconds += min(s.seconds, uint64(ranges[r].step))
		for _, start := range s.starts {
			if id, packed := s.cellAt(start); kindOf(id) == k || id == totalID {
				all.of(id).mergePacked(packed)
			}
		}
	}
	t.Total = rowOf(Subject{}, all.of(totalID))

	var other figures
	var busiest []*series
	for id, f := range all {
		switch s := v.roster.byID[id]; {
		case id == totalID || f.events() == 0 && f.wait.n == 0:
		case s == nil:
			other.merge(f)
		default:
			busiest = append(busiest, s)
		}
	}
	slices.SortFunc(busiest, func(a, b *series) int {
		return cmp.Or(cmp.Compare(all[b.id].events(), all[a.id].events()),
			strings.Compare(a.Name, b.Name), strings.Compare(a.Queue, b.Queue))
	})

	for i, s := range busiest {
		if i < limit {
			t.Rows = append(t.Rows, rowOf(s.Subject, all[s.id]))
		} else {
			other.merge(all[s.id])
		}
	}
	if other.events() > 0 || other.wait.n > 0 {
		t.Other = new(rowOf(Subject{}, &other))
	}
	t.Slower = h.slowdowns(busiest)
	return t
}
