package work

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"regexp"
	"syscall"
	"time"

	"pogod/internal/proctree"
	"pogod/internal/wake"
	"pogod/server/api"
	"pogod/server/work/feeder"
	"pogod/workers/hosts"
)

const (
	// readWithin is for the rest of the output, whose pipe may have been passed to a stranger. It includes the wait
	// for a stalled reader.
	readWithin = stalledFrom + time.Second

	// After a text, further lines gather in the pipe. To wake for each would slow short jobs down.
	gatherFor = 50 * time.Millisecond
	// After a text from longText bytes, none gather for floodFor, because the process would wait at a full pipe.
	longText = 32 << 10
	floodFor = time.Second
)

// process is one start of a command. Its fields belong to the supervisor's loop, unless they say otherwise.
type process struct {
	number    uint64
	command   *command
	version   uint64 // of its command
	release   api.ReleaseName
	cmd       *exec.Cmd
	pulseFile *os.File
	tray      *feeder.Feeder // nil: it has none
	startedAt time.Time
	signalled chan struct{}      // closed before it gets SIGTERM
	kill      context.CancelFunc // ends it with all its descendants

	jobs      []api.SupervisedJob // as of the last answer
	jobsSince time.Time           // when an answer first had the oldest of them
	hasWorked bool
	still     stillness
	stop      *stop // nil: it goes on

	exit exit // written once, before the loop hears of its end
}

// stop is the way of a process to its end. The nodes first learn that it must get no further job. It gets a signal
// only once they say that it has none, because not every worker finishes its job after one.
type stop struct {
	knownAt  time.Time     // when a node first answered a beat that said so; zero: none has
	signalAt time.Time     // it gets the signal then, with or without a job; zero: never
	killAt   time.Time     // zero: never
	within   time.Duration // from its signal to its kill; 0: the stop_timeout
	hasLost  bool          // it may still run a job that was taken from it

	isKilled  bool
	killedFor api.SupervisedJob // zero: not for a job
}

// exit is how a process has ended.
type exit struct {
	how     string // "SIGSEGV", "exit code 3"
	code    int    // -1 after a signal
	at      time.Time
	peak    int64  // bytes of memory
	isBound bool   // the peak may have been lower
	printed string // the end of its output
}

func (e exit) describe() string {
	peak := fmt.Sprint(e.peak>>20, " MiB")
	if e.isBound {
		peak = "at most " + peak
	}
	return fmt.Sprintf("its process ended by %s, with a peak of %s of memory", e.how, peak)
}

// pace is how a process's output is read.
type pace struct{ floodedAt time.Time }

func (p *pace) pauseAfter(bytes int) time.Duration {
	if bytes >= longText {
		p.floodedAt = time.Now()
	}
	if time.Since(p.floodedAt) < floodFor {
		return 0
	}
	return gatherFor
}

// oneProgram matches a line that only runs a program with its arguments.
var oneProgram = regexp.MustCompile(`^[ \t]*[\w./][\w./+-]*(?:[ \t][^;&|\n]*)?$`)

// cmd returns the command for a process of that name.
func (c *command) cmd(name string) *exec.Cmd {
	args := c.Args
	if args == nil {
		args = []string{"/bin/sh", "-c", c.Line}
		if oneProgram.MatchString(c.Line) && !isExec.MatchString(c.Line) {
			args[2] = "exec " + c.Line // a shell that stayed would hide how it has ended, and how large it is
		}
	}

	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir = c.Directory
	cmd.Env = append(os.Environ(), "PWD="+c.Directory)
	for variable, value := range c.Env {
		cmd.Env = append(cmd.Env, variable+"="+value)
	}
	cmd.Env = append(cmd.Env, WorkerNameEnv+"="+name)
	return cmd
}

// isExec matches a line that begins with a word of the shell that runs what follows.
var isExec = regexp.MustCompile(`^\s*(exec|command|eval|\.)\s`)

// startProcess copies the output of cmd to out. The process is sent to ended when it and all its descendants are gone.
func startProcess(
	cmd *exec.Cmd, attachTray func(*exec.Cmd) *feeder.Feeder, out *outlet, ended chan<- *process,
) (*process, error) {
	pulseFile, err := attachPulse(cmd)
	if err != nil {
		return nil, err
	}
	jobs := attachTray(cmd)

	var tail proctree.Tail
	var pace pace
	tree, err := proctree.StartDaemon(cmd, proctree.RandomOwner(), func(text string) {
		tail.Add(text)
		out.print(text)
		time.Sleep(pace.pauseAfter(len(text)))
	})
	if err != nil {
		jobs.Discard()
		return nil, errors.Join(err, pulseFile.Close())
	}

	alive, kill := context.WithCancel(context.Background())
	p := &process{
		cmd: cmd, pulseFile: pulseFile, tray: jobs, startedAt: time.Now(), signalled: make(chan struct{}), kill: kill,
	}
	go func() { // ended with the process
		defer kill()
		if wake.Wait(alive, tree.Exited) && wake.Closed(p.signalled) {
			tree.Stop(alive, syscall.SIGTERM, math.MaxInt64) // a shell has not passed the signal on
		}
		tree.Kill(context.Background())
		<-tree.Exited
		jobs.End()
		tree.Release(readWithin)

		p.exit = exitOf(cmd.ProcessState, tail.Take())
		ended <- p
	}()
	return p, nil
}

func exitOf(state *os.ProcessState, printed string) exit {
	e := exit{how: hosts.ExitReason(state, ""), code: state.ExitCode(), at: time.Now(), printed: printed}
	if state == nil {
		return e
	}

	// Linux lets the peak of a new process begin at that of its parent.
	var own syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &own) // it cannot fail
	peak := state.SysUsage().(*syscall.Rusage).Maxrss
	e.peak, e.isBound = peak<<10, peak <= own.Maxrss
	return e
}

func (p *process) pid() int { return p.cmd.Process.Pid }

// hasTimedOut reports whether a process has exited at its job's time-out, as Laravel's worker does. An answer may have
// had the job only a beat after its start.
func (p *process) hasTimedOut() bool {
	if len(p.jobs) == 0 {
		return false
	}
	ran := p.exit.at.Sub(p.jobsSince) + beatEvery + hurryEvery
	return p.exit.at.Sub(p.startedAt).Seconds() >= p.jobs[0].Timeout && ran.Seconds() >= p.jobs[0].Timeout
}

// beginStop does nothing for a process that is stopping.
func (p *process) beginStop() {
	if p.stop == nil {
		p.stop = &stop{}
		p.tray.Stop()
	}
}

// signal sends SIGTERM once, and has the process killed if it is still there at killAt. What a job has started gets
// the signal only when the process has exited.
func (p *process) signal(killAt time.Time) {
	p.stop.killAt = earlier(p.stop.killAt, killAt)
	if !wake.Closed(p.signalled) {
		close(p.signalled)
		_ = p.cmd.Process.Signal(syscall.SIGTERM) // it may have exited
	}
}

// killFor kills a process that is stopping.
func (p *process) killFor(job api.SupervisedJob) {
	if !p.stop.isKilled {
		p.stop.isKilled, p.stop.killedFor = true, job
		p.kill()
	}
}

// wasEnded reports whether the supervisor has sent it a signal.
func (p *process) wasEnded() bool {
	return wake.Closed(p.signalled) || p.stop != nil && p.stop.isKilled
}

// earlier takes the zero time for never.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}
