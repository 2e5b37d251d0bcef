package wshub

import (
	"cmp"
	"maps"
	"slices"
	"time"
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

// endAfter delays the report that a fact has ended, so that a page reload does not count as leaving.
const endAfter = 3 * time.Second

// endingCost limits the ends that wait, and those that are remembered: one of each for so many bytes of
// Config.MaxPendingBytes. Each takes about 700.
const endingCost = 4 << 10

// fact is that a user is on a channel or, without a user, that the channel is occupied.
type fact struct {
	app           *app
	channel, user string
}

// toldEnd is the end of a fact, and the round in which this node told its peers, or was told.
type toldEnd struct {
	fact
	stamp stamp
	round uint32
}

func (f fact) event(holds bool) hookEvent {
	begins, ends := hookMemberAdded, hookMemberRemoved
	if f.user == "" {
		begins, ends = hookOccupied, hookVacated
	}
	if holds {
		return hookEvent{Name: begins, Channel: f.channel, User: f.user}
	}
	return hookEvent{Name: ends, Channel: f.channel, User: f.user}
}

func (f fact) packet(holds bool, s stamp) *packet {
	return &packet{verb: sayReported, app: f.app.ID, channel: f.channel, user: f.user, present: holds, stamp: s}
}

func (f fact) home(v *view) *peer  { return v.homeOf(f.app, hashOf(f.app.seed, f.channel)) }
func (f fact) atHome(v *view) bool { return f.home(v) == nil }

// note records whether a fact holds now, and reports a change. The caller is the home, and holds the channel's lock.
func (w *webhooks) note(c *channel, user string, holds bool) {
	if c.app.WebhookURL == "" || c.internal() {
		return
	}
	f := fact{c.app, c.name, user}

	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case w.muted:
	case holds && w.reported[f]:
		delete(w.ending, f)
	case holds:
		w.announce(f, true)
	case !w.reported[f] || w.ending[f] != 0: // nothing to end, or the end already waits
	case c.public() && w.tooManyEnding():
		w.announce(f, false)
	default:
		w.ending[f] = w.hub.cfg.Clock.Boot() + endAfter
	}
}

// tooManyEnding reports whether no more ends should wait. While homes move, all ends wait. The caller holds mu.
func (w *webhooks) tooManyEnding() bool {
	return int64(len(w.ending)) >= w.hub.cfg.MaxPendingBytes/endingCost && w.audited == w.hub.mesh.view.Load()
}

// noteAll notes all facts that hold for a channel.
func (w *webhooks) noteAll(c *channel) {
	w.note(c, "", c.total() > 0)
	for id := range c.members {
		w.note(c, id, true)
	}
}

// announce reports that a fact begins or ends. The caller holds mu.
func (w *webhooks) announce(f fact, holds bool) {
	s := w.enqueue(f.app, f.event(holds), w.latest[f])
	w.set(f, holds, report{s, true})
	w.hub.mesh.view.Load().broadcast(f.packet(holds, s))
	if holds {
		w.toldIn[f] = w.hub.mesh.pingedIn.Load()
	}
}

// unheard reports whether this node sent a fact over an earlier connection to p's node, which may have lost it. The
// caller holds mu.
func (w *webhooks) unheard(f fact, p *peer) bool { return p.heard != 0 && w.toldIn[f] >= p.heard }

// set records the latest report of a fact. The caller holds mu.
func (w *webhooks) set(f fact, holds bool, r report) {
	w.drop(f)
	if holds {
		w.reported[f], w.latest[f] = true, r
	} else if r.stamp != 0 && w.hub.clustered() {
		w.rememberEnd(f, r)
	}
}

func (w *webhooks) drop(f fact) {
	delete(w.reported, f)
	delete(w.latest, f)
	delete(w.ending, f)
	delete(w.toldIn, f)
}

// endDue reports the ends that have waited long enough. While homes move, they keep waiting.
func (w *webhooks) endDue(now time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	v := w.hub.mesh.view.Load()
	if v != w.audited || w.muted {
		return
	}

	var due []fact
	for f, at := range w.ending {
		if !f.atHome(v) && w.reported[f] { // no home knows of the others: see forgetFacts
			delete(w.ending, f)
		} else if at <= now {
			due = append(due, f)
		}
	}
	w.endAll(due)
}

// endAll reports members before their channels. The caller holds mu.
func (w *webhooks) endAll(facts []fact) {
	slices.SortFunc(facts, func(a, b fact) int { return cmp.Compare(b.user, a.user) })
	for _, f := range facts {
		w.announce(f, false)
	}
}

// adopt applies a new view, after the channels have applied it. Only mesh.moveChannels calls it.
func (w *webhooks) adopt(v *view) {
	if w.hub.cfg.PushWebhook == nil {
		return
	}

	// The last reports of a lost peer may have reached only this node.
	passOn := slices.ContainsFunc(w.informed, func(p *peer) bool { return !slices.Contains(v.peers, p) }) && w.stamped()
	for _, p := range v.peers {
		if passOn || !slices.Contains(w.informed, p) {
			w.inform(p)
		}
	}
	w.informed = v.peers
	if !v.settled {
		return
	}

	// A node that is cut off leaves the reports to the others. If they are dead, it catches up when they are back.
	lost, cutOff := w.hub.mesh.lost()
	w.mu.Lock()
	if w.muted = cutOff; !cutOff {
		maps.Copy(w.stoodIn, lost)
	}
	w.mu.Unlock()

	w.audit(v)
	w.mu.Lock()
	w.audited = v
	w.mu.Unlock()
}

// inform sends a peer the reported facts.
func (w *webhooks) inform(p *peer) {
	if w.stamped() {
		w.sendLatest(p)
	} else {
		w.sendUnstamped(p)
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.stoodIn, p.node)
}

// sendUnstamped informs a peer that believes whatever it hears last. If this node stood in for it, it sends all facts.
// Otherwise it leaves out the facts of other connected homes: each home sends its own, in order with their changes.
// Facts that an earlier connection may have lost are always sent again.
func (w *webhooks) sendUnstamped(p *peer) {
	all := w.stoodInFor(p.node)
	for _, f := range w.facts() {
		p.awaitSpace()
		w.mu.Lock()
		home := f.home(w.audited)
		if w.reported[f] && (all || home == nil || home.lostAt.Load() != 0 || w.unheard(f, p)) {
			p.send(f.packet(true, 0))
		}
		w.mu.Unlock()
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	for _, end := range w.ended {
		if p.heard != 0 && end.round >= p.heard && !w.reported[end.fact] {
			p.send(end.packet(false, 0))
		}
	}
}

func (w *webhooks) stoodInFor(node string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.stoodIn[node] != 0
}

// overrules reports whether this node's facts must replace those of another node. That is so if it stood in for the
// node, and stamps cannot tell the node which of its facts have ended meanwhile.
func (w *webhooks) overrules(node string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	heard, stoodIn := w.stoodIn[node]
	return stoodIn && (!w.stamped() || w.forgot.round >= heard)
}

// forgetFacts drops this node's facts, because p has stood in for it and will send newer ones. The node is muted
// until the next settled view. No other node can end a fact that p never heard of, so this node schedules that end.
// The audit cancels it if the fact still holds.
func (w *webhooks) forgetFacts(p *peer) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for f := range w.reported {
		unheard := w.unheard(f, p)
		w.drop(f)
		if unheard {
			w.ending[f] = w.hub.cfg.Clock.Boot() + endAfter
		}
	}
	if !w.stamped() { // the ends may have begun again meanwhile
		w.ended = nil
		clear(w.latest)
	}
	w.muted = true
}

// audit compares the reported facts with the real state, for the channels whose home is this node.
func (w *webhooks) audit(v *view) {
	for _, f := range w.facts() {
		if f.atHome(v) {
			w.check(f)
		}
	}

	for _, c := range w.hub.allChannels() {
		c.mu.Lock()
		if c.home {
			w.noteAll(c)
		}
		c.mu.Unlock()
	}
}

// check compares one fact with the real state. The caller is its home.
func (w *webhooks) check(f fact) {
	c := f.app.lock(f.channel)
	defer c.unlock()
	w.note(c, f.user, c.members[f.user] != nil || f.user == "" && c.total() > 0)
}

func (w *webhooks) facts() []fact {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Collect(maps.Keys(w.reported))
}
