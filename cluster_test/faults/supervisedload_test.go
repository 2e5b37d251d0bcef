package faults_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httputil"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

const (
	supervisedPace = 500 * time.Millisecond // between two jobs
	supervisedHang = time.Minute            // of a job that nothing ends
	relayPort      = ":8090"
)

var supervisedQueues = []string{harness.QueueSupervised, harness.QueueHanging}

// declareSupervisedQueues goes with admitRemoteWorkers.
func declareSupervisedQueues(n *harness.Node) {
	for _, name := range supervisedQueues {
		n.PHP += fmt.Sprintf(stepSection+"max_crashes = 0\n", name)
	}
}

// supervisedLoad runs "pogod work" on machines of their own, gives them jobs, and strikes them. Their faults follow no
// plan of the nodes', so they meet those in every phase.
type supervisedLoad struct {
	c        *harness.Cluster
	dir      string // of the workers
	machines []*machine

	ctx     context.Context
	serving sync.WaitGroup // until ctx ends

	// When this ends, so do the pushes and the faults.
	rough    context.Context
	calmDown context.CancelFunc
	roughing sync.WaitGroup

	mu        sync.Mutex // guards the rest
	file      *os.File
	events    []harness.SupervisedEvent
	processes map[string]*supervisedProcess // the living ones, by name
	struck    map[string]int                // by the kind of fault
}

type supervisedProcess struct {
	*os.Process
	name   string
	isBusy bool
}

// startSupervisedLoad needs nodes with declareSupervisedQueues, and as many hosts of their LAN as there are machines,
// from firstHost on.
func startSupervisedLoad(c *harness.Cluster, seed uint64, firstHost int) *supervisedLoad {
	t := c.T
	for _, n := range c.Nodes {
		hasAtLeast(n, renewalsLevel)
	}
	l := &supervisedLoad{c: c, processes: map[string]*supervisedProcess{}, struck: map[string]int{}}

	var err error
	l.dir, err = os.MkdirTemp("", "pogod") // t.TempDir is too long for a socket
	harness.Check(c.T, err)
	l.file, err = os.Create(filepath.Join(t.ArtifactDir(), "supervised"))
	harness.Check(c.T, err)

	var stop context.CancelFunc
	l.ctx, stop = context.WithCancel(t.Context())
	l.rough, l.calmDown = context.WithCancel(l.ctx)
	t.Cleanup(func() {
		stop()
		l.roughing.Wait()
		for _, m := range l.machines {
			m.kill()
		}
		l.serving.Wait()
		l.file.Close()
		os.RemoveAll(l.dir)
	})

	l.listenToWorkers()
	for i := range c.Nodes {
		l.relay(i)
	}
	l.serving.Go(l.watchElections)
	for i := range supervisedMachines {
		m := newMachine(l, firstHost+i, rand.New(rand.NewPCG(seed, uint64(10+i))))
		l.machines = append(l.machines, m)
		l.roughing.Go(m.suffer)
	}
	l.roughing.Go(func() { l.produce(rand.New(rand.NewPCG(seed, 9))) })
	return l
}

// note takes the time, unless a worker has.
func (l *supervisedLoad) note(e harness.SupervisedEvent) {
	if e.At == 0 {
		e.At = harness.SharedClock()
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	l.events = append(l.events, e)
	if _, err := l.file.WriteString(asJSON(e) + "\n"); err != nil {
		harness.Errorf(l.c.T, "%v", err)
	}
}

// nodesStruck notes a fault of the nodes, unless it takes nothing away. What such a fault stops is a fault of its own.
func (l *supervisedLoad) nodesStruck(number int, kind string) {
	if !slices.Contains([]string{
		harness.FaultReload, harness.FaultClock, harness.FaultClone, harness.FaultNamesake, harness.FaultDiffer,
		harness.FaultTransfer,
	}, kind) {
		l.note(harness.SupervisedEvent{What: harness.SupervisedFault, Fault: kind, Number: number})
	}
}

func (l *supervisedLoad) nodesHealed(number int) {
	l.note(harness.SupervisedEvent{What: harness.SupervisedHealed, Number: number})
}

// watchElections notes each new term, because a busy machine also brings elections without a fault.
func (l *supervisedLoad) watchElections() {
	term := uint64(0)
	for i := 0; harness.Pause(l.ctx, time.Second); i++ {
		ask, cancel := context.WithTimeout(l.ctx, harness.HealedFor)
		doc, err := l.c.Nodes[i%voters].Document(ask, "")
		cancel()
		if err == nil && doc.Raft.Term > term {
			term = doc.Raft.Term
			began := harness.SharedClock() - answerWithin
			l.note(harness.SupervisedEvent{What: harness.SupervisedFault, At: began, Fault: harness.FaultElection, Number: -1})
			l.nodesHealed(-1)
		}
	}
}

func (l *supervisedLoad) listenToWorkers() {
	listener, err := net.Listen("unix", filepath.Join(l.dir, harness.SupervisedSocket))
	harness.Check(l.c.T, err)
	context.AfterFunc(l.ctx, func() { listener.Close() })

	l.serving.Go(func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			l.serving.Go(func() { l.follow(conn) })
		}
	})
}

// follow notes the events of one process, and its death.
func (l *supervisedLoad) follow(conn net.Conn) {
	defer conn.Close()
	defer context.AfterFunc(l.ctx, func() { conn.Close() })()

	p := &supervisedProcess{}
	for events := json.NewDecoder(conn); ; {
		var e harness.SupervisedEvent
		if events.Decode(&e) != nil {
			break
		}
		l.note(e)

		l.mu.Lock()
		if e.What == harness.SupervisedStarted {
			p.Process, _ = os.FindProcess(e.PID) // it cannot fail on Linux
			p.name, l.processes[e.Who] = e.Who, p
		}
		p.isBusy = e.What == harness.SupervisedBegan
		l.mu.Unlock()

		if e.Plan == harness.PlanCancel {
			l.serving.Go(func() { l.cancel(e) })
		}
	}

	l.note(harness.SupervisedEvent{What: harness.SupervisedDied, Who: p.name})
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.processes, p.name)
}

// processesOf returns the living processes of a supervisor.
func (l *supervisedLoad) processesOf(supervisor string) (all []supervisedProcess) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for name, p := range l.processes {
		if of, _, _ := api.SupervisorOf(name); of == supervisor {
			all = append(all, *p)
		}
	}
	return all
}

// supervisorOn returns the name of the supervisor with that host name; "": it has no process.
func (l *supervisedLoad) supervisorOn(host string) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	for name := range l.processes {
		if supervisor, _, ok := api.SupervisorOf(name); ok && strings.HasPrefix(name, host+"/") {
			return supervisor
		}
	}
	return ""
}

// relay brings a node's admin port to the LAN, and notes whom the node hears.
func (l *supervisedLoad) relay(node int) {
	n := l.c.Nodes[node]
	var listener net.Listener
	harness.Check(l.c.T, n.Within(func() (err error) {
		listener, err = net.Listen("tcp", l.c.LAN.Addrs[node]+relayPort)
		return err
	}))

	transport := atPort.transportTo(n)
	transport.MaxIdleConnsPerHost = supervisedMachines * mostProcesses
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		heard := harness.SupervisedEvent{What: harness.SupervisedHeard, Asked: harness.SharedClock(), Who: senderOf(r)}
		proxy := httputil.ReverseProxy{
			Transport: transport, ErrorLog: log.New(io.Discard, "", 0),
			Rewrite: func(r *httputil.ProxyRequest) { r.Out.URL.Scheme, r.Out.URL.Host, r.Out.Host = "http", "localhost", "" },
			ModifyResponse: func(answer *http.Response) error {
				if answer.StatusCode == http.StatusOK && heard.Who != "" {
					l.note(heard)
				}
				return nil
			},
			ErrorHandler: func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) }, // as the node did
		}
		proxy.ServeHTTP(w, r)
	})}

	context.AfterFunc(l.ctx, func() { server.Close(); transport.CloseIdleConnections() })
	l.serving.Go(func() { _ = server.Serve(listener) }) // it fails when it is closed
}

// senderOf returns the supervisor that a request names, or whose worker it names.
func senderOf(r *http.Request) string {
	body, _ := io.ReadAll(r.Body) // the node refuses what is cut off
	r.Body = io.NopCloser(bytes.NewReader(body))

	var sender struct{ Supervisor, Worker string }
	_ = json.Unmarshal(body, &sender) // likewise
	if supervisor, _, ok := api.SupervisorOf(sender.Worker); ok {
		return supervisor
	}
	return sender.Supervisor
}

// produce pushes mostly short jobs. The long ones outlast a silence, and the bursts make the supervisors grow.
func (l *supervisedLoad) produce(r *rand.Rand) {
	k := &remoteCaller{ctx: l.ctx, nodes: l.c.Nodes, via: atSocket}
	defer k.close()

	for number := 0; l.rough.Err() == nil; number++ {
		if isBurst := number%150 >= 110; !isBurst {
			harness.Pause(l.rough, supervisedPace)
		}

		queue, plan, lasts := harness.QueueSupervised, harness.PlanWork, time.Duration(r.Int64N(int64(time.Second)))
		switch number % 50 {
		case 3:
			queue, plan, lasts = harness.QueueHanging, harness.PlanHang, supervisedHang
		case 7, 31:
			plan, lasts = harness.PlanCancel, supervisedHang
		case 1, 19, 37:
			lasts *= 35
		case 13:
			plan, lasts = harness.PlanEndless, 50*time.Second+20*lasts
		}

		payload := fmt.Sprintf("%s %d %d", plan, lasts, number)
		job := jsonObject{"payload": payload, "idempotency_key": payload}
		if plan == harness.PlanEndless {
			job["timeout"] = harness.NoTimeout.Seconds()
		}
		if a := k.ask(posting(job, "queues", queue, "jobs")); a.accepted() {
			l.note(harness.SupervisedEvent{What: harness.SupervisedPushed, Job: a.ID})
		} else if a.isFinal() {
			harness.Errorf(l.c.T, "the push of a supervised job was answered %s", a)
		}
	}
}

// cancel deletes a job that has begun.
func (l *supervisedLoad) cancel(began harness.SupervisedEvent) {
	k := &remoteCaller{ctx: l.ctx, nodes: l.c.Nodes, via: atSocket}
	defer k.close()

	harness.Pause(l.ctx, time.Second)
	l.note(harness.SupervisedEvent{What: harness.SupervisedCancelling, Job: began.Job})
	if a := k.ask(remoteRequest{path: "/queues/" + began.Queue + "/jobs/" + began.Job, deletes: true}); a.accepted() {
		l.note(harness.SupervisedEvent{What: harness.SupervisedCancelled, Job: began.Job})
	}
}

// finish follows calmDown. It waits for the last jobs, drains the supervisors, and judges.
func (l *supervisedLoad) finish() []harness.Violation {
	t := l.c.T
	l.roughing.Wait()

	var left []harness.Violation
	ctx, cancel := context.WithTimeout(l.ctx, 2*supervisedHang+harness.DrainWithin)
	defer cancel()
	for _, queue := range supervisedQueues {
		is := l.c.Nodes[0].Figures(queue)
		for is.Waiting() > 0 && harness.Pause(ctx, harness.LookPause) {
			is = l.c.Nodes[0].Figures(queue)
		}
		if is.Waiting()+is.FailedTotal > 0 {
			left = append(left, harness.Violation{Kind: harness.NeverEnded, Text: fmt.Sprintf("%s has %+v", queue, is)})
		}
	}
	for _, m := range l.machines {
		m.drain()
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	found, signs := harness.CheckSupervised(l.events)
	t.Logf("faults of supervisors:\n%s", listSigns(l.struck))
	t.Logf("supervised jobs:\n%s", listSigns(signs))
	return slices.Concat(found, left)
}

// TestSupervisorsUnderFaults has little other load, and spares the nodes in two minutes of three. So it holds many more
// jobs to their times than TestClusterFaults does. POGOD_CLUSTER_SECONDS says how long it takes.
func TestSupervisorsUnderFaults(t *testing.T) {
	seed := harness.NewSeed(t)
	total := time.Duration(harness.EnvInt(t, "POGOD_CLUSTER_SECONDS", 150)) * time.Second
	c := &harness.Cluster{T: t, LAN: harness.NewLAN(t, voters+supervisedMachines)}
	for i := range voters {
		c.Add(harness.Build(t, ""), i, func(n *harness.Node) {
			declareOptionQueues(n)
			admitRemoteWorkers(n)
			declareSupervisedQueues(n)
		})
	}
	c.Whole()

	plan := newStrikes(rand.New(rand.NewPCG(seed, 1)), total, strikeKinds)
	plan = slices.DeleteFunc(plan, func(p strike) bool { return p.at/time.Minute%3 != 1 })
	plan = append(plan, strike{at: total, kind: harness.FaultPause}) // so that the run lasts

	s := &siege{c: c, supervised: startSupervisedLoad(c, seed, voters)}
	r, err := s.besiege(seed, plan, 20)
	r.Sound(t, err)
}
