package work

import (
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/wake"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/workers/crashes"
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

func TestALongJobDoesNotHoldUpTheFirstReplacement(t *testing.T) {
	t.Parallel()
	c, old, change := threeAtWork(t)
	old[1].jobs = old[0].jobs
	change(func(next *config.Command) { next.Line = "new" })
	c.replaceOld()
	old[0].stop.knownAt = time.Now()
	c.replaceOld()
	areStopping(t, "at first", old, true, false, false)

	old[0].stop.knownAt = time.Now().Add(-time.Minute)
	c.replaceOld()
	c.replaceOld()
	areStopping(t, "after a minute", old, true, true, false)
}

// No process exits at such a deployment, and only the new file names the queues whose jobs would start one.
func TestASupervisorWithoutProcessesReadsANewFile(t *testing.T) {
	t.Parallel()
	withWorker := func(name string) *config.Supervisor {
		cfg := config.NewSupervisor(t.TempDir(), []string{"sleep", "600"})
		c := &cfg.Commands[0]
		c.Name, c.Queues, c.Processes, c.MaxProcesses = name, []string{name}, 0, 1
		return cfg
	}
	var file atomic.Pointer[config.Supervisor]
	file.Store(withWorker("old"))

	next, named := withWorker("new"), make(chan struct{}, 1)
	node := fakeNode(t, func(beat *api.Beat) (api.BeatAnswer, int) {
		if file.Store(next); beat.Commands[0].Name == "new" {
			wake.Signal(named)
		}
		return api.BeatAnswer{Backlogs: map[string]uint64{}}, http.StatusOK
	})
	superviseFile(t, io.Discard, func() *url.URL { return node }, file.Load)
	await(t, named, "a beat has the new worker")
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

func TestAProcessThatHasNotBootedProvesNothing(t *testing.T) {
	t.Parallel()
	c, old, change := threeAtWork(t)
	c.isWatched = true
	change(func(next *config.Command) { next.Env = map[string]string{"A": "1"} })

	at := c.places[1]
	for range crashes.Many {
		at.process = &process{version: c.version, startedAt: time.Now().Add(-time.Minute)}
		c.replaceOld()
		c.crashed(at, "exit code 1", c.age(at.process))
	}
	areStopping(t, "beside a boot of a minute", old, false, false, false)
	if !c.isFailing() {
		t.Error("it does not count as crashing")
	}
}

func TestAChangedCommandWithoutAProcessIsTried(t *testing.T) {
	t.Parallel()
	file := config.NewSupervisor(t.TempDir(), nil)
	wanted := &file.Commands[0]
	wanted.Processes, wanted.MaxProcesses = 0, 3
	s := &supervisor{cfg: Config{Supervisor: file, Reload: func() (*config.Supervisor, error) { return file, nil }}}
	s.commands = []*command{newCommand(*wanted, file, slog.New(slog.DiscardHandler))}

	for places, line := range []string{"", "new"} {
		wanted.Line = line
		if s.reload(); len(s.commands[0].places) != places {
			t.Errorf("%d places with the command %q", len(s.commands[0].places), line)
		}
	}
}

// withFile is a supervisor that reads the file, or fails with what refusal then points to.
func withFile(file *config.Supervisor, refusal *error) *supervisor {
	s := &supervisor{log: slog.New(slog.DiscardHandler), cfg: Config{
		Supervisor: file,
		Reload:     func() (*config.Supervisor, error) { return file, *refusal },
		Release:    func(*config.Command) api.ReleaseName { return "" },
	}}
	s.commands = []*command{newCommand(file.Commands[0], file, s.log)}
	return s
}

func TestTheWayBackFromARefusedFileReplacesWhatHasStartedInItsRelease(t *testing.T) {
	t.Parallel()
	good, link := t.TempDir(), filepath.Join(t.TempDir(), "current")
	deploy := func(release string) {
		_ = os.Remove(link)
		if err := os.Symlink(release, link); err != nil {
			t.Fatal(err)
		}
	}
	deploy(good)
	file, refusal := config.NewSupervisor(link, []string{"true"}), errors.New("a typo")
	file.Commands[0].Directory = link
	s := withFile(file, &refusal)
	s.ended = make(chan *process, 1)
	c := s.commands[0]

	deploy(t.TempDir())
	s.reload()
	s.start(c, c.places[0])
	defer func() { _ = (<-s.ended).pulseFile.Close() }()
	c.replaceOld()
	areStopping(t, "while the file is refused", c.processes(), false)

	deploy(good)
	refusal = nil
	s.reload()
	c.replaceOld()
	areStopping(t, "after the way back", c.processes(), true)
}

// So it is after the way back to the PHP packages of 0.7.
func TestAProcessWithoutAPulseProvesItsReleaseByAJob(t *testing.T) {
	t.Parallel()
	c, old, change := threeAtWork(t)
	c.isWatched = true
	change(func(next *config.Command) { next.Env = map[string]string{"A": "1"} })

	c.places[1].process = &process{version: c.version, startedAt: time.Now().Add(-time.Minute), hasWorked: true}
	c.replaceHung(time.Minute, false)
	c.replaceOld()
	areStopping(t, "after its job", old, true, false, true)
}

// await-release would fail for it, also if it is being restarted for that very file.
func TestASupervisorThatStopsReportsNoRefusal(t *testing.T) {
	t.Parallel()
	told := make(chan string, 1)
	node := fakeNode(t, func(beat *api.Beat) (api.BeatAnswer, int) {
		told <- beat.Refused
		return api.BeatAnswer{Backlogs: map[string]uint64{}}, http.StatusOK
	})
	nodes, err := newNodes(func(*config.Supervisor) (Access, error) { return Access{URLs: []*url.URL{node}}, nil }, nil)
	if err != nil {
		t.Fatal(err)
	}
	s := withFile(config.NewSupervisor(t.TempDir(), nil), new(errors.New("a typo")))
	s.beats = newBeats(nodes)
	s.reload()

	for _, want := range []string{"a typo", ""} {
		s.sendBeat()
		if a := <-s.beats.answered; a.err != nil || <-told != want {
			t.Errorf("the beat says %q, not %q: %v", a.beat.Refused, want, a.err)
		}
		s.drain(os.Interrupt)
	}
}
