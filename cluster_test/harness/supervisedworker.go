package harness

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	jobs "pogod/queue"
)

// SupervisedEnv makes the test binary a remote worker of a supervisor. It names a directory, in which the test listens
// on SupervisedSocket. The worker sends its events there, and the end of that connection shows its death.
const (
	SupervisedEnv    = "POGOD_TEST_SUPERVISED"
	SupervisedSocket = "record"
)

// What a supervised job does is the first word of its payload. The second is how long it runs.
const (
	PlanWork    = "work"
	PlanHang    = "hang"    // only in its first attempt; it belongs in QueueHanging
	PlanEndless = "endless" // it has no time-out, and is long only in its first attempt
	PlanCancel  = "cancel"  // the test cancels it when it has begun
)

// NoTimeout is the time-out of a job that has none.
const NoTimeout = 365 * 24 * time.Hour

var supervisedTimeouts = map[string]time.Duration{QueueSupervised: remoteTimeout, QueueHanging: time.Second}

// SharedClock is the same in all processes of the machine, and is never set.
func SharedClock() time.Duration {
	var now unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_MONOTONIC, &now) // every Linux has this clock
	return time.Duration(now.Nano())
}

// supervisedWorker runs one job at a time. It dies of SIGTERM, as PHP without pcntl does, so a signal that meets a job
// shows in the record.
type supervisedWorker struct {
	name, dir string
	record    *json.Encoder
	nodes     *balancer
}

// runSupervised returns only with an error.
func runSupervised(dir string) error {
	conn, err := net.Dial("unix", filepath.Join(dir, SupervisedSocket))
	if err != nil {
		return err
	}
	go func() { // ended with the process, which must not outlive the test
		_, _ = io.Copy(io.Discard, conn)
		os.Exit(1)
	}()

	w := &supervisedWorker{
		name: os.Getenv("POGOD_WORKER_NAME"), dir: dir, record: json.NewEncoder(conn),
		nodes: &balancer{ctx: context.Background(), token: os.Getenv("POGOD_TOKEN")},
	}
	for url := range strings.SplitSeq(os.Getenv("POGOD_URL"), ",") {
		dial := func(ctx context.Context, _, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "tcp", strings.TrimPrefix(url, "http://"))
		}
		w.nodes.nodes = append(w.nodes.nodes, &http.Transport{DialContext: dial})
	}

	w.note(SupervisedEvent{What: SupervisedStarted, PID: os.Getpid()})
	for err == nil {
		err = w.poll()
	}
	return err
}

func (w *supervisedWorker) note(e SupervisedEvent) {
	e.At, e.Who = SharedClock(), w.name
	_ = w.record.Encode(e) // without the test, the process ends anyway
}

func (w *supervisedWorker) poll() error {
	asked := SharedClock()
	poll := map[string]any{"worker": w.name, "queues": []string{QueueHanging, QueueSupervised}, "wait": 1}
	a := w.nodes.try("/offers", poll, 3*time.Second)
	if a.Offer != nil {
		return w.take(a.Offer)
	}

	if a.isAccepted && SharedClock()-asked >= time.Second {
		w.note(SupervisedEvent{What: supervisedIdle, Asked: asked})
	}
	time.Sleep(remoteRest)
	return nil
}

func (w *supervisedWorker) take(offer *Offered) error {
	asked, timeout := SharedClock(), supervisedTimeouts[offer.Queue]
	accept := map[string]any{"worker": w.name, "timeout": timeout.Seconds(), "renews": true}
	d := w.nodes.ask("/queues/"+offer.Queue+"/offers/"+offer.ID+"/accept", accept)
	if !d.isAccepted {
		return nil
	}

	job, lease, _ := jobs.ParseDeliveryID(d.ID)
	plan, lasts := "", time.Duration(0)
	if _, err := fmt.Sscanf(d.Payload, "%s %d", &plan, &lasts); err != nil {
		return fmt.Errorf("the payload %q: %w", d.Payload, err)
	}
	if plan == PlanEndless {
		timeout = NoTimeout
	}
	beside := w.others(job.String())
	unlock, err := w.lock(job.String(), lease)
	if err != nil {
		return err
	}
	defer unlock()

	w.note(SupervisedEvent{
		What: SupervisedBegan, Asked: asked, Job: job.String(), Queue: offer.Queue, Lease: lease, Plan: plan,
		Timeout: timeout, Beside: beside,
	})
	if plan != PlanHang && plan != PlanEndless || d.Attempts == 1 {
		time.Sleep(lasts)
	}

	w.note(SupervisedEvent{What: supervisedAcking})
	outcome := supervisedNotHeld
	if w.nodes.ask("/queues/"+offer.Queue+"/deliveries/"+d.ID+"/ack", map[string]any{}).isAccepted {
		outcome = supervisedAcked
	}
	w.note(SupervisedEvent{What: outcome})
	return nil
}

// lock holds a file for an attempt. The kernel frees it before the supervisor can learn that the process is dead.
func (w *supervisedWorker) lock(job string, lease uint64) (unlock func(), err error) {
	file, err := os.Create(filepath.Join(w.dir, fmt.Sprint(job, ".", lease)))
	if err != nil {
		return nil, err
	}
	return func() {
		_ = os.Remove(file.Name()) // the test removes what is left
		_ = file.Close()           // nothing was written to it
	}, syscall.Flock(int(file.Fd()), syscall.LOCK_EX)
}

// others returns the leases of a job whose files are held.
func (w *supervisedWorker) others(job string) (leases []uint64) {
	paths, _ := filepath.Glob(filepath.Join(w.dir, job+".*")) // the pattern is well-formed
	for _, path := range paths {
		if lease, err := strconv.ParseUint(filepath.Ext(path)[1:], 10, 64); err == nil && Locked(path) {
			leases = append(leases, lease)
		}
	}
	return leases
}
