package wshub

// Each report of a fact (facts.go) has a stamp, which orders it as the receiver of the webhooks does.

// Stamp is the time_ms of a report's webhook, followed by 16 bits of the report's place in it. 0: unknown.
type Stamp uint64

const placeBits = 16

func stampAt(millis int64, place int) Stamp { return Stamp(millis)<<placeBits | Stamp(place) }

func (s Stamp) millis() int64 { return int64(s >> placeBits) }

// Report is the latest report of a fact that a node knows of.
type Report struct {
	Stamp
	Own bool // this node has made it
}

// precedes reports whether the receiver would sort the hook's next event after this report. Only one webhook keeps
// the order of events with the same time_ms.
func (r Report) precedes(hook *webhook) bool {
	return r.millis() < hook.Time || r.Own && r.Stamp < hook.nextStamp()
}

func (h *webhook) nextStamp() Stamp { return stampAt(h.Time, len(h.Events)) }

// ReportFact reports that a user is on a channel or, without a user, that the channel is occupied; or that this no
// longer holds. The receiver will sort it after the earlier report.
func (a *LiveApp) ReportFact(channel, user string, holds bool, earlier Report) Stamp {
	begins, ends := hookMemberAdded, hookMemberRemoved
	if user == "" {
		begins, ends = hookOccupied, hookVacated
	}
	e := hookEvent{Name: ends, Channel: channel, User: user}
	if holds {
		e.Name = begins
	}

	w := a.hub.hooks
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.enqueue(a, e, earlier)
}
