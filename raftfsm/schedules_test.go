package raftfsm_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/bubble"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/search"
)

// scheduled returns definitions with schedules that fire each second.
func scheduled(n int) (encoded []byte, hash string) {
	d := definitions
	d.Schedules = map[string]string{}
	for i := range n {
		name := fmt.Sprint("s", i)
		one := cron.Definition{
			Every: time.Second, Queue: "q", Payload: name + " " + cron.Slot,
			CatchUp: cron.CatchUpAll, Window: time.Hour,
		}
		d.Schedules[name] = one.Encode()
	}
	return d.Encode()
}

// slotsOf reads from the jobs which slots of each schedule were fired, and how often.
func slotsOf(t *testing.T, c *client.Client) map[string]map[int64]int {
	t.Helper()
	all := map[string]map[int64]int{}
	for after := (queue.Position{}); ; {
		jobs, next, err := c.List(t.Context(), "q", search.Selection{State: queue.IsReady}, after, 1000)
		if err != nil {
			t.Fatal(err)
		}
		for _, j := range jobs {
			name, text, _ := strings.Cut(string(j.Payload), " ")
			slot, err := time.Parse(time.RFC3339, text)
			if err != nil {
				t.Fatal(err)
			}
			if all[name] == nil {
				all[name] = map[int64]int{}
			}
			all[name][slot.Unix()]++
		}
		if next == (queue.Position{}) {
			return all
		}
		after = next
	}
}

// Whoever leads, and however he ends, each slot of each schedule gives one job.
func TestEachSlotGivesOneJobWhileLeadersEnd(t *testing.T) {
	t.Parallel()
	const schedules, rounds = 50, 4
	bubble.Test(t, func(t *testing.T) {
		c := newTrioInBubble(t)
		encoded, hash := scheduled(schedules)
		_, base := definitions.Encode()
		if err := c.leading().leader.Redefine(t.Context(), encoded, hash, base); err != nil {
			t.Fatal(err)
		}
		for round := range rounds {
			old := c.leading()
			c.fires(old, 2)
			if round%2 == 0 {
				c.separate(old) // with entries that nobody else has
				c.fires(c.leading(), 2)
				c.connect(old)
				continue
			}
			c.separate(old)
			old.shut()
			c.fires(c.leading(), 2)
			old.back()
		}
		c.fires(c.leading(), 1)

		all := slotsOf(t, c.leading().queue)
		if len(all) != schedules {
			t.Errorf("%d schedules fired, not %d", len(all), schedules)
		}
		for name, slots := range all {
			first, last := int64(0), int64(0)
			for slot, times := range slots {
				if times != 1 {
					t.Errorf("schedule %s: the slot %d gave %d jobs", name, slot, times)
				}
				if first == 0 || slot < first {
					first = slot
				}
				last = max(last, slot)
			}
			if int64(len(slots)) != last-first+1 {
				t.Errorf("schedule %s: %d jobs for the %d seconds from %d on", name, len(slots), last-first+1, first)
			}
		}
		c.equal()
	})
}

// fires waits until all schedules have fired so many times more, as a member shows it.
func (c *trio) fires(m *member, times uint64) {
	c.t.Helper()
	least := func() (n uint64) {
		err := m.group.FSM.Schedules(func(s *cron.State, _ int64) {
			for i, st := range s.All() {
				if i == 0 || st.Fired < n {
					n = st.Fired
				}
			}
		})
		if err != nil {
			c.t.Fatal(err)
		}
		return n
	}
	changed := m.group.FSM.Watch()
	for want, late := least()+times, time.After(patience); least() < want; {
		select {
		case <-changed:
		case <-late:
			c.t.Fatal("schedules do not fire any more")
		}
	}
}

// The data file has the schedules, and what they have done.
func TestSchedulesSurviveARestart(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "data")
	a := newApplier(t, path)
	encoded, hash := scheduled(3)
	a.leader(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
	plan := cron.Planner{}
	a.time = 9000
	for _, s := range plan.Plan(a.fsm.DueSlots(a.time, 10), a.time, "") {
		if r := a.leader(s.Command); r.Code != command.Accepted {
			t.Errorf("%+v: %+v", s.Command, r)
		}
	}
	fired := a.pending()
	if err := a.fsm.Close(); err != nil {
		t.Fatal(err)
	}
	a = newApplier(t, path)
	defer func() { _ = a.fsm.Close() }()
	d, _ := a.fsm.Definitions()
	if again, sum := d.Encode(); sum != hash || string(again) != string(encoded) {
		t.Errorf("it has the definitions %+v", d)
	}
	if fired != 3*4 || a.fsm.NextSlot() != 10_000 { // 6 to 9 s
		t.Errorf("%d jobs, and the next slot is at %d", fired, a.fsm.NextSlot())
	}
}
