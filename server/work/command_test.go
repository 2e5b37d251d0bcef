package work

import (
	"log/slog"
	"os"
	"os/exec"
	"testing"
	"time"

	"pogod/server/api"
	"pogod/server/config"
)

func TestTheShellGivesWayOnlyToASingleProgram(t *testing.T) {
	t.Parallel()
	for line, givesWay := range map[string]bool{
		"php artisan queue:work --queue='a,b'": true, " ./worker >>log": true,

		"A=1 php x": false, "cd app && php x": false, "php x | tee log": false, "php x\nphp y": false, "exec php x": false,
		"(php x)": false, ". ./env.sh": false,
	} {
		c := &command{Command: config.Command{Line: line}}
		if got := c.cmd("name").Args[2]; (got == "exec "+line) != givesWay || !givesWay && got != line {
			t.Errorf("%q runs as %q", line, got)
		}
	}
}

func TestAnExitAtAJobsTimeOutIsNoCrash(t *testing.T) {
	t.Parallel()
	for ran, crashes := range map[time.Duration]uint64{time.Second: 1, 4500 * time.Millisecond: 0} {
		cfg := config.NewSupervisor(t.TempDir(), []string{"true"})
		c := newCommand(cfg.Commands[0], cfg, slog.New(slog.DiscardHandler))
		p := &process{number: 1, cmd: &exec.Cmd{Process: &os.Process{}}, startedAt: time.Now().Add(-time.Second)}
		c.places[0].process = p

		(&supervisor{commands: []*command{c}}).assign([]api.SupervisedJob{{Process: 1, Timeout: 5}})
		p.exit = exit{how: "SIGKILL", code: -1, at: time.Now().Add(ran)}
		if c.ended(p); c.crashes != crashes {
			t.Errorf("after %v: %d crashes", ran, c.crashes)
		}
	}
}

func TestAnExitForItsMemoryIsNoCrash(t *testing.T) {
	t.Parallel()
	cfg := config.NewSupervisor(t.TempDir(), []string{"true"})
	c := newCommand(cfg.Commands[0], cfg, slog.New(slog.DiscardHandler))
	p := &process{cmd: &exec.Cmd{Process: &os.Process{}}, startedAt: time.Now()}
	c.places[0].process = p

	p.exit = exit{how: "exit code 12", code: exitOfMemory, at: p.startedAt.Add(100 * time.Millisecond)}
	if c.ended(p); c.crashes != 0 || c.places[0].startAt != p.startedAt.Add(startsEvery) {
		t.Errorf("%d crashes, and the next start is at %v", c.crashes, c.places[0].startAt)
	}
}
