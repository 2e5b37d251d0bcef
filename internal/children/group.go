package children

import (
	"fmt"
	"io"
	"os/exec"
	"syscall"

	"pogod/internal/slack"
)

// guardScript kills its process group when its input closes, which happens when the node exits. The kernel's
// parent-death signal would reach a program, but not the program's children.
//
// If it was sent the mark of a Family, it first kills the processes that have it. Those may fork meanwhile, so it looks
// until it finds no new one.
const guardScript = `trap "" HUP INT QUIT TERM USR1 USR2; echo
read -r mark; read -r _
again=$mark seen=
while [ "$again" ]; do
	again=
	for file in /proc/[0-9]*/stat; do
		read -r pid stat <"$file" || continue
		case " $seen " in *" $pid "*) continue ;; esac
		case $stat in *" $mark "*) kill -KILL "$pid"; seen="$seen $pid" again=yes ;; esac
	done
done
kill -KILL 0`

// Group is a process group that is killed when this process exits, in whatever way. A shell, its guard, leads it.
type Group struct {
	guard *exec.Cmd
	input io.Writer // of the guard; open until Release
}

// NewGroup starts a guard. The caller must call Release.
func NewGroup() (*Group, error) {
	guard := exec.Command("/bin/sh", "-c", guardScript)
	guard.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	input, err := guard.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, err := guard.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := slack.Usual(guard.Start); err != nil {
		return nil, err
	}

	// Until the guard has answered, a signal to the group would end it.
	g := &Group{guard: guard, input: input}
	if _, err := output.Read(make([]byte, 1)); err != nil {
		g.Release()
		return nil, fmt.Errorf("/bin/sh has exited at once: %w", err)
	}
	return g, nil
}

// Start starts a command in the group.
func (g *Group) Start(cmd *exec.Cmd) error {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: g.id()}
	return slack.Usual(cmd.Start)
}

// Signal sends a signal to all processes of the group.
func (g *Group) Signal(signal syscall.Signal) error { return syscall.Kill(-g.id(), signal) }

// Release ends the guard. Processes that are still in the group keep running.
func (g *Group) Release() {
	// These fail only if it has exited already.
	_ = g.guard.Process.Kill()
	_ = g.guard.Wait()
}

func (g *Group) id() int { return g.guard.Process.Pid }
