package faults_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"pogod/cluster_test/harness"
)

// voters is how many nodes vote. Any further ones are worker nodes.
const voters = 3

// ongoing is a fault that lasts.
type ongoing struct {
	strike
	number int
	node   int // that is killed or paused
	ways   []harness.Way
	until  time.Time
	// it was killed, or its disk failed, or its clock was wrong; it runs again, and not all is as before yet
	starting bool
	since    time.Time // of a disk: when the process started that it struck
	end      func()    // of a gray failure

	transfers harness.Transfers
}

// siege brings planned faults over a cluster.
type siege struct {
	c        *harness.Cluster
	l        *harness.Loader
	disks    []*harness.FaultyDisk // of the nodes; nil: they cannot fail
	compare  *comparison           // of the nodes while they run; nil: they were not built for that
	reloads  *reloads              // of the nodes' files; nil: they were not made for that
	keys     *keyLoad              // nil: there is no load of locks and counters
	limits   *limitLoad            // nil: there is no load of queues with limits
	aside    *asideLoad            // nil: no name is paused, and no job replaced
	stepped  *stepLoad             // nil: there is no load of jobs with steps
	families *familyLoad           // nil: there is no load of parents with children
	remote   *remoteLoad           // nil: there are no remote workers
	rows     *outboxLoad           // nil: there is no load of an outbox
	numbered *numberedLoad
	fills    *backfillLoad       // nil: there is no load of back-fills
	pages    *pageLoad           // nil: the nodes serve none
	hub      *hubLoad            // nil: the siege has no load of events
	found    []harness.Violation // by the faults themselves
	ongoing  []*ongoing
	number   int
	struck   int       // the node that the last fault has struck
	since    time.Time // when

	comparisons *compareLoad    // nil: no state is made to differ
	supervised  *supervisedLoad // nil: there are no supervisors
	trays       []*trayLoad

	cutAfter time.Duration // then only the last fault of the plan still comes; 0: all do
	tally    tally

	isOfMinutes bool // it is planned for at least runOfMinutes

	overlap bool // see harness.LoadSpec
}

// stuckAfter outlasts each fault with its recovery. The limits of single faults do not count while several last.
const stuckAfter = 10 * time.Minute

// run does what is planned, and returns when every fault is over. It fails at once, with
// errDiffer, when the nodes' logs or states are not the same.
func (s *siege) run(ctx context.Context, plan []strike) error {
	begin := time.Now()
	for len(plan) > 0 || len(s.ongoing) > 0 {
		if err := errors.Join(s.c.Exited(), s.differ()); err != nil {
			return err
		}
		if len(s.ongoing) > 0 && time.Since(s.since) > stuckAfter {
			return fmt.Errorf("%d faults are not over, %s after the last has begun", len(s.ongoing), stuckAfter)
		}

		var err error
		s.ongoing = slices.DeleteFunc(s.ongoing, func(o *ongoing) bool {
			over, e := s.over(ctx, o)
			if err == nil {
				err = e
			}
			return over
		})
		if s.cutAfter > 0 && time.Since(begin) > s.cutAfter && len(plan) > 1 {
			s.c.T.Logf("the time is over: %d planned faults are left out", len(plan)-1)
			plan = plan[len(plan)-1:]
		}
		if err == nil && len(plan) > 0 && time.Since(begin) >= plan[0].at && s.room(plan[0]) {
			err = s.begin(ctx, plan[0])
			plan = plan[1:]
		}
		if err != nil {
			return err
		}
		if !harness.Pause(ctx, 4*harness.PollPause) {
			return ctx.Err()
		}
	}
	return s.differ()
}

// differ compares what the nodes have written down so far.
func (s *siege) differ() error {
	if s.compare == nil {
		return nil
	}
	err := s.compare.look()
	if errors.Is(err, errDiffer) {
		err = fmt.Errorf("after fault %d: %w", s.number, err)
	}
	return err
}

// leader returns the node that leads, -1 for none.
func (s *siege) leader() int {
	if s.compare == nil {
		return s.c.Leads()
	}
	if i := s.compare.leader(); i >= 0 && s.c.Nodes[i].Cmd != nil {
		return i
	}
	return -1
}

// electedWithin is how long a fault waits for the election that it is to strike.
const electedWithin = 4 * time.Second

// room reports whether a fault may begin beside those that last.
func (s *siege) room(p strike) bool {
	if p.elected && time.Since(s.since) < electedWithin {
		if i := s.leader(); i < 0 || i == s.struck {
			return false
		}
	}
	heavy := 0
	for _, o := range s.ongoing {
		// all are to see that it is right again
		if lonely(o.kind) || lonely(p.kind) || o.kind == harness.FaultClock && o.starting {
			return false
		}
		if !beside(o.kind) {
			heavy++
		}
	}
	return heavy < 2
}

// hinders reports whether a node that has a fault cannot have another one, too.
func hinders(has, other string) bool {
	disk := []string{
		harness.FaultSlow, harness.FaultThrottle, harness.FaultStall, harness.FaultHang,
		harness.FaultDisk, harness.FaultFull,
	}
	return !beside(has) && !beside(other) || has == other || slices.Contains(disk, has) && slices.Contains(disk, other)
}

// begin lets a fault strike. The load notes it first, so that what it excuses is known.
func (s *siege) begin(ctx context.Context, p strike) error {
	leader := s.leader()
	if p.kind == harness.FaultWipe && leader >= 0 {
		p.leader = false
	} else if p.kind == harness.FaultWipe {
		p.kind = harness.FaultKill
	}
	p.leader = p.leader && p.kind != harness.FaultStream

	free := []int{}
	for i := range s.c.Nodes {
		needsVoter := slices.Contains([]string{
			harness.FaultStream, harness.FaultOutage, harness.FaultNamesake, harness.FaultThrottle, harness.FaultExit,
			harness.FaultTransfer,
		}, p.kind)
		if ((i == leader) == p.leader || leader < 0) && (i < voters || !needsVoter) {
			free = append(free, i)
		}
	}
	for _, o := range s.ongoing {
		partitions := []string{harness.FaultAlone, harness.FaultBridge, harness.FaultOneWay}
		if o.ways != nil && slices.Contains(partitions, p.kind) ||
			o.kind == harness.FaultClock && p.kind == harness.FaultClock {
			p.kind = harness.FaultPause // one partition at a time, and one wrong clock: with two time is what they say
		}
		free = slices.DeleteFunc(free, func(i int) bool {
			return o.ways == nil && i == o.node && hinders(o.kind, p.kind)
		})
	}
	if len(free) == 0 {
		return nil // it is down already
	}

	s.number++
	o := &ongoing{strike: p, number: s.number, node: free[p.pick%len(free)], until: time.Now().Add(p.lasts)}
	o.chooseWays()
	where := fmt.Sprint(o.node)
	if o.ways != nil {
		where = harness.FormatWays(o.ways)
	}
	s.c.T.Logf("fault %d: %s %s for %s, node %d leads",
		o.number, p.kind, where, p.lasts.Round(time.Millisecond), leader)

	if err := s.l.Tell("burst"); err != nil {
		return err
	}
	if p.elected {
		harness.Pause(ctx, time.Duration(p.pick)%harness.BurstFor)
	} else {
		harness.Pause(ctx, harness.BurstFor/4+time.Duration(p.pick)%(harness.BurstFor/2))
	}
	if err := s.announce(p.kind, where); err != nil {
		return err
	}

	s.struck, s.since = o.node, time.Now()
	if !mayMiss(p.kind) {
		s.tally.add(p.kind)
	}
	if steps := s.steps(p.kind); steps != nil {
		return errors.Join(steps(ctx, o), s.heal(o.number))
	}
	s.ongoing = append(s.ongoing, o)
	if harness.IsGray(p.kind) {
		o.end = s.strikeGray(ctx, o)
		return nil
	}
	switch p.kind {
	case harness.FaultKill:
		return s.c.Killed(s.l, o.node, o.number)
	case harness.FaultPause, harness.FaultStop:
		return s.c.Nodes[o.node].Freeze()
	case harness.FaultWipe, harness.FaultFlip, harness.FaultDisk, harness.FaultFull, harness.FaultClock,
		harness.FaultSlow, harness.FaultReads, harness.FaultLoss:
		return s.strikeMore(ctx, o)
	}
	for _, w := range o.ways {
		s.c.LAN.Cut(w)
	}
	return nil
}

// steps returns what does a fault of that kind from its beginning to its end; nil: it lasts while others begin.
func (s *siege) steps(kind string) func(context.Context, *ongoing) error {
	return map[string]func(context.Context, *ongoing) error{
		harness.FaultStream: s.stream, harness.FaultOutage: s.outage, harness.FaultReload: s.reload,
		harness.FaultClone: s.clone, harness.FaultNamesake: s.namesake, harness.FaultDiffer: s.makeDiffer,
		harness.FaultExit: s.stopOnFailingDisk, harness.FaultTransfer: s.transfer,
	}[kind]
}

// note has the load note a fault that is a step of another, and returns its number.
func (s *siege) note(kind, where string) (int, error) {
	s.number++
	s.c.T.Logf("fault %d: %s %s", s.number, kind, where)
	return s.number, s.announce(kind, where)
}

// announce tells the loads of the newest fault.
func (s *siege) announce(kind, where string) error {
	if s.pages != nil {
		s.pages.struck(s.number, kind, where)
	}
	if s.supervised != nil {
		s.supervised.nodesStruck(s.number, kind)
	}
	return s.l.Tell(fmt.Sprint("fault ", s.number, " ", kind, " ", where))
}

// kill is a step that kills a node.
func (s *siege) kill(node int) (int, error) {
	number, err := s.note(harness.FaultKill, fmt.Sprint(node))
	return number, errors.Join(err, s.c.Killed(s.l, node, number))
}

// heal has the load note that faults are over.
func (s *siege) heal(numbers ...int) (err error) {
	for _, number := range numbers {
		if s.pages != nil {
			s.pages.healed(number)
		}
		if s.supervised != nil {
			s.supervised.nodesHealed(number)
		}
		err = errors.Join(err, s.l.Tell(fmt.Sprint("heal ", number)))
	}
	return err
}

// chooseWays sets the directions that a partition cuts. Other faults cut none. A voter that is alone still reaches
// the worker nodes, which must not take it for their leader.
func (o *ongoing) chooseWays() {
	x, y, z := o.node, (o.node+1)%3, (o.node+2)%3
	if x >= voters {
		y, z = o.pick/12%3, (o.pick/12+1)%3
	}
	if o.pick%2 == 0 {
		y, z = z, y
	}
	switch o.kind {
	case harness.FaultAlone:
		o.ways = []harness.Way{{From: x, To: y}, {From: y, To: x}, {From: x, To: z}, {From: z, To: x}}
		if third := 3 - y - z; x >= voters {
			o.ways = append(o.ways, harness.Way{From: x, To: third}, harness.Way{From: third, To: x})
		}
	case harness.FaultBridge:
		o.ways = []harness.Way{{From: x, To: y}, {From: y, To: x}}
	case harness.FaultOneWay:
		o.ways = []harness.Way{{From: x, To: y}}
		if o.pick%4 < 2 {
			o.ways = []harness.Way{{From: y, To: x}}
		}
	}
}

// over ends a fault when it is time, and says whether all is as before.
func (s *siege) over(ctx context.Context, o *ongoing) (bool, error) {
	if time.Now().Before(o.until) {
		return false, nil
	}

	// Its time to get ready begins when nothing else is wrong, and it has its data file.
	n := s.c.Nodes[o.node]
	if o.starting && len(s.ongoing) > 1 || o.transfers.GoOn(n) {
		o.until = time.Now()
	}

	switch {
	case slices.Contains([]string{
		harness.FaultWipe, harness.FaultFlip, harness.FaultDisk, harness.FaultFull, harness.FaultClock,
		harness.FaultSlow, harness.FaultReads, harness.FaultLoss,
	}, o.kind):
		if !s.overMore(ctx, o) {
			if time.Since(o.until) > 2*harness.ReadyWithin && len(s.ongoing) == 1 {
				doc, err := n.Document(ctx, "")
				_, notReady := n.Get(ctx, "/readyz")
				return false, fmt.Errorf("node %d, struck by %q, was not as before within %s: %+v: %w",
					o.node, o.kind, 2*harness.ReadyWithin, doc, errors.Join(err, notReady))
			}
			return false, nil
		}
	case o.starting:
		ask, cancel := context.WithTimeout(ctx, harness.HealedFor)
		defer cancel()
		if _, err := n.Get(ask, "/readyz"); err != nil {
			if time.Since(o.until) > harness.ReadyWithin && len(s.ongoing) == 1 {
				return false, fmt.Errorf("node %d was not ready again within %s: %w", o.node, harness.ReadyWithin, err)
			}
			return false, nil
		}
	case harness.IsGray(o.kind):
		o.end()
		o.starting, o.until = true, time.Now()
		return false, nil
	case o.kind == harness.FaultKill:
		n.Start()
		if o.again {
			harness.Pause(ctx, time.Duration(o.pick%300)*time.Millisecond)
			if err := s.c.Killed(s.l, o.node, 0); err != nil {
				return false, err
			}
			n.Start()
		}
		o.starting = true
		o.until = time.Now() // on a busy machine the start comes late, and its time to get ready begins only then
		return false, nil
	case o.kind == harness.FaultPause, o.kind == harness.FaultStop:
		if err := n.Cmd.Process.Signal(unix.SIGCONT); err != nil {
			return false, err
		}
	}
	for _, w := range o.ways {
		s.c.LAN.Heal(w)
	}
	return true, s.heal(o.number)
}
