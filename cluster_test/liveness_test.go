package cluster_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/server/admin"
)

// The bounds of liveness. They are wide: a majority may first need an election and the data file, on a busy machine.
const (
	acceptedWithin = 20 * time.Second // two healthy nodes that hear each other accept a push
	freeWithin     = 15 * time.Second // a whole cluster ends a reservation: no handler takes more than 8 s
	owedWithin     = 5 * time.Second  // of that time, at least so much is after the end of its attempt
)

// checkAccepts finds pushes that failed on one of two nodes, although these had been a healthy majority
// for acceptedWithin, in which no node accepted a push. Each such time is one violation.
func (h *history) checkAccepts() {
	accepted, stalls := h.acceptedAt(), map[int]string{}
	faults := append([]event{{what: evHeal}}, h.faults...) // all is well at the beginning
	for a := range h.nodes {
		for b := range a {
			healthy := during(faults, h.at, func(active []event) bool { return canServe(active, a, b) })
			for _, p := range h.pushes {
				if p.code != 5 && p.code != codeWithdrawn || p.node != a && p.node != b {
					continue
				}
				from := p.endAt - acceptedWithin.Microseconds()
				next, _ := slices.BinarySearch(accepted, from)
				if (next == len(accepted) || accepted[next] > p.endAt) &&
					slices.ContainsFunc(healthy, func(s span) bool { return s.from <= from && p.endAt <= s.to }) {
					stalls[next] = fmt.Sprintf("nodes %d and %d could talk, and no push was accepted from %s to %s",
						b, a, micros(from).Round(time.Millisecond), micros(p.endAt).Round(time.Millisecond))
				}
			}
		}
	}
	for _, i := range slices.Sorted(maps.Keys(stalls)) {
		h.violate(stalled, "%s", stalls[i])
	}
}

// canServe reports whether two of three nodes are healthy and hear each other while these faults last.
func canServe(active []event, a, b int) bool {
	return !slices.ContainsFunc(active, func(e event) bool {
		switch e.fault {
		case faultLoss, faultStream, faultOutage, faultReload, faultClock: // what they stop has its own fault
			return false
		case faultSlow, faultReads, faultDisk, faultFull: // the third node may lead
			return true
		}
		ways := parseWays(e.where)
		return e.where == fmt.Sprint(a) || e.where == fmt.Sprint(b) ||
			slices.Contains(ways, way{a, b}) || slices.Contains(ways, way{b, a})
	})
}

// checkReserved judges the reservations that have outlasted freeWithin: a handler of the load must have been
// at work on each, not long before.
func (h *history) checkReserved() {
	for _, e := range h.reserved {
		running := false
		if j := h.jobs[e.job]; j != nil {
			for _, a := range j.deliveries {
				last := a.at
				for _, c := range a.calls {
					last = max(last, c.at, c.endAt)
				}
				running = running || a.attempts == e.attempts && micros(e.at-last) < owedWithin
			}
		}
		if !running {
			h.violate(stranded, "job %s of queue %s was still reserved for attempt %d at %s, and nothing ran it",
				e.job, e.queue, e.attempts, micros(e.at).Round(time.Millisecond))
		}
	}
}

// reservation is one attempt of a job, as the state has it.
type reservation struct {
	queue, job string
	attempts   int
}

// reservations lists those of the load's workers and of the schedules' runs. term is that in which the
// node has all that was committed before.
func (n *node) reservations(ctx context.Context) (all []reservation, term uint64, err error) {
	doc, err := n.document(ctx, "?consistent=1")
	if err != nil {
		return nil, 0, err
	}
	names := []string{queueNow, queueLater, queueLate, queueTight}
	for _, s := range doc.Schedules {
		if s.Name == runsOften || s.Name == runsInOutage {
			names = append(names, command.RunQueues+s.Name)
		}
	}

	for _, name := range names {
		body, err := n.get(ctx, admin.QueuesPath+"/"+url.PathEscape(name)+"/jobs?state=reserved&limit=1000")
		if err != nil && strings.Contains(err.Error(), "404 Not Found") { // a queue of runs begins with its first
			continue
		}
		var page struct {
			Jobs []struct {
				ID       string
				Attempts int
			}
		}
		if err := errors.Join(err, json.Unmarshal(body, &page)); err != nil {
			return nil, 0, err
		}
		for _, j := range page.Jobs {
			all = append(all, reservation{name, j.ID, j.Attempts})
		}
	}
	return all, doc.Raft.Term, nil
}

// awaitFree waits until the reservations that a whole cluster has now are over. Those that outlast freeWithin go
// into the record. Time counts only while there is a leader, and anew after each election, as a session's does.
func (s *siege) awaitFree(ctx context.Context) error {
	var left []reservation
	var term uint64
	var waited time.Duration
	for last := time.Now(); waited < freeWithin; pause(ctx, 5*lookPause) {
		now, in, err := s.c.nodes[0].reservations(ctx)
		switch {
		case err != nil && time.Since(last) > readyWithin:
			return fmt.Errorf("the reserved jobs are not listed: %w", err)
		case err != nil:
			continue
		case term == 0:
			left = now
		}

		left = slices.DeleteFunc(slices.Clone(left), func(r reservation) bool { return !slices.Contains(now, r) })
		if len(left) == 0 {
			return nil
		}
		if waited += min(time.Since(last), time.Second); in != term {
			waited = 0
		}
		term, last = in, time.Now()
	}

	for _, r := range left {
		if err := s.l.tell(fmt.Sprint(evReserved, " ", r.queue, " ", r.job, " ", r.attempts)); err != nil {
			return err
		}
	}
	return nil
}

// outage takes the quorum away for longer than a node waits for anything, while each node has runs that it
// must interrupt. Afterwards the cluster is left alone until what was reserved is free.
func (s *siege) outage(ctx context.Context, o *ongoing) error {
	c := s.c
	writeFile(c.t, c.nodes[0].outageFile(), nil)
	for range 2 * len(c.nodes) {
		c.nodes[o.node].change(ctx, admin.SchedulesPath+"/"+runsInOutage+"/run")
	}
	if err := s.l.tell("burst"); err != nil {
		return err
	}
	pause(ctx, burstFor/2)

	faults, end, err := s.takeQuorum(o)
	if err != nil {
		return err
	}
	pause(ctx, o.lasts)
	if err := os.Remove(c.nodes[0].outageFile()); err != nil {
		return err
	}
	end()
	c.whole()

	if err := s.heal(faults...); err != nil {
		return err
	}
	return s.awaitFree(ctx)
}

// takeQuorum cuts all nodes from each other, or pauses or kills all but one. It returns the faults and what ends them.
func (s *siege) takeQuorum(o *ongoing) (faults []int, end func(), err error) {
	var undo []func()
	end = func() {
		for _, f := range undo {
			f()
		}
	}

	for _, i := range []int{(o.node + 1) % 3, (o.node + 2) % 3} {
		n, number := s.c.nodes[i], 0
		switch o.pick / 3 % 3 {
		case 0:
			alone := ongoing{strike: strike{kind: faultAlone}, node: i}
			alone.chooseWays()
			number, err = s.note(faultAlone, formatWays(alone.ways))
			for _, w := range alone.ways {
				s.c.lan.cut(w)
				undo = append(undo, func() { s.c.lan.heal(w) })
			}
		case 1:
			number, err = s.note(faultPause, fmt.Sprint(i))
			err, undo = errors.Join(err, n.freeze()), append(undo, n.goOn)
		default:
			number, err = s.kill(i)
			undo = append(undo, n.start)
		}
		if err != nil {
			return nil, nil, err
		}
		faults = append(faults, number)
	}
	return faults, end, nil
}
