package work

import (
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"pogod/server/api"
	"pogod/server/config"
)

// threeAtWork is a command whose second process has no job. change gives it new settings.
func threeAtWork(t *testing.T) (c *command, all []*process, change func(edit func(*config.Command))) {
	cfg := config.NewSupervisor(t.TempDir(), nil)
	cfg.Commands[0].Processes, cfg.Commands[0].Directory = 3, cfg.Dir
	c = newCommand(cfg.Commands[0], cfg, slog.New(slog.DiscardHandler))
	for _, at := range c.places {
		at.process = &process{hasWorked: true, jobs: make([]api.SupervisedJob, 1)}
		all = append(all, at.process)
	}
	all[1].jobs = nil

	return c, all, func(edit func(*config.Command)) {
		next := c.Command
		edit(&next)
		c.change(next, cfg, 0)
	}
}

func areStopping(t *testing.T, when string, all []*process, want ...bool) {
	t.Helper()
	if !slices.EqualFunc(all, want, func(p *process, stops bool) bool { return (p.stop != nil) == stops }) {
		t.Errorf("%s, not just these are stopping: %v", when, want)
	}
}

func TestANewCommandReplacesTheOthersOnceOneProcessHasLived(t *testing.T) {
	t.Parallel()
	c, old, change := threeAtWork(t)
	change(func(next *config.Command) { next.Queues = []string{"mail"} })
	c.replaceOld()
	areStopping(t, "after a change of the queues", old, false, false, false)

	change(func(next *config.Command) { next.Env = map[string]string{"A": "1"} })
	for _, step := range []struct {
		when  string
		first *process
	}{
		{"at first", old[1]},
		{"while the new one pauses after a crash", nil},
		{"while it is young", &process{version: c.version, startedAt: time.Now()}},
	} {
		c.places[1].process = step.first
		c.replaceOld()
		c.replaceOld()
		areStopping(t, step.when, old, false, true, false)
	}

	proven := c.places[1].process
	proven.startedAt = time.Now().Add(-steadyAfter)
	c.replaceOld()
	areStopping(t, "when it has lived", append(old, proven), true, true, true, false)
}

func TestNewNumbersRetireIdleProcessesFirst(t *testing.T) {
	t.Parallel()
	c, all, change := threeAtWork(t)
	change(func(next *config.Command) { next.Processes, next.MaxProcesses = 1, 2 })
	areStopping(t, "with two at most", all, false, true, false)

	change(func(next *config.Command) { next.Processes, next.MaxProcesses = 4, 0 })
	if len(c.places) != 4 || len(c.leaving) != 1 {
		t.Errorf("%d places, and %d processes leave", len(c.places), len(c.leaving))
	}
}

func TestASwitchedLinkReplacesProcesses(t *testing.T) {
	t.Parallel()
	c, all, change := threeAtWork(t)
	link := filepath.Join(t.TempDir(), "live")
	for _, release := range []string{c.Directory, t.TempDir()} {
		areStopping(t, "in the same release", all, false, false, false)
		_ = os.Remove(link)
		if err := os.Symlink(release, link); err != nil {
			t.Fatal(err)
		}
		change(func(next *config.Command) { next.Directory = link })
		c.replaceOld()
	}
	areStopping(t, "in another", all, false, true, false)
}
