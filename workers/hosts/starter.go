package hosts

import (
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/proctree"
	"pogod/internal/timerslack"
)

// starter starts all processes from one long-lived thread, because the kernel kills a process when
// the thread that started it exits. It also reaps the orphans that the node inherits.
type starter struct {
	orders chan func()
	locate func(program string) string // see Config.Locate
}

func newStarter() *starter {
	s := &starter{orders: make(chan func())}
	// The node inherits hosts whose parent has exited, and processes that jobs leave behind.
	_ = unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) // Linux has it since 3.4
	go s.run()                                              // ended by close
	return s
}

func (s *starter) run() {
	runtime.LockOSThread()
	tick := time.Tick(proctree.ReapEvery)
	var dead []int
	for {
		select {
		case order, ok := <-s.orders:
			if !ok {
				return
			}
			order()
		case <-tick:
			dead = proctree.Reap(dead)
		}
	}
}

func (s *starter) close() { close(s.orders) }

// start runs a program. files become its descriptors from 3 on, env overrides this process's
// environment, and its output goes to output.
func (s *starter) start(command, env []string, output *os.File, files []*os.File) (*os.Process, error) {
	cmd := exec.Command(command[0], command[1:]...)
	if s.locate != nil {
		cmd.Path = s.locate(cmd.Path) // ps still shows command
	}
	cmd.Env = append(Environment(), env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, Setpgid: true}
	cmd.Stdout, cmd.Stderr, cmd.ExtraFiles = output, output, files
	started := make(chan error)
	s.orders <- func() { started <- timerslack.Usual(cmd.Start) }
	err := <-started
	return cmd.Process, err
}
