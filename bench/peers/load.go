package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// loadSpec is what the load's process is told, as JSON in the variable loadEnv.
type loadSpec struct {
	Side     string
	ID       string   // of the queue, the stream, the worker
	Kind     kind     //
	Nodes    []string // addresses; 0 leads
	Conns    int
	Depth    int
	Many     int
	Batch    int
	From, To int
	Pinned   bool
	Plain    bool
	Prefetch int
	Payload  int // bytes
	Warm     time.Duration
	Length   time.Duration
}

const loadEnv = "PEERS_LOAD"

// The lines of the load's process, in their order; after the last comes a loadResult as JSON.
const (
	lineBegin = "begin"
	lineEnd   = "end"
)

// loadResult is what was done between begin and end.
type loadResult struct {
	Ops            int
	Batches        int // in which the operations were done
	Seconds        float64
	P50, P99, P999 float64 // in microseconds
	CPU            float64 // seconds, of this process
}

// client is how the load speaks to one side.
type client interface {
	producer(node int) (producer, error)
	consumer(node int) (consumer, error)
}

// producer is one connection that pushes.
type producer interface {
	push(payload []byte) error
}

// pipeliner is a producer that can have many pushes outstanding.
type pipeliner interface {
	// pushes does, without end. It tells done of each that was answered, with the time when it began.
	// A payload is valid until the next one is asked for.
	pushes(payload func() []byte, done func(begin time.Time)) error
}

// consumer is one connection that takes jobs.
type consumer interface {
	// next waits for jobs. The payload is that of the last one, and is valid until ack.
	next() (jobs int, payload []byte, err error)
	// ack acks all that next has given.
	ack() error
}

const (
	leastPayload = 32 // bytes; it begins with a time
	warmFor      = time.Second
	wakeEvery    = 50 * time.Millisecond
	reserveWait  = 5 * time.Second // then a consumer asks again
	readBuffer   = 16 << 10        // bytes; a full batch takes one read
)

// load is the process that pushes and consumes. Its connections and goroutines end with it.
type load struct {
	spec  loadSpec
	start time.Time
	fail  chan error // of 1: the first that goes wrong

	on   atomic.Bool     // between begin and end
	mu   sync.Mutex      // guards took and ops
	took []time.Duration // for each batch
	ops  int
}

// runLoad is the main function of the load's process.
func runLoad(spec string) error {
	l := &load{start: time.Now(), fail: make(chan error, 1)}
	if err := json.Unmarshal([]byte(spec), &l.spec); err != nil {
		return err
	}
	filler = strings.Repeat(phrase, l.spec.Payload/len(phrase)+1)[:l.spec.Payload]

	if err := l.begin(newClient(&l.spec)); err != nil {
		return err
	}
	if err := l.wait(l.spec.Warm); err != nil {
		return err
	}

	cpu := ownCPU()
	fmt.Println(lineBegin)
	begin := time.Now()
	l.on.Store(true)
	err := l.wait(l.spec.Length)
	if err == nil {
		err = l.awaitFirst()
	}
	l.on.Store(false)
	r := loadResult{Seconds: time.Since(begin).Seconds()}
	fmt.Println(lineEnd)
	r.CPU = ownCPU() - cpu
	if err != nil {
		return err
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	if r.Ops, r.Batches = l.ops, len(l.took); r.Ops > 0 {
		slices.Sort(l.took)
		at := func(q float64) float64 { return l.took[int(float64(r.Batches-1)*q)].Seconds() * 1e6 }
		r.P50, r.P99, r.P999 = at(.5), at(.99), at(.999)
	}
	return json.NewEncoder(os.Stdout).Encode(r)
}

func newClient(s *loadSpec) client {
	switch s.Side {
	case "nats":
		return &natsClient{s}
	case "redis":
		return &redisClient{spec: s}
	}
	return &pogodClient{s}
}

// wait waits until d is over or something went wrong.
func (l *load) wait(d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case err := <-l.fail:
		return err
	}
}

// awaitFirst prolongs a measurement until it has an operation.
func (l *load) awaitFirst() error {
	for begin := time.Now(); time.Since(begin) < startWithin; {
		l.mu.Lock()
		ops := l.ops
		l.mu.Unlock()
		if ops > 0 {
			return nil
		}

		if err := l.wait(10 * time.Millisecond); err != nil {
			return err
		}
	}
	return fmt.Errorf("nothing was done within %s", startWithin)
}

// failed ends the load. Only the first error is told.
func (l *load) failed(err error) {
	select {
	case l.fail <- err:
	default:
	}
}

// note counts a batch of operations that took d, if it ended within the measurement.
func (l *load) note(ops int, d time.Duration) {
	if l.on.Load() {
		l.mu.Lock()
		l.took = append(l.took, d)
		l.ops += ops
		l.mu.Unlock()
	}
}

// begin opens the connections and starts what uses them. All goroutines end with the process.
func (l *load) begin(c client) error {
	s := &l.spec
	at := func(first, i int) int {
		if s.Pinned {
			i = 0
		}
		return (first + i) % len(s.Nodes)
	}

	var tokens chan struct{} // jobs pushed and not acked: bounded, or the pushes would run away from the acks
	if s.Kind == kindCycle {
		tokens = make(chan struct{}, backlog*max(s.Batch, 1)*s.Conns)
	}
	if s.Kind.consumes() {
		for i := range s.Conns {
			k, err := c.consumer(at(s.To, i))
			if err != nil {
				return err
			}
			go l.consume(k, tokens)
		}
	}

	conns := s.Conns
	pipelines := (s.Side == "nats" || s.Side == "redis") && s.Kind == kindAsync
	if !pipelines {
		conns = conns * s.Depth / max(s.Many, 1)
	}
	for i := range conns {
		p, err := c.producer(at(s.From, i))
		if err != nil {
			return err
		}
		switch {
		case s.Kind == kindWake:
			go l.knock(p)
		case pipelines || s.Many > 0:
			go l.stream(p.(pipeliner))
		default:
			go l.push(p, tokens)
		}
	}
	return nil
}

// backlog is how many jobs, or full batches, of a cycle are on their way, for each connection that consumes.
const backlog = 5

// text fills b with a payload that says when it was made.
func (l *load) text(b []byte) []byte {
	b = strconv.AppendInt(b[:0], int64(time.Since(l.start)), 10)
	b = append(b, ' ')
	return append(b, filler[len(b):]...)
}

const phrase = "the same text for everybody, "

// filler is as long as each payload. It is set before the load begins.
var filler string

// made returns when a payload was made.
func (l *load) made(payload []byte) (time.Duration, error) {
	n, _, _ := strings.Cut(string(payload), " ")
	at, err := strconv.ParseInt(n, 10, 64)
	return time.Duration(at), err
}

// push pushes one job after the other. In a cycle it is the consumer that counts.
func (l *load) push(p producer, tokens chan<- struct{}) {
	b := make([]byte, 0, len(filler))
	for {
		if tokens != nil {
			tokens <- struct{}{}
		}
		begin := time.Now()
		if err := p.push(l.text(b)); err != nil {
			l.failed(fmt.Errorf("a push: %w", err))
			return
		}
		if tokens == nil {
			l.note(1, time.Since(begin))
		}
	}
}

// stream keeps many pushes outstanding.
func (l *load) stream(p pipeliner) {
	b := make([]byte, 0, len(filler))
	err := p.pushes(
		func() []byte { return l.text(b) },
		func(begin time.Time) { l.note(1, time.Since(begin)) },
	)
	if err != nil {
		l.failed(fmt.Errorf("a push: %w", err))
	}
}

// knock pushes now and then.
func (l *load) knock(p producer) {
	b := make([]byte, 0, len(filler))
	for {
		time.Sleep(wakeEvery*4/5 + rand.N(wakeEvery*2/5))
		if err := p.push(l.text(b)); err != nil {
			l.failed(fmt.Errorf("a push: %w", err))
			return
		}
	}
}

// consume takes jobs and acks them. Of a cycle it counts the ack, of a wake-up the time since before the push.
func (l *load) consume(k consumer, tokens <-chan struct{}) {
	for {
		jobs, payload, err := k.next()
		arrived := time.Since(l.start)
		if err == nil && l.spec.Kind == kindWake {
			var at time.Duration
			if at, err = l.made(payload); err == nil {
				l.note(1, arrived-at)
			}
		}

		begin := time.Now()
		if err == nil {
			err = k.ack()
		}
		if err != nil {
			l.failed(fmt.Errorf("a consumer: %w", err))
			return
		}
		if tokens != nil {
			l.note(jobs, time.Since(begin))
			for range jobs {
				<-tokens
			}
		}
	}
}

// ownCPU returns the seconds of processor time of this process.
func ownCPU() float64 {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		return 0
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano()).Seconds()
}
