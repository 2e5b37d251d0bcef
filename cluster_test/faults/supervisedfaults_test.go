package faults_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"pogod/cluster_test/harness"
)

const (
	supervisedMachines = 3
	mostProcesses      = 6 // of each
)

// machineFaults come in turns, so that also a short run has each.
var machineFaults = []string{
	harness.FaultMachineCut, harness.FaultProcessKill, harness.FaultSupervisorDrain, harness.FaultProcessKill,
	harness.FaultSupervisorReload, harness.FaultMachinePause, harness.FaultProcessKill, harness.FaultSupervisorReload,
	harness.FaultSupervisorKill, harness.FaultProcessKill, harness.FaultSupervisorReload,
	harness.FaultSupervisorPause, harness.FaultProcessKill, harness.FaultNodeCut,
}

// machine is a host of the LAN with one supervisor at a time. One goroutine at a time uses it.
type machine struct {
	load   *supervisedLoad
	host   int
	random *rand.Rand
	log    *os.File // of all its supervisors

	starts, faults int
	name           string // of the supervisor; "": it has started no process yet
	cmd            *exec.Cmd
	exited         chan struct{} // closed when cmd has
}

func newMachine(l *supervisedLoad, host int, random *rand.Rand) *machine {
	log, err := os.Create(filepath.Join(l.c.T.ArtifactDir(), fmt.Sprintf("machine-%d.log", host)))
	harness.Check(l.c.T, err)
	l.c.T.Cleanup(func() { log.Close() })
	return &machine{load: l, host: host, random: random, log: log}
}

// start reports whether a supervisor runs, and has a process.
func (m *machine) start() bool {
	l, c := m.load, m.load.c
	m.starts++
	host := fmt.Sprintf("machine-%d.%d", m.host, m.starts)
	var urls []string
	for i := range c.Nodes {
		urls = append(urls, "http://"+c.LAN.Addrs[(m.firstNode()+i)%len(c.Nodes)]+relayPort)
	}

	cmd := exec.Command(c.Nodes[0].Bin, "work", "--config", m.writeFile(),
		fmt.Sprint("--free-jobs-after=", harness.FreeJobsAfter), fmt.Sprint("--stop-timeout=", harness.StopTimeout),
		"--idle-timeout=3s")
	cmd.Dir, cmd.Stdout, cmd.Stderr = l.dir, m.log, m.log
	cmd.Env = []string{
		"POGOD_URL=" + strings.Join(urls, ","), "POGOD_TOKEN=" + remoteToken, "POGOD_WORKER_NAME=" + host,
		harness.SupervisedEnv + "=" + l.dir,
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := c.LAN.Hosts[m.host].Do(cmd.Start); err != nil {
		harness.Errorf(c.T, "%v", err)
		return false
	}

	exited := make(chan struct{})
	m.cmd, m.exited = cmd, exited
	go func() { // ended by the end of the process
		_ = cmd.Wait() // its state is looked at
		close(exited)
	}()

	for m.name = ""; m.name == ""; m.name = l.supervisorOn(host) {
		if !m.lives(harness.LookPause) || l.ctx.Err() != nil {
			return false
		}
	}
	return true
}

// writeFile gives the supervisor other numbers, and mostly another environment or another name of its command.
func (m *machine) writeFile() (path string) {
	self, _ := os.Executable() // without it, each process crashes
	path = filepath.Join(m.load.dir, fmt.Sprintf("machine-%d.toml", m.host))
	text := fmt.Sprintf("[[worker]]\nname = 'w%d'\ncommand = %q\nprocesses = %d\nmax_processes = %d\nenv = { A = '%d' }\n",
		m.random.IntN(2), self, 1+m.random.IntN(3), mostProcesses-m.random.IntN(3), m.random.IntN(3))
	if err := errors.Join(os.WriteFile(path+".new", []byte(text), 0o600), os.Rename(path+".new", path)); err != nil {
		harness.Errorf(m.load.c.T, "%v", err)
	}
	return path
}

func (m *machine) reload() {
	c := m.load.c
	var said strings.Builder
	cmd := exec.Command(c.Nodes[0].Bin, "work", "--reload", "--config", m.writeFile())
	cmd.Stdout, cmd.Stderr = &said, &said
	if err := errors.Join(c.LAN.Hosts[m.host].Do(cmd.Start), cmd.Wait()); err != nil {
		harness.Errorf(c.T, "%s was not reloaded: %v: %s", m.name, err, &said)
	}
}

// firstNode is the one that the supervisor calls until a call fails.
func (m *machine) firstNode() int { return (m.host + m.starts) % len(m.load.c.Nodes) }

// lives waits for so long, and fails the test if the supervisor ends meanwhile.
func (m *machine) lives(wait time.Duration) bool {
	select {
	case <-m.exited:
		harness.Errorf(m.load.c.T, "the supervisor of host %d has ended by itself: %s", m.host, m.cmd.ProcessState)
		return false
	case <-time.After(wait):
		return true
	}
}

// suffer runs supervisors, and strikes them until the load calms down. It leaves one running.
func (m *machine) suffer() {
	l := m.load
	if !m.start() {
		return
	}

	for turn := m.host * len(machineFaults) / supervisedMachines; ; turn++ {
		rest := 2*time.Second + time.Duration(m.random.Int64N(int64(15*time.Second)))
		if !harness.Pause(l.rough, rest) || !m.lives(0) || !m.strike(machineFaults[turn%len(machineFaults)]) {
			return
		}
	}
}

// strike does one fault from its beginning to its end, and reports whether a supervisor runs then. Half of the faults
// that last are long enough to free the jobs, or nearly so.
func (m *machine) strike(kind string) bool {
	l := m.load
	lasts := time.Duration(m.random.Int64N(int64(12 * time.Second)))
	if m.random.IntN(2) == 0 {
		lasts += harness.FreeJobsAfter - 3*time.Second
	}

	switch kind {
	case harness.FaultProcessKill:
		all := l.processesOf(m.name)
		if i := slices.IndexFunc(all, func(p supervisedProcess) bool { return p.isBusy }); i >= 0 {
			m.announce(kind, all[i].name)
			_ = all[i].Kill() // it may have ended
		}
		return true
	case harness.FaultSupervisorReload:
		m.announce(kind, m.name)
		m.reload()
		return true
	case harness.FaultSupervisorKill:
		m.announce(kind, m.name)
		m.kill()
		return m.start()
	case harness.FaultSupervisorDrain:
		m.drain()
		return m.start()
	case harness.FaultNodeCut:
		m.announce(kind, m.name)
		way := harness.Way{From: m.host, To: m.firstNode()}
		l.c.LAN.Cut(way)
		m.drain()
		l.c.LAN.Heal(way)
		return m.start()
	}

	m.announce(kind, m.name)
	heal := m.silence(kind)
	harness.Pause(l.rough, lasts)
	heal()
	l.note(harness.SupervisedEvent{What: harness.SupervisedHealed, Who: m.name, Number: m.faults})
	return true
}

// announce also notes the time in the supervisor's log, whose clock is another.
func (m *machine) announce(kind, who string) {
	l := m.load
	m.faults++
	l.note(harness.SupervisedEvent{What: harness.SupervisedFault, Fault: kind, Who: who, Number: m.faults})
	fmt.Fprintln(m.log, "---", time.Now().Format(time.RFC3339Nano), harness.SharedClock(), kind, who)

	l.mu.Lock()
	defer l.mu.Unlock()
	l.struck[kind]++
}

// silence begins a fault that lasts.
func (m *machine) silence(kind string) (heal func()) {
	if kind == harness.FaultMachineCut {
		m.eachWay(m.load.c.LAN.Cut)
		return func() { m.eachWay(m.load.c.LAN.Heal) }
	}

	frozen := []*os.Process{m.cmd.Process}
	if kind == harness.FaultMachinePause {
		for _, p := range m.load.processesOf(m.name) {
			frozen = append(frozen, p.Process)
		}
	}
	signal := func(s os.Signal) {
		for _, p := range frozen {
			_ = p.Signal(s) // it may have ended
		}
	}
	signal(syscall.SIGSTOP)
	return func() { signal(syscall.SIGCONT) }
}

func (m *machine) eachWay(f func(harness.Way)) {
	for node := range m.load.c.Nodes {
		f(harness.Way{From: m.host, To: node})
		f(harness.Way{From: node, To: m.host})
	}
}

// kill ends only the supervisor. Its processes must end with it.
func (m *machine) kill() {
	if m.cmd != nil {
		_ = m.cmd.Process.Kill() // it may have ended
		<-m.exited
	}
}

// drain requires that the supervisor ends well and in time, with or without nodes.
func (m *machine) drain() {
	if m.cmd == nil {
		return
	}
	m.announce(harness.FaultSupervisorDrain, m.name)
	_ = m.cmd.Process.Signal(syscall.SIGTERM) // its state says if it has ended before

	late := time.AfterFunc(2*harness.StopTimeout, func() { _ = m.cmd.Process.Kill() }) // likewise
	defer late.Stop()
	if <-m.exited; !m.cmd.ProcessState.Success() {
		harness.Errorf(m.load.c.T, "%s did not end well after SIGTERM: %s", m.name, m.cmd.ProcessState)
	}
}
