package daemons

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"time"

	"pogod/internal/children"
	"pogod/workers/hosts"
)

const (
	killedWithin = 2 * time.Second // a process that outlives SIGKILL for longer is reported
	readWithin   = time.Second     // for the rest of the output, whose pipe may have been passed to a stranger
)

// process is one start of a daemon's command.
type process struct {
	pid    int
	family *children.Family

	exited chan struct{}    // closed when the command itself has exited
	state  *os.ProcessState // set before that

	pipe    *os.File    // of its output
	printed chan string // gets the end of the output, once that is read
}

// start starts a command. The caller must end its family, and then call release.
func start(owner children.Owner, spec *Spec, out *output) (*process, error) {
	if _, err := os.Stat(spec.Dir); err != nil { // the error of the start would blame the shell
		return nil, err
	}
	r, w, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer func() { _ = w.Close() }() // the command has its own

	family, err := owner.NewFamily()
	if err != nil {
		return nil, errors.Join(err, r.Close())
	}
	cmd := exec.Command(spec.Args[0], spec.Args[1:]...)
	cmd.Dir, cmd.Env = spec.Dir, append(hosts.Environment(), spec.Env...)
	cmd.Stdout, cmd.Stderr = w, w
	if err := family.Start(cmd); err != nil {
		family.Release()
		return nil, errors.Join(err, r.Close())
	}

	p := &process{
		pid: cmd.Process.Pid, family: family, exited: make(chan struct{}), pipe: r, printed: make(chan string, 1),
	}
	go func() { p.printed <- out.copy(r) }() // ended by release

	go func() { // ended with the command
		_ = cmd.Wait() // the state says how it ended
		p.state = cmd.ProcessState
		close(p.exited)
	}()
	return p, nil
}

// release frees what the process has used, and returns the end of its output.
func (p *process) release() string {
	p.family.Release()
	_ = p.pipe.SetReadDeadline(time.Now().Add(readWithin)) // a pipe has deadlines
	printed := <-p.printed
	_ = p.pipe.Close() // it was only read
	return printed
}

// endedWell reports whether the command has exited with code 0. Call it after exited is closed.
func (p *process) endedWell() bool { return p.state != nil && p.state.Success() }

// killUntilGone calls kill, and reports the processes that survive it: they hang in the kernel, or are another user's.
// It then goes on until they are gone, or ctx ends.
func killUntilGone(ctx context.Context, kill func(context.Context) (left []int), report func(left []int)) {
	soon, cancel := context.WithTimeout(context.WithoutCancel(ctx), killedWithin)
	defer cancel()
	if left := kill(soon); len(left) > 0 {
		report(left)
		kill(ctx)
	}
}
