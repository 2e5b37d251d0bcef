package history

import (
	"encoding/json"
	"maps"
	"slices"

	"pogod/internal/tagged"
)

// maxHosts is how many workers, pools and pages have a history of their processes.
const maxHosts = 64

// Usage is how many processes a worker, a pool or the pages have on this node, and how many of them work.
type Usage struct {
	Host            string // such as "worker/mail"
	Processes, Busy int
}

// ProcessPlots has the processes of this node, with one value for each step of a range.
type ProcessPlots struct {
	From  int64         `json:"from"` // the beginning of the first step, unix seconds
	Step  int64         `json:"step"` // seconds
	Marks []Mark        `json:"marks"`
	Hosts []ProcessPlot `json:"hosts"` // sorted by name
}

// ProcessPlot is the history of the processes of one host.
//
// Each list has the most processes in each step, or null for a step without a sample.
type ProcessPlot struct {
	Name      string    `json:"name"` // pages, pool/NAME or worker/NAME
	Processes []*uint64 `json:"processes"`
	Busy      []*uint64 `json:"busy"`
}

// peak is one step of a host. As in a ring, its number decides its place.
type peak struct {
	number          uint64 // 0: a hole
	processes, busy uint64
}

// hostPeaks is the history of one host.
type hostPeaks struct {
	sampled int64 // last, in unix seconds
	in      [len(ranges)][]peak
}

func newHostPeaks() *hostPeaks {
	p := &hostPeaks{}
	for r := range p.in {
		p.in[r] = make([]peak, ranges[r].steps)
	}
	return p
}

func (p *hostPeaks) place(r Range, number uint64) *peak {
	return &p.in[r][number%uint64(len(p.in[r]))]
}

func (p *hostPeaks) add(u Usage, second int64) {
	p.sampled = second
	for r := range p.in {
		number := uint64(second / ranges[r].step)
		at := p.place(Range(r), number)
		if at.number != number {
			*at = peak{number: number}
		}
		at.processes, at.busy = max(at.processes, uint64(u.Processes)), max(at.busy, uint64(u.Busy))
	}
}

// SampleProcesses notes the processes of the moment. Call it each second, with all hosts.
func (h *History) SampleProcesses(all []Usage) {
	h.kept.Lock()
	defer h.kept.Unlock()

	second := h.clusterTime() / 1000
	for _, u := range all {
		if p := h.hosts[u.Host]; p != nil {
			p.add(u, second)
		}
	}

	// New hosts come last, so that they take the place of no host that still runs.
	for _, u := range all {
		if h.hosts[u.Host] == nil && h.makeRoomForHost(second) {
			h.hosts[u.Host] = newHostPeaks()
			h.hosts[u.Host].add(u, second)
		}
	}
}

// makeRoomForHost drops the host that has been gone longest, if all places are taken. kept is held.
func (h *History) makeRoomForHost(now int64) (ok bool) {
	if len(h.hosts) < maxHosts {
		return true
	}

	var gone *hostPeaks
	for _, p := range h.hosts {
		if p.sampled != now && (gone == nil || p.sampled < gone.sampled) {
			gone = p
		}
	}
	maps.DeleteFunc(h.hosts, func(_ string, p *hostPeaks) bool { return p == gone })
	return gone != nil
}

// Processes returns ProcessPlots as JSON, which must not be changed. It may be two seconds old.
func (h *History) Processes(r Range) json.RawMessage {
	return h.answer(r, plotLasts, func() any { return h.processPlots(r) })
}

// processPlots leaves out the hosts that have no sample in the range.
func (h *History) processPlots(r Range) *ProcessPlots {
	v := h.view(r)
	doc := &ProcessPlots{From: v.first * ranges[r].step, Step: ranges[r].step, Marks: v.marks, Hosts: []ProcessPlot{}}

	h.kept.Lock()
	defer h.kept.Unlock()
	for _, name := range slices.Sorted(maps.Keys(h.hosts)) {
		plot, sampled := ProcessPlot{name, make([]*uint64, len(v.steps)), make([]*uint64, len(v.steps))}, false
		for i := range v.steps {
			number := uint64(v.first) + uint64(i)
			if at := *h.hosts[name].place(r, number); at.number == number {
				plot.Processes[i], plot.Busy[i], sampled = &at.processes, &at.busy, true
			}
		}
		if sampled {
			doc.Hosts = append(doc.Hosts, plot)
		}
	}
	return doc
}

// storedHost is a hostPeaks in the file.
type storedHost struct {
	name    string
	sampled int64
	peaks   []byte // four numbers for each: its range, its number, processes and busy
}

// The tags are append-only.
func (s *storedHost) fields() tagged.Fields {
	return tagged.Fields{1: &s.name, 2: &s.sampled, 3: &s.peaks}
}

func (h *History) storedHosts() (all []storedHost) {
	h.kept.Lock()
	defer h.kept.Unlock()

	for name, p := range h.hosts {
		s := storedHost{name: name, sampled: p.sampled}
		for r, peaks := range p.in {
			for _, at := range peaks {
				if at.number != 0 {
					s.peaks = appendNumbers(s.peaks, uint64(r), at.number, at.processes, at.busy)
				}
			}
		}
		all = append(all, s)
	}
	return all
}

func (h *History) restoreHost(s *storedHost) error {
	p := newHostPeaks()
	for rest := numbers(s.peaks); len(rest) > 0; {
		r, at := rest.next(), peak{rest.next(), rest.next(), rest.next()}
		if r >= uint64(len(ranges)) {
			return ErrDamaged
		}
		*p.place(Range(r), at.number) = at
	}

	if p.sampled = s.sampled; len(h.hosts) < maxHosts {
		h.hosts[s.name] = p
	}
	return nil
}
