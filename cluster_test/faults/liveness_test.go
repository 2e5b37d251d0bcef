package faults_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/server/api"
)

// reservation is one attempt of a job, as the state has it.
type reservation struct {
	queue, job string
	attempts   int
	since      string // tells two offers of one attempt apart
}

// reservations lists those of the load's workers and of the schedules' runs. term is that in which the
// node has all that was committed before.
func reservations(ctx context.Context, n *harness.Node) (all []reservation, term uint64, err error) {
	doc, err := n.Document(ctx, "?consistent=1")
	if err != nil {
		return nil, 0, err
	}
	names := []string{harness.QueueNow, harness.QueueLater, harness.QueueLate, harness.QueueTight}
	for _, s := range doc.Schedules {
		if s.Name == harness.RunsOften || s.Name == harness.RunsInOutage {
			names = append(names, command.RunQueues+s.Name)
		}
	}

	for _, name := range names {
		body, err := n.Get(ctx, api.ListQueues.Path+"/"+url.PathEscape(name)+"/jobs?state=reserved&limit=1000")
		if err != nil && strings.Contains(err.Error(), "404 Not Found") { // a queue of runs begins with its first
			continue
		}
		var page struct {
			Jobs []struct {
				ID         string
				Attempts   int
				ReservedAt string `json:"reserved_at"`
			}
		}
		if err := errors.Join(err, json.Unmarshal(body, &page)); err != nil {
			return nil, 0, err
		}
		for _, j := range page.Jobs {
			all = append(all, reservation{name, j.ID, j.Attempts, j.ReservedAt})
		}
	}
	return all, doc.Raft.Term, nil
}

// awaitFree waits until the reservations that a whole cluster has now are over. Those that outlast FreeWithin go
// into the record. Time counts only while there is a leader, and anew after each election, as a session's does.
func (s *siege) awaitFree(ctx context.Context) error {
	var left []reservation
	var term uint64
	var waited time.Duration
	for last := time.Now(); waited < harness.FreeWithin; harness.Pause(ctx, 5*harness.LookPause) {
		now, in, err := reservations(ctx, s.c.Nodes[0])
		switch {
		case err != nil && time.Since(last) > harness.ReadyWithin:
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
		if err := s.l.Tell(fmt.Sprint(harness.EvReserved, " ", r.queue, " ", r.job, " ", r.attempts)); err != nil {
			return err
		}
	}
	return nil
}

// outage takes the quorum away for longer than a node waits for anything, while each node has runs that it
// must interrupt. Afterwards the cluster is left alone until what was reserved is free.
func (s *siege) outage(ctx context.Context, o *ongoing) error {
	c := s.c
	harness.WriteFile(c.T, outageFile(c.Nodes[0]), nil)
	for range 2 * len(c.Nodes) {
		change(ctx, c.Nodes[o.node], api.ListSchedules.Path+"/"+harness.RunsInOutage+"/run")
	}
	if err := s.l.Tell("burst"); err != nil {
		return err
	}
	harness.Pause(ctx, harness.BurstFor/2)

	faults, end, err := s.takeQuorum(o)
	if err != nil {
		return err
	}
	harness.Pause(ctx, o.lasts)
	if err := os.Remove(outageFile(c.Nodes[0])); err != nil {
		return err
	}
	end()
	c.Whole()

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
		n, number := s.c.Nodes[i], 0
		switch o.pick / 3 % 3 {
		case 0:
			alone := ongoing{strike: strike{kind: harness.FaultAlone}, node: i}
			alone.chooseWays()
			number, err = s.note(harness.FaultAlone, harness.FormatWays(alone.ways))
			for _, w := range alone.ways {
				s.c.LAN.Cut(w)
				undo = append(undo, func() { s.c.LAN.Heal(w) })
			}
		case 1:
			number, err = s.note(harness.FaultPause, fmt.Sprint(i))
			err, undo = errors.Join(err, n.Freeze()), append(undo, n.GoOn)
		default:
			number, err = s.kill(i)
			undo = append(undo, n.Start)
		}
		if err != nil {
			return nil, nil, err
		}
		faults = append(faults, number)
	}
	return faults, end, nil
}
