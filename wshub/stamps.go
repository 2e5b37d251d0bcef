package wshub

import (
	"maps"
	"slices"
)

// Around a cut, two nodes can report the same fact, and each can miss what the other has said. So each report has a
// stamp, which orders it as the receiver of the webhooks does. All nodes keep the latest stamp of each fact, and
// exchange them whenever a connection begins or ends. The home then knows what the receiver believes, and corrects it.

// stamp is the time_ms of a report's webhook, followed by 16 bits of the report's place in it. 0: unknown.
type stamp uint64

const placeBits = 16

func stampAt(millis int64, place int) stamp { return stamp(millis)<<placeBits | stamp(place) }

func (s stamp) millis() int64 { return int64(s >> placeBits) }

// report is the latest report of a fact that a node knows of.
type report struct {
	stamp
	own bool // this node has made it
}

// precedes reports whether the receiver would sort the hook's next event after this report. Only one webhook keeps
// the order of events with the same time_ms.
func (r report) precedes(hook *webhook) bool {
	return r.millis() < hook.Time || r.own && r.stamp < hook.nextStamp()
}

func (h *webhook) nextStamp() stamp { return stampAt(h.Time, len(h.Events)) }

// stamped reports whether the cluster's feature level has stamps. Only a node of a cluster may ask.
func (w *webhooks) stamped() bool { return w.hub.mesh.Features().HubFields.Has(tagStamp) }

// learn records what another node has reported, unless a later report is known. A report without a stamp counts as
// the latest.
func (w *webhooks) learn(f fact, holds bool, s stamp) {
	if f.app.WebhookURL == "" {
		return
	}

	w.mu.Lock()
	known, knows := w.latest[f]
	if !knows && !holds { // an end that was forgotten here must not push out a later one
		known.stamp = w.forgot.stamp
	}
	news := s == 0 || s > known.stamp
	if news {
		w.set(f, holds, report{stamp: s})
	}
	w.mu.Unlock()

	// In a view that has not settled, the audit is still to come.
	if v := w.hub.mesh.view.Load(); news && s != 0 && v.settled && f.atHome(v) {
		w.check(f)
	}
}

// rememberEnd keeps the stamp of an end, and drops the oldest one beyond the limit. The caller holds mu.
func (w *webhooks) rememberEnd(f fact, r report) {
	w.latest[f] = r
	w.ended = append(w.ended, toldEnd{f, r.stamp, w.hub.mesh.pingedIn.Load()})
	if int64(len(w.ended)) <= w.hub.cfg.MaxPendingBytes/endingCost {
		return
	}

	w.forgot, w.ended = w.ended[0], w.ended[1:]
	if f := w.forgot.fact; w.latest[f].stamp == w.forgot.stamp && !w.reported[f] {
		delete(w.latest, f)
	}
}

// sendLatest sends a peer the latest report of every fact that holds, and of every end that is remembered.
func (w *webhooks) sendLatest(p *peer) {
	w.mu.Lock()
	facts := slices.Collect(maps.Keys(w.latest))
	w.mu.Unlock()

	for _, f := range facts {
		p.awaitSpace()
		w.mu.Lock()
		if r, known := w.latest[f]; known {
			p.send(f.packet(w.reported[f], max(r.stamp, 1))) // what came without a stamp must not count as the latest
		}
		w.mu.Unlock()
	}
}
