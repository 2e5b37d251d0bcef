package tray

import (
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
)

// process is the other side of a tray, within the test.
type process struct {
	*Tray
	t                     *testing.T
	jobs, notes, requests *os.File
}

func attach(t *testing.T, dir string, source Source) *process {
	t.Helper()
	cmd := &exec.Cmd{}
	tray, err := Attach(cmd, Config{Dir: dir, Cluster: "c", Process: "pod/7", Source: source})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(tray.Close)
	return &process{tray, t, cmd.ExtraFiles[0], cmd.ExtraFiles[1], cmd.ExtraFiles[2]}
}

func (p *process) ask(request string)        { fmt.Fprintln(p.requests, request) }
func (p *process) note(kind byte, id string) { fmt.Fprintf(p.notes, "%c %s\n", kind, id) }

// receive returns the next message's first word, or for a job its id and whether that may still begin.
func (p *process) receive() (word string, isInTime bool) {
	p.t.Helper()
	message, n := make([]byte, mostMessage), 0
	eventually(p.t, "a message comes", func() bool {
		var err error
		n, _, err = unix.Recvfrom(int(p.jobs.Fd()), message, unix.MSG_DONTWAIT)
		return err == nil
	})

	words := strings.Fields(string(message[:min(n, 128)]))
	if words[0] != "job" {
		return words[0], false
	}
	deadline, _ := strconv.ParseInt(words[2], 10, 64)
	return words[1], time.Now().UnixMilli() <= deadline
}

// take opens the tray, again if its job was taken back before it was read.
func (p *process) take() (id string) {
	p.t.Helper()
	for {
		p.ask("open {}")
		if id, _ = p.receive(); id != "dry" {
			return id
		}
		p.close()
	}
}

func (p *process) close() {
	p.t.Helper()
	p.ask("close")
	for word := ""; word != "closed"; {
		word, _ = p.receive()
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
	n := &node{held: map[string]int{}, payload: "{}"}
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
		jobs = append(jobs, Job{Name{Queue: "q", ID: id}, []byte(n.payload)})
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
