//go:build !race

package raftfsm_test

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/raftfsm"
)

// generator turns a plan into the steps of a cluster. It looks at one replica, as a leader and its workers would, so
// that most commands find something to do.
type generator struct {
	plan
	fsm    *raftfsm.FSM
	take   func(*step) *difference // has that replica take a step, and notes the outcome in it
	random *rand.Rand              // of the present entry or move

	log   []step
	found *difference

	now      int64
	term     uint64
	opening  uint64 // the last one of any node
	revision uint64 // of the vault
	sessions [generatedNodes]uint64
	sent     map[uint64][]command.Batch // by session
	jobs     []knownJob                 // those that were pushed or settled, the last at the end
	fence    uint64                     // of the lock that was taken last
	accepted command.Command            // the last Accept
}

type knownJob struct {
	queue string
	id    command.JobID
}

const (
	generatedNodes = 3
	firstTime      = 1_700_000_000_000 // 2023-11-14T22:13:20Z
)

// move is something that a node, a leader or an operator does.
type move struct {
	weight int
	trait  string // only runs with this trait have the move; "": all do
	make   func(g *generator) []command.Command
}

var moves = []move{
	{3, "new definitions", (*generator).define},
	{4, "", (*generator).openSession},
	{2, "", (*generator).endSession},
	{3, "set time", (*generator).setTime},
	{1, "", (*generator).raiseLevel},
	{16, "", (*generator).tick},

	{30, "", (*generator).push},
	{8, "", (*generator).pushMany},
	{32, "", (*generator).reserve},
	{32, "", (*generator).settle},
	{12, "remote workers", (*generator).workRemotely},
	{16, "steps", (*generator).handle},
	{5, "steps", (*generator).signal},
	{8, "outboxes", (*generator).pushRows},
	{5, "outboxes", (*generator).tendOutbox},
	{12, "", (*generator).changeJobs},
	{8, "operator", (*generator).changeQueue},
	{6, "pauses", (*generator).pause},
	{3, "overrides", (*generator).override},

	{10, "", (*generator).planSlots},
	{4, "", (*generator).changeSchedule},
	{2, "", (*generator).fillSlot},

	{12, "", (*generator).changeLock},
	{6, "", (*generator).pushWithLock},
	{14, "", (*generator).changeValue},
	{2, "", (*generator).setSecret},
	{1, "", (*generator).compare},
	{1, "", (*generator).noteBackup},
}

// play returns the steps up to the first difference, and that difference or nil.
func (p plan) play(fsm *raftfsm.FSM, take func(*step) *difference) ([]step, *difference) {
	g := &generator{plan: p, fsm: fsm, take: take, now: firstTime, term: 1, sent: map[uint64][]command.Batch{}}
	g.draw(p.seed)
	g.enter(command.NoLag, 0, only(command.Command{Op: command.SetLevel, Number: p.level}))
	g.enter(command.NoLag, 0, append(g.define(), g.openAll()...))
	g.gatherCrowd()

	for _, e := range p.entries {
		g.playEntry(e)
	}
	return g.log, g.found
}

func (g *generator) playEntry(e plannedEntry) {
	g.draw(e.seed)
	if g.sometimes("scenes", 20) {
		oneOf(g, scenes...)(g)
	}
	if e.staging != nil {
		e.staging.playIfPossible(g)
	}

	g.draw(e.seed + 1)
	g.passTime()
	lag, node := g.lag(), g.random.IntN(generatedNodes)
	var commands []command.Command
	for _, seed := range e.moves {
		g.draw(seed)
		commands = append(commands, g.move()...)
	}

	g.draw(e.seed + 3) // a report comes beside the moves, so that it takes no turn from the rare ones
	if g.sometimes("scheduled tasks", 8) {
		commands = append(commands, g.reportTasks()...)
	}

	g.draw(e.seed + 4) // so do children
	if g.knows(command.PushChildren) && g.sometimes("children", 3) {
		commands = append(commands, g.fanOut()...)
	}

	g.draw(e.seed + 5) // and pauses by name, and replacing pushes
	if g.knowsControls() && g.sometimes("controls", 2) {
		commands = append(commands, g.control()...)
	}

	g.draw(e.seed + 2)
	if lag == command.EndsLag {
		commands = append(commands, command.Command{Op: command.SetTime, Time: g.now + int64(g.below(20_000))})
	}
	g.enter(lag, node, commands)
	if g.oneIn(12) {
		g.tickWhileDue()
	}
	if g.knows(command.Once) && g.sometimes("numbered calls", 10) {
		g.callOnce()
	}
}

func (g *generator) passTime() {
	g.now += oneOf[int64](g, 0, 0, 1, 30, 300, 1500, 7000)
	if g.sometimes("days", 25) {
		g.now += 25 * hour
	}
	if g.oneIn(15) {
		g.term++
	}
}

func (g *generator) lag() command.Lag {
	lag := oneOf(g, command.NoLag, command.MayLag, command.MayLag, command.MayLag, command.MayLag, command.EndsLag)
	if !g.has("lags") || !g.fsm.Features().Follows(command.LagsNoted) {
		return command.NoLag
	}
	return lag
}

func (g *generator) move() []command.Command {
	total := 0
	for _, m := range moves {
		total += m.weight
	}

	lot := g.random.IntN(total)
	for _, m := range moves {
		lot -= m.weight
		if lot < 0 && (m.trait == "" || g.has(m.trait)) {
			return m.make(g)
		}
	}
	return nil
}

// tickWhileDue proposes Ticks as a leader does, and then one more, which must have nothing to do.
func (g *generator) tickWhileDue() {
	const most = 100
	for range most {
		due, now := g.fsm.NextTick()
		g.enter(command.NoLag, 0, only(command.Command{Op: command.Tick}))
		if due > now || g.found != nil {
			return
		}
	}
	g.found = &difference{kind: "Ticks are due for ever"}
}

// enter adds an entry with the commands that the level has. Those of a node go into a batch of that node.
func (g *generator) enter(lag command.Lag, node int, commands []command.Command) {
	s := step{term: g.term, time: g.now, lag: lag}
	var batch []byte
	for _, c := range commands {
		if encoded := encodeWithin(c, g.fsm.Features()); c.Op < command.Push {
			s.leader = append(s.leader, encoded...)
		} else {
			batch = append(batch, encoded...)
		}
	}
	s.batch = g.batch(g.sessions[node], batch)
	g.add(s)
}

// batch numbers a node's commands. Without commands, the node may repeat a batch whose answer was lost.
func (g *generator) batch(session uint64, commands []byte) command.Batch {
	sent := g.sent[session]
	last := uint64(len(sent))
	if len(commands) == 0 {
		if last == 0 || !g.oneIn(3) {
			return command.Batch{}
		}
		return sent[last-1-g.below(min(last, 4))]
	}

	b := command.Batch{Session: session, Number: last + 1, Watermark: last - min(last, g.below(4)), Commands: commands}
	if g.oneIn(50) { // the batch before it was lost
		b.Number++
		return b
	}
	g.sent[session] = append(sent, b)
	return b
}

// add has a step taken, unless the run has already failed.
func (g *generator) add(s step) {
	if g.found != nil {
		return
	}
	s.level, s.luck = g.fsm.Level(), g.random.Uint64()
	g.found = g.take(&s)
	g.log = append(g.log, s)

	_, g.now = g.fsm.NextTick()
	for _, a := range s.answers() {
		if a.result.Code == command.Accepted {
			g.learn(a)
		}
	}
}

// learn notes what later commands may refer to.
func (g *generator) learn(a answered) {
	switch a.Op {
	case command.OpenSession:
		if node := slices.Index(nodeNames[:], a.Node); node >= 0 {
			g.sessions[node] = a.result.Session
		}
	case command.Push, command.PushMany, command.RetryFailed, command.Rerun, command.Correct:
		g.jobs = append(g.jobs, knownJob{a.Queue, a.result.Job})
	case command.Ack, command.Fail, command.Release, command.Postpone, command.Sleep, command.WaitFor,
		command.AwaitChildren:
		g.jobs = append(g.jobs, knownJob{a.Queue, a.Job})
	case command.Lock:
		g.fence = a.result.Count
	case command.SetSecret:
		g.revision = max(g.revision, a.Number+1)
	}
}

// encodeWithin encodes a command without the fields and options that a level lacks. It returns nil if the level
// lacks the command.
func encodeWithin(c command.Command, f *command.Features) []byte {
	c.Options = tagged.Only(c.Options, f.Options.Has)
	encoded, err := c.Append(nil)
	if err != nil {
		panic(fmt.Sprintf("the generator has made %s: %v", describeFields(c), err))
	}

	encoded = tagged.Item([]byte{byte(c.Op)}, tagged.Only(fieldsOf(encoded), f.Commands[c.Op].Has))
	if !f.Allow(encoded) {
		return nil
	}
	return encoded
}

// fieldsOf returns the tagged fields of one encoded command.
func fieldsOf(encoded []byte) []byte {
	_, size := binary.Uvarint(encoded[1:])
	return encoded[1+size:]
}

// draw takes the next random numbers from a seed.
func (g *generator) draw(seed uint64) { g.random = rand.New(rand.NewPCG(seed, 1)) }

// has reports whether this run has a trait at all. Some faults show only while other things do not happen.
func (g *generator) has(trait string) bool {
	return rand.NewPCG(g.seed, uint64(crc32.ChecksumIEEE([]byte(trait)))).Uint64()%10 < 7
}

// sometimes is true once in n times, in a run that has the trait.
func (g *generator) sometimes(trait string, n int) bool { return g.oneIn(n) && g.has(trait) }

func (g *generator) oneIn(n int) bool      { return g.random.IntN(n) == 0 }
func (g *generator) below(n uint64) uint64 { return g.random.Uint64N(n) }

func (g *generator) secondsBelow(n uint64) time.Duration {
	return time.Duration(g.below(n)) * time.Second
}

// delay is in milliseconds.
func (g *generator) delay() uint64 { return oneOf[uint64](g, 0, 0, 1, 900, 4000, 30_000) }

func oneOf[T any](g *generator, all ...T) T { return all[g.random.IntN(len(all))] }

// someOf returns the first of all: none, some or all of them.
func someOf[T any](g *generator, all ...T) []T { return all[:g.random.IntN(len(all)+1)] }

func only(c command.Command) []command.Command { return []command.Command{c} }

// knows reports whether the present feature level has a command.
func (g *generator) knows(op command.Op) bool {
	_, ok := g.fsm.Features().Commands[op]
	return ok
}
