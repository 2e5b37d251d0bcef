package work

import (
	"io"
	"os/exec"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"pogod/server/work/feeder"
)

// runToEnd returns a process that has run a line of the shell.
func runToEnd(t *testing.T, line string, out io.Writer) *process {
	t.Helper()
	ended := make(chan *process, 1)
	noTray := func(*exec.Cmd) *feeder.Feeder { return nil }
	p, err := startProcess(exec.Command("/bin/sh", "-c", line), noTray, newOutlet(out), ended)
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

// The read after a full pipe is short again. A pause after each would let a process print only 3 MB a second.
func TestNoLinesGatherAfterAPauseHasFilledThePipe(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p pace
		if a, b, c := p.pauseAfter(80), p.pauseAfter(64<<10), p.pauseAfter(80); a != gatherFor || b != 0 || c != 0 {
			t.Errorf("the pauses are %v, %v and %v", a, b, c)
		}
		time.Sleep(floodFor)
		if p.pauseAfter(80) != gatherFor {
			t.Error("lines never gather again")
		}
	})
}
