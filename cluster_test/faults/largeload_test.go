package faults_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/internal/testseed"
)

// largeQueues are served by different workers, so that one entry may reserve a job of each.
var largeQueues = []string{"large0", "large1", "large2"}

// A payload has its number in ten digits, and then lines of 100 bytes.
const (
	numberDigits = 10
	smallLines   = 1
	mediumLines  = 10_000
	largeLines   = 150_000
)

var (
	payloadLine = strings.Repeat("x", 98) + `<"`
	quotedLine  = strings.ReplaceAll(payloadLine, `"`, `\"`)
)

// largeLoad pushes jobs of up to 15 MB, over HTTP and the link, and takes them as remote workers do. It encodes and
// decodes no payload, which would take the nodes' processor time.
type largeLoad struct {
	t       *testing.T
	sockets []string
	http    *http.Client

	plain, quoted []byte // the lines of the largest payload
	last          atomic.Int64
	isEased       atomic.Bool // only small jobs are pushed

	mu       sync.Mutex    // guards the rest
	accepted map[int64]int // the lines of each job, by its number
	done     map[int64]int // likewise
	pushes   map[int]*pushFigures
}

// pushFigures counts the pushes of one size.
type pushFigures struct {
	accepted, failed int
	slowest          time.Duration
}

func newLargeLoad(t *testing.T, nodes []*harness.Node) *largeLoad {
	l := &largeLoad{
		t: t, plain: bytes.Repeat([]byte(payloadLine), largeLines), quoted: bytes.Repeat([]byte(quotedLine), largeLines),
		accepted: map[int64]int{}, done: map[int64]int{},
		pushes: map[int]*pushFigures{smallLines: {}, mediumLines: {}, largeLines: {}},
	}
	for _, n := range nodes {
		l.sockets = append(l.sockets, n.Socket())
	}

	dial := func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "unix", l.anySocket())
	}
	l.http = &http.Client{Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true}}
	return l
}

func (l *largeLoad) anySocket() string { return l.sockets[testseed.N(len(l.sockets))] }

// call asks any node. The status is 0 if there was no whole answer.
func (l *largeLoad) call(ctx context.Context, method, path string, body ...[]byte) (status int, answer []byte) {
	r, _ := http.NewRequestWithContext(ctx, method, "http://localhost/api/v1/"+path, new(net.Buffers(body)))
	r.Header.Set("Content-Type", "application/json")
	for _, part := range body {
		r.ContentLength += int64(len(part))
	}

	got, err := l.http.Do(r)
	if err != nil {
		return 0, nil
	}
	defer got.Body.Close()
	answer = make([]byte, got.ContentLength)
	if _, err := io.ReadFull(got.Body, answer); err != nil {
		return 0, nil
	}
	return got.StatusCode, answer
}

// insist repeats a worker's call until it has a final answer, or ctx ends.
func (l *largeLoad) insist(ctx context.Context, path, body string) (answer []byte, ok bool) {
	for {
		status, answer := l.call(ctx, "POST", path, []byte(body))
		if status != 0 && status < 500 || !harness.Pause(ctx, 50*time.Millisecond) {
			return answer, status == 200
		}
	}
}

// largeSender pushes one job, and reports whether it was accepted.
type largeSender func(ctx context.Context, queue string, number []byte, lines int) bool

func (l *largeLoad) overHTTP(ctx context.Context, queue string, number []byte, lines int) bool {
	status, _ := l.call(ctx, "POST", "queues/"+queue+"/jobs",
		[]byte(`{"payload":"`), number, l.quoted[:lines*len(quotedLine)], []byte(`"}`))
	return status == 200
}

func (l *largeLoad) overLink(ctx context.Context, queue string, number []byte, lines int) bool {
	c, err := link.Dial(ctx, l.anySocket(), link.RolePHP, "")
	if err != nil {
		return false
	}
	defer c.Close()
	defer context.AfterFunc(ctx, c.Close)()

	payload := append(number, l.plain[:lines*len(payloadLine)]...)
	code, _, err := c.Call(link.Request(nil, link.Push).String(queue).Bytes(payload).Int(0))
	return err == nil && code == 1
}

// push is one client, until ctx ends.
func (l *largeLoad) push(ctx context.Context, send largeSender, lines int) {
	for harness.Pause(ctx, 20*time.Millisecond) {
		if lines > smallLines && l.isEased.Load() {
			continue
		}
		number, began := l.last.Add(1), time.Now()
		queue := largeQueues[testseed.N(len(largeQueues))]
		isAccepted := send(ctx, queue, fmt.Appendf(nil, "%0*d", numberDigits, number), lines)

		l.mu.Lock()
		switch figures := l.pushes[lines]; {
		case isAccepted:
			l.accepted[number] = lines
			figures.accepted++
			figures.slowest = max(figures.slowest, time.Since(began))
		case ctx.Err() == nil:
			figures.failed++
		}
		l.mu.Unlock()
	}
}

// work is one remote worker, until ctx ends.
func (l *largeLoad) work(ctx context.Context, name, queue string) {
	for ctx.Err() == nil {
		var polled struct{ Offer *struct{ ID string } }
		answer, _ := l.insist(ctx, "offers", fmt.Sprintf(`{"worker":%q,"queues":[%q],"wait":1}`, name, queue))
		if json.Unmarshal(answer, &polled) != nil || polled.Offer == nil {
			continue
		}

		path := "queues/" + queue + "/offers/" + polled.Offer.ID + "/accept"
		if delivery, ok := l.insist(ctx, path, fmt.Sprintf(`{"worker":%q}`, name)); ok {
			l.insist(ctx, "queues/"+queue+"/deliveries/"+l.handle(delivery)+"/ack", "{}")
		}
	}
}

// handle checks the payload of a delivery, and returns its id.
func (l *largeLoad) handle(delivery []byte) (id string) {
	head, payload, _ := bytes.Cut(delivery, []byte(`"payload":"`))
	number, err := strconv.ParseInt(string(payload[:numberDigits]), 10, 64)
	lines := payload[numberDigits:bytes.LastIndex(payload, []byte(`","attempts"`))]
	if err != nil || !bytes.HasPrefix(l.quoted, lines) {
		l.t.Errorf("a payload is damaged: %.200s", delivery)
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	if l.done[number] > 0 {
		l.t.Errorf("job %d was delivered twice", number)
	}
	l.done[number] = len(lines) / len(quotedLine)
	return strings.Split(string(head), `"`)[3]
}

// browse lists and searches whole jobs, as an operator does, until ctx ends.
func (l *largeLoad) browse(ctx context.Context) {
	for i := 0; harness.Pause(ctx, 2*time.Second); i++ {
		l.call(ctx, "GET", "queues/"+largeQueues[0]+"/jobs?state="+[]string{"ready", "reserved"}[i%2])
		l.call(ctx, "GET", "jobs?q=order:+x")
	}
}

// awaitEachSize waits until another push of each size is accepted.
func (l *largeLoad) awaitEachSize() {
	before := l.figures()
	for lines := range before {
		harness.Eventually(l.t, fmt.Sprintf("a push of %d lines is accepted", lines), func() bool {
			return l.figures()[lines].accepted > before[lines].accepted
		})
	}
}

func (l *largeLoad) figures() map[int]pushFigures {
	l.mu.Lock()
	defer l.mu.Unlock()
	all := map[int]pushFigures{}
	for lines, figures := range l.pushes {
		all[lines] = *figures
	}
	return all
}

// missing counts the accepted jobs that no worker has got whole.
func (l *largeLoad) missing() (n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for number, lines := range l.accepted {
		if l.done[number] != lines {
			n++
		}
	}
	return n
}
