package work

import (
	"io"
	"os/exec"
	"strings"
	"testing"
)

// runToEnd returns a process that has run a line of the shell.
func runToEnd(t *testing.T, line string, out io.Writer) *process {
	t.Helper()
	ended := make(chan *process, 1)
	p, err := startProcess(exec.Command("/bin/sh", "-c", line), newOutlet(out), ended)
	if err != nil {
		t.Fatal(err)
	}
	defer p.kill()
	return await(t, ended, "the process ends")
}

func TestTheLastOutputOutlastsAStalledReader(t *testing.T) {
	t.Parallel()
	reader, writer := io.Pipe()
	defer reader.Close()

	p := runToEnd(t, "echo taken; sleep 0.2; echo waits; sleep 0.2; echo fatal", writer)
	if !strings.HasSuffix(p.exit.printed, "fatal") {
		t.Errorf("%q", p.exit.printed)
	}
}
