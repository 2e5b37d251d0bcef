package cluster_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// strike is a planned fault.
type strike struct {
	at, lasts time.Duration
	kind      string
	leader    bool // it strikes the node that leads then, if there is one; else another
	pick      int  // which of those that may be struck; of a partition, what else is open
	again     bool // of a kill: once more, while it starts
	elected   bool // not before another node leads than the last fault has struck
}

// strikeKind says how often a kind of fault comes, and how long it lasts.
type strikeKind struct {
	kind        string
	share       int
	least, most time.Duration
}

var strikeKinds = []strikeKind{
	{faultKill, 6, 0, 8 * time.Second},
	{faultPause, 6, 200 * time.Millisecond, 12 * time.Second},
	{faultAlone, 3, time.Second, 12 * time.Second},
	{faultBridge, 2, time.Second, 12 * time.Second},
	{faultOneWay, 3, time.Second, 12 * time.Second},
}

// newStrikes draws faults of these kinds for so long. Mostly there is one at a time; now and then the next
// begins while one lasts, and with both there may be no quorum.
func newStrikes(r *rand.Rand, total time.Duration, kinds []strikeKind) (plan []strike) {
	shares := 0
	for _, k := range kinds {
		shares += k.share
	}
	at := time.Second
	for at < total {
		left := r.IntN(shares)
		k := kinds[slices.IndexFunc(kinds, func(k strikeKind) bool { left -= k.share; return left < 0 })]
		long := r.Float64()
		lasts := min(k.least+time.Duration(float64(k.most-k.least)*long*long), total-at) // most are short
		plan = append(plan, strike{
			at: at, lasts: lasts, kind: k.kind, leader: r.IntN(2) == 0 || k.kind == faultStop, pick: r.IntN(1 << 30),
			again: r.IntN(5) == 0,
		})
		if n := r.IntN(3); k.kind == faultStop && n > 0 {
			plan = append(plan[:len(plan)-1], succession(r, plan[len(plan)-1], n+1, total)...)
		}
		next := lasts
		if r.IntN(6) == 0 || beside(k.kind) && r.IntN(3) > 0 {
			next = time.Duration(r.Float64() * float64(lasts))
		} else {
			next += 300*time.Millisecond + time.Duration(r.IntN(3000))*time.Millisecond
		}
		at += next
	}
	return plan
}

// succession makes so many stops of one: of the node that leads, for long enough that another
// one is elected, then of that one, and so on.
func succession(r *rand.Rand, first strike, n int, total time.Duration) (stops []strike) {
	for i := range n {
		s := first
		s.elected, s.pick = i > 0, r.IntN(1<<30)
		s.lasts = 100*time.Millisecond + time.Duration(r.IntN(1900))*time.Millisecond
		if i == 0 {
			s.lasts = max(s.lasts, 1500*time.Millisecond)
		}
		s.lasts = min(s.lasts, total-s.at)
		stops = append(stops, s)
	}
	return stops
}

// beside reports whether a fault is one that others are to meet: it takes nothing away.
func beside(kind string) bool { return kind == faultSlow || kind == faultReads || kind == faultLoss }

// ongoing is a fault that lasts.
type ongoing struct {
	strike
	number int
	node   int // that is killed or paused
	ways   []way
	until  time.Time
	// it was killed, or its disk failed, or its clock was wrong; it runs again, and not all is as before yet
	starting bool
	since    time.Time // of a disk: when the process started that it struck
}

// siege brings planned faults over a cluster.
type siege struct {
	c       *cluster
	l       *loader
	disks   []*faultyDisk // of the nodes; nil: they cannot fail
	compare *comparison   // of the nodes while they run; nil: they were not built for that
	reloads *reloads      // of the nodes' files; nil: they were not made for that
	ongoing []*ongoing
	number  int
	struck  int       // the node that the last fault has struck
	since   time.Time // when
}

// run does what is planned, and returns when every fault is over. It fails at once, with
// errDiffer, when the nodes' logs or states are not the same.
func (s *siege) run(ctx context.Context, plan []strike) error {
	begin := time.Now()
	for len(plan) > 0 || len(s.ongoing) > 0 {
		if err := errors.Join(s.c.exited(), s.differ()); err != nil {
			return err
		}
		var err error
		s.ongoing = slices.DeleteFunc(s.ongoing, func(o *ongoing) bool {
			over, e := s.over(ctx, o)
			if err == nil {
				err = e
			}
			return over
		})
		if err == nil && len(plan) > 0 && time.Since(begin) >= plan[0].at && s.room(plan[0]) {
			err = s.begin(ctx, plan[0])
			plan = plan[1:]
		}
		if err != nil {
			return err
		}
		if !pause(ctx, 4*pollPause) {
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
		return s.c.leads()
	}
	if i := s.compare.leader(); i >= 0 && s.c.nodes[i].cmd != nil {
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
		if lonely(o.kind) || lonely(p.kind) || o.kind == faultClock && o.starting {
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
	disk := []string{faultSlow, faultDisk, faultFull}
	return !beside(has) && !beside(other) || has == other || slices.Contains(disk, has) && slices.Contains(disk, other)
}

// begin lets a fault strike. The load notes it first, so that what it excuses is known.
func (s *siege) begin(ctx context.Context, p strike) error {
	leader := s.leader()
	if p.kind == faultWipe && leader >= 0 {
		p.leader = false
	} else if p.kind == faultWipe {
		p.kind = faultKill
	}
	p.leader = p.leader && p.kind != faultStream

	free := []int{}
	for i := range s.c.nodes {
		if (i == leader) == p.leader || leader < 0 {
			free = append(free, i)
		}
	}
	for _, o := range s.ongoing {
		if o.ways != nil && slices.Contains([]string{faultAlone, faultBridge, faultOneWay}, p.kind) ||
			o.kind == faultClock && p.kind == faultClock {
			p.kind = faultPause // one partition at a time, and one wrong clock: with two time is what they say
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
		where = formatWays(o.ways)
	}
	s.c.t.Logf("fault %d: %s %s for %s, node %d leads",
		o.number, p.kind, where, p.lasts.Round(time.Millisecond), leader)

	if err := s.l.tell("burst"); err != nil {
		return err
	}
	if p.elected {
		pause(ctx, time.Duration(p.pick)%burstFor)
	} else {
		pause(ctx, burstFor/4+time.Duration(p.pick)%(burstFor/2))
	}
	if err := s.l.tell(fmt.Sprint("fault ", o.number, " ", p.kind, " ", where)); err != nil {
		return err
	}

	s.struck, s.since = o.node, time.Now()
	if steps := s.steps(p.kind); steps != nil {
		return errors.Join(steps(ctx, o), s.heal(o.number))
	}
	s.ongoing = append(s.ongoing, o)
	switch p.kind {
	case faultKill:
		return s.c.killed(s.l, o.node, o.number)
	case faultPause, faultStop:
		return s.c.nodes[o.node].freeze()
	case faultWipe, faultFlip, faultDisk, faultFull, faultClock, faultSlow, faultReads, faultLoss:
		return s.strikeMore(ctx, o)
	}
	for _, w := range o.ways {
		s.c.lan.cut(w)
	}
	return nil
}

// steps returns what does a fault of that kind from its beginning to its end; nil: it lasts while others begin.
func (s *siege) steps(kind string) func(context.Context, *ongoing) error {
	return map[string]func(context.Context, *ongoing) error{
		faultStream: s.stream, faultOutage: s.outage, faultReload: s.reload,
	}[kind]
}

// note has the load note a fault that is a step of another, and returns its number.
func (s *siege) note(kind, where string) (int, error) {
	s.number++
	s.c.t.Logf("fault %d: %s %s", s.number, kind, where)
	return s.number, s.l.tell(fmt.Sprint("fault ", s.number, " ", kind, " ", where))
}

// kill is a step that kills a node.
func (s *siege) kill(node int) (int, error) {
	number, err := s.note(faultKill, fmt.Sprint(node))
	return number, errors.Join(err, s.c.killed(s.l, node, number))
}

// heal has the load note that faults are over.
func (s *siege) heal(numbers ...int) (err error) {
	for _, number := range numbers {
		err = errors.Join(err, s.l.tell(fmt.Sprint("heal ", number)))
	}
	return err
}

// chooseWays sets the directions that a partition cuts. Other faults cut none.
func (o *ongoing) chooseWays() {
	x, y, z := o.node, (o.node+1)%3, (o.node+2)%3
	if o.pick%2 == 0 {
		y, z = z, y
	}
	switch o.kind {
	case faultAlone:
		o.ways = []way{{x, y}, {y, x}, {x, z}, {z, x}}
	case faultBridge:
		o.ways = []way{{x, y}, {y, x}}
	case faultOneWay:
		o.ways = []way{{x, y}}
		if o.pick%4 < 2 {
			o.ways = []way{{y, x}}
		}
	}
}

// over ends a fault when it is time, and says whether all is as before.
func (s *siege) over(ctx context.Context, o *ongoing) (bool, error) {
	if time.Now().Before(o.until) {
		return false, nil
	}
	n := s.c.nodes[o.node]
	switch {
	case slices.Contains([]string{
		faultWipe, faultFlip, faultDisk, faultFull, faultClock, faultSlow, faultReads, faultLoss,
	}, o.kind):
		if !s.overMore(ctx, o) {
			if time.Since(o.until) > 2*readyWithin && len(s.ongoing) == 1 {
				doc, err := n.document(ctx, "")
				_, notReady := n.get(ctx, "/readyz")
				return false, fmt.Errorf("node %d, struck by %q, was not as before within %s: %+v: %w",
					o.node, o.kind, 2*readyWithin, doc, errors.Join(err, notReady))
			}
			return false, nil
		}
	case o.starting:
		ask, cancel := context.WithTimeout(ctx, healedFor)
		defer cancel()
		if _, err := n.get(ask, "/readyz"); err != nil {
			if time.Since(o.until) > readyWithin && len(s.ongoing) == 1 {
				return false, fmt.Errorf("node %d was not ready again within %s: %w", o.node, readyWithin, err)
			}
			return false, nil
		}
	case o.kind == faultKill:
		n.start()
		if o.again {
			pause(ctx, time.Duration(o.pick%300)*time.Millisecond)
			if err := s.c.killed(s.l, o.node, 0); err != nil {
				return false, err
			}
			n.start()
		}
		o.starting = true
		return false, nil
	case o.kind == faultPause, o.kind == faultStop:
		if err := n.cmd.Process.Signal(unix.SIGCONT); err != nil {
			return false, err
		}
	}
	for _, w := range o.ways {
		s.c.lan.heal(w)
	}
	return true, s.heal(o.number)
}

// TestStrikes shows that a seed fixes the plan, that no fault outlasts it, and that all
// kinds come.
func TestStrikes(t *testing.T) {
	t.Parallel()
	const total = 10 * time.Minute
	draw := func(seed uint64) []strike { return newStrikes(rand.New(rand.NewPCG(seed, 1)), total, strikeKinds) }
	plan := draw(1)
	if !slices.Equal(plan, draw(1)) || slices.Equal(plan, draw(2)) {
		t.Error("the seed does not fix the plan")
	}
	count, both := map[string]int{}, 0
	for i, s := range plan {
		count[s.kind]++
		if s.at+s.lasts > total {
			t.Errorf("%+v outlasts the plan", s)
		}
		if i > 0 && plan[i-1].at+plan[i-1].lasts > s.at {
			both++
		}
	}
	if len(plan) < 60 || len(count) != 5 || both == 0 || both > len(plan)/3 {
		t.Errorf("%d faults, %d of them two at once: %v", len(plan), both, count)
	}
}
