package mesh

import (
	"maps"
	"slices"
	"sync"
	"time"

	"pogod/wshub"
)

// Webhooks report when a fact begins and ends. The channel's home reports, and all nodes remember what was reported.
// So a new home repeats nothing, and can end the facts that stopped holding when the old home was lost.
//
// After a partition, the two sides remember different facts. They are reconciled in these steps:
//   - A node that is cut off is muted: it reports no facts. The others do, and note the node in stoodIn (adopt).
//   - When they meet again, they exchange their facts (inform), and the later report of each wins (stamps.go).
//   - Where stamps cannot decide (overrules), the hello says so. The node that was cut off then first drops its facts
//     and is muted, if it was not yet (forgetFacts).
//   - When the view has settled, the node is unmuted, and compares those facts with its channels (audit). Only then
//     does it report delayed ends again (endDue).
//
// A node remembers only so many ends (rememberEnd). If it has forgotten one while it stood in for a node, stamps cannot
// decide.

// fact is the wshub.Fact of a cluster.
type fact struct {
	app           *app
	channel, user string
}

func (f fact) User() string { return f.user }

// ledger is what this node knows of the reports of facts.
type ledger struct {
	mesh     *Mesh
	informed []*peer // the peers that inform has run for; only adopt uses it

	mu      sync.Mutex // guards the rest; it comes after a channel's lock and before a peer's
	facts   *wshub.Facts[fact]
	latest  map[fact]wshub.Report // of those that are reported, and of those in ended
	toldIn  map[fact]uint32       // of those that this node has reported: the round in which it told its peers
	ended   []toldEnd             // the last ends that were reported, oldest first
	forgot  toldEnd               // the last one that was dropped from ended
	audited *view                 // the last one that was audited
	muted   bool                  // this node reports no facts: see facts.go
	stoodIn map[string]uint32     // the nodes that were lost while this one went on reporting: their lastPong
}

func newLedger(m *Mesh) *ledger {
	return &ledger{
		mesh: m, audited: m.view.Load(), facts: wshub.NewFacts[fact](m.cfg),
		latest: map[fact]wshub.Report{}, toldIn: map[fact]uint32{}, stoodIn: map[string]uint32{},
	}
}

// toldEnd is the end of a fact, and the round in which this node told its peers, or was told.
type toldEnd struct {
	fact
	stamp wshub.Stamp
	round uint32
}

func (f fact) packet(holds bool, s wshub.Stamp) *packet {
	return &packet{verb: sayReported, app: f.app.ID, channel: f.channel, user: f.user, present: holds, stamp: s}
}

func (f fact) home(v *view) *peer  { return v.homeOf(f.app, hashOf(f.app.seed, f.channel)) }
func (f fact) atHome(v *view) bool { return f.home(v) == nil }

// note records whether a fact holds now, and reports a change. The caller is the home, and holds the channel's lock.
func (w *ledger) note(c *channel, user string, holds bool) {
	if !c.ReportsFacts() {
		return
	}
	f := fact{c.app, c.Name(), user}

	w.mu.Lock()
	defer w.mu.Unlock()
	mayHurry := c.Public() && w.audited == w.mesh.view.Load() // while homes move, all ends wait
	if !w.muted && w.facts.Note(f, holds, mayHurry) {
		w.announce(f, holds)
	}
}

// noteAll notes all facts that hold for a channel.
func (w *ledger) noteAll(c *channel) {
	w.note(c, "", c.total() > 0)
	for id := range c.Members() {
		w.note(c, id, true)
	}
}

// announce reports that a fact begins or ends. The caller holds mu.
func (w *ledger) announce(f fact, holds bool) {
	s := f.app.ReportFact(f.channel, f.user, holds, w.latest[f])
	w.set(f, holds, wshub.Report{Stamp: s, Own: true})
	w.mesh.view.Load().broadcast(f.packet(holds, s))
	if holds {
		w.toldIn[f] = w.mesh.pingedIn.Load()
	}
}

// unheard reports whether this node sent a fact over an earlier connection to p's node, which may have lost it. The
// caller holds mu.
func (w *ledger) unheard(f fact, p *peer) bool { return p.heard != 0 && w.toldIn[f] >= p.heard }

// set records the latest report of a fact. The caller holds mu.
func (w *ledger) set(f fact, holds bool, r wshub.Report) {
	w.drop(f)
	if holds {
		w.facts.Add(f)
		w.latest[f] = r
	} else if r.Stamp != 0 {
		w.rememberEnd(f, r)
	}
}

func (w *ledger) drop(f fact) {
	w.facts.Drop(f)
	delete(w.latest, f)
	delete(w.toldIn, f)
}

// endDue reports the ends that have waited long enough. While homes move, they keep waiting.
func (w *ledger) endDue(now time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	v := w.mesh.view.Load()
	if v != w.audited || w.muted {
		return
	}

	for f := range w.facts.Ending() {
		if !f.atHome(v) && w.facts.Reported(f) { // no home knows of the others: see forgetFacts
			w.facts.CancelEnd(f)
		}
	}
	w.endAll(w.facts.Due(now))
}

// endAll reports that facts have ended. The caller holds mu.
func (w *ledger) endAll(facts []fact) {
	for _, f := range wshub.MembersFirst(facts) {
		w.announce(f, false)
	}
}

// flush ends all facts if this is the last hub to leave.
func (w *ledger) flush() {
	_, cutOff := w.mesh.lost() // then the others may still have members
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.mesh.view.Load().lasting) == 0 && !cutOff {
		w.endAll(w.facts.All())
		w.muted = true
	}
}

// adopt applies a new view, after the channels have applied it. Only mesh.moveChannels calls it.
func (w *ledger) adopt(v *view) {
	if w.mesh.cfg.PushWebhook == nil {
		return
	}

	// The last reports of a lost peer may have reached only this node.
	isLost := func(p *peer) bool { return !slices.Contains(v.lasting, p) }
	passOn := slices.ContainsFunc(w.informed, isLost)
	for _, p := range v.lasting {
		if passOn || !slices.Contains(w.informed, p) {
			w.inform(p)
		}
	}
	w.informed = v.lasting
	if !v.settled {
		return
	}

	// A node that is cut off leaves the reports to the others. If they are dead, it catches up when they are back.
	lost, cutOff := w.mesh.lost()
	w.mu.Lock()
	if w.muted = cutOff || w.mesh.Disposable; !w.muted {
		maps.Copy(w.stoodIn, lost)
	}
	w.mu.Unlock()

	w.audit(v)
	w.mu.Lock()
	w.audited = v
	w.mu.Unlock()
}

// inform sends a peer the reported facts.
func (w *ledger) inform(p *peer) {
	w.sendLatest(p)

	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.stoodIn, p.node)
}

func (w *ledger) forgetNodes(removed func(node string) bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	maps.DeleteFunc(w.stoodIn, func(node string, _ uint32) bool { return removed(node) })
}

// overrules reports whether this node's facts must replace those of another node. That is so if it stood in for the
// node, and stamps cannot tell the node which of its facts have ended meanwhile.
func (w *ledger) overrules(node string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	heard, stoodIn := w.stoodIn[node]
	return stoodIn && w.forgot.round >= heard
}

// forgetFacts drops this node's facts, because p has stood in for it and will send newer ones. The node is muted
// until the next settled view. No other node can end a fact that p never heard of, so this node schedules that end.
// The audit cancels it if the fact still holds.
func (w *ledger) forgetFacts(p *peer) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, f := range w.facts.All() {
		unheard := w.unheard(f, p)
		w.drop(f)
		if unheard {
			w.facts.EndLater(f)
		}
	}
	w.muted = true
}

// audit compares the reported facts with the real state, for the channels whose home is this node.
func (w *ledger) audit(v *view) {
	for _, f := range w.reported() {
		if f.atHome(v) {
			w.check(f)
		}
	}

	for c := range w.mesh.allChannels() {
		c.Lock()
		if c.home {
			w.noteAll(c)
		}
		c.Unlock()
	}
}

// check compares one fact with the real state. The caller is its home.
func (w *ledger) check(f fact) {
	c := f.app.lock(f.channel)
	defer c.Release()
	w.note(c, f.user, c.Members()[f.user] != nil || f.user == "" && c.total() > 0)
}

func (w *ledger) reported() []fact {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.facts.All()
}
