package feeder

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/workers/tray/traytest"
)

// process is the other side of a feeder, within the test.
type process struct {
	*Feeder
	traytest.Process
	t                 *testing.T
	answers, requests *os.File

	batch    []Name // those that are left
	deadline time.Time
}

func attach(t *testing.T, dir string, source Source) *process {
	t.Helper()
	cmd := &exec.Cmd{}
	f, err := Attach(cmd, Config{Dir: dir, Cluster: "c", Process: "pod/7", Source: source})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(f.Close)
	files := cmd.ExtraFiles
	return &process{Feeder: f, Process: traytest.Process{Notes: files[1]}, t: t, answers: files[0], requests: files[2]}
}

// ask returns the first word of the answer.
func (p *process) ask(request string) string {
	p.t.Helper()
	p.At, p.batch = 0, nil
	fmt.Fprintln(p.requests, request)
	return p.receive()
}

func (p *process) receive() string {
	p.t.Helper()
	packet, n := make([]byte, 128<<10), 0
	eventually(p.t, "a packet comes", func() bool {
		var err error
		n, _, err = unix.Recvfrom(int(p.answers.Fd()), packet, unix.MSG_DONTWAIT)
		return err == nil
	})

	words := strings.SplitN(string(packet[:n]), " ", 4)
	if words[0] == "jobs" {
		p.At, _ = strconv.ParseInt(words[1], 10, 64)
		deadline, _ := strconv.ParseInt(words[2], 10, 64)
		p.deadline = time.UnixMilli(deadline)
		if err := json.Unmarshal([]byte(words[3]), &p.batch); err != nil {
			p.t.Fatal(err)
		}
	}
	return words[0]
}

// next begins the next job of an open tray. It returns "" if the process must close.
func (p *process) next() (id string) {
	p.t.Helper()
	if len(p.batch) == 0 && p.ask("more") != "jobs" || time.Now().After(p.deadline) || !p.Begin() {
		return ""
	}
	id, p.batch = p.batch[0].ID, p.batch[1:]
	return id
}

// open begins the first job. It opens again if that was taken back before it could.
func (p *process) open() (id string) {
	p.t.Helper()
	for ; ; p.shut() {
		if p.ask("open {}") == "jobs" {
			if id = p.next(); id != "" {
				return id
			}
		}
	}
}

func (p *process) shut() {
	p.t.Helper()
	for word := p.ask("close"); word != "closed"; {
		word = p.receive()
	}
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for end := time.Now().Add(time.Minute); !holds(); time.Sleep(100 * time.Microsecond) {
		if time.Now().After(end) {
			t.Fatal("waited in vain until", what)
		}
	}
}

// node has a backlog of numbered jobs. The id of a delivery is "JOB:LEASE".
type node struct {
	mu      sync.Mutex
	ready   []int
	held    map[string]int
	acked   []int
	leases  int
	payload string
	fault   func() (isApplied, isAnswered bool) // nil: there is none
}

func newNode(jobs int) *node {
	n := &node{held: map[string]int{}}
	for i := range jobs {
		n.ready = append(n.ready, i)
	}
	return n
}

var errLost = errors.New("the answer is lost")

func (n *node) refill(r Refill) (jobs []Job, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.fault != nil {
		isApplied, isAnswered := n.fault()
		if !isApplied {
			return nil, errLost
		} else if !isAnswered {
			defer func() { jobs, err = nil, errLost }()
		}
	}

	settle := func(names []Name, to *[]int) {
		for _, name := range names {
			if job, isHeld := n.held[name.ID]; isHeld {
				*to = append(*to, job)
				delete(n.held, name.ID)
			}
		}
	}
	settle(r.Acks, &n.acked)
	settle(r.Unstarted, &n.ready)
	slices.Sort(n.ready)

	for ; len(jobs) < r.Count && len(n.ready) > 0; n.ready = n.ready[1:] {
		n.leases++
		id := fmt.Sprint(n.ready[0], ":", n.leases)
		n.held[id] = n.ready[0]
		jobs = append(jobs, Job{Name{Queue: "q", ID: id}, fmt.Appendf(nil, `{"id":%q,"payload":%q}`, id, n.payload)})
	}
	return jobs, nil
}

// shown is what the answer to a beat has.
func (n *node) shown() (names []Name) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for id := range n.held {
		names = append(names, Name{Queue: "q", ID: id})
	}
	return names
}

func (n *node) holdsOnly(ids ...string) bool {
	return slices.EqualFunc(n.shown(), ids, func(name Name, id string) bool { return name.ID == id })
}

func (n *node) done() []int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Sorted(slices.Values(n.acked))
}
