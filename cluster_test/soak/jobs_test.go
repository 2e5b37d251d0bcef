//go:build php && soak

package soak_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/testseed"
	"pogod/raftfsm/answers"
	"pogod/server/api"
)

const (
	pushers      = 16
	jobsOfWorker = 20 // a remote worker then takes a new name
)

// A payload is "NUMBER KIND SIZE ", and then so many bytes. testdata/app/jobs.php says what each kind does.
var kinds = []string{"report", "retry", "fail", "steps", "children", "lock", "event", "event", "task", "outbox"}

var padding = strings.Repeat("x", 900_000)

// drawJob returns the queue and the push of the job with that number. Most of its names have never been used.
func drawJob(random *rand.Rand, number int) (queue string, push object) {
	queue, kind, size := "orders", "plain", 600+random.IntN(800)
	push = object{
		"name": fmt.Sprint(`App\Jobs\Job`, number/10), "tags": []string{fmt.Sprint("order:", number), "shop"},
		"priority": 3 + random.IntN(3),
	}
	switch n := random.IntN(100); {
	case n < len(kinds):
		kind = kinds[n]
	case n < 15:
		queue = "remote"
	case n < 20:
		queue, push["group"] = "tenants", fmt.Sprint("tenant", number/50)
	case n < 25:
		push["delay"] = 1 + random.IntN(10)
	case n < 30:
		push["unique_key"] = fmt.Sprint("unique", number)
	}

	switch n := random.IntN(1000); {
	case n < 2:
		size = 50_000 + random.IntN(len(padding)-50_000)
	case n < 50:
		size = 3000 + random.IntN(27_000)
	}
	push["payload"] = fmt.Sprintf("%d %s %d %s", number, kind, size, padding[:size])
	return queue, push
}

// push pushes at the plan's rate, through each node in turn.
func (r *run) push(ctx context.Context) {
	due := make(chan int)
	var all sync.WaitGroup
	defer all.Wait()
	defer close(due)
	for i := range pushers {
		random := testseed.Rand(uint64(i))
		all.Go(func() { // ended by the end of due
			for turn := range due {
				if n := r.present(turn); n != nil {
					r.pushOne(ctx, n, random)
				}
			}
		})
	}

	for turn := 0; harness.Pause(ctx, time.Until(r.began.Add(time.Duration(turn)*time.Second/time.Duration(r.rate)))); {
		due <- turn
		turn++
	}
}

func (r *run) pushOne(ctx context.Context, n *node, random *rand.Rand) {
	number := r.jobs.next()
	queue, push := drawJob(random, number)
	header := []string{api.OriginHeader, fmt.Sprint("/orders/", number)}
	if number%2 == 0 {
		header = append(header, api.CallHeader, fmt.Sprintf("%032x %d", r.clientOf(number), number+1))
	}

	began := time.Now()
	err := n.app.call(ctx, "POST /api/v1/queues/"+queue+"/jobs", push, nil, header...)
	if r.calls.count(ctx, "pushes", err) {
		r.jobs.accept(number)
		r.figures.notePush(time.Since(began))
	}
}

// clientOf returns the client of a numbered push. No setting lowers the cap of their answers. So each push has a new
// client only if that reaches the cap in the first half of the run.
func (p plan) clientOf(number int) int {
	if numbered := p.rate / 2 * int(p.lasts.Seconds()); numbered/2 > answers.Capacity().Clients {
		return number
	}
	return number % 5000
}

// browse asks for pages, each of which pushes a job, over ever new connections.
func (r *run) browse(ctx context.Context, n *node) {
	visitor := &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{
		TLSClientConfig: n.trust, DisableKeepAlives: true,
	}}
	n.repeat(ctx, 500*time.Millisecond, func() {
		number := r.jobs.next()
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, fmt.Sprintf("https://%s/%d", n.web, number), nil)
		if err == nil {
			_, err = fetch(visitor, request)
		}
		if r.calls.count(ctx, "pages", err) {
			r.jobs.accept(number)
		}
	})
}

// workRemotely is a remote worker. It repeats an accept or an ack on any node, as the guide says.
func (r *run) workRemotely(ctx context.Context, n *node) {
	turn := 0
	insist := func(kind, route string, body object, answer any) bool {
		for try := 0; harness.Pause(ctx, time.Duration(min(try, 1))*100*time.Millisecond); try++ {
			if n := r.present(turn + try); n != nil {
				if err := n.app.call(ctx, route, body, answer); err == nil || strings.Contains(err.Error(), " 409 ") {
					return r.calls.count(ctx, kind, err)
				}
			}
		}
		return false
	}

	n.repeat(ctx, time.Millisecond, func() {
		turn++
		worker := fmt.Sprint("pod-", n.name, "-", turn/jobsOfWorker)
		var polled struct{ Offer *struct{ ID string } }
		poll := object{"queues": []string{"remote"}, "wait": 1, "worker": worker}
		err := n.app.call(ctx, "POST /api/v1/offers", poll, &polled)
		if !r.calls.count(ctx, "polls", err) || polled.Offer == nil {
			return
		}

		const queue = "POST /api/v1/queues/remote/"
		var delivery struct{ ID, Payload string }
		if insist("accepts", queue+"offers/"+polled.Offer.ID+"/accept", object{"worker": worker}, &delivery) {
			number, _, _ := strings.Cut(delivery.Payload, " ")
			r.jobs.noteRun(number)
			insist("acks", queue+"deliveries/"+delivery.ID+"/ack", object{}, nil)
		}
	})
}

// ledger knows what has become of each job, by its number.
type ledger struct {
	mu   sync.Mutex
	jobs []fate
}

type fate struct {
	isAccepted bool
	runs       uint16
}

func (l *ledger) next() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.jobs = append(l.jobs, fate{})
	return len(l.jobs) - 1
}

func (l *ledger) accept(number int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.jobs[number].isAccepted = true
}

// noteRun ignores a number that no job has. The job whose payload was changed then counts as lost.
func (l *ledger) noteRun(digits string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if number, err := strconv.Atoi(digits); err == nil && number >= 0 && number < len(l.jobs) {
		l.jobs[number].runs++
	}
}

// checkJobs waits until the queues are empty. Each job that was accepted must then have run. No node was killed, so
// none may have run twice.
func (r *run) checkJobs() (faults []string) {
	for _, queue := range []string{"orders", "tenants", "remote", "children", "orders"} {
		harness.Eventually(r.t, "the queue "+queue+" is empty", func() bool {
			figures := r.nodes[0].Figures(queue)
			return figures.Waiting() == 0
		})
	}
	for _, n := range r.nodes {
		runs, _ := os.ReadFile(filepath.Join(n.Home, "runs")) // without it, its jobs are lost
		for number := range strings.FieldsSeq(string(runs)) {
			r.jobs.noteRun(number)
		}
	}

	r.jobs.mu.Lock()
	defer r.jobs.mu.Unlock()
	accepted, lost, repeated := 0, []int{}, []int{}
	for number, job := range r.jobs.jobs {
		if job.isAccepted {
			accepted++
		}
		if job.isAccepted && job.runs == 0 {
			lost = append(lost, number)
		} else if job.runs > 1 {
			repeated = append(repeated, number)
		}
	}

	r.t.Logf("of %d jobs that were accepted, %d were lost and %d ran twice", accepted, len(lost), len(repeated))
	for what, numbers := range map[string][]int{"were lost": lost, "ran twice": repeated} {
		if len(numbers) > 0 {
			faults = append(faults, fmt.Sprintf("%d jobs %s: %v", len(numbers), what, numbers[:min(len(numbers), 10)]))
		}
	}
	if planned := r.rate * int(r.lasts.Seconds()); accepted < planned*9/10 {
		faults = append(faults, fmt.Sprintf("only %d of %d jobs were accepted", accepted, planned))
	}
	return faults
}
