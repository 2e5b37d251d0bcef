package proctree

import (
	"fmt"
	"io"
	"os/exec"
	"syscall"

	"pogod/internal/timerslack"
)

// guardScript kills its process group when its input closes, which happens when the node exits. The kernel's
// parent-death signal would reach a program, but not the program's children.
//
// It first kills the processes that have the mark that it was sent. If it was also sent a session, it spares those
// outside it. They may fork meanwhile, so it looks until it finds no new one.
const guardScript = `trap "" HUP INT QUIT TERM USR1 USR2; echo
read -r mark session; read -r _
again=$mark seen=
while [ "$again" ]; do
	again=
	for file in /proc/[0-9]*/stat; do
		read -r pid stat <"$file" || continue
		case " $seen " in *" $pid "*) continue ;; esac
		case $stat in *" $mark "*) set -- ${stat##*) } ;; *) continue ;; esac
		[ "$4" = "${session:-$4}" ] && kill -KILL "$pid" && seen="$seen $pid" again=yes
	done
done
kill -KILL 0`

// guard is a shell that leads the process group of a Tree, and kills the tree when this process exits in any way.
type guard struct {
	shell *exec.Cmd
	input io.Writer // open until release
}

// startGuard starts a guard. The caller must call release.
func startGuard() (*guard, error) {
	cmd := exec.Command(shell, "-c", guardScript)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	input, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := timerslack.Usual(cmd.Start); err != nil {
		return nil, err
	}

	// Until the guard has answered, a signal to the group would end it.
	g := &guard{shell: cmd, input: input}
	if _, err := output.Read(make([]byte, 1)); err != nil {
		g.release()
		return nil, fmt.Errorf("/bin/sh has exited at once: %w", err)
	}
	return g, nil
}

// release ends the guard, and no other process.
func (g *guard) release() {
	// These fail only if it has exited already.
	_ = g.shell.Process.Kill()
	_ = g.shell.Wait()
}

func (g *guard) id() int { return g.shell.Process.Pid }
