package mesh

import (
	"maps"
	"slices"

	"pogod/wshub"
)

// Around a cut, two nodes can report the same fact, and each can miss what the other has said. So each report has a
// stamp, which orders it as the receiver of the webhooks does. All nodes keep the latest stamp of each fact, and
// exchange them whenever a connection begins or ends. The home then knows what the receiver believes, and corrects it.

// learn records what another node has reported, unless a later report is known. A report without a stamp counts as
// the latest.
func (w *ledger) learn(f fact, holds bool, s wshub.Stamp) {
	if f.app.WebhookURL == "" {
		return
	}

	w.mu.Lock()
	known, knows := w.latest[f]
	if !knows && !holds { // an end that was forgotten here must not push out a later one
		known.Stamp = w.forgot.stamp
	}
	news := s == 0 || s > known.Stamp
	if news {
		w.set(f, holds, wshub.Report{Stamp: s})
	}
	w.mu.Unlock()

	// In a view that has not settled, the audit is still to come.
	if v := w.mesh.view.Load(); news && s != 0 && v.settled && f.atHome(v) {
		w.check(f)
	}
}

// rememberEnd keeps the stamp of an end, and drops the oldest one beyond the limit. The caller holds mu.
func (w *ledger) rememberEnd(f fact, r wshub.Report) {
	w.latest[f] = r
	w.ended = append(w.ended, toldEnd{f, r.Stamp, w.mesh.pingedIn.Load()})
	if int64(len(w.ended)) <= w.mesh.cfg.MaxPendingBytes/wshub.EndingCost {
		return
	}

	w.forgot, w.ended = w.ended[0], w.ended[1:]
	if f := w.forgot.fact; w.latest[f].Stamp == w.forgot.stamp && !w.facts.Reported(f) {
		delete(w.latest, f)
	}
}

// sendLatest sends a peer the latest report of every fact that holds, and of every end that is remembered.
func (w *ledger) sendLatest(p *peer) {
	w.mu.Lock()
	facts := slices.Collect(maps.Keys(w.latest))
	w.mu.Unlock()

	for _, f := range facts {
		p.awaitSpace()
		w.mu.Lock()
		if r, known := w.latest[f]; known {
			stamp := max(r.Stamp, 1) // what came without a stamp must not count as the latest
			p.send(f.packet(w.facts.Reported(f), stamp))
		}
		w.mu.Unlock()
	}
}
