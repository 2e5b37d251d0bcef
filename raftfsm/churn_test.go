//go:build !race

package raftfsm_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/heapuse"
	"pogod/internal/testseed"
	"pogod/queue"
	"pogod/storage"
)

// churn is a cluster under a steady load in which no name is used twice: of a tag, group, key, queue, lock or node.
type churn struct {
	*replica
	random  *rand.Rand
	planner cron.Planner
	names   int // how many were used
	session uint64
	batches uint64
}

// A round is an hour, so that what is kept for days comes and goes in a short test.
const (
	roundsADay   = 24
	jobsARound   = 40
	nodesARound  = 20 // they pass the number that is remembered on the third day
	daysToSettle = 5  // until as much ends as begins
)

func newChurn(t *testing.T) *churn {
	c := &churn{replica: newReplica(t, "churning"), random: testseed.Rand(2)}
	t.Cleanup(c.close)
	c.time = firstTime

	def := queue.Definition{
		VisibilityTimeout: time.Minute, MaxAttempts: 2, MaxCompleted: 50, RetainFailed: 12 * time.Hour,
		Limits: queue.Limits{GroupConcurrency: 1, GroupRate: queue.Rate{Count: 1, Per: 2 * time.Hour}},
	}
	noticed, paced := def, def
	noticed.MaxCompletedBytes, noticed.RetainCompleted = 1<<20, time.Hour
	noticed.FailedTo = "notices"
	paced.Limits.Rate = queue.Rate{Count: 1, Per: 36 * time.Hour}
	hourly := cron.Definition{Every: time.Hour, Queue: command.RunQueues + "hourly", Payload: cron.Slot}
	d := queue.Definitions{
		Default: paced, AutoCreate: true,
		Queues:    map[string]queue.Definition{"work": noticed, "notices": def},
		Schedules: map[string]string{"hourly": hourly.Encode()},
	}

	encoded, hash := d.Encode()
	c.leader(command.Command{Op: command.SetLevel, Number: command.MaxLevel()})
	c.leader(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
	return c
}

func (c *churn) newName() string {
	c.names++
	return fmt.Sprintf("%08x-%08d", c.random.Uint32(), c.names) // in no order, as most names are
}

// send applies a batch, whose commands must be accepted.
func (c *churn) send(commands ...command.Command) {
	c.t.Helper()
	b := command.Batch{Session: c.session, Number: c.batches + 1, Watermark: c.batches}
	c.batches++
	for _, cmd := range commands {
		b.Commands = append(b.Commands, encodeWithin(cmd, c.fsm.Features())...)
	}

	o := c.apply(command.Entry{Time: c.time, Batch: command.AppendBatch(nil, b)})
	c.must(o.Err)
	for i, cmd := range commands {
		if o.Results[i].Code != command.Accepted {
			c.t.Fatalf("%s => %s", describeFields(cmd), describeFields(o.Results[i]))
		}
	}
}

func (c *churn) passDays(days int) {
	for range days * roundsADay {
		c.replaceNodes()
		c.pushJobs()
		c.useKeys()
		for _, s := range c.planner.Plan(c.fsm.DueSlots(c.time, cron.MaxDue), c.time, "") {
			c.leader(s.Command)
		}
		for _, name := range c.fsm.Queues().Names() {
			c.work(name)
		}

		c.time += hour
		for c.tickDue() <= c.time {
			c.leader(command.Command{Op: command.Tick})
		}
		c.commit()
		c.clock.Advance(time.Hour) // until then, a fake clock keeps the timers that were stopped
	}
}

// replaceNodes lets nodes come and go. The last one stays for the round.
func (c *churn) replaceNodes() {
	for range nodesARound {
		c.leader(command.Command{Op: command.EndSession, Session: c.session})
		c.session = c.leader(command.Command{Op: command.OpenSession, Node: c.newName(), Number: 1}).Session
	}
	c.batches = 0
}

func (c *churn) pushJobs() {
	pushes := []command.Command{{Op: command.Pause, Queue: "work", Key: c.newName(), Delay: uint64(3 * hour)}}
	for i := range jobsARound {
		o := command.Options{
			Name: c.newName(), Tags: []string{c.newName(), c.newName()}, Group: c.newName(), Expires: 5 * time.Hour,
			UniqueKey: c.newName(), UniqueFor: time.Duration(i%2) * time.Hour, IdempotencyKey: c.newName(),
		}
		push := command.Command{
			Op: command.Push, Queue: "work", Payload: make([]byte, c.random.IntN(400)), Options: o.Encode(),
			Delay: uint64(c.random.Int64N(4) * 2 * hour), // the longest ends after the expiry
		}
		if i%10 == 0 {
			push.Queue = c.newName()
		}
		pushes = append(pushes, push)
	}
	c.send(pushes...)
}

func (c *churn) useKeys() {
	c.send(
		command.Command{Op: command.Lock, Key: c.newName(), Flags: command.Tied},
		command.Command{Op: command.Lock, Key: c.newName(), Delay: uint64(2 * hour)},
		command.Command{Op: command.SetValue, Key: c.newName(), Payload: []byte("v"), Delay: uint64(5 * hour)},
		command.Command{Op: command.Increment, Key: c.newName(), Count: 1, Delay: uint64(hour)})
}

// work ends the jobs of a queue in all ways. It leaves some to the end of the session.
func (c *churn) work(name string) {
	if c.fsm.Queues().Ready(name) == 0 {
		return
	}
	before := len(c.held(c.session))
	c.leader(command.Command{Op: command.Reserve, Queue: name, Session: c.session, Count: command.MaxRecords})

	var settlements []command.Command
	for _, d := range c.held(c.session)[before:] {
		s := command.Command{Op: command.Ack, Queue: d.Queue, Job: d.Job, Lease: d.Lease}
		switch c.random.IntN(10) {
		case 0:
			s.Op, s.Reason = command.Fail, c.newName()
		case 1:
			s.Op, s.Delay = command.Release, uint64(hour)
		case 2:
			s.Op, s.Delay = command.Postpone, uint64(hour)
			s.Holds = command.HoldsGroup
		case 3:
			continue
		}
		settlements = append(settlements, s)
	}
	c.send(settlements...)
}

// sizes measures the data file: the records in each kind of bucket, their bytes, and the pages.
func (c *churn) sizes() map[string]int64 {
	all := map[string]int64{}
	c.must(c.fsm.View(func(tx *storage.Tx) error {
		return tx.Walk(func(path [][]byte, key, value []byte) {
			all["records in "+string(path[len(path)-1])]++
			all["bytes of records"] += int64(len(key) + len(value))
		})
	}))

	// The file itself grows in steps of 16 MiB. A backup ends with the last page that was ever used.
	var backup bytes.Buffer
	c.must(c.fsm.WriteBackup(&backup))
	all["bytes of pages"] = int64(backup.Len())
	return all
}

// POGOD_GROWTH_DAYS=n lets so many days pass. It is not parallel, because it measures the heap.
func TestTheStateStopsGrowingInSteadyChurn(t *testing.T) {
	days, isSet := numberIn(t, "POGOD_GROWTH_DAYS")
	if !isSet {
		days = 2 * daysToSettle
	}

	c := newChurn(t)
	c.passDays(daysToSettle)
	settled, settledHeap := c.sizes(), heapuse.Live()
	c.passDays(int(days))
	final, finalHeap := c.sizes(), heapuse.Live()
	c.must(c.fsm.Inspect((*queue.Reader).Check))

	// What is never deleted would have grown threefold.
	for what, size := range final {
		most := settled[what]*5/4 + jobsARound
		if what == "bytes of pages" { // bbolt chooses free pages at random, and some records need several in a row
			most = settled[what] * 2
		}
		if size > most {
			t.Errorf("%s: %d after %d days, and %d after %d more", what, settled[what], daysToSettle, size, days)
		}
	}
	const heapNoise = 256 << 10
	if finalHeap > settledHeap+heapNoise {
		t.Errorf("the heap has grown from %d to %d bytes", settledHeap, finalHeap)
	}
	t.Logf("%d names: the pages went from %d to %d bytes, and the heap from %d to %d",
		c.names, settled["bytes of pages"], final["bytes of pages"], settledHeap, finalHeap)
}

// A queue that is used once stays for days. It is not parallel, because it measures the heap.
func TestAnIdleQueueKeepsNoPayloadInMemory(t *testing.T) {
	const queues, payloadSize = 50, 256 << 10
	c := newChurn(t)
	c.replaceNodes()
	before := heapuse.Live()

	for range queues {
		name := c.newName()
		c.send(command.Command{Op: command.Push, Queue: name, Payload: bytes.Repeat([]byte("x"), payloadSize)})
		c.send(command.Command{Op: command.Clear, Queue: name})
		c.commit()
	}

	if each := (heapuse.Live() - before) / queues; each > payloadSize/10 {
		t.Errorf("each empty queue takes %d bytes of memory", each)
	}
}
