package proctree

import (
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

// echo is a program of a run that repeats each line of its input, until the test ends.
type echo struct {
	*Tree
	pid     int
	input   *os.File
	printed chan string
}

// startEcho starts it in the background of a shell, under a wrapper such as setsid. The shell first waits for a line.
func startEcho(t *testing.T, sh, wrapper string) *echo {
	t.Helper()
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()

	e := &echo{input: w, printed: make(chan string, 8)}
	cmd := exec.Command(sh, "-c", "read -r _ <&3; "+wrapper+` sh -c 'echo $$; exec cat <&3' &`)
	cmd.ExtraFiles = []*os.File{r}
	if e.Tree, err = StartRun(cmd, func(text string) { e.printed <- text }); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = w.Close()
		e.Release(0)
	})

	if e.pid, err = strconv.Atoi(e.ask("begin")); err != nil {
		t.Fatal(err)
	}
	<-e.Exited
	return e
}

func (e *echo) ask(line string) (answer string) {
	if _, err := e.input.WriteString(line + "\n"); err != nil {
		return err.Error()
	}
	select {
	case text := <-e.printed:
		return strings.TrimSpace(text)
	case <-time.After(time.Minute):
		return "no answer"
	}
}

func TestARunEndsWithItsSessionAndNothingElse(t *testing.T) {
	t.Parallel()
	finished := startEcho(t, shell, "timeout 600")
	finished.guard.release()

	for name, end := range map[string]func(*echo){
		"a stop": func(e *echo) { e.Stop(t.Context(), syscall.SIGTERM, time.Minute) },
		"a kill": func(e *echo) { e.Kill(t.Context()) },
		"the node's death": func(e *echo) {
			_ = e.guard.input.(io.Closer).Close()
			_ = e.guard.shell.Wait()
		},
	} {
		for _, sh := range []string{shell, "/bin/bash"} { // the second gets its mark as PHP does
			wrapped := startEcho(t, sh, "timeout 600")
			end(wrapped)
			for late := time.Now().Add(30 * time.Second); readProcess(wrapped.pid).runs; time.Sleep(pollEvery) {
				if time.Now().After(late) {
					t.Fatalf("%s has left a program under timeout in %s", name, sh)
				}
			}
		}

		detached := startEcho(t, shell, "setsid")
		end(detached)
		if detached.ask("a") != "a" || finished.ask("b") != "b" {
			t.Fatalf("%s has ended a program under setsid, or one of a finished run", name)
		}
	}
}
